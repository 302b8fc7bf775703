using System.Text;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Tests.Instances;
using ScenarioGrid.Tests.Analysis;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>Tests that ordinary market events leave monitors and runs with a verdict.</summary>
[Trait("Length", "Long")]
public sealed class MarketEventTests : IAsyncLifetime
{
    private const string Pair = "oracle: feed, router: venue";
    private const string Factors = "oracles: {ETH: feed}, routers: {ETH: venue}";
    private const string TwoFactors = "oracles: {ETH: feed, BTC: feed}, routers: {ETH: venue, BTC: venue}";

    private MonitoringCluster _cluster = null!;

    public async Task InitializeAsync() => _cluster = await MonitoringCluster.StartAsync();

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Theory]
    [InlineData(Pair)]
    [InlineData(Factors)]
    [Trait("Run", "Nightly")]
    public async Task Each_event_gives_the_expected_verdict(string slots)
    {
        Task ExpectAsync(RunStatus status, string reason, Action<TestMarket> change) =>
            AssertVerdictAsync(CreateCampaign(slots), status, reason, change);

        await ExpectAsync(RunStatus.Pass, "", market => market.SetPrice("WETH", 1980));
        await ExpectAsync(RunStatus.Pass, "", market => market.SetPrice("USDC", 0.97));
        await ExpectAsync(RunStatus.Open, "USDC", market => market.Reserves["USDC"] = new(0.97, 0.78, "USDC"));
        await ExpectAsync(RunStatus.Pass, "", market => market.Reserves["WETH"] = new(2000, 0.6, "ETH"));
        await ExpectAsync(RunStatus.Fail, "", market => market.SetPrice("WETH", 300));
        await ExpectAsync(RunStatus.Open, "no secured debt", market => market.RepayAll());
        await ExpectAsync(RunStatus.Pass, "LINK", market => market.Borrow("LINK", 1, "USDC", 0.1));
        await ExpectAsync(RunStatus.Pass, "LINK", market => market.Borrow("USDC", 1, "LINK", 0.1));
        await ExpectAsync(RunStatus.Fail, "LINK", market => market.Borrow("LINK", 1e7, "USDC", 2e6));
        await ExpectAsync(RunStatus.Fail, "LINK", market => market.Borrow("USDC", 1e7, "LINK", 6e6));
        await ExpectAsync(RunStatus.Open, "LINK", market => market.Borrow("USDC", 1e7, "LINK", 1e6));
        await ExpectAsync(RunStatus.Fail, "LINK", market =>
        {
            market.Borrow("LINK", 1, "USDC", 0.1);
            market.Borrow("WETH", 1e7, "USDC", 7.9e6);
        });
    }

    [Fact]
    public async Task A_campaign_may_name_assets_and_modes_that_have_left()
    {
        const string Cut = "lending.assets.WBTC.thresholdCut";
        const string Sweep = $"sweep: {{{Cut}: [0 %, 2 %]}}\ncurrent: {{{Cut}: 0 %}}\nchange: {{{Cut}: {{step: 3 %}}}}";
        Task ExpectAsync(RunStatus status, string section) => AssertVerdictAsync(
            CreateCampaign(TwoFactors) + section, status, "left out", market => market.Reserves.Remove("WBTC"));

        await AssertVerdictAsync(CreateCampaign(TwoFactors) + Sweep, RunStatus.Pass, "left out", _ => { });
        await ExpectAsync(RunStatus.Pass, Sweep);
        await ExpectAsync(RunStatus.Pass, "sweep: {lending.modes.bitcoin.ltv: [80 %, 85 %]}\ncurrent: {}");
        await ExpectAsync(RunStatus.Open, "  - lending.openCredit.WBTC < 1M USD");
        await ExpectAsync(RunStatus.Open, "presets: {proposal: {lending.assets.WETHH.ltv: 79 %}}");
        await ExpectAsync(RunStatus.Open, "uncertainties: {cases: [{lending.assets.WBTC.cash: 0 USD}]}");
    }

    [Fact]
    public async Task A_group_cannot_hide_a_value_that_a_snapshot_supplies()
    {
        const string Shared = "    lend*: {assets: {WETH: {liquidationThreshold: 85 %}}}\n  stress:";
        const string Current = "current: {lend*.assets.WETH.liquidationThreshold: ";
        var text = CreateCampaign(Factors);

        foreach (var hiding in new[] { text.Replace("  stress:", Shared), text + Current + "85 %}" })
        {
            var error = await Assert.ThrowsAnyAsync<Exception>(
                () => EvaluateAsync(new TestMarket("cdp-lending"), hiding, TestSnapshots.CreateUser()));
            Assert.Contains("would miss a change", error.Message);
        }

        await AssertVerdictAsync(text + Current + "1x}", RunStatus.Pass, "", _ => { });
    }

    [Fact]
    public async Task The_current_multiple_of_a_group_is_1x_even_without_a_cap()
    {
        const string Cap = "lend*.assets.WETH.supplyCap";
        var text = CreateCampaign(Factors);

        await AssertVerdictAsync(text + $"current: {{{Cap}: 1x}}", RunStatus.Pass, "", _ => { });
        var error = await Assert.ThrowsAnyAsync<Exception>(() => EvaluateAsync(
            new TestMarket("cdp-lending"), text + "current: {ven*.liquidity: 2x}", TestSnapshots.CreateUser()));
        Assert.Contains("must be 1x", error.Message);
    }

    [Fact]
    public async Task A_current_value_of_a_group_is_an_error_once_a_later_snapshot_supplies_it()
    {
        const string Setting = "lend*.assets.WETH.liquidationThreshold";
        var owner = TestSnapshots.CreateUser();
        var snapshot = new TestMarket("cdp-lending").TakeSnapshot(_cluster.Clock.GetUtcNow());
        await SnapshotTransfer.PushAsync(_cluster.Registry, "book", snapshot, owner);
        var campaigns = new MonitorCampaigns(_cluster.Registry, MonitoringCluster.Catalog);
        var text = CreateCampaign(Factors);
        var (_, inputs) = await campaigns.BindAsync(text, TableSet.Empty, [], owner);

        var error = await Assert.ThrowsAsync<GridException>(
            () => campaigns.BindAsync(text + $"current: {{{Setting}: 85 %}}", TableSet.Empty, inputs, owner));

        Assert.Contains($"sets {Setting}", error.Message);
    }

    /// <remarks>To save time, the runs use neither the grid nor the checks that follow a sweep.</remarks>
    [Theory]
    [InlineData("cdp-lending", TwoFactors, 1)]
    [InlineData("compound-lending", TwoFactors, 2)]
    [InlineData("maker-lending", Pair, 3)]
    [InlineData("liquity-lending", Pair, 4)]
    [Trait("Run", "Nightly")]
    public async Task A_monitor_agrees_with_fresh_runs_on_200_random_snapshots(string kind, string slots, int seed)
    {
        var owner = TestSnapshots.CreateUser();
        var text = CreateCampaign(slots);
        var campaigns = _cluster.Services.GetRequiredService<MonitorCampaigns>();
        var market = new TestMarket(kind);
        var random = new Random(seed);
        var seen = new HashSet<MonitorState>();
        var monitor =
            new MonitorRecord { Owner = owner.Name, Definition = new("a", text), Token = "", Observed = new([]) };
        for (var step = 0; step < 200; step++)
        {
            var now = _cluster.Clock.GetUtcNow();
            await SnapshotTransfer.PushAsync(_cluster.Registry, "book", market.TakeSnapshot(now), owner);
            var (campaign, used) = await campaigns.BindAsync(text, TableSet.Empty, [], owner);
            campaign = MonitorCampaigns.RestrictToCurrent(campaign);

            // The text names the tables by their hashes, and determines every bit of the result.
            Assert.Equal((await BindAsync(text, owner)).Text, campaign.Text);
            var decision = SweepDecision.Create(campaign, CellRunner.Run(new ScenarioPlan(campaign, campaign.Paths)));
            var reason = AssumedChecks.Assess(decision.GetState(DecisionEvidence.None)).Reason;
            var status = reason.GetStatus();
            monitor = monitor.Observe(new Observation(used)).PlanEvaluation(new QueueStep(used, Excess: 0), now)
                .CompleteEvaluation(new(reason, "", []), [], now);
            var isRight = monitor.State.ToString() == status.ToString() && monitor.State != MonitorState.Error;
            Assert.True(isRight, $"step {step}: the run is {status} and the monitor {monitor.State}: {campaign.Text}");
            seen.Add(monitor.State);
            market.Advance(random);
        }

        Assert.Superset(new HashSet<MonitorState> { MonitorState.Pass, MonitorState.Fail }, seen);
    }

    private static string CreateCampaign(string slots) => $$"""
        version: 1
        campaign: live
        paths: 16
        extraPaths: 0
        scenario:
          horizon: 1h
          tick: 30m
          stressTick: 30m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
            feed: {kind: push-feed, market: eth}
            venue: {kind: constant-product-venue, market: eth, liquidity: 1M USD}
            lending: {from: book, {{slots}}, policy: passive}
          stress:
            - {at: 0s, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
        limits:
          - lending.badDebt.p50 < 100k USD

        """;

    private async Task AssertVerdictAsync(string text, RunStatus status, string reason, Action<TestMarket> change)
    {
        var market = new TestMarket("cdp-lending");
        change(market);
        var entry = await EvaluateAsync(market, text, TestSnapshots.CreateUser());
        Assert.True(status == entry.RunStatus, $"expected {status}, but got {entry.RunStatus}: {entry.Reason}");
        Assert.Contains(reason, entry.Reason);
    }

    /// <summary>Sends a snapshot to a new monitor, and compares its evaluation with a fresh run.</summary>
    private async Task<MonitorEntry> EvaluateAsync(TestMarket market, string text, Caller owner)
    {
        var monitors = _cluster.Services.GetRequiredService<IMonitorService>();
        var snapshot = market.TakeSnapshot(_cluster.Clock.GetUtcNow());
        await SnapshotTransfer.PushAsync(_cluster.Registry, "book", snapshot, owner);
        await monitors.AddAsync(new MonitorDefinition("watch", text), owner);

        var fresh = await RunAsync(await BindAsync(text, owner));
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (true)
        {
            var status = await monitors.GetStatusAsync("watch", owner);
            var context = $"{status.State}: {status.Reason}";
            Assert.True(status.State != MonitorState.Error, context);
            if (status.LastEvaluation is { } entry)
            {
                var isFalsePass = status.State == MonitorState.Pass && fresh != RunStatus.Pass;
                Assert.True(entry.RunStatus == fresh && !isFalsePass, $"a fresh run gives {fresh} for {context}");
                return entry;
            }

            await poll.WaitForNextTickAsync(deadline.Token);
        }
    }

    private static async Task<RunStatus> RunAsync(Campaign campaign) =>
        (await CampaignRunner.RunAsync(campaign, new() { Workers = 1, BlockPaths = 16 })).Assessment.Status;

    private async Task<Campaign> BindAsync(string text, Caller owner)
    {
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open("a.yaml", Encoding.UTF8.GetBytes(text), MonitoringCluster.Catalog, problems)!;
        await source.ResolveAsync([], new RegistrySource(_cluster.Registry, owner));
        return source.Bind([], problems) ?? throw new CampaignException(problems);
    }
}
