using ScenarioGrid.Models.Staking;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Staking;

/// <summary>Values of the Ethereum consensus specification, by independent evaluation in Python.</summary>
public class ValidatorStakeRuleTests
{
    private const double Issuance = 166.323155814;

    /// <summary>ST-1 and ST-13: what 500,000 and 1,062,500 validators earn in a year, and their yield.</summary>
    [Theory]
    [InlineData(500_000, 665_292.623257, 0.0415807889536)]
    [InlineData(1_062_500, 969_822.320552, 0.0285241858986)]
    public void Stake_earns_with_its_root_ST_1_and_ST_13(double validators, double tokens, double yield)
    {
        var stake = 32 * validators;
        Assert.Equal(yield, ValidatorStake.YieldOf(stake, Issuance, 0)[0], 1e-10 * yield);
        Assert.Equal(tokens, stake * ValidatorStake.YieldOf(stake, Issuance, 0)[0], 1e-10 * tokens);
    }

    /// <summary>ST-9: the stake at which holders get the 3 % that they ask for.</summary>
    [Theory]
    [InlineData(0, 30_737_102.4)]
    [InlineData(300_000, 48_682_997.1507)]
    public void Holders_stake_until_the_yield_is_what_they_ask_ST_9(double fees, double stake)
    {
        Assert.Equal(stake, ValidatorStake.StakeAt(0.03, Issuance, fees)[0], 1e-9 * stake);
        Assert.Equal(0.03, ValidatorStake.YieldOf(stake, Issuance, fees)[0], 1e-10);
    }

    /// <summary>ST-8, Electra: what 32 tokens lose when so many of 32M are slashed together.</summary>
    [Theory]
    [InlineData(320, 0.00096)]
    [InlineData(320_000, 0.96)]
    [InlineData(12e6, 32)]
    public void Who_is_slashed_with_many_loses_more_ST_8(double slashed, double lost) =>
        Assert.Equal(lost, 32 * ValidatorStake.Penalty(slashed / 32e6, 1)[0], 1e-12 * lost);

    /// <summary>ST-16: a tenth of 36M tokens at 2500 USD loses three tenths of itself.</summary>
    [Fact]
    public void A_tenth_of_the_stake_risks_little_ST_16() =>
        Assert.Equal(2.7e9, ValidatorStake.CostOfCorruption(0.1, 36e6 * 2500, 1)[0], 1);

    /// <summary>ST-4: 32 tokens offline, with the steps of the effective balance; the curve is within 0.8 %.</summary>
    [Trait("Length", "Long")]
    [Theory]
    [InlineData(1024, 31.024368796)]
    [InlineData(2048, 28.272349605)]
    [InlineData(4096, 19.510269012)]
    [InlineData(4686, 16.749669693)]
    public void Idle_stake_leaks_away_ST_4(double epochs, double left)
    {
        var stake = new ValidatorStake(new() { FaultRate = new(0) });
        var harness = new Harness(stake, seconds: 2 * ValidatorStake.EpochSeconds).Set(stake.MarketPrice, 1).Start();
        harness.Set(stake.Offline, 1).Step((int)epochs / 2);
        Assert.Equal(left, 32 * stake.OfflineRemaining.Span[0], 0.008 * left);
    }
}
