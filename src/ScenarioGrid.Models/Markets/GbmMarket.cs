using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset following geometric Brownian motion, a thin-tailed benchmark for the other market
/// models.
/// </summary>
/// <remarks>
/// <para>
/// The log price x changes as follows in a tick of D years. v is the volatility multiplier of shocks, and Z is a
/// standard normal draw. Systemic jumps and price impact are added as in every market.
/// </para>
/// <code>
/// x += drift * D - (v * volatility)^2 * D / 2 + v * volatility * sqrt(D) * Z
/// </code>
/// <para>
/// The step is exact for any tick length. Hourly ETH returns have a tail index of 2.8, so this model, which has no
/// jumps and constant volatility, produces no crises. Compare it with another market model to measure the effect of fat
/// tails.
/// </para>
/// <para>Source: L. Bachelier and M. F. M. Osborne; F. Black and M. Scholes, "The pricing of options and corporate
/// liabilities", Journal of Political Economy 81 (1973), equation 1.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
/// </code></example>
[Component("gbm-market", Family.Markets)]
[MainParameters("spot", "volatility", "drift", "assetClass", "impactDepth", "feedback", "systemicIntensity")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class GbmMarket(GbmMarket.Parameters p) : Market(new(p.Market)), IHasPriceProcess
{
    private readonly ProcessRisk _risk = new(p.Volatility * p.Volatility, p.Volatility * p.Volatility / 2);

    private double _deviation;

    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>
        /// Annualised volatility of the price. The default is estimated from hourly ETH/USD closes, 2020-01 to 2023-06.
        /// </summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.93);
    }

    PriceProcess IHasPriceProcess.Process => PriceProcess.WithConstantVolatility(p.Volatility);

    protected override void Start(in Tick tick, int i) => MarketPrice.Start(i, _risk);

    protected override void BeginTick(in Tick tick)
    {
        MarketPrice.Begin(tick, _risk);
        _deviation = p.Volatility * Math.Sqrt(tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var (logPrice, multiple, normal) = MarketPrice.BeginStep(tick, i);
        MarketPrice.Publish(tick, i, logPrice + multiple * _deviation * normal, normal);
    }
}
