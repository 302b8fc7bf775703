using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

/// <summary>Published values stand with the formulas of double spending; here the code is held against the incomplete
/// beta function.</summary>
public class BlockRaceTests
{
    [Fact]
    public void Odds_are_the_incomplete_beta_function() =>
        Gen.Select(Gen.Double[1e-6, 0.4999], Gen.Int[1, 1000]).Sample((q, z) =>
        {
            var lead = 1 - 2 * q;
            var expected = IncompleteBeta.Lower(z, 0.5, 4 * q * (1 - q), lead * lead);
            Assert.Equal(expected, BlockRace.Odds(q, z)[0], 1e-11 * expected + 1e-290);
        });

    /// <summary>BC-4 and BC-13: least z below 1e-3 and 1e-4, by independent evaluation.</summary>
    [Theory]
    [InlineData(1e-3, new[] { .10, .15, .20, .25, .30, .35, .40, .45 }, new[] { 6, 9, 13, 20, 32, 58, 133, 539 })]
    [InlineData(1e-4, new[] { .1, .2, .3, .4 }, new[] { 8, 18, 44, 186 })]
    public void Confirmations_hold_up_to_their_share_BC_4_and_BC_13(double odds, double[] shares, int[] expected)
    {
        Assert.All(shares.Zip(expected), pair => Assert.True(
            BlockRace.ShareHeld(pair.Second, odds) > pair.First
            && BlockRace.ShareHeld(pair.Second - 1, odds) <= pair.First, $"{pair}"));
    }
}
