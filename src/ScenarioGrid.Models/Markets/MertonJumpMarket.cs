using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset in Merton's jump-diffusion model, with asset-specific jumps and systemic jumps that all
/// markets share.
/// </summary>
/// <remarks>
/// <para>
/// The log price x changes as follows in a tick of D years. v is the volatility multiplier of shocks. Z and Z' are
/// standard normal draws, both correlated across markets. The number N of jumps is drawn from a uniform variate that
/// all markets share, and J is their sum. k is the mean relative change of the price in one jump. Systemic jumps and
/// price impact are added as in every market.
/// </para>
/// <code>
/// N  ~ Poisson(jumpIntensity * v^2 * D)
/// J  = N * jumpMean + sqrt(N) * jumpVolatility * Z'
/// k  = exp(jumpMean + jumpVolatility^2 / 2) - 1
/// x += drift * D - v^2 * (volatility^2 / 2 + jumpIntensity * k) * D
/// x += v * volatility * sqrt(D) * Z + J
/// </code>
/// <para>Source: R. C. Merton, "Option pricing when underlying stock returns are discontinuous", Journal of Financial
/// Economics 3 (1976).
/// The defaults are maximum likelihood estimates from daily ETH/USD closes, 2020-01 to 2023-06, so a default jump
/// represents a whole day's reaction to news. For shorter horizons, the fit to hourly closes gives a volatility of
/// 0.4017, an intensity of 3566, a jump mean of -0.000314 and a jump standard deviation of 0.01314.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 69 %/yr,
///     jumpIntensity: 46 /yr}
/// </code></example>
[Component("merton-jump-market", Family.Markets)]
[MainParameters(
    "spot", "volatility", "jumpIntensity", "jumpMean", "jumpVolatility", "drift", "systemicIntensity", "assetClass",
    "impactDepth", "feedback")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class MertonJumpMarket(MertonJumpMarket.Parameters p) : Market(new(p.Market)), IHasPriceProcess
{
    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpVolatility);
    private readonly ProcessRisk _risk = ComputeRisk(p, new(p.JumpMean, p.JumpVolatility));

    private double _deviation;
    private double _jumpsPerTick;

    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>
        /// Annualised volatility of the diffusion, excluding jumps. The default is fitted to daily ETH returns,
        /// 2020-2023. A fit without jumps gives 0.93.
        /// </summary>
        [Sourced("ETH/USD, daily, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.69);

        /// <summary>
        /// Expected number of asset-specific jumps per year. A value of 0 gives geometric Brownian motion. The default
        /// is fitted to daily ETH returns, 2020-2023.
        /// </summary>
        [DisplayName("jump frequency")]
        [Sourced("ETH/USD, daily, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(46.4);

        /// <summary>
        /// Mean log size of an asset-specific jump. The default is fitted to daily ETH returns, 2020-2023.
        /// </summary>
        [DisplayName("mean jump size")]
        [Sourced("ETH/USD, daily, 2020 to 2023", IsEstimate = true)]
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.00556);

        /// <summary>
        /// Standard deviation of the log size of an asset-specific jump. The default is fitted to daily ETH returns,
        /// 2020-2023.
        /// </summary>
        [DisplayName("spread of jump sizes")]
        [Sourced("ETH/USD, daily, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.0975);
    }

    PriceProcess IHasPriceProcess.Process =>
        PriceProcess.WithConstantVolatility(p.Volatility, p.JumpIntensity, _jumps);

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
        var logReturn = _jumps.LogReturn(multiple * _deviation, jumpCount, normal);
        var jump = _jumps.JumpPart(multiple * _deviation, jumpCount, logReturn);
        var motion = new PriceMotion(multiple * multiple * (p.Volatility * p.Volatility), jump);
        MarketPrice.Publish(tick, i, logPrice + logReturn, normal, motion);
    }

    private static ProcessRisk ComputeRisk(Parameters p, NormalJumps jumps) => new(
        p.Volatility * p.Volatility + p.JumpIntensity * jumps.Variance,
        p.Volatility * p.Volatility / 2 + p.JumpIntensity * jumps.Growth);
}
