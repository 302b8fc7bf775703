using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class RecordedSeriesTests
{
    [Fact]
    public void Every_built_in_series_ends_within_the_range_of_the_historical_final_prices() =>
        Assert.All(RecordedSeries.Names, name =>
        {
            var series = RecordedSeries.Find(name)!;
            var finalPriceRatio = Math.Exp(Enumerable.Range(0, series.Count).Sum(bar => series[bar].Return));
            Assert.InRange(finalPriceRatio, 0.55, 1.12);
        });

    [Fact]
    public void A_replay_of_Black_Thursday_touches_its_historical_low()
    {
        const int Ticks = 48 * 6;
        const double InitialPrice = 2000;
        var market = new ReplayMarket(new());
        var run = new Harness(market, paths: 64, seconds: 600, count: Ticks).Start();
        var low = 1.0;
        run.Step(Ticks, tick =>
        {
            BarRuns.Draw(market, run);
            low = Math.Min(low, market.MarketPrice.Price.Span[0] / InitialPrice);
        });

        // The low and the last close that CrisisPaths stores for these 48 hours.
        Assert.Equal(0.4767, low, 1e-9);
        Assert.Equal(0.7242, market.MarketPrice.Price.Span[0] / InitialPrice, 1e-9);
    }

    [Fact]
    public void An_unknown_name_returns_null() => Assert.Null(RecordedSeries.Find("ftx-2023"));
}
