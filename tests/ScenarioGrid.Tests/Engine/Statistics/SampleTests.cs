using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class SampleTests
{
    [Fact]
    public void Paths_without_data_are_excluded()
    {
        var estimate = new Mean().Evaluate(new Sample([1, 2, double.NaN, 6]));
        Assert.Equal((3, 3), (estimate.Value, estimate.Paths));
        Assert.All(StatisticCatalog.Names, n =>
            Assert.Equal(Estimate.NoData, StatisticCatalog.Find(n)!.Evaluate(new Sample([double.NaN, double.NaN]))));
    }

    [Theory]
    [InlineData("mean")]
    [InlineData("p99")]
    [InlineData("es95")]
    public void An_interval_does_not_leave_the_bounds_of_the_measure(string statistic)
    {
        double[] shares = [.. Enumerable.Range(0, 60).Select(i => i % 30 == 0 ? 1.0 : 0)];
        var unbounded = StatisticCatalog.Find(statistic)!.Evaluate(new Sample(shares));
        var bounded = StatisticCatalog.Find(statistic)!.Evaluate(new Sample(shares, 0, 1));
        Assert.True(unbounded.Low < 0 || unbounded.High > 1);
        Assert.InRange(bounded.Low, 0, bounded.Value);
        Assert.InRange(bounded.High, bounded.Value, 1);
    }

    [Fact]
    public void A_sample_needs_a_path() => Assert.Throws<ArgumentException>(() => new Sample([]));

    [Fact]
    public void Compensated_sums_avoid_catastrophic_cancellation() =>
        Assert.Equal(0.5, new Sample([1e100, 1, -1e100, 1]).Mean);

    [Fact]
    public void The_sign_of_zero_does_not_depend_on_the_order_of_the_paths()
    {
        var a = new Sample([0.0, -0.0]);
        var b = new Sample([-0.0, 0.0]);
        Assert.Equal(BitConverter.DoubleToInt64Bits(a.Min), BitConverter.DoubleToInt64Bits(b.Min));
        Assert.Equal(BitConverter.DoubleToInt64Bits(a.Mean), BitConverter.DoubleToInt64Bits(b.Mean));
    }

    [Theory]
    [InlineData(0.5, 2)]
    [InlineData(0.25, 1)]
    [InlineData(0.26, 2)]
    [InlineData(0.75, 3)]
    [InlineData(0.99, 4)]
    public void A_quantile_is_the_smallest_value_that_enough_paths_do_not_exceed(double q, double expected) =>
        Assert.Equal(expected, new Sample([4, 2, 1, 3]).Quantile(q));

    [Fact]
    public void Rounding_error_does_not_shift_an_integer_rank()
    {
        // 0.07 * 100 is 7.000000000000001 in floating point, but the rank must be 7.
        var sample = new Sample([.. Enumerable.Range(1, 100).Select(i => (double)i)]);
        Assert.All(Enumerable.Range(1, 99), percent => Assert.Equal(percent, sample.Quantile(percent / 100.0)));
    }
}
