using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// The implied volatility surface that option market makers quote. The smile follows the market's variance and is
/// published at a fixed interval.
/// </summary>
/// <remarks>
/// <para>
/// The market's values are those at the last publication. The stress is the multiplier that shocks apply to the
/// market's volatility.
/// </para>
/// <code>
/// currentVariance = (1 + premium) * current variance of the market
/// longRunVariance = (1 + premium) * long-run variance of the market
/// varianceAdded   = currentVariance * (stress^2 - 1)
/// </code>
/// <para>
/// With <c>quotes</c>, the surface starts as it was fitted to them, whatever the market's volatility. Each of the two
/// variances is then its fitted value times (1 + premium) times the market's relative change since the start.
/// </para>
/// <para>
/// The variance that a shock adds decays with time constant shockTime. For example, half a day at 1.8 times the usual
/// volatility must not reprice a one-month option as if that level were permanent. The SSVI form gives the
/// volatility for each expiry and strike. Between publications the surface is constant regardless of the market, which
/// is what arbitrageurs of stale quotes exploit.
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
[Slot("market", "Market of the options' underlying asset.")]
[Slot("chain", "Chain on which updates are published. They stop while it is halted.")]
[MainParameters("premium", "skew", "curvature", "decay", "interval", "shockTime", "publicationGas")]
[MainMeasures("monthVolatility", "gasPaid")]
public sealed class VolatilitySurface(VolatilitySurface.Parameters p) : Component
{
    private const double MonthInYears = 30.0 / 365;

    private double _publications;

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

        /// <summary>Mean duration that market makers expect for a volatility shock (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> ShockTime { get; init; } = new(86_400);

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

    /// <summary>Switch that halts publication. While it is on, the surface is not updated.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Annualised implied variance over the next few hours.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> CurrentVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Long-run annualised implied variance.</summary>
    [Bounds(1e-6, 1e6)] public Lane<PerYear> LongRunVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Mean-reversion speed of the implied variance.</summary>
    [Bounds(1e-3, 1e7)] public Lane<PerYear> VarianceReversionSpeed { get; } = Lane.Output<PerYear>();

    /// <summary>Annualised variance that a shock adds.</summary>
    [Bounds(0, 1e6)] public Lane<PerYear> VarianceAdded { get; } = Lane.Output<PerYear>();

    /// <summary>Rate at which market makers expect the shock to decay.</summary>
    [Bounds(1e-3, 1e6)] public Lane<PerYear> ShockFading { get; } = Lane.Output<PerYear>();

    /// <summary>Skew of the smile.</summary>
    [Bounds(-0.99, 0.99)] public Lane<Number> Skew { get; } = Lane.Output<Number>(p.Skew.Value);

    /// <summary>Curvature of the smile.</summary>
    [Bounds(0, 2)] public Lane<Number> Curvature { get; } = Lane.Output<Number>(p.Curvature.Value);

    /// <summary>Exponent with which the curvature decays as the total variance grows.</summary>
    [Bounds(0.01, 0.5)] public Lane<Number> Decay { get; } = Lane.Output<Number>(p.Decay.Value);

    /// <summary>Implied volatility at the money, 30 days from expiry.</summary>
    [DisplayName("implied volatility")]
    [Bounds(0)] public Lane<Volatility> MonthVolatility { get; } = Lane.Output<Volatility>(0, Aggregation.Max);

    /// <summary>Gas paid for publications.</summary>
    [Bounds(0)] public Lane<Usd> GasPaid { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Current variance of the market at the start.</summary>
    public Lane<PerYear> InitialMarketVariance { get; } = Lane.State<PerYear>();

    /// <summary>Long-run variance of the market at the start.</summary>
    public Lane<PerYear> InitialMarketLongRunVariance { get; } = Lane.State<PerYear>();

    protected override void Start(in Tick tick, int i)
    {
        InitialMarketVariance[i] = MarketCurrentVariance[i];
        InitialMarketLongRunVariance[i] = MarketLongRunVariance[i];
        Publish(i, isOpen: true);
    }

    protected override void BeginTick(in Tick tick) => _publications = tick.CountIntervals(p.Interval);

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = !Halted.IsOn(i) & ChainIsUp[i];
        GasPaid[i] = 0;
        if (_publications > 0 && isOpen.Any)
        {
            GasPaid[i] = Vec.Where(isOpen, _publications * GasCost.Compute(i, p.PublicationGas));
            Publish(i, isOpen);
        }
    }

    /// <summary>Returns a fitted volatility's square times the relative change in a variance of the market.</summary>
    private static Vec FollowMarket(double volatility, Vec variance, Vec initialVariance) =>
        volatility * volatility * Vec.Select(initialVariance > 0, variance / initialVariance, 1);

    private void Publish(int i, Mask isOpen)
    {
        void Update(Lane lane, Vec value, double min) =>
            lane[i] = Vec.Select(isOpen, Vec.Clamp(value, min, 1e6), lane[i]);

        var current = MarketCurrentVariance[i];
        var longRun = MarketLongRunVariance[i];
        var reversionSpeed = MarketMeanReversion[i];
        if (p.Quotes is { } fitted)
        {
            current = FollowMarket(fitted.ShortVolatility, current, InitialMarketVariance[i]);
            longRun = FollowMarket(fitted.LongVolatility, longRun, InitialMarketLongRunVariance[i]);
            reversionSpeed = fitted.ReversionSpeed;
        }

        Vec premiumFactor = 1 + p.Premium;
        var stress = MarketStress[i];
        Update(CurrentVariance, premiumFactor * current, 1e-6);
        Update(LongRunVariance, premiumFactor * longRun, 1e-6);
        Update(VarianceReversionSpeed, reversionSpeed, 1e-3);
        Update(VarianceAdded, premiumFactor * current * (stress * stress - 1), 0);
        ShockFading[i] = Tick.SecondsPerYear / p.ShockTime;
        var totalVariance = Ssvi.AtTheMoney(
            CurrentVariance[i], LongRunVariance[i], VarianceReversionSpeed[i], VarianceAdded[i], ShockFading[i],
            MonthInYears);
        MonthVolatility[i] = Vec.Sqrt(totalVariance / MonthInYears);
    }
}
