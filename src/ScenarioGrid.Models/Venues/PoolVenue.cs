using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>The base class of venues that consist of one pool with a bonding curve.</summary>
public abstract class PoolVenue(VenuePorts ports) : Venue(ports)
{
    /// <summary>Trading logic of the pool.</summary>
    public abstract LiquidityPool LiquidityPool { get; }

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        LiquidityPool.GetTickLimits(blockSeconds);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidityPool.GetResponseTime();
}
