using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Kernel.MarketData;

public class RecordedSeriesTests
{
    [Fact]
    public void Every_built_in_series_ends_within_the_range_of_the_historical_final_prices() =>
        Assert.All(RecordedSeries.Names, name =>
        {
            var series = RecordedSeries.Find(name)!;
            Assert.InRange(
                Math.Exp(Enumerable.Range(0, series.Count).Sum(b => series[b].Return)), 0.55, 1.12);
        });

    [Fact]
    public void A_replay_of_Black_Thursday_touches_its_historical_low()
    {
        var market = new ReplayMarket(new());
        var run = new Harness(market, 64, 600, 288).Start();
        var low = 1.0;
        run.Step(288, tick =>
        {
            BarRuns.Draw(market, run);
            low = Math.Min(low, market.MarketPrice.Price.Span[0] / 2000);
        });
        Assert.Equal(0.4767, low, 1e-9);
        Assert.Equal(0.7242, market.MarketPrice.Price.Span[0] / 2000, 1e-9);
    }

    [Fact]
    public void An_unknown_name_returns_null() => Assert.Null(RecordedSeries.Find("ftx-2023"));
}
