using System.Numerics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

/// <summary>
/// Compares the sampled counts with quantiles from exact probabilities in 400-bit fixed-point arithmetic.
/// </summary>
public class CountsTests
{
    private const int Bits = 400;

    private static readonly Gen<double> Uniforms = Gen.Double[1e-12, 1 - 1e-12];

    [Fact]
    public void Poisson_returns_the_quantile() => Gen.Select(Gen.Double[0, 128], Uniforms).Sample((mean, u) =>
        AssertQuantile(PoissonWeights(mean), u, Counts.Poisson(mean, u), 1e-14), iter: 1_000);

    [Fact]
    public void Sampling_two_counts_together_matches_sampling_them_separately()
    {
        var means = Gen.Double[-10, 160];
        Gen.Select(means, Uniforms, means, Uniforms).Sample((mean, u, otherMean, otherU) =>
        {
            (Vec one, Vec other) = Counts.Poisson(mean, u, otherMean, otherU);
            Assert.Equal((Counts.Poisson(mean, u), Counts.Poisson(otherMean, otherU)), (one[0], other[0]));
        }, iter: 1_000);
    }

    [Fact]
    public void Binomial_returns_the_quantile() =>
        Gen.Select(Gen.Int[0, 256], Gen.Double[1e-6, 1 - 1e-6], Uniforms).Sample((n, p, u) =>
            AssertQuantile(BinomialWeights(n, p), u, Counts.Binomial(n, p, u), 1e-13), iter: 1_000);

    [Fact]
    public void Binomial_returns_the_quantile_for_rare_successes_in_a_million_trials() =>
        Gen.Select(Gen.Double[1e-6, 1e-4], Uniforms).Sample((p, u) => AssertQuantile(
            BinomialWeights(1_000_000, p), u, Counts.Binomial(1_000_000, p, u), 1e-13), iter: 30);

    [Theory]
    [InlineData(129)]
    [InlineData(200)]
    [InlineData(700.5)]
    public void Large_Poisson_counts_miss_the_quantile_by_one_at_most_once_in_2_000(double mean) =>
        AssertRarelyOff(PoissonWeights(mean), u => Counts.Poisson(mean, u));

    [Theory]
    [InlineData(1_000, 0.2)]
    [InlineData(400, 0.5)]
    [InlineData(900, 0.83)]
    public void Large_binomial_counts_miss_the_quantile_by_one_at_most_once_in_2_000(int n, double p) =>
        AssertRarelyOff(BinomialWeights(n, p), u => Counts.Binomial(n, p, u));

    [Fact]
    public void Counts_follow_the_Poisson_distribution()
    {
        // Chi-square test of 40,000 draws with mean 3.5, in bins 0 to 9 and one bin for larger counts. With 10 degrees
        // of freedom, the 99.9th percentile is 29.6.
        const int Draws = 40_000;
        var tick = new Tick(
            index: 0, count: 1, seconds: 600, firstPath: 0, Draws, PhiloxKey.Create(1, "a"), PhiloxKey.Create(1, ""));
        var observed = new double[11];
        for (var i = 0; i < tick.Vectors; i++)
        {
            var k = Counts.Poisson(3.5, tick.Uniform(0, i));
            for (var path = 0; path < Vec.Width; path++)
            {
                observed[Math.Min((int)k[path], 10)]++;
            }
        }

        var probability = Math.Exp(-3.5);
        var tailProbability = 1.0;
        var chiSquare = 0.0;
        for (var k = 0; k <= 10; k++)
        {
            var expected = Draws * (k < 10 ? probability : tailProbability);
            chiSquare += (observed[k] - expected) * (observed[k] - expected) / expected;
            tailProbability -= probability;
            probability *= 3.5 / (k + 1);
        }

        Assert.InRange(chiSquare, 1, 29.6);
    }

    [Theory]
    [InlineData(0, 0.3, 0)]
    [InlineData(-1, 0.3, double.NaN)]
    [InlineData(double.NaN, 0.3, double.NaN)]
    [InlineData(double.PositiveInfinity, 0.3, double.NaN)]
    [InlineData(3, 0, double.NaN)]
    [InlineData(3, 1, double.NaN)]
    public void Poisson_handles_edge_cases_as_documented(double mean, double uniform, double expected) =>
        Assert.Equal(expected, Counts.Poisson(mean, uniform));

    [Theory]
    [InlineData(10, 0, 0.999, 0)]
    [InlineData(10, 1, 0.001, 10)]
    [InlineData(0, 0.5, 0.5, 0)]
    [InlineData(1e15, 0, 0.5, 0)]
    [InlineData(1e15, 1, 0.5, 1e15)]
    [InlineData(2.5, 0.5, 0.5, double.NaN)]
    [InlineData(10, 1.5, 0.5, double.NaN)]
    [InlineData(10, 0.5, 1, double.NaN)]
    public void Binomial_handles_edge_cases_as_documented(double n, double p, double uniform, double expected) =>
        Assert.Equal(expected, Counts.Binomial(n, p, uniform));

    private static void AssertRarelyOff(List<BigInteger> weights, Func<double, double> count)
    {
        const int Points = 20_000;
        var misses = 0;
        var total = weights.Aggregate(BigInteger.Add);
        var k = 0;
        var sum = weights[0];
        for (var i = 0; i < Points; i++)
        {
            var u = (i + 0.5) / Points;
            while (sum < Scaled(u) * total >> Bits)
            {
                sum += weights[++k];
            }

            var error = Math.Abs(count(u) - k);
            Assert.True(error <= 1, $"u = {u:R}: expected {k}, actual {count(u)}");
            misses += (int)error;
        }

        Assert.True(misses <= Points / 2_000, $"{misses} of {Points} quantiles off by one");
    }

    /// <summary>
    /// Asserts that a count is the quantile of u. If u is within the summation error of a step of the distribution
    /// function, both sides of the step are accepted.
    /// </summary>
    private static void AssertQuantile(List<BigInteger> weights, double u, double count, double error) =>
        Assert.InRange(count, Quantile(weights, Math.Max(u - error, 0)), Quantile(weights, Math.Min(u + error, 1)));

    private static double Quantile(List<BigInteger> weights, double u)
    {
        var target = Scaled(u) * weights.Aggregate(BigInteger.Add) >> Bits;
        var k = 0;
        var sum = weights[0];
        while (sum < target)
        {
            sum += weights[++k];
        }

        return k;
    }

    private static List<BigInteger> PoissonWeights(double mean) =>
        Weights(int.MaxValue, k => (Scaled(mean), (BigInteger)(k + 1) << Bits));

    private static List<BigInteger> BinomialWeights(int n, double p) =>
        Weights(n, k => (Scaled(p) * (n - k), ((BigInteger.One << Bits) - Scaled(p)) * (k + 1)));

    /// <summary>
    /// Returns unnormalised probabilities from the ratio of consecutive terms, until they underflow to zero.
    /// </summary>
    private static List<BigInteger> Weights(
        int last, Func<int, (BigInteger Numerator, BigInteger Denominator)> ratio)
    {
        List<BigInteger> weights = [BigInteger.One << (2 * Bits)];
        for (var k = 0; k < last && weights[^1] > 0; k++)
        {
            var (numerator, denominator) = ratio(k);
            weights.Add(weights[^1] * numerator / denominator);
        }

        return weights;
    }

    /// <summary>Returns x * 2^400 as an integer. The result is exact for x of at least 2^-300.</summary>
    private static BigInteger Scaled(double x) => (BigInteger)Math.ScaleB(x, 100) << (Bits - 100);
}
