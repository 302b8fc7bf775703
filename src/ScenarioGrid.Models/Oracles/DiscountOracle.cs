using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// An oracle that prices a principal token at its redemption value, discounted for the time to maturity.
/// </summary>
/// <remarks>
/// <para>
/// T is the time to maturity in years. P is the price of a feed, such as a <c>twap-oracle</c> on the token's pool, and
/// W is the feed's averaging window in years. The face value is the token's current redemption value, or its initial
/// one if isPegged is true. The yield is set once every updateInterval.
/// </para>
/// <code>
/// implied yield  = -ln(P / face value) / (T + W / 2)
/// yield          = min(implied yield, maxYield)
/// linear price   = face value * (1 - yield * T)
/// compound price = face value * exp(-yield * T)
/// </code>
/// <para>
/// With a compound discount, the price is valid and fresh whenever the feed's price is. A linear discount does not need
/// the feed between updates. The age of the price is the age of the feed's price at the last update, plus the time
/// since.
/// </para>
/// <para>
/// If the yield is updated rarely or has a low cap, the oracle misses a jump in yields and triggers no liquidations. If
/// the peg is assumed, the oracle also misses a loss in the token's backing.
/// </para>
/// <para>Sources: Pendle, PtOracleLib (mean of ln yield over a window) and PendleSparkLinearDiscountOracle; Aave v3,
/// PendlePriceCapAdapter (for the cap; unverified).</para>
/// </remarks>
/// <example><code>
/// instances:
///   pt: {kind: principal-token-market}
///   pool: {kind: principal-token-venue, market: pt}
///   twap: {kind: twap-oracle, venue: pool}
///   oracle: {kind: discount-oracle, market: pt, feed: twap,
///     discount: linear, maxYield: 30 %/yr}
/// </code></example>
[Component("discount-oracle", Family.Oracles)]
[Protocol("Pendle", Scope = "Models the discount oracles with which lenders price principal tokens.")]
[FeedPricesMarket]
[Slot(
    "feed",
    "Oracle of the principal token itself, from whose price the yield is derived. Its errors pass at each update "
    + "of the yield. While it reverts, a linear discount keeps its last yield, and a compound one reverts too.")]
[Slot(
    "market",
    "Market of the principal token that is priced. It gives the maturity and the face value. Slashing and the "
    + "underlying's price pass through the face value unless isPegged is set. The token's own discount passes only "
    + "through the feed.")]
[DefiningMechanism("the discount to face value", "maxYield")]
[IgnoresMarket]
[MainParameters("discount", "maxYield", "isPegged", "updateInterval", "maxHourlyChange")]
[MainMeasures("lag", "lagMax", "staleTime", "falseShare")]
public sealed class DiscountOracle(DiscountOracle.Parameters p) : Component
{
    private const double MinYears = 1e-6;

    private bool _isUpdate;

    /// <summary>The relationship between the discount and the time to maturity.</summary>
    public enum Rule
    {
        /// <summary>Proportional to the time to maturity.</summary>
        Linear,

        /// <summary>Continuously compounded, as for a zero-coupon bond.</summary>
        Compound,
    }

    public sealed record Parameters
    {
        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Relationship between the discount and the time to maturity.</summary>
        public Rule Discount { get; init; } = Rule.Linear;

        /// <summary>
        /// Whether the underlying asset is valued at its initial price, as by lenders who assume that its peg holds.
        /// </summary>
        public bool IsPegged { get; init; }

        /// <summary>Cap on the yield used for discounting (assumed, not calibrated).</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 10)] public Quantity<PerYear> MaxYield { get; init; } = new(0.3);

        /// <summary>
        /// Time between updates of the yield. If a tick is longer than this, the yield is updated in every tick.
        /// </summary>
        [DelaysLosses]
        [Bounds(1, 315_360_000)] public Quantity<Second> UpdateInterval { get; init; } = new(3600);
    }

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Price reported by the feed.</summary>
    public Lane<UsdPerToken> FeedPrice { get; } = Lane.Input<UsdPerToken>("feed.price");

    /// <summary>True while the feed returns a price, and false while a call to it reverts.</summary>
    public FlagLane FeedIsValid { get; } = FlagLane.Input("feed.isValid", fallback: true);

    /// <summary>Age of the feed's price.</summary>
    public Lane<Second> FeedAge { get; } = Lane.Input<Second>("feed.age", fallback: 0);

    /// <summary>True while the feed's price is up to date.</summary>
    public FlagLane FeedIsFresh { get; } = FlagLane.Input("feed.isFresh");

    /// <summary>Averaging window of the feed, or 0 if it does not average.</summary>
    public Lane<Second> FeedWindow { get; } = Lane.Input<Second>("feed.window", fallback: 0);

    /// <summary>Price of the token in the market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Current redemption value of the token.</summary>
    public Lane<UsdPerToken> FaceValue { get; } = Lane.Input<UsdPerToken>("market.faceValue");

    /// <summary>Time to maturity.</summary>
    public Lane<Second> TimeLeft { get; } = Lane.Input<Second>("market.timeLeft");

    /// <summary>Initial redemption value of the token.</summary>
    public Lane<UsdPerToken> InitialFaceValue { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Age of the price from which the yield was set.</summary>
    public Lane<Second> YieldAge { get; } = Lane.State<Second>();

    /// <summary>Yield used for discounting.</summary>
    [Bounds(0)] public Lane<PerYear> Yield { get; } = Lane.Output<PerYear>(0, Aggregation.Max);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => p.Answer.CatchUpTime;

    protected override void Start(in Tick tick, int i)
    {
        InitialFaceValue[i] = FaceValue[i];
        Yield[i] = ImpliedYield(i);
        OracleAnswer.Price[i] = Price(i);
    }

    protected override void BeginTick(in Tick tick) => _isUpdate = tick.CompletesInterval(p.UpdateInterval);

    protected override void Step(in Tick tick, int i)
    {
        var isFeedValid = FeedIsValid[i];
        var updates = isFeedValid & ((Vec)(_isUpdate ? 1 : 0) > 0) & OracleAnswer.IsOpen(i);
        Yield[i] = Vec.Select(updates, ImpliedYield(i), Yield[i]);
        YieldAge[i] = Vec.Select(updates, FeedAge[i], YieldAge[i] + tick.Seconds);
        var isLinear = (Vec)(p.Discount == Rule.Linear ? 1 : 0) > 0;
        var isValid = isLinear | isFeedValid;
        var status = new OracleStatus
        {
            Updates = isValid,
            IsFresh = isValid & (isLinear | FeedIsFresh[i]),
            Reverts = !isValid,
        };
        OracleAnswer.Publish(tick, i, Price(i), YieldAge[i], status, MarketPrice[i]);
    }

    private Vec ImpliedYield(int i)
    {
        var years = (TimeLeft[i] + 0.5 * FeedWindow[i]) / Tick.SecondsPerYear;
        return Vec.Clamp(-LaneMath.Log(FeedPrice[i] / FaceValue[i]) / Vec.Max(years, MinYears), 0, p.MaxYield);
    }

    private Vec Price(int i)
    {
        var discount = Yield[i] * TimeLeft[i] / Tick.SecondsPerYear;
        var face = p.IsPegged ? InitialFaceValue[i] : FaceValue[i];
        return face * (p.Discount == Rule.Linear ? Vec.Max(1 - discount, 0.01) : LaneMath.Exp(-discount));
    }
}
