using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The stepping of a block's markets on a finer grid than its other instances. It gives the block the same prices as a
/// simulation that runs entirely on the finer grid, including jumps.
/// </summary>
/// <remarks>
/// <para>
/// Shocks act on the markets in every substep. The flow that venues have sent to a market has its price impact once, in
/// the first substep. The jumps of the substeps add up to the jump that the market publishes for the tick. Its
/// peak includes only the prices at the ends of the block's ticks, so that its drawdown is that of the block's grid.
/// </para>
/// <para>
/// Only markets that read no other instance and publish no amount per tick are stepped in this way. Any other instance
/// with factors, such as a peg, gets the sum of the substeps' factors, scaled to unit variance. This keeps its
/// correlation with the markets.
/// </para>
/// </remarks>
internal sealed class MarketSubsteps
{
    private readonly ScenarioPlan _plan;
    private readonly TimeGrid _grid;
    private readonly Instance[] _instances;
    private readonly bool[] _isIncluded;
    private readonly int[] _markets;
    private readonly (Lane Lane, double[] Saved)[] _inboxes;
    private readonly (Lane Lane, double[] Sum)[] _otherFactors;
    private readonly (Lane Lane, double[] Sum)[] _jumps;
    private readonly (Lane Lane, double[] Saved)[] _peaks;
    private TickStep[]? _steps;

    /// <param name="plan">The plan of the block.</param>
    /// <param name="grid">A refinement of the plan's grid.</param>
    /// <param name="instances">The bound instances, in tick order.</param>
    public MarketSubsteps(ScenarioPlan plan, TimeGrid grid, Instance[] instances)
    {
        _plan = plan;
        _grid = grid;
        _instances = instances;
        _isIncluded = [.. instances.Select(instance => IsIndependentMarket(instance.Kind))];
        _markets = [.. Enumerable.Range(0, instances.Length).Where(Includes)];
        Instance[] markets = [.. _markets.Select(market => instances[market])];
        _inboxes = CreateBuffers(markets, port => port.Kind == LaneKind.Inbox);
        _jumps = CreateBuffers(markets, port => port.Name == WellKnownNames.Ports.LogJump);
        _peaks = CreateBuffers(markets, port => port is { Kind: LaneKind.State, Name: WellKnownNames.Ports.Peak });
        _otherFactors = CreateBuffers(instances.Except(markets), port => port.Kind == LaneKind.Factor);
    }

    /// <summary>Returns true if an instance is stepped on the finer grid.</summary>
    public bool Includes(int instance) => _isIncluded[instance];

    /// <summary>Returns the tick with which a market is initialised.</summary>
    public Tick CreateFirstTick(int market, int firstPath) => CreateTick(market, _grid[0], firstPath);

    /// <summary>Steps the markets through one tick of the block's grid, and sets all factors.</summary>
    /// <param name="tick">The tick of the block's grid.</param>
    /// <param name="shocks">The shocks, which are left at their values for that tick.</param>
    /// <param name="factors">The generator of the factors.</param>
    /// <param name="program">The program that sums the inboxes.</param>
    public void Step(in Tick tick, ShockSchedule shocks, CorrelatedFactors factors, TickProgram program)
    {
        _steps ??= Array.FindAll(program.Steps, step => step.Action == PhaseAction.Step && Includes(step.Instance));
        Array.ForEach(_steps, step => program.SumInboxes(step, areStressInputs: false));

        // An inbox can share the memory of its sender, so its content is restored after the last substep.
        Array.ForEach(_inboxes, inbox => inbox.Lane.AllRows.CopyTo(inbox.Saved));
        Array.ForEach(_peaks, peak => peak.Lane.AllRows.CopyTo(peak.Saved));
        var end = tick.IsLast ? _grid.Count : _grid.IndexAt(tick.End);
        for (var index = _grid.IndexAt(tick.Start); index < end; index++)
        {
            var time = _grid[index];
            var clock = CreateTick(0, time, tick.FirstPath);
            shocks.Apply(clock);
            Array.ForEach(_steps, step => program.SumInboxes(step, areStressInputs: true));
            factors.Draw(clock);
            Array.ForEach(_peaks, peak => peak.Saved.CopyTo(peak.Lane.AllRows));
            foreach (var market in _markets)
            {
                _instances[market].Component.Step(CreateTick(market, time, tick.FirstPath));
            }

            Accumulate(_otherFactors, Math.Sqrt(time.Seconds / tick.Seconds));
            Accumulate(_jumps, 1);
            Array.ForEach(_inboxes, inbox => inbox.Lane.AllRows.Clear());
        }

        MoveToLanes(_inboxes);
        MoveToLanes(_otherFactors);
        MoveToLanes(_jumps);
        shocks.Apply(tick);
    }

    /// <summary>Returns true for a market that reads no other instance and publishes no amount per tick.</summary>
    public static bool IsIndependentMarket(ComponentKind kind) =>
        kind.Family == Family.Markets && kind.Ports.All(port => port is
        {
            Kind: not (LaneKind.Input or LaneKind.Push), Aggregation: not Aggregation.Total, BalanceAsset: null,
        });

    private static (Lane, double[])[] CreateBuffers(IEnumerable<Instance> instances, Func<PortInfo, bool> isSelected) =>
        [.. instances.SelectMany(instance => instance.Lanes.Where((_, port) => isSelected(instance.Kind.Ports[port])))
            .SelectMany(lanes => lanes)
            .Select(lane => (lane, new double[lane.AllRows.Length]))];

    private static void Accumulate((Lane, double[])[] buffers, double weight)
    {
        foreach (var (lane, sum) in buffers)
        {
            var values = lane.AllRows;
            for (var i = 0; i < sum.Length; i++)
            {
                sum[i] += weight * values[i];
            }
        }
    }

    /// <summary>Copies each buffer to its lane and clears it.</summary>
    private static void MoveToLanes((Lane, double[])[] buffers)
    {
        foreach (var (lane, buffer) in buffers)
        {
            buffer.CopyTo(lane.AllRows);
            Array.Clear(buffer);
        }
    }

    private Tick CreateTick(int instance, in TickTime time, int firstPath) =>
        new(time, firstPath, _instances[instance].Paths, _plan.Keys[instance], _plan.SharedKey);
}
