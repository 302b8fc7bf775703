using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>Annualised risk figures of an asset's own price process in calm markets.</summary>
/// <param name="Variance">Variance, including jumps.</param>
/// <param name="Growth">
/// Growth of the expected price from convexity and jumps, which is subtracted from the log drift. It is 0 if the
/// process applies this compensation itself.
/// </param>
/// <param name="InitialVariance">Initial variance, if it differs from <paramref name="Variance"/>.</param>
/// <param name="MeanReversion">Mean-reversion speed of the variance, if the process has one.</param>
public readonly record struct ProcessRisk(
    double Variance, double Growth = 0, double? InitialVariance = null, double? MeanReversion = null);

/// <summary>The inputs from which a price process starts a tick.</summary>
/// <param name="LogPrice">Log price, with the drift and the compensation added.</param>
/// <param name="VolatilityMultiple">Volatility multiplier of shocks.</param>
/// <param name="Normal">Correlated standard normal draw.</param>
public readonly record struct PriceStepInputs(Vec LogPrice, Vec VolatilityMultiple, Vec Normal);

/// <summary>The way in which a price process moved within a tick.</summary>
/// <param name="Variance">Variance per year of the diffusion, including the volatility multiplier of shocks.</param>
/// <param name="Jump">Sum of the log sizes of the tick's jumps.</param>
public readonly record struct PriceMotion(Vec Variance, Vec Jump = default);

/// <summary>
/// Parameters that all markets share: initial price, systemic jumps, price impact and the half-life of realised
/// volatility.
/// </summary>
public sealed record MarketParameters : PartParameters, IConstrainedParameters
{
    /// <summary>
    /// Initial price, in dollars per token. For a principal token it is the face value, and the price starts lower.
    /// </summary>
    [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> Spot { get; init; } = new(2000);

    /// <summary>Annual growth rate of the expected price. At 0, the price is a martingale.</summary>
    [Bounds(-10, 10)] public Quantity<PerYear> Drift { get; init; } = new(0);

    /// <summary>
    /// Expected number of systemic jumps per year. Markets with the same value jump in the same ticks.
    /// </summary>
    [DisplayName("frequency of systemic jumps")]
    [Bounds(0, 1000)] public Quantity<PerYear> SystemicIntensity { get; init; } = new(0);

    /// <summary>
    /// Sensitivity (beta) of this market's log price to a systemic jump. It is negative for a safe-haven asset.
    /// </summary>
    [Bounds(-3, 3)] public Quantity<Number> SystemicLoading { get; init; } = new(1);

    /// <summary>Mean of the log of a systemic jump.</summary>
    [DisplayName("mean size of systemic jumps")]
    [Bounds(-5, 2)] public Quantity<Number> SystemicMean { get; init; } = new(-0.05);

    /// <summary>Standard deviation of the log of a systemic jump.</summary>
    [DisplayName("spread of systemic jump sizes")]
    [Bounds(0, 1)] public Quantity<Number> SystemicVolatility { get; init; } = new(0.08);

    /// <summary>Half-life of the weight of past returns in the realised volatility.</summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> VolatilityHalfLife { get; init; } = new(3600);

    /// <summary>
    /// Length of the returns from which the realised volatility is estimated. It is capped at volatilityHalfLife. The
    /// default is the customary five minutes (Liu, Patton and Sheppard, 2015).
    /// </summary>
    [NumericalSetting]
    [Bounds(1, 86_400)] public Quantity<Second> VolatilityInterval { get; init; } = new(300);

    /// <summary>
    /// Liquidity class of the token. Orders have a lasting impact on a long-tail token. They have none on a major or
    /// pegged token unless impactDepth is set. The class also selects the default refill of the market's venues.
    /// </summary>
    public AssetClass AssetClass { get; init; } = AssetClass.Major;

    /// <summary>
    /// Net sales that lower the price by 1 % beyond the recovery of the venues. With none, the asset class decides. For
    /// stETH in May and June 2022, it was the value of about 170,000 tokens.
    /// </summary>
    [DisplayName("sales per 1 % of lasting impact")]
    [Bounds(100, 1e13, AllowsNone = true)] public Quantity<Usd> ImpactDepth { get; init; } = new(Quantity.None);

    /// <summary>
    /// Share of an order's price impact that lasts, for a long-tail token. The default is from about 90 Uniswap v2
    /// tokens in 2021. It includes moves on news, so it is probably high for forced sales.
    /// </summary>
    [DisplayName("lasting share of price impact")]
    [Sourced("Uniswap v2 pools, 2021", IsEstimate = true)]
    [Plausible(0.3, 0.9)]
    [Bounds(0, 1)] public Quantity<Fraction> LastingShare { get; init; } = new(0.45);

    /// <summary>
    /// Share of price discovery that happens on chain. Use 0 for an infinitely liquid external market, 0.25 for major
    /// tokens under stress, and 1 for a long-tail token.
    /// </summary>
    [DisplayName("share of price discovery on chain")]
    [Bounds(0, 1)] public Quantity<Fraction> Feedback { get; init; } = new(0);

    /// <summary>
    /// Permanent price impact of buying one day's volume, in daily standard deviations. It equals 0.314 times the
    /// fourth root of the number of days needed to turn over the whole supply (estimated for equities by Almgren et
    /// al., 2005). The default corresponds to 24 days, as for ETH.
    /// </summary>
    [DisplayName("permanent price impact")]
    [Sourced("Almgren et al., 2005", IsEstimate = true)]
    [Bounds(0, 100)] public Quantity<Number> Impact { get; init; } = new(0.695);

    /// <summary>
    /// Daily dollar volume of the whole market. It is required if feedback is above 0. ETH trades about 10 billion USD
    /// per day (unverified).
    /// </summary>
    [Bounds(0, 1e13)] public Quantity<Usd> DailyVolume { get; init; }

    /// <summary>True if the lasting impact follows from the depth of the venues.</summary>
    internal bool UsesVenueDepth =>
        AssetClass == AssetClass.LongTail && ImpactDepth.Value is Quantity.None && Feedback.Value == 0;

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Reason)> GetOverridden() => UsesVenueDepth
        ? []
        : [("lastingShare", "it applies only with assetClass: long-tail, and without impactDepth or feedback")];

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (Feedback > 0 && ImpactDepth < Quantity.None)
        {
            yield return ("impactDepth", "impactDepth and feedback both set the lasting price impact; remove one");
        }

        if (Feedback > 0 && DailyVolume <= 0)
        {
            yield return ("dailyVolume", "dailyVolume is missing; it is needed to compute price impact when feedback "
                + "is above 0, so set it to the daily volume of the whole market, such as 20M USD");
        }
    }
}

/// <summary>The price logic that all markets share, which is everything except the asset's own price process.</summary>
/// <remarks>
/// <para>
/// The equations apply per path, for a tick of D years. x is the log of the price divided by the initial price. Shocks
/// set the volatility multiplier v and the correlation stress w. The market's normal draw Z mixes its own draw with one
/// that all markets share. c is the growth from the convexity and the jumps of the asset's own process. The number N of
/// systemic jumps and their sum J are the same for all markets, and Z' is another shared normal draw. k is the mean
/// relative change of the price in one systemic jump.
/// </para>
/// <code>
/// Z     = sqrt(1 - w) * own draw + sqrt(w) * shared draw
/// N     ~ Poisson(systemicIntensity * v^2 * D)
/// J     = N * systemicMean + sqrt(N) * systemicVolatility * Z'
/// k     = exp(systemicLoading * systemicMean + (systemicLoading * systemicVolatility)^2 / 2) - 1
/// x    += drift * D - v^2 * (c + systemicIntensity * k) * D
/// x    += move of the asset's own process, driven by Z
/// x    += feedback * impact * v * daily deviation * netFlow / dailyVolume
/// x    += 0.01 * orderFlow / impactDepth
/// x    += systemicLoading * J
/// price = spot * exp(x + logShift + swing)
/// </code>
/// <para>
/// For a long-tail token, impactDepth defaults to the initial depth per 1 % of all its venues, divided by lastingShare.
/// This impact comes on top of the venues' full temporary impact, which errs towards higher losses.
/// </para>
/// <para>
/// The assets' own jumps occur at times that all markets share, and a market with a higher intensity jumps at more of
/// them. Jump sizes have the same correlation as the diffusions, so returns have the requested correlation.
/// </para>
/// <para>
/// The volatility multiplier is a time change by the factor v^2. The total variance, including jumps, is multiplied by
/// v^2, while the expected price still grows at the rate drift. The daily deviation is the standard deviation of a
/// day's return from all sources of risk in calm markets. The realised variance is a moving average of the squared log
/// returns over intervals of volatilityInterval, with the half-life volatilityHalfLife.
/// </para>
/// <para>
/// The market also publishes how the price moved within the tick, as a jump and the variance of a diffusion. A change
/// of logShift counts as a jump unless it continues the change in the previous tick.
/// </para>
/// <para>
/// The whipsaw stress drives the swing, a deviation that decays with a half-life of one hour. It adds short-term
/// volatility without changing the distribution of the price days later. At 400 %, the swings have a standard deviation
/// of 3.6 %, and the expected price is 0.07 % higher.
/// </para>
/// <para>
/// The model assumes that systemic jumps differ between markets only by their loadings, and that on-chain flow has a
/// permanent, linear price impact (no decay and no concavity).
/// </para>
/// <para>Source of the impact: Almgren, Thum, Hauptmann and Li, "Direct estimation of equity market impact"
/// (2005).</para>
/// </remarks>
/// <param name="p">Parameters that all markets share.</param>
/// <param name="factors">Number of normal draws that the process needs per tick.</param>
public sealed class MarketPrice(MarketParameters p, int factors = 1) : Part
{
    // Shared draws are common to all components of a scenario. These identifiers are reserved for the markets.
    private const int SharedFactor = 8001;
    private const int SystemicCount = 8002;
    private const int SystemicSize = 8003;
    private const double SwingHalfLife = 3600;

    // The price stays between e^-100 and e^100 times its initial value, so that no parameter can make it 0 or infinite.
    private const double LogRange = 100;

    private readonly double _systemicGrowth = p.SystemicIntensity
        * new NormalJumps(p.SystemicLoading * p.SystemicMean, p.SystemicLoading * p.SystemicVolatility).Growth;

    private readonly bool _hasLastingImpact = p.UsesVenueDepth || p.ImpactDepth < Quantity.None;

    private double _seconds;
    private double _systemicJumpsPerTick;
    private double _drift;
    private double _compensation;
    private double _impact;
    private double _swingDecay;
    private double _swingScale;

    /// <summary>This tick's normal draws, with the correlation to other markets that the campaign specifies.</summary>
    public Lane<Number> Normal { get; } = Lane.Factor(factors);

    /// <summary>Net on-chain purchases in the previous tick, in dollars. Net sales are negative.</summary>
    public Lane<Usd> NetFlow { get; } = Lane.Inbox<Usd>();

    /// <summary>Net purchases in the previous tick, without noise trades, which volatility already covers.</summary>
    public Lane<Usd> OrderFlow { get; } = Lane.Inbox<Usd>();

    /// <summary>Sum of the changes of the log price that trades have caused so far.</summary>
    public Lane<Number> TotalImpact { get; } = Lane.Output<Number>();

    /// <summary>Lasting change of the log price per dollar of net purchases by orders.</summary>
    public Lane<Number> ImpactPerDollar { get; } = Lane.Output<Number>();

    /// <summary>Rate at which the impact of trades decays. It is 0 unless the price reverts.</summary>
    public Lane<PerYear> ImpactDecay { get; } = Lane.Output<PerYear>();

    /// <summary>Initial depth of all venues per 1 % of price impact.</summary>
    public Lane<Usd> InitialDepth { get; } = Lane.Inbox<Usd>();

    /// <summary>Shift that shocks apply to the log price. It is reversed when the shock is reversed.</summary>
    public Lane<Number> LogShift { get; } = Lane.StressInput<Number>(0);

    /// <summary>Multiplier that shocks apply to the volatility, including jumps.</summary>
    [MarketCondition]
    public Lane<Number> VolatilityMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>
    /// Further multiplier of the volatility, at most 1, with which the check of the horizon nearly stops the market. It
    /// is not part of volatilityStress, so option quotes ignore it.
    /// </summary>
    [MarketCondition]
    public Lane<Number> CalmMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Extra volatility from transient price swings, which revert within hours.</summary>
    [MarketCondition]
    public Lane<Volatility> Whipsaw { get; } = Lane.StressInput<Volatility>(0);

    /// <summary>Weight that shifts the correlations between markets towards 1, clamped to [0, 1].</summary>
    [MarketCondition]
    public Lane<Fraction> CorrelationStress { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Log of the price divided by the initial price, excluding shifts and swings.</summary>
    public Lane<Number> LogPrice { get; } = Lane.State<Number>();

    /// <summary>Contribution of transient swings to the log price.</summary>
    public Lane<Number> Swing { get; } = Lane.State<Number>();

    /// <summary>
    /// Log of the price divided by the initial price in the previous tick, including shifts and swings.
    /// </summary>
    public Lane<Number> LogShifted { get; } = Lane.State<Number>();

    /// <summary>Value of the stress input logShift in the previous tick.</summary>
    public Lane<Number> PreviousShift { get; } = Lane.State<Number>();

    /// <summary>Change of logShift per second in the previous tick.</summary>
    public Lane<Number> ShiftRate { get; } = Lane.State<Number>();

    /// <summary>Estimator of the realised variance.</summary>
    public RealisedVariance RealisedVariance { get; } = new();

    /// <summary>Realised variance per year.</summary>
    public Lane<Number> Variance { get; } = Lane.State<Number>();

    /// <summary>Highest price so far.</summary>
    public Lane<UsdPerToken> Peak { get; } = Lane.State<UsdPerToken>();

    /// <summary>Price of the token in dollars.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>(0, Aggregation.Final);

    /// <summary>Exponentially weighted realised volatility. As a measure, the average over time.</summary>
    [Bounds(0)] public Lane<Volatility> Volatility { get; } = Lane.Output<Volatility>(0, Aggregation.Mean);

    /// <summary>
    /// Fall of the price from its running peak, as a share of that peak. As a measure, the maximum over time.
    /// </summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> Drawdown { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Multiplier for the liquidity of this market's venues. It is 1 if the price process has no regimes.
    /// </summary>
    [Bounds(0.001, 100)] public Lane<Number> LiquidityScale { get; } = Lane.Output<Number>(1);

    /// <summary>Multiplier for the demand for block space. It is 1 if the price process has no regimes.</summary>
    [Bounds(0.001, 1000)] public Lane<Number> DemandScale { get; } = Lane.Output<Number>(1);

    /// <summary>
    /// Current annualised variance, including jumps and excluding shocks. Option market makers use it as their forecast
    /// for the next few hours.
    /// </summary>
    [Bounds(0)] public Lane<PerYear> CurrentVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Long-run annualised variance.</summary>
    [Bounds(0)] public Lane<PerYear> LongRunVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Long-run volatility, which counts as calm for the instances that state no calmVolatility.</summary>
    [Bounds(0)] public Lane<Volatility> NormalVolatility { get; } = Lane.Output<Volatility>();

    /// <summary>The parameter dailyVolume in tokens at the initial price, or 0 if it is not stated.</summary>
    [Bounds(0)] public Lane<Token> DailyTokens { get; } = Lane.Output<Token>(p.DailyVolume / p.Spot);

    /// <summary>
    /// Annual volatility from systemic jumps. It is negative for a market whose systemicLoading is negative.
    /// </summary>
    public Lane<Number> SystemicRisk { get; } = Lane.Output<Number>();

    /// <summary>Mean-reversion speed of the variance.</summary>
    [Bounds(0)] public Lane<PerYear> VarianceReversionSpeed { get; } = Lane.Output<PerYear>();

    /// <summary>Volatility multiplier that shocks currently apply.</summary>
    [Bounds(0)] public Lane<Number> VolatilityStress { get; } = Lane.Output<Number>(1);

    /// <summary>Part of this tick's change of the log price that happened in a single instant.</summary>
    public Lane<Number> LogJump { get; } = Lane.Output<Number>();

    /// <summary>Annualised variance of the price in this tick, excluding jumps and including shocks.</summary>
    [Bounds(0)] public Lane<PerYear> DiffusionVariance { get; } = Lane.Output<PerYear>();

    /// <summary>Variance per year that systemic jumps add.</summary>
    public double SystemicVariance { get; } = p.SystemicIntensity * (p.SystemicLoading * p.SystemicLoading)
        * new NormalJumps(p.SystemicMean, p.SystemicVolatility).Variance;

    /// <summary>Sets the price to its initial value, optionally offset by <paramref name="logPrice"/>.</summary>
    public void Start(int i, in ProcessRisk risk, double logPrice = 0)
    {
        Price[i] = p.Spot * LaneMath.Exp(logPrice);
        Peak[i] = Price[i];
        LogPrice[i] = logPrice;
        LogShifted[i] = logPrice;
        Variance[i] = (risk.InitialVariance ?? risk.Variance) + SystemicVariance;
        RealisedVariance.ClosedVariance[i] = Variance[i];
        CurrentVariance[i] = Variance[i];
        Volatility[i] = Vec.Sqrt(Variance[i]);
        LongRunVariance[i] = risk.Variance + SystemicVariance;
        NormalVolatility[i] = Vec.Sqrt(LongRunVariance[i]);
        SystemicRisk[i] = Math.CopySign(Math.Sqrt(SystemicVariance), p.SystemicLoading);

        // If the process has no mean-reversion speed, use the decay rate of the realised variance.
        VarianceReversionSpeed[i] = risk.MeanReversion ?? LaneMath.Log(2) * Tick.SecondsPerYear / p.VolatilityHalfLife;
    }

    /// <summary>Computes the values that all paths share in this tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="risk">Risk figures of the price process.</param>
    /// <param name="resolution">Shortest time in seconds over which the process has informative returns.</param>
    public void Begin(in Tick tick, in ProcessRisk risk, double resolution = 0)
    {
        var interval = Math.Max(Math.Min(p.VolatilityInterval, p.VolatilityHalfLife), resolution);
        RealisedVariance.Begin(tick, interval, p.VolatilityHalfLife);
        _compensation = -(risk.Growth + _systemicGrowth) * tick.Years;
        _impact = p.Feedback > 0
            ? p.Feedback * p.Impact * Math.Sqrt((risk.Variance + SystemicVariance) / 365) / p.DailyVolume
            : 0;
        if (_seconds == tick.Seconds)
        {
            return;
        }

        _seconds = tick.Seconds;
        _systemicJumpsPerTick = p.SystemicIntensity * tick.Years;
        _drift = p.Drift * tick.Years;
        var rate = LaneMath.Log(2) / SwingHalfLife;
        _swingDecay = LaneMath.Exp(-rate * tick.Seconds);
        _swingScale = Math.Sqrt(-LaneMath.Expm1(-2 * rate * tick.Seconds) / (2 * rate * Tick.SecondsPerYear));
    }

    /// <summary>Returns the inputs from which the price process starts this tick.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public PriceStepInputs BeginStep(in Tick tick, int i) => BeginStep(tick, i, CorrelationStress[i]);

    /// <summary>
    /// Returns the inputs from which the price process starts this tick, using the given correlation stress.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public PriceStepInputs BeginStep(in Tick tick, int i, Vec stress)
    {
        var multiple = GetMultiple(i);
        var weight = Vec.Clamp(stress, 0, 1);
        var normal = (weight > 0).Any
            ? Vec.Sqrt(1 - weight) * Normal[i] + Vec.Sqrt(weight) * tick.SharedNormal(SharedFactor, i)
            : Normal[i];
        return new PriceStepInputs(LogPrice[i] + _drift + multiple * multiple * _compensation, multiple, normal);
    }

    /// <summary>Publishes the price of a process without jumps of its own, whose variance is currentVariance.</summary>
    public void Publish(in Tick tick, int i, Vec logPrice, Vec normal)
    {
        var variance = Vec.Max(CurrentVariance[i] - SystemicVariance, 0);
        var multiple = GetMultiple(i);
        Publish(tick, i, logPrice, normal, new PriceMotion(multiple * multiple * variance));
    }

    /// <summary>
    /// Adds price impact, systemic jumps, shifts and swings to the process's log price, and publishes the price.
    /// <paramref name="normal"/> is the normal draw that the process used.
    /// </summary>
    public void Publish(in Tick tick, int i, Vec logPrice, Vec normal, in PriceMotion motion)
    {
        var jump = motion.Jump + ShiftJump(tick, i);
        var multiple = GetMultiple(i);
        VolatilityStress[i] = VolatilityMultiple[i];
        var logPriceBeforeImpact = logPrice;
        logPrice += multiple * _impact * NetFlow[i];
        ImpactPerDollar[i] = multiple * _impact;
        if (_hasLastingImpact)
        {
            logPrice += GetLastingImpact(i, OrderFlow[i]);
            ImpactPerDollar[i] += GetLastingImpact(i, purchases: 1);
        }

        TotalImpact[i] += logPrice - logPriceBeforeImpact;

        if (_systemicJumpsPerTick > 0)
        {
            var systemic = p.SystemicLoading * SystemicJump(tick, i, _systemicJumpsPerTick * (multiple * multiple));
            logPrice += systemic;
            jump += systemic;
        }

        var swing = _swingDecay * Swing[i] + _swingScale * Whipsaw[i] * normal;
        Swing[i] = swing;
        var logShifted = Vec.Clamp(logPrice + LogShift[i] + swing, -LogRange, LogRange);
        var logReturn = logShifted - LogShifted[i];

        // The same normal draw drives the process and the swings, so their volatilities add up.
        var volatility = Vec.Sqrt(motion.Variance) + Whipsaw[i];
        DiffusionVariance[i] = volatility * volatility;
        LogJump[i] = Vec.Clamp(jump, -LogRange, LogRange);
        var variance = RealisedVariance.Add(i, logReturn, LogJump[i], DiffusionVariance[i]);
        var price = p.Spot * LaneMath.Exp(logShifted);
        var peak = Vec.Max(Peak[i], price);
        LogPrice[i] = logPrice;
        LogShifted[i] = logShifted;
        Variance[i] = variance;
        Peak[i] = peak;
        Price[i] = price;
        Volatility[i] = Vec.Sqrt(variance);
        Drawdown[i] = 1 - price / peak;
    }

    /// <summary>Returns the volatility multiplier v.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec GetMultiple(int i) => VolatilityMultiple[i] * Vec.Min(CalmMultiple[i], 1);

    /// <summary>Returns the lasting change of the log price that net purchases in dollars cause.</summary>
    private Vec GetLastingImpact(int i, Vec purchases)
    {
        const double OnePercent = 0.01;

        // A venue may have no quotes within 1 %, and a market may have no venue.
        const double MinDepth = 100;
        return p.UsesVenueDepth
            ? OnePercent * p.LastingShare * purchases / Vec.Max(InitialDepth[i], MinDepth)
            : OnePercent / p.ImpactDepth * purchases;
    }

    /// <summary>Returns the change of the shocks' shift if it is a step, and 0 if it continues a trend.</summary>
    private Vec ShiftJump(in Tick tick, int i)
    {
        var change = LogShift[i] - PreviousShift[i];
        var isStep = !IntratickPath.ContinuesTrend(change, ShiftRate[i] * tick.Seconds, tolerance: 0);
        PreviousShift[i] = LogShift[i];
        ShiftRate[i] = change * (1 / tick.Seconds);
        return Vec.Where(isStep, change);
    }

    /// <summary>Returns the sum of this tick's systemic log jumps, before the loading is applied.</summary>
    private Vec SystemicJump(in Tick tick, int i, Vec mean)
    {
        var uniform = tick.SharedUniform(SystemicCount, i);
        if (NormalJumps.HasNoJumps(mean, uniform))
        {
            return 0;
        }

        var count = Counts.Poisson(mean, uniform);
        return count * p.SystemicMean + Vec.Sqrt(count) * p.SystemicVolatility * tick.SharedNormal(SystemicSize, i);
    }
}
