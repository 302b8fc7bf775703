using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class GbmMarketTests
{
    private const double Day = 86_400;

    [Fact]
    public void The_price_is_log_normal()
    {
        var p =
            new GbmMarket.Parameters { Market = new() { Spot = new(100), Drift = new(0.4) }, Volatility = new(0.9) };
        var (market, _) = MarketRig.Run(new GbmMarket(p), ticks: 4, paths: 60_000, Day / 4);

        MarketRig.AssertCumulants(market, 100, [(0.4 - 0.405) / 365, 0.81 / 365, 0, 0]);
    }

    [Fact]
    public void Prices_are_bit_identical_to_the_Merton_market_without_jumps()
    {
        var gbmParameters = new GbmMarket.Parameters
        {
            Volatility = new(0.8),
            Market = new() { SystemicIntensity = new(200), Feedback = new(0.5), DailyVolume = new(1e9) },
        };
        var gbm = new GbmMarket(gbmParameters);
        var merton = new MertonJumpMarket(
            new() { Volatility = new(0.8), JumpIntensity = new(0), Market = gbmParameters.Market });
        MarketRig.Run(gbm, ticks: 50, paths: 16, seconds: 600, (m, h) => h.Set(m.MarketPrice.NetFlow, 1e6)
            .Set(m.MarketPrice.CorrelationStress, 0.3));
        MarketRig.Run(merton, ticks: 50, paths: 16, seconds: 600, (m, h) => h.Set(m.MarketPrice.NetFlow, 1e6)
            .Set(m.MarketPrice.CorrelationStress, 0.3));

        Assert.Equal(merton.MarketPrice.Price.Span.ToArray(), gbm.MarketPrice.Price.Span.ToArray());
        Assert.Distinct(gbm.MarketPrice.Price.Span.ToArray());
        Assert.Equal(merton.MarketPrice.Volatility.Span.ToArray(), gbm.MarketPrice.Volatility.Span.ToArray());
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var (market, _) = MarketRig.Run(new GbmMarket(new()), ticks: 50, paths: 4, seconds: 3600);

        Assert.Equal(Pinned, market.MarketPrice.Price.Span[..4].ToArray());
    }

    private static readonly double[] Pinned =
        [1973.050866210096, 2049.9599809318056, 1826.1111041145407, 2239.7741734179885];
}
