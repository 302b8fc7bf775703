using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting;

public class BlockedAttackTests
{
    [Fact]
    public void A_threshold_that_nobody_could_break_is_said_to_prove_nothing()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("disarmed-venue")));
        Assert.Equal((0, true), (data.Judged!.Index, data.Judged.Passes));
        Assert.Equal(["pump never began: arbitrage answers within the tick, so no block shows the pushed price; set "
            + "pool.arbitrageTiming: next-tick to test it."], GetSentences(data));
        Assert.Equal(1, Mean(data, cell: 1, "pump.success"));
        Assert.False(data.Cells[1].Passes);
    }

    [Fact]
    public void A_plan_reckons_with_the_arbitrage_that_there_is()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("disarmed-plan")));
        Assert.False(data.Judged!.Passes);
        Assert.Empty(GetSentences(data));
        Assert.Equal(1, Mean(data, cell: 0, "pump.success"));
        Assert.Equal(Mean(data, cell: 0, "pump.cost"), Mean(data, cell: 0, "pump.expectedCost"), 5000.0);
    }

    /// <summary>Half the time takes more than twice the push, so who may choose holds the price for the whole
    /// window.</summary>
    [Fact]
    public void To_hold_the_price_for_the_whole_window_is_cheapest()
    {
        double Cost(string hold) => Mean(new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("disarmed-venue",
            $"pump.holdTime={hold}"))), cell: 1, "pump.expectedCost");
        Assert.Equal(Cost("10m"), Cost("0s"));
        Assert.True(Cost("0s") < Cost("5m"));
    }

    [Fact]
    public void An_attack_that_cannot_end_in_time_says_so()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("disarmed-plan", "scenario.horizon=35m")));
        Assert.Equal(["pump could not succeed: the scenario ends before it is over; set a longer horizon to test it."],
            GetSentences(data));
    }

    /// <summary>Whom an attack aims at is its target in one kind, its governance in another.</summary>
    [Fact]
    public void Whoever_nobody_can_reach_is_named()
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
                dao: {kind: token-governance}
              stress:
                - {name: thief, at: 1h, attack: vote-buying, governance: dao, venue: pool, market: gov,
                   source: borrowed}
            sweep:
              dao.timelock: [1d, 2d]
            objectives:
              robustness: minimise dao.stolen.mean
            """)));
        Assert.Equal(["thief never began: it cannot reach its aim, as dao is set."], GetSentences(data));
    }

    /// <summary>Who has a thousandth of the hash power hardly ever undoes six blocks.</summary>
    [Fact]
    public void Next_to_nothing_is_said_in_words()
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
                desk: {kind: deposit-desk, chain: bitcoin}
              stress:
                - {name: miner, at: 1h, attack: double-spend, target: desk}
            sweep:
              desk.confirmations: [6 blocks, 7 blocks]
            objectives:
              robustness: minimise desk.stolen.mean
            """)));
        Assert.EndsWith("and bring less than a cent.", Assert.Single(GetSentences(data)));
    }

    /// <summary>October 2022: 110 to 116M USD were taken, within a factor of three. In deeper pools the budget of then
    /// does not reach, and the sentence says so.</summary>
    [Fact]
    public void A_recorded_attack_takes_what_it_took_or_says_which_setting_prevents_it()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("thin-pool")));
        Assert.InRange(Mean(data, cell: 0, "lender.badDebtOfAttacks"), 110e6 / 3, 116e6 * 3);
        Assert.NotEqual(0, data.Judged!.Index);
        var finding = Assert.Single(data.Assessment.Findings, found => found.Code == FindingCode.AttackOverBudget);
        Assert.Equal("mango-twap-manipulation", finding.Subject);
        Assert.Equal(23e6, finding.Figures["cost"], 0.5e6);
        Assert.Equal(91e6, finding.Figures["potentialGain"], 0.5e6);
        Assert.EndsWith("a larger mango-twap-manipulation.budget tests it.", Assert.Single(GetSentences(data)));
    }

    private static double Mean(ReportData data, long cell, string measure) =>
        data.EstimateOf(cell, data.Campaign.IndexOfMeasure(measure), "mean")!.Value.Value;

    private static List<string> GetSentences(ReportData data) => data.GetSentences(
        FindingCode.AttackHiddenByArbitrage, FindingCode.AttackExceedsHorizon, FindingCode.AttackOverBudget,
        FindingCode.AttackUnprofitable, FindingCode.AttackOutOfReach, FindingCode.AttackWithoutOpportunity);
}
