using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The work of one instance in a tick, as a numbered sequence of actions.</summary>
/// <remarks>The actions are the instance's quotes, claims and step. The last one accumulates its measures.</remarks>
internal sealed class InstanceStepper
{
    private readonly ScenarioBlock _block;
    private readonly int _index;
    private readonly PhaseAction[] _actions;
    private readonly ShockSchedule _shocks;
    private readonly bool _hasFactors;
    private bool _measuresAll;

    /// <param name="block">The block that contains the instance.</param>
    /// <param name="index">The position of the instance.</param>
    /// <param name="actions">Its quotes, claims and step, in order.</param>
    /// <param name="measures">The indices of its measures.</param>
    public InstanceStepper(ScenarioBlock block, int index, PhaseAction[] actions, int[] measures)
    {
        _block = block;
        _index = index;
        _actions = actions;
        Instance = block.Instances[index];
        Measures = measures;
        _shocks = block.Shocks.Select(Instance);
        _hasFactors = Instance.AllLanes.Any(lane => lane.Kind == LaneKind.Factor);
        MeasuresReadOthers = measures.Any(measure => block.GetAccumulator(measure).ReadsOtherInstances);
    }

    public Instance Instance { get; }

    /// <summary>The indices of the instance's measures.</summary>
    public int[] Measures { get; }

    /// <summary>The number of the action that accumulates the measures.</summary>
    public int MeasureAction => _actions.Length;

    /// <summary>True if a measure depends on a lane of another instance at the end of the tick.</summary>
    public bool MeasuresReadOthers { get; }

    /// <summary>Accumulates only the measures that the case needs, from the start of a block.</summary>
    public void MeasureNeeded() => _measuresAll = false;

    /// <summary>Accumulates all measures, even those that the case does not need. Call it before the first step.
    /// </summary>
    public void MeasureAll()
    {
        _measuresAll = true;
        Array.ForEach(Measures, measure => _block.GetAccumulator(measure).MarkLanesAsRead());
    }

    /// <summary>Sets the instance's stress inputs for a tick.</summary>
    public void ApplyShocks(int tick) => _shocks.Apply(_block.CreateTick(_index, tick));

    /// <summary>Draws the factors of a tick, if the instance has any.</summary>
    public void DrawFactors(int tick)
    {
        if (_hasFactors)
        {
            _block.DrawFactors(tick);
        }
    }

    public void Perform(int action, int tick)
    {
        if (action < _actions.Length)
        {
            _block.Advance(_actions[action], _index, tick);
            return;
        }

        foreach (var measure in Measures)
        {
            if (_measuresAll || _block.IsNeeded(measure))
            {
                _block.Measure(measure);
            }
        }
    }

    /// <summary>Returns the per-path values of all measures after the last tick, or null if one is faulty.</summary>
    public double[][]? ReadMeasures()
    {
        var values = new double[Measures.Length][];
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = new double[Instance.Paths];
            var accumulator = _block.GetAccumulator(Measures[i]);
            accumulator.Read(values[i]);
            if (accumulator.FindFault(values[i], _block.CellPathCount - _block.FirstPath) >= 0)
            {
                return null;
            }
        }

        return values;
    }
}
