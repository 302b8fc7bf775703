using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Reference price of one asset whose variance is random: calm and wild times that last, and falls that come
/// with more volatility.</summary>
/// <remarks>
/// <para>Per path; v, the systemic jumps and the feedback are those of every market:</para>
/// <code>
/// dx = mu dt - v^2 V/2 dt + v sqrt(V) dWx
/// dV = k (theta - V) dt + xi sqrt(V) dWv,   d[Wx, Wv] = rho dt
/// </code>
/// <para>One tick is one step of Andersen's quadratic-exponential scheme with martingale correction
/// (<see cref="QuadraticExponential"/>). Variances of markets have the correlation of the campaign as well, and so
/// returns have rho1 rho2 + sqrt((1 - rho1^2)(1 - rho2^2)) of it: all of it where the leverage is the same.</para>
/// <para>Source: S. L. Heston, "A closed-form solution for options with stochastic volatility", Review of Financial
/// Studies 6 (1993), equations 1 and 4. Defaults: own assumption for ETH.</para>
/// </remarks>
[Component("heston-market", Family.Markets)]
public sealed class HestonMarket(HestonMarket.Parameters p) : Market(new(p.Market, factors: 2))
{
    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>How the variance moves.</summary>
        public VarianceParameters Variance { get; init; } = new();
    }

    /// <summary>The variance, and what it does to the price.</summary>
    public RandomVariance RandomVariance { get; } = new(p.Variance);

    protected override void Start(in Tick tick, int i) => RandomVariance.Start(i, MarketPrice);

    protected override void Begin(in Tick tick) => RandomVariance.Begin(tick, MarketPrice);

    protected override void Step(in Tick tick, int i) => RandomVariance.Step(tick, i, MarketPrice);
}
