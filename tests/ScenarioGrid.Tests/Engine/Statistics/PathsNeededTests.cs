using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class PathsNeededTests
{
    [Theory]
    [InlineData("p99", Comparison.Less, 5, 368)]
    [InlineData("prob", Comparison.Less, 0.01, 368)]
    [InlineData("prob", Comparison.Greater, 0.99, 368)]
    [InlineData("p1", Comparison.GreaterOrEqual, 5, 368)]
    [InlineData("es99", Comparison.Less, 0, 200)]
    [InlineData("mean", Comparison.Less, -3, 2)]
    public void So_many_paths_can_pass_a_threshold_and_one_less_cannot(
        string statistic, Comparison comparison, double limit, int paths)
    {
        Assert.Equal(paths, PathsNeeded.Of(StatisticCatalog.Find(statistic)!, comparison, limit));
        Assert.Equal(paths, PathsNeeded.Of(StatisticCatalog.Find(statistic)!, comparison, limit, paths));
        Assert.Equal(1000, PathsNeeded.Of(StatisticCatalog.Find(statistic)!, comparison, limit, 1000));
    }

    [Fact]
    public void What_no_number_of_paths_shows_has_none() =>
        Assert.Null(PathsNeeded.Of(new Probability(), Comparison.Less, 0));
}
