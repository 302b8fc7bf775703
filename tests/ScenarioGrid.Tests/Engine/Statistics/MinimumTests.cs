using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class MinimumTests
{
    [Fact]
    public void The_extremes_are_bounded_only_by_the_measure()
    {
        var sample = new Sample([3, -7, 12], lowest: -10);
        Assert.Equal(Estimate.Exact(-7, 3) with { Low = -10 }, new Minimum().Evaluate(sample));
        Assert.Equal(Estimate.Exact(12, 3) with { High = double.PositiveInfinity }, new Maximum().Evaluate(sample));
    }
}
