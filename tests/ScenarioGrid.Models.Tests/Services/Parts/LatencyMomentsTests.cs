using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Tests.Services.Parts;

public class LatencyMomentsTests
{
    /// <summary>
    /// A hedged request is sent a second time after h seconds. With an exponential tail, both copies are unanswered at
    /// time t with probability exp(-t) * exp(-(t - h)).
    /// </summary>
    [Fact]
    public void The_hedged_quantile_solves_the_tail_equation() =>
        Gen.Select(Gen.Double[0.001, 0.04], Gen.Double[0.05, 0.5]).Sample((tailShare, hedgedShare) =>
        {
            var times = new LatencyMoments { Count = 1, Sum = 1, SumOfSquares = 2 };
            var z = Gaussian.Inverse(1 - tailShare);
            var hedgeZ = Gaussian.Inverse(1 - hedgedShare);
            var unhedged = times.Quantile(z)[0];
            var hedgeTime = times.Quantile(hedgeZ)[0];
            var t = times.HedgedQuantile(z, hedgeZ)[0];
            Assert.Equal(Math.Exp(-unhedged), Math.Exp(-t) * Math.Exp(-(t - hedgeTime)), 1e-12);
            Assert.InRange(t, hedgeTime, unhedged);
        });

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
