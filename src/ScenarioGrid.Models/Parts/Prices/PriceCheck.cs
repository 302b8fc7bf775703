namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>Parameters of <see cref="PriceCheck"/>.</summary>
public sealed record PriceCheckParameters : PartParameters
{
    /// <summary>
    /// Age of the oracle price above which the contract rejects it. Use none to accept a price of any age. Aave v3,
    /// Compound v3, Maker and Liquity v1 keep operating on the last price. GMX v2 (5 minutes) and Derive (3 minutes)
    /// reject old prices, but read feeds that are signed every few seconds. A limit below the heartbeat of the feed
    /// closes the protocol between updates.
    /// </summary>
    [Bounds(1, 31_536_000, AllowsNone = true)] [DelaysNoLosses] [RiskTerm(Looser.Neither)]
    public Quantity<Second> MaxPriceAge { get; init; } = new(Quantity.None);
}

/// <summary>The check that a contract applies to an oracle price before it uses it.</summary>
/// <remarks>
/// <code>
/// accepted = the oracle does not revert, and age &lt;= maxPriceAge
/// </code>
/// <para>Source: AaveOracle.getAssetPrice, Comet.getPrice, Maker's Spotter.poke and Liquity's PriceFeed.fetchPrice,
/// none of which reverts on an old price.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="acceptsMarket">True if the oracle slot may also name a market, which acts as a perfect oracle.</param>
/// <param name="slot">Slot that names the oracle.</param>
public sealed class PriceCheck(PriceCheckParameters p, bool acceptsMarket = false, string slot = "oracle") : Part
{
    /// <summary>True while the oracle returns a price, and false while a call to it reverts.</summary>
    // The suffix "?" makes an input optional, because a market has no such output.
    public FlagLane OracleIsValid { get; } =
        FlagLane.Input(slot + (acceptsMarket ? ".isValid?" : ".isValid"), fallback: true);

    /// <summary>Age of the oracle price.</summary>
    public Lane<Second> OracleAge { get; } =
        Lane.Input<Second>(slot + (acceptsMarket ? ".age?" : ".age"), fallback: 0);

    /// <summary>True while the contract accepts the oracle price. As a measure, the share of time.</summary>
    [DisplayName("share of time with an accepted price")]
    public FlagLane PriceAccepted { get; internal init; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>Checks the price of this tick. Call it once per tick, before <see cref="IsAccepted"/>.</summary>
    public void Update(in Tick tick, int i) =>
        PriceAccepted[i] = OracleIsValid[i] & (OracleAge[i] <= p.MaxPriceAge);

    /// <summary>Returns the paths on which the contract accepts the price of this tick.</summary>
    public Mask IsAccepted(int i) => PriceAccepted[i];
}
