using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>The number of paths that a comparison of two runs needs.</summary>
public class PathForecastTests
{
    [Theory]
    [InlineData(20, 20, 4096)]
    [InlineData(0, 20, 4096)]
    [InlineData(15, 20, 16_384)]
    [InlineData(10, 20, PathForecast.MaxPaths)]
    [InlineData(40, 20, null)]
    [InlineData(20, double.PositiveInfinity, null)]
    public void A_difference_half_as_far_from_its_limit_needs_four_times_the_paths(
        double bound, double halfWidth, int? expected)
    {
        var difference = Estimate.Exact(10, 256) with { Low = 10 - halfWidth, High = 10 + halfWidth };
        var compared = new ComparedMeasure(
            "loss", "mean", "Loss", Usd.Info, Estimate.Exact(100, 256), Estimate.Exact(110, 256), difference, null);
        var limit = new ChangeLimit("loss", "mean", IsUpperLimit: true, bound, IsRelative: false, "limit");

        Assert.Equal(expected, PathForecast.Compute(limit, [compared]));
    }
}
