using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class QuantileTests
{
    [Fact]
    public void Ranks_of_the_interval_agree_with_summing_the_binomial_distribution()
    {
        var cases = new[] { (20, "p50", 0.5), (100, "p95", 0.95), (73, "p5", 0.05), (120, "p99", 0.99) };
        foreach (var (paths, name, q) in cases)
        {
            var below = new double[paths + 2];
            var term = Math.Pow(1 - q, paths);
            for (var k = 0; k <= paths; k++)
            {
                below[k + 1] = below[k] + term;
                term *= (paths - k) / (k + 1.0) * q / (1 - q);
            }

            // below[r] is the probability that fewer than r paths lie below the true quantile. The bounds are the
            // largest rank at which it is at most 2.5 %, and the smallest at which it is at least 97.5 %.
            var low = Enumerable.Range(0, paths + 1).Last(r => below[r] <= 0.025);
            var high = Enumerable.Range(1, paths + 1).First(r => r > paths || below[r] >= 0.975);
            var sample = new Sample([.. Enumerable.Range(1, paths).Select(i => (double)i)]);
            var estimate = StatisticCatalog.Find(name)!.Evaluate(sample);
            Assert.Equal(low == 0 ? double.NegativeInfinity : low, estimate.Low);
            Assert.Equal(high > paths ? double.PositiveInfinity : high, estimate.High);
        }
    }

    [Fact]
    public void A_median_of_twenty_paths_lies_between_the_sixth_and_the_fifteenth()
    {
        // P(B <= 5) = 0.0207 for B binomial(20, 1/2): the textbook interval (David and Nagaraja, section 7.1).
        var estimate = StatisticCatalog.Find("p50")!.Evaluate(
            new Sample([.. Enumerable.Range(1, 20).Select(i => (double)i)]));
        Assert.Equal((10, 6, 15), (estimate.Value, estimate.Low, estimate.High));
    }

    [Fact]
    public void Too_few_paths_leave_an_extreme_quantile_without_an_upper_bound()
    {
        var estimate = StatisticCatalog.Find("p99.9")!.Evaluate(
            new Sample([.. Enumerable.Range(1, 1000).Select(i => (double)i)]));
        Assert.Equal(999, estimate.Value);
        Assert.Equal(double.PositiveInfinity, estimate.High);
        Assert.Equal(double.PositiveInfinity, estimate.StandardError);
    }

    [Theory]
    [InlineData("p50", 200)]
    [InlineData("p95", 500)]
    [InlineData("p99", 2000)]
    public void The_interval_has_at_least_its_nominal_coverage(string name, int paths)
    {
        var q = double.Parse(name[1..], System.Globalization.CultureInfo.InvariantCulture) / 100;
        Assert.InRange(Coverage.Measure(name, paths, 500, u => u, truth: q), 0.93, 1);
    }
}
