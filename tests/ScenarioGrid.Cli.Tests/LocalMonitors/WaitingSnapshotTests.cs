using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Local;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.LocalMonitors;

/// <summary>Tests the snapshots that are pushed into a state folder while its monitors do not run.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class WaitingSnapshotTests : IDisposable
{
    private const string Scenario = """
        version: 1
        campaign: watched
        paths: 64
        scenario:
          horizon: 1h
          tick: 10m
          instances:
            eth: {kind: gbm-market}
            chain: {kind: proof-of-stake-chain, market: eth}

        """;

    private static readonly MonitoringOptions Options = new() { MinInterval = TimeSpan.FromSeconds(1) };

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_breach_is_recorded_whether_its_snapshot_is_simulated_or_not()
    {
        const string Campaign = Scenario + """
                bridge: {from: bridge, chain: chain, market: eth}
            limits: [bridge.quorumLoss < 16M USD]
            """;
        await using (var store = await StartAsync(Options with { IsStorageOnly = true }))
        {
            Task PushBridgeAsync(int millions) =>
                PushAsync(store, "bridge", $"kind: multisig-bridge, tvl: {millions}M USD, limit: none");
            await PushBridgeAsync(12);
            await store.Monitors.AddAsync(new MonitorDefinition("watched", Campaign), Caller.Local);
            foreach (var millions in new[] { 20, 13, 12, 13, 12, 13, 12, 20, 13 })
            {
                await PushBridgeAsync(millions);
            }
        }

        var history = await ReadHistoryAsync(until: "bridge 10");

        var breaches = history.Where(entry => entry.RunStatus == RunStatus.Fail).ToList();
        Assert.Equal(Enumerable.Range(1, 10).Select(version => $"bridge {version}"), history.Select(Describe));
        Assert.Equal([("bridge 2", false), ("bridge 9", true)], breaches.Select(e => (Describe(e), e.Run is not null)));
        Assert.Equal(breaches[1].Limits, breaches[0].Limits);
        Assert.Equal(MonitorEntryKind.Skipped, history[0].Kind);
    }

    [Fact]
    public async Task Each_list_of_a_router_is_simulated_with_its_pools_as_they_were_and_its_change_is_listed()
    {
        const string Campaign = Scenario + """
                router: {from: router, chain: chain, market: eth}
                bridge: {from: bridge, chain: chain, market: eth}
            limits: [router.slippage.mean < 50 %]
            """;
        await using (var store = await StartAsync(Options with { IsStorageOnly = true }))
        {
            Task PushPoolAsync(string name, int millions) =>
                PushAsync(store, name, $"kind: constant-product-venue, liquidity: {millions}M USD");
            await PushAsync(store, "bridge", "kind: multisig-bridge, tvl: 10M USD, limit: none");
            await PushPoolAsync("a", 10);
            await PushPoolAsync("b", 10);
            await PushAsync(store, "router", "kind: optimal-router", ["a", "b"]);
            await store.Monitors.AddAsync(new MonitorDefinition("watched", Campaign), Caller.Local);
            await PushPoolAsync("a", 11);
            await PushPoolAsync("c", 10);
            await PushAsync(store, "router", "kind: optimal-router", ["c"]);
            await PushPoolAsync("a", 12);
            await PushPoolAsync("c", 11);
        }

        var history = await ReadHistoryAsync(until: "bridge 1, c 2, router 2");

        string[] expected =
        [
            "a 1, b 1, bridge 1, router 1", "a 2, b 1, bridge 1, router 1", "bridge 1, c 1, router 2",
            "bridge 1, c 2, router 2",
        ];
        Assert.Equal(expected, history.Select(Describe));
        Assert.Contains("router: venues changed from [a, b] to [c]", history[2].Changes);
    }

    private static string Describe(MonitorEntry? entry) => string.Join(
        ", ", (entry?.Inputs ?? []).Select(input => $"{input.Instance} {input.Version}").Order(StringComparer.Ordinal));

    private static Task<PushResponse> PushAsync(FolderSilo silo, string name, string values, string[]? venues = null) =>
        silo.Registry.PushSnapshotAsync(
            name, new SnapshotContent($"{{{values}}}", DateTimeOffset.UtcNow) { Venues = venues }, Caller.Local);

    private Task<FolderSilo> StartAsync(MonitoringOptions options) =>
        FolderSilo.StartAsync(StateFolder.TryLock(_folder["state"])!, BuiltInComponents.Catalog, options);

    /// <summary>Runs the monitor until it has evaluated some inputs, and returns its history, oldest first.</summary>
    private async Task<MonitorEntry[]> ReadHistoryAsync(string until)
    {
        await using var silo = await StartAsync(Options);
        using var limit = new CancellationTokenSource(CliProcess.HangLimit);
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (await silo.Monitors.GetStatusAsync("watched", Caller.Local) is var status
            && Describe(status.LastEvaluation) != until)
        {
            Assert.True(status.State != MonitorState.Error, status.Reason);
            await ticks.WaitForNextTickAsync(limit.Token);
        }

        var page = await silo.Monitors.GetHistoryAsync("watched", before: null, count: 100, Caller.Local);
        return [.. Enumerable.Reverse(page.Entries)];
    }
}
