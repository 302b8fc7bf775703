using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// The implied volatility surface that option market makers quote. It starts from quotes or follows the market's
/// variance, responds to falls of the price and to volatility shocks, and is published at a fixed interval.
/// </summary>
/// <remarks>
/// <para>
/// The stress is the multiplier that shocks apply to the market's volatility.
/// </para>
/// <code>
/// currentVariance = (1 + premium) * current variance of the market
/// longRunVariance = (1 + premium) * long-run variance of the market
/// gap             = exponential average of ln(price) over fallMemory - ln(price)
/// fall            = gap, but at least 0 and at most 0.7
/// varianceRemoved = min(currentVariance, longRunVariance) * max(1 - stress^2, 0)
/// varianceAdded   = max(currentVariance * (stress^2 - 1), fallResponse * fall^2) - varianceRemoved
/// </code>
/// <para>
/// With <c>quotes</c>, each of the two variances stays at its fitted value times (1 + premium), and only falls and
/// shocks move the surface. It ignores the market's own variance, even that of <c>heston-market</c> or
/// <c>bates-market</c>. A market's variance can change for only hours, which hardly affects a real 30-day quote.
/// </para>
/// <para>
/// A volatility shock with a multiple below 1 lowers the surface. It scales the lower of the two variances, so no
/// forward variance is negative. A multiple of 0.5 lowers a flat surface by 18 % at 30 days, and by 3 % at 180 days.
/// </para>
/// <para>
/// Market makers expect the added variance to decay with time constant shockTime, so it raises short expiries most. The
/// SSVI form gives the volatility for each expiry and strike. Contracts read the latest publication, which is
/// what arbitrageurs of stale quotes exploit. A pause or a halt stops the publications. Traders and measures always
/// use the present volatilities, so a stale surface hides no loss.
/// </para>
/// <para>
/// The defaults of fallResponse, fallMemory and shockTime were chosen on Deribit quotes during 22 falls of BTC and ETH
/// up to March 2026. None exceeded 18 %, so the response to a larger fall is extrapolated, and its bound is assumed.
/// A rally adds no variance. Ordinary price noise adds about 3 % to the mean 30-day variance. Without quotes, in a
/// market whose own variance rises in a fall, the two responses add up.
/// </para>
/// <para>
/// Source: Gatheral and Jacquier, "Arbitrage-free SVI volatility surfaces" (2014). There is no butterfly arbitrage if
/// curvature * (1 + |skew|) is at most 2 and decay is at most 1/2.
/// </para>
/// <para>
/// The default smile is fitted to 360 Deribit quotes for BTC and ETH on two calm days in 2026, with expiries of 2 to 90
/// days and strikes within two standard deviations. Given the level at the money, its error is 0.7 to 1.0
/// volatility points (root mean square) and at most 5 points.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   surface: {kind: volatility-surface, market: eth, premium: 10 %,
///     skew: -0.27}
/// </code></example>
[Component("volatility-surface", Family.Oracles)]
[Slot(
    "market",
    "Market of the options' underlying asset. Its variance, volatility shocks and falls raise the surface, which "
    + "contracts see at the next publication. A rally adds nothing.")]
[Slot(
    "chain",
    "Chain on which updates are published. They stop while it is halted. They pay its gas price, but congestion "
    + "does not delay them.")]
[MainParameters("premium", "skew", "curvature", "decay", "interval", "fallResponse", "shockTime", "publicationGas")]
[MainMeasures("monthVolatility", "gasPaid")]
public sealed class VolatilitySurface(VolatilitySurface.Parameters p) : Component
{
    private const double MonthInYears = 30.0 / 365;

    /// <summary>Largest fall of the log price to which the surface responds. It is a fall of 50 %.</summary>
    private const double MaxFall = 0.7;

    /// <summary>Replaces a price of 0, which has no logarithm.</summary>
    private const double MinPrice = 1e-300;

    /// <summary>Lowest annualised variance. Option prices need a positive one.</summary>
    private const double MinVariance = 1e-6;

    /// <summary>Highest variance and highest speed, per year.</summary>
    private const double MaxValue = 1e6;

    private double _publications;
    private double _gapRetention;
    private double _moveWeight;

    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters
    {
        /// <summary>Option quotes to which the initial level, the term structure and the smile are fitted.</summary>
        public FittedSurface? Quotes { get; init; }

        /// <summary>
        /// Variance risk premium: the share by which implied variance exceeds expected variance (assumed, not
        /// calibrated). With quotes, which include it, the default is 0.
        /// </summary>
        [DisplayName("variance risk premium")]
        [Bounds(-0.9, 5)] public Quantity<Fraction> Premium { get; init; } = new(0.1);

        /// <summary>Time between two publications.</summary>
        [DelaysLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(300);

        /// <summary>
        /// Annualised variance that a recent fall adds, per squared fall of the log price. With 0, the surface ignores
        /// the price.
        /// </summary>
        [DisplayName("response of implied volatility to a fall")]
        [StressAxis("the reaction of implied volatility")]
        [Sourced("Deribit quotes, 2026", IsEstimate = true)] [Plausible(10, 50)]
        [Bounds(0, 1000)] public Quantity<PerYear> FallResponse { get; init; } = new(25);

        /// <summary>Time constant of the average price from which a fall is measured.</summary>
        [DelaysNoLosses]
        [Sourced("Deribit quotes, 2026", IsEstimate = true)]
        [Bounds(60, 31_536_000)] public Quantity<Second> FallMemory { get; init; } = new(4 * 86_400);

        /// <summary>Mean duration that market makers expect for the variance that a fall or a shock adds.</summary>
        [DelaysNoLosses]
        [Sourced("Deribit quotes, 2026", IsEstimate = true)]
        [Bounds(60, 31_536_000)] public Quantity<Second> ShockTime { get; init; } = new(15 * 86_400);

        /// <summary>Skew of the smile. A negative value makes puts more expensive than calls.</summary>
        [Sourced("Deribit quotes, 2026", IsEstimate = true)]
        [Bounds(-0.99, 0.99)] public Quantity<Number> Skew { get; init; } = new(-0.27);

        /// <summary>Curvature of the smile. Use 0 for the same volatility at all strikes.</summary>
        [Sourced("Deribit quotes, 2026", IsEstimate = true)]
        [Bounds(0, 2)] public Quantity<Number> Curvature { get; init; } = new(0.81);

        /// <summary>Exponent with which the curvature decays as the total variance to expiry grows.</summary>
        [Sourced("Deribit quotes, 2026", IsEstimate = true)]
        [Bounds(0.01, 0.5)] public Quantity<Number> Decay { get; init; } = new(0.48);

        /// <summary>Gas used by one publication, assuming that it writes 20 storage words.</summary>
        [Bounds(0, 100e6)] public Quantity<Gas> PublicationGas { get; init; } = new(400_000);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            changes.SetDefault("premium", 0);
            changes.SetDefault("skew", Quotes!.Skew);
            changes.SetDefault("curvature", Quotes.Curvature);
            changes.SetDefault("decay", Quotes.Decay);
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var steepness = Curvature * (1 + Math.Abs(Skew));
            if (steepness > 2)
            {
                yield return ("curvature", FormattableString.Invariant(
                    $"curvature x (1 + |skew|) is {steepness:0.##}; above 2 the surface has arbitrage, so lower it"));
            }
        }
    }

    /// <summary>Price of the underlying.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Current annualised variance of the market.</summary>
    public Lane<PerYear> MarketCurrentVariance { get; } = Lane.Input<PerYear>("market.currentVariance");

    /// <summary>Long-run annualised variance of the market.</summary>
    public Lane<PerYear> MarketLongRunVariance { get; } = Lane.Input<PerYear>("market.longRunVariance");

    /// <summary>Mean-reversion speed of the market's variance.</summary>
    public Lane<PerYear> MarketMeanReversion { get; } = Lane.Input<PerYear>("market.varianceReversionSpeed");

    /// <summary>Multiplier that shocks apply to the market's volatility.</summary>
    public Lane<Number> MarketStress { get; } = Lane.Input<Number>("market.volatilityStress");

    /// <summary>Gas cost of a publication.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Switch that halts publication. While it is on, the surface is not updated.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Annualised implied variance over the next few hours.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> CurrentVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Long-run annualised implied variance.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> LongRunVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Mean-reversion speed of the implied variance.</summary>
    [Bounds(1e-3, 1e7)] public Lane<PerYear> VarianceReversionSpeed { get; } = Lane.Output<PerYear>();

    /// <summary>Annualised variance that a fall or a shock adds. It is negative if a shock calms the market.</summary>
    [Bounds(-1e6, 1e6)] public Lane<PerYear> VarianceAdded { get; } = Lane.Output<PerYear>();

    /// <summary>Value that currentVariance would have if it were published now.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> PresentVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Value that longRunVariance would have if it were published now.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> PresentLongRunVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Value that varianceReversionSpeed would have if it were published now.</summary>
    [Bounds(1e-3, 1e7)] public Lane<PerYear> PresentReversionSpeed { get; } = Lane.Output<PerYear>();

    /// <summary>Value that varianceAdded would have if it were published now.</summary>
    [Bounds(-1e6, 1e6)] public Lane<PerYear> PresentVarianceAdded { get; } = Lane.Output<PerYear>();

    /// <summary>Rate at which market makers expect the shock to decay.</summary>
    [Bounds(1e-3, 1e6)] public Lane<PerYear> ShockFading { get; } = Lane.Output<PerYear>();

    /// <summary>Skew of the smile.</summary>
    [Bounds(-0.99, 0.99)] public Lane<Number> Skew { get; } = Lane.Output<Number>(p.Skew.Value);

    /// <summary>Curvature of the smile.</summary>
    [Bounds(0, 2)] public Lane<Number> Curvature { get; } = Lane.Output<Number>(p.Curvature.Value);

    /// <summary>Exponent with which the curvature decays as the total variance grows.</summary>
    [Bounds(0.01, 0.5)] public Lane<Number> Decay { get; } = Lane.Output<Number>(p.Decay.Value);

    /// <summary>Present implied volatility at the money, 30 days from expiry, even if it is not published.</summary>
    [DisplayName("implied volatility")]
    [Bounds(0)] public Lane<Volatility> MonthVolatility { get; } = Lane.Output<Volatility>(0, Aggregation.Max);

    /// <summary>Gas paid for publications.</summary>
    [Bounds(0)] public Lane<Usd> GasPaid { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Logarithm of the price at the end of the last tick.</summary>
    public Lane<Number> LogPrice { get; } = Lane.State<Number>();

    /// <summary>Distance of the log price below its exponential average. It is negative after a rally.</summary>
    public Lane<Number> Gap { get; } = Lane.State<Number>();

    protected override void Start(in Tick tick, int i)
    {
        LogPrice[i] = ComputeLogPrice(i);
        Gap[i] = 0;
        ShockFading[i] = Tick.SecondsPerYear / p.ShockTime;
        UpdatePresent(i);
        Publish(i, updates: true);
    }

    protected override void BeginTick(in Tick tick)
    {
        _publications = tick.CountIntervals(p.Interval);

        // These weights are exact if the log price moves along a straight line within the tick.
        var step = tick.Seconds / p.FallMemory;
        _gapRetention = LaneMath.Exp(-step);
        _moveWeight = LaneMath.Expm1(-step) / step;
    }

    protected override void Step(in Tick tick, int i)
    {
        var logPrice = ComputeLogPrice(i);
        Gap[i] = _gapRetention * Gap[i] + _moveWeight * (logPrice - LogPrice[i]);
        LogPrice[i] = logPrice;
        UpdatePresent(i);

        var isOpen = !Halted.IsOn(i) & ChainIsUp[i];
        Condition.IsOperating[i] = isOpen;
        GasPaid[i] = 0;
        if (_publications > 0 && isOpen.Any)
        {
            GasPaid[i] = Vec.Where(isOpen, _publications * GasCost.Compute(i, p.PublicationGas));
            Publish(i, isOpen);
        }
    }

    private Vec ComputeLogPrice(int i) => LaneMath.Log(Vec.Max(MarketPrice[i], MinPrice));

    /// <summary>Computes the surface that market makers would quote now.</summary>
    private void UpdatePresent(int i)
    {
        var current = MarketCurrentVariance[i];
        var longRun = MarketLongRunVariance[i];
        var reversionSpeed = MarketMeanReversion[i];
        if (p.Quotes is { } fitted)
        {
            current = fitted.ShortVolatility * fitted.ShortVolatility;
            longRun = fitted.LongVolatility * fitted.LongVolatility;
            reversionSpeed = fitted.ReversionSpeed;
        }

        Vec premiumFactor = 1 + p.Premium;
        var stress = MarketStress[i];
        PresentVariance[i] = Vec.Clamp(premiumFactor * current, MinVariance, MaxValue);
        PresentLongRunVariance[i] = Vec.Clamp(premiumFactor * longRun, MinVariance, MaxValue);
        PresentReversionSpeed[i] = Vec.Clamp(reversionSpeed, 1e-3, MaxValue);
        var fall = Vec.Clamp(Gap[i], 0, MaxFall);
        var stressVariance = premiumFactor * current * (stress * stress - 1);
        var lowerVariance = Vec.Min(PresentVariance[i], PresentLongRunVariance[i]);
        var varianceRemoved = Vec.Min(lowerVariance * Vec.Max(1 - stress * stress, 0), lowerVariance - MinVariance);
        var added = Vec.Max(stressVariance, p.FallResponse * fall * fall) - varianceRemoved;
        PresentVarianceAdded[i] = Vec.Clamp(added, -MaxValue, MaxValue);
        if (MonthVolatility.IsRead)
        {
            var totalVariance = Ssvi.AtTheMoney(
                PresentVariance[i], PresentLongRunVariance[i], PresentReversionSpeed[i], PresentVarianceAdded[i],
                ShockFading[i], MonthInYears);
            MonthVolatility[i] = Vec.Sqrt(totalVariance / MonthInYears);
        }
    }

    private void Publish(int i, Mask updates)
    {
        CurrentVariance[i] = Vec.Select(updates, PresentVariance[i], CurrentVariance[i]);
        LongRunVariance[i] = Vec.Select(updates, PresentLongRunVariance[i], LongRunVariance[i]);
        VarianceReversionSpeed[i] = Vec.Select(updates, PresentReversionSpeed[i], VarianceReversionSpeed[i]);
        VarianceAdded[i] = Vec.Select(updates, PresentVarianceAdded[i], VarianceAdded[i]);
    }
}
