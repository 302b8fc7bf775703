using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class StatisticsTests
{
    [Fact]
    public void Every_listed_name_finds_a_statistic_of_that_name_with_a_definition()
    {
        Assert.Superset(new HashSet<string> { "mean", "sd", "min", "max", "prob", "p50", "p99.9", "es95" },
            StatisticCatalog.Names.ToHashSet());
        Assert.All(StatisticCatalog.Names, name =>
        {
            var statistic = StatisticCatalog.Find(name);
            Assert.NotNull(statistic);
            Assert.Equal(name, statistic.Name);
            Assert.EndsWith(".", statistic.Definition, StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData("p42")]
    [InlineData("p0.1")]
    [InlineData("es97.5")]
    public void A_family_has_members_beyond_the_listed_ones(string name) =>
        Assert.Equal(name, StatisticCatalog.Find(name)?.Name);

    [Theory]
    [InlineData("p0")]
    [InlineData("p100")]
    [InlineData("p05")]
    [InlineData("p99.90")]
    [InlineData("p-5")]
    [InlineData("p1e1")]
    [InlineData("p 5")]
    [InlineData("p")]
    [InlineData("p{percent}")]
    [InlineData("Mean")]
    [InlineData("average")]
    [InlineData("")]
    public void An_unknown_or_oddly_spelled_name_finds_nothing(string name) => Assert.Null(StatisticCatalog.Find(name));

    [Fact]
    public void Every_statistic_lies_in_its_interval_and_does_not_depend_on_the_order_of_the_paths() =>
        Gen.Double[-1e6, 1e6].Array[1, 200].Sample(values =>
        {
            var sample = new Sample(values);
            var reversed = new Sample(values.Reverse().ToArray());
            foreach (var name in StatisticCatalog.Names)
            {
                var a = StatisticCatalog.Find(name)!.Evaluate(sample);
                var b = StatisticCatalog.Find(name)!.Evaluate(reversed);
                Assert.True(a.Low <= a.Value && a.Value <= a.High, $"{name}: {a}");
                Assert.True(a.StandardError >= 0, $"{name}: {a}");
                Assert.Equal(values.Length, a.Paths);
                Assert.Equal(a.Value, b.Value, 1e-9 * (1 + Math.Abs(a.Value)));
            }
        });

    [Fact]
    public void Location_statistics_follow_a_shift_and_scaling_of_the_values() =>
        Gen.Int[-1000, 1000].Array[40, 100].Sample(values =>
        {
            var sample = new Sample([.. values.Select(v => (double)v)]);
            var moved = new Sample([.. values.Select(v => 4.0 * v + 16)]);
            foreach (var name in new[] { "mean", "min", "max", "p5", "p50", "p95", "es90" })
            {
                var a = StatisticCatalog.Find(name)!.Evaluate(sample);
                var b = StatisticCatalog.Find(name)!.Evaluate(moved);
                Assert.Equal(4 * a.Value + 16, b.Value, 1e-9);
                Assert.Equal(4 * a.High + 16, b.High, 1e-7);
            }
        });

    [Fact]
    public void Constant_values_give_intervals_of_zero_width()
    {
        var sample = new Sample(Enumerable.Repeat(7.25, 4000).ToArray());
        foreach (var name in new[] { "mean", "p5", "p50", "p99", "es95", "es99" })
        {
            Assert.Equal(new Estimate(7.25, 7.25, 7.25, 0, 4000), StatisticCatalog.Find(name)!.Evaluate(sample));
        }

        Assert.Equal(Estimate.Exact(0, 4000), StatisticCatalog.Find("sd")!.Evaluate(sample));
    }

    [Fact]
    public void A_single_path_gives_unbounded_intervals_for_means_and_quantiles()
    {
        var sample = new Sample([3.0]);
        foreach (var name in new[] { "mean", "p50", "es95", "es99" })
        {
            Assert.Equal(Estimate.Unbounded(3, 1), StatisticCatalog.Find(name)!.Evaluate(sample));
        }

        Assert.Equal(new Estimate(3, 3, double.PositiveInfinity, 0, 1), StatisticCatalog.Find("max")!.Evaluate(sample));
        var probability = StatisticCatalog.Find("prob")!.Evaluate(sample);
        Assert.Equal((1, 0.025, 1), (probability.Value, Math.Round(probability.Low, 12), probability.High));
    }

    [Fact]
    public void Infinite_values_rank_normally_in_quantiles_and_make_means_infinite()
    {
        double[] values = [.. Enumerable.Range(0, 990).Select(i => (double)i),
            .. Enumerable.Repeat(double.PositiveInfinity, 10)];
        var sample = new Sample(values);
        Assert.Equal(499, StatisticCatalog.Find("p50")!.Evaluate(sample).Value);
        Assert.Equal(double.PositiveInfinity, StatisticCatalog.Find("p99.5")!.Evaluate(sample).Value);
        Assert.Equal(
            Estimate.Exact(double.PositiveInfinity, 1000), StatisticCatalog.Find("mean")!.Evaluate(sample));
        Assert.Equal(
            Estimate.Exact(double.PositiveInfinity, 1000), StatisticCatalog.Find("es95")!.Evaluate(sample));
        Assert.Equal(double.PositiveInfinity, StatisticCatalog.Find("sd")!.Evaluate(sample).Value);
        Assert.Equal(0.999, StatisticCatalog.Find("prob")!.Evaluate(sample).Value);
    }
}
