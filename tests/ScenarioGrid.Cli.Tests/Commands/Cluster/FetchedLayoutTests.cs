using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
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
    [InlineData("show", Id)]
    [InlineData("report", Id)]
    [InlineData("trace", Id, "--cell", "0")]
    public async Task A_command_fetches_nothing_if_the_layout_differs(params string[] args)
    {
        Status = Status with { Layout = OtherLayout };

        AssertRejected(await RunAsync(args));

        Assert.DoesNotContain(nameof(ICampaignService.GetResultsAsync), _cluster.Service.Calls);
        Assert.False(Directory.Exists(_runs[Id]));
    }

    [Fact]
    public async Task Submit_does_not_collect_results_with_another_layout()
    {
        Status = Status with { Layout = OtherLayout };

        var ended = await RunAsync("submit", SmallRun.File, "--id", Id);

        Assert.StartsWith("LAYOUT_CHANGED", ended.Expect(ExitCode.NotFound).ErrorLines[^1]);
    }

    [Fact]
    public async Task A_copy_that_was_fetched_earlier_is_checked_too()
    {
        (await RunAsync("show", Id)).Expect(ExitCode.Ok);
        Status = Status with { Layout = OtherLayout };

        AssertRejected(await RunAsync("show", Id));
    }

    [Fact]
    public async Task Another_version_with_the_same_layout_is_readable()
    {
        Status = Status with { Engine = OtherEngine };

        (await RunAsync("show", Id)).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task A_campaign_without_a_layout_is_rejected()
    {
        Status = Status with { Layout = null };

        AssertRejected(await RunAsync("show", Id));
    }

    [Fact]
    public async Task The_pages_reject_another_layout()
    {
        Status = Status with { Layout = OtherLayout };
        var runs = new ClusterRuns(_cluster.Service, BuiltInComponents.Catalog, _cluster.Address, TimeProvider.System);

        var error = await Assert.ThrowsAsync<RunFolderException>(() => runs.OpenAsync(Id, Caller.Local, default));

        Assert.StartsWith("LAYOUT_CHANGED", error.Message);
    }

    private static void AssertRejected(CliResult ended) =>
        Assert.StartsWith("LAYOUT_CHANGED", Assert.Single(ended.Expect(ExitCode.NotFound).ErrorLines));

    private Task<CliResult> RunAsync(params string[] args) =>
        ConsoleRun.RunAsync([.. args, "--cluster", _cluster.Address, "--runs", _runs.Path]);
}
