using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

public class DoubleSpendProbabilityTests
{
    private static readonly int[] Depths = [.. Enumerable.Range(0, 11)];

    /// <summary>Source: Nakamoto (2008), section 11, first table, which prints seven decimals.</summary>
    [Fact]
    public void The_formula_matches_Nakamotos_table_for_a_10_percent_attacker() => AssertPrinted(
        [1, .2045873, .0509779, .0131722, .0034552, .0009137, .0002428, .0000647, .0000173, .0000046, .0000012],
        Depths.Select(z => DoubleSpendProbability.Nakamoto(0.1, z)));

    /// <summary>
    /// Source: Nakamoto (2008), section 11, second table. The twelve-digit values were computed independently.
    /// </summary>
    [Fact]
    public void The_formula_matches_Nakamotos_table_for_a_30_percent_attacker()
    {
        AssertPrinted(
            [.1773523, .0416605, .0101008, .0024804, .0001522, .0000095, .0000006],
            new[] { 5, 10, 15, 20, 30, 40, 50 }.Select(z => DoubleSpendProbability.Nakamoto(0.3, z)));
        Assert.Equal(.177352311361, DoubleSpendProbability.Nakamoto(0.3, 5), 1e-12);
        Assert.Equal(.041660479969, DoubleSpendProbability.Nakamoto(0.3, 10), 1e-12);
    }

    /// <summary>
    /// Source: Nakamoto (2008), section 11, third table. The exact values were computed independently.
    /// </summary>
    [Fact]
    public void The_confirmations_for_a_risk_of_one_in_a_thousand_match_the_table()
    {
        double[] shares = [.10, .15, .20, .25, .30, .35, .40, .45];
        Assert.Equal(
            [5, 8, 11, 15, 24, 41, 89, 340], shares.Select(q => Needed(DoubleSpendProbability.Nakamoto, q, 1e-3)));
        Assert.Equal(
            [6, 9, 13, 20, 32, 58, 133, 539], shares.Select(q => Needed(DoubleSpendProbability.Exact, q, 1e-3)));
    }

    /// <summary>
    /// Source: Grunspan and Perez-Marco, arXiv:1702.02867. The values were computed independently with mpmath at 40
    /// digits.
    /// </summary>
    [Theory]
    [InlineData(1, 2.42802745363e-4)]
    [InlineData(0.5, 2.62413056537e-5)]
    [InlineData(2, 4.16736034713e-3)]
    public void Slower_confirmations_raise_the_probability(double pace, double expected) =>
        Reference.AssertClose(expected, DoubleSpendProbability.GivenPace(0.1, 6, pace), 1e-11);

    /// <summary>Source: Dembo and others, arXiv:2005.10484, condition 2.</summary>
    [Theory]
    [InlineData(0.1, 0.487507802750)]
    [InlineData(1, 0.381966011250)]
    [InlineData(10, 0.0900980486407)]
    public void Network_delay_lowers_the_tolerated_share(double blocksPerDelay, double expected) =>
        Reference.AssertClose(expected, DoubleSpendProbability.MaxToleratedShare(blocksPerDelay), 1e-11);

    /// <summary>The expected values are the smallest z with a probability below 1e-4, computed independently.</summary>
    [Fact]
    public void The_confirmations_for_a_risk_of_one_in_ten_thousand_match_the_reference()
    {
        double[] shares = [.1, .2, .3, .4];
        Assert.Equal([7, 14, 32, 121], shares.Select(q => Needed(DoubleSpendProbability.Nakamoto, q, 1e-4)));
        Assert.Equal([8, 18, 44, 186], shares.Select(q => Needed(DoubleSpendProbability.Exact, q, 1e-4)));
    }

    [Fact]
    public void The_mean_pace_gives_Nakamotos_formula() =>
        Gen.Select(Gen.Double[0.01, 0.49], Gen.Int[1, 60]).Sample((q, z) =>
            Reference.AssertClose(DoubleSpendProbability.Nakamoto(q, z), DoubleSpendProbability.GivenPace(q, z, 1),
                1e-11));

    [Fact]
    public void A_very_slow_pace_makes_success_certain() =>
        Gen.Select(Gen.Double[0.01, 0.49], Gen.Int[1, 200]).Sample((q, z) =>
            Assert.Equal(1, DoubleSpendProbability.GivenPace(q, z, 1_000 / q), 1e-12));

    [Fact]
    public void The_exact_probability_is_Rosenfelds_sum() =>
        Gen.Select(Gen.Double[0.05, 0.49], Gen.Int[1, 25]).Sample((q, z) =>
        {
            var p = 1 - q;
            var sum = 1.0;
            var choose = 1.0;
            for (var k = 0; k < z; k++)
            {
                sum -= choose * (Math.Pow(p, z) * Math.Pow(q, k) - Math.Pow(q, z) * Math.Pow(p, k));
                choose *= (k + z) / (k + 1.0);
            }

            Assert.Equal(sum, DoubleSpendProbability.Exact(q, z), 1e-12);
        });

    [Fact]
    public void The_race_is_even_at_the_tolerated_share() => Gen.Double[0, 50].Sample(delay =>
        Assert.Equal(0.5, BlockRace.EffectiveShare(DoubleSpendProbability.MaxToleratedShare(delay), delay)[0], 1e-13));

    [Fact]
    public void The_probability_falls_with_confirmations_and_rises_with_the_attackers_share() =>
        Gen.Select(Gen.Double[0, 0.5], Gen.Double[0, 0.01], Gen.Int[0, 100]).Sample((q, more, z) =>
        {
            foreach (var f in new Func<double, int, double>[] { DoubleSpendProbability.Nakamoto,
                DoubleSpendProbability.Exact })
            {
                Assert.True(f(q, z + 1) <= f(q, z) * (1 + 1e-12), $"q = {q:R}, z = {z}");
                Assert.True(f(q + more, z) >= f(q, z) * (1 - 1e-12), $"q = {q:R} + {more:R}, z = {z}");
            }
        });

    [Fact]
    public void Edge_cases_behave_as_documented()
    {
        Assert.Equal([1, 1, 0, 1], new[] { DoubleSpendProbability.Exact(0.5, 9), DoubleSpendProbability.Exact(0.1, 0),
            DoubleSpendProbability.Nakamoto(0, 1), DoubleSpendProbability.Nakamoto(0.7, 3) });
        Assert.Null(DoubleSpendProbability.Confirmations(z => DoubleSpendProbability.Exact(0.5, z), 1e-3, 1_000));
        Assert.Throws<ArgumentOutOfRangeException>(() => DoubleSpendProbability.Exact(1.5, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => DoubleSpendProbability.Nakamoto(0.1, -1));
    }

    private static int? Needed(Func<double, int, double> f, double q, double limit) =>
        DoubleSpendProbability.Confirmations(z => f(q, z), limit, 2_000);

    private static void AssertPrinted(double[] expected, IEnumerable<double> actual) =>
        Assert.Equal(expected, actual.Select(x => Math.Round(x, 7)));
}
