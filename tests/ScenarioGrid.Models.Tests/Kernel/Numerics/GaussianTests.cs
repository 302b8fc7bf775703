namespace ScenarioGrid.Models.Tests.Kernel.Numerics;

public class GaussianTests
{
    [Fact]
    public void The_distribution_undoes_its_inverse() => Gen.Double[1e-300, 1].Where(p => p < 1).Sample(p =>
    {
        // The relative change of P for a relative change of x is about x^2 + 1.
        var x = Gaussian.Inverse(p);
        Assert.Equal(p, Gaussian.Cdf(x), 1e-15 * (x * x + 1) * p);
    }, iter: 10_000);

    [Fact]
    public void The_normal_tails_mirror_each_other() => Gen.Double[0, 8].Sample(x =>
        Assert.Equal(1, Gaussian.Cdf(x) + Gaussian.Cdf(-x), 2.3e-16), iter: 10_000);

    [Fact]
    public void The_normal_quantiles_mirror_each_other() => Gen.Int[1, (1 << 30) - 1].Sample(k =>
    {
        var p = k * (1.0 / (1 << 30));
        Assert.Equal(-Gaussian.Inverse(p), Gaussian.Inverse(1 - p));
    }, iter: 10_000);

    [Fact]
    public void The_distribution_never_falls() =>
        Gen.Select(Gen.Double[-39, 9], Gen.Double[0, 1e-3]).Sample((x, step) =>
    {
        var (low, high) = (Gaussian.Cdf(x), Gaussian.Cdf(x + step));
        Assert.True(high >= low * (1 - 5e-16), $"x = {x:R}, step {step:R}: {low:R} then {high:R}");
    }, iter: 10_000);
}
