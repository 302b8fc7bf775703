using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

public class DoubleSpendOddsTests
{
    private static readonly int[] Depths = [.. Enumerable.Range(0, 11)];

    /// <summary>BC-1: Nakamoto 2008, section 11, first table (seven printed decimals).</summary>
    [Fact]
    public void Nakamotos_table_for_a_tenth_BC_1() => AssertPrinted(
        [1, .2045873, .0509779, .0131722, .0034552, .0009137, .0002428, .0000647, .0000173, .0000046, .0000012],
        Depths.Select(z => DoubleSpendOdds.Nakamoto(0.1, z)));

    /// <summary>BC-2 and BC-14: Nakamoto 2008, section 11, second table; twelve digits by independent
    /// evaluation.</summary>
    [Fact]
    public void Nakamotos_table_for_three_tenths_BC_2_and_BC_14()
    {
        AssertPrinted(
            [.1773523, .0416605, .0101008, .0024804, .0001522, .0000095, .0000006],
            new[] { 5, 10, 15, 20, 30, 40, 50 }.Select(z => DoubleSpendOdds.Nakamoto(0.3, z)));
        Assert.Equal(.177352311361, DoubleSpendOdds.Nakamoto(0.3, 5), 1e-12);
        Assert.Equal(.041660479969, DoubleSpendOdds.Nakamoto(0.3, 10), 1e-12);
    }

    /// <summary>BC-4: Nakamoto 2008, section 11, third table; the exact row by independent evaluation.</summary>
    [Fact]
    public void Confirmations_for_one_in_a_thousand_BC_4()
    {
        double[] shares = [.10, .15, .20, .25, .30, .35, .40, .45];
        Assert.Equal([5, 8, 11, 15, 24, 41, 89, 340], shares.Select(q => Least(DoubleSpendOdds.Nakamoto, q, 1e-3)));
        Assert.Equal([6, 9, 13, 20, 32, 58, 133, 539], shares.Select(q => Least(DoubleSpendOdds.Exact, q, 1e-3)));
    }

    /// <summary>BC-5: Grunspan and Perez-Marco arXiv:1702.02867; values by independent evaluation in Python (mpmath,
    /// 40 digits).</summary>
    [Theory]
    [InlineData(1, 2.42802745363e-4)]
    [InlineData(0.5, 2.62413056537e-5)]
    [InlineData(2, 4.16736034713e-3)]
    public void Slow_confirmations_are_worse_BC_5(double pace, double expected) =>
        Reference.AssertClose(expected, DoubleSpendOdds.GivenPace(0.1, 6, pace), 1e-11);

    /// <summary>BC-6: Dembo and others arXiv:2005.10484, condition 2.</summary>
    [Theory]
    [InlineData(0.1, 0.487507802750)]
    [InlineData(1, 0.381966011250)]
    [InlineData(10, 0.0900980486407)]
    public void Delay_lowers_the_share_tolerated_BC_6(double blocksPerDelay, double expected) =>
        Reference.AssertClose(expected, DoubleSpendOdds.ShareTolerated(blocksPerDelay), 1e-11);

    /// <summary>BC-13: least z below 1e-4, by independent evaluation.</summary>
    [Fact]
    public void Confirmations_for_one_in_ten_thousand_BC_13()
    {
        double[] shares = [.1, .2, .3, .4];
        Assert.Equal([7, 14, 32, 121], shares.Select(q => Least(DoubleSpendOdds.Nakamoto, q, 1e-4)));
        Assert.Equal([8, 18, 44, 186], shares.Select(q => Least(DoubleSpendOdds.Exact, q, 1e-4)));
    }

    [Fact]
    public void The_usual_pace_is_Nakamotos_formula() =>
        Gen.Select(Gen.Double[0.01, 0.49], Gen.Int[1, 60]).Sample((q, z) =>
            Reference.AssertClose(DoubleSpendOdds.Nakamoto(q, z), DoubleSpendOdds.GivenPace(q, z, 1), 1e-11));

    [Fact]
    public void A_very_slow_pace_makes_success_certain() =>
        Gen.Select(Gen.Double[0.01, 0.49], Gen.Int[1, 200]).Sample((q, z) =>
            Assert.Equal(1, DoubleSpendOdds.GivenPace(q, z, 1_000 / q), 1e-12));

    [Fact]
    public void The_exact_probability_is_Rosenfelds_sum() =>
        Gen.Select(Gen.Double[0.05, 0.49], Gen.Int[1, 25]).Sample((q, z) =>
        {
            var (p, sum, choose) = (1 - q, 1.0, 1.0);
            for (var k = 0; k < z; k++)
            {
                sum -= choose * (Math.Pow(p, z) * Math.Pow(q, k) - Math.Pow(q, z) * Math.Pow(p, k));
                choose *= (k + z) / (k + 1.0);
            }

            Assert.Equal(sum, DoubleSpendOdds.Exact(q, z), 1e-12);
        });

    [Fact]
    public void At_the_tolerated_share_delayed_sides_are_even() => Gen.Double[0, 50].Sample(delay =>
        Assert.Equal(0.5, BlockRace.AfterDelay(DoubleSpendOdds.ShareTolerated(delay), delay)[0], 1e-13));

    [Fact]
    public void Deeper_is_safer_and_a_larger_attacker_more_dangerous() =>
        Gen.Select(Gen.Double[0, 0.5], Gen.Double[0, 0.01], Gen.Int[0, 100]).Sample((q, more, z) =>
        {
            foreach (var f in new Func<double, int, double>[] { DoubleSpendOdds.Nakamoto, DoubleSpendOdds.Exact })
            {
                Assert.True(f(q, z + 1) <= f(q, z) * (1 + 1e-12), $"q = {q:R}, z = {z}");
                Assert.True(f(q + more, z) >= f(q, z) * (1 - 1e-12), $"q = {q:R} + {more:R}, z = {z}");
            }
        });

    [Fact]
    public void Edges_are_documented()
    {
        Assert.Equal([1, 1, 0, 1], new[] { DoubleSpendOdds.Exact(0.5, 9), DoubleSpendOdds.Exact(0.1, 0),
            DoubleSpendOdds.Nakamoto(0, 1), DoubleSpendOdds.Nakamoto(0.7, 3) });
        Assert.Null(DoubleSpendOdds.Confirmations(z => DoubleSpendOdds.Exact(0.5, z), 1e-3, 1_000));
        Assert.Throws<ArgumentOutOfRangeException>(() => DoubleSpendOdds.Exact(1.5, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => DoubleSpendOdds.Nakamoto(0.1, -1));
    }

    private static int? Least(Func<double, int, double> f, double q, double limit) =>
        DoubleSpendOdds.Confirmations(z => f(q, z), limit, 2_000);

    private static void AssertPrinted(double[] expected, IEnumerable<double> actual) =>
        Assert.Equal(expected, actual.Select(x => Math.Round(x, 7)));
}
