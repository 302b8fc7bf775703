using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets.Parts;

public class RecordedBarsTests
{
    private static readonly PriceSeries Bars = new(3600, [0.01, -0.2], [0.02, 0.01], [-0.01, -0.25]);

    [Fact]
    public void A_series_of_closes_is_interpolated_by_a_Brownian_bridge()
    {
        var closes = new PriceSeries(3600, [0.02, -0.02, 0.02, -0.02], null, null);
        var market = new ReplayMarket(new()) { Series = closes };
        var run = new Harness(market, paths: 20_000, seconds: 900, 16).Start();
        run.Step(2, tick => BarRuns.Draw(market, run));
        var logs = market.MarketPrice.Price.Span.ToArray().Select(x => Math.Log(x / 2000)).ToArray();
        var mean = logs.Average();
        var variance = logs.Average(x => (x - mean) * (x - mean));

        // Halfway through a bridge, the mean is half of the return and the variance is a quarter of that of a bar.
        Assert.Equal(0.01, mean, 4 * 0.01 / Math.Sqrt(20_000));
        Assert.Equal(0.0001, variance, 4 * 0.0001 * Math.Sqrt(2.0 / 20_000));
    }

    [Fact]
    public void The_initial_volatility_is_that_of_the_series()
    {
        var market = new ReplayMarket(new()) { Series = Bars };
        new Harness(market, paths: 8, seconds: 3600).Start();
        Assert.Equal(Math.Sqrt(Bars.MeanSquare * 8760), market.MarketPrice.Volatility.Span[0], 1e-12);
    }
}
