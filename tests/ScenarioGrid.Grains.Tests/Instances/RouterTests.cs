using System.Text;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Instances;
using ScenarioGrid.Grains.Monitors;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

/// <summary>Tests registered routers, on three silos.</summary>
[Trait("Length", "Long")]
public sealed class RouterTests(SystemTests.Silos silos) : IClassFixture<SystemTests.Silos>
{
    private const string Scenario = """
        version: 1
        campaign: routed
        paths: 8
        limits: [router.slippage.mean < 50 %]
        scenario:
          horizon: 1h
          tick: 10m
          instances:
            eth: {kind: gbm-market}
            chain: {kind: proof-of-stake-chain, market: eth}

        """;

    private const string Followed = Scenario + "    router: {from: router, chain: chain, market: eth}\n";

    private const string Local = Scenario + """
            pool-*: {kind: constant-product-venue, chain: chain, market: eth, fee: 0.3 %}
            pool-a: {liquidity: 30M USD}
            pool-b: {liquidity: 10M USD}
            router: {kind: optimal-router, chain: chain, market: eth, venues: [pool-*]}
        """;

    private readonly TestSystem _system = new(silos.Cluster);
    private readonly DiagnosticBag _problems = new();

    public static TheoryData<string> VenueKinds => AnswerTests.VenueKinds;

    private IRegistryService Registry => silos.Cluster.Registry;

    [Fact]
    public async Task Two_pools_share_a_sale_by_their_liquidity_and_cost_as_much_as_one_of_their_sum()
    {
        await PushAllAsync();

        var sale = Assert.Single((await Registry.GetSplitAsync("router", 400e3, _system.Owner)).Sales);

        // The pools hold 20M of the token together, and take 0.3 % of the input.
        const double Input = 400e3 * 0.997;
        Assert.Equal(InstanceCategory.Venue, (await Registry.GetInstanceAsync("router", _system.Owner)).Category);
        Assert.Equal(300e3, sale.Legs[0], tolerance: 1);
        Assert.Equal(100e3, sale.Legs[1], tolerance: 1);
        Assert.Equal(400e3 - 20e6 * Input / (20e6 + Input), sale.Cost, tolerance: 1);
    }

    [Fact]
    public async Task A_sale_stops_at_the_slippage_limit_and_follows_the_latest_snapshots()
    {
        await PushAllAsync();
        await PushPoolAsync("pool-b", 50);

        var sale = (await Registry.GetSplitAsync("router", null, _system.Owner)).Sales[^1];

        // The marginal price falls by 5 % when the reserve of 40M grows by a factor of 1 / sqrt(0.95).
        Assert.Equal(100e6, sale.Size);
        Assert.Equal(1, sale.Sold / (40e6 * (1 / Math.Sqrt(0.95) - 1)), tolerance: 0.07);
        Assert.Equal(5.0 / 3, sale.Legs[1] / sale.Legs[0], tolerance: 1e-6);
    }

    [Theory]
    [InlineData("policy: best-price", 100e3, 0)]
    [InlineData("capacityPerBlock: 20k USD", 20e3, 20e3)]
    public async Task The_split_obeys_the_settings_of_the_router(string setting, double first, double second)
    {
        await PushAllAsync();
        await PushRouterAsync($"kind: optimal-router, {setting}", "pool-a", "pool-b");

        var sale = (await Registry.GetSplitAsync("router", 100e3, _system.Owner)).Sales[0];

        Assert.Equal([first, second], sale.Legs.Select(leg => Math.Round(leg)));
    }

    [Theory]
    [MemberData(nameof(VenueKinds))]
    public async Task A_router_with_one_venue_costs_what_that_venue_does(string kind)
    {
        await _system.PushAsync("only", _system.Describe($"kind: {kind}", null, null));
        await PushRouterAsync("kind: optimal-router", "only");
        var own = (await Registry.GetAnswersAsync("only", null, _system.Owner)).Depth!.Sales
            .Last(sale => sale.PriceImpact <= 0.01);

        var routed = (await Registry.GetSplitAsync("router", own.Size, _system.Owner)).Sales[0];

        Assert.Equal(1, routed.Sold / own.Size, tolerance: 1e-6);
        Assert.Equal(own.Slippage, routed.Cost / routed.Sold, tolerance: 1e-6);
    }

    [Fact]
    public async Task Missing_foreign_and_stale_venues_are_named()
    {
        await _system.AddPoolAsync("fresh", null, "WETH");
        await _system.AddPoolAsync("other", null, "WBTC");
        var old = _system.Describe("kind: constant-product-venue", null, "ETH");
        await _system.PushAsync("old", old with { DataTime = old.DataTime.AddDays(-2) });
        await PushRouterAsync("kind: optimal-router", "fresh", "gone", "other", "old");

        var split = await Registry.GetSplitAsync("router", 1e5, _system.Owner);

        Assert.Equal([true, false, false, true], split.Venues.Select(venue => venue.IsUsed));
        Assert.Equal([true, false, false, true], split.Sales[0].Legs.Select(leg => leg > 0));
        Assert.Null(split.Venues[0].Problem);
        Assert.Contains("not a registered venue", split.Venues[1].Problem);
        Assert.Contains("trades WBTC, not WETH", split.Venues[2].Problem);
        Assert.Contains("stale", split.Venues[3].Problem);
        Assert.Null(await BindAsync(Followed));
        Assert.Contains("router needs its venue gone", _problems.ToString());
    }

    [Theory]
    [InlineData(null, "ethereum", "WETH", null)]
    [InlineData(null, null, null, null)]
    [InlineData(null, "base", "WETH", "it is on base, not on ethereum")]
    [InlineData("ethereum", "base", "WETH", "it is on base, not on ethereum")]
    [InlineData(null, "ethereum", "WBTC", "it trades WBTC, not WETH")]
    public async Task A_pool_of_another_chain_or_asset_gets_no_part_of_a_sale_or_a_campaign(
        string? routerChain, string? chain, string? asset, string? problem)
    {
        await _system.AddPoolAsync("home", "ethereum", "WETH");
        await _system.AddPoolAsync("other", chain, asset);
        string[] venues = routerChain is null ? ["home", "other"] : ["other", "home"];
        var router = _system.Describe("kind: optimal-router", routerChain, null);
        await _system.PushAsync("router", router with { Venues = venues });

        var split = await Registry.GetSplitAsync("router", 1e5, _system.Owner);
        var campaign = await BindAsync(Followed);

        var other = Array.IndexOf(venues, "other");
        Assert.Equal(problem, split.Venues[other].Problem);
        Assert.Equal(problem is null ? 5e4 : 0, split.Sales[0].Legs[other], tolerance: 1);
        Assert.Equal(1e5, split.Sales[0].Sold, tolerance: 1);
        Assert.True(campaign is not null, _problems.ToString());
        Assert.Equal(
            problem is null ? venues : ["home"], campaign.Instances.Single(i => i.Name == "router").Slots["venues"]);
        Assert.Equal(
            problem is null ? [] : [$"router leaves out other, because {problem}"],
            campaign.Adjustments.Select(adjustment => adjustment.Text));
    }

    [Fact]
    public async Task A_router_whose_venues_are_all_on_another_chain_is_an_error_in_a_campaign()
    {
        await _system.AddPoolAsync("pool", "base", "WETH");
        var router = _system.Describe("kind: optimal-router", "ethereum", null);
        await _system.PushAsync("router", router with { Venues = ["pool"] });

        Assert.Null(await BindAsync(Followed));
        Assert.Contains("has no venue left", _problems.ToString());
    }

    [Theory]
    [InlineData("optimal-router", "a a", "lists a twice")]
    [InlineData("optimal-router", "router", "its own venue")]
    [InlineData("optimal-router", "ann:pool", "cannot be a registered instance")]
    [InlineData("constant-product-venue", "a", "is no router")]
    public async Task Invalid_venues_are_refused(string kind, string venues, string message)
    {
        var error = await AssertFailsAsync(
            GridErrorCode.Invalid, () => PushRouterAsync($"kind: {kind}", venues.Split(' ')));

        Assert.Contains(message, error.Message);
    }

    [Theory]
    [InlineData("router", 0)]
    [InlineData("router", double.NaN)]
    [InlineData("pool-a", 1e6)]
    public async Task Only_a_router_splits_and_only_a_positive_amount(string instance, double sale)
    {
        await PushAllAsync();

        await AssertFailsAsync(GridErrorCode.Invalid, () => Registry.GetSplitAsync(instance, sale, _system.Owner));
    }

    [Fact]
    public void A_router_from_a_file_keeps_its_venues_and_names_the_slots_that_it_loses()
    {
        using var folder = new TempFolder();
        File.WriteAllText(folder["c.yaml"], Local);

        var snapshot = SnapshotFiles.Read(
            folder["c.yaml"], MonitoringCluster.Catalog, new() { Instance = "router", DataTime = Start });

        Assert.Equal(["pool-a", "pool-b"], snapshot.Content.Venues!);
        Assert.Equal(["chain", "market"], snapshot.OmittedSlots.Order());
    }

    [Theory]
    [InlineData(Followed, "paths=8", 50e6, false)]
    [InlineData(Followed, "router.version=1", 10e6, false)]
    [InlineData(Local, "router.from=router", 50e6, true)]
    [InlineData(Local, "router.from=router router.venues=[pool-a,pool-b]", 10e6, false)]
    public async Task A_campaign_gets_a_router_with_its_venues(
        string text, string overrides, double liquidity, bool replacesSettings)
    {
        await PushAllAsync(age: TimeSpan.FromHours(1));
        await PushPoolAsync("pool-b", 50);

        var campaign = await BindAsync(text, overrides.Split(' '));

        Assert.True(campaign is not null, _problems.ToString());
        var pool = campaign.Instances.Single(instance => instance.Name == "pool-b");
        Assert.Equal(["pool-a", "pool-b"], campaign.Instances.Single(i => i.Name == "router").Slots["venues"]);
        Assert.Equal((liquidity, "chain"), (Get(pool, "liquidity"), pool.Slots["chain"][0]));
        Assert.Equal(replacesSettings, _problems.Warnings.Any(w => w.Message.Contains("replaces the settings")));
    }

    [Fact]
    public async Task A_monitor_follows_the_venues_and_the_list_of_its_router()
    {
        var monitors = silos.Cluster.Services.GetRequiredService<IMonitorService>();
        async Task WaitForAsync(string expected)
        {
            using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
            using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
            while (Describe((await monitors.GetStatusAsync("routed", _system.Owner)).LastEvaluation) != expected)
            {
                await poll.WaitForNextTickAsync(deadline.Token);
            }
        }

        static string Describe(MonitorEntry? entry) =>
            string.Join(", ", (entry?.Inputs ?? []).Select(input => $"{input.Instance} {input.Version}"));
        await PushAllAsync();
        await monitors.AddAsync(new MonitorDefinition("routed", Followed), _system.Owner);
        await WaitForAsync("router 1, pool-a 1, pool-b 1");

        await PushPoolAsync("pool-b", 50);
        await WaitForAsync("router 1, pool-a 1, pool-b 2");

        await PushPoolAsync("pool-c", 5);
        await PushRouterAsync("kind: optimal-router", "pool-b", "pool-c");
        await WaitForAsync("router 2, pool-b 2, pool-c 1");
        var changes = (await monitors.GetStatusAsync("routed", _system.Owner)).LastEvaluation!.Changes;
        Assert.Equal(
            [
                "router: venues changed from [pool-a, pool-b] to [pool-b, pool-c]", "pool-c: it is a new input",
                "pool-a: it is no longer an input",
            ],
            changes);
        await Registry.RemoveInstanceAsync("pool-a", _system.Owner);
        await AssertFailsAsync(GridErrorCode.Conflict, () => Registry.RemoveInstanceAsync("pool-c", _system.Owner));
    }

    [Fact]
    public async Task A_starter_uses_a_registered_router_unless_it_leaves_out_a_venue()
    {
        await _system.AddLenderAsync("aave", "ethereum");
        await _system.AddPoolAsync("pool", "ethereum", "rsETH");
        await _system.AddPoolAsync("ether", "ethereum", "WETH");
        await PushRouterAsync("kind: optimal-router, slippageLimit: 2 %", "pool");

        var campaign = await _system.BindAsync(await _system.WriteAsync());
        await _system.AddPoolAsync("second", "ethereum", "rsETH");

        var router = campaign.Instances.Single(instance => instance.Name == "router-rseth-ethereum");
        Assert.Equal((0.02, "pool"), (Get(router, "slippageLimit"), router.Slots["venues"].Single()));
        Assert.DoesNotContain("from: router", await _system.WriteAsync());
        Assert.Contains(_system.Notes, note => note.StartsWith("missing: router,", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_router_that_is_stored_as_a_protocol_keeps_its_history()
    {
        var grain = silos.Cluster.Grains.GetGrain<IProtocolGrain>($"{_system.Owner.Name}:router");
        await grain.PushAsync(_system.Describe("kind: optimal-router", null, null));

        await PushAllAsync();

        Assert.Equal(2, (await Registry.ListSnapshotsAsync("router", null, _system.Owner)).Length);
        Assert.NotNull(await BindAsync(Followed));
        Assert.NotNull(await BindAsync(Local, "router.from=router", "router.version=1", "router.venues=[pool-a]"));
    }

    private static double Get(InstanceSpec instance, string name) => instance.Values[instance.Kind.IndexOf(name)];

    private async Task PushAllAsync(TimeSpan age = default)
    {
        await PushPoolAsync("pool-a", 30, age);
        await PushPoolAsync("pool-b", 10, age);
        var router = _system.Describe("kind: optimal-router", null, null) with { Venues = ["pool-a", "pool-b"] };
        await _system.PushAsync("router", router with { DataTime = router.DataTime - age });
    }

    private Task PushPoolAsync(string name, int millions, TimeSpan age = default)
    {
        var settings = $"kind: constant-product-venue, fee: 0.3 %, liquidity: {millions}M USD";
        var pool = _system.Describe(settings, null, null);
        return _system.PushAsync(name, pool with { DataTime = pool.DataTime - age });
    }

    private Task PushRouterAsync(string settings, params string[] venues) =>
        _system.PushAsync("router", _system.Describe(settings, null, null) with { Venues = venues });

    private async Task<Campaign?> BindAsync(string text, params string[] overrides)
    {
        var source = CampaignSource.Open("c.yaml", Encoding.UTF8.GetBytes(text), MonitoringCluster.Catalog, _problems)!;
        await source.ResolveAsync(overrides, new RegistrySource(Registry, _system.Owner));
        return source.Bind(overrides, _problems);
    }
}
