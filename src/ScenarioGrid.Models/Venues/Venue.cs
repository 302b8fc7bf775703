using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>The base class of trading venues. Other components interact with a venue only through its ports.</summary>
public abstract class Venue(VenuePorts ports) : QuotingComponent, IDepthProvider
{
    /// <summary>Ports for orders, execution results and depth.</summary>
    public VenuePorts VenuePorts { get; } = ports;

    /// <summary>Shape of a pool's curve, or null if only its reserves or its ladders describe the venue.</summary>
    internal PoolShape? Shape { get; private protected init; }

    /// <inheritdoc/>
    public void PublishClaims(int i) => VenuePorts.ClaimPorts.Publish(sellShare: 1, buyShare: 1, i);
}
