using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class GaussianTests
{
    [Fact]
    public void Cdf_inverts_Inverse() => Gen.Double[1e-300, 1].Where(p => p < 1).Sample(p =>
    {
        // A relative error in x causes a relative error in the probability that is about x^2 + 1 times as large.
        var x = Gaussian.Inverse(p);
        Assert.Equal(p, Gaussian.Cdf(x), 1e-15 * (x * x + 1) * p);
    }, iter: 10_000);

    [Fact]
    public void The_tails_are_symmetric() => Gen.Double[0, 8].Sample(x =>
        Assert.Equal(1, Gaussian.Cdf(x) + Gaussian.Cdf(-x), 2.3e-16), iter: 10_000);

    [Fact]
    public void The_quantiles_are_symmetric() => Gen.Int[1, (1 << 30) - 1].Sample(k =>
    {
        var p = k * (1.0 / (1 << 30));
        Assert.Equal(-Gaussian.Inverse(p), Gaussian.Inverse(1 - p));
    }, iter: 10_000);

    [Fact]
    public void Cdf_is_non_decreasing() => Gen.Select(Gen.Double[-39, 9], Gen.Double[0, 1e-3]).Sample((x, step) =>
    {
        var low = Gaussian.Cdf(x);
        var high = Gaussian.Cdf(x + step);
        Assert.True(high >= low * (1 - 5e-16), $"x = {x:R}, step {step:R}: {low:R} then {high:R}");
    }, iter: 10_000);
}
