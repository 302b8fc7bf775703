using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>Price of a principal token as its lenders reckon it: what it pays at maturity, less a discount for the time
/// until then.</summary>
/// <remarks>
/// <para>T years before maturity, with P the price of a feed, such as a <c>twap-oracle</c> of its pool, and W its
/// window in years:</para>
/// <code>
/// implied = -ln(P / face) / (T + W/2)               mean over the window of the yield at which the pool stood
/// yield   = min(implied, yieldLimit)                set once every updateInterval
/// linear    price = face (1 - yield T)              compound  price = face exp(-yield T)
/// face    = what the token would be paid now; that of the start where isPegged
/// valid, fresh = where the feed is; a linear discount needs no feed between two updates
/// age     = age of the feed's price at the last update, plus the time since
/// </code>
/// <para>A discount that is seldom set, or has a low limit, does not see that yields jump, and liquidates nobody for
/// it. Where the peg is trusted, nobody sees either that less stands behind the token.</para>
/// <para>Sources: Pendle, PtOracleLib (mean of ln yield over a window) and PendleSparkLinearDiscountOracle; Aave v3,
/// PendlePriceCapAdapter (limit; unverified).</para>
/// </remarks>
[Component("discount-oracle", Family.Oracles)]
public sealed class DiscountOracle(DiscountOracle.Parameters p) : Component
{
    private const double YearsLeast = 1e-6;

    private bool _isUpdate;

    /// <summary>How the discount grows with the time that is left.</summary>
    public enum Rule
    {
        /// <summary>In proportion to it.</summary>
        Linear,

        /// <summary>As the price of a bond does.</summary>
        Compound,
    }

    public sealed record Parameters
    {
        /// <summary>What counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>How the discount grows with the time that is left.</summary>
        public Rule Discount { get; init; } = Rule.Linear;

        /// <summary>Takes the asset at its price of the start, as lenders do who trust its peg.</summary>
        public bool IsPegged { get; init; }

        /// <summary>Highest yield that the price follows (own assumption).</summary>
        [Bounds(0, 10)] public Quantity<PerYear> YieldLimit { get; init; } = new(0.3);

        /// <summary>Time between two looks at the yield; the feed is read at every tick where that is longer.</summary>
        [Bounds(1, 315_360_000)] public Quantity<Second> UpdateInterval { get; init; } = new(3600);
    }

    /// <summary>What it answers.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Price that the feed answers.</summary>
    public Lane<UsdPerToken> FeedPrice { get; } = Lane.Input<UsdPerToken>("feed.price");

    /// <summary>1 while the feed returns a price, 0 while a call to it reverts.</summary>
    public Lane<Fraction> FeedIsValid { get; } = Lane.Input<Fraction>("feed.isValid", absent: 1);

    /// <summary>Age of the feed's price.</summary>
    public Lane<Second> FeedAge { get; } = Lane.Input<Second>("feed.age", absent: 0);

    /// <summary>1 while the feed's price is up to date.</summary>
    public Lane<Fraction> FeedIsFresh { get; } = Lane.Input<Fraction>("feed.isFresh");

    /// <summary>Time that the feed averages over; 0 for one that does not.</summary>
    public Lane<Second> FeedWindow { get; } = Lane.Input<Second>("feed.window", absent: 0);

    /// <summary>Price of the token in the market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>What the token would be paid now.</summary>
    public Lane<UsdPerToken> FaceValue { get; } = Lane.Input<UsdPerToken>("market.faceValue");

    /// <summary>Time until then.</summary>
    public Lane<Second> TimeLeft { get; } = Lane.Input<Second>("market.timeLeft");

    /// <summary>What it would have been paid at the start.</summary>
    public Lane<UsdPerToken> FaceStart { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Age of the price from which the yield was set.</summary>
    public Lane<Second> YieldAge { get; } = Lane.State<Second>();

    /// <summary>Yield that the price is reckoned by.</summary>
    [Bounds(0)] public Lane<PerYear> Yield { get; } = Lane.Output<PerYear>(0, Over.Max);

    protected override void Start(in Tick tick, int i)
    {
        FaceStart[i] = FaceValue[i];
        Yield[i] = Implied(i);
        OracleAnswer.Price[i] = Price(i);
    }

    protected override void Begin(in Tick tick) => _isUpdate = tick.Ends(p.UpdateInterval);

    protected override void Step(in Tick tick, int i)
    {
        var isFeedValid = FeedIsValid[i] > 0.5;
        var updates = isFeedValid & ((Vec)(_isUpdate ? 1 : 0) > 0) & OracleAnswer.IsOpen(i);
        Yield[i] = Vec.Select(updates, Implied(i), Yield[i]);
        YieldAge[i] = Vec.Select(updates, FeedAge[i], YieldAge[i] + tick.Seconds);
        var isLinear = (Vec)(p.Discount == Rule.Linear ? 1 : 0) > 0;
        var isValid = isLinear | isFeedValid;
        var status = new OracleStatus
        {
            Updates = isValid,
            IsFresh = isValid & (isLinear | (FeedIsFresh[i] > 0.5)),
            Reverts = !isValid,
        };
        OracleAnswer.Publish(tick, i, Price(i), YieldAge[i], status, MarketPrice[i]);
    }

    private Vec Implied(int i)
    {
        var years = (TimeLeft[i] + 0.5 * FeedWindow[i]) / Tick.YearSeconds;
        return Vec.Clamp(-LaneMath.Log(FeedPrice[i] / FaceValue[i]) / Vec.Max(years, YearsLeast), 0, p.YieldLimit);
    }

    private Vec Price(int i)
    {
        var discount = Yield[i] * TimeLeft[i] / Tick.YearSeconds;
        var face = p.IsPegged ? FaceStart[i] : FaceValue[i];
        return face * (p.Discount == Rule.Linear ? Vec.Max(1 - discount, 0.01) : LaneMath.Exp(-discount));
    }
}
