using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

public class BetaBinomialTailTests
{
    [Fact]
    public void A_correlation_of_zero_gives_the_binomial_tail() =>
        Gen.Select(Gen.Int[1, 60], Gen.Int[1, 60], Gen.Double[0.05, 0.95]).Where((n, k, _) => k <= n)
            .Sample((n, k, p) =>
        {
            Assert.Equal(BinomialTail.AtLeast(n, k, p), BetaBinomialTail.AtLeast(n, k, p, 0), 1e-15);
            Assert.Equal(BinomialTail.AtLeast(n, k, p), BetaBinomialTail.AtLeast(n, k, p, 1e-9), 1e-6);
        });

    [Fact]
    public void A_uniform_probability_makes_every_count_equally_likely()
    {
        var cases = Gen.Select(Gen.Int[1, 2_000], Gen.Int[0, 2_000]).Where((n, k) => k <= n);
        cases.Sample((n, k) => Reference.AssertClose(
            (n - k + 1.0) / (n + 1), BetaBinomialTail.AtLeast(n, k, 0.5, 1.0 / 3), 4e-15 * (100 + n)));
    }

    [Fact]
    public void A_correlation_out_of_range_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => BetaBinomialTail.AtLeast(3, 1, 0.5, 1));
}
