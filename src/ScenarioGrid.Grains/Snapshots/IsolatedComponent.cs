using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>A started component without a scenario, whose outputs are those that a campaign would start from.
/// </summary>
internal sealed class IsolatedComponent
{
    /// <summary>The number of paths, each of which can receive another order.</summary>
    private const int Paths = 2 * Vec.MaxWidth;

    /// <summary>A tick that is too short for any flow or random event to matter.</summary>
    private const double TickSeconds = 1e-6;

    /// <summary>The tick of a router, which lasts one block because its limits hold per block.</summary>
    private const double BlockSeconds = 12;

    private readonly Instance _instance;
    private readonly Tick _tick;

    /// <param name="spec">The instance.</param>
    /// <param name="marketPrice">The price of its market.</param>
    /// <param name="zeroed">Parameters that are set to 0 if the kind has them.</param>
    public IsolatedComponent(InstanceSpec spec, double marketPrice, params string[] zeroed)
    {
        var kind = spec.Kind;
        double[] values = [.. spec.Values.Select((value, i) => zeroed.Contains(kind.Parameters[i].Name) ? 0 : value)];
        _tick = CreateTick(TickSeconds);
        _instance = Bind(spec with { Values = values }, venues: 0, marketPrice);
        _instance.Start(_tick);
    }

    /// <param name="router">A router.</param>
    /// <param name="venues">The outputs of each of its venues, for a token that costs one dollar.</param>
    public IsolatedComponent(InstanceSpec router, IReadOnlyList<Dictionary<string, double[]>> venues)
    {
        _tick = CreateTick(BlockSeconds);
        _instance = Bind(router, venues.Count, marketPrice: 1);
        foreach (var (port, lanes) in router.Kind.Ports.Zip(_instance.Lanes))
        {
            if (port is { Kind: LaneKind.Input, Route: { Slots: [RouterVenues.Slot], Port: var name } })
            {
                foreach (var (lane, outputs) in lanes.Zip(venues))
                {
                    Fill(lane, name == "blockInterval" ? [BlockSeconds] : outputs.GetValueOrDefault(name, []));
                }
            }
        }

        _instance.Start(_tick);
    }

    /// <summary>The value that the component holds at the start, or null if it declares none.</summary>
    public double? Exposure => _instance.Component.GetExposure(loss: null, horizon: 0);

    /// <summary>Returns the lane of a port.</summary>
    public Lane this[string port] => _instance.Port(port)[0];

    /// <summary>Lets the component process the orders in its inboxes and publish its outputs.</summary>
    public void Step() => _instance.Component.Step(_tick);

    /// <summary>Returns the lanes that write to a route, such as "venues.sell".</summary>
    public IEnumerable<Lane> GetPushes(string route) =>
        _instance.Lanes.SelectMany(lanes => lanes).Where(lane => lane.Kind == LaneKind.Push && lane.Route == route);

    private static Tick CreateTick(double seconds) =>
        new(0, 1, seconds, 0, Paths, PhiloxKey.Create(1, "a"), PhiloxKey.Create(1, ""));

    private static Instance Bind(InstanceSpec spec, int venues, double marketPrice)
    {
        var instance = new Instance(spec.Name, spec.Kind);
        int[] counts = [.. spec.Kind.Ports.Select(port => port.IsList ? venues : 1)];
        instance.Bind([.. spec.Values], onset: 0, series: null, counts, Paths);
        instance.Reset();
        foreach (var lane in instance.Lanes.SelectMany(lanes => lanes).Where(lane => lane.Kind == LaneKind.Input))
        {
            lane.AllRows.Fill(lane.Route is "market.price" or "venues/market.price" ? marketPrice : lane.Fallback ?? 0);
        }

        return instance;
    }

    private static void Fill(Lane lane, double[] rows)
    {
        for (var row = 0; row < Math.Min(lane.Rows, rows.Length); row++)
        {
            lane.Row(row).Fill(rows[row]);
        }
    }
}
