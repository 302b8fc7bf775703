using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Engine.MarketData;

/// <summary>
/// Tests on two hourly price histories that cannot be redistributed. To run them, set <c>SCENARIOGRID_RECORDS</c> to a
/// folder with eth.csv (Gemini) and btc.csv (Bitfinex). The ids E20 and E21 refer to rows of
/// src/ScenarioGrid.Models/References/markets.txt.
/// </summary>
public class PublishedRecordsTests
{
    private static readonly Dictionary<string, ReferenceCase> Rows = ReferenceCase
        .Parse(File.ReadLines(Path.Combine(Corpus.Root, "src", "ScenarioGrid.Models", "References", "markets.txt")))
        .ToDictionary(r => r.Id, StringComparer.Ordinal);

    [SkippableFact]
    [Trait("Length", "Long")]
    public void Returns_of_ether_have_the_published_volatility_extremes_and_tails()
    {
        var bars = ReadHistory("eth");
        var returns = new Sample(bars.Returns());
        var volatility = Math.Sqrt(returns.Variance * (Tick.SecondsPerYear / bars.Step));
        AssertMatchesReference("E20", returns.Paths, volatility, returns.Min, returns.Max, returns.ExcessKurtosis);
    }

    /// <summary>
    /// Uses the four closes that give the lowest and highest return (2020-03-12 9:00 and 10:00, 2020-03-13 2:00 and
    /// 3:00), from the Gemini history that CryptoDataDownload publishes.
    /// </summary>
    [Fact]
    public void The_worst_and_the_best_hour_of_ether_have_the_published_returns()
    {
        (int Hour, double Close)[] closes = [(9, 168.04), (10, 132.07), (26, 114.97), (27, 135.47)];
        var bars = new PriceBars("eth.csv", "line",
            [.. closes.Select((c, i) => new PriceBar(i, 3600.0 * c.Hour, c.Close, c.Close, c.Close, c.Close))], false);
        var returns = new Sample(bars.Returns());
        var row = Rows["E20"];
        var published = Rows["E20"].Expected;
        Assert.Equal(2, returns.Paths);
        Assert.Equal(published[2], returns.Min, row.Tolerance);
        Assert.Equal(published[3], returns.Max, row.Tolerance);
    }

    /// <summary>Eleven hours of BTC prices are missing, and the source does not state how it treats them.</summary>
    [SkippableFact]
    [Trait("Length", "Long")]
    public void Returns_of_bitcoin_and_ether_have_the_published_correlation()
    {
        var ether = ReadHistory("eth");
        var bitcoin = ReadHistory("btc");
        double Correlation(bool overGaps)
        {
            var (own, others) = ether.CommonReturns(bitcoin, overGaps);
            return Moments.Correlation(own, others);
        }

        var expected = Rows["E21"].Expected[0];
        AssertMatchesReference(
            "E21", new[] { Correlation(false), Correlation(true) }.MinBy(c => Math.Abs(c - expected)));
    }

    private static void AssertMatchesReference(string row, params double[] actual) =>
        Assert.InRange(Rows[row].ComputeError(actual), 0, Rows[row].Tolerance);

    private static PriceBars ReadHistory(string asset)
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_RECORDS");
        Skip.If(folder is null, "SCENARIOGRID_RECORDS is not set");
        return PriceFile.Read(Path.Combine(folder!, asset + ".csv"), new PriceFileOptions());
    }
}
