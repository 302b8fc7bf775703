using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Analysis;

/// <summary>ScenarioGrid as a library: loading, changing, running and stress testing a campaign.</summary>
public class CampaignRunnerTests
{
    private const string Text = """
        version: 1
        campaign: library
        seed: 7
        paths: 64
        scenario:
          horizon: 2d
          tick: 1h
          instances:
            ethereum: {kind: proof-of-stake-chain}
            b: {kind: liquidity-network-bridge, chain: ethereum, outflow: 300 USD/s}
        sweep: {b.liquidity: [100k USD, 1M USD, 20M USD]}
        uncertainties: {b.outflow: [400 USD/s]}
        objectives: {efficiency: minimise b.runningCost.mean, scalability: minimise b.delay.p99.9}
        limits: [b.delay.mean < 1h, b.annualLoss < 10B USD]

        """;

    private static readonly Campaign Bridge = CampaignLoader.Parse(Text, BuiltInComponents.Catalog);

    [Theory]
    [InlineData(1, 64)]
    [InlineData(2, 8)]
    [InlineData(16, 128)]
    public async Task Workers_and_block_size_do_not_change_the_results(int workers, int blockPaths)
    {
        var options = new CampaignRunOptions { Workers = workers, BlockPaths = blockPaths };

        var result = await CampaignRunner.RunAsync(Bridge, options);

        Assert.Equal(CellResult.Hash(CellRunner.Run(new ScenarioPlan(Bridge))), result.ResultHash);
    }

    [Theory]
    [InlineData("", RunStatus.Pass)]
    [InlineData("current: {b.liquidity: 100k USD}", RunStatus.Fail)]
    public async Task The_status_is_that_of_the_current_configuration_if_there_is_one(string line, RunStatus status)
    {
        var result = await CampaignRunner.RunAsync(CampaignLoader.Parse(Text + line, BuiltInComponents.Catalog));

        Assert.Equal(status, result.Assessment.Status);
        Assert.Equal(20e6, result.GetSettings(result.Frontier.Recommendation!.Cell.Index)["b.liquidity"]);
    }

    [Fact]
    public async Task A_statistic_is_read_by_name_and_a_misspelt_name_gets_a_suggestion()
    {
        var result = await CampaignRunner.RunAsync(Bridge);

        Assert.Equal(result.Frontier.Cells[1].Objectives[0], result.GetEstimate(1, "b.runningCost.mean"));
        Assert.True(result.GetEstimate(0, "b.delay.p99.9").Value > 3600);
        var error = Assert.Throws<ArgumentException>(() => result.GetEstimate(0, "b.dellay.mean"));
        Assert.Contains("'b.delay.mean'", error.Message);
    }

    [Fact]
    public async Task Progress_ends_with_all_cells_done()
    {
        var reports = new List<RunProgress>();

        await CampaignRunner.RunAsync(Bridge, progress: new InlineProgress(reports.Add));

        Assert.Equal((3, 3, 0), (reports[^1].Cells, reports[^1].Done, reports[^1].Failed));
        Assert.Equal(reports.OrderBy(report => report.PathTicks), reports);
    }

    [Fact]
    public async Task A_cancelled_run_returns_no_partial_result()
    {
        using var cancellation = new CancellationTokenSource();
        var progress = new InlineProgress(_ => cancellation.Cancel());

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => CampaignRunner.RunAsync(Bridge, new() { Workers = 1 }, progress, cancellation.Token));
    }

    [Fact]
    public void An_invalid_campaign_throws_one_exception_with_all_errors()
    {
        var text = Text.Replace("seed: 7", "seed: seven").Replace("outflow: 300", "outflo: 300");

        var error = Assert.Throws<CampaignException>(() => CampaignLoader.Parse(text, BuiltInComponents.Catalog));

        Assert.Equal([3, 10], error.Diagnostics.Select(diagnostic => diagnostic.Line));
    }

    [Fact]
    public async Task The_text_of_a_changed_campaign_gives_the_same_results_as_the_campaign()
    {
        AxisValue[] heavyOutflow = [new(Bridge.StressCases.Axes[0], 1000.0 / 3)];
        var changed = Bridge.WithPaths(16).WithListedStressCases([heavyOutflow]).WithOnlyCells([2]);

        var result = await CampaignRunner.RunAsync(changed);
        var fromText = await CampaignRunner.RunAsync(CampaignLoader.Parse(changed.Text, BuiltInComponents.Catalog));

        Assert.Equal(16, Assert.Single(result.Results).Paths);
        Assert.Equal(20e6, result.GetSettings(0)["b.liquidity"]);
        Assert.Contains(changed.StressCases.All, stressCase => stressCase.Settings is [1000.0 / 3]);
        Assert.Equal(result.ResultHash, fromText.ResultHash);
    }

    [Fact]
    public async Task A_reverse_stress_test_finds_the_outflow_that_exhausts_the_liquidity()
    {
        var host = new LocalSearchHost(workers: 1, CancellationToken.None);
        var campaign = CampaignLoader.Parse(Text.Replace("400 USD/s", "800 USD/s"), BuiltInComponents.Catalog);

        var ample = await ReverseStressTest.RunAndAssessAsync(campaign, cell: 2, host);
        var scarce = await ReverseStressTest.RunAndAssessAsync(campaign, cell: 0, host);

        // Transfers settle after two hours and the chain's finality, about 8,000 s, so 20M USD pays out at most
        // 2,500 USD/s. Bursts of demand form a queue somewhat below that. The outflow is 300 USD/s at distance 0, and
        // rises by 500 USD/s per unit of distance.
        Assert.Equal(RunStatus.Pass, ample!.Status);
        Assert.InRange(300 + 500 * ample.Nearest!.Evaluation.Distance, 2000, 2500);
        Assert.Equal(RunStatus.Fail, scarce!.Status);
        Assert.Empty(scarce.BreakingPoints);
    }

    private sealed class InlineProgress(Action<RunProgress> report) : IProgress<RunProgress>
    {
        public void Report(RunProgress value) => report(value);
    }
}
