using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Selection;

public class TradeOffsTests
{
    private static readonly Campaign Campaign = TestCampaigns.Parse("""
        version: 1
        campaign: off
        paths: 100
        scenario: {horizon: 1d, tick: 1h, instances: {bridge: {kind: multisig-bridge}}}
        sweep: {bridge.threshold: [7, 8, 9, 10, 11]}
        uncertainties: {}
        objectives:
          robustness: minimise bridge.stolen.mean
          efficiency: minimise bridge.runningCost.mean
        limits: [bridge.delay.mean < 3m]
        """);

    // Each row holds the losses of one option in three cases. The smallest losses per case are 3, 4 and 2.
    [Fact]
    public void Regret_is_the_largest_gap_to_the_best_option_in_any_case() =>
        Assert.Equal([5, 3, 5, 8], TradeOffs.ComputeRegrets([[5, 9, 2], [6, 6, 5], [8, 4, 7], [3, 12, 6]])
            .Select(r => r.Regret));

    [Fact]
    public void A_limit_that_excludes_a_better_cell_is_reported_with_that_cell()
    {
        // The knee is the fourth cell, which violates the delay limit.
        var tradeOffs = Analyse([(90, 10, 60), (70, 12, 60), (50, 20, 60), (10, 22, 600), (9, 90, 600)]);

        Assert.Equal([(0, 3L)], tradeOffs.WithoutLimit.Select(o => (o.Limit, o.Cell.Index)));
    }

    [Fact]
    public void Doubling_the_weight_of_an_objective_moves_the_choice_towards_its_best_cell()
    {
        var tradeOffs = Analyse([(100, 0, 60), (60, 20, 60), (35, 40, 60), (15, 70, 60), (0, 100, 60)]);

        Assert.All(
            tradeOffs.WithDoubleWeight, o => Assert.True(o.Objective == 0 ? o.Cell.Index >= 3 : o.Cell.Index <= 1));
        Assert.NotEmpty(tradeOffs.WithDoubleWeight);
        Assert.Empty(tradeOffs.WithoutLimit);
    }

    private static TradeOffs Analyse((double Stolen, double Cost, double Delay)[] cells)
    {
        var results = cells.Select((c, i) =>
        {
            var estimates = new Estimate[Campaign.Measures.Count * Campaign.Statistics.Count];
            foreach (var ((measure, statistic), v) in Campaign.CriterionStatistics().Zip([c.Stolen, c.Cost, c.Delay]))
            {
                estimates[measure * Campaign.Statistics.Count + statistic] = new Estimate(v, v, v, 0, 100);
            }

            return new CellResult(i, estimates, null);
        });
        return TradeOffs.Compute(
            Campaign, Frontier.Compute(Campaign, new CellGrid(Campaign.Sweep, Campaign.Seed), results));
    }
}
