using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

public class CompromiseTimeTests
{
    /// <summary>
    /// The expected values come from an independent solution of the linear system of the Markov chain.
    /// </summary>
    [Theory]
    [InlineData(9, 5, 0, 7.45634920635)]
    [InlineData(9, 5, 4, 52_420.3134921)]
    [InlineData(5, 2, 4, 24.5)]
    [InlineData(19, 13, 1, 184_319_820.749)]
    public void The_mean_time_matches_the_Markov_chain(int n, int k, double rotation, double expected) =>
        Reference.AssertClose(expected, CompromiseTime.MeanYears(n, k, 0.1, rotation), 3e-12);

    [Fact]
    public void The_annual_probability_assumes_an_exponential_time() =>
        Reference.AssertClose(
            1 - Math.Exp(-1 / 24.5),
            CompromiseTime.AnnualProbability(n: 5, k: 2, lossRate: 0.1, rotationRate: 4),
            1e-14);

    [Fact]
    public void Faster_rotation_delays_a_compromise()
    {
        var cases = Gen.Select(Gen.Int[2, 30], Gen.Int[2, 30], Gen.Double[0.01, 1], Gen.Double[0, 4])
            .Where((n, k, _, _) => k <= n);
        cases.Sample((n, k, loss, rotation) => Assert.True(
            CompromiseTime.MeanYears(n, k, loss, rotation + 0.1) > CompromiseTime.MeanYears(n, k, loss, rotation)));
    }
}
