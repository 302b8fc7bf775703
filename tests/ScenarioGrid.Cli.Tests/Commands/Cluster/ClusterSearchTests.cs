using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>The commands <c>balance</c> and <c>reverse-stress</c> on a cluster.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
public sealed class ClusterSearchTests : IDisposable
{
    private static readonly string[] Balance = ["balance", SmallRun.File];

    private static readonly string[] ReverseStress =
    [
        "reverse-stress", SmallRun.File, "--cell", "11", "-o", "json",
        "--set", "uncertainties={eth.volatility: [150 %/yr]}", "--set", "limits=[twap.lag.mean < 1 %]",
    ];

    private readonly TempFolder _runs = new();

    public void Dispose() => _runs.Dispose();

    [Fact]
    public async Task Balance_is_one_submission_whose_run_equals_the_local_one_and_can_be_fetched_again()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        (await RunAsync([.. Balance, "--id", "here"], "none")).Expect(ExitCode.Ok);

        var first = (await RunAsync([.. Balance, "--id", "found"], cluster.Address)).Expect(ExitCode.Ok);
        AssertSameRun();
        var again = (await RunAsync([.. Balance, "--id", "found"], cluster.Address)).Expect(ExitCode.Ok);
        Directory.Delete(_runs["found"], recursive: true);
        (await RunAsync(["show", "found"], cluster.Address)).Expect(ExitCode.Ok);

        AssertSameRun();
        Assert.Contains("the whole grid: 12 configurations", first.Error, StringComparison.Ordinal);
        Assert.Equal(first.Out, again.Out);
        Assert.Single(await grid.Service.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task A_reverse_stress_test_is_one_submission_whose_result_equals_the_local_one_and_can_be_shown()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        var local = (await RunAsync(ReverseStress, "none")).Expect(ExitCode.Ok);

        var remote = (await RunAsync(ReverseStress, cluster.Address)).Expect(ExitCode.Ok);

        var id = Assert.Single(await grid.Service.ListAsync(Caller.Local)).Campaign;
        Assert.NotEmpty(JsonNode.Parse(local.Out)!["points"]!.AsArray());
        Assert.Equal(local.Out, remote.Out);
        Assert.Equal(local.Out, (await RunAsync(["show", id, "-o", "json"], cluster.Address)).Expect(ExitCode.Ok).Out);
        (await RunAsync(["report", id], cluster.Address)).Expect(ExitCode.Usage);
        Assert.Empty(Directory.GetDirectories(_runs.Path));
    }

    [Fact]
    public async Task An_interrupted_search_keeps_running_and_has_no_run_yet()
    {
        using var stop = new CancellationTokenSource();
        await using var cluster = await StartSearchingAsync(status => status);
        var service = cluster.Service;
        service.BeforeCall = call => call == nameof(service.GetLogAsync) ? stop.CancelAsync() : Task.CompletedTask;
        string[] arguments = [SmallRun.File, "--cluster", cluster.Address, "--runs", _runs.Path];
        var configuration = new CommandContext(new(BuiltInComponents.Catalog)) { ProcessTerminationTimeout = null };

        var ended = await ConsoleRun.RunAsync(
            () => BalanceCommand.Create().Parse(arguments).InvokeAsync(configuration, stop.Token));

        ended.Expect(ExitCode.Interrupted);
        var (id, campaign) = Assert.Single(service.Campaigns);
        Assert.False(campaign.Status.HasEnded);
        Assert.Empty((await RunAsync(["show", id], cluster.Address)).Expect(ExitCode.Ok).Out);
        Assert.Empty(Directory.GetDirectories(_runs.Path));
    }

    [Theory]
    [InlineData(CampaignState.Cancelled, 0, "was cancelled")]
    [InlineData(CampaignState.Completed, 2, "DISPUTED")]
    public async Task A_search_that_is_cancelled_or_disputed_has_no_result(
        CampaignState state, int disputed, string message)
    {
        await using var cluster = await StartSearchingAsync(
            status => status with { State = state, Counts = new() { [CounterNames.Disputed] = disputed } });

        foreach (var command in new[] { Balance, ReverseStress })
        {
            var ended = (await RunAsync(command, cluster.Address)).Expect(ExitCode.Failed);

            Assert.Contains(message, ended.ErrorLines[^1], StringComparison.Ordinal);
            Assert.Empty(ended.Out);
        }

        Assert.Empty(Directory.GetDirectories(_runs.Path));
    }

    [Fact]
    public async Task A_report_that_does_not_match_its_hash_is_not_printed()
    {
        await using var cluster = await StartSearchingAsync(
            status => status with { State = CampaignState.Completed, ResultHash = RunFolder.ComputeInputHash([1]) });
        cluster.Service.OnGetDecision = _ => [2];

        var ended = (await RunAsync(ReverseStress, cluster.Address)).Expect(ExitCode.Failed);

        Assert.StartsWith(GridErrorCode.ResultsDamaged.ToText(), ended.ErrorLines[^1], StringComparison.Ordinal);
    }

    private static async Task<FakeCluster> StartSearchingAsync(Func<CampaignStatus, CampaignStatus> change)
    {
        var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = submission =>
        {
            var campaign = FakeCampaign.Running(submission);
            campaign.Status = change(campaign.Status with { Cells = 0 });
            return campaign;
        };
        return cluster;
    }

    private void AssertSameRun()
    {
        foreach (var file in new[] { RunLayout.Campaign, RunLayout.Cells, RunLayout.Evidence })
        {
            Assert.Equal(File.ReadAllBytes(_runs[$"here/{file}"]), File.ReadAllBytes(_runs[$"found/{file}"]));
        }
    }

    private Task<CliResult> RunAsync(string[] command, string cluster) =>
        ConsoleRun.RunAsync([.. command, "--cluster", cluster, "--runs", _runs.Path]);
}
