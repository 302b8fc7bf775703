using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The keys under which the recordings of a case are stored.</summary>
/// <remarks>
/// An instance's results are a function of the key of the block, the key of the instance, and the values that it reads
/// from other instances. Those values are compared during a replay, so the keys do not name their sources. The model
/// that an <see cref="IModelReader"/> receives is not such a value, so it is part of the key.
/// </remarks>
/// <param name="plan">The campaign's plan.</param>
/// <param name="settings">The settings of the case.</param>
/// <param name="wiring">The wiring of the case.</param>
internal sealed class SharingKeys(ScenarioPlan plan, double[] settings, Wiring wiring)
{
    /// <summary>The assembly whose components are tested to keep nothing from one block to the next.</summary>
    private const string BuiltInAssembly = "ScenarioGrid.Models";

    private readonly StressTimes _times = plan.GetSchedule(settings);
    private readonly double[][] _cholesky = plan.GetCholeskyFactor(settings);
    private readonly ILookup<int, Wire> _inputs = wiring.Inputs.ToLookup(wire => wire.To.Instance);
    private readonly ILookup<int, InboxWires> _inboxes = wiring.Inboxes.ToLookup(inbox => inbox.To.Instance);

    private readonly ILookup<string, ShockSpec> _shocks = plan.Campaign.Shocks
        .SelectMany(shock => shock.Targets, (shock, target) => (Shock: shock, Target: target))
        .ToLookup(use => plan.WiringVariants.ResolveInstance(use.Target, settings), use => use.Shock);

    private readonly ILookup<int, LaneAddress> _outputs = wiring.Inputs
        .Concat(wiring.Inboxes.SelectMany(inbox => inbox.Wires)).Select(wire => wire.From).Distinct()
        .OrderBy(lane => lane.Port).ThenBy(lane => lane.Item).ToLookup(lane => lane.Instance);

    private readonly ILookup<int, string> _extremes = plan.Campaign.Measures
        .Where(measure => plan.Reads(measure) && (measure.Extreme is not null || measure.WorstHorizon is not null))
        .ToLookup(
            measure => plan.WiringVariants.ResolveMeasure(measure, settings).Instance,
            measure => $"{measure.Name} {measure.Extreme} {measure.WorstHorizon}");

    /// <summary>Returns the key of what all instances of a block have in common.</summary>
    public static ContentKey CreateBlockKey(Campaign campaign, ScenarioBlock block)
    {
        var key = new ContentKeyBuilder().Add(unchecked((long)campaign.Seed)).Add(block.FirstPath).Add(block.Paths);

        // A recording implies that the checks for faults have passed, and they ignore the padding.
        key.Add(Math.Min(block.Paths, block.CellPathCount - block.FirstPath)).Add(block.FiniteCheckInterval);
        key.AddNumbers(campaign.CalmFrom ?? double.PositiveInfinity);
        foreach (var number in campaign.Grid.GetDefinition())
        {
            key.Add(number);
        }

        return key.Build();
    }

    /// <summary>Returns the key of an instance together with the state in which it starts a block.</summary>
    public static ContentKey AddInitialState(ContentKey instanceKey, Instance instance)
    {
        var key = new ContentKeyBuilder().Add(instanceKey);
        foreach (var lane in instance.AllLanes)
        {
            for (var row = 0; row < lane.Rows; row++)
            {
                key.AddNumbers(lane.Row(row));
            }
        }

        return key.Build();
    }

    /// <summary>Returns the wires that an instance reads, in the order of its frames.</summary>
    public IEnumerable<Wire> GetReads(int index) =>
        _inputs[index].Concat(_inboxes[index].SelectMany(inbox => inbox.Wires));

    /// <summary>Returns the lanes of an instance that others read, in the order of its frames.</summary>
    public IEnumerable<LaneAddress> GetWrites(int index) => _outputs[index];

    /// <summary>
    /// Returns the key of an instance, or null if it must always be stepped. That is the case if it runs code from a
    /// plug-in, whose results could depend on state that the engine does not see.
    /// </summary>
    /// <param name="index">The position of the instance.</param>
    /// <param name="instance">The bound instance.</param>
    /// <param name="actions">Its actions in a tick.</param>
    /// <param name="measures">The lanes that its measures read.</param>
    public ContentKey? CreateInstanceKey(int index, Instance instance, PhaseAction[] actions, LaneAddress[] measures)
    {
        if (!IsBuiltIn(instance.Kind) || !_shocks[instance.Name].All(shock => IsBuiltIn(shock.Kind)))
        {
            return null;
        }

        // The name selects the random numbers. The kind includes the tables of input data.
        var key = new ContentKeyBuilder().AddText(instance.Name).AddIdentity(instance.Kind);
        key.AddIdentity(plan.Campaign.Instances[index].Series).AddNumbers(instance.ParameterValues);
        if (instance.Component is Attack attack)
        {
            key.AddNumbers(attack.Onset).AddText(string.Join(' ', attack.PinnedTactics));
        }

        if (instance.FindModelSource(index, wiring) is { } source)
        {
            key.AddIdentity(plan.Campaign.Instances[source].Kind).AddNumbers(plan.GetParameterValues(source, settings));
        }

        key.AddNumbers([.. actions.Select(action => (double)action)]);
        key.AddNumbers([.. instance.Lanes.Select(lanes => (double)lanes.Length)]);
        key.AddNumbers([.. instance.AllLanes.Select(lane => (double)lane.Rows)]);
        AddLanes(key, measures);
        key.AddText(string.Join(' ', _extremes[index]));
        AddWiring(key, index);
        AddShocks(key, instance.Name);
        AddFactors(key, index);
        return key.Build();
    }

    private static bool IsBuiltIn(ComponentKind kind) =>
        kind.Type.Assembly.FullName!.StartsWith(BuiltInAssembly + ",", StringComparison.Ordinal);

    private static void AddLanes(ContentKeyBuilder key, LaneAddress[] lanes)
    {
        key.Add(lanes.Length);
        foreach (var lane in lanes)
        {
            key.Add(lane.Port).Add(lane.Item);
        }
    }

    private void AddWiring(ContentKeyBuilder key, int index)
    {
        AddLanes(key, [.. GetReads(index).Select(wire => wire.To)]);
        AddLanes(key, [.. GetWrites(index)]);
        foreach (var inbox in _inboxes[index])
        {
            key.AddNumbers(inbox.Shares);
        }
    }

    private void AddShocks(ContentKeyBuilder key, string instance)
    {
        key.Add(_shocks[instance].Count());
        foreach (var shock in _shocks[instance])
        {
            var timing = _times.Of(shock.Name);
            key.AddIdentity(shock.Kind).AddNumbers(plan.GetParameterValues(shock, settings));
            key.AddNumbers(timing.Onset, timing.Severity, timing.Scale).Add(timing.Jitters.Count);
            foreach (var jitter in timing.Jitters)
            {
                key.AddText(jitter.Name).AddNumbers(jitter.Seconds).Add(jitter.IsWait ? 1 : 0);
            }
        }
    }

    /// <summary>Adds the weight of each stream of random numbers in the instance's factors.</summary>
    private void AddFactors(ContentKeyBuilder key, int index)
    {
        foreach (var (factor, _) in plan.FactorPorts.Index().Where(port => port.Item.Instance == index))
        {
            key.AddNumbers(_cholesky[factor]);
            foreach (var source in plan.FactorPorts.Take(factor + 1))
            {
                key.AddText(plan.WiringVariants.GetFactorName(source.Instance, settings));
            }
        }
    }
}
