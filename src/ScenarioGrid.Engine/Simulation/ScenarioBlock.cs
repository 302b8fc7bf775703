using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The simulation of one cell in one named case on one block of paths. All instances are stepped in a single loop.
/// </summary>
public sealed class ScenarioBlock
{
    private readonly Instance[] _instances;
    private readonly CorrelatedFactors _factors;
    private readonly TickProgram _program;
    private readonly Prefetcher? _prefetcher;
    private readonly double[] _settings;
    private readonly Wiring _wiring;
    private ScenarioPlan _plan;
    private ShockSchedule _shocks;

    /// <summary>The index of each measure that the named case reads from a port, in ascending order.</summary>
    private int[] _measured;

    private MeasureAccumulator[] _accumulators;

    /// <summary>The accumulators that need every tick.</summary>
    private MeasureAccumulator[] _accumulating;

    private TickTime _time;

    /// <summary>Wires bound instances, given in tick order.</summary>
    public ScenarioBlock(ScenarioPlan plan, double[] settings, Instance[] instances)
    {
        _time = plan.Campaign.Grid[0];
        _settings = settings;
        _instances = instances;
        Paths = instances.Length == 0 ? 0 : instances[0].Paths;
        CellPathCount = plan.Campaign.Paths;
        _factors = new CorrelatedFactors(plan, instances, settings);
        _wiring = plan.WiringVariants.GetWiring(settings);
        _program = new TickProgram(plan, _wiring, instances);
        _prefetcher = Prefetcher.Create(instances, _program.Steps);
        DescribeWiringToLanes(plan, _wiring);
        SelectCase(plan);
    }

    /// <summary>The actions of a tick, in order.</summary>
    internal IReadOnlyList<TickStep> Steps => _program.Steps;

    /// <summary>Number of ticks completed.</summary>
    public int TicksDone { get; private set; }

    /// <summary>First path of the block.</summary>
    public int FirstPath { get; private set; }

    /// <summary>Number of paths in the block, including padding.</summary>
    public int Paths { get; }

    /// <summary>
    /// Number of ticks between checks for non-finite values. The checks occur at fixed ticks, so they do not depend on
    /// time slices.
    /// </summary>
    public int FiniteCheckInterval { get; set; } = 16;

    /// <summary>Callback that receives the tick index after each tick, or null.</summary>
    public Action<int>? AfterTick { get; set; }

    /// <summary>The number of each path including the padding, or null if they are consecutive.</summary>
    internal ulong[]? PathNumbers { get; init; }

    /// <summary>The stepping of the markets on a finer grid, or null if they use the campaign's grid.</summary>
    internal MarketSubsteps? Substeps { get; init; }

    /// <inheritdoc cref="Tick.EndWasRead"/>
    internal StrongBox<bool>? EndWasRead { get; set; }

    internal IReadOnlyList<Instance> Instances => _instances;

    /// <summary>The length of the current tick in base ticks.</summary>
    private double Duration => _time.Seconds / _plan.Campaign.Grid.BaseTick;

    /// <summary>Returns a block for another named case, with the same instances and wiring.</summary>
    /// <remarks>The blocks must take turns, each from its start. The scenario must have no attack.</remarks>
    internal ScenarioBlock ShareInstances(ScenarioPlan plan)
    {
        var block = (ScenarioBlock)MemberwiseClone();
        block.SelectCase(plan);
        return block;
    }

    [MemberNotNull(nameof(_plan), nameof(_shocks), nameof(_measured), nameof(_accumulators), nameof(_accumulating))]
    private void SelectCase(ScenarioPlan plan)
    {
        _plan = plan;
        _shocks = new ShockSchedule(plan.GetOccurringShocks(_settings), _instances,
            _wiring.Inboxes.Select(box => LaneAt(box.To)).Where(lane => lane.Kind == LaneKind.StressInput));
        _measured = [.. plan.PortMeasures];
        _accumulators = Array.ConvertAll(_measured, index => CreateAccumulator(plan.Campaign.Measures[index]));
        _accumulating = Array.FindAll(_accumulators, own => own.NeedsEveryTick);
    }

    /// <summary>Resets all lanes to their initial state for the block that starts at the given path.</summary>
    /// <exception cref="ScenarioFaultException">An instance rejects its initial inputs.</exception>
    public void Start(int firstPath)
    {
        FirstPath = firstPath;
        TicksDone = 0;

        foreach (var instance in _instances)
        {
            instance.Reset();
        }

        // Start only assigns values, so it can be repeated. Each pass lets earlier stages read the initial values of
        // later stages.
        for (var pass = 0; pass < _wiring.InitialisationPasses; pass++)
        {
            _program.Delays.Update();
            for (var i = 0; i < _instances.Length; i++)
            {
                var tick = Substeps?.Includes(i) == true ? Substeps.CreateFirstTick(i, firstPath) : CreateTick(i, 0);
                _instances[i].Start(tick);
            }
        }

        foreach (var instance in _instances)
        {
            if ((instance.Component.CheckStart().FirstOrDefault() ?? CheckTick(instance.Component)) is { } message)
            {
                throw new ScenarioFaultException("rule", instance.Name, "start", Locate(0, tick: 0), message);
            }
        }

        _program.Conservation.RecordOpeningBalances();
        foreach (var measure in _accumulators)
        {
            measure.Clear();
        }
    }

    /// <summary>Returns the state at the end of a tick.</summary>
    internal BlockCheckpoint Save(int ticksDone)
    {
        var totals = _measured.Zip(_accumulators, (measure, own) => (_plan.Campaign.Measures[measure], own.Save()));
        return new BlockCheckpoint(ticksDone, Array.ConvertAll(_instances, instance => instance.Save()), [.. totals]);
    }

    /// <summary>Gives a started block the state of one with the same instances and paths.</summary>
    /// <returns>False if that block did not observe all measures of this one.</returns>
    internal bool TryRestore(BlockCheckpoint checkpoint)
    {
        foreach (var (measure, accumulator) in _measured.Zip(_accumulators))
        {
            if (checkpoint.Find(_plan.Campaign.Measures[measure]) is not { } totals)
            {
                return false;
            }

            accumulator.Restore(totals);
        }

        foreach (var (instance, lanes) in _instances.Zip(checkpoint.Lanes))
        {
            instance.Restore(lanes);
        }

        _program.Conservation.RecordOpeningBalances();
        TicksDone = checkpoint.TicksDone;
        return true;
    }

    /// <summary>Starts some instances again on other paths. They must read no other instance.</summary>
    internal void Restart(int firstPath, int[] instances)
    {
        FirstPath = firstPath;
        foreach (var instance in instances)
        {
            _instances[instance].Reset();
            _instances[instance].Start(CreateTick(instance, 0));
        }
    }

    /// <summary>Returns an error if the ticks are too long for a component with these settings, or else null.</summary>
    /// <remarks>Loading a campaign checks only some combinations of its settings.</remarks>
    private string? CheckTick(Component component)
    {
        var limits = _plan.HasProvisionalGrid ? [] : component.GetTickLimits(_plan.Campaign.BlockSeconds);
        var exceeded = limits.FirstOrDefault(
            limit => limit.IsRequired && !limit.Allows(_plan.Campaign.Grid.LongestTick));
        return exceeded is null
            ? null
            : $"tick must be at most {QuantityFormat.Text(exceeded.LongestTick, Second.Info)}, because "
                + exceeded.Reason;
    }

    /// <summary>
    /// Sets <see cref="Lane.IsRead"/> for the current block of paths, before its first tick. Only the plan's measures
    /// may then be read.
    /// </summary>
    internal void MarkReadOutputs()
    {
        MarkOutputs(isRead: false);
        foreach (var wire in _wiring.Inputs)
        {
            LaneAt(wire.From).IsRead = true;
        }

        foreach (var accumulator in _accumulators)
        {
            accumulator.MarkLanesAsRead();
        }
    }

    /// <summary>Undoes <see cref="MarkReadOutputs"/>.</summary>
    internal void MarkAllOutputs() => MarkOutputs(isRead: true);

    private void MarkOutputs(bool isRead)
    {
        foreach (var instance in _instances)
        {
            var ports = instance.Kind.Ports;
            for (var port = 0; port < ports.Count; port++)
            {
                foreach (var lane in instance.Lanes[port])
                {
                    lane.IsRead = isRead || ports[port] is not { Kind: LaneKind.Output, IsConserved: false };
                }
            }
        }
    }

    private void DescribeWiringToLanes(ScenarioPlan plan, Wiring wiring)
    {
        // A shock drives its input in every named case, so that the cases can share their components.
        var shocked = new ShockSchedule(plan.GetShocks(_settings), _instances, pushed: []).Inputs;
        var driven = wiring.Inboxes.Select(box => LaneAt(box.To)).Concat(shocked).ToHashSet();
        foreach (var lanes in _instances.SelectMany(instance => instance.Lanes))
        {
            if (lanes is [{ Kind: LaneKind.Inbox or LaneKind.StressInput } lane])
            {
                lane.IsDriven = driven.Contains(lane);
            }
        }

        foreach (var box in wiring.Inboxes)
        {
            foreach (var wire in box.Wires)
            {
                LaneAt(wire.From).SenderCount = box.Wires.Count;
            }
        }
    }

    /// <summary>Simulates the given number of ticks.</summary>
    /// <exception cref="ScenarioFaultException">A lane is not finite, or an asset is not conserved.</exception>
    public void Run(int ticks)
    {
        if (_plan is { NamedCase: null, Campaign.NamedCases.Count: > 1 })
        {
            throw new InvalidOperationException("A block simulates one named case. Select it with InCase.");
        }

        for (var last = TicksDone + ticks; TicksDone < last; TicksDone++)
        {
            WorkBudget.Check();
            StepAll(TicksDone);
            CheckFinite(_instances);
        }
    }

    /// <summary>Number of paths in the cell. Padding paths beyond this number are simulated but ignored.</summary>
    public int CellPathCount { get; set; }

    /// <summary>Writes the measures of the named case, and then all sums, for the first paths.</summary>
    /// <param name="values">The destination, with one array of per-path values for each measure.</param>
    /// <param name="first">The index in the destination of the block's first path.</param>
    /// <param name="count">The number of paths to write.</param>
    /// <exception cref="ScenarioFaultException">
    /// A measure is not finite, because a lane was non-finite between two periodic checks.
    /// </exception>
    public void Read(double[][] values, int first, int count)
    {
        ArgumentNullException.ThrowIfNull(values);
        ReadPorts(values, first, count);
        _plan.ComputeSums(_settings, values, first, count);
    }

    /// <summary>Writes the measures of the named case like <see cref="Read(double[][], int, int)"/>, but no sums.
    /// </summary>
    internal void ReadPorts(double[][] values, int first, int count)
    {
        foreach (var measure in _measured)
        {
            Read(measure, values[measure].AsSpan(first, count));
        }
    }

    /// <summary>Writes one measure, which must not be a sum of other measures.</summary>
    internal void Read(int measure, Span<double> paths)
    {
        var accumulator = GetAccumulator(measure);
        accumulator.Read(paths);
        if (accumulator.FindFault(paths, CellPathCount - FirstPath) is >= 0 and var path)
        {
            var spec = _plan.Campaign.Measures[measure];
            throw new ScenarioFaultException("numeric-fault", _instances[spec.Instance].Name, spec.Port.Name,
                Locate(path, TicksDone - 1), FormattableString.Invariant($"measured value {paths[path]}"));
        }
    }

    /// <summary>Returns the accumulator of a measure that is not a sum.</summary>
    internal MeasureAccumulator GetAccumulator(int measure) => _accumulators[Array.BinarySearch(_measured, measure)];

    private MeasureAccumulator CreateAccumulator(MeasureSpec measure)
    {
        var at = _plan.WiringVariants.ResolveMeasure(measure, _settings);
        var instance = _instances[at.Instance];
        var port = instance.Kind.FindPort(measure.Port.Name)!;
        if (measure.Extreme is { } extreme)
        {
            // A substitute of another kind may have no separate port for the peak.
            port = (instance.Kind.FindPort(extreme.Port) ?? port) with { Aggregation = extreme.Aggregation };
        }

        Lane FindLane(string name) => instance.Port(name) is [var onlyLane] ? onlyLane : instance.Port(name)[at.Item];
        return new MeasureAccumulator(port, FindLane, measure.WorstHorizon);
    }

    /// <summary>Returns the lane at an address.</summary>
    public Lane LaneAt(LaneAddress address) => _program.LaneAt(address);

    private FaultLocation Locate(int pathInBlock, int tick) =>
        new((int?)PathNumbers?[pathInBlock] ?? FirstPath + pathInBlock, tick, _plan.Campaign.Grid.GetStart(tick));

    /// <summary>Checks for non-finite values, if a check is due in this tick.</summary>
    private void CheckFinite(IEnumerable<Instance> instances)
    {
        if (TicksDone % FiniteCheckInterval != FiniteCheckInterval - 1 && TicksDone != _plan.Campaign.Ticks - 1)
        {
            return;
        }

        foreach (var instance in instances)
        {
            if (instance.Component.FindFault(CellPathCount - FirstPath) is { } fault)
            {
                throw new ScenarioFaultException(
                    "numeric-fault", instance.Name, fault.Subject, Locate(fault.Path, TicksDone), fault.Details);
            }

            if (instance.FindNonFinite(CellPathCount - FirstPath) is var (port, path, value))
            {
                throw new ScenarioFaultException("numeric-fault", instance.Name, port, Locate(path, TicksDone),
                    FormattableString.Invariant($"value {value}"));
            }
        }
    }

    private void StepAll(int index)
    {
        if (_instances.Length == 0)
        {
            return;
        }

        BeginTick(index);
        _prefetcher?.Refresh();
        var steps = _program.Steps;
        for (var step = 0; step < steps.Length; step++)
        {
            _prefetcher?.FetchNext(step);
            Perform(steps[step]);
        }

        var duration = Duration;
        foreach (var accumulator in _accumulating)
        {
            accumulator.Add(duration);
        }

        AfterTick?.Invoke(index);
    }

    /// <summary>
    /// Begins a tick. Applies shocks, draws the markets' correlated random numbers and saves the previous tick's values
    /// for readers in the same stage.
    /// </summary>
    internal void BeginTick(int index)
    {
        var clock = CreateTick(0, index);
        _shocks.Apply(clock);
        _factors.Draw(clock);
        _program.Delays.Update();
        Substeps?.Step(clock, _shocks, _factors, _program);
    }

    /// <summary>Performs one of the <see cref="Steps"/> of the tick that has begun.</summary>
    internal void Perform(in TickStep step)
    {
        if (step.Action != PhaseAction.Step || Substeps?.Includes(step.Instance) != true)
        {
            _program.Perform(step, CreateTick(step.Key), CellPathCount);
        }
    }

    /// <summary>Accumulates one measure for the tick that has just completed.</summary>
    internal void Measure(int measure)
    {
        if (Array.BinarySearch(_measured, measure) is >= 0 and var own)
        {
            _accumulators[own].Add(Duration);
        }
    }

    /// <summary>Ends a tick in which the caller stepped the instances individually.</summary>
    internal void EndTick(IEnumerable<int> instances)
    {
        CheckFinite(instances.Select(i => _instances[i]));
        TicksDone++;
    }

    private Tick CreateTick(int instance, int index)
    {
        if (_time.Index != index)
        {
            _time = _plan.Campaign.Grid[index];
        }

        return CreateTick(_plan.Keys[instance]);
    }

    private Tick CreateTick(PhiloxKey key) =>
        new(_time, FirstPath, Paths, key, _plan.SharedKey) { PathNumbers = PathNumbers, EndWasRead = EndWasRead };
}
