using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>The way in which orders are matched.</summary>
public enum Matching
{
    /// <summary>Continuous matching with price-time priority.</summary>
    PriceTime,

    /// <summary>
    /// One uniform-price batch auction per tick. No order has time priority, so there is no race for stale quotes.
    /// </summary>
    Batch,
}

/// <summary>The representation of an order book's depth.</summary>
public enum BookMode
{
    /// <summary>A separate size at each level of a price grid.</summary>
    Levels,

    /// <summary>
    /// A continuous power law of the distance from the best price, less the depth that trades have consumed. This is
    /// the limit of a price grid as its spacing goes to zero.
    /// </summary>
    Shape,
}

/// <summary>Parameters of an order book and its market makers.</summary>
public abstract record BookParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Maximum relative distance from the best level to the end of the last level.</summary>
    private const double MaxPriceRange = 0.5;

    /// <summary>
    /// Total capital behind the bids and asks in calm markets, including the pool if the venue has one.
    /// </summary>
    [Bounds(1e3, 1e11), Uncertain("thinner pools", AdverseDirection.Lower)]
    public Quantity<Usd> Liquidity { get; init; } = new(50e6);

    /// <summary>
    /// Representation of the depth: discrete price levels, or the continuous power law (shape) that they follow. Both
    /// cover the same price range.
    /// </summary>
    [NumericalSetting]
    public BookMode Mode { get; init; } = BookMode.Levels;

    /// <summary>Number of price levels on each side of the book.</summary>
    [Bounds(4, 64, IsInteger = true)] public Quantity<Count> Levels { get; init; } = new(32);

    /// <summary>Relative distance between the best level and the second level. The default is 1 bp.</summary>
    [Bounds(0.000001, 0.01)] public Quantity<Fraction> TickSize { get; init; } = new(0.0001);

    /// <summary>
    /// Growth of the spacing from one level to the next. At 10 %, the 32nd level is 182 bps from the best one (assumed,
    /// not calibrated).
    /// </summary>
    [Bounds(0, 0.5)] public Quantity<Number> TickGrowth { get; init; } = new(0.1);

    /// <summary>
    /// Shape of the depth: the total size within a distance of the best price is proportional to that distance raised
    /// to this power. An exponent of 2 gives square-root marginal price impact. The default is the mean of fits to
    /// the bids of four Coinbase books from 10 to 200 bps: 0.6 for BTC, and 1.0, 1.6 and 1.9 for three thin tokens.
    /// </summary>
    [Sourced("Coinbase order books", IsEstimate = true)]
    [Plausible(0.6, 1.9)]
    [Bounds(0.5, 4)] public Quantity<Number> DepthPower { get; init; } = new(1.3);

    /// <summary>
    /// Half-spread that market makers quote in calm markets, unless the mean absolute price move during their latency
    /// is larger. The default is 1 bp.
    /// </summary>
    [Bounds(0, 0.05)] public Quantity<Fraction> HalfSpread { get; init; } = new(0.0001);

    /// <summary>
    /// Relative widening of the half-spread per unit of excess volatility (volatility / calm volatility - 1).
    /// </summary>
    [Bounds(0, 100)] public Quantity<Number> SpreadSensitivity { get; init; } = new(1);

    /// <summary>
    /// Time that market makers need to observe a price move and update their quotes. The default is 200 ms.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 3600)] public Quantity<Second> MakerLatency { get; init; } = new(0.2);

    /// <summary>
    /// Half-life with which depth consumed by trades is replenished in calm markets. For a long-tail token, the default
    /// is 6 minutes, as measured in pools.
    /// </summary>
    [DelaysLosses(Multiple = 4)]
    [ClassDefault(AssetClass.LongTail, 360, 240, 1320, "Uniswap v2 pools, 2021")]
    [Bounds(0.01, 86_400)] public Quantity<Second> RefillHalfLife { get; init; } = new(10);

    /// <summary>
    /// Fall in log depth per unit of excess volatility (volatility / calm volatility - 1). The default is assumed. For
    /// comparison, depth fell by 18 to 57 % during the collapse of FTX.
    /// </summary>
    [Bounds(0, 10)] public Quantity<Number> WithdrawalByVolatility { get; init; } = new(0.15);

    /// <summary>Fall in log depth per unit of drawdown from the 24-hour high (assumed, not calibrated).</summary>
    [Bounds(0, 50)] public Quantity<Number> WithdrawalByDrawdown { get; init; } = new(2);

    /// <summary>Rate at which depth falls towards the market makers' target. The default is 6 per hour.</summary>
    [Bounds(0, 1e6)] public Quantity<PerYear> WithdrawalRate { get; init; } = new(6 * 8760);

    /// <summary>Rate at which depth recovers towards the market makers' target. The default is 0.5 per hour.</summary>
    [Bounds(0, 1e6)] public Quantity<PerYear> ReturnRate { get; init; } = new(0.5 * 8760);

    /// <summary>
    /// Fee that the venue charges on a taker's input, whether the book or the pool fills the order (assumed, not
    /// calibrated).
    /// </summary>
    [Bounds(0, 0.01)] public Quantity<Fraction> TakerFee { get; init; } = new(0.0002);

    /// <summary>Way in which orders are matched: continuously or in batch auctions.</summary>
    public Matching Matching { get; init; } = Matching.PriceTime;

    /// <summary>Time from a match in the book to its settlement on the chain (assumed to be one block).</summary>
    [DelaysLosses]
    [Bounds(0, 86_400)] public Quantity<Second> SettlementLatency { get; init; } = new(12);

    /// <summary>
    /// Probability that a match fails to settle for reasons other than a price move (assumed, not calibrated).
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> SettlementFailure { get; init; } = new(0.0005);

    /// <summary>
    /// Margin held against an unsettled match. If the price moves by more than this before settlement, the losing party
    /// defaults (assumed, not calibrated).
    /// </summary>
    [Bounds(0.0001, 1)] public Quantity<Fraction> SettlementMargin { get; init; } = new(0.02);

    /// <summary>
    /// Annual volume of noise traders at calm volatility, divided by the initial liquidity. The default is 5 per day
    /// (assumed, not calibrated).
    /// </summary>
    [Bounds(0, 365_000)] public Quantity<PerYear> Turnover { get; init; } = new(5 * 365);

    /// <summary>Noise traders who trade only at this venue.</summary>
    public NoiseTraderParameters Users { get; init; } = new() { Excitation = new(0.6) };

    /// <summary>Relative distance from the best price to the end of the last level.</summary>
    internal double PriceRange => QuoteGrid.Distance(TickSize, TickGrowth, (int)Levels);

    /// <inheritdoc/>
    public virtual IEnumerable<(string Parameter, string Message)> Check()
    {
        if (PriceRange > MaxPriceRange)
        {
            yield return ("tickGrowth", $"tickGrowth is {TickGrowth.Value:0.####}: {Levels.Value} levels with a "
                + $"tickSize of {TickSize.Value:0.######} span a price range of {PriceRange:0.####}, "
                + $"but the maximum is {MaxPriceRange}; reduce tickGrowth, tickSize or levels");
        }
    }
}
