using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>
/// Tests the explanations of attacks that never start or cannot succeed. In the campaigns, "pump" is an attack that
/// raises a pool's price to manipulate an oracle.
/// </summary>
public class BlockedAttackTests
{
    [Fact]
    public void An_attack_that_arbitrage_hides_is_reported_with_a_remedy()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("infeasible-attack-venue")));
        Assert.Equal((0, true), (data.Reported!.Index, data.Reported.MeetsLimits));
        Assert.Matches("pump. never started.*pool.arbitrageTiming: next-tick", Assert.Single(GetSentences(data)));
        Assert.Equal(1, Mean(data, cell: 1, "pump.success"));
        Assert.False(data.Cells[1].MeetsLimits);
    }

    [Fact]
    public void The_expected_cost_of_an_attack_allows_for_arbitrage()
    {
        // The expected cost is that of the first round, while the cost covers all rounds.
        var campaign = CampaignRuns.Read("infeasible-attack-plan", "pump.repeat=false");
        var data = new ReportData(CampaignRuns.RunAllCells(campaign));
        Assert.False(data.Reported!.MeetsLimits);
        Assert.Empty(GetSentences(data));
        Assert.Equal(1, Mean(data, cell: 0, "pump.success"));
        Assert.Equal(Mean(data, cell: 0, "pump.cost"), Mean(data, cell: 0, "pump.expectedCost"), tolerance: 5000.0);
    }

    /// <summary>
    /// The oracle averages over 10 minutes, and a hold time of 0 stands for that whole window. Holding the price for
    /// half the time needs more than twice the price move.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void Holding_the_price_for_the_whole_window_is_cheapest()
    {
        static double Cost(string holdTime)
        {
            var campaign = CampaignRuns.Read("infeasible-attack-venue", $"pump.holdTime={holdTime}");
            return Mean(new ReportData(CampaignRuns.RunAllCells(campaign)), cell: 1, "pump.expectedCost");
        }

        Assert.Equal(Cost("10m"), Cost("0s"));
        Assert.True(Cost("0s") < Cost("5m"));
    }

    [Fact]
    public void An_attack_that_exceeds_the_horizon_is_reported()
    {
        var data = new ReportData(
            CampaignRuns.RunAllCells(CampaignRuns.Read("infeasible-attack-plan", "scenario.horizon=35m")));
        Assert.Matches("pump. could not succeed: .*horizon", Assert.Single(GetSentences(data)));
    }

    /// <summary>Most attacks name their victim in the slot "target", but this one uses "governance".</summary>
    [Fact]
    public void The_target_of_an_attack_that_is_out_of_reach_is_named()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse("""
            version: 1
            campaign: votes
            description: Test.
            seed: 7
            paths: 32
            scenario:
              horizon: 2d
              tick: 1h
              instances:
                gov: {kind: gbm-market, spot: 48 USD}
                pool: {kind: constant-product-venue, market: gov}
                dao: {kind: token-governance, timelock: 2d, guardians: 8, votingDelay: 43.8h}
              stress:
                - {name: attacker, at: 1h, attack: vote-buying, governance: dao, venue: pool, market: gov,
                   source: borrowed}
            sweep:
              dao.timelock: [1d, 2d]
            objectives:
              robustness: minimise dao.stolen.mean
            """)));
        Assert.Matches("attacker. never started.* dao .*out of reach", Assert.Single(GetSentences(data)));
    }

    /// <summary>An attacker with 0.1 % of the hash power almost never reorganises six blocks.</summary>
    [Fact]
    public void A_negligible_gain_is_described_as_less_than_a_cent()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse("""
            version: 1
            campaign: miner
            description: Test.
            seed: 7
            paths: 32
            scenario:
              horizon: 2d
              tick: 1h
              instances:
                bitcoin: {kind: proof-of-work-chain, rentableHash: 0.001}
                desk: {kind: exchange-deposits, chain: bitcoin}
              stress:
                - {name: miner, at: 1h, attack: double-spend, target: desk}
            sweep:
              desk.confirmations: [6 blocks, 7 blocks]
            objectives:
              robustness: minimise desk.stolen.mean
            """)));
        Assert.EndsWith("< $0.01.", Assert.Single(GetSentences(data)));
    }

    /// <summary>
    /// The Mango attack of October 2022 took 110M to 116M USD, which the model matches within a factor of three. In
    /// deeper pools, the historical budget is too small.
    /// </summary>
    [Fact]
    public void A_historical_attack_matches_its_recorded_loss_and_exceeds_its_budget_in_deeper_pools()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("thin-pool")));
        Assert.InRange(Mean(data, cell: 0, "lender.attackBadDebt"), 110e6 / 3, 116e6 * 3);
        Assert.NotEqual(0, data.Reported!.Index);
        var finding = Assert.Single(data.Assessment.Findings, found => found.Code == FindingCode.AttackOverBudget);
        Assert.Equal("mango-twap-manipulation", finding.Subject);
        Assert.Equal(25.2e6, finding.Figures["cost"], tolerance: 0.5e6);
        Assert.Equal(118e6, finding.Figures["potentialGain"], tolerance: 0.5e6);
        Assert.Contains("mango-twap-manipulation.budget", Assert.Single(GetSentences(data)), StringComparison.Ordinal);
    }

    private static double Mean(ReportData data, long cell, string measure) =>
        data.GetEstimate(cell, data.Campaign.IndexOfMeasure(measure), "mean")!.Value.Value;

    private static List<string> GetSentences(ReportData data) => data.GetSentences(
        FindingCode.AttackHiddenByArbitrage, FindingCode.AttackExceedsHorizon, FindingCode.AttackOverBudget,
        FindingCode.AttackUnprofitable, FindingCode.AttackOutOfReach, FindingCode.AttackWithoutOpportunity);
}
