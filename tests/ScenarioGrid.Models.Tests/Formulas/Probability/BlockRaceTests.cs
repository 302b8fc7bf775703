using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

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
    /// The expected values are the fewest confirmations that keep the probability below 1e-3 and 1e-4, computed
    /// independently.
    /// </summary>
    [Theory]
    [InlineData(1e-3, new[] { .10, .15, .20, .25, .30, .35, .40, .45 }, new[] { 6, 9, 13, 20, 32, 58, 133, 539 })]
    [InlineData(1e-4, new[] { .1, .2, .3, .4 }, new[] { 8, 18, 44, 186 })]
    public void The_tolerated_share_matches_the_required_confirmations(
        double probability, double[] shares, int[] expected)
    {
        Assert.All(shares.Zip(expected), pair => Assert.True(
            BlockRace.MaxToleratedShare(pair.Second, probability) > pair.First
            && BlockRace.MaxToleratedShare(pair.Second - 1, probability) <= pair.First, $"{pair}"));
    }

    /// <summary>Source: Rosenfeld, "Analysis of hashrate-based double spending" (2014), equation 1.</summary>
    [Fact]
    public void The_success_probability_equals_Rosenfelds_sum() =>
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

            Assert.Equal(sum, SuccessProbability(q, z), 1e-12);
        });

    [Fact]
    public void The_success_probability_falls_with_confirmations_and_rises_with_the_attackers_share() =>
        Gen.Select(Gen.Double[0, 0.5], Gen.Double[0, 0.01], Gen.Int[0, 100]).Sample((q, increase, z) =>
        {
            Assert.True(SuccessProbability(q, z + 1) <= SuccessProbability(q, z) * (1 + 1e-12));
            Assert.True(SuccessProbability(q + increase, z) >= SuccessProbability(q, z) * (1 - 1e-12));
        });

    [Theory]
    [InlineData(0.5, 9)]
    [InlineData(0.1, 0)]
    public void An_attack_is_certain_with_half_of_the_blocks_or_without_confirmations(double share, int blocks) =>
        Assert.Equal(1, SuccessProbability(share, blocks));

    /// <summary>
    /// The largest tolerated share b solves b = (1 - b) / (1 + (1 - b) * blocksPerDelay). Source: Dembo and others,
    /// "Everything is a race and Nakamoto always wins", arXiv:2005.10484.
    /// </summary>
    [Fact]
    public void The_race_is_even_at_the_largest_share_that_a_network_delay_tolerates() =>
        Gen.Double[0, 50].Sample(blocksPerDelay =>
        {
            var tolerated = 2 / (2 + blocksPerDelay + Math.Sqrt(blocksPerDelay * blocksPerDelay + 4));
            Assert.Equal(0.5, BlockRace.EffectiveShare(tolerated, blocksPerDelay)[0], 1e-13);
        });

    /// <summary>The expected values come from the closed form, confirmed by 200,000 simulated attacks.</summary>
    [Theory]
    [InlineData(1.2, 6, 13.2406784963)]
    [InlineData(1.5, 6, 7.8392589271)]
    [InlineData(3, 0, 0.5)]
    public void The_duration_of_a_majority_attack_matches_the_closed_form(
        double ratio, int confirmations, double expected) =>
        Reference.AssertClose(expected, BlockRace.MajorityAttackDuration(ratio, confirmations), 1e-11);

    [Fact]
    public void A_majority_attack_takes_longer_with_more_confirmations_or_a_weaker_attacker() =>
        Gen.Select(Gen.Double[1.01, 5], Gen.Int[0, 100]).Sample((ratio, confirmations) =>
        {
            var time = BlockRace.MajorityAttackDuration(ratio, confirmations);
            Assert.True(BlockRace.MajorityAttackDuration(ratio, confirmations + 1) > time);
            Assert.True(BlockRace.MajorityAttackDuration(ratio * 1.01, confirmations) <= time);
            Assert.True(time >= confirmations);
        });

    [Fact]
    public void A_majority_attack_without_a_majority_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => BlockRace.MajorityAttackDuration(1, 6));

    private static double SuccessProbability(double share, int confirmations) =>
        BlockRace.SuccessProbability(share, confirmations)[0];
}
