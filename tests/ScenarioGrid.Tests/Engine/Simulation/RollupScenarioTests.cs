namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A rollup, its prover and the council that may change its contracts.</summary>
/// <remarks>Bugs are off where designs are compared, because they add the same loss to each.</remarks>
[Trait("Run", "Nightly")]
public class RollupScenarioTests
{
    /// <summary>
    /// With no upgrade delay, stolen council keys are the main risk. With a long delay, a broken prover stays
    /// exploitable. The best delay is in between, for both execution delays.
    /// </summary>
    [Theory]
    [InlineData("3h")]
    [InlineData("21h")]
    [Trait("Length", "Long")]
    public void An_intermediate_upgrade_delay_minimises_the_expected_loss(string executionDelay)
    {
        double Loss(string upgradeDelay) => Run(executionDelay, upgradeDelay)("rollup.expectedLoss");
        var best = Loss("1d");
        Assert.True(Loss("0s") > 2 * best, $"{Loss("0s")} with no delay, {best} with a day");
        Assert.True(Loss("30d") > 2 * best, $"{Loss("30d")} with a month, {best} with a day");
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_expected_loss_matches_the_mean_simulated_theft()
    {
        var run = Run("3h", "1d", "provers: 1500, breakRate: 10 /yr, repairTime: 1h",
            "claimShare: 5 %, fraudulentBlockRate: 400 /yr", paths: 2048);
        var expected = run("rollup.expectedLoss");
        var simulated = run("rollup.stolen");
        Assert.True(Math.Abs(simulated / expected - 1) < 0.1, $"{simulated} stolen, {expected} expected");
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_broken_prover_causes_no_loss_if_claims_can_also_be_challenged()
    {
        var run = Run("3h", "1d", "provers: 1500, breakRate: 40 /yr", "fraudulentBlockRate: 400 /yr");
        Assert.True(run("rollup.stolen") > 1e8);
        Assert.Equal(0, run("both.stolen"));
        Assert.True(run("both.expectedLoss") < 1e-3 * run("rollup.expectedLoss"));
    }

    /// <summary>
    /// The two rollups execute 4M gas per second in total. A fleet of 150 provers can prove slightly more than half of
    /// that.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void Blocks_settle_as_fast_as_the_fleet_proves_them()
    {
        var many = Run("3h", "1d");
        var few = Run("3h", "1d", "provers: 150");
        // The base chain takes 960 s to finalise a block. Proving adds the rest.
        Assert.InRange(many("rollup.settlementMax"), 960 + 600, 960 + 1260);
        Assert.True(few("rollup.settlementMax") > 20 * 86_400, $"{few("rollup.settlementMax")} s");
        Assert.True(few("rollup.finalityDelay") > 10 * many("rollup.finalityDelay"));
        Assert.True(few("prover.provingCost") < many("prover.provingCost") / 2);
    }

    [Theory]
    [InlineData("0s")]
    [InlineData("1d")]
    public void A_council_reports_the_loss_of_the_rollups_that_it_owns(string at)
    {
        var run = CampaignRun.Means($$"""
            version: 1
            campaign: keys
            description: Test.
            seed: 1
            paths: 64
            scenario:
              horizon: 5d
              tick: 2h
              instances:
                ethereum: {kind: proof-of-stake-chain}
                council: {kind: security-council, upgradeDelay: 0s, missProbability: 1 %}
                rollup: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, council: council, airgap: 3.5d}
              stress:
                - {name: thieves, at: {{at}}, shock: key-compromise, target: council}
            objectives:
              robustness: minimise rollup.stolen.mean
              scalability: minimise rollup.withdrawalDelay.mean
            """);
        Assert.Equal(1, run("council.stolen") / run("rollup.stolen"), 1e-3);
        Assert.True(run("rollup.stolen") > 1e8, $"{run("rollup.stolen")} stolen");
    }

    private static Func<string, double> Run(
        string executionDelay, string upgradeDelay, string prover = "provers: 1500", string rollup = "",
        int paths = 512) =>
        CampaignRun.Means($$"""
        version: 1
        campaign: rollup
        description: Test.
        seed: 7
        paths: {{paths}}
        scenario:
          horizon: 60d
          tick: 1h
          instances:
            ethereum: {kind: proof-of-stake-chain}
            prover: {kind: prover-fleet, chain: ethereum, {{prover}}}
            council: {kind: security-council, missProbability: 1 %, upgradeDelay: {{upgradeDelay}}}
            rollup: {kind: validity-rollup, tvl: 2B USD, chain: ethereum, prover: prover, council: council,
                bugRate: 0 /yr,
                     executionDelay: {{executionDelay}}{{(rollup.Length > 0 ? ", " + rollup : "")}}}
            both: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, prover: prover, council: council,
                airgap: 3.5d,
                   bugRate: 0 /yr}
        objectives:
          robustness: minimise rollup.expectedLoss.mean
          scalability: minimise rollup.withdrawalDelay.mean
        """);
}
