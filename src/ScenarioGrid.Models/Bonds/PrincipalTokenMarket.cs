using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Bonds;

/// <summary>Price of a principal token: the part of a yield-bearing asset that pays one of the asset at maturity, as a
/// zero-coupon bond does. Its yield jumps, and what backs it can be slashed.</summary>
/// <remarks>
/// <para>Per path, over a tick of h years, T years before maturity; v, Z, systemic jumps and feedback are those of
/// every market. A is the price of the asset, <c>spot</c> times that of the <c>underlying</c> over its start:</para>
/// <code>
/// r'     = m + (r - m) exp(-k h) + v sigma sqrt((1 - exp(-2 k h)) / (2k)) Z + jumps,  at least 0;   y = r + rateShift
/// index' = index exp(y h) (1 - slashShare)                 the last only where slashed
/// b      = index / its peak
/// face   = A b                                             what a token would be paid now
/// token  = A min(exp(-y T), b)                             until maturity yield makes good what is missing
/// yield token = face - token
/// </code>
/// <para>What other forces do to the price fades with the time that is left. Assumes that the asset yields what the
/// market expects of it until maturity.</para>
/// <para>Sources: O. Vasicek, "An equilibrium characterization of the term structure", Journal of Financial Economics 5
/// (1977), for the yield itself; Pendle V2 (split and payment at maturity). Numbers: own assumptions.</para>
/// </remarks>
[Component("principal-token-market", Family.Markets)]
public sealed class PrincipalTokenMarket(PrincipalTokenMarket.Parameters p) : Market(new(p.Market))
{
    private const int JumpDraw = 0, SlashDraw = 1;
    private const double IndexMin = 1e-3, IndexMax = 1e6;

    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpDeviation);

    private double _left, _kept, _stays, _deviation, _slashed;

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new() { Spot = new(1) };

        /// <summary>Time to maturity at the start.</summary>
        [Bounds(86_400, 315_360_000)] public Quantity<Second> Maturity { get; init; } = new(15_552_000);

        /// <summary>Yield at the start, and what it returns to.</summary>
        [Bounds(0, 2)] public Quantity<PerYear> Yield { get; init; } = new(0.1);

        /// <summary>Speed at which it returns.</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> YieldReversion { get; init; } = new(4);

        /// <summary>Deviation of its changes over a year, in the yield itself: 0.1 is 10 percentage points.</summary>
        [Bounds(0, 5)] public Quantity<Volatility> YieldVolatility { get; init; } = new(0.1);

        /// <summary>Expected jumps of the yield per year.</summary>
        [Bounds(0, 1000), Chance("more jumps of the yield", Worse.Higher)]
        public Quantity<PerYear> JumpIntensity { get; init; } = new(2);

        /// <summary>Mean jump of the yield.</summary>
        [Bounds(-1, 2)] public Quantity<PerYear> JumpMean { get; init; } = new(0.08);

        /// <summary>Standard deviation of a jump.</summary>
        [Bounds(0, 1)] public Quantity<PerYear> JumpDeviation { get; init; } = new(0.05);

        /// <summary>Expected slashings of the asset per year.</summary>
        [Bounds(0, 100)] public Quantity<PerYear> SlashIntensity { get; init; } = new(0.02);

        /// <summary>Share of the asset that a slashing takes.</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> SlashShare { get; init; } = new(0.1);
    }

    /// <summary>Price of what the asset stands for, at the last tick; a dollar that is always worth one.</summary>
    public Lane<UsdPerToken> UnderlyingPrice { get; } = Lane.Input<UsdPerToken>("underlying.price", absent: 1);

    /// <summary>That price at the start.</summary>
    public Lane<UsdPerToken> UnderlyingStart { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Yield that shocks add.</summary>
    public Lane<PerYear> RateShift { get; } = Lane.Dial<PerYear>(0);

    /// <summary>Yield without what shocks add.</summary>
    public Lane<PerYear> Rate { get; } = Lane.State<PerYear>();

    /// <summary>Assets behind one unit of the yield-bearing token, over that at the start.</summary>
    public Lane<Number> Index { get; } = Lane.State<Number>(1);

    /// <summary>Highest index so far.</summary>
    public Lane<Number> IndexPeak { get; } = Lane.State<Number>(1);

    /// <summary>Log of what a token is worth over the price of the asset at the start.</summary>
    public Lane<Number> LogWorth { get; } = Lane.State<Number>();

    /// <summary>Yield to maturity of the token, continuous.</summary>
    [Bounds(0)] public Lane<PerYear> Yield { get; } = Lane.Output<PerYear>(0, Over.Max);

    /// <summary>Time until the token pays.</summary>
    [Bounds(0)] public Lane<Second> TimeLeft { get; } = Lane.Output<Second>();

    /// <summary>What the token would be paid if it were due now.</summary>
    public Lane<UsdPerToken> FaceValue { get; } = Lane.Output<UsdPerToken>(1, Over.Min);

    /// <summary>Value of what was one of the asset at the start, with all yield since.</summary>
    public Lane<UsdPerToken> AssetValue { get; } = Lane.Output<UsdPerToken>(1, Over.Final);

    /// <summary>Price of the token that gets the yield.</summary>
    [Bounds(0)] public Lane<UsdPerToken> YieldTokenPrice { get; } = Lane.Output<UsdPerToken>(0, Over.Final);

    private double Years => p.Maturity / Tick.YearSeconds;

    /// <summary>The yield is the growth: nothing is left to take back.</summary>
    private OwnRisk Risk => new(
        Years * Years * (p.YieldVolatility * p.YieldVolatility + p.JumpIntensity * _jumps.Variance)
        + p.SlashIntensity * (p.SlashShare * p.SlashShare));

    protected override void Start(in Tick tick, int i)
    {
        var worth = -p.Yield * p.Maturity / Tick.YearSeconds;
        MarketPrice.Start(i, Risk, worth);
        Rate[i] = Yield[i] = p.Yield;
        FaceValue[i] = AssetValue[i] = p.Market.Spot;
        (TimeLeft[i], UnderlyingStart[i], LogWorth[i]) = (p.Maturity, UnderlyingPrice[i], worth);
        YieldTokenPrice[i] = -p.Market.Spot * LaneMath.Expm1(worth);
    }

    protected override void Begin(in Tick tick)
    {
        MarketPrice.Begin(tick, Risk);
        var before = Math.Max(p.Maturity - tick.Start, 0);
        _left = Math.Max(before - tick.Seconds, 0);
        _kept = before > 0 ? _left / before : 0;
        _stays = LaneMath.Exp(-p.YieldReversion * tick.Years);
        _deviation = p.YieldVolatility * Math.Sqrt(p.YieldReversion > 0
            ? -LaneMath.Expm1(-2 * p.YieldReversion * tick.Years) / (2 * p.YieldReversion) : tick.Years);
        _slashed = -LaneMath.Expm1(-p.SlashIntensity * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var (x, v, z) = MarketPrice.Before(tick, i);
        var rate = p.Yield + (Rate[i] - p.Yield) * _stays + v * _deviation * z;
        rate += p.JumpIntensity > 0 ? _jumps.Sum(tick.Words(JumpDraw, i), p.JumpIntensity * tick.Years * v * v) : 0;
        Rate[i] = Vec.Max(rate, 0);
        Yield[i] = Vec.Max(Rate[i] + RateShift[i], 0);

        var slashed = Vec.Where(tick.Uniform(SlashDraw, i) < _slashed, p.SlashShare);
        Index[i] = Vec.Clamp(Index[i] * LaneMath.Exp(Yield[i] * tick.Years) * (1 - slashed), IndexMin, IndexMax);
        IndexPeak[i] = Vec.Max(IndexPeak[i], Index[i]);
        var worth = LaneMath.Log(UnderlyingPrice[i] / UnderlyingStart[i])
            + Vec.Min(-Yield[i] * (_left / Tick.YearSeconds), LaneMath.Log(Index[i] / IndexPeak[i]));
        MarketPrice.Publish(tick, i, worth + (x - LogWorth[i]) * _kept, z);
        (LogWorth[i], TimeLeft[i]) = (worth, _left);

        AssetValue[i] = p.Market.Spot * UnderlyingPrice[i] / UnderlyingStart[i] * Index[i];
        FaceValue[i] = AssetValue[i] / IndexPeak[i];
        YieldTokenPrice[i] = Vec.Max(FaceValue[i] - p.Market.Spot * LaneMath.Exp(worth), 0);
    }
}
