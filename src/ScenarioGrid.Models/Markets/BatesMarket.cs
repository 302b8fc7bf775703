using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Reference price of one asset with random variance and jumps of its own.</summary>
/// <remarks>
/// <para>Per path; v, the systemic jumps and the feedback are those of every market:</para>
/// <code>
/// dx = mu dt - v^2 (V/2 + lambda k) dt + v sqrt(V) dWx + J dN,   N ~ Poisson(lambda v^2 D) a tick, J ~ N(m, d^2)
/// dV = k (theta - V) dt + xi sqrt(V) dWv,   d[Wx, Wv] = rho dt
/// k  = exp(m + d^2/2) - 1   in the first line
/// </code>
/// <para>The diffusion is that of <see cref="HestonMarket"/>, the jumps are those of
/// <see cref="MertonJumpMarket"/>.</para>
/// <para>Source: D. S. Bates, "Jumps and stochastic volatility", Review of Financial Studies 9 (1996), equation 1.
/// Defaults: own assumption for ETH.</para>
/// </remarks>
[Component("bates-market", Family.Markets)]
public sealed class BatesMarket(BatesMarket.Parameters p) : Market(new(p.Market, factors: 2))
{
    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>How the variance moves.</summary>
        public VarianceParameters Variance { get; init; } = new();

        /// <summary>Expected own jumps per year.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(6);

        /// <summary>Mean of the log of an own jump.</summary>
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.05);

        /// <summary>Standard deviation of the log of an own jump.</summary>
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.08);
    }

    /// <summary>The variance, and what it does to the price.</summary>
    public RandomVariance RandomVariance { get; } =
        new(p.Variance, p.JumpIntensity, new(p.JumpMean, p.JumpVolatility));

    protected override void Start(in Tick tick, int i) => RandomVariance.Start(i, MarketPrice);

    protected override void Begin(in Tick tick) => RandomVariance.Begin(tick, MarketPrice);

    protected override void Step(in Tick tick, int i) => RandomVariance.Step(tick, i, MarketPrice);
}
