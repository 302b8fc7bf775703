using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.LocalMonitors;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.LocalMonitors;

[Trait("Run", "Nightly")]
public sealed class LocalMonitoringTests : IDisposable
{
    private const string Pool = "kind: constant-product-venue, liquidity: 40M USD, fee: 30 bps";
    private const string Running = "are running";

    private const string Campaign = """
        version: 1
        campaign: lag
        seed: 7
        paths: 64
        scenario:
          horizon: 1h
          tick: 5m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {from: pool, chain: ethereum, market: eth}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
        limits:
          - twap.lag.mean < 50 %
        """;

    private readonly TempFolder _runs = new();

    private string State => LocalMonitoring.GetDefaultFolder(_runs.Path);

    public void Dispose() => _runs.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task Instances_and_monitors_survive_between_commands_and_are_not_evaluated_without_ui()
    {
        Assert.False(LocalMonitoring.Exists(State));
        await AddMonitorAsync();

        await using var local = await OpenAsync();

        Assert.False(local.IsRunning);
        Assert.Equal(1, (await local.Registry.GetInstanceAsync("pool", Caller.Local)).Latest?.Version);
        Assert.Equal(MonitorState.Pending, Assert.Single(await local.Monitors.ListAsync(Caller.Local)).State);
        Assert.Empty(await local.Campaigns.ListAsync(Caller.Local));
        Assert.Empty(RunFolder.ListIds(_runs.Path));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task Ui_runs_a_monitor_that_is_added_later_and_its_results_survive_a_kill()
    {
        var environment = new Dictionary<string, string> { ["SCENARIOGRID_MIN_INTERVAL_SECONDS"] = "1" };
        using var ui = CliProcess.StartWith(environment, "ui", "--port", "0", "--runs", _runs.Path);
        await ui.WaitForMessageAsync("Ctrl-C");
        Assert.Empty(Directory.GetFileSystemEntries(_runs.Path));

        await AddMonitorAsync();
        await ui.WaitForMessageAsync(Running);
        MonitorEntry evaluation;
        await using (var served = await OpenAsync())
        {
            Assert.True(served.IsRunning);
            evaluation = await WaitForSavedEvaluationAsync(served.Monitors);
        }

        ui.Signal("KILL");
        await ui.WaitForExitAsync();

        await using var local = await OpenAsync();
        var status = await local.Monitors.GetStatusAsync("lag", Caller.Local);
        Assert.False(local.IsRunning);
        Assert.Equal((MonitorState.Pass, evaluation.Run), (status.State, status.LastEvaluation?.Run));
        (await ConsoleRun.RunAsync("show", evaluation.Run!, "--runs", _runs.Path)).Expect(ExitCode.Ok);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_completed_campaign_becomes_a_local_run_and_later_leaves_the_memory()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        var text = Campaign.Replace("from: pool", Pool, StringComparison.Ordinal);
        var client = new CampaignClient(grid.Service, Caller.Local);
        await client.SubmitAsync(new CampaignSubmission(text, ScenarioPlan.DefaultBlockPaths, Id: "lag-01"));
        using var results = new StreamingSink([], _ => { });
        var status = await client.FollowAsync("lag-01", results, _ => Task.CompletedTask, CancellationToken.None);
        var archiver = new RunArchiver(grid.Service, BuiltInComponents.Catalog, _runs.Path, Assert.Fail);

        await archiver.SaveAsync(DateTimeOffset.UnixEpoch, CancellationToken.None);
        await archiver.SaveAsync(DateTimeOffset.UnixEpoch + RunArchiver.RemovalDelay / 2, CancellationToken.None);
        Assert.Single(await grid.Service.ListAsync(Caller.Local));
        await archiver.SaveAsync(DateTimeOffset.UnixEpoch + RunArchiver.RemovalDelay, CancellationToken.None);

        Assert.Empty(await grid.Service.ListAsync(Caller.Local));
        using var folder = await RunFolder.OpenAsync(_runs["lag-01"], BuiltInComponents.Catalog);
        Assert.Equal(status.ResultHash, folder.Manifest.ResultHash);
        Assert.True(File.Exists(Path.Combine(folder.FullPath, "report.html")));
    }

    private Task<LocalMonitoring> OpenAsync() => LocalMonitoring.OpenAsync(
        State, BuiltInComponents.Catalog, new Terminal(noColor: true), CancellationToken.None);

    private async Task AddMonitorAsync()
    {
        await using var local = await OpenAsync();
        var snapshot = new SnapshotContent($"{{{Pool}}}", DateTimeOffset.UtcNow.AddMinutes(-1));
        await local.Registry.PushSnapshotAsync("pool", snapshot, Caller.Local);
        await local.Monitors.AddAsync(new MonitorDefinition("lag", Campaign), Caller.Local);
    }

    /// <summary>Waits until the monitor has an evaluation whose run folder is complete.</summary>
    private async Task<MonitorEntry> WaitForSavedEvaluationAsync(IMonitorService monitors)
    {
        using var limit = new CancellationTokenSource(CliProcess.HangLimit);
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (true)
        {
            var evaluation = (await monitors.GetStatusAsync("lag", Caller.Local)).LastEvaluation;
            if (evaluation?.Run is { } run && File.Exists(Path.Combine(_runs[run], "report.html"))
                && !RunFolder.IsLocked(_runs[run]))
            {
                return evaluation;
            }

            await ticks.WaitForNextTickAsync(limit.Token);
        }
    }
}
