namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>
/// Extra measures of a pool: its depth, the liquidity providers' return and unfilled orders.
/// </summary>
public sealed class PoolReport : Part
{
    /// <summary>Quote that sellers can receive before the spot price falls by 100 bps, minimum over time.</summary>
    [DisplayName("depth within 1 %")]
    [Reserve] [Bounds(0)] public Lane<Usd> Depth100 { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>
    /// Return of the liquidity providers in excess of holding the same assets and trading them at the market price. It
    /// is their gain from noise traders, orders and arbitrageurs, divided by the pool's value. It excludes the fall
    /// in value of the coins that they hold, and so most of the impermanentLoss of a gradual move.
    /// </summary>
    [DisplayName("return of liquidity providers")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Fraction> LpReturn { get; } = Lane.Output<Fraction>(0, Aggregation.Total);

    /// <summary>Largest value of orders that the pool left unfilled in one tick.</summary>
    [Bounds(0)] public Lane<Usd> Unfilled { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Price to which the shape of the pool's curve refers.</summary>
    public Lane<UsdPerToken> CurveAnchor { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Amount by which the shape of the pool's curve is multiplied.</summary>
    public Lane<Usd> CurveScale { get; } = Lane.Output<Usd>(1);

    /// <summary>Records the providers' return from the arbitrage before the tick's orders.</summary>
    public void Open(VenuePorts ports, int i, (Vec Base, Vec Quote) before, Vec gainOutsideReserves) =>
        LpReturn[i] = GetReturn(ports, i, before, gainOutsideReserves);

    /// <summary>
    /// Publishes the tick's measures. <paramref name="before"/> holds the reserves just before the orders.
    /// <paramref name="feesPaid"/> is the value of the fees since then that were paid out to the providers instead of
    /// being added to the reserves.
    /// </summary>
    public void Publish(VenuePorts ports, int i, (Vec Base, Vec Quote) before, Vec feesPaid)
    {
        var market = ports.MarketPrice[i];
        LpReturn[i] += GetReturn(ports, i, before, feesPaid);
        Unfilled[i] = (ports.Sell[i] - ports.SoldBase[i]) * market + (ports.Buy[i] - ports.SpentQuote[i]);
    }

    private static Vec GetReturn(VenuePorts ports, int i, (Vec Base, Vec Quote) before, Vec feesPaid)
    {
        var market = ports.MarketPrice[i];
        var baseGain = ports.ReserveBase[i] - before.Base;
        var quoteGain = ports.ReserveQuote[i] - before.Quote;
        var gain = baseGain * market + quoteGain + feesPaid;
        return gain / (before.Base * market + before.Quote);
    }
}
