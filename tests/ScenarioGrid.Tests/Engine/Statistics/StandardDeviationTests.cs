using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class StandardDeviationTests
{
    [Fact]
    public void The_standard_deviation_of_three_paths_matches_a_hand_calculation()
    {
        // The deviations are -1, 0 and 1, so the variance is 1 and the fourth central moment is 2/3. The variance of
        // the sample variance is then (2/3) / 3.
        var estimate = new StandardDeviation().Evaluate(new Sample([4, 5, 6]));
        Assert.Equal(1, estimate.Value, 1e-15);
        Assert.Equal(Math.Sqrt(2.0 / 9) / 2, estimate.StandardError, 1e-15);
        Assert.Equal(0, estimate.Low);
    }

    [Fact]
    public void The_interval_covers_the_true_value_for_an_exponential_distribution() =>
        Assert.InRange(Coverage.Measure("sd", 4000, 300, u => -Math.Log(u), truth: 1), 0.90, 0.99);
}
