using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Rollups;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Rollups;

public class ValidityRollupTests
{
    private const double Hour = 3600;
    private const double Tvl = 1.9e9;

    /// <summary>A rollup with no deposits or withdrawals.</summary>
    private static readonly ValidityRollup.Parameters NoFlows = new()
    {
        Exits = new() { Tvl = new(Tvl), ExitRate = new(0), EntryRate = new(0) },
        Forgeries = new() { ExecutionDelay = new(21 * Hour) },
    };

    /// <summary>
    /// Execution delays of 3 and 21 hours, with a mean of five hours to detect and freeze (forum.zknation.io, ZIP-2).
    /// The expected values are calculated independently.
    /// </summary>
    [Theory]
    [InlineData(3, 0.54881163609402643)]
    [InlineData(21, 0.014995576820477703)]
    public void A_fraudulent_block_succeeds_unless_it_is_frozen_in_time(double hours, double expected)
    {
        const int Paths = 20_000;
        var p = NoFlows with
        {
            Forgeries = NoFlows.Forgeries with
            {
                ExecutionDelay = new(hours * Hour),
                FraudulentBlockRate = new(100_000),
            },
        };
        var (rollup, harness) = Run(p, Paths);
        Assert.Equal(expected, rollup.ForgedProofs.FraudProbability.Span[0], 1e-9 * expected);
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 0).Step((int)hours + 4);
        AssertShare(expected, rollup.Withdrawals.FraudAccepted.Mean(), Paths);
        Assert.Equal(Tvl * rollup.Withdrawals.FraudAccepted.Mean(), rollup.Withdrawals.Stolen.Mean(), 1.0);
    }

    /// <summary>
    /// One fraudulent block in a hundred succeeds with a delay of 3 hours and a mean reaction of 39 minutes, or with 21
    /// hours and 4.6 hours.
    /// </summary>
    [Theory]
    [InlineData(3, 39.0 / 60)]
    [InlineData(21, 4.6)]
    public void A_short_delay_requires_a_fast_council(double hours, double reactionHours)
    {
        double Probability(double reaction) => InterventionWindow.SuccessProbability(hours, reaction, 0)[0];
        Assert.True(Probability(0.99 * reactionHours) < 0.01 && Probability(1.01 * reactionHours) > 0.01,
            $"the probability is {Probability(reactionHours)} at {reactionHours} h");
    }

    [Fact]
    public void No_proof_is_forged_if_the_cost_exceeds_the_gain()
    {
        var (rollup, harness) = Run(NoFlows with
        {
            Forgeries = NoFlows.Forgeries with { FraudulentBlockRate = new(100_000), Rationality = new(32) },
        }, 64);
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 1e9)
            .Set(rollup.ForgedProofs.RollupTrustAssumptions.Reaction, Hour)
            .Step(100);
        Assert.Equal((0, 0), (rollup.Withdrawals.Stolen.Mean(), rollup.ForgedProofs.IsFrozen.Mean()));
    }

    [Fact]
    public void Withdrawals_stay_frozen_after_a_fraudulent_block_until_the_verifier_is_fixed()
    {
        var (rollup, harness) = Run(new()
        {
            Exits = new() { Tvl = new(2e9) },
            Forgeries = new() { FraudulentBlockRate = new(100_000), ExecutionDelay = new(10 * Hour) },
        });
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.Reaction, 1)
            .Set(rollup.ForgedProofs.RollupTrustAssumptions.UpgradeWait, 48 * Hour);
        harness.Step(20).Set(rollup.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 0).Step(4);
        var remainingTvl = rollup.Withdrawals.Tvl.Span[0];
        Assert.Equal(1, rollup.ForgedProofs.IsFrozen.Mean());
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 1e20).Step(46);
        Assert.Equal(1, rollup.ForgedProofs.IsFrozen.Mean());
        Assert.True(rollup.Withdrawals.WithdrawalDelay.Span[0] > 58 * Hour);
        harness.Step(4);
        Assert.Equal((0, 0), (rollup.ForgedProofs.IsFrozen.Mean(), rollup.Withdrawals.Stolen.Mean()));
        Assert.True(remainingTvl > 0.99 * 2e9);
    }

    [Fact]
    public void A_hostile_upgrade_takes_everything()
    {
        var (rollup, harness) = Run(NoFlows);
        harness.Set(rollup.RollupContracts.UpgradeOwner.Captures, 1).Step();
        Assert.Equal((Tvl, 0), (rollup.Withdrawals.Stolen.Span[0], rollup.Withdrawals.Tvl.Span[0]));
        Assert.Equal(1, rollup.Withdrawals.Haircut.Span[0]);
    }

    [Fact]
    public void Blocks_settle_once_they_are_proven_and_final_on_the_parent_chain()
    {
        var (rollup, harness) = Run(NoFlows);
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ProvingTime, 1200)
            .Set(rollup.Sequencer.ChainFinality, 960)
            .Step(5);

        // Finality is 1200 s of proving plus 960 s on the parent chain. Withdrawals wait a further 21 hours.
        Assert.Equal(2160, rollup.Sequencer.ChainPorts.FinalityDelay.Span[0]);
        Assert.Equal(2160 + 21 * Hour, rollup.Withdrawals.WithdrawalDelay.Span[0]);
    }

    /// <summary>
    /// Without a council, 40 forgeries a year each steal a hundredth of the value. A path has at most one.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void Cheap_forgeries_occur_at_the_configured_rate_and_size()
    {
        const int Paths = 4096;
        const int Ticks = 400;
        var (rollup, harness) = Run(NoFlows with
        {
            Forgeries = NoFlows.Forgeries with { FraudulentBlockRate = new(40), ClaimShare = new(0.01) },
            Bugs = new() { BugRate = new(0) },
        }, Paths);
        harness.Set(rollup.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 1e-9)
            .Set(rollup.ForgedProofs.RollupTrustAssumptions.Reaction, InterventionWindow.Never)
            .Step();
        Assert.Equal(-Tvl * 0.01 * double.ExpM1(-40 / 8760.0),
            rollup.ForgedProofs.RollupTrustAssumptions.ExpectedLoss.Span[0], 1.0);
        harness.Step(Ticks - 1);
        AssertShare(1 - Math.Exp(-40 * (Ticks - 21) / 8760.0), rollup.Withdrawals.FraudAccepted.Mean(), Paths);
    }

    private static (ValidityRollup Rollup, Harness Harness) Run(ValidityRollup.Parameters p, int paths = 8)
    {
        var rollup = new ValidityRollup(p);
        var trust = rollup.ForgedProofs.RollupTrustAssumptions;
        var harness = new Harness(rollup, paths, Hour);
        harness.Set(rollup.Sequencer.ChainIsUp, 1).Set(rollup.Sequencer.ChainFinality, 960);
        harness.Set(trust.ForgeryCost, 1e20).Set(trust.ProvingTime, 600);
        harness.Set(trust.Reaction, 5 * Hour)
            .Set(trust.CouncilMissProbability, 0)
            .Set(rollup.Withdrawals.OutflowMultiple, 1);
        return (rollup, harness.Start());
    }
}
