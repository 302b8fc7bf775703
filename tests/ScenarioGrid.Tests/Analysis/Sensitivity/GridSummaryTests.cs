using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Sensitivity;

public sealed class GridSummaryTests
{
    /// <summary>A theft takes the bucket and its refill, which is 1M USD for every 10 minutes of response.</summary>
    private const string Bridge = """
        version: 1
        campaign: grid
        paths: 8
        scenario:
          horizon: 1h
          tick: 1h
          instances:
            bridge: {kind: multisig-bridge, tvl: 500M USD, immutable: true, limit: token-bucket,
                     bucketRate: 144M USD/d, detectionTime: 0s}
        sweep:
          bridge.bucketCapacity: {from: 10M USD, to: 100M USD, steps: 10}
          bridge.responseTime: [10m, 20m, 30m, 400m]
          bridge.keyRotation: {from: 1 /yr, to: 16 /yr, steps: 16}
        objectives: {cost: minimise bridge.runningCost.mean}
        limits: [bridge.quorumLoss < 45M USD, bridge.annualLoss < 1B USD]
        """;

    [Theory]
    [InlineData(32)]
    [InlineData(int.MaxValue)]
    public void A_sweep_of_any_size_names_its_region_its_settings_and_its_limits(int shortlist)
    {
        var campaign = TestCampaigns.Parse(Bridge);

        var grid = Summarise(campaign, CellRunner.Run(new ScenarioPlan(campaign)), shortlist);

        Assert.Equal((640, 4 * 3 * 16, 0), (grid.Done, grid.Meeting, grid.Undecided));
        Assert.Equal((false, grid.Meeting, 0), (grid.Region!.IsBreaching, grid.Region.Cells, grid.Region.Checked));
        Assert.Equal([new(0, null, 40e6, null), new SettingRange(1, null, 1800, null)], grid.Region.Ranges);
        Assert.Equal([true, true, false], grid.Settings.Select(setting => setting.Matters));
        Assert.Equal([new(448, 448, 0), new LimitEffect(0, 0, 0)], grid.Limits);

        // 40 % of the capacities meet the limits at 75 % of the times, and only the rotation of keys costs money.
        Assert.Equal(0.4 * 0.6 * 0.75 * 0.75 / (0.3 * 0.7), grid.Settings[0].Share, 1e-9);
        Assert.Equal(1, grid.Settings[2].GoalShare!.Value, 1e-9);
    }

    [Fact]
    public void The_first_results_of_a_large_grid_already_give_its_region()
    {
        var campaign = TestCampaigns.Parse(Bridge);
        var plan = new ScenarioPlan(campaign);

        var grid = Summarise(campaign, CellRunner.Run(plan, [.. plan.Cells.ListScouts().Order()]), shortlist: 32);

        Assert.Equal((640, 128), (grid.Cells, grid.Done));
        Assert.Equal([new(0, null, 40e6, null), new SettingRange(1, null, 1800, null)], grid.Region!.Ranges);
        Assert.Equal([10, 4, 16], Enumerable.Range(0, 3).Select(
            axis => plan.Cells.ListScouts().DistinctBy(cell => plan.Cells.Level(cell, axis)).Count()));
    }

    [Fact]
    public void A_sweep_of_circumstances_names_the_region_in_which_the_system_breaks()
    {
        var outcome = CampaignRuns.RunAllCells(TestCampaigns.Parse("""
            version: 1
            campaign: crash
            paths: 8
            scenario:
              horizon: 1h
              tick: 30m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
              stress:
                - {name: crash, at: 0s, shock: price-jump, market: eth, fall: 1m, recovery: 0s}
            sweep:
              crash.size: [-10 %, -30 %, -50 %, -70 %]
              crash.at: [0s, 10m]
            limits: [eth.price.p50 > 1200 USD]
            """));

        Assert.Equal((true, 4), (outcome.Assessment.Grid!.Region!.IsBreaching, outcome.Assessment.Grid.Breaching));
        Assert.Matches("Breaks at .* ≤ .50%", outcome.Print());
    }

    private static GridSummary Summarise(Campaign campaign, IEnumerable<CellResult> results, int shortlist)
    {
        var decision = new SweepDecision(campaign, shortlist);
        results.ToList().ForEach(decision.Add);
        return decision.Assess(DecisionEvidence.Pending, isFinished: false, disputedCells: 0).Grid!;
    }
}
