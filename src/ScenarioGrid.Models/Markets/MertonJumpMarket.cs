using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Reference price of one asset: diffusion with jumps of its own and jumps shared by all markets.</summary>
/// <remarks>
/// <para>Per path, over a tick of D years; v, Z, the systemic jumps and the feedback are those of every market:</para>
/// <code>
/// N  ~ Poisson(lambda v^2 D)                        by one uniform that all markets share
/// J  = N m + sqrt(N) d Z'                           Z' has the correlation of the markets
/// x += mu D - v^2 (sigma^2/2 + lambda k) D + v sigma sqrt(D) Z + J,   k = exp(m + d^2/2) - 1
/// </code>
/// <para>Source: R. C. Merton, "Option pricing when underlying stock returns are discontinuous", Journal of Financial
/// Economics 3 (1976).
/// Defaults: maximum likelihood on daily ETH/USD closes 2020-01 to 2023-06, so a default jump is what the market makes
/// of bad news in a day. The same on hourly closes, for shorter horizons: volatility 0.4017, intensity 3566, mean
/// -0.000314, deviation 0.01314.</para>
/// </remarks>
[Component("merton-jump-market", Family.Markets)]
public sealed class MertonJumpMarket(MertonJumpMarket.Parameters p) : Market(new(p.Market))
{
    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpVolatility);
    private readonly OwnRisk _own = RiskOf(p, new(p.JumpMean, p.JumpVolatility));

    private double _deviation, _count;

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Volatility of the diffusion alone. Default: ETH 2020-2023, daily fit; a fit without jumps gives
        /// 0.93.</summary>
        [Bounds(0, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.69);

        /// <summary>Expected own jumps per year; 0 leaves geometric Brownian motion. Default: ETH 2020-2023, daily
        /// fit.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(46.4);

        /// <summary>Mean of the log of an own jump. Default: ETH 2020-2023, daily fit.</summary>
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.00556);

        /// <summary>Standard deviation of the log of an own jump. Default: ETH 2020-2023, daily fit.</summary>
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.0975);
    }

    protected override void Start(in Tick tick, int i) => MarketPrice.Start(i, _own);

    protected override void Begin(in Tick tick)
    {
        MarketPrice.Begin(tick, _own);
        (_deviation, _count) = (p.Volatility * Math.Sqrt(tick.Years), p.JumpIntensity * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var (x, v, z) = MarketPrice.Before(tick, i);
        var n = _count > 0 ? NormalJumps.Together(tick, i, _count * v * v) : 0;
        MarketPrice.Publish(tick, i, x + _jumps.Return(v * _deviation, n, z), z);
    }

    private static OwnRisk RiskOf(Parameters p, NormalJumps jumps) => new(
        p.Volatility * p.Volatility + p.JumpIntensity * jumps.Variance,
        p.Volatility * p.Volatility / 2 + p.JumpIntensity * jumps.Growth);
}
