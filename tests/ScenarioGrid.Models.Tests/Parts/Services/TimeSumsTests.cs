using ScenarioGrid.Models.Parts.Services;

namespace ScenarioGrid.Models.Tests.Parts.Services;

public class TimeSumsTests
{
    /// <summary>With an exponential tail through both quantiles: exp(-t) exp(-(t - h)) = q at the quantile.</summary>
    [Fact]
    public void The_quantile_of_a_hedged_request_solves_its_tail() =>
        Gen.Select(Gen.Double[0.001, 0.04], Gen.Double[0.05, 0.5]).Sample((q, x) =>
        {
            var times = new TimeSums { Count = 1, Sum = 1, Squares = 2 };
            double z = Gaussian.Inverse(1 - q), late = Gaussian.Inverse(1 - x);
            double plain = times.Quantile(z)[0], hedge = times.Quantile(late)[0], t = times.Hedged(z, late)[0];
            Assert.Equal(Math.Exp(-plain), Math.Exp(-t) * Math.Exp(-(t - hedge)), 1e-12);
            Assert.InRange(t, hedge, plain);
        });

    /// <summary>Half of the times around 1 and half around 3: a variance of 1 between them comes to that
    /// within.</summary>
    [Fact]
    public void Times_of_several_kinds_have_the_mean_and_variance_of_their_mixture()
    {
        var times = default(TimeSums);
        times.Add(Vec.Zero >= 0, 1, 0.5);
        times.Add(Vec.Zero >= 0, 3, 0.5);
        times.Add(Vec.Zero > 0, 100, 100);
        Assert.Equal((2, 2, 1.5), (times.Count[0], times.Mean[0], times.Variance[0]));
    }
}
