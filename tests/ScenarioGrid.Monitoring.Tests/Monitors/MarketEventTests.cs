using System.Text;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Monitoring.Tests.Registry;

namespace ScenarioGrid.Monitoring.Tests.Monitors;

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
    public async Task Each_event_gives_the_expected_verdict(string slots)
    {
        Task ExpectAsync(RunStatus status, string reason, Action<TestMarket> change) =>
            AssertVerdictAsync(CreateCampaign(slots), status, reason, change);

        await ExpectAsync(RunStatus.Pass, "", market => market.SetPrice("WETH", 1980));
        await ExpectAsync(RunStatus.Pass, "", market => market.SetPrice("USDC", 0.97));
        await ExpectAsync(RunStatus.Conditional, "USDC", market => market.Reserves["USDC"] = new(0.97, 0.78, "USDC"));
        await ExpectAsync(RunStatus.Pass, "", market => market.Reserves["WETH"] = new(2000, 0.6, "ETH"));
        await ExpectAsync(RunStatus.Fail, "", market => market.SetPrice("WETH", 300));
        await ExpectAsync(RunStatus.Conditional, "no secured debt", market => market.RepayAll());
        await ExpectAsync(RunStatus.Pass, "LINK", market => market.Borrow("LINK", 1, "USDC", 0.1));
        await ExpectAsync(RunStatus.Pass, "LINK", market => market.Borrow("USDC", 1, "LINK", 0.1));
        await ExpectAsync(RunStatus.Fail, "LINK", market => market.Borrow("LINK", 1e7, "USDC", 2e6));
        await ExpectAsync(RunStatus.Fail, "LINK", market => market.Borrow("USDC", 1e7, "LINK", 6e6));
        await ExpectAsync(RunStatus.Conditional, "LINK", market => market.Borrow("USDC", 1e7, "LINK", 1e6));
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
        await ExpectAsync(RunStatus.Conditional, "  - lending.openCredit.WBTC < 1M USD");
        await ExpectAsync(RunStatus.Conditional, "presets: {proposal: {lending.assets.WETHH.ltv: 79 %}}");
        await ExpectAsync(RunStatus.Conditional, "uncertainties: {cases: [{lending.assets.WBTC.cash: 0 USD}]}");
    }

    [Fact]
    public Task Monitors_of_every_lender_agree_with_fresh_runs_on_200_random_snapshots() => Task.WhenAll(
        FollowAsync("cdp-lending", TwoFactors, seed: 1), FollowAsync("compound-lending", Pair, seed: 2),
        FollowAsync("maker-lending", Pair, seed: 3), FollowAsync("liquity-lending", Pair, seed: 4));

    private static string CreateCampaign(string slots) => $$"""
        version: 1
        campaign: live
        paths: 32
        extraPaths: 0
        scenario:
          horizon: 8m
          tick: 2m
          stressTick: 2m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
            feed: {kind: push-feed, market: eth}
            venue: {kind: constant-product-venue, market: eth, liquidity: 1M USD}
            lending: {from: book, {{slots}}, policy: passive}
          stress:
            - {at: 2m, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
        limits:
          - lending.badDebt.mean < 100k USD

        """;

    private async Task FollowAsync(string kind, string slots, int seed)
    {
        var owner = TestSnapshots.CreateUser();
        var market = new TestMarket(kind);
        var random = new Random(seed);
        var seen = new HashSet<RunStatus?>();
        for (var step = 0; step < 200; step++)
        {
            seen.Add((await EvaluateAsync(market, CreateCampaign(slots), owner, version: step + 1)).RunStatus);
            market.Advance(random);
        }

        Assert.Superset(new HashSet<RunStatus?> { RunStatus.Pass, RunStatus.Conditional, RunStatus.Fail }, seen);
    }

    private async Task AssertVerdictAsync(string text, RunStatus status, string reason, Action<TestMarket> change)
    {
        var market = new TestMarket("cdp-lending");
        change(market);
        var entry = await EvaluateAsync(market, text, TestSnapshots.CreateUser(), version: 1);
        Assert.True(status == entry.RunStatus, $"expected {status}, but got {entry.RunStatus}: {entry.Reason}");
        Assert.Contains(reason, entry.Reason);
    }

    /// <summary>Sends a snapshot to the owner's monitor, and compares its evaluation with a fresh run.</summary>
    private async Task<MonitorEntry> EvaluateAsync(TestMarket market, string text, Caller owner, int version)
    {
        var monitors = _cluster.Services.GetRequiredService<IMonitorService>();
        var snapshot = market.TakeSnapshot(_cluster.Clock.GetUtcNow());
        await SnapshotTransfer.PushAsync(_cluster.Registry, "book", snapshot, owner);
        if (version == 1)
        {
            await monitors.AddAsync(new MonitorDefinition("watch", text), owner);
        }

        var fresh = await RunAsync(await BindAsync(text, owner));
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (true)
        {
            var status = await monitors.GetStatusAsync("watch", owner);
            var context = $"version {version} of {snapshot.Content.Definition}{status.State}: {status.Reason}";
            Assert.True(status.State != MonitorState.Error, context);
            if (status.LastEvaluation is { } entry && entry.Inputs[0].Version == version)
            {
                var isFalsePass = status.State == MonitorState.Pass && fresh != RunStatus.Pass;
                Assert.True(entry.RunStatus == fresh && !isFalsePass, $"a fresh run gives {fresh} for {context}");
                await _cluster.Campaigns.RemoveAsync(entry.Run!, owner);
                return entry;
            }

            await poll.WaitForNextTickAsync(deadline.Token);
        }
    }

    private static async Task<RunStatus> RunAsync(Campaign campaign) =>
        (await CampaignRunner.RunAsync(campaign, new() { Workers = 1 })).Assessment.Status;

    private async Task<Campaign> BindAsync(string text, Caller owner)
    {
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open("a.yaml", Encoding.UTF8.GetBytes(text), MonitoringCluster.Catalog, problems)!;
        await source.ResolveAsync([], new RegistrySource(_cluster.Registry, owner));
        return source.Bind([], problems) ?? throw new CampaignException(problems);
    }
}
