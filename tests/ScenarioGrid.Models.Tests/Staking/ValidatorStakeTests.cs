using ScenarioGrid.Models.Staking;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Staking;

public class ValidatorStakeTests
{
    private const double Day = 86_400, Price = 2500;

    /// <summary>Holders ask for 3 % and for nothing else: 30.7M tokens.</summary>
    private static readonly ValidatorStake.Parameters Calm = new()
    {
        Fees = new(0), DiscountRate = new(0), FaultRate = new(0), SecuredValue = new(5e9), EvidenceTime = new(1),
    };

    [Fact]
    public void Stake_stays_where_the_yield_is_what_holders_ask()
    {
        var (stake, harness) = Run(Calm);
        Assert.Equal(30_737_102.4, Value(stake.Staked), 1);
        harness.Step(365);
        Assert.Equal(30_737_102.4, Value(stake.Staked), 1);
    }

    [Fact]
    public void Who_must_wait_longer_or_may_be_slashed_stakes_less()
    {
        double Staked(ValidatorStake.Parameters p) => Value(Run(p).Stake.Staked);
        Assert.True(Staked(Calm with { DiscountRate = new(0.2), UnbondingTime = new(21 * Day) }) < 0.8 * Staked(Calm));
        Assert.True(Staked(Calm with { FaultRate = new(0.1) }) < 0.9 * Staked(Calm));
        Assert.True(Staked(Calm with { FaultRate = new(0.1), SlashedShare = new(0.1) }) > 0.9 * Staked(Calm));
    }

    /// <summary>A third of the stake at 2500 USD is 25.6bn USD; it covers 5bn down to 488 USD.</summary>
    [Fact]
    public void Stake_covers_what_hangs_on_it_down_to_a_price()
    {
        var (stake, harness) = Run(Calm with { Flight = new(0) });
        Assert.Equal(30_737_102.4 / 3 * Price, Value(stake.Cost), 1e3);
        Assert.Equal(5e9 / (30_737_102.4 / 3), Value(stake.CoverPrice), 1e-3);
        harness.Set(stake.MarketPrice, 489).Step();
        Assert.Equal(0, Value(stake.IsUncovered));
        harness.Set(stake.MarketPrice, 487).Step();
        Assert.Equal(1, Value(stake.IsUncovered));
    }

    /// <summary>Validators who are free before they are found out lose nothing.</summary>
    [Fact]
    public void A_short_unbonding_lets_attackers_leave_unpunished()
    {
        var (stake, _) = Run(Calm with { UnbondingTime = new(3600), EvidenceTime = new(Day) });
        Assert.Equal((1 - Math.Exp(-1 / 24.0)) * 30_737_102.4 / 3 * Price, Value(stake.Cost), 1e3);
    }

    /// <summary>Who plans an attack has queued before.</summary>
    [Fact]
    public void A_run_never_makes_the_chain_safer()
    {
        double Cost(double flight)
        {
            var p = Calm with { Flight = new(flight), UnbondingTime = new(Day), EvidenceTime = new(Day) };
            var (stake, harness) = Run(p);
            harness.Set(stake.MarketPrice, 0.4 * Price).Step(20);
            return Value(stake.Cost);
        }

        Assert.True(Cost(4) < Cost(0));
        Assert.True(Cost(100) <= Cost(4));
    }

    [Fact]
    public void No_more_is_lost_than_there_is()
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

    /// <summary>ST-9: a million tokens take 17.36 days where 256 leave an epoch.</summary>
    [Fact]
    public void A_queue_takes_its_time_ST_9()
    {
        const double PerDay = 256 * 225;
        var (stake, harness) = Run(Calm with
        {
            UnbondingTime = new(0), ExitLimit = new(PerDay * 365 / 30_737_102.4), Flight = new(0),
        });
        stake.Leaving.Span.Fill(1e6 + PerDay);
        harness.Step();
        Assert.Equal(17.3611111 * Day, Value(stake.ExitDelay), 0.002 * 17.3611111 * Day);
    }

    [Fact]
    public void A_fall_makes_holders_leave_and_their_sales_push_the_price()
    {
        double Left(double unbonding)
        {
            var (stake, harness) = Run(Calm with { UnbondingTime = new(unbonding * Day), ExitLimit = new(1000) });
            harness.Set(stake.MarketPrice, 0.4 * Price).Step(14);
            Assert.Equal(Value(stake.Staked) / 30_737_102.4 - 1, Value(stake.Pressure), 1e-6);
            return 1 - Value(stake.Staked) / 30_737_102.4;
        }

        var (soon, late) = (Left(1), Left(28));
        Assert.InRange(soon, 0.04, 0.12);
        Assert.True(late < 0.4 * soon, $"{soon} of the stake have left after one day each, {late} after 28");
    }

    /// <summary>ST-7: with 40 % offline the rest has two thirds of the votes again after 3107 epochs.</summary>
    [Fact]
    public void Finality_comes_back_when_idle_stake_has_leaked_away_ST_7()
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
    public void Corrupt_validators_take_all_once_and_lose_their_third()
    {
        var (stake, harness) = Run(Calm);
        harness.Set(stake.Bribed, 1).Step();
        Assert.Equal((5e9, 1, 0), (Value(stake.Stolen), Value(stake.IsCorrupted), Value(stake.AtStake)));
        Assert.Equal(30_737_102.4 * 2 / 3, Value(stake.Staked), 0.01 * 30_737_102.4);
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
