using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class ExpectedShortfallTests
{
    [Fact]
    public void Expected_shortfall_is_the_tail_mean_with_a_fraction_of_the_boundary_path()
    {
        double[] hundred = [.. Enumerable.Range(1, 100).Select(i => (double)i)];
        Assert.Equal(98, StatisticCatalog.Find("es95")!.Evaluate(new Sample(hundred)).Value, 1e-12);
        // 2.5 paths of 50: (50 + 49 + 48 / 2) / 2.5.
        var fifty = new Sample(hundred[..50]);
        Assert.Equal((50 + 49 + 24) / 2.5, StatisticCatalog.Find("es95")!.Evaluate(fifty).Value, 1e-12);
        // A tail of half a path gives the maximum.
        Assert.Equal(10, StatisticCatalog.Find("es95")!.Evaluate(new Sample(hundred[..10])).Value, 1e-12);
    }

    [Fact]
    public void Expected_shortfall_lies_between_the_quantile_and_the_maximum() =>
        Gen.Double[-100, 100].Array[1, 300].Sample(values =>
        {
            var sample = new Sample(values);
            var value = StatisticCatalog.Find("es90")!.Evaluate(sample).Value;
            Assert.InRange(value, StatisticCatalog.Find("p90")!.Evaluate(sample).Value - 1e-9, sample.Max + 1e-9);
        });

    [Fact]
    public void Expected_shortfall_is_subadditive() =>
        Gen.Double[-100, 100].Array[50].Select(Gen.Double[-100, 100].Array[50]).Sample((a, b) =>
        {
            double Shortfall(double[] v) => StatisticCatalog.Find("es90")!.Evaluate(new Sample(v)).Value;
            Assert.True(Shortfall([.. a.Zip(b, (x, y) => x + y)]) <= Shortfall(a) + Shortfall(b) + 1e-9);
        });

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("es95", 0.05, 2000)]
    [InlineData("es99", 0.01, 8000)]
    public void The_interval_covers_the_true_value_for_an_exponential_distribution(
        string name, double tail, int paths) =>
        // The quantile is -ln(tail), and the mean excess of an exponential is 1 everywhere.
        Assert.InRange(Coverage.Measure(name, paths, 300, u => -Math.Log(u), 1 - Math.Log(tail)), 0.95, 0.995);
}
