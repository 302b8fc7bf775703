using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// An oracle that prices a pegged token as the price of its underlying asset times the exchange rate that the token's
/// protocol reports. The growth of the rate is capped, as in Aave's correlated-asset price oracle (CAPO).
/// </summary>
/// <remarks>
/// <para>
/// t is the time since the start and a is snapshotAge, both in years. R0 is exchangeRate. The multiplier rateMultiple
/// is 1 without an <c>exchange-rate-jump</c>.
/// </para>
/// <code>
/// reported rate = R0 * exp(rateGrowth * t) * rateMultiple
/// snapshot      = snapshotRate, or R0 * exp(-rateGrowth * a) if it is none
/// cap           = snapshot * (1 + maxRateGrowth * (a + t))
/// price         = price of the underlying * min(reported rate, cap)
/// error         = ln(price / market price of the token)
/// </code>
/// <para>
/// The slot <c>market</c> names the market of the token itself, and <c>underlying</c> names the oracle of the asset to
/// which it is pegged. Without an underlying, that asset is worth one dollar. The price has the age and the validity of
/// the underlying's price in the same tick.
/// </para>
/// <para>
/// The oracle ignores the token's market, so a depeg triggers no liquidation. Lenders value their bad debt at the
/// market price, so it still shows the loss. The cap does not limit a fall of the rate. A snapshot that is too low
/// undervalues the token and liquidates healthy loans. The snapshot is not renewed during a simulation.
/// </para>
/// <para>Source: BGD Labs, aave-capo, PriceCapAdapterBase.latestAnswer.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   steth: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
///   feed: {kind: push-feed, market: eth}
///   rate: {kind: exchange-rate-oracle, market: steth, underlying: feed,
///     maxRateGrowth: 9.68 %/yr, snapshotAge: 7d}
/// </code></example>
[Component("exchange-rate-oracle", Family.Oracles)]
[Protocol("CAPO", Scope = "Models Aave's cap on the growth of an exchange rate.")]
[Slot(
    "market",
    "Market of the token that is priced. It gives the initial rate and the error. The oracle follows neither its "
    + "discount nor a theft of its backing. Use the shock exchange-rate-jump to change the rate.")]
[Slot(
    "underlying",
    "Oracle of the underlying asset. Its price, age and reverts pass. Without it, the underlying is worth one "
    + "dollar.")]
[IgnoresMarket]
[MainParameters("maxRateGrowth", "snapshotAge", "exchangeRate", "rateGrowth", "snapshotRate", "maxHourlyChange")]
[MainMeasures("lagMax", "falseShare", "isCapped")]
public sealed class ExchangeRateOracle(ExchangeRateOracle.Parameters p) : Component
{
    /// <summary>Lower bound on the multiplier of shocks, which keeps the price positive.</summary>
    private const double MinRateMultiple = 1e-20;

    private double _growth;
    private double _capGrowth;

    public sealed record Parameters : IConstrainedParameters, IAttackRoutes
    {
        /// <summary>Rate limit of the price, and the distance from the market at which it counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>
        /// Initial exchange rate, in units of the underlying per token. Use none for the ratio of the initial prices,
        /// which assumes that the token starts at its peg.
        /// </summary>
        [Bounds(1e-9, 1e9, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Number> ExchangeRate { get; init; } = new(Quantity.None);

        /// <summary>
        /// Growth of the exchange rate, such as a staking yield. The default is 0, because the par value of a
        /// <c>peg-market</c> does not grow either.
        /// </summary>
        [Bounds(-1, 1)] public Quantity<PerYear> RateGrowth { get; init; } = new(0);

        /// <summary>
        /// Largest growth of the exchange rate since the snapshot, without compounding. Aave used 9.68 %/yr for wstETH
        /// in 2024. With none, there is no cap.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 100, AllowsNone = true)] public Quantity<PerYear> MaxRateGrowth { get; init; } = new(Quantity.None);

        /// <summary>
        /// Age of the cap's snapshot at the start. The default is the minimum that Aave requires for wstETH.
        /// </summary>
        [Sourced("Aave")] [DelaysNoLosses]
        [Bounds(0, 315_360_000)] public Quantity<Second> SnapshotAge { get; init; } = new(604_800);

        /// <summary>Exchange rate in the cap's snapshot. Use none for the true rate at that time.</summary>
        [Bounds(1e-9, 1e9, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Number> SnapshotRate { get; init; } = new(Quantity.None);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) => BandRoutes.List(self);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Remedy)> GetInactive() => MaxRateGrowth.IsNone
            ? [("snapshotAge", "set maxRateGrowth"), ("snapshotRate", "set maxRateGrowth")]
            : [];
    }

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Price of the token in its own market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Oracle price of the underlying asset, or one dollar if there is none.</summary>
    public Lane<UsdPerToken> UnderlyingPrice { get; } = Lane.Input<UsdPerToken>("underlying.price", fallback: 1);

    /// <summary>True while the underlying's oracle returns a price, and false while a call to it reverts.</summary>
    public FlagLane UnderlyingIsValid { get; } = FlagLane.Input("underlying.isValid", fallback: true);

    /// <summary>True while the underlying's price is up to date.</summary>
    public FlagLane UnderlyingIsFresh { get; } = FlagLane.Input("underlying.isFresh", fallback: true);

    /// <summary>Age of the underlying's price.</summary>
    public Lane<Second> UnderlyingAge { get; } = Lane.Input<Second>("underlying.age", fallback: 0);

    /// <summary>Multiplier that shocks apply to the reported exchange rate, before the cap.</summary>
    public Lane<Number> RateMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Exchange rate at the start.</summary>
    public Lane<Number> InitialRate { get; } = Lane.State<Number>(1);

    /// <summary>Exchange rate in the cap's snapshot.</summary>
    public Lane<Number> Snapshot { get; } = Lane.State<Number>(1);

    /// <summary>Exchange rate that the oracle uses, after the cap.</summary>
    [Bounds(0)] public Lane<Number> CappedRate { get; } = Lane.Output<Number>(1, Aggregation.Final);

    /// <summary>True while the cap is below the reported exchange rate. As a measure, the share of time.</summary>
    [DisplayName("share of time at the cap")]
    public FlagLane IsCapped { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => p.Answer.CatchUpTime;

    protected override void Start(in Tick tick, int i)
    {
        InitialRate[i] = p.ExchangeRate.IsNone ? MarketPrice[i] / UnderlyingPrice[i] : p.ExchangeRate.Value;
        var growthSinceSnapshot = LaneMath.Exp(p.RateGrowth * p.SnapshotAge / Tick.SecondsPerYear);
        Snapshot[i] = p.SnapshotRate.IsNone ? InitialRate[i] / growthSinceSnapshot : p.SnapshotRate.Value;
        CappedRate[i] = Vec.Min(InitialRate[i], Snapshot[i] * CapGrowth(seconds: 0));
        OracleAnswer.Start(i, UnderlyingPrice[i] * CappedRate[i], MarketPrice[i]);
    }

    protected override void BeginTick(in Tick tick)
    {
        _growth = LaneMath.Exp(p.RateGrowth * tick.End / Tick.SecondsPerYear);
        _capGrowth = CapGrowth(tick.End);
    }

    protected override void Step(in Tick tick, int i)
    {
        var reportedRate = InitialRate[i] * _growth * Vec.Max(RateMultiple[i], MinRateMultiple);
        CappedRate[i] = Vec.Min(reportedRate, Snapshot[i] * _capGrowth);
        IsCapped[i] = CappedRate[i] < reportedRate;
        var isValid = UnderlyingIsValid[i];
        var status = new OracleStatus
        {
            Updates = isValid,
            IsFresh = isValid & UnderlyingIsFresh[i],
            Reverts = !isValid,
        };
        OracleAnswer.Publish(tick, i, UnderlyingPrice[i] * CappedRate[i], UnderlyingAge[i], status, MarketPrice[i]);
    }

    /// <summary>Returns the cap as a multiple of the snapshot, at a time since the start.</summary>
    private double CapGrowth(double seconds) => p.MaxRateGrowth.IsNone
        ? double.PositiveInfinity
        : 1 + p.MaxRateGrowth * (p.SnapshotAge + seconds) / Tick.SecondsPerYear;
}
