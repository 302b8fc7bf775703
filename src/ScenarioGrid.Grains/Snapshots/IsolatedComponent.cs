using ScenarioGrid.Engine.Campaigns;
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

    private readonly Instance _instance;
    private readonly Tick _tick = new(0, 1, TickSeconds, 0, Paths, PhiloxKey.Create(1, "a"), PhiloxKey.Create(1, ""));

    /// <param name="spec">The instance.</param>
    /// <param name="marketPrice">The price of its market.</param>
    /// <param name="zeroed">Parameters that are set to 0 if the kind has them.</param>
    public IsolatedComponent(InstanceSpec spec, double marketPrice, params string[] zeroed)
    {
        var kind = spec.Kind;
        double[] values = [.. spec.Values.Select((value, i) => zeroed.Contains(kind.Parameters[i].Name) ? 0 : value)];
        _instance = new Instance(spec.Name, kind);
        _instance.Bind(values, onset: 0, series: null, [.. kind.Ports.Select(port => port.IsList ? 0 : 1)], Paths);
        _instance.Reset();
        foreach (var lane in _instance.Lanes.SelectMany(lanes => lanes).Where(lane => lane.Kind == LaneKind.Input))
        {
            lane.AllRows.Fill(lane.Route == "market.price" ? marketPrice : lane.Fallback ?? 0);
        }

        _instance.Start(_tick);
    }

    /// <summary>The value that the component holds at the start, or null if it declares none.</summary>
    public double? Exposure => _instance.Component.GetExposure(loss: null, horizon: 0);

    /// <summary>Returns the lane of a port.</summary>
    public Lane this[string port] => _instance.Port(port)[0];

    /// <summary>Lets the component process the orders in its inboxes and publish its outputs.</summary>
    public void Step() => _instance.Component.Step(_tick);
}
