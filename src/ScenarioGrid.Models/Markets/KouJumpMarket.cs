using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Pricing;
using ScenarioGrid.Models.Formulas.Probability;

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
[Component("kou-jump-market")]
public sealed class KouJumpMarket(KouJumpMarket.Parameters p) : Market(p, factors: 2)
{
    private const int FirstJump = 1000;
    private const double Least = 1e-300;

    public sealed record Parameters : MarketParameters
    {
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

    protected override double OwnVariance => KouCumulants.Of(
        1, 0, p.Volatility, p.JumpIntensity, p.UpShare, p.UpRate, p.DownRate).Second;

    protected override double OwnGrowth => Squared(p.Volatility) / 2
        + p.JumpIntensity * KouCumulants.Growth(p.UpShare, p.UpRate, p.DownRate);

    public override void Step(in Tick tick) => Walk(tick, new Process(p, Normal, tick.Years));

    private readonly ref struct Process(Parameters p, Lane normals, double dt) : IPriceProcess
    {
        private readonly Vec _scale = p.Volatility * Math.Sqrt(dt);
        private readonly double _count = p.JumpIntensity * dt;
        private readonly double _downShare = 1 - p.UpShare;
        private readonly double _up = -1 / p.UpRate, _down = 1 / p.DownRate;
        private readonly Lane _normals = normals;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vec Move(in Tick tick, int i, Vec x, Vec multiple, Vec normal)
        {
            var moved = x + multiple * _scale * normal;
            var n = _count > 0 ? NormalJumps.Together(tick, i, _count * multiple * multiple) : 0;
            return (n > 0).None ? moved : moved + Sum(tick, i, n);
        }

        /// <summary>The first jump of a tick has the correlation of the markets; others are drawn by
        /// themselves.</summary>
        private Vec Sum(in Tick tick, int i, Vec n)
        {
            var sum = Vec.Where(n > 0, Size(Gaussian.Cdf(_normals[1, i])));
            for (var jump = 1; (n > jump).Any; jump++)
            {
                sum += Vec.Where(n > jump, Size(tick.Uniform(FirstJump + jump, i)));
            }

            return sum;
        }

        /// <summary>The jump that a share of all jumps is below.</summary>
        private Vec Size(Vec share)
        {
            var isDown = share < _downShare;
            var beyond = Vec.Select(isDown, share / _downShare, (1 - share) / Math.Max(1 - _downShare, Least));
            return Vec.Select(isDown, _down, _up) * LaneMath.Log(Vec.Max(beyond, Least));
        }
    }
}
