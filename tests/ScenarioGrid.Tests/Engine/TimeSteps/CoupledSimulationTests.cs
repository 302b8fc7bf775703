using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.TimeSteps;

public class CoupledSimulationTests
{
    private const int Paths = 40;

    [Theory]
    [InlineData("merton-jump-market, systemicIntensity: 200 /yr")]
    [InlineData("heston-market")]
    [InlineData("bootstrap-market")]
    [InlineData("replay-market, startAt: random")]
    public void A_market_reaches_the_same_prices_on_both_grids_as_in_a_plain_fine_run(string kind)
    {
        var campaign = Read($"eth: {{kind: {kind}}}");
        var fineGrid = campaign.Grid.Refine(300);

        var paths = Simulate(campaign, fineGrid, workers: 2);

        var price = campaign.IndexOfMeasure("eth.price");
        var plain = PathTrace.ComputeValues(new ScenarioPlan(campaign with { Grid = fineGrid }), cell: 0);
        Assert.Equal(plain[price], paths.Fine[price]);
        Assert.Equal(paths.Fine[price], paths.Coarse[price]);
    }

    [Fact]
    public void On_the_same_grid_a_market_with_feedback_gives_the_result_of_a_plain_run()
    {
        var campaign = Read(
            "eth: {kind: gbm-market, feedback: 1, dailyVolume: 20M USD}, "
            + "pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD}");

        var paths = Simulate(campaign, campaign.Grid, workers: 1);

        Assert.Equal(PathTrace.ComputeValues(new ScenarioPlan(campaign), cell: 0), paths.Coarse);
    }

    [Fact]
    public void A_drawdown_ignores_the_peaks_between_the_ticks_of_its_own_grid()
    {
        var campaign = Read("eth: {kind: gbm-market}") with { Grid = TimeGrid.Uniform(43_200, 1) };

        var paths = Simulate(campaign, campaign.Grid.Refine(300), workers: 1);

        var prices = paths.Coarse[campaign.IndexOfMeasure("eth.price")];
        var drawdowns = paths.Coarse[campaign.IndexOfMeasure("eth.drawdown")];
        var starts = prices.Zip(drawdowns, (price, drawdown) => price / (1 - drawdown)).ToArray();
        Assert.All(starts, start => Assert.Equal(starts[0], start, 6));
    }

    [Fact]
    public void Dividing_every_tick_refines_the_short_ticks_too()
    {
        var grid = TimeGrid.Create(1800, baseTicks: 4, finestTick: 60, (start, _) => start < 1800 ? 60 : 1800);

        var refined = grid.Refine(tick => tick / 5);

        Assert.Equal((12, 300), (refined.ShortestTick, refined.LongestTick));
        Assert.All(Enumerable.Range(0, grid.Count), index =>
            Assert.Equal(grid.GetStart(index), refined.GetStart(refined.IndexAt(grid.GetStart(index)))));
    }

    [Fact]
    public void A_block_that_is_sent_as_JSON_and_run_tick_by_tick_has_the_same_result()
    {
        var campaign = Read("eth: {kind: gbm-market}");
        var grid = TimeGrid.Create(3600, baseTicks: 12, finestTick: 600, (start, _) => start < 3600 ? 600 : 3600);
        var block = new BlockRequest([0]) { FirstPath = 16, Series = [0], Grid = grid, MarketGrid = grid.Refine(300) };
        var request = new CaseRequest([], Paths: 5) { Block = block };

        var received = CaseRequest.FromJson(request.ToJson());
        var plan = CaseSimulator.CreatePlan(campaign, received);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]);
        for (var tick = 0; tick < grid.Count; tick++)
        {
            Assert.False(runner.IsDone);
            runner.Advance(pathTicks: 1);
        }

        var result = CellResult.Read(Assert.Single(runner.TakeResults()).ToBytes());
        Assert.Equal(request.ToJson(), received.ToJson());
        Assert.Equal(1 + grid.Count, result.PathValues.Count);
        Assert.Equal(CaseSimulator.Run(campaign, request).PathValues, result.PathValues);
    }

    private static CoupledPaths Simulate(Campaign campaign, TimeGrid fineGrid, int workers)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = workers };
        var coupled = new CoupledCase(new CaseRequest([], Paths), campaign.Grid, fineGrid);
        int[] measures = [.. Enumerable.Range(0, campaign.Measures.Count)];
        var paths = Assert.Single(CoupledSimulation.Run([coupled], measures, new LocalCaseRunner(campaign, options)));
        Assert.Null(paths.Error);
        return paths;
    }

    private static Campaign Read(string instances) => CampaignLoader.Parse($$"""
        version: 1
        campaign: coupled
        seed: 5
        paths: {{Paths}}
        scenario:
          horizon: 12h
          tick: 1h
          instances: { {{instances}} }
          stress: [{at: 2h, shock: price-jump, market: eth, size: -20 %, fall: 3h, recovery: 24h}]
        """, BuiltInComponents.Catalog);
}
