using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>The values that a kind's inputs have without stress.</summary>
/// <remarks>
/// Each slot is given a source, which is a kind of the catalog that has the slot's ports. The source runs for one block
/// with its default parameters, and its outputs are the calm values. They are therefore plausible and consistent with
/// each other. The source takes no further part, so its own errors cannot affect the kind under test.
/// </remarks>
internal sealed class CalmInputs(ComponentCatalog catalog)
{
    /// <summary>The block time in seconds, unless the kind is a slower chain.</summary>
    public const double BlockSeconds = 12;

    private const double DefaultPrice = 2000;

    /// <summary>The sources to prefer if several kinds have the ports of a slot.</summary>
    private static readonly string[] PreferredKinds =
    [
        "gbm-market", "proof-of-stake-chain", "constant-product-venue", "push-feed", "cdp-lending", "multisig-bridge",
    ];

    /// <summary>Optional slots for a second asset or host. Setting them would cancel the stress on the first.</summary>
    private static readonly string[] UnsetSlots = ["borrowed", "quoteMarket", "secondHost"];

    private readonly Dictionary<ComponentKind, Dictionary<string, double[]>> _outputs = [];

    /// <summary>Returns true if the scenarios leave the slot of an input unset, so that it has its fallback.</summary>
    public static bool IsUnset(PortInfo input) =>
        input.Fallback is not null && input.Route!.Slots.Any(UnsetSlots.Contains);

    /// <summary>Creates an instance in which every list slot names two instances.</summary>
    public static Instance Bind(ComponentKind kind, double[] values, double onset, int paths)
    {
        var instance = new Instance(kind.Name, kind);
        instance.Bind(values, onset, null, [.. kind.Ports.Select(port => port.IsList ? 2 : 1)], paths);
        instance.Reset();
        return instance;
    }

    /// <summary>Returns the kind that supplies an input, or null if the catalog has none.</summary>
    public ComponentKind? FindSource(ComponentKind kind, PortInfo input)
    {
        var slots = input.Route!.Slots;

        // Venues read the backing of a token if it has one, which does not make their usual market a pegged token.
        var ports = kind.Ports.Where(port => port.Route?.Slots.SequenceEqual(slots) == true)
            .Where(port => kind.IsAttack || port.Route!.Port is not ("dilutedBacking" or "fairPrice")).ToArray();
        var isOracle = slots[^1] is "feed" or "sources"
            || slots[^1].EndsWith(WellKnownNames.Slots.Oracle, StringComparison.OrdinalIgnoreCase);
        var sources = catalog.Components.Values.Where(source => ports.Any(port => HasPort(source, port)));

        // A feed can be attacked only through venues, and sources are given none.
        var usable = sources.Where(source => !(kind.IsAttack && slots is ["target"] && source.Name == "push-feed"));

        // The scripted venue has no price levels, so it cannot stand for an order book whose quotes are read.
        usable = usable.Where(source => !ports.Any(port => port.Route!.Port == "bookShown" && HasPort(source, port)));
        return usable
            .OrderByDescending(source => ports.Count(port => HasPort(source, port)))
            .ThenByDescending(source => isOracle && source.Family == Family.Oracles)
            .ThenBy(source => (uint)Array.IndexOf(PreferredKinds, source.Name))
            .ThenBy(source => source.Name, StringComparer.Ordinal)
            .FirstOrDefault();
    }

    /// <summary>Returns the calm value of each row of an input.</summary>
    public double[] GetValues(ComponentKind kind, PortInfo input)
    {
        var source = IsUnset(input) ? null : FindSource(kind, input);
        if (source is not null && HasPort(source, input)
            && GetOutputs(source).TryGetValue(input.Route!.Port, out var rows))
        {
            return rows;
        }

        var typical = input.Unit == UsdPerToken.Info ? DefaultPrice : 1;
        return [input.Fallback ?? typical];
    }

    private static bool HasPort(ComponentKind source, PortInfo port) =>
        source.FindPort(port.Route!.Port) is { Kind: not (LaneKind.Input or LaneKind.State) } found
        && found.Unit.IsCompatibleWith(port.Unit);

    private static double[] ReadFirstPath(Lane lane) =>
        [.. Enumerable.Range(0, lane.Rows).Select(row => lane.Row(row)[0])];

    private Dictionary<string, double[]> GetOutputs(ComponentKind source)
    {
        if (_outputs.TryGetValue(source, out var outputs))
        {
            return outputs;
        }

        // The entry is added before it is filled, so that a cycle of slots ends with fallbacks.
        outputs = new Dictionary<string, double[]>(StringComparer.Ordinal);
        _outputs.Add(source, outputs);
        var instance = BindSource(source);
        var key = PhiloxKey.Create(1, source.Name);
        var tick = new Tick(0, int.MaxValue, BlockSeconds, 0, instance.Paths, key, key);
        instance.Start(tick);
        instance.Start(tick);
        var ports = source.Ports.Where(port => port.Kind is LaneKind.Output or LaneKind.Push).ToArray();
        var initial = ports.Select(port => ReadFirstPath(instance.Port(port.Name)[0])).ToArray();
        instance.Component.Step(tick);
        foreach (var (index, port) in ports.Index())
        {
            // Prices keep their initial values, because the noise of one step would make them disagree.
            var keepsInitial = port.Unit == UsdPerToken.Info && initial[index][0] != 0;
            outputs[port.Name] = keepsInitial ? initial[index] : ReadFirstPath(instance.Port(port.Name)[0]);
        }

        return outputs;
    }

    private Instance BindSource(ComponentKind source)
    {
        // Scripted depth is never used up, so a pool must announce that it recovers in one block.
        var parameters = source.Parameters
            .Select(p => source.Family == Family.Venues && p is { Name: "refillTime", Low: 0 } ? 0 : p.Default);
        var instance = Bind(source, [.. parameters], onset: 0, Vec.MaxWidth);
        foreach (var input in source.Ports.Where(port => port.Kind == LaneKind.Input))
        {
            var isSet = input.Fallback is null || input.Route!.Slots[0] is "market" or "chain" or "oracle";
            var values = isSet ? GetValues(source, input) : [input.Fallback!.Value];
            foreach (var lane in instance.Port(input.Name))
            {
                for (var row = 0; row < lane.Rows; row++)
                {
                    lane.Row(row).Fill(values[row % values.Length]);
                }
            }
        }

        return instance;
    }
}
