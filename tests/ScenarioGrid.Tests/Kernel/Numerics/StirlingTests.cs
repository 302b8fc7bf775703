using System.Numerics;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class StirlingTests
{
    [Fact]
    public void Stirlings_formula_plus_its_error_equals_the_log_gamma_function() =>
        Reference.Check("logGamma", 1e-15, x => LogGamma(x[0]), absolute: 1e-14);

    [Fact]
    public void Binomial_terms_match_the_exact_coefficient() =>
        Gen.Select(Gen.Int[1, 400], Gen.Int[0, 400]).Where((n, k) => k <= n).Sample((n, k) =>
        {
            var exact = BigInteger.One;
            for (var i = 0; i < k; i++)
            {
                exact = exact * (n - i) / (i + 1);
            }

            var x = (k + 1.0) / (n + 2);
            var y = (n - k + 1.0) / (n + 2);
            Reference.AssertClose(BigInteger.Log(exact) + k * Math.Log(x) + (n - k) * Math.Log(y),
                Stirling.LogBinomialTerm(k, n - k, x, y), 1e-12, $"ln C({n}, {k})");
        });

    [Fact]
    public void Poisson_terms_add_up_to_one() => Gen.Double[0.1, 100].Sample(mean =>
        Assert.Equal(1, Enumerable.Range(0, 400).Sum(k => Math.Exp(Stirling.LogPoissonTerm(k, mean))), 1e-12));

    private static double LogGamma(double x) =>
        (x - 0.5) * Math.Log(x) - x + 0.5 * Math.Log(2 * Math.PI) + Stirling.Error(x);
}
