using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Tests.Kernel.MarketData;

public class PriceSeriesTests
{
    [Fact]
    public void An_invalid_series_is_rejected()
    {
        Assert.Throws<ArgumentException>(() => new PriceSeries(60, returns: [0.1], highs: [0.05], lows: [0]));
        Assert.Throws<ArgumentException>(() => new PriceSeries(60, returns: [-0.1], highs: [0], lows: [-0.05]));
        Assert.Throws<ArgumentException>(() => new PriceSeries(60, returns: [], highs: null, lows: null));
        Assert.Throws<ArgumentException>(() => new PriceSeries(60, returns: [0.1], highs: [0.2], lows: null));
    }

    [Fact]
    public void LogGrowth_is_the_log_of_the_mean_price_ratio()
    {
        var series = new PriceSeries(barSeconds: 60, [Math.Log(1.2), Math.Log(0.8)], highs: null, lows: null);
        Assert.Equal(0, series.LogGrowth(1), 1e-15);

        // A scale of 2 squares the price ratios 1.2 and 0.8.
        Assert.Equal(Math.Log((1.44 + 0.64) / 2), series.LogGrowth(2), 1e-15);
        Assert.Equal(0, series.LogGrowth(0));
    }
}
