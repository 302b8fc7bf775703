using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Reference price of one asset by geometric Brownian motion: thin tails, to compare with.</summary>
/// <remarks>
/// <para>Per path, over a tick of D years; v, Z, the systemic jumps and the feedback are those of every market:</para>
/// <code>
/// x += mu D - v^2 sigma^2 D / 2 + v sigma sqrt(D) Z,   price = spot exp(x + logShift)
/// </code>
/// <para>Exact for any tick. Hourly returns of ETH have a tail index of 2.8, so without jumps or changing volatility
/// this market knows no crisis: use it to see what the tail is worth.</para>
/// <para>Source: L. Bachelier and M. F. M. Osborne; F. Black and M. Scholes, "The pricing of options and corporate
/// liabilities", Journal of Political Economy 81 (1973), equation 1.</para>
/// </remarks>
[Component("gbm-market", Family.Markets)]
public sealed class GbmMarket(GbmMarket.Parameters p) : Market(new(p.Market))
{
    private readonly OwnRisk _own = new(p.Volatility * p.Volatility, p.Volatility * p.Volatility / 2);

    private double _deviation;

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Volatility. Default: hourly ETH/USD closes 2020-01 to 2023-06.</summary>
        [Bounds(0, 10)] public Quantity<Volatility> Volatility { get; init; } = new(0.93);
    }

    protected override void Start(in Tick tick, int i) => MarketPrice.Start(i, _own);

    protected override void Begin(in Tick tick)
    {
        MarketPrice.Begin(tick, _own);
        _deviation = p.Volatility * Math.Sqrt(tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var (x, v, z) = MarketPrice.Before(tick, i);
        MarketPrice.Publish(tick, i, x + v * _deviation * z, z);
    }
}
