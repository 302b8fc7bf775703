using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.Formulas.Queueing;

public class GammaTimeTests
{
    /// <summary>The 99th percentile of the standard normal distribution.</summary>
    private const double Z99 = 2.3263478740408408;

    [Fact]
    public void Quantiles_of_an_exponential_time_are_approximated_closely()
    {
        Assert.Equal(-Math.Log(0.01), GammaTime.Quantile(mean: 1, variance: 1, Z99)[0], 0.01 * 4.6);
        Assert.Equal(Math.Log(2), GammaTime.Quantile(mean: 1, variance: 1, z: 0)[0], 0.02 * 0.7);
    }

    /// <summary>The 99th percentile of the chi-square distribution with 10 degrees of freedom is 23.209.</summary>
    [Fact]
    public void A_sum_of_five_service_times_has_the_chi_square_quantile() =>
        Assert.Equal(23.209 / 2, GammaTime.Quantile(mean: 5, variance: 5, Z99)[0], 0.02);

    [Fact]
    public void The_quantile_of_a_constant_time_is_that_time() =>
        Assert.Equal(3, GammaTime.Quantile(mean: 3, variance: 0, Z99)[0], 1e-4);

    [Fact]
    public void Quantiles_are_never_negative_and_scale_with_time() =>
        Gen.Select(Gen.Double[1e-6, 1e3], Gen.Double[0, 1e3], Gen.Double[-4, 4]).Sample((mean, spread, z) =>
        {
            var q = GammaTime.Quantile(mean, mean * mean * spread, z)[0];
            Assert.True(q >= 0);
            Assert.Equal(7 * q, GammaTime.Quantile(7 * mean, 49 * mean * mean * spread, z)[0], 1e-9 * (1 + q));
        });

    [Fact]
    public void The_tail_is_the_inverse_of_the_quantile() =>
        Gen.Select(Gen.Double[1e-6, 1e3], Gen.Double[0.05, 4], Gen.Double[-1, 4]).Sample((mean, spread, z) =>
        {
            var variance = mean * mean * spread;
            var q = GammaTime.Quantile(mean, variance, z)[0];
            if (q > 0)
            {
                Assert.Equal(Gaussian.Cdf(-z), GammaTime.Tail(mean, variance, q)[0], 1e-9);
            }
        });
}
