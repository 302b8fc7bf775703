using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class QuadraticExponentialTests
{
    private const int Count = 20_000;

    /// <summary>
    /// The first case uses the quadratic branch. The second uses the exponential branch, which has an atom at 0.
    /// </summary>
    [Theory]
    [InlineData(0.25, 0.64, 3, 0.7, 1.5, -0.3)]
    [InlineData(0.25, 0.01, 3, 0.05, 1.5, -0.3)]
    [InlineData(1e-4, 0.64, 3, 0.7, 1.5, 0.8)]
    [InlineData(0.01, 0, 300, 0.7, 8, -0.9)]
    public void One_step_has_the_exact_moments_and_the_price_is_a_martingale(
        double years, double variance, double reversion, double mean, double volatility, double correlation)
    {
        var scheme = new QuadraticExponential(years, reversion, mean, volatility, correlation);
        foreach (var multiple in new[] { 1.0, 2.5 })
        {
            var (variances, growths) = Sample(scheme, variance, multiple);
            var expected = HestonVariance.Mean(years, variance, reversion, mean);
            MarketRig.AssertMean(expected, variances);
            MarketRig.AssertMean(HestonVariance.Variance(years, variance, reversion, mean, volatility),
                [.. variances.Select(v => (v - expected) * (v - expected))]);
            MarketRig.AssertMean(1, growths);
        }
    }

    [Fact]
    public void The_variance_is_never_below_0() =>
        Gen.Select(Gen.Double[1e-5, 0.5], Gen.Double[0, 5], Gen.Double[1e-9, 1 - 1e-9], Gen.Double[0.1, 10])
            .Sample((years, variance, uniform, volatility) =>
            {
                var scheme = new QuadraticExponential(years, reversion: 3, mean: 0.7, volatility, correlation: -0.5);
                Vec next = variance;
                Assert.True(double.IsFinite(scheme.Advance(ref next, uniform, multiple: 1, normal: 0)[0]));
                Assert.InRange(next[0], 0, double.MaxValue);
            });

    [Fact]
    public void A_vector_of_mixed_paths_gives_each_path_its_own_value()
    {
        // Half of the paths start near 0 and use the exponential branch. The others use the quadratic branch.
        var scheme = new QuadraticExponential(years: 0.02, reversion: 3, mean: 0.7, volatility: 4, correlation: -0.5);
        double[] starts = [0, 3, 0.001, 2, 0, 5, 0.01, 1];
        for (var start = 0; start < starts.Length; start++)
        {
            var (i, path) = Math.DivRem(start, Vec.Width);
            var variance = Vec.Load(starts, i);
            var vectorMove = scheme.Advance(ref variance, uniform: 0.7, multiple: 1.3, normal: 0.4);
            Vec singleVariance = starts[start];
            var move = scheme.Advance(ref singleVariance, uniform: 0.7, multiple: 1.3, normal: 0.4);
            Assert.Equal((singleVariance[path], move[path]), (variance[path], vectorMove[path]));
        }
    }

    [Fact]
    public void An_infinite_expected_price_gives_NaN()
    {
        var scheme = new QuadraticExponential(years: 0.05, reversion: 1000, mean: 1, volatility: 10, correlation: 0.99);
        Vec variance = 1;
        Assert.True(double.IsNaN(scheme.Advance(ref variance, uniform: 0.5, multiple: 105, normal: 0)[0]));
    }

    private static (double[] Variances, double[] Growths) Sample(
        QuadraticExponential scheme, double start, double multiple)
    {
        var variances = new double[Count * Vec.MaxWidth];
        var growths = new double[Count * Vec.MaxWidth];
        for (var n = 0; n < variances.Length / Vec.Width; n++)
        {
            var (index, path) = Math.DivRem(n * Vec.Width, Vec.MaxWidth);
            var tick = new Tick(index, Count, 1, path, Vec.Width, PhiloxKey.Create(3, "step"), default);
            Vec variance = start;
            var growth = LaneMath.Exp(scheme.Advance(ref variance, tick.Uniform(0, 0), multiple, tick.Normal(1, 0)));
            variance.Store(variances, n);
            growth.Store(growths, n);
        }

        return (variances, growths);
    }
}
