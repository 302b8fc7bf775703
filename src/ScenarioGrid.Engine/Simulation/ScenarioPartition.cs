using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// A subset of a scenario's instances that one worker simulates. It steps the instances that it owns and keeps
/// read-only mirrors of the others.
/// </summary>
/// <remarks>
/// Every partition binds and starts all instances. The initial state depends only on the cell, so no data is exchanged
/// before the first tick. A mirror is never stepped. The outputs that other partitions read (boundary lanes) are
/// overwritten in each mirror with the values that the owning partition sends.
/// </remarks>
public sealed class ScenarioPartition
{
    private readonly ScenarioPlan _plan;
    private readonly ScenarioBlock _block;
    private readonly int[] _owned;
    private readonly int[] _ownedMeasures;
    private readonly ILookup<int, TickStep> _stepsByPhase;

    /// <summary>Creates a partition at the start of a block.</summary>
    /// <param name="plan">The plan of one named case.</param>
    /// <param name="settings">The cell's settings.</param>
    /// <param name="paths">The number of paths in the whole cell.</param>
    /// <param name="block">The index of the block.</param>
    /// <param name="part">The index of this partition.</param>
    /// <param name="parts">The number of partitions.</param>
    public ScenarioPartition(ScenarioPlan plan, double[] settings, int paths, int block, int part, int parts)
    {
        _plan = plan;
        ScenarioFactory.CheckRules(plan, settings);
        _block = ScenarioFactory.StartBlock(plan, settings, ScenarioFactory.CreateInstances(plan), block, null);
        _block.CellPathCount = paths;
        Phases = plan.WiringVariants.GetWiring(settings).Phases;
        bool IsOwned(int instance) => GetOwner(instance, parts) == part;
        _stepsByPhase = _block.Steps.Where(step => IsOwned(step.Instance)).ToLookup(step => step.Phase);
        _owned = [.. Enumerable.Range(0, plan.Campaign.Instances.Count).Where(IsOwned)];
        _ownedMeasures = [.. Enumerable.Range(0, plan.Campaign.Measures.Count)
            .Where(m => plan.Reads(plan.Campaign.Measures[m])
                && IsOwned(plan.WiringVariants.ResolveMeasure(plan.Campaign.Measures[m], settings).Instance))];
    }

    /// <summary>Returns the index of the partition that steps an instance.</summary>
    public static int GetOwner(int instance, int parts) => instance % parts;

    /// <summary>
    /// Returns the outputs that are read across partitions. The order is the same in every partition.
    /// </summary>
    public static IReadOnlyList<LaneAddress> GetBoundaryLanes(ScenarioPlan plan, double[] settings, int parts)
    {
        var wiring = plan.WiringVariants.GetWiring(settings);
        var crossingWires = wiring.Inputs.Concat(wiring.Inboxes.SelectMany(b => b.Wires))
            .Where(w => GetOwner(w.From.Instance, parts) != GetOwner(w.To.Instance, parts));
        return [.. crossingWires.Select(w => w.From).Distinct()
            .OrderBy(a => a.Instance).ThenBy(a => a.Port).ThenBy(a => a.Item)];
    }

    /// <summary>Returns a bound on the bytes that a partition sends or receives at once, in the first cell.</summary>
    public static long EstimateMessageBytes(ScenarioPlan plan)
    {
        const int HeaderBytes = 12;
        var settings = plan.Cells.Settings(0);
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.Bind(plan, settings, instances, Vec.MaxWidth);
        var rowBytes = (long)sizeof(double) * plan.GetPaddedPathCount(0) + HeaderBytes;

        // With a partition for each instance, every wire crosses a boundary.
        var rows = GetBoundaryLanes(plan, settings, parts: instances.Length).ToLookup(
            lane => lane.Instance, lane => instances[lane.Instance].Lanes[lane.Port][lane.Item].Rows);
        var phases = plan.WiringVariants.GetWiring(settings).Phases;
        var largestPhase = phases.Max(phase => phase.Instances.SelectMany(instance => rows[instance]).Sum());
        return rowBytes * Math.Max(largestPhase, plan.Campaign.Measures.Count(plan.Reads));
    }

    /// <summary>Overwrites a mirrored lane.</summary>
    public void Receive(LaneAddress address, ReadOnlySpan<double> values) =>
        values.CopyTo(_block.LaneAt(address).AllRows);

    /// <summary>The phases of a tick, which are the same in every partition.</summary>
    public IReadOnlyList<TickPhase> Phases { get; }

    /// <summary>Advances this partition's instances in one phase. Every phase must be run, in order.</summary>
    public void Step(int tick, int phase)
    {
        if (phase == 0)
        {
            _block.BeginTick(tick);
        }

        foreach (var step in _stepsByPhase[phase])
        {
            _block.Perform(step);
        }

        if (phase == Phases.Count - 1)
        {
            foreach (var measure in _ownedMeasures)
            {
                _block.Measure(measure);
            }

            _block.EndTick(_owned);
        }
    }

    /// <summary>Returns a copy of a lane's values to send to other partitions.</summary>
    public double[] Send(LaneAddress address) => _block.LaneAt(address).AllRows.ToArray();

    /// <summary>Returns the index and per-path values of each measure that this partition owns.</summary>
    public IEnumerable<(int Measure, double[] Values)> ReadMeasures()
    {
        var paths = Math.Min(_plan.BlockPaths, _plan.Campaign.Paths - _block.FirstPath);
        foreach (var measure in _ownedMeasures)
        {
            var values = new double[paths];
            _block.Read(measure, values);
            yield return (measure, values);
        }
    }
}
