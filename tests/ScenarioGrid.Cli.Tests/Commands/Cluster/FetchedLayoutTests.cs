using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>Reading the results of a cluster whose models may have other measures than this process.</summary>
/// <remarks>
/// A result is a list of numbers without names. Its layout says which measure and statistic is at each position, and a
/// campaign's status holds a hash of that layout.
/// </remarks>
[Collection(SmallRun.Collection)]
public sealed class FetchedLayoutTests(SmallRun run) : IAsyncLifetime, IDisposable
{
    private const string Id = "remote";
    private const string OtherLayout = "0123456789abcdef";
    private const string OtherEngine = "9.0.0+00000000.11111111";

    private readonly TempFolder _runs = new();
    private FakeCluster _cluster = null!;

    private CampaignStatus Status
    {
        get => _cluster.Service[Id].Status;
        set => _cluster.Service[Id].Status = value;
    }

    public async Task InitializeAsync()
    {
        var small = await SmallCampaign.ReadAsync(run);
        _cluster = await FakeCluster.StartAsync();
        _cluster.Service.Campaigns[Id] = FakeCampaign.Completed(small.Submission with { Id = Id }, small.Results);
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    public void Dispose() => _runs.Dispose();

    [Theory]
    [InlineData(OtherLayout)]
    [InlineData(null)]
    public async Task Results_that_cannot_be_named_are_not_fetched_and_the_status_is_still_shown(string? layout)
    {
        Status = Status with { Engine = OtherEngine, Layout = layout, AuditedReason = StatusReason.Breach };

        var shown = (await RunAsync("show", Id)).Expect(ExitCode.Ok);
        var exported = (await RunAsync("export", Id)).Expect(ExitCode.NotFound);

        Assert.EndsWith("✗ Fail", shown.OutLines[0], StringComparison.Ordinal);
        Assert.Contains("LAYOUT_CHANGED", shown.Out, StringComparison.Ordinal);
        Assert.StartsWith("LAYOUT_CHANGED", Assert.Single(exported.ErrorLines));
        Assert.DoesNotContain(nameof(ICampaignService.GetResultsAsync), _cluster.Service.Calls);
    }

    [Fact]
    public async Task Show_does_not_advise_resume_while_the_cluster_runs_the_checks()
    {
        Status = Status with { State = CampaignState.Auditing, ResultHash = null };

        var shown = (await RunAsync("show", Id)).Expect(ExitCode.Ok);

        Assert.Contains($"scenariogrid watch {Id}", shown.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("resume", shown.Out + shown.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Submit_does_not_collect_results_with_another_layout()
    {
        Status = Status with { Layout = OtherLayout };
        var ended = await RunAsync("submit", SmallRun.File, "--id", Id);
        Assert.StartsWith("LAYOUT_CHANGED", ended.Expect(ExitCode.NotFound).ErrorLines[^1]);
    }

    [Fact]
    public async Task Another_version_with_the_same_layout_has_its_stored_status_and_all_its_figures()
    {
        Status = Status with { Engine = OtherEngine, AuditedReason = StatusReason.Breach };

        Assert.EndsWith(
            "✗ Fail", (await RunAsync("show", Id)).Expect(ExitCode.Ok).OutLines[0], StringComparison.Ordinal);
        Assert.Equal((await ConsoleRun.RunAsync("export", run.Run)).Out, (await RunAsync("export", Id)).Out);
        Assert.StartsWith("OTHER_VERSION", (await RunAsync("trace", Id, "--cell", "0")).Expect(ExitCode.Usage).Error);
    }

    [Fact]
    public async Task The_pages_show_the_status_of_results_that_cannot_be_named()
    {
        Status = Status with { Engine = OtherEngine, Layout = OtherLayout, AuditedReason = StatusReason.Breach };
        await using var site = await PageSite.StartAsync(
            new ClusterRuns(_cluster.Service, BuiltInComponents.Catalog, _cluster.Address, TimeProvider.System));

        var report = await site.Client.GetStringAsync($"runs/{Id}/report");

        Assert.Contains("Fail", report, StringComparison.Ordinal);
        Assert.Contains("LAYOUT_CHANGED", report, StringComparison.Ordinal);
    }

    private Task<CliResult> RunAsync(params string[] args) =>
        ConsoleRun.RunAsync([.. args, "--cluster", _cluster.Address, "--runs", _runs.Path]);
}
