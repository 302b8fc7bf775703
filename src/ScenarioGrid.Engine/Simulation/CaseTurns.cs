using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The simulation of a cell on one block of paths, in one named case after the other.</summary>
/// <remarks>
/// Named cases differ only in their stresses, so they take turns on the same wired instances. An attack's parameters
/// depend on the case, so a scenario with attacks has instances for each.
/// </remarks>
internal sealed class CaseTurns
{
    private readonly ScenarioPlan _plan;
    private readonly double[] _settings;
    private readonly CaseValues _values;
    private readonly int _casePaths;
    private readonly int _firstBuffered;
    private readonly ScenarioBlock[] _blocks;
    private int _firstPath;
    private int _turn;
    private long _caseTicks;

    /// <summary>Binds and wires the instances for blocks of the size of one block.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="sequence">The cell, which is at the case to simulate.</param>
    /// <param name="instances">The instances to bind.</param>
    /// <param name="blockIndex">The index of the block.</param>
    /// <param name="values">What to simulate, and the buffers that receive its measures.</param>
    public CaseTurns(
        ScenarioPlan plan, StressCaseSequence sequence, Instance[] instances, int blockIndex, CaseValues values)
    {
        _plan = values.Simulated.Plan;
        _firstBuffered = plan.FirstSimulatedPath;
        _settings = values.Simulated.Settings;
        _values = values;
        _casePaths = sequence.Paths;
        Paths = plan.GetPaddedPathCount(blockIndex, _casePaths);
        _blocks = new ScenarioBlock[values.NamedCases.Length];
        var isShared = !Array.Exists(instances, instance => instance.Kind.IsAttack);
        for (var index = 0; index < _blocks.Length; index++)
        {
            var own = _plan.InCase(values.NamedCases[index]);
            _blocks[index] = index switch
            {
                0 => Wire(own, instances),
                _ when isShared => _blocks[0].ShareInstances(own),
                _ => Wire(own, ScenarioFactory.CreateInstances(_plan)),
            };
        }

        foreach (var (block, namedCase) in _blocks.Zip(values.NamedCases))
        {
            values.Branch?.Observe(block, namedCase);
        }
    }

    /// <inheritdoc cref="ScenarioBlock.Paths"/>
    public int Paths { get; }

    /// <summary>The completed ticks, as a mean over the named cases that is rounded down.</summary>
    public int TicksDone => (int)(_caseTicks / _blocks.Length);

    /// <summary>Starts the first named case on a block of the same size as that of the constructor.</summary>
    /// <remarks>It uses the instances of the constructor.</remarks>
    public void Start(int blockIndex)
    {
        _firstPath = blockIndex * _plan.BlockPaths;
        _caseTicks = 0;
        BeginTurn(0);
    }

    /// <summary>Advances <see cref="TicksDone"/>. All values are written when it reaches the horizon.</summary>
    /// <exception cref="ScenarioFaultException">A path violates an invariant.</exception>
    public void Run(int ticks)
    {
        for (var end = _caseTicks + (long)ticks * _blocks.Length; _caseTicks < end;)
        {
            var block = _blocks[_turn];
            var own = (int)Math.Min(end - _caseTicks, _plan.Campaign.Ticks - block.TicksDone);
            block.Run(own);
            _caseTicks += own;
            if (block.TicksDone == _plan.Campaign.Ticks)
            {
                EndTurn();
            }
        }
    }

    private ScenarioBlock Wire(ScenarioPlan plan, Instance[] instances)
    {
        ScenarioFactory.Bind(plan, _settings, instances, Paths);
        return new ScenarioBlock(plan, _settings, instances);
    }

    private void BeginTurn(int turn)
    {
        _turn = turn;
        var block = _blocks[turn];
        block.CellPathCount = _casePaths;

        // The marks of another case must not make the start skip an output.
        block.MarkAllOutputs();
        block.Start(_firstPath);
        block.MarkReadOutputs();
    }

    private void EndTurn()
    {
        var first = _firstPath - _firstBuffered;
        var count = Math.Min(_plan.BlockPaths, _casePaths - _firstPath);
        var block = _blocks[_turn];
        block.ReadPorts(_values.Columns, first, count);
        _values.IsAffected |= _values.TriesCredit
            && block.Instances.Any(instance => FreeCredit.Find(instance.Component) is { HadNoEffect: false });
        if (_turn + 1 < _blocks.Length)
        {
            BeginTurn(_turn + 1);
        }
    }
}
