using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Tests.Instances;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>Tests monitors with their grains, the registry and real runs.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class MonitorClusterTests : IAlertSender, IAsyncLifetime
{
    private const string Scenario = """
        version: 1
        campaign: liveness
        paths: 128
        scenario:
          horizon: 10d
          tick: 2h
          instances:
            eth: {kind: gbm-market, spot: 3000 USD}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            bridge: {from: main-bridge, chain: ethereum, market: eth}

        """;

    private const string Lending = """
        version: 1
        campaign: lending
        paths: 64
        scenario:
          horizon: 1h
          tick: 5m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 80M USD}
            feed: {kind: push-feed, chain: ethereum, market: eth}
            lending: {from: lender, chain: ethereum, oracles: {ETH: feed}, routers: {ETH: pool}}
        limits: [lending.badDebt.mean < 1M USD]

        """;

    private const string Limits = "limits: [bridge.downtime.mean < 1d, bridge.annualLoss < 1000M USD]\n";
    private const string Sweep = "sweep: {bridge.threshold: [7, 11, 18]}\n";
    private const string Campaign = Scenario + Limits + Sweep + "current: {}\n";

    private static readonly Caller Ann = new("ann", Role.Submitter);
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);

    private readonly Channel<AlertMessage> _alerts = Channel.CreateUnbounded<AlertMessage>();
    private readonly ConcurrentDictionary<string, bool> _keys = new();
    private MonitoringCluster _cluster = null!;

    private IMonitorService Monitors => _cluster.Services.GetRequiredService<IMonitorService>();

    [Fact]
    public async Task A_worse_snapshot_causes_an_alert_with_the_change_and_then_a_recommendation()
    {
        await StartAsync();
        await AddAsync(Campaign);
        var passing = await WaitForAsync(status => status.State == MonitorState.Pass);
        Assert.Equal(1, (await _cluster.Campaigns.GetStatusAsync(passing.LastEvaluation!.Run!, Ann)).Cells);

        await PushAsync(threshold: 19);
        var failure = (await ReceiveAsync()).Data.Entry;
        var limit = failure.Limits[0];
        Assert.Equal((MonitorState.Fail, Verdict.Fail), (failure.State, limit.Verdict));
        Assert.Equal(("s", 86_400), (limit.Unit, limit.Limit));
        Assert.InRange(limit.Low!.Value, limit.Limit, limit.Value!.Value);
        Assert.Contains(failure.Changes, change => change.Contains("from 9 to 19", StringComparison.Ordinal));
        Assert.Contains("threshold 19 → ", (await ReceiveAsync()).Data.Entry.Reason);
        await AssertCodeAsync(GridErrorCode.Conflict, _cluster.Registry.RemoveInstanceAsync("main-bridge", Ann));

        Assert.Equal(MonitorState.Paused, (await Monitors.PauseAsync("risk", Ann)).State);
        Assert.Equal(MonitorState.Paused, (await ReceiveAsync()).Data.Entry.State);
        await PushAsync(threshold: 11);
        await Monitors.ResumeAsync("risk", Ann);
        Assert.Equal(MonitorState.Pass, (await ReceiveAsync()).Data.Entry.State);

        await Monitors.RemoveAsync("risk", Ann);
        await WaitUntilAsync(() => !_cluster.Storage.GetKeys().Any(IsMonitorKey));
        Assert.Empty(await Monitors.ListAsync(Ann));
        await _cluster.Registry.RemoveInstanceAsync("main-bridge", Ann);
    }

    [Fact]
    public async Task An_evaluation_reuses_earlier_values_only_for_the_same_state()
    {
        async Task<CampaignStatus> AwaitRunAsync(CampaignStatus? previous)
        {
            var status = await WaitForAsync(now => now.LastEvaluation?.Run is { } run && run != previous?.Campaign);
            return await _cluster.Campaigns.GetStatusAsync(status.LastEvaluation!.Run!, Ann);
        }

        await StartAsync(silos: 2);
        await AddAsync(Scenario + Limits);
        var first = await AwaitRunAsync(previous: null);
        await PushAsync(threshold: 16);
        var changed = await AwaitRunAsync(first);
        await PushAsync(threshold: 9);
        var restored = await AwaitRunAsync(changed);

        Assert.Equal((0, 0, 1), (first.StoredCells, changed.StoredCells, restored.StoredCells));
        Assert.NotEqual(first.ResultHash, changed.ResultHash);
        Assert.Equal((first.ResultHash, 0), (restored.ResultHash, restored.PathTicks));
    }

    [Fact]
    public async Task A_required_stress_case_fails_the_monitor_although_the_base_case_passes()
    {
        await StartAsync();
        await AddAsync(Scenario + Limits + "uncertainties: {bridge.availability: [30 %, 95 %]}\n");
        var entry = (await ReceiveAsync()).Data.Entry;
        Assert.Equal((MonitorState.Fail, Verdict.Fail), (entry.State, entry.Limits[0].Verdict));
        Assert.NotNull(entry.Limits[0].Case);
        Assert.Null((await Monitors.GetStatusAsync("risk", Ann)).ActiveSweep);
    }

    [Fact]
    public async Task A_theft_that_breaks_a_limit_fails_the_monitor()
    {
        await StartAsync();
        await PushAsync(threshold: 2);
        await AddAsync(Scenario + """
              stress:
                - {at: 1d, shock: key-compromise, target: bridge}
            limits: [bridge.isExploited.prob < 10 %]
            """);
        var entry = (await ReceiveAsync()).Data.Entry;
        Assert.Equal(RunStatus.Fail, (await _cluster.Campaigns.GetStatusAsync(entry.Run!, Ann)).Status);
        Assert.Equal((MonitorState.Fail, "fraction"), (entry.State, entry.Limits[0].Unit));
    }

    [Fact]
    public async Task A_monitor_keeps_its_own_tables_until_it_is_removed()
    {
        await StartAsync();
        using var folder = new TempFolder();
        var bars = Enumerable.Range(0, 400).Select(bar => $"{1_700_000_000 + 3600L * bar},{3000 + bar * 37 % 50}");
        await File.WriteAllLinesAsync(folder["eth.csv"], ["time,close", .. bars]);
        var text = Scenario.Replace("gbm-market", "bootstrap-market, series: {file: eth.csv}") + Limits;
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open(
            folder["campaign.yaml"], Encoding.UTF8.GetBytes(text), MonitoringCluster.Catalog, problems)!;
        await source.ResolveAsync([], new RegistrySource(_cluster.Registry, Ann));
        var template = source.CreateTemplate([], problems);
        Assert.True(template is not null, problems.ToString());
        var table = Assert.Single(template.Tables.All);
        await TableTransfer.UploadAsync(table, chunk => _cluster.Campaigns.WriteTableAsync(chunk, Ann));
        await AddAsync(Scenario + Limits);
        await AddAsync(template.Text);
        var passing = await WaitForAsync(status => status.State == MonitorState.Pass);

        await _cluster.Campaigns.RemoveAsync(passing.LastEvaluation!.Run!, Ann);
        await AssertCodeAsync(GridErrorCode.TableMissing, _cluster.Campaigns.ReadTableAsync(table.Hash, 0, null, Ann));
        await PushAsync(threshold: 19);
        Assert.Equal(MonitorState.Fail, (await ReceiveAsync()).Data.Entry.State);
        await Monitors.RemoveAsync("risk", Ann);
        await WaitUntilAsync(() => !_cluster.Storage.GetKeys().Any(IsMonitorKey));
    }

    [Fact]
    public async Task A_setting_that_a_later_snapshot_supplies_gives_way_to_it()
    {
        await StartAsync();
        var content = new SnapshotContent("{kind: multisig-bridge, signers: 19}", _cluster.Clock.GetUtcNow());
        await _cluster.Registry.PushSnapshotAsync("main-bridge", content, Ann);
        await AddAsync(Scenario + Limits + "current: {bridge.threshold: 9}\n");
        await WaitForAsync(status => status.State == MonitorState.Pass);
        await PushAsync(threshold: 19);
        var entry = (await ReceiveAsync()).Data.Entry;
        Assert.Equal(MonitorState.Fail, entry.State);
        Assert.Contains("replaces the campaign's bridge.threshold", entry.Reason);
    }

    [Fact]
    public async Task A_sweep_that_no_longer_fits_does_not_prevent_a_verdict()
    {
        await StartAsync();
        await AddAsync(Campaign);
        const string Smaller = "{kind: multisig-bridge, signers: 12, threshold: 12, availability: 92 %}";
        await _cluster.Registry.PushSnapshotAsync("main-bridge", new(Smaller, _cluster.Clock.GetUtcNow()), Ann);
        Assert.Equal(MonitorState.Fail, (await ReceiveAsync()).Data.Entry.State);
    }

    [Fact]
    public async Task An_updated_monitor_keeps_its_history_and_follows_its_new_instance()
    {
        await StartAsync();
        await AddAsync(Scenario + Limits);
        await WaitForAsync(status => status.State == MonitorState.Pass);
        const string Other = "{kind: multisig-bridge, signers: 19, threshold: 19, availability: 92 %}";
        await _cluster.Registry.PushSnapshotAsync("other", new(Other, _cluster.Clock.GetUtcNow()), Ann);

        var text = Scenario.Replace("main-bridge", "other") + Limits;
        Assert.NotEqual(MonitorState.Pass, (await AddAsync(text)).State);
        Assert.Equal(MonitorState.Fail, (await ReceiveAsync()).Data.Entry.State);
        await AddAsync(text);
        await AssertCodeAsync(GridErrorCode.Invalid, AddAsync(Scenario));

        var history = await Monitors.GetHistoryAsync("risk", before: null, count: 10, Ann);
        Assert.Equal(["Fail", "Pending", "Pass"], history.Entries.Select(entry => entry.State.ToString()));
        await _cluster.Registry.RemoveInstanceAsync("main-bridge", Ann);
        await AssertCodeAsync(GridErrorCode.Conflict, _cluster.Registry.RemoveInstanceAsync("other", Ann));
    }

    [Fact]
    public async Task A_deficit_fails_the_monitor_and_a_truncated_book_is_no_recovery_until_it_is_confirmed()
    {
        Task PushLenderAsync(int debtMillions, string deficit)
        {
            var lender = TestSnapshots.Lender(debtMillions);
            var definition = $"{lender.Content.Definition}\ninitialBadDebt: {deficit}\n";
            var snapshot = lender with { Content = new(definition, _cluster.Clock.GetUtcNow()) };
            return SnapshotTransfer.PushAsync(_cluster.Registry, "lender", snapshot, Ann);
        }

        await StartAsync();
        await PushLenderAsync(20, "900 USD");
        await AddAsync(Lending);
        await WaitForAsync(status => status.State == MonitorState.Pass);
        await PushLenderAsync(20, "5M USD");
        var failure = (await ReceiveAsync()).Data.Entry;
        Assert.Equal((MonitorState.Fail, 5e6), (failure.State, failure.Limits[0].Value));

        await PushLenderAsync(1, "0 USD");
        var withheld = (await ReceiveAsync()).Data.Entry;
        Assert.Equal((MonitorState.Fail, Verdict.Pass), (withheld.State, withheld.Limits[0].Verdict));
        Assert.Contains($"--confirm {withheld.Number}'", withheld.Reason, StringComparison.Ordinal);

        // A repeated or delayed request must not confirm data that its sender has not seen.
        Assert.Equal(MonitorState.Fail, (await Monitors.ResumeAsync("risk", Ann)).State);
        await AssertCodeAsync(GridErrorCode.Conflict, Monitors.ConfirmAsync("risk", failure.Number, Ann));
        Assert.Equal(MonitorState.Fail, (await Monitors.GetStatusAsync("risk", Ann)).State);

        await Monitors.ConfirmAsync("risk", withheld.Number, Ann);
        Assert.Equal(MonitorState.Pass, (await ReceiveAsync()).Data.Entry.State);
    }

    [Fact]
    public async Task A_monitor_whose_runs_fill_the_table_quota_removes_the_old_ones_and_keeps_its_history()
    {
        const int Snapshots = 5;
        static PreparedSnapshot CreateBook(int version) => TestSnapshots.Lender(10, version, 500 + version);
        var bookBytes = CreateBook(Snapshots).Tables.All.Sum(table => table.Bytes.Length);
        await StartAsync(limits: new AdmissionLimits { TableBytesPerOwner = 5 * bookBytes / 2 });
        await SnapshotTransfer.PushAsync(_cluster.Registry, "lender", CreateBook(1), Ann);
        await AddAsync(Lending);
        for (var version = 1; version <= Snapshots; version++)
        {
            await SnapshotTransfer.PushAsync(_cluster.Registry, "lender", CreateBook(version), Ann);
            await WaitForAsync(status => status.LastEvaluation?.Inputs[0].Version == version);
        }

        var history = await Monitors.GetHistoryAsync("risk", before: null, count: 20, Ann);
        var runs = history.Entries.Select(entry => entry.Run).OfType<string>().ToList();
        Assert.Equal(Snapshots, runs.Count);
        Assert.Equal(runs[..2], (await _cluster.Campaigns.ListAsync(Ann)).Select(status => status.Campaign));
    }

    [Fact]
    public async Task A_draft_does_not_pass_and_its_warning_leads_the_alert()
    {
        await StartAsync();
        await AddAsync(Scenario + Limits + "draft: true\n");
        var alert = await ReceiveAsync();
        Assert.Equal(MonitorState.Open, alert.Data.Entry.State);
        Assert.Contains("draft", alert.Text.Split('\n')[1]);
    }

    [Fact]
    public async Task The_terms_of_a_followed_book_may_be_cut_but_not_replaced()
    {
        await StartAsync();
        await SnapshotTransfer.PushAsync(_cluster.Registry, "lender", TestSnapshots.Lender(10), Ann);
        string[] settings = ["liquidationThreshold: 70 %", "liquidationBonus: 6 %", "ltv: 60 %", "supplyCap: 1M USD"];
        foreach (var setting in settings)
        {
            var text = Lending + $"current: {{lending.assets.WETH.{setting}}}";
            var error = await Assert.ThrowsAsync<GridException>(() => AddAsync(text));
            Assert.Contains("a followed snapshot supplies", error.Message);
        }

        await AddAsync(Lending + "current: {lending.assets.WETH.thresholdCut: 0 %}");
    }

    [Fact]
    public async Task Another_campaign_with_the_id_of_the_next_run_is_not_adopted()
    {
        await StartAsync();
        await AddAsync(Scenario + Limits);
        var run = (await WaitForAsync(status => status.State == MonitorState.Pass)).LastEvaluation!.Run!;
        var passing = await _cluster.Campaigns.GetSubmissionAsync(run, Ann);
        await _cluster.Campaigns.SubmitAsync(passing with { Id = run[..^1] + "2" }, Ann);
        await PushAsync(threshold: 19);
        Assert.StartsWith("another campaign has taken the id", (await ReceiveAsync()).Data.Entry.Reason);
        Assert.Equal(MonitorState.Fail, (await ReceiveAsync()).Data.Entry.State);
    }

    [Fact]
    public async Task Invalid_monitors_are_rejected_and_owners_roles_and_quotas_apply()
    {
        await StartAsync(maxMonitors: 1);
        string[] invalid =
        [
            Scenario, Scenario + Limits + Sweep, Campaign.Replace("main-bridge", "other"),
            Campaign.Replace("main-bridge", "main-bridge, version: 1"), "{",
            Scenario + Limits + Sweep + "current: {bridge.threshold: 11}",
            Scenario + Limits + "sweep: {bridge.threshold: [11]}",
            Campaign.Replace("main-bridge", "main-bridge, threshold: 11"),
        ];
        foreach (var text in invalid)
        {
            await AssertCodeAsync(GridErrorCode.Invalid, AddAsync(text));
        }

        var definition = new MonitorDefinition("second", Campaign);
        var bob = new Caller("bob", Role.Submitter);
        await AssertCodeAsync(GridErrorCode.Invalid, Monitors.AddAsync(definition with { Webhooks = ["x"] }, Ann));
        await AssertCodeAsync(GridErrorCode.Invalid, Monitors.AddAsync(definition, bob));
        await AssertCodeAsync(GridErrorCode.Forbidden, Monitors.AddAsync(definition, Ann with { Role = Role.Viewer }));
        await AddAsync(Campaign);
        await AddAsync(Campaign);
        await AddAsync(Scenario + Limits);
        await AssertCodeAsync(GridErrorCode.Busy, Monitors.AddAsync(definition, Ann));
        await AssertCodeAsync(GridErrorCode.UnknownMonitor, Monitors.GetStatusAsync("second", Ann));
        await AssertCodeAsync(GridErrorCode.UnknownMonitor, Monitors.GetStatusAsync("risk@ann", bob));
        await AssertCodeAsync(GridErrorCode.UnknownMonitor, Monitors.RemoveAsync("risk", bob));
        Assert.Empty(await Monitors.ListAsync(bob));
        Assert.Equal("risk@ann", Assert.Single(await Monitors.ListAsync(bob with { Role = Role.Operator })).Name);
    }

    [Fact]
    public async Task Writes_that_fail_or_lose_their_response_neither_lose_nor_repeat_an_entry()
    {
        await StartAsync();
        await AddAsync(Campaign);
        var writes = 0;
        _cluster.Storage.BeforeWrite = key => FailIf(IsMonitorKey(key) && Interlocked.Increment(ref writes) % 2 == 1);
        _cluster.Storage.AfterWrite = key => FailIf(IsMonitorKey(key));
        await WaitForAsync(status => status.LastEvaluation is not null);
        await PushAsync(threshold: 19);
        await AssertFailureAndSweepAsync();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_monitor_continues_on_another_silo_if_its_silo_is_killed_after_a_write(int write)
    {
        await StartAsync(silos: 2);
        await AddAsync(Campaign);
        await WaitForAsync(status => status.State == MonitorState.Pass);
        await WaitUntilAsync(() => FindHosts().Length == 1);
        var host = FindHosts()[0];
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var writes = 0;
        _cluster.Storage.BeforeWrite = key => FailIf(IsMonitorKey(key) && reached.Task.IsCompleted);
        _cluster.Storage.AfterWrite = key =>
            FailIf(IsMonitorKey(key) && Interlocked.Increment(ref writes) == write && reached.TrySetResult());
        await PushAsync(threshold: 19);
        await reached.Task.WaitAsync(Deadline);
        await _cluster.Cluster.KillSiloAsync(host);
        _cluster.Storage.BeforeWrite = null;
        await AssertFailureAndSweepAsync();
    }

    Task<AlertFailure?> IAlertSender.SendAsync(string webhook, string id, byte[] body)
    {
        if (_keys.TryAdd(id, true))
        {
            _alerts.Writer.TryWrite(JsonSerializer.Deserialize<AlertMessage>(body, ApiDocuments.Options)!);
        }

        return Task.FromResult<AlertFailure?>(null);
    }

    Task IAsyncLifetime.InitializeAsync() => Task.CompletedTask;

    async Task IAsyncLifetime.DisposeAsync() => await _cluster.DisposeAsync();

    private static bool IsMonitorKey(string key) => key.Contains("ann:risk", StringComparison.Ordinal);

    private static void FailIf(bool condition)
    {
        if (condition)
        {
            throw new IOException("The storage failed.");
        }
    }

    private static async Task AssertCodeAsync(GridErrorCode code, Task call) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<GridException>(() => call)).Code);

    private static Task WaitUntilAsync(Func<bool> condition) => WaitUntilAsync(() => Task.FromResult(condition()));

    private static async Task WaitUntilAsync(Func<Task<bool>> condition)
    {
        using var deadline = new CancellationTokenSource(Deadline);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!await condition())
        {
            await poll.WaitForNextTickAsync(deadline.Token);
        }
    }

    private async Task AssertFailureAndSweepAsync()
    {
        Assert.Equal(MonitorState.Fail, (await ReceiveAsync()).Data.Entry.State);
        Assert.Equal(RunStatus.Fail, (await ReceiveAsync()).Data.Entry.RunStatus);
        await WaitForAsync(status => status is { LastSweep: not null, UndeliveredAlerts: 0 });
        var history = await Monitors.GetHistoryAsync("risk", before: null, count: 10, Ann);
        Assert.Equal(["3 Sweep Fail", "2 Evaluation Fail", "1 Evaluation Pass"],
            history.Entries.Select(entry => $"{entry.Number} {entry.Kind} {entry.State}"));
        Assert.Equal(3, (await _cluster.Campaigns.ListAsync(Ann)).Length);
    }

    private Orleans.TestingHost.InProcessSiloHandle[] FindHosts() => [.. _cluster.Cluster.GetActiveSilos().Where(
        silo => MonitorProcessTests.ReadGauges(silo.ServiceProvider.GetRequiredService<MonitorGauges>()).Count > 0)];

    private async Task StartAsync(int silos = 1, int maxMonitors = 100, AdmissionLimits? limits = null)
    {
        var target = new WebhookTarget(new Uri("http://127.0.0.1/"), new byte[32]);
        var options = new MonitoringOptions
        {
            Webhooks = new Dictionary<string, WebhookTarget> { ["team"] = target },
            MinInterval = TimeSpan.FromSeconds(2),
            MaxMonitorsPerOwner = maxMonitors,
        };
        var reuse = new ReuseOptions { MaxWait = TimeSpan.FromSeconds(10) };
        _cluster = await MonitoringCluster.StartAsync(options, silos, silo => silo.AddValueReuse(reuse).Services
            .AddSingleton<IAlertSender>(this).AddSingleton(limits ?? new(int.MaxValue, long.MaxValue)));
        await PushAsync(threshold: 9);
    }

    private Task<PushResponse> PushAsync(int threshold)
    {
        var definition = $"kind: multisig-bridge\nsigners: 19\nthreshold: {threshold}\navailability: 92 %\n";
        var content = new SnapshotContent(definition, _cluster.Clock.GetUtcNow());
        return _cluster.Registry.PushSnapshotAsync("main-bridge", content, Ann);
    }

    private Task<MonitorStatus> AddAsync(string text) =>
        Monitors.AddAsync(new MonitorDefinition("risk", text) { Webhooks = ["team"] }, Ann);

    private Task<AlertMessage> ReceiveAsync() => _alerts.Reader.ReadAsync().AsTask().WaitAsync(Deadline);

    private async Task<MonitorStatus> WaitForAsync(Func<MonitorStatus, bool> condition)
    {
        MonitorStatus status = null!;
        await WaitUntilAsync(async () =>
        {
            status = await Monitors.GetStatusAsync("risk", Ann);
            return condition(status);
        });
        return status;
    }
}
