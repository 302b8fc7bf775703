using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class BirthDeathTests
{
    [Fact]
    public void Without_repair_the_time_is_an_order_statistic_of_exponentials() =>
        Gen.Select(Gen.Int[1, 50], Gen.Int[0, 50], Gen.Double[0.01, 10]).Where((n, k, _) => k <= n)
            .Sample((n, k, fail) =>
            {
                var expected = Enumerable.Range(0, k).Sum(i => 1 / ((n - i) * fail));
                Reference.AssertClose(expected, BirthDeath.MeanFirstPassageTime(n, k, fail, 0), 1e-13);
            });

    [Fact]
    public void The_mean_time_solves_the_first_passage_equations() =>
        Gen.Select(Gen.Int[2, 20], Gen.Int[1, 20], Gen.Double[0.1, 2], Gen.Double[0, 5]).Where((n, k, _, _) => k <= n)
            .Sample((n, k, fail, repair) =>
            {
                // h[i] is the mean time from i to k failed units. Its expected rate of change in each state is -1.
                var total = BirthDeath.MeanFirstPassageTime(n, k, fail, repair);
                double[] h =
                [
                    .. Enumerable.Range(0, k + 1)
                        .Select(i => total - BirthDeath.MeanFirstPassageTime(n, i, fail, repair)),
                ];
                for (var i = 0; i < k; i++)
                {
                    var flow = (n - i) * fail * (h[i + 1] - h[i]) + (i > 0 ? i * repair * (h[i - 1] - h[i]) : 0);
                    Assert.Equal(-1, flow, 1e-13 * (1 + total) * n * (fail + repair));
                }
            });
}
