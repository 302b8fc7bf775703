using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset in Kou's double-exponential jump-diffusion model. Jump sizes are fat-tailed, by default
/// more so downwards than upwards.
/// </summary>
/// <remarks>
/// <para>
/// The log price x changes as follows in a tick of D years. v is the volatility multiplier of shocks, and Z is a
/// standard normal draw. Each of the N jumps is upward with probability upShare. Its log size is exponential with the
/// rate upRate or downRate. k is the mean relative change of the price in one jump. Systemic jumps and price impact are
/// added as in every market.
/// </para>
/// <code>
/// N  ~ Poisson(jumpIntensity * v^2 * D)
/// k  = upShare * upRate / (upRate - 1) + (1 - upShare) * downRate / (downRate + 1) - 1
/// x += drift * D - v^2 * (volatility^2 / 2 + jumpIntensity * k) * D
/// x += v * volatility * sqrt(D) * Z + sum of the N jumps
/// </code>
/// <para>
/// The step is exact for any tick length. Each jump is drawn separately. The size of a tick's first jump comes from a
/// second normal draw that is correlated with other markets, and further jumps are independent. A jump of -0.69 halves
/// the price. With the default downRate of 15, one downward jump in 30,000 is that large. With a downRate of 5, one in
/// 32 is.
/// </para>
/// <para>Source: S. G. Kou, "A jump-diffusion model for option pricing", Management Science 48 (2002), equations 1 and
/// 2. The defaults are assumed, not calibrated, but are close to a fit of normal jumps to daily ETH returns,
/// 2020-2023.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: kou-jump-market, spot: 2000 USD, volatility: 70 %/yr,
///     jumpIntensity: 15 /yr}
/// </code></example>
[Component("kou-jump-market", Family.Markets)]
[MainParameters(
    "spot", "volatility", "jumpIntensity", "upShare", "upRate", "downRate", "drift", "assetClass", "impactDepth",
    "feedback")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class KouJumpMarket(KouJumpMarket.Parameters p) : Market(new(p.Market, factors: 2))
{
    private const int JumpStreams = 1000;
    private const double Tiny = 1e-300;

    private readonly ProcessRisk _risk = ComputeRisk(p);

    private double _deviation;
    private double _jumpsPerTick;

    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Annualised volatility of the diffusion, excluding jumps.</summary>
        [Bounds(0, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.70);

        /// <summary>
        /// Expected number of asset-specific jumps per year. A value of 0 gives geometric Brownian motion.
        /// </summary>
        [DisplayName("jump frequency")]
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(15);

        /// <summary>Probability that a jump is upward.</summary>
        [DisplayName("share of upward jumps")]
        [Bounds(0, 1)] public Quantity<Fraction> UpShare { get; init; } = new(0.40);

        /// <summary>
        /// Reciprocal of the mean log size of an upward jump. It must be above 1 for the expected price to be finite.
        /// </summary>
        [DisplayName("inverse size of upward jumps")]
        [Bounds(1.1, 10_000)] public Quantity<Number> UpRate { get; init; } = new(20);

        /// <summary>
        /// Reciprocal of the mean log size of a downward jump. A value of 15 gives a mean fall of 6.7 % in the log
        /// price.
        /// </summary>
        [DisplayName("inverse size of downward jumps")]
        [Bounds(0.5, 10_000)] public Quantity<Number> DownRate { get; init; } = new(15);
    }

    protected override void Start(in Tick tick, int i) => MarketPrice.Start(i, _risk);

    protected override void BeginTick(in Tick tick)
    {
        MarketPrice.Begin(tick, _risk);
        _deviation = p.Volatility * Math.Sqrt(tick.Years);
        _jumpsPerTick = p.JumpIntensity * tick.Years;
    }

    protected override void Step(in Tick tick, int i)
    {
        var (logPrice, multiple, normal) = MarketPrice.BeginStep(tick, i);
        var jumpCount = _jumpsPerTick > 0
            ? NormalJumps.DrawSharedCount(tick, i, _jumpsPerTick * multiple * multiple)
            : 0;
        Vec jumps = 0;
        for (var jump = 0; (jumpCount > jump).Any; jump++)
        {
            var probability = jump == 0 ? Gaussian.Cdf(MarketPrice.Normal[1, i]) : tick.Uniform(JumpStreams + jump, i);
            jumps += Vec.Where(jumpCount > jump, JumpQuantile(probability));
        }

        var motion = new PriceMotion(multiple * multiple * (p.Volatility * p.Volatility), jumps);
        MarketPrice.Publish(tick, i, logPrice + multiple * _deviation * normal + jumps, normal, motion);
    }

    /// <summary>Returns the quantile of the log jump size for a probability.</summary>
    private Vec JumpQuantile(Vec probability)
    {
        var downShare = 1 - p.UpShare;
        var isDown = probability < downShare;
        var upTail = (1 - probability) / Math.Max(1 - downShare, Tiny);
        var tail = Vec.Select(isDown, probability / downShare, upTail);
        return Vec.Select(isDown, 1 / p.DownRate, -1 / p.UpRate) * LaneMath.Log(Vec.Max(tail, Tiny));
    }

    private static ProcessRisk ComputeRisk(Parameters p)
    {
        var downShare = 1 - p.UpShare;
        var meanUp = 1 / p.UpRate;
        var meanDown = 1 / p.DownRate;
        var diffusion = p.Volatility * p.Volatility;
        var jumpVariance = 2 * p.JumpIntensity * (p.UpShare * meanUp * meanUp + downShare * meanDown * meanDown);
        var jumpGrowth = p.JumpIntensity * (p.UpShare / (p.UpRate - 1) - downShare / (p.DownRate + 1));
        return new(diffusion + jumpVariance, diffusion / 2 + jumpGrowth);
    }
}
