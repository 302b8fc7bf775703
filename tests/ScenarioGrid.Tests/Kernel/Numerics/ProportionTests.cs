using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Tests.Kernel.Numerics;

/// <summary>The expected values were computed independently in Python (mpmath, 40 digits).</summary>
public class ProportionTests
{
    /// <summary>Clopper-Pearson upper bounds at 95 % confidence, after x successes in n trials.</summary>
    [Theory]
    [InlineData(0, 300, 0.00993608194446)]
    [InlineData(3, 1000, 0.00773524471848)]
    public void Upper_bounds_match_the_reference_values(int x, int n, double expected) =>
        Reference.AssertClose(expected, Proportion.UpperBound(x, n, 0.95), 1e-11);

    [Fact]
    public void At_the_upper_bound_the_lower_tail_equals_one_minus_the_confidence()
    {
        var cases = Gen.Select(Gen.Int[1, 2_000], Gen.Int[0, 2_000], Gen.Double[0.5, 0.999]).Where((n, x, _) => x < n);
        cases.Sample((n, x, confidence) => Reference.AssertClose(
            1 - confidence, BinomialTail.AtMost(n, x, Proportion.UpperBound(x, n, confidence)), 1e-10));
    }

    [Fact]
    public void Bounds_enclose_the_share_and_mirror_each_other() =>
        Gen.Select(Gen.Int[1, 2_000], Gen.Int[0, 2_000]).Where((n, x) => x <= n).Sample((n, x) =>
        {
            var low = Proportion.LowerBound(x, n, 0.975);
            var high = Proportion.UpperBound(x, n, 0.975);
            Assert.True(low <= (double)x / n && (double)x / n <= high);
            Assert.Equal(1 - low, Proportion.UpperBound(n - x, n, 0.975), 1e-15);
        });

    [Fact]
    public void Invalid_arguments_are_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Proportion.UpperBound(4, 3, 0.95));
        Assert.Throws<ArgumentOutOfRangeException>(() => Proportion.UpperBound(1, 3, 1));
    }
}
