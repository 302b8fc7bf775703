using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Rollups;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;

namespace ScenarioGrid.Models.Tests.Rollups;

public class ValidityRollupTests
{
    private const double Hour = 3600, Tvl = 1.9e9;

    /// <summary>Nobody enters or leaves.</summary>
    private static readonly ValidityRollup.Parameters Still = new()
    {
        Exits = new() { Tvl = new(Tvl), ExitRate = new(0), EntryRate = new(0) },
    };

    /// <summary>Three hours or twenty-one, with five hours in the mean to notice and freeze (forum.zknation.io, ZIP-2;
    /// own reckoning).</summary>
    [Theory]
    [InlineData(3, 0.54881163609402643)]
    [InlineData(21, 0.014995576820477703)]
    public void A_false_block_gets_through_as_often_as_nobody_freezes_in_time(double hours, double expected)
    {
        const int Paths = 20_000;
        var p = Still with 
        {
            Forgeries = Still.Forgeries with { ExecutionDelay = new(hours * Hour), FalseBlocks = new(100_000) },
        };
        var (rollup, harness) = Run(p, Paths);
        Assert.Equal(expected, rollup.Forgeries.FraudOdds.Span[0], 1e-9 * expected);
        harness.Set(rollup.Forgeries.Trust.ForgeryCost, 0).Step((int)hours + 4);
        AssertShare(expected, rollup.Exits.FraudAccepted.Mean(), Paths);
        Assert.Equal(Tvl * rollup.Exits.FraudAccepted.Mean(), rollup.Exits.Stolen.Mean(), 1.0);
    }

    /// <summary>The same case: one in a hundred gets through 3 hours at a mean of 39 minutes, and 21 hours at 4.6
    /// hours.</summary>
    [Theory]
    [InlineData(3, 39.0 / 60)]
    [InlineData(21, 4.6)]
    public void A_short_delay_asks_for_a_fast_council(double hours, double mean)
    {
        double Odds(double reaction) => Reprieve.Chance(hours, reaction, 0)[0];
        Assert.True(Odds(0.99 * mean) < 0.01 && Odds(1.01 * mean) > 0.01, $"{Odds(mean)} at {mean} h");
    }

    [Fact]
    public void Nobody_forges_what_costs_more_than_it_brings()
    {
        var (rollup, harness) = Run(Still with 
        {
            Forgeries = Still.Forgeries with { FalseBlocks = new(100_000), Rationality = new(32) },
        }, 64);
        harness.Set(rollup.Forgeries.Trust.ForgeryCost, 1e9).Set(rollup.Forgeries.Trust.Reaction, Hour).Step(100);
        Assert.Equal((0, 0), (rollup.Exits.Stolen.Mean(), rollup.Forgeries.IsFrozen.Mean()));
    }

    [Fact]
    public void After_a_false_block_nobody_leaves_until_an_upgrade_has_brought_sound_proofs()
    {
        var (rollup, harness) = Run(new() 
        {
            Forgeries = new() { FalseBlocks = new(100_000), ExecutionDelay = new(10 * Hour) },
        });
        harness.Set(rollup.Forgeries.Trust.Reaction, 1).Set(rollup.Forgeries.Trust.UpgradeWait, 48 * Hour);
        harness.Step(20).Set(rollup.Forgeries.Trust.ForgeryCost, 0).Step(4);
        var left = rollup.Exits.Tvl.Span[0];
        Assert.Equal(1, rollup.Forgeries.IsFrozen.Mean());
        harness.Set(rollup.Forgeries.Trust.ForgeryCost, 1e20).Step(46);
        Assert.Equal(1, rollup.Forgeries.IsFrozen.Mean());
        Assert.True(rollup.Exits.WithdrawalDelay.Span[0] > 58 * Hour);
        harness.Step(4);
        Assert.Equal((0, 0), (rollup.Forgeries.IsFrozen.Mean(), rollup.Exits.Stolen.Mean()));
        Assert.True(left > 0.99 * 2e9);
    }

    [Fact]
    public void A_hostile_upgrade_takes_everything()
    {
        var (rollup, harness) = Run(Still);
        harness.Set(rollup.Forgeries.Trust.Captures, 1).Step();
        Assert.Equal((Tvl, 0), (rollup.Exits.Stolen.Span[0], rollup.Exits.Tvl.Span[0]));
        Assert.Equal(1, rollup.Exits.Haircut.Span[0]);
    }

    [Fact]
    public void Blocks_are_settled_once_proven_and_final_below()
    {
        var (rollup, harness) = Run(Still);
        harness.Set(rollup.Forgeries.Trust.ProvingTime, 1200).Set(rollup.Sequencer.ChainFinality, 960).Step(5);
        Assert.Equal(2160, rollup.Sequencer.Host.FinalityDelay.Span[0]);
        Assert.Equal(2160 + 21 * Hour, rollup.Exits.WithdrawalDelay.Span[0]);
    }

    /// <summary>Nobody freezes: 40 a year, each of a hundredth, of which a path has one at most.</summary>
    [Fact]
    public void Cheap_forgeries_come_and_cost_as_often_and_as_much_as_told()
    {
        const int Paths = 4096, Ticks = 400;
        var (rollup, harness) = Run(Still with 
        {
            Forgeries = Still.Forgeries with { FalseBlocks = new(40), ClaimShare = new(0.01) },
        }, Paths);
        harness.Set(rollup.Forgeries.Trust.ForgeryCost, 1e-9).Set(rollup.Forgeries.Trust.Reaction,
            Reprieve.Never).Step();
        Assert.Equal(-Tvl * double.ExpM1(-40 / 8760.0 * 0.01), rollup.Forgeries.Trust.ExpectedLoss.Span[0], 1.0);
        harness.Step(Ticks - 1);
        AssertShare(1 - Math.Exp(-40 * (Ticks - 21) / 8760.0), rollup.Exits.FraudAccepted.Mean(), Paths);
    }

    private static (ValidityRollup Rollup, Harness Harness) Run(ValidityRollup.Parameters p, int paths = 8)
    {
        var rollup = new ValidityRollup(p);
        var harness = new Harness(rollup, paths, Hour).Set(rollup.Sequencer.ChainIsUp, 1)
            .Set(rollup.Sequencer.ChainFinality, 960)
            .Set(rollup.Forgeries.Trust.ForgeryCost, 1e20).Set(rollup.Forgeries.Trust.ProvingTime, 600)
            .Set(rollup.Forgeries.Trust.Reaction, 5 * Hour).Set(rollup.Forgeries.Trust.Overlooked,
            0).Set(rollup.Exits.ExitMultiple, 1);
        return (rollup, harness.Start());
    }
}
