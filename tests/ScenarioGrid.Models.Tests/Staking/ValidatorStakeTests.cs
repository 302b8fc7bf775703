using ScenarioGrid.Models.Staking;

namespace ScenarioGrid.Models.Tests.Staking;

public class ValidatorStakeTests
{
    private const double Day = 86_400;
    private const double Price = 2500;
    private const double InitialStake = 30_737_102.4;

    /// <summary>Holders require a yield of 3 % with no risk premium, which gives 30.7M staked tokens.</summary>
    private static readonly ValidatorStake.Parameters Calm = new()
    {
        Fees = new(0), DiscountRate = new(0), FaultRate = new(0), SecuredValue = new(5e9), EvidenceTime = new(1),
    };

    [Fact]
    public void Stake_stays_constant_at_the_required_yield()
    {
        var (stake, harness) = Run(Calm);
        Assert.Equal(InitialStake, Value(stake.Staked), 1);
        harness.Step(365);
        Assert.Equal(InitialStake, Value(stake.Staked), 1);
    }

    [Fact]
    public void Longer_unbonding_and_slashing_risk_reduce_the_stake()
    {
        double Staked(ValidatorStake.Parameters p) => Value(Run(p).Stake.Staked);
        Assert.True(Staked(Calm with { DiscountRate = new(0.2), UnbondingTime = new(21 * Day) }) < 0.8 * Staked(Calm));
        Assert.True(Staked(Calm with { FaultRate = new(0.1) }) < 0.9 * Staked(Calm));
        Assert.True(Staked(Calm with { FaultRate = new(0.1), SlashedShare = new(0.1) }) > 0.9 * Staked(Calm));
    }

    /// <summary>
    /// A third of the stake is worth 25.6bn USD at 2500 USD. It covers 5bn USD down to a price of 488 USD.
    /// </summary>
    [Fact]
    public void Stake_covers_the_secured_value_down_to_the_cover_price()
    {
        var (stake, harness) = Run(Calm with { ExitSensitivity = new(0) });
        Assert.Equal(InitialStake / 3 * Price, Value(stake.Cost), 1e3);
        Assert.Equal(5e9 / (InitialStake / 3), Value(stake.CoverPrice), 1e-3);
        harness.Set(stake.MarketPrice, 489).Step();
        Assert.Equal(0, Value(stake.IsUncovered));
        harness.Set(stake.MarketPrice, 487).Step();
        Assert.Equal(1, Value(stake.IsUncovered));
    }

    /// <summary>Each slice of the attackers' stake is slashed unless it has left when the evidence arrives.</summary>
    [Theory]
    [InlineData(0.62)]
    [InlineData(100)]
    [InlineData(100_000)]
    public void Attackers_escape_only_with_the_stake_that_the_exit_limit_lets_through(double exitLimit)
    {
        const int Slices = 100_000;
        var exitDays = 365 / (3 * exitLimit);
        var caught = Enumerable.Range(0, Slices)
            .Average(slice => 1 - Math.Exp(-1 / 24.0 - exitDays * (slice + 0.5) / Slices));

        var (stake, _) =
            Run(Calm with { UnbondingTime = new(3600), EvidenceTime = new(Day), ExitLimit = new(exitLimit) });

        Assert.Equal(caught * InitialStake / 3 * Price, Value(stake.Cost), 1e3);
    }

    /// <summary>Attackers may be first in the exit queue, so the exits of others do not delay them.</summary>
    [Fact]
    public void A_run_never_makes_the_chain_safer()
    {
        double Cost(double sensitivity)
        {
            var p = Calm with { ExitSensitivity = new(sensitivity), UnbondingTime = new(Day), EvidenceTime = new(Day) };
            var (stake, harness) = Run(p);
            harness.Set(stake.MarketPrice, 0.4 * Price).Step(20);
            return Value(stake.Cost);
        }

        Assert.True(Cost(4) < Cost(0));
        Assert.True(Cost(100) <= Cost(4));
    }

    [Fact]
    public void The_expected_loss_never_exceeds_the_secured_value()
    {
        var (stake, harness) = Run(Calm with { AttackRate = new(1000) });
        harness.Set(stake.MarketPrice, 1);
        var lost = 0.0;
        for (var day = 0; day < 30; day++)
        {
            harness.Step();
            lost += Value(stake.ExpectedTheft.ExpectedLoss);
        }

        Assert.Equal(5e9, lost, 1e3);
    }

    [Fact]
    public void A_price_fall_makes_holders_unstake_and_their_sales_lower_the_price()
    {
        double UnstakedShare(double unbonding)
        {
            var (stake, harness) = Run(Calm with { UnbondingTime = new(unbonding * Day), ExitLimit = new(1000) });
            harness.Set(stake.MarketPrice, 0.4 * Price).Step(14);
            Assert.Equal(Value(stake.Staked) / InitialStake - 1, Value(stake.Pressure), 1e-6);
            return 1 - Value(stake.Staked) / InitialStake;
        }

        var afterShort = UnstakedShare(1);
        var afterLong = UnstakedShare(28);
        Assert.InRange(afterShort, 0.04, 0.12);
        Assert.True(
            afterLong < 0.4 * afterShort,
            $"{afterShort} of the stake left with 1 day of unbonding, {afterLong} with 28 days");
    }

    /// <summary>With 40 % offline, the online stake regains two thirds of the votes after 3107 epochs.</summary>
    [Fact]
    public void Finality_resumes_once_enough_offline_stake_has_leaked()
    {
        var stake = new ValidatorStake(Calm);
        var harness = new Harness(stake, seconds: 384).Set(stake.MarketPrice, Price).Start().Set(stake.Offline, 0.4);
        harness.Step(3106);
        Assert.True(Value(stake.Participation) < 2.0 / 3);
        harness.Step();
        Assert.Equal(0.666669583727, Value(stake.Participation), 1e-11);
        harness.Set(stake.Offline, 0).Step();
        Assert.Equal(1, Value(stake.Participation));
    }

    [Fact]
    public void Corrupt_validators_steal_everything_once_and_lose_their_stake()
    {
        var (stake, harness) = Run(Calm);
        harness.Set(stake.Bribed, 1).Step();
        Assert.Equal((5e9, 1, 0), (Value(stake.Stolen), Value(stake.IsCorrupted), Value(stake.AtStake)));
        Assert.Equal(InitialStake * 2 / 3, Value(stake.Staked), 0.01 * InitialStake);
        Assert.Equal(0.66, Value(stake.Participation), 1e-3);
        harness.Step(10);
        Assert.Equal(5e9, Value(stake.Stolen));
        Assert.True(Value(stake.Participation) > 2.0 / 3);
    }

    /// <summary>With 60 % offline, finality returns when a third of that stake is left: after 6072 epochs.</summary>
    [Theory]
    [InlineData(384)]
    [InlineData(7200)]
    public void The_inactivity_leak_burns_offline_stake_until_finality_returns(double seconds)
    {
        var stake = new ValidatorStake(Calm);
        var harness = new Harness(stake, seconds: seconds).Set(stake.MarketPrice, Price).Start();
        var stakedAtStart = Value(stake.Staked);
        harness.Set(stake.Offline, 0.6);
        var leaked = 0.0;
        for (var tick = 0; tick < 40 * Day / seconds; tick++)
        {
            harness.Step();
            leaked += Value(stake.Leaked);
        }

        // The higher yield attracts a little new stake.
        Assert.Equal(0.4, leaked / Price / stakedAtStart, 0.005);
        Assert.Equal(0.6, Value(stake.Staked) / stakedAtStart, 0.015);
        Assert.Equal(2.0 / 3, Value(stake.Participation), 0.002);
    }

    [Fact]
    public void The_stake_burned_by_a_corruption_does_not_move_the_cover_price()
    {
        var (stake, harness) = Run(Calm);
        var coverPrice = Value(stake.CoverPrice);
        var cost = Value(stake.Cost);
        harness.Set(stake.Bribed, 1).Step(10);
        Assert.Equal(coverPrice, Value(stake.CoverPrice));
        Assert.Equal(cost, Value(stake.Cost));
        Assert.Equal(1, Value(stake.IsUncovered));
        Assert.Equal(0, Value(stake.CorruptionRate));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (ValidatorStake Stake, Harness Harness) Run(ValidatorStake.Parameters p)
    {
        var stake = new ValidatorStake(p);
        return (stake, new Harness(stake, seconds: Day).Set(stake.MarketPrice, Price).Start());
    }
}
