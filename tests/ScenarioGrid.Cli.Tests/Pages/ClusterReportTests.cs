using System.Net;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The pages of a cluster's campaign are computed in memory, within a limit.</summary>
[Collection(SmallRun.Collection)]
public sealed class ClusterReportTests(SmallRun run) : IAsyncLifetime
{
    private const string Id = "small-01";

    private readonly FakeCampaignService _service = new();
    private SmallCampaign _small = null!;

    public async Task InitializeAsync()
    {
        _small = await SmallCampaign.ReadAsync(run);
        _service.Campaigns[Id] = FakeCampaign.Completed(_small.Submission, _small.Results);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Every_page_of_a_campaign_is_served_from_one_transfer_into_memory()
    {
        var runs = CreateRuns(long.MaxValue);
        await using var site = await PageSite.StartAsync(runs);

        string[] pages = ["report", "replay"];
        foreach (var page in pages)
        {
            Assert.Equal(HttpStatusCode.OK, (await site.Client.GetAsync($"/runs/{Id}/{page}")).StatusCode);
        }

        Assert.True((await FetchAsync(runs, Id)).IsInMemory);
        Assert.Single(_service.Calls, call => call == nameof(ICampaignService.GetResultsAsync));
    }

    [Fact]
    public async Task New_results_do_not_change_a_run_that_a_page_is_reading()
    {
        var campaign = FakeCampaign.Running(_small.Submission);
        _service.Campaigns[Id] = campaign;
        var runs = CreateRuns(long.MaxValue);
        campaign.AddResults(_small.Results.Take(5));
        var growing = await FetchAsync(runs, Id);

        campaign.AddResults(_small.Results.Skip(5));
        campaign.Complete(_small.Results);
        var complete = await FetchAsync(runs, Id);

        Assert.Equal(5, growing.Count);
        Assert.Equal(campaign.Status.ResultHash, complete.Manifest.ResultHash);
    }

    [Fact]
    public async Task The_least_recently_used_run_is_evicted_to_make_room()
    {
        var bytes = (await FetchAsync(CreateRuns(long.MaxValue), Id)).Digest.Decision.ShortlistBytes;
        var runs = CreateRuns(bytes * 3 / 2);
        _service.Campaigns["other"] = FakeCampaign.Completed(_small.Submission with { Id = "other" }, _small.Results);

        var first = await FetchAsync(runs, Id);
        var other = await FetchAsync(runs, "other");

        Assert.Same(other, await FetchAsync(runs, "other"));
        Assert.NotSame(first, await FetchAsync(runs, Id));
    }

    [Fact]
    public async Task A_campaign_that_exceeds_the_cache_still_has_its_report_and_can_be_edited()
    {
        await using var site = await PageSite.StartAsync(CreateRuns(maxResultBytes: 1000));

        var report = await site.Client.GetAsync($"/runs/{Id}/report");

        Assert.Equal(HttpStatusCode.OK, report.StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await site.Client.GetAsync($"/what-if?source=run/{Id}")).StatusCode);
    }

    [Fact]
    public async Task Large_campaigns_are_processed_one_at_a_time_and_small_ones_do_not_wait()
    {
        var runs = CreateRuns(long.MaxValue);
        using var cache = new RunCache(runs, TimeProvider.System);
        var small = Assert.Single(await runs.ListAsync([], Caller.Local, default));
        var release = new TaskCompletionSource();
        var secondCall = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var calls = 0;
        _service.BeforeCall = _ =>
        {
            if (Interlocked.Increment(ref calls) == 2)
            {
                secondCall.SetResult();
            }

            return release.Task;
        };
        Task<string> Read(string owner, long cells) => cache.GetOrComputeAsync(
            small with { Summary = small.Summary with { Owner = owner, Cells = cells } }, "text", Caller.Local,
            folder => folder.Campaign.Text, default);

        Task[] pages = [Read("ada", 5_000), Read("bob", 5_000), Read("cy", 12)];
        await secondCall.Task;

        // One queue serves these requests in order, so Bob's would have come before Cy's.
        Assert.Equal(2, calls);
        release.SetResult();
        await Task.WhenAll(pages);
    }

    private static async Task<RunFolder> FetchAsync(ClusterRuns runs, string id) =>
        await (await runs.OpenAsync(id, Caller.Local, default)).OpenAsync();

    private ClusterRuns CreateRuns(long maxResultBytes) =>
        new(_service, BuiltInComponents.Catalog, "http://grid.example",
            TimeProvider.System) { MaxResultBytes = maxResultBytes };
}
