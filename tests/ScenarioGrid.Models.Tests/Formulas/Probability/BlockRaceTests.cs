using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

/// <summary>
/// These tests compare the code with the incomplete beta function. The published values are checked in the tests of the
/// double-spend formulas.
/// </summary>
public class BlockRaceTests
{
    [Fact]
    public void The_success_probability_equals_the_incomplete_beta_function() =>
        Gen.Select(Gen.Double[1e-6, 0.4999], Gen.Int[1, 1000]).Sample((q, z) =>
        {
            var lead = 1 - 2 * q;
            var expected = IncompleteBeta.Lower(z, 0.5, 4 * q * (1 - q), lead * lead);
            Assert.Equal(expected, BlockRace.SuccessProbability(q, z)[0], 1e-11 * expected + 1e-290);
        });

    /// <summary>
    /// Reference cases BC-4 and BC-13: the fewest confirmations that keep the probability below 1e-3 and 1e-4, computed
    /// independently.
    /// </summary>
    [Theory]
    [InlineData(1e-3, new[] { .10, .15, .20, .25, .30, .35, .40, .45 }, new[] { 6, 9, 13, 20, 32, 58, 133, 539 })]
    [InlineData(1e-4, new[] { .1, .2, .3, .4 }, new[] { 8, 18, 44, 186 })]
    public void The_tolerated_share_matches_the_required_confirmations_BC_4_and_BC_13(
        double probability, double[] shares, int[] expected)
    {
        Assert.All(shares.Zip(expected), pair => Assert.True(
            BlockRace.MaxToleratedShare(pair.Second, probability) > pair.First
            && BlockRace.MaxToleratedShare(pair.Second - 1, probability) <= pair.First, $"{pair}"));
    }
}
