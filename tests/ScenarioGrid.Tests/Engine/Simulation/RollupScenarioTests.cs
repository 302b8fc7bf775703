namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A rollup, its prover and the council that may change its contracts.</summary>
public class RollupScenarioTests
{
    /// <summary>Three hours or twenty-one: keys that act at once are the weakest link, and a break that waits for a
    /// long upgrade stays open; the best delay lies between.</summary>
    [Theory]
    [InlineData("3h")]
    [InlineData("21h")]
    public void The_best_upgrade_delay_lies_between_two_cliffs(string executionDelay)
    {
        double Loss(string upgradeDelay) => Run(executionDelay, upgradeDelay)("rollup.expectedLoss");
        var best = Loss("1d");
        Assert.True(Loss("0s") > 2 * best, $"{Loss("0s")} with keys that act at once, {best} with a day");
        Assert.True(Loss("30d") > 2 * best, $"{Loss("30d")} with a month, {best} with a day");
    }

    [Fact]
    public void What_is_expected_to_be_stolen_is_stolen_in_the_mean()
    {
        var run = Run("3h", "1d", "provers: 1500, breakRate: 10 /yr, repairTime: 1h",
            "claimShare: 5 %, falseBlocks: 400 /yr", 2048);
        var (told, met) = (run("rollup.expectedLoss"), run("rollup.stolen"));
        Assert.True(Math.Abs(met / told - 1) < 0.1, $"{met} stolen, {told} expected");
    }

    [Fact]
    public void A_break_is_no_harm_where_every_claim_can_be_refuted_as_well()
    {
        var run = Run("3h", "1d", "provers: 1500, breakRate: 40 /yr", "falseBlocks: 400 /yr");
        Assert.True(run("rollup.stolen") > 1e8);
        Assert.Equal(0, run("both.stolen"));
        Assert.True(run("both.expectedLoss") < 1e-3 * run("rollup.expectedLoss"));
    }

    /// <summary>Two rollups execute 4M gas a second in all; 150 machines prove a little more than half of it.</summary>
    [Fact]
    public void Blocks_settle_as_fast_as_the_fleet_proves_them()
    {
        var (many, few) = (Run("3h", "1d"), Run("3h", "1d", "provers: 150"));
        Assert.InRange(many("rollup.settlementMax"), 960 + 600, 960 + 1260);
        Assert.True(few("rollup.settlementMax") > 20 * 86_400, $"{few("rollup.settlementMax")} s");
        Assert.True(few("rollup.finalityDelay") > 10 * many("rollup.finalityDelay"));
        Assert.True(few("prover.provingCost") < many("prover.provingCost") / 2);
    }

    /// <summary>Thieves of keys come for what hangs on the council, though only the rollup names it.</summary>
    [Theory]
    [InlineData("0s")]
    [InlineData("1d")]
    public void Thieves_of_keys_know_which_rollups_trust_the_council(string at)
    {
        var run = CampaignRun.Means($$"""
            version: 1
            campaign: keys
            about: Test.
            seed: 1
            paths: 64
            scenario:
              horizon: 5d
              tick: 2h
              instances:
                ethereum: {kind: proof-of-stake-chain}
                council: {kind: security-council, upgradeDelay: 0s}
                rollup: {kind: optimistic-rollup, chain: ethereum, council: council}
              stress:
                - {name: thieves, at: {{at}}, attack: bridge-key-compromise, target: council, for: 4d,
                   effort: 10000 /yr}
            objectives:
              robustness: minimise rollup.stolen.mean
              scalability: minimise rollup.withdrawalDelay.mean
            """);
        Assert.Equal(1, run("thieves.engaged"));
        Assert.True(run("rollup.stolen") > 1e8, $"{run("rollup.stolen")} stolen");
    }

    private static Func<string, double> Run(
        string executionDelay, string upgradeDelay, string prover = "provers: 1500", string rollup = "",
        int paths = 512) =>
        CampaignRun.Means($$"""
        version: 1
        campaign: rollup
        about: Test.
        seed: 7
        paths: {{paths}}
        scenario:
          horizon: 60d
          tick: 1h
          instances:
            ethereum: {kind: proof-of-stake-chain}
            prover: {kind: prover-fleet, chain: ethereum, {{prover}}}
            council: {kind: security-council, upgradeDelay: {{upgradeDelay}}}
            rollup: {kind: validity-rollup, chain: ethereum, prover: prover, council: council,
                     executionDelay: {{executionDelay}}{{(rollup.Length > 0 ? ", " + rollup : "")}}}
            both: {kind: optimistic-rollup, chain: ethereum, prover: prover, council: council}
        objectives:
          robustness: minimise rollup.expectedLoss.mean
          scalability: minimise rollup.withdrawalDelay.mean
        """);
}
