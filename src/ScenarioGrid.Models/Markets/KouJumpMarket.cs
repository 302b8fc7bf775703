using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Reference price of one asset: diffusion with jumps whose sizes have fat tails, falls fatter than
/// rises.</summary>
/// <remarks>
/// <para>Per path, over a tick of D years; v, Z, the systemic jumps and the feedback are those of every market:</para>
/// <code>
/// N  ~ Poisson(lambda v^2 D)
/// Y  = E / eta1 with probability p, else -E / eta2,   E = -ln U, one uniform a jump
/// x += mu D - v^2 (sigma^2/2 + lambda k) D + v sigma sqrt(D) Z + Y1 + ... + YN
/// k  = p eta1/(eta1 - 1) + q eta2/(eta2 + 1) - 1,     q = 1 - p
/// </code>
/// <para>Exact for any tick: each jump is drawn by itself, which is the sum of two Gamma variables of the binomial
/// split. The first jump of a tick has the correlation of the markets, by a second factor; further ones are the
/// market's own. The price halves by a jump of -0.69, which for the default eta2 of 15 is one fall in 30,000; for eta2
/// of 5 it is one in 32.</para>
/// <para>Source: S. G. Kou, "A jump-diffusion model for option pricing", Management Science 48 (2002), equations 1 and
/// 2. Defaults: own assumption near the daily fit of ETH 2020-2023 by normal jumps.</para>
/// </remarks>
[Component("kou-jump-market", Family.Markets)]
public sealed class KouJumpMarket(KouJumpMarket.Parameters p) : Market(new(p.Market, factors: 2))
{
    private const int FirstJump = 1000;
    private const double Least = 1e-300;

    private readonly OwnRisk _own = RiskOf(p);

    private double _deviation, _count;

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Volatility of the diffusion alone.</summary>
        [Bounds(0, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.70);

        /// <summary>Expected own jumps per year; 0 leaves geometric Brownian motion.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(15);

        /// <summary>Share of the jumps that go up.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> UpShare { get; init; } = new(0.40);

        /// <summary>One over the mean log of a jump up; above 1, or the expected price were infinite.</summary>
        [Bounds(1.1, 10_000)] public Quantity<Number> UpRate { get; init; } = new(20);

        /// <summary>One over the mean log of a jump down: 15 is a mean fall of 6.7 %.</summary>
        [Bounds(0.5, 10_000)] public Quantity<Number> DownRate { get; init; } = new(15);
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
        Vec jumps = 0;
        for (var jump = 0; (n > jump).Any; jump++)
        {
            var share = jump == 0 ? Gaussian.Cdf(MarketPrice.Normal[1, i]) : tick.Uniform(FirstJump + jump, i);
            jumps += Vec.Where(n > jump, Size(share));
        }

        MarketPrice.Publish(tick, i, x + v * _deviation * z + jumps, z);
    }

    /// <summary>The jump that a share of all jumps is below.</summary>
    private Vec Size(Vec share)
    {
        var downShare = 1 - p.UpShare;
        var isDown = share < downShare;
        var beyond = Vec.Select(isDown, share / downShare, (1 - share) / Math.Max(1 - downShare, Least));
        return Vec.Select(isDown, 1 / p.DownRate, -1 / p.UpRate) * LaneMath.Log(Vec.Max(beyond, Least));
    }

    private static OwnRisk RiskOf(Parameters p)
    {
        double q = 1 - p.UpShare, up = 1 / p.UpRate, down = 1 / p.DownRate, diffusion = p.Volatility * p.Volatility;
        return new(diffusion + 2 * p.JumpIntensity * (p.UpShare * up * up + q * down * down),
            diffusion / 2 + p.JumpIntensity * (p.UpShare / (p.UpRate - 1) - q / (p.DownRate + 1)));
    }
}
