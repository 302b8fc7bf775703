using ScenarioGrid.Models.Markets;
using static ScenarioGrid.Models.Tests.Markets.MertonJumpMarketTests;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

/// <summary>Tests of the stress inputs of a market.</summary>
public class MarketPriceTests
{
    [Fact]
    public void A_shift_moves_the_price_and_is_fully_reversed_when_it_ends()
    {
        var (market, harness) = Run(WithJumps, ticks: 3, paths: 8, seconds: 3600);
        var (plain, _) = Run(WithJumps, ticks: 5, paths: 8, seconds: 3600);

        harness.Set(market.MarketPrice.LogShift, -Math.Log(2))
            .Step(1, t => Draw(market.MarketPrice.Normal, harness, t));
        var (during, _) = Run(WithJumps, ticks: 4, paths: 8, seconds: 3600);
        for (var path = 0; path < 8; path++)
        {
            Assert.Equal(during.MarketPrice.Price.Span[path] / 2, market.MarketPrice.Price.Span[path], 1e-12 * 100);
            Assert.True(market.MarketPrice.Drawdown.Span[path]
                >= 0.5 * (1 - during.MarketPrice.Price.Span[path] / during.MarketPrice.Peak.Span[path]));
        }

        harness.Set(market.MarketPrice.LogShift, 0).Step(1, t => Draw(market.MarketPrice.Normal, harness, t));
        Assert.Equal(plain.MarketPrice.Price.Span.ToArray(), market.MarketPrice.Price.Span.ToArray());
        Assert.True(market.MarketPrice.Drawdown.Span[0] < 0.5);
    }

    [Fact]
    public void The_volatility_multiplier_scales_the_total_variance_including_jumps()
    {
        var p = WithJumps with { Market = WithJumps.Market with { SystemicIntensity = new(10) } };
        var market = new MertonJumpMarket(p);
        var harness =
            new Harness(market, paths: 100_000, seconds: Day).Start().Set(market.MarketPrice.VolatilityMultiple, 3);
        harness.Step(1, t => Draw(market.MarketPrice.Normal, harness, t));

        var own = MertonCumulants.Compute(
            years: 9.0 / 365, drift: 0, volatility: 0.7, intensity: 12, mean: -0.03, deviation: 0.07);
        var systemic = MertonCumulants.Compute(
            years: 9.0 / 365, drift: 0, volatility: 0, intensity: 10, mean: -0.05, deviation: 0.08);
        AssertCumulants(market, [own.First + systemic.First, own.Second + systemic.Second, own.Third + systemic.Third,
            own.Fourth + systemic.Fourth]);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.3, 0.3)]
    [InlineData(1, 1)]
    [InlineData(1.4, 1)]
    public void The_correlation_stress_sets_the_correlation_of_independent_markets(double stress, double expected)
    {
        var a = Pair(1);
        var b = Pair(2);

        double[] products = [.. a.Zip(b, (x, y) => x * y / (0.36 / 365))];
        if (stress >= 1)
        {
            Assert.Equal(a, b);
        }

        AssertMean(expected, products);

        double[] Pair(int stream)
        {
            var market = new MertonJumpMarket(Constant with { Volatility = new(0.6) });
            var harness = new Harness(market, paths: 40_000, seconds: Day).Start()
                .Set(market.MarketPrice.CorrelationStress, stress);
            harness.Step(1, t => Draw(market.MarketPrice.Normal, harness, t, stream));
            return [.. market.MarketPrice.Price.Span.ToArray().Select(x => Math.Log(x / 100) + 0.18 / 365)];
        }
    }
}
