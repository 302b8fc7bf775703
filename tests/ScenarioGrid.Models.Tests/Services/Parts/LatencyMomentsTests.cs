using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Tests.Services.Parts;

public class LatencyMomentsTests
{
    /// <summary>
    /// Half of the latencies have mean 1 and half have mean 3. The between-group variance of 1 adds to the within-group
    /// variance of 0.5.
    /// </summary>
    [Fact]
    public void Combined_latencies_have_the_mean_and_variance_of_their_mixture()
    {
        var times = default(LatencyMoments);
        times.Add(Vec.Zero >= 0, 1, 0.5);
        times.Add(Vec.Zero >= 0, 3, 0.5);
        times.Add(Vec.Zero > 0, 100, 100);
        Assert.Equal((2, 2, 1.5), (times.Count[0], times.Mean[0], times.Variance[0]));
    }
}
