using System.Text;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Hosting.Tests.Client;

[Trait("Length", "Long")]
public sealed class GridClientTests(SiloHostTests.TwoSilos silos) : IClassFixture<SiloHostTests.TwoSilos>
{
    private const string Bridge = """
        version: 1
        campaign: bridge
        paths: 32
        scenario:
          horizon: 1h
          tick: 1h
          instances:
            bridge: {kind: liquidity-network-bridge, outflow: 300 USD/s, burst: 0, failureRate: 0.5 /yr}
        sweep:
          bridge.liquidity: {from: 1M USD, to: 45M USD, steps: 12}
          bridge.settlementTime: [1h, 25h]
        store: []
        objectives:
          cost: minimise bridge.runningCost.mean
        limits:
          - bridge.annualLoss < 2M USD
          - bridge.liquid.p50 > 5M USD
        """;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_campaign_has_the_result_of_a_local_run_over_either_transport(bool usesHttp)
    {
        var campaign = Parse(Bridge);
        var progress = new ImmediateProgress();
        await using var grid = await ConnectAsync(usesHttp);

        var result = await grid.RunAsync(campaign, progress);

        AssertEqual(await CampaignRunner.RunAsync(campaign), result);
        Assert.Equal((24, 24, 24), (progress.Latest.Cells, progress.Latest.Done, result.Results.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_stored_record_gives_the_result_without_the_engine(bool usesHttp)
    {
        var campaign = Parse(Bridge);
        await using var grid = await ConnectAsync(usesHttp);
        var id = (await grid.SubmitAsync(campaign)).Campaign;
        var decided = await grid.GetResultAsync(id, campaign.Catalog);

        // An empty catalog belongs to another version, and cannot bind the campaign.
        var stored = await grid.GetResultAsync(id, new ComponentCatalog());
        var page = await (await grid.GetRecordAsync(id, new ComponentCatalog())).ReadAsync(RunLayout.Page);

        static object Summarise(CampaignResult result) => (
            result.Assessment.Reason, result.Assessment.Action, result.Assessment.Counts, result.ResultHash,
            result.Frontier.Recommendation!.Cell.Index,
            result.Assessment.GetVerdict(result.Frontier.Recommendation.Cell),
            result.GetEstimate(7, "bridge.liquid.p50"), result.GetSettings(7)["bridge.liquidity"]);
        Assert.Equal(Summarise(decided), Summarise(stored));
        Assert.Throws<InvalidOperationException>(() => stored.Campaign);
        Assert.Contains(ReportAssets.ChartLibrary, Encoding.UTF8.GetString(page!), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_record_counts_towards_the_store_and_is_removed_with_its_campaign()
    {
        var store = silos.First.Services.GetRequiredService<IJobStore>();
        await using var grid = await ConnectAsync(usesHttp: true);
        var id = (await grid.SubmitAsync(Parse($"{Bridge}\nseed: 77"))).Campaign;
        await grid.GetResultAsync(id, BuiltInComponents.Catalog);
        var stored = await store.ReadAsync(StoreKeys.Record(id), StoreKeys.Campaign(id));

        await grid.Service.RemoveAsync(id, grid.Caller);

        Assert.InRange(stored[0].Value!.Length, 10_000, CampaignRecord.Read(stored[1].Value!).Size.RecordBytes);
        Assert.Null((await store.ReadAsync(StoreKeys.Record(id)))[0].Value);
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task A_large_sweep_has_the_decision_of_a_local_run_and_a_report_page()
    {
        const string Today = "current: {bridge.liquidity: 20M USD, bridge.settlementTime: 25h}";
        var large = Bridge.Replace("steps: 12", "steps: 4401", StringComparison.Ordinal)
            .Replace("< 2M USD", "< 15M USD", StringComparison.Ordinal);
        var campaign = Parse($"{large}\n  - bridge.delay.p50 < 30m\n{Today}");
        await using var grid = await ConnectAsync(usesHttp: true);
        using var browser = silos.CreateClient(silos.Second);

        var id = (await grid.SubmitAsync(campaign)).Campaign;
        var result = await grid.GetResultAsync(id, BuiltInComponents.Catalog);

        AssertEqual(await CampaignRunner.RunAsync(campaign), result);
        Assert.Equal(4401 * 2, result.Results.Count + result.Assessment.Counts.Omitted);
        Assert.NotEmpty(result.Evidence.Recalled);
        Assert.Equal(4401 * 2, await grid.ReadResultsAsync(id).CountAsync());
        Assert.Contains("8,802 configurations", await browser.GetStringAsync($"/runs/{id}/report"));
    }

    [Fact]
    public async Task Cancelling_a_run_cancels_its_campaign()
    {
        var endless = Bridge.Replace("horizon: 1h", "horizon: 3000d", StringComparison.Ordinal)
            .Replace("paths: 32", "paths: 65536", StringComparison.Ordinal)
            .Replace("campaign: bridge", "campaign: endless", StringComparison.Ordinal);
        using var stop = new CancellationTokenSource();
        await using var grid = await ConnectAsync(usesHttp: true);

        var run = grid.RunAsync(Parse(endless), new ImmediateProgress(stop.Cancel), stop.Token);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        Assert.Equal(CampaignState.Cancelled, (await grid.Client.GetStatusAsync("endless-01")).State);
    }

    private Task<GridClient> ConnectAsync(bool usesHttp) => usesHttp
        ? GridClient.ConnectAsync(HttpApi.GetUrl(silos.First)!, new GridClientOptions { Token = silos.Token })
        : GridClient.ConnectAsync($"redis://{silos.Redis.Address}");

    private static Campaign Parse(string text) => CampaignLoader.Parse(text, BuiltInComponents.Catalog);

    private static void AssertEqual(CampaignResult local, CampaignResult remote)
    {
        var cell = local.Frontier.Recommendation!.Cell.Index;
        Assert.Equal(local.Assessment.Action, remote.Assessment.Action);
        Assert.Equal((local.ResultHash, local.Assessment.Status), (remote.ResultHash, remote.Assessment.Status));
        Assert.Equal(local.Assessment.Counts, remote.Assessment.Counts);
        Assert.Equal(cell, remote.Frontier.Recommendation!.Cell.Index);
        Assert.Equal(
            DecisionFormat.Write(local.Evidence, ""), DecisionFormat.Write(remote.Evidence with { Reruns = null }, ""));
    }

    private sealed class ImmediateProgress(Action? onReport = null) : IProgress<RunProgress>
    {
        public RunProgress Latest { get; private set; }

        public void Report(RunProgress value)
        {
            Latest = value;
            onReport?.Invoke();
        }
    }
}
