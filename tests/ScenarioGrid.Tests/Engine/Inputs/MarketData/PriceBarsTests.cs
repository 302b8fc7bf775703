using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Inputs.MarketData;

public class PriceBarsTests
{
    /// <summary>Closes whose returns are ln 2, ln 1/2, ln 2 and ln 4, or 1, -1, 1 and 2 in units of ln 2.</summary>
    private static readonly double[] Closes = [100, 200, 100, 200, 800];

    /// <summary>The closes are from Gemini on 12 and 13 March 2020. The returns are in reference case E20.</summary>
    [Theory]
    [InlineData(168.04, 132.07, -0.240869961246)]
    [InlineData(114.97, 135.47, 0.164078988827)]
    public void The_worst_and_the_best_hour_of_ether_have_the_published_returns(
        double before, double after, double expected) =>
        Assert.Equal(expected, Bars("eth.csv", 3600, [before, after, after]).Returns()[0], 1e-9);

    [Fact]
    public void Returns_have_the_population_moments_computed_by_hand()
    {
        // In units of ln 2, the mean is 3/4 and the variance is (1 + 49 + 1 + 25) / 16 / 4 = 19/16. The fourth
        // central moment is (1 + 2401 + 1 + 625) / 256 / 4 = 757/256, so the kurtosis is 757/361.
        var statistics = new Sample(Bars("a.csv", 3600, Closes).Returns());
        var ln2 = Math.Log(2);
        Assert.Equal(4, statistics.Paths);
        Assert.Equal(0.75 * ln2, statistics.Mean, 1e-15);
        Assert.Equal(19.0 / 16 * ln2 * ln2, statistics.Variance, 1e-15);
        Assert.Equal((-ln2, 2 * ln2), (statistics.Min, statistics.Max));
        Assert.Equal(757.0 / 361 - 3, statistics.ExcessKurtosis, 1e-14);
    }

    [Fact]
    public void Return_statistics_match_a_40_digit_reference()
    {
        // Computed with mpmath from the log-returns, using the definitions of numpy (std) and scipy (kurtosis).
        var statistics = new Sample(Bars("a.csv", 3600, Wave(0)).Returns());
        // A year has 8760 hourly bars.
        Assert.Equal(2.127527632623707652, Math.Sqrt(statistics.Variance * 8760), 1e-12);
        Assert.Equal(-0.05826890812397577552, statistics.Min, 1e-15);
        Assert.Equal(0.009950330853168082848, statistics.Max, 1e-15);
        Assert.Equal(2.946591295968037748, statistics.ExcessKurtosis, 1e-11);
    }

    [Fact]
    public void A_return_that_spans_missing_bars_is_omitted()
    {
        var bars = Bars("a.csv", 60, Closes, skip: 2);
        Assert.Equal((5L - 1, 1L), (bars.Rows.Count, bars.MissingBarCount));
        Assert.Equal(2, bars.Returns().Length);
    }

    [Fact]
    public void Correlation_uses_only_the_times_common_to_both_series()
    {
        // Computed with mpmath from the log-returns at common times, using the definition of numpy's corrcoef.
        var first = Bars("a.csv", 3600, Wave(0));
        var second = Bars("b.csv", 3600, Wave(0.7), skip: 20);
        var (own, others) = first.CommonReturns(second, overGaps: false);
        Assert.Equal(37, own.Length);
        Assert.Equal(0.869764028842600058, Moments.Correlation(own, others), 1e-14);

        (own, others) = second.CommonReturns(first, overGaps: true);
        Assert.Equal(38, own.Length);
        Assert.Equal(0.888258874337078897, Moments.Correlation(own, others), 1e-14);
    }

    [Fact]
    public void A_series_has_correlation_1_with_itself_and_minus_1_with_its_inverse()
    {
        var bars = Bars("a.csv", 60, Closes);
        var inverse = Bars("b.csv", 60, [.. Closes.Select(c => 1 / c)]);
        Assert.Equal(1, Moments.Correlation(bars.Returns(), bars.Returns()), 1e-15);
        Assert.Equal(-1, Moments.Correlation(bars.Returns(), inverse.Returns()), 1e-15);
    }

    [Fact]
    public void Series_with_different_bars_or_too_little_overlap_are_rejected()
    {
        var bars = Bars("a.csv", 60, Closes);
        Assert.Equal("b.csv: bars of 120 s, but a.csv has bars of 60 s; use files with bars of one length",
            GetError(bars, Bars("b.csv", 120, Closes)));
        Assert.Equal("b.csv: 1 returns in common with a.csv; a correlation needs at least 2",
            GetError(bars, Bars("b.csv", 60, Closes, start: 180)));
    }


    [Fact]
    public void A_repeated_row_is_dropped_wherever_it_stands_and_one_with_another_price_is_rejected()
    {
        static PriceBar Row(int line, int minute, double close) => new(line, 60 * minute, close, close, close, close);
        List<PriceBar> rows = [Row(1, 2, 102), Row(2, 0, 100), Row(3, 1, 101), Row(4, 2, 102), Row(5, 0, 100)];

        var bars = new PriceBars("a.csv", "line", [.. rows], hasRange: false);
        var error = Assert.Throws<PriceFileException>(
            () => new PriceBars("a.csv", "line", [.. rows, Row(6, 2, 103)], hasRange: false));

        Assert.Equal([2, 3, 1], bars.Rows.Select(row => row.Row));
        Assert.Matches("^a.csv: line 6: .* also in line 1;", error.Message);
    }

    [Fact]
    public void Checking_and_joining_bars_takes_less_memory_than_a_copy_of_them()
    {
        const int Count = 50_000;
        List<PriceBar> rows = [.. Enumerable.Range(0, Count).Select(i => new PriceBar(i, 60 * i, 9, 9, 9, 9))];
        var before = GC.GetAllocatedBytesForCurrentThread();

        var join = new PriceJoin([new PriceBars("a.csv", "line", rows, hasRange: true)]);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Count * Unsafe.SizeOf<PriceBar>());
        Assert.Equal(Count, join.Files[0].Rows.Count);
    }

    private static string GetError(PriceBars first, PriceBars second) =>
        Assert.Throws<PriceFileException>(() => first.CommonReturns(second, overGaps: false)).Message;

    /// <summary>Returns forty closes, of which the kth is 100 + (k mod 7) + amplitude * (k mod 5).</summary>
    private static double[] Wave(double amplitude) =>
        [.. Enumerable.Range(0, 40).Select(k => 100 + k % 7 + amplitude * (k % 5))];

    private static PriceBars Bars(string file, double step, double[] closes, int skip = -1, double start = 0) => new(
        file, "line", [.. closes.Select((c, i) => new PriceBar(i + 2, start + i * step, c, c, c, c))
            .Where((_, i) => i != skip)], hasRange: false);
}
