using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class RequiredSampleSizeTests
{
    [Theory]
    [InlineData("p99", Comparison.Less, 5, 368)]
    [InlineData("prob", Comparison.Less, 0.01, 368)]
    [InlineData("prob", Comparison.Greater, 0.99, 368)]
    [InlineData("p1", Comparison.GreaterOrEqual, 5, 368)]
    [InlineData("es99", Comparison.Less, 0, 200)]
    [InlineData("mean", Comparison.Less, -3, 2)]
    public void The_result_is_the_smallest_sample_size_that_can_pass_the_limit(
        string statistic, Comparison comparison, double limit, int paths)
    {
        Assert.Equal(paths, RequiredSampleSize.Compute(StatisticCatalog.Find(statistic)!, comparison, limit));
        Assert.Equal(paths, RequiredSampleSize.Compute(StatisticCatalog.Find(statistic)!, comparison, limit, paths));
        Assert.Equal(1000, RequiredSampleSize.Compute(StatisticCatalog.Find(statistic)!, comparison, limit, 1000));
    }

    [Fact]
    public void A_limit_that_can_never_pass_has_no_required_sample_size() =>
        Assert.Null(RequiredSampleSize.Compute(new Probability(), Comparison.Less, 0));
}
