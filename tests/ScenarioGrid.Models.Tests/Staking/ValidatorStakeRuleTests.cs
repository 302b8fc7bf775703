using ScenarioGrid.Models.Staking;

namespace ScenarioGrid.Models.Tests.Staking;

/// <summary>Values of the Ethereum consensus specification, by independent evaluation in Python.</summary>
public class ValidatorStakeRuleTests
{
    private const double Issuance = 166.323155814;

    /// <summary>Annual earnings and yield of 500,000 and 1,062,500 validators with 32 tokens each.</summary>
    [Theory]
    [InlineData(500_000, 665_292.623257, 0.0415807889536)]
    [InlineData(1_062_500, 969_822.320552, 0.0285241858986)]
    public void Issuance_grows_with_the_square_root_of_the_stake(double validators, double tokens, double yield)
    {
        var stake = 32 * validators;
        Assert.Equal(yield, ValidatorStake.ComputeYield(stake, Issuance, 0)[0], 1e-10 * yield);
        Assert.Equal(tokens, stake * ValidatorStake.ComputeYield(stake, Issuance, 0)[0], 1e-10 * tokens);
    }

    /// <summary>The total stake at which holders earn their required yield of 3 %.</summary>
    [Theory]
    [InlineData(0, 30_737_102.4)]
    [InlineData(300_000, 48_682_997.1507)]
    public void Holders_stake_until_the_yield_equals_their_required_yield(double fees, double stake)
    {
        Assert.Equal(stake, ValidatorStake.StakeAt(0.03, Issuance, fees)[0], 1e-9 * stake);
        Assert.Equal(0.03, ValidatorStake.ComputeYield(stake, Issuance, fees)[0], 1e-10);
    }

    /// <summary>
    /// The loss on 32 tokens when the given number out of 32M are slashed together, under the rules of Ethereum's
    /// Electra upgrade.
    /// </summary>
    [Theory]
    [InlineData(320, 0.00096)]
    [InlineData(320_000, 0.96)]
    [InlineData(12e6, 32)]
    public void The_penalty_grows_with_the_stake_slashed_together(double slashed, double lost) =>
        Assert.Equal(lost, 32 * ValidatorStake.Penalty(slashed / 32e6, 1)[0], 1e-12 * lost);

    /// <summary>A tenth of 36M tokens at 2500 USD loses 30 % of its value.</summary>
    [Fact]
    public void A_tenth_of_the_stake_loses_thirty_percent_if_it_attacks() =>
        Assert.Equal(2.7e9, ValidatorStake.CostOfCorruption(0.1, 36e6 * 2500, 1)[0], 1);

    /// <summary>
    /// A validator with 32 tokens is offline. The specification changes its effective balance in whole tokens, and the
    /// model's continuous curve is within 0.8 % of the result.
    /// </summary>
    [Trait("Length", "Long")]
    [Theory]
    [InlineData(1024, 31.024368796)]
    [InlineData(2048, 28.272349605)]
    [InlineData(4096, 19.510269012)]
    [InlineData(4686, 16.749669693)]
    public void Offline_stake_follows_the_inactivity_leak(double epochs, double remaining)
    {
        var stake = new ValidatorStake(new() { FaultRate = new(0) });
        var harness = new Harness(stake, seconds: 2 * ValidatorStake.EpochSeconds).Set(stake.MarketPrice, 1).Start();
        harness.Set(stake.Offline, 1).Step((int)epochs / 2);
        Assert.Equal(remaining, 32 * stake.OfflineRemaining.Span[0], 0.008 * remaining);
    }
}
