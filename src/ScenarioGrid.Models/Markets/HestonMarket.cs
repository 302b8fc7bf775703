using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Markets.Parts;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset in the Heston stochastic volatility model. Calm and turbulent periods persist, and
/// volatility tends to rise when the price falls.
/// </summary>
/// <remarks>
/// <para>
/// x is the log price, V is its variance, and v is the volatility multiplier of shocks. The parameter leverage is the
/// correlation of the Brownian motions W1 and W2. Systemic jumps and price impact are added as in every market.
/// </para>
/// <code>
/// dx = drift * dt - v^2 * V / 2 * dt + v * sqrt(V) * dW1
/// dV = meanReversion * (varianceMean - V) * dt + volatilityOfVariance * sqrt(V) * dW2
/// </code>
/// <para>
/// One tick is one step of Andersen's quadratic-exponential scheme with martingale correction
/// (<see cref="QuadraticExponential"/>). The campaign's correlation between two markets also applies to their
/// variances. For markets with the leverages a and b, the correlation of the returns is therefore the campaign's
/// correlation times a * b + sqrt((1 - a^2) * (1 - b^2)). This factor is 1 if the leverages are equal.
/// </para>
/// <para>Source: S. L. Heston, "A closed-form solution for options with stochastic volatility", Review of Financial
/// Studies 6 (1993), equations 1 and 4. The defaults are for ETH and are assumed, not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: heston-market, spot: 2000 USD, initialVariance: 0.64 /yr,
///     varianceMean: 0.7 /yr}
/// </code></example>
[Component("heston-market", Family.Markets)]
[MainParameters(
    "spot", "initialVariance", "varianceMean", "meanReversion", "volatilityOfVariance", "leverage", "drift",
    "assetClass", "impactDepth", "feedback")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class HestonMarket(HestonMarket.Parameters p) : Market(new(p.Market, factors: 2)), IHasPriceProcess
{
    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Parameters of the stochastic variance.</summary>
        public VarianceParameters Variance { get; init; } = new();
    }

    /// <summary>The stochastic variance process, which drives the price.</summary>
    public StochasticVariance StochasticVariance { get; } = new(p.Variance);

    PriceProcess IHasPriceProcess.Process => StochasticVariance.Process;

    protected override void Start(in Tick tick, int i) => StochasticVariance.Start(i, MarketPrice);

    protected override void BeginTick(in Tick tick) => StochasticVariance.Begin(tick, MarketPrice);

    protected override void Step(in Tick tick, int i) => StochasticVariance.Step(tick, i, MarketPrice);
}
