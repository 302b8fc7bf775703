using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Markets.Parts;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset in the Bates model, which combines stochastic variance with asset-specific jumps.
/// </summary>
/// <remarks>
/// <para>
/// x is the log price, V is its variance, and v is the volatility multiplier of shocks. The parameter leverage is the
/// correlation of the Brownian motions W1 and W2. Jumps arrive at the rate jumpIntensity * v^2, and their log sizes are
/// normal. k is the mean relative change of the price in one jump. Systemic jumps and price impact are added as in
/// every market.
/// </para>
/// <code>
/// dx = drift * dt - v^2 * (V / 2 + jumpIntensity * k) * dt + v * sqrt(V) * dW1 + jumps
/// dV = meanReversion * (varianceMean - V) * dt + volatilityOfVariance * sqrt(V) * dW2
/// k  = exp(jumpMean + jumpVolatility^2 / 2) - 1
/// </code>
/// <para>
/// The diffusion is the same as in <see cref="HestonMarket"/>, and the jumps are the same as in
/// <see cref="MertonJumpMarket"/>.
/// </para>
/// <para>Source: D. S. Bates, "Jumps and stochastic volatility", Review of Financial Studies 9 (1996), equation 1.
/// The defaults are for ETH and are assumed, not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: bates-market, spot: 2000 USD, varianceMean: 0.7 /yr,
///     jumpIntensity: 6 /yr}
/// </code></example>
[Component("bates-market", Family.Markets)]
[MainParameters(
    "spot", "varianceMean", "jumpIntensity", "initialVariance", "meanReversion", "volatilityOfVariance", "leverage",
    "jumpMean", "jumpVolatility", "drift")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class BatesMarket(BatesMarket.Parameters p) : Market(new(p.Market, factors: 2)), IHasPriceProcess
{
    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Parameters of the stochastic variance.</summary>
        public VarianceParameters Variance { get; init; } = new();

        /// <summary>Expected number of asset-specific jumps per year.</summary>
        [DisplayName("jump frequency")]
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(6);

        /// <summary>Mean log size of an asset-specific jump.</summary>
        [DisplayName("mean jump size")]
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.05);

        /// <summary>Standard deviation of the log size of an asset-specific jump.</summary>
        [DisplayName("spread of jump sizes")]
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.08);
    }

    /// <summary>The stochastic variance process, which drives the price.</summary>
    public StochasticVariance StochasticVariance { get; } =
        new(p.Variance, p.JumpIntensity, new(p.JumpMean, p.JumpVolatility));

    PriceProcess IHasPriceProcess.Process => StochasticVariance.Process;

    protected override void Start(in Tick tick, int i) => StochasticVariance.Start(i, MarketPrice);

    protected override void BeginTick(in Tick tick) => StochasticVariance.Begin(tick, MarketPrice);

    protected override void Step(in Tick tick, int i) => StochasticVariance.Step(tick, i, MarketPrice);
}
