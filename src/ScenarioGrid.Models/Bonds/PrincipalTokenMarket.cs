using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Bonds;

/// <summary>
/// Price of a principal token, which pays one unit of a yield-bearing asset at maturity like a zero-coupon bond. The
/// yield can jump, and the underlying asset can be slashed.
/// </summary>
/// <remarks>
/// <para>
/// The tick lasts dt years, and T years remain to maturity. The yield follows a Vasicek process r with jumps, with k =
/// yieldReversion and a standard normal draw Z. Shocks multiply its volatility by v. The asset price A is <c>spot</c>
/// times the price of the <c>underlying</c> relative to its initial value. The index is the amount of the asset that
/// backs one token. It falls by slashShare in a slashing:
/// </para>
/// <code>
/// next r           = yield + (r - yield) * exp(-k * dt) + jumps
///                    + v * yieldVolatility * sqrt((1 - exp(-2 * k * dt)) / (2 * k)) * Z
/// current yield    y = max(r + rateShift, 0)
/// next index       = index * exp(y * dt)
/// backing          = index / highest index so far
/// face value       = A * backing
/// principal token  = A * min(exp(-y * T), backing)
/// yield token      = face value - principal token
/// </code>
/// <para>
/// The face value is the redemption value if the token matured now. The yield until maturity can make up a loss from
/// slashing, because the model assumes that the asset earns the market's expected yield. Systemic jumps and the price
/// impact of trades work as in every market, but fade in proportion to the remaining time to maturity.
/// </para>
/// <para>
/// Sources: O. Vasicek, "An equilibrium characterization of the term structure", Journal of Financial Economics 5
/// (1977), for the yield process; Pendle V2 (token split and payment at maturity). The default values are assumed, not
/// calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   pt: {kind: principal-token-market, maturity: 180d, yield: 10 %/yr}
/// </code></example>
[Component("principal-token-market", Family.Markets)]
[Protocol("Pendle", Scope = "Generic model of the price of a principal token.")]
[Slot(
    "underlying",
    "Market of the asset that is paid at maturity. Its price moves pass in proportion, including a depeg. Its "
    + "redemption queue does not. Without it, the asset is the dollar.",
    IsMarket = true)]
[MainParameters(
    "maturity", "yield", "yieldVolatility", "yieldReversion", "jumpIntensity", "jumpMean", "jumpDeviation",
    "slashIntensity", "slashShare", "spot")]
[MainMeasures("price", "yield", "drawdown")]
public sealed class PrincipalTokenMarket(PrincipalTokenMarket.Parameters p) : Market(new(p.Market))
{
    private const int JumpDraw = 0;
    private const int SlashDraw = 1;
    private const double MinIndex = 1e-3;
    private const double MaxIndex = 1e6;

    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpDeviation);

    private double _timeLeft;
    private double _deviationDecay;
    private double _yieldPersistence;
    private double _yieldStdDev;
    private double _slashProbability;

    public sealed record Parameters
    {
        /// <summary>Parameters common to all markets.</summary>
        public MarketParameters Market { get; init; } = new() { Spot = new(1) };

        /// <summary>Initial time to maturity.</summary>
        [DelaysNoLosses]
        [Bounds(86_400, 315_360_000)] public Quantity<Second> Maturity { get; init; } = new(15_552_000);

        /// <summary>Initial and long-run yield.</summary>
        [Bounds(0, 2)] public Quantity<PerYear> Yield { get; init; } = new(0.1);

        /// <summary>Speed at which the yield reverts to its long-run level.</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> YieldReversion { get; init; } = new(4);

        /// <summary>Annual volatility of the yield in absolute terms: 0.1 means 10 percentage points.</summary>
        [Bounds(0, 5)] public Quantity<Volatility> YieldVolatility { get; init; } = new(0.1);

        /// <summary>Expected jumps of the yield per year.</summary>
        [DisplayName("jump frequency")]
        [Bounds(0, 1000), Uncertain("more jumps of the yield", AdverseDirection.Higher)]
        public Quantity<PerYear> JumpIntensity { get; init; } = new(2);

        /// <summary>Mean jump of the yield.</summary>
        [DisplayName("mean jump size")]
        [Bounds(-1, 2)] public Quantity<PerYear> JumpMean { get; init; } = new(0.08);

        /// <summary>Standard deviation of a jump.</summary>
        [Bounds(0, 1)] public Quantity<PerYear> JumpDeviation { get; init; } = new(0.05);

        /// <summary>Expected slashings of the asset per year.</summary>
        [Bounds(0, 100)] public Quantity<PerYear> SlashIntensity { get; init; } = new(0.02);

        /// <summary>Share of the asset lost in a slashing.</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> SlashShare { get; init; } = new(0.1);
    }

    /// <summary>Price of the underlying, or one dollar if none is connected.</summary>
    public Lane<UsdPerToken> UnderlyingPrice { get; } = Lane.Input<UsdPerToken>("underlying.price", fallback: 1);

    /// <summary>Jump of the underlying's log price in this tick.</summary>
    public Lane<Number> UnderlyingJump { get; } = Lane.Input<Number>("underlying.logJump?", fallback: 0);

    /// <summary>Annualised variance of the underlying's price, excluding jumps.</summary>
    public Lane<PerYear> UnderlyingVariance { get; } =
        Lane.Input<PerYear>("underlying.diffusionVariance?", fallback: 0);

    /// <summary>Risk of the underlying asset, which is part of the token's own.</summary>
    public UnderlyingRisk UnderlyingRisk { get; } = new();

    /// <summary>Initial price of the underlying.</summary>
    public Lane<UsdPerToken> InitialUnderlyingPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Shift in the yield applied by shocks.</summary>
    public Lane<PerYear> RateShift { get; } = Lane.StressInput<PerYear>(0);

    /// <summary>Yield excluding the shift from shocks.</summary>
    public Lane<PerYear> Rate { get; } = Lane.State<PerYear>();

    /// <summary>Assets backing one unit of the yield-bearing token, relative to their initial amount.</summary>
    public Lane<Number> Index { get; } = Lane.State<Number>(1);

    /// <summary>Highest index so far.</summary>
    public Lane<Number> IndexPeak { get; } = Lane.State<Number>(1);

    /// <summary>Logarithm of the token's fair value divided by the initial price of the asset.</summary>
    public Lane<Number> LogFairValue { get; } = Lane.State<Number>();

    /// <summary>Continuously compounded yield to maturity of the token.</summary>
    [Bounds(0)] public Lane<PerYear> Yield { get; } = Lane.Output<PerYear>(0, Aggregation.Max);

    /// <summary>Time to maturity.</summary>
    [Bounds(0)] public Lane<Second> TimeLeft { get; } = Lane.Output<Second>();

    /// <summary>Redemption value of the token if it matured now.</summary>
    [Bounds(0)] public Lane<UsdPerToken> FaceValue { get; } = Lane.Output<UsdPerToken>(1, Aggregation.Min);

    /// <summary>Value of one initial unit of the asset, including accrued yield.</summary>
    [Bounds(0)] public Lane<UsdPerToken> AssetValue { get; } = Lane.Output<UsdPerToken>(1, Aggregation.Final);

    /// <summary>Price of the yield token, which receives the asset's yield until maturity.</summary>
    [Bounds(0)] public Lane<UsdPerToken> YieldTokenPrice { get; } = Lane.Output<UsdPerToken>(0, Aggregation.Final);

    private double InitialYears => p.Maturity / Tick.SecondsPerYear;

    /// <summary>
    /// Variance of the token's price. The yield already determines its drift, so no drift correction is needed.
    /// </summary>
    private ProcessRisk Risk => new(
        InitialYears * InitialYears * (p.YieldVolatility * p.YieldVolatility + p.JumpIntensity * _jumps.Variance)
        + p.SlashIntensity * (p.SlashShare * p.SlashShare));

    protected override void Start(in Tick tick, int i)
    {
        var logValue = -p.Yield * p.Maturity / Tick.SecondsPerYear;
        MarketPrice.Start(i, Risk, logValue);
        UnderlyingRisk.AddTo(MarketPrice, i);
        Rate[i] = p.Yield;
        Yield[i] = p.Yield;
        FaceValue[i] = p.Market.Spot;
        AssetValue[i] = p.Market.Spot;
        TimeLeft[i] = p.Maturity;
        InitialUnderlyingPrice[i] = UnderlyingPrice[i];
        LogFairValue[i] = logValue;
        YieldTokenPrice[i] = -p.Market.Spot * LaneMath.Expm1(logValue);
    }

    protected override void BeginTick(in Tick tick)
    {
        MarketPrice.Begin(tick, Risk);
        var previousTimeLeft = Math.Max(p.Maturity - tick.Start, 0);
        _timeLeft = Math.Max(previousTimeLeft - tick.Seconds, 0);
        _deviationDecay = previousTimeLeft > 0 ? _timeLeft / previousTimeLeft : 0;
        _yieldPersistence = LaneMath.Exp(-p.YieldReversion * tick.Years);
        var effectiveYears = p.YieldReversion > 0
            ? -LaneMath.Expm1(-2 * p.YieldReversion * tick.Years) / (2 * p.YieldReversion)
            : tick.Years;
        _yieldStdDev = p.YieldVolatility * Math.Sqrt(effectiveYears);
        _slashProbability = -LaneMath.Expm1(-p.SlashIntensity * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var (logPrice, volatilityMultiple, z) = MarketPrice.BeginStep(tick, i);
        var rate = p.Yield + (Rate[i] - p.Yield) * _yieldPersistence + volatilityMultiple * _yieldStdDev * z;
        var expectedJumps = p.JumpIntensity * tick.Years * volatilityMultiple * volatilityMultiple;
        var rateJump = p.JumpIntensity > 0 ? _jumps.Sum(tick.Words(JumpDraw, i), expectedJumps) : 0;
        Rate[i] = Vec.Max(rate + rateJump, 0);
        Yield[i] = Vec.Max(Rate[i] + RateShift[i], 0);

        var slashed = Vec.Where(tick.Uniform(SlashDraw, i) < _slashProbability, p.SlashShare);
        Index[i] = Vec.Clamp(Index[i] * LaneMath.Exp(Yield[i] * tick.Years) * (1 - slashed), MinIndex, MaxIndex);
        IndexPeak[i] = Vec.Max(IndexPeak[i], Index[i]);
        var logValue = LaneMath.Log(UnderlyingPrice[i] / InitialUnderlyingPrice[i])
            + Vec.Min(-Yield[i] * (_timeLeft / Tick.SecondsPerYear), LaneMath.Log(Index[i] / IndexPeak[i]));
        var yearsLeft = _timeLeft / Tick.SecondsPerYear;
        var volatility = volatilityMultiple * (p.YieldVolatility * yearsLeft);
        var jump = Vec.Select((slashed > 0) | !Vec.Equal(rateJump, 0), logValue - LogFairValue[i], UnderlyingJump[i]);
        var motion = new PriceMotion(volatility * volatility + Vec.Max(UnderlyingVariance[i], 0), jump);
        MarketPrice.Publish(tick, i, logValue + (logPrice - LogFairValue[i]) * _deviationDecay, z, motion);
        LogFairValue[i] = logValue;
        TimeLeft[i] = _timeLeft;

        AssetValue[i] = p.Market.Spot * UnderlyingPrice[i] / InitialUnderlyingPrice[i] * Index[i];
        FaceValue[i] = AssetValue[i] / IndexPeak[i];
        YieldTokenPrice[i] = Vec.Max(FaceValue[i] - p.Market.Spot * LaneMath.Exp(logValue), 0);
    }
}
