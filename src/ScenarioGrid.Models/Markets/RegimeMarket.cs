using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>The regime in which a <see cref="RegimeMarket"/> starts.</summary>
public enum InitialRegime
{
    /// <summary>Each path draws its regime from the stationary distribution.</summary>
    Stationary,

    /// <summary>All paths start in the calm regime.</summary>
    Calm,

    /// <summary>All paths start in the elevated regime.</summary>
    Elevated,

    /// <summary>All paths start in the turbulent regime.</summary>
    Turbulent,
}

/// <summary>
/// Reference price of one asset in a Markov regime-switching model with calm, elevated and turbulent regimes that last
/// for hours. The regime also affects venues and chains.
/// </summary>
/// <remarks>
/// <para>
/// The log price x changes as follows in a tick of D years. The regime s is drawn at the start of the tick, from the
/// transition matrix exp(Q * D), where Q holds the six transition rates. v is the volatility multiplier of shocks. Z
/// and Z' are standard normal draws, and the weight w shifts their correlation with other markets towards 1. J is the
/// sum of the N jumps, and k is the mean relative change of the price in one jump. Systemic jumps and price impact are
/// added as in every market.
/// </para>
/// <code>
/// w  = 1 - (1 - correlationStress) * (1 - stress(s))
/// N  ~ Poisson(jumpIntensity(s) * v^2 * D)
/// J  = N * jumpMean + sqrt(N) * jumpVolatility * Z'
/// k  = exp(jumpMean + jumpVolatility^2 / 2) - 1
/// x += drift * D - v^2 * (volatility(s)^2 / 2 + jumpIntensity(s) * k) * D
/// x += v * volatility(s) * sqrt(D) * Z + J
/// </code>
/// <para>
/// The initial regime is drawn from the stationary distribution, unless initialRegime names one. The realised variance
/// then starts at that regime's variance instead of the long-run mean. The regime changes only between ticks, so ticks
/// should be much shorter than the hours that a regime lasts. Venues in this market multiply their depth by the
/// regime's liquidity multiplier, and chains multiply their demand for block space by its demand multiplier.
/// </para>
/// <para>
/// Each regime has its own correlation. If the campaign gives two markets the correlation rho and both have the weight
/// w, their correlation is (1 - w) * rho + w. With different weights w and u, for example in different regimes, it is
/// sqrt((1 - w) * (1 - u)) * rho + sqrt(w * u). This is below rho if only one of the two markets is stressed, as
/// happens when the other market has no regimes. Let markets that should move together share their regime, and apply a
/// correlation shock to the others.
/// </para>
/// <para>Source: J. D. Hamilton, "A new approach to the economic analysis of nonstationary time series", Econometrica
/// 57 (1989). The defaults come from a three-state hidden Markov model of hourly ETH/USD returns, 2020-01 to 2023-06.
/// It has volatilities of 0.294, 0.803 and 2.242, mean durations of 9.9, 10.4 and 6.4 hours, and shares of time of
/// 0.370, 0.534 and 0.096. The rates are the logarithm of its hourly transition matrix, with the one negative rate
/// (turbulent to calm, -0.007 per hour) set to 0. The jumps, liquidity, demand and stress of each regime are assumed,
/// not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: regime-market, spot: 2000 USD, calmVolatility: 30 %/yr,
///     elevatedVolatility: 80 %/yr, turbulentVolatility: 220 %/yr}
/// </code></example>
[Component("regime-market", Family.Markets)]
[MainParameters(
    "spot", "calmVolatility", "elevatedVolatility", "turbulentVolatility", "calmToElevated", "elevatedToCalm",
    "elevatedToTurbulent", "turbulentToElevated", "turbulentLiquidity", "turbulentDemand")]
[MainMeasures("price", "drawdown", "volatility", "isTurbulent")]
public sealed class RegimeMarket(RegimeMarket.Parameters p) : Market(new(p.Market))
{
    private const int States = 3;
    private const int StateDraw = 1;
    private const int StartDraw = 2;

    // The shared random streams 8001 to 8003 are used by every market.
    private const int SharedState = 8004;
    private const int SharedStart = 8005;

    // Transition rates, with one row for each current regime and one column for each next regime.
    private readonly double[] _rates =
    [
        0, p.CalmToElevated, p.CalmToTurbulent,
        p.ElevatedToCalm, 0, p.ElevatedToTurbulent,
        p.TurbulentToCalm, p.TurbulentToElevated, 0,
    ];

    private readonly double[] _stationary = new double[States];
    private readonly double[] _transition = new double[States * States];
    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpVolatility);

    private ProcessRisk _risk;
    private double _years;
    private double _sqrtYears;
    private double _growth;

    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Transition rate from the calm to the elevated regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0.01, 1e6)] public Quantity<PerYear> CalmToElevated { get; init; } = new(958);

        /// <summary>Transition rate from the calm to the turbulent regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 1e6)] public Quantity<PerYear> CalmToTurbulent { get; init; } = new(6.4);

        /// <summary>Transition rate from the elevated to the calm regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0.01, 1e6)] public Quantity<PerYear> ElevatedToCalm { get; init; } = new(681);

        /// <summary>Transition rate from the elevated to the turbulent regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 1e6)] public Quantity<PerYear> ElevatedToTurbulent { get; init; } = new(266);

        /// <summary>Transition rate from the turbulent to the calm regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 1e6)] public Quantity<PerYear> TurbulentToCalm { get; init; } = new(0);

        /// <summary>Transition rate from the turbulent to the elevated regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0.01, 1e6)] public Quantity<PerYear> TurbulentToElevated { get; init; } = new(1514);

        /// <summary>
        /// Whether the regime is shared. If true, all markets with the same transition rates and initialRegime are
        /// always in the same regime. If false, this market switches independently.
        /// </summary>
        public bool IsShared { get; init; } = true;

        /// <summary>
        /// Regime at the start (assumed). Give the same value to all markets that should share their regime.
        /// </summary>
        public InitialRegime InitialRegime { get; init; } = InitialRegime.Stationary;

        /// <summary>Annualised volatility in the calm regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 20)] public Quantity<Volatility> CalmVolatility { get; init; } = new(0.294);

        /// <summary>Annualised volatility in the elevated regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 20)] public Quantity<Volatility> ElevatedVolatility { get; init; } = new(0.803);

        /// <summary>Annualised volatility in the turbulent regime.</summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 20)] public Quantity<Volatility> TurbulentVolatility { get; init; } = new(2.242);

        /// <summary>Expected number of asset-specific jumps per year in the calm regime.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> CalmJumpIntensity { get; init; } = new(0);

        /// <summary>Expected number of asset-specific jumps per year in the elevated regime.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> ElevatedJumpIntensity { get; init; } = new(0);

        /// <summary>Expected number of asset-specific jumps per year in the turbulent regime.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> TurbulentJumpIntensity { get; init; } = new(0);

        /// <summary>Mean log size of an asset-specific jump.</summary>
        [DisplayName("mean jump size")]
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.05);

        /// <summary>Standard deviation of the log size of an asset-specific jump.</summary>
        [DisplayName("spread of jump sizes")]
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.08);

        /// <summary>Multiplier on venue liquidity in the calm regime.</summary>
        [Bounds(0.001, 100)] public Quantity<Number> CalmLiquidity { get; init; } = new(1);

        /// <summary>Multiplier on venue liquidity in the elevated regime.</summary>
        [Bounds(0.001, 100)] public Quantity<Number> ElevatedLiquidity { get; init; } = new(0.8);

        /// <summary>Multiplier on venue liquidity in the turbulent regime.</summary>
        [Bounds(0.001, 100)] public Quantity<Number> TurbulentLiquidity { get; init; } = new(0.4);

        /// <summary>Multiplier on the demand for block space in the calm regime.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> CalmDemand { get; init; } = new(1);

        /// <summary>Multiplier on the demand for block space in the elevated regime.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> ElevatedDemand { get; init; } = new(1.3);

        /// <summary>Multiplier on the demand for block space in the turbulent regime.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> TurbulentDemand { get; init; } = new(3);

        /// <summary>
        /// Weight that shifts correlations towards 1 in the calm regime. The default of 0 is assumed, not calibrated.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> CalmStress { get; init; } = new(0);

        /// <summary>
        /// Weight that shifts correlations towards 1 in the elevated regime. The default of 0 is assumed, not
        /// calibrated.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> ElevatedStress { get; init; } = new(0);

        /// <summary>
        /// Weight that shifts correlations towards 1 in the turbulent regime. The default of 0.17 raises a correlation
        /// of 0.84 to 0.865, as on the worst days of BTC.
        /// </summary>
        [Sourced("BTC and ETH, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 1)] public Quantity<Fraction> TurbulentStress { get; init; } = new(0.17);
    }

    /// <summary>Regime in this tick: 0 for calm, 1 for elevated and 2 for turbulent.</summary>
    [Bounds(0, 2)] public Lane<Number> State { get; } = Lane.Output<Number>();

    /// <summary>
    /// True in the turbulent regime. Its mean is the share of time spent in that regime.
    /// </summary>
    [DisplayName("share of time in the turbulent regime")]
    public FlagLane IsTurbulent { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        var fastestExit = Math.Max(_rates[1] + _rates[2], Math.Max(_rates[3] + _rates[5], _rates[6] + _rates[7]));
        yield return new TickLimit(
            Math.Max(0.5 * Tick.SecondsPerYear / fastestExit, blockSeconds), "the regime changes only between ticks");
    }

    protected override void Start(in Tick tick, int i)
    {
        Prepare(tick);
        MarketPrice.Start(i, _risk);
        var uniform = p.IsShared ? tick.SharedUniform(SharedStart, i) : tick.Uniform(StartDraw, i);
        var drawn = DrawRegime(uniform, _stationary[0], _stationary[0] + _stationary[1]);
        SetRegime(i, p.InitialRegime == InitialRegime.Stationary ? drawn : p.InitialRegime - InitialRegime.Calm);
    }

    protected override void BeginTick(in Tick tick)
    {
        Prepare(tick);
        MarketPrice.Begin(tick, _risk);
    }

    protected override void Step(in Tick tick, int i)
    {
        // Row s of the 3 x 3 transition matrix starts at index 3 * s.
        var matrix = _transition;
        var toCalm = ByRegime(i, matrix[0], matrix[3], matrix[6]);
        var toCalmOrElevated = ByRegime(i, matrix[0] + matrix[1], matrix[3] + matrix[4], matrix[6] + matrix[7]);
        var uniform = p.IsShared ? tick.SharedUniform(SharedState, i) : tick.Uniform(StateDraw, i);
        SetRegime(i, DrawRegime(uniform, toCalm, toCalmOrElevated));

        var regimeStress = ByRegime(i, p.CalmStress, p.ElevatedStress, p.TurbulentStress);
        var stress = 1 - (1 - Vec.Clamp(MarketPrice.CorrelationStress[i], 0, 1)) * (1 - regimeStress);
        var (logPrice, multiple, normal) = MarketPrice.BeginStep(tick, i, stress);
        var volatility = ByRegime(i, p.CalmVolatility, p.ElevatedVolatility, p.TurbulentVolatility);
        var intensity = ByRegime(i, p.CalmJumpIntensity, p.ElevatedJumpIntensity, p.TurbulentJumpIntensity);
        var deviation = multiple * (volatility * _sqrtYears);
        var meanJumps = multiple * multiple * (intensity * _years);
        var jumpCount = (meanJumps > 0).Any ? NormalJumps.DrawSharedCount(tick, i, meanJumps) : 0;
        var logReturn = _jumps.LogReturn(deviation, jumpCount, normal);
        var jump = _jumps.JumpPart(deviation, jumpCount, logReturn);
        var motion = new PriceMotion(multiple * multiple * (volatility * volatility), jump);
        logPrice += logReturn;
        MarketPrice.Publish(tick, i, logPrice - 0.5 * deviation * deviation - meanJumps * _growth, normal, motion);
    }

    /// <summary>
    /// Returns the regime for a uniform variate: calm up to the first cumulative probability, elevated up to the
    /// second, and turbulent above it.
    /// </summary>
    private static Vec DrawRegime(Vec uniform, Vec first, Vec second) =>
        (uniform > first).ToIndicator() + (uniform > second).ToIndicator();

    private void SetRegime(int i, Vec regime)
    {
        State[i] = regime;
        IsTurbulent[i] = State[i] >= 1.5;
        MarketPrice.LiquidityScale[i] = ByRegime(i, p.CalmLiquidity, p.ElevatedLiquidity, p.TurbulentLiquidity);
        MarketPrice.DemandScale[i] = ByRegime(i, p.CalmDemand, p.ElevatedDemand, p.TurbulentDemand);
        var volatility = ByRegime(i, p.CalmVolatility, p.ElevatedVolatility, p.TurbulentVolatility);
        MarketPrice.CurrentVariance[i] = volatility * volatility
            + ByRegime(i, p.CalmJumpIntensity, p.ElevatedJumpIntensity, p.TurbulentJumpIntensity) * _jumps.Variance
            + MarketPrice.SystemicVariance;
    }

    private Vec ByRegime(int i, Vec calm, Vec elevated, Vec turbulent) =>
        Vec.Select(Vec.Equal(State[i], 0), calm, Vec.Select(Vec.Equal(State[i], 1), elevated, turbulent));

    /// <summary>
    /// Computes the stationary distribution and the transition probabilities, once for each tick length.
    /// </summary>
    private void Prepare(in Tick tick)
    {
        if (_years == tick.Years)
        {
            return;
        }

        _years = tick.Years;
        _sqrtYears = Math.Sqrt(tick.Years);
        _growth = _jumps.Growth;
        MarkovGenerator.Transition(_rates, States, _years, _transition);
        MarkovGenerator.Stationary(_rates, States, _stationary);
        var calm = (double)p.CalmVolatility;
        var elevated = (double)p.ElevatedVolatility;
        var turbulent = (double)p.TurbulentVolatility;
        var variance = Mean(calm * calm, elevated * elevated, turbulent * turbulent)
            + Mean(p.CalmJumpIntensity, p.ElevatedJumpIntensity, p.TurbulentJumpIntensity) * _jumps.Variance;

        // The variance reverts to its mean at roughly the mean rate at which regimes end.
        var exitRate = Mean(_rates[1] + _rates[2], _rates[3] + _rates[5], _rates[6] + _rates[7]);
        _risk = new(variance, InitialVariance: GetInitialVariance(), MeanReversion: exitRate);
    }

    /// <summary>Returns the variance of the initial regime, or null if that regime is drawn.</summary>
    private double? GetInitialVariance() => p.InitialRegime switch
    {
        InitialRegime.Calm => GetVariance(p.CalmVolatility, p.CalmJumpIntensity),
        InitialRegime.Elevated => GetVariance(p.ElevatedVolatility, p.ElevatedJumpIntensity),
        InitialRegime.Turbulent => GetVariance(p.TurbulentVolatility, p.TurbulentJumpIntensity),
        _ => null,
    };

    private double GetVariance(double volatility, double jumpIntensity) =>
        volatility * volatility + jumpIntensity * _jumps.Variance;

    private double Mean(double calm, double elevated, double turbulent) =>
        _stationary[0] * calm + _stationary[1] * elevated + _stationary[2] * turbulent;
}
