using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

/// <summary>Tests registered instances as one system, on three silos.</summary>
[Trait("Length", "Long")]
public sealed class SystemTests(SystemTests.Silos silos) : IClassFixture<SystemTests.Silos>
{
    private const string Bucket = "token-bucket, bucketCapacity: 10k USD, bucketRate: 0.1 USD/s";
    private const string OwnedLimit = Bucket + ", detectionTime: 30m, responseTime: 10m";
    private const string TightLimit = OwnedLimit + ", immutable: true";

    private const string Header = "account,asset,supplied,borrowed\n";
    private const string Pair = "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nDAI,1,0.8,0.05,USD";

    private readonly TestSystem _system = new(silos.Cluster);

    private IRegistryService Registry => silos.Cluster.Registry;

    [Fact]
    public async Task One_query_gives_the_exposure_of_every_instance_to_a_bridge()
    {
        await _system.AddAllAsync();
        await _system.AddPoolAsync("silent", chain: null, asset: null);
        await silos.Cluster.DeactivateAllAsync();

        var exposure = await Registry.GetExposureAsync("kelp", _system.Owner);

        var stakes = exposure.Exposed.ToDictionary(row => row.Instance.Name, row => row.Stake);
        Assert.Equal(["kelp", "aero", "curve", "uni", "aave", "moon", "spark"], stakes.Keys);
        Assert.Equal(new AssetStake("wrsETH", 20e6, 4e6) { OpenCredit = 7.5e6, Factor = "ETH" }, stakes["moon"]);
        Assert.Equal(100e6, stakes["kelp"].Loss!.Value, tolerance: 1);
        Assert.Equal(["silent"], exposure.Unknown);
        var bySymbol = await Registry.GetExposureAsync("RSETH", _system.Owner);
        Assert.Equal(stakes.Values, bySymbol.Exposed.Select(row => row.Stake));
        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => Registry.GetExposureAsync("rsEHT", _system.Owner));
    }

    [Theory]
    [InlineData("constant-product-venue")]
    [InlineData("stableswap-venue")]
    [InlineData("concentrated-liquidity-venue")]
    public async Task A_pool_can_lose_its_other_side_to_either_of_its_assets(string kind)
    {
        var pool = _system.Describe($"kind: {kind}, liquidity: 40M USD", "base", "rsETH");
        await _system.PushAsync("pool", pool with { QuoteAsset = "WETH" });

        foreach (var asset in new[] { "rsETH", "ETH" })
        {
            var row = Assert.Single((await Registry.GetExposureAsync(asset, _system.Owner)).Exposed);
            Assert.InRange(row.Stake.Loss!.Value, 19e6, 21e6);
        }
    }

    [Fact]
    public async Task A_long_tail_collateral_faces_a_flash_crash_with_and_without_the_theft()
    {
        await _system.AddAllAsync();
        await _system.AddPoolAsync("crv-pool", "ethereum", "CRV");
        await _system.AddBookAsync(
            "thin", "ethereum", "asset,price,threshold,bonus,follows\nCRV,0.5,0.7,0.05,CRV\nUSDC,1,0,0,USD",
            Header + "a,CRV,1000000,0\na,USDC,0,300000");

        var campaign = await _system.BindAsync(await _system.WriteAsync());

        var flashes = campaign.NamedCases.Where(named => campaign.Shocks.Any(
            shock => shock.Name == "crv-flash-crash" && named.Includes(shock.Name)));
        Assert.Equal([false, true], flashes.Select(named => named.Includes("kelp-breach")));
        Assert.DoesNotContain(campaign.Shocks, shock => shock.Name == "eth-flash-crash");
    }

    [Fact]
    public async Task Each_chain_gets_the_lowest_depth_that_its_lenders_state()
    {
        const string Positions = "account,asset,supplied,borrowed\na,WETH,1000,0\na,USDC,0,400000";
        static string FormatAssets(int depth) =>
            $"asset,price,threshold,bonus,follows,depthAt2Percent\nWETH,2000,0.8,0.05,ETH,{depth}\nUSDC,1,0,0,USD,";
        await _system.AddBookAsync("aave", "ethereum", FormatAssets(20_000_000), Positions);
        await _system.AddBookAsync("spark", "ethereum", FormatAssets(18_000_000), Positions);
        await _system.AddBookAsync("zero", "linea", FormatAssets(15_000), Positions);

        var text = await _system.WriteAsync();

        Assert.Empty(_system.Errors);
        Assert.Matches("chain: ethereum, .*depthAt2Percent: 18000000 USD", text);
        Assert.Matches("chain: linea, .*depthAt2Percent: 15000 USD", text);
    }

    [Fact]
    public async Task Only_an_operator_who_names_the_owner_sees_the_exposure_of_another_user()
    {
        await _system.AddBridgeAsync("kelp");
        var id = $"{_system.Owner.Name}:rsETH";

        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => Registry.GetExposureAsync(id, CreateUser()));
        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => Registry.GetExposureAsync("rsETH", Caller.Local));
        Assert.Single((await Registry.GetExposureAsync(id, Caller.Local)).Exposed);
    }

    [Fact]
    public async Task An_instance_keeps_its_chain_and_its_asset()
    {
        await _system.AddPoolAsync("pool", chain: null, asset: null);
        await _system.AddPoolAsync("pool", "base", "rsETH");
        await _system.PushAsync("pool", _system.Describe("kind: constant-product-venue", chain: null, asset: null));

        var row = Assert.Single((await Registry.GetExposureAsync("rsETH", _system.Owner)).Exposed);
        Assert.Equal(("base", 3), (row.Instance.Chain, row.Instance.Latest!.Version));
        await AssertFailsAsync(GridErrorCode.Conflict, () => _system.AddPoolAsync("pool", "linea", "rsETH"));
        await AssertFailsAsync(GridErrorCode.Conflict, () => _system.AddPoolAsync("pool", "base", "ezETH"));
        await AssertFailsAsync(GridErrorCode.Invalid, () => _system.AddPoolAsync("other", "a: b", "rsETH"));
    }

    [Theory]
    [InlineData("multisig", "none, launchRate: 1 /yr, theftCost: 1B USD", false)]
    [InlineData("multisig", "governor, dailyLimit: 10k USD, immutable: true", false)]
    [InlineData("multisig", OwnedLimit, false)]
    [InlineData("multisig", TightLimit, true)]
    [InlineData("optimistic", OwnedLimit, false)]
    [InlineData("optimistic", TightLimit, true)]
    public async Task Only_a_limit_in_immutable_contracts_contains_a_theft(string type, string limit, bool isContained)
    {
        // Honest withdrawals would empty the bucket before the theft.
        await AddSmallSystemAsync(limit + ", outflow: 0 USD/d", type);

        var exposure = await Registry.GetExposureAsync("kelp", _system.Owner);
        var stolen = GetMean(await BindBaseAsync(await _system.WriteAsync()), "kelp.stolen");

        double[] amounts = [stolen, exposure.Exposed.Single(row => row.Instance.Name == "kelp").Stake.Loss!.Value];
        Assert.All(amounts, amount => Assert.InRange(amount, isContained ? 5e3 : 90e6, isContained ? 20e3 : 110e6));
    }

    [Theory]
    [InlineData("token-bucket, immutable: true, detectionTime: 30m, responseTime: 10m")]
    [InlineData(Bucket + ", immutable: true")]
    public Task A_bridge_that_backs_an_asset_cannot_rely_on_a_default(string limit) =>
        AssertFailsAsync(GridErrorCode.Invalid, () => _system.AddBridgeAsync("kelp", limit: limit));

    [Fact]
    public async Task A_wrapped_form_does_not_cover_the_loss_of_its_asset()
    {
        await _system.AddLenderAsync("aave", "ethereum", second: "wrsETH");

        var plain = await Registry.GetExposureAsync("rsETH", _system.Owner);
        var wrapped = await Registry.GetExposureAsync("wrsETH", _system.Owner);

        Assert.Equal(4e6, plain.Exposed.Sum(row => row.Stake.Loss));
        Assert.Contains("aave has rsETH, which is not counted as wrsETH.", wrapped.Notes);
    }

    [Fact]
    public async Task A_second_form_of_the_token_makes_a_draft_until_its_credit_has_a_limit()
    {
        await _system.AddAllAsync();
        var before = await _system.WriteAsync();
        await _system.AddLenderAsync("aave", "ethereum", second: "wrsETH");
        var after = await _system.WriteAsync();

        Assert.True((await _system.BindAsync(before)).IsDraft);
        Assert.False((await _system.BindAsync(after)).IsDraft);
        Assert.Contains("aave.openCredit.wrsETH < 4400 USD", after);
    }

    [Theory]
    [InlineData("PT-rsETH-25JUN2026", "ETH")]
    [InlineData("PT-agETH", "PTAGETH")]
    [InlineData("vault", "agETH")]
    public async Task A_claim_on_the_token_or_on_another_claim_fails_with_the_bridge(string claim, string follows)
    {
        await AddSmallSystemAsync();
        await _system.AddLenderAsync("gain", "ethereum", "agETH", follows: "rsETH");
        await _system.AddLenderAsync("odd", "ethereum", claim, price: 1600, follows);

        var exposure = await Registry.GetExposureAsync("kelp", _system.Owner);
        var campaign = await BindBaseAsync(await _system.WriteAsync());

        var stake = exposure.Exposed.Single(row => row.Instance.Name == "odd").Stake;
        Assert.Equal(4e6, stake.Loss);
        Assert.False(campaign.IsDraft);
        Assert.InRange(GetMean(campaign, "odd.badDebt") / (4e6 + stake.OpenCredit!.Value), 0.6, 1.1);
    }

    [Fact]
    public async Task Two_claims_on_an_unlisted_token_do_not_cover_each_other()
    {
        await _system.AddLenderAsync("aave", "ethereum", "PT-rsETH", second: "wrsETH");

        var exposure = await Registry.GetExposureAsync("rsETH", _system.Owner);

        Assert.Equal(4e6, exposure.Exposed.Sum(row => row.Stake.Loss));
    }

    [Theory]
    [InlineData("rsETH", true)]
    [InlineData("rsETHx", false)]
    public async Task A_similar_symbol_prevents_a_pass_until_the_user_settles_it(string follows, bool fails)
    {
        await AddSmallSystemAsync();
        await _system.AddLenderAsync("odd", "ethereum", "cbETH");
        var earlier = await _system.WriteAsync();
        await _system.AddLenderAsync("odd", "ethereum", "rsETHx");

        Assert.True((await _system.BindAsync(earlier)).IsDraft);
        Assert.True((await _system.BindAsync(await _system.WriteAsync())).IsDraft);
        Assert.Matches("kelp .* odd .*--follows rsETHx=rsETH ", string.Join('\n', _system.Notes));

        _system.Follows["rsETHx"] = follows;
        await _system.AddPoolAsync("other", "ethereum", "rsETHx");
        var campaign = await BindBaseAsync(await _system.WriteAsync());
        Assert.False(campaign.IsDraft);
        Assert.Equal(fails, GetMean(campaign, "odd.badDebt") > 1e6);
    }

    [Theory]
    [InlineData("agETH", "rsETH")]
    [InlineData("USDC", "rsEHT")]
    [InlineData("wrsETH", "wrsETH")]
    public async Task A_stated_relation_must_fit_the_data(string symbol, string follows)
    {
        await _system.AddAllAsync();
        _system.Follows[symbol] = follows;

        Assert.Null(await _system.WriteAsync());
        Assert.StartsWith("--follows", Assert.Single(_system.Errors));
    }

    [Fact]
    public async Task A_theft_of_a_quarter_is_also_tested_with_a_backing_of_three_quarters()
    {
        await AddSmallSystemAsync(TightLimit.Replace("10k", "25M"));
        var text = await _system.WriteAsync();

        Assert.Contains("- {kelp-theft.severity: 0}", text);
        Assert.InRange(GetMean(await BindBaseAsync(text, "kelp-theft.severity=0"), "rseth.backing"), 0.74, 0.76);
    }

    [Fact]
    public async Task The_commented_guardian_stops_loans_against_a_slow_theft()
    {
        await AddSmallSystemAsync("token-bucket, bucketCapacity: 2M USD, bucketRate: 500 USD/s, detectionTime: 1d, "
            + "responseTime: 1d, immutable: true, outflow: 200k USD/d");
        var text = (await _system.WriteAsync())!.Replace("pace: 1M", "pace: 0");

        var open = await BindBaseAsync(text);
        var guarded = await BindBaseAsync(text.Replace("# kelp-guard", "kelp-guard"));

        Assert.InRange(GetMean(guarded, "aave.attackBorrowed"), 1e6, 0.6 * GetMean(open, "aave.attackBorrowed"));
    }

    [Fact]
    public async Task A_lender_gets_the_rally_that_harms_its_largest_borrower_after_a_draw()
    {
        await AddSmallSystemAsync();
        await _system.AddBookAsync("odd", "ethereum", Pair,
            Header + "long,WETH,1000,0\nlong,DAI,0,1400000\nshort,DAI,9000000,0\nshort,WETH,0,10");

        var text = await _system.WriteAsync();

        Assert.Matches(@" eth-rally: \[.*eth-rally,", text);
        Assert.Contains("odd.largestBorrowerDraw: 100 %", text);
    }

    [Fact]
    public async Task An_oracle_that_ignores_the_market_leaves_the_failure_of_its_token_to_a_limit()
    {
        await AddSmallSystemAsync();
        await _system.AddLenderAsync("aave", "ethereum", second: "cbETH");
        await _system.AddLenderAsync("odd", "ethereum", "cbETH");
        await _system.AddPoolAsync("other", "ethereum", "cbETH");
        _system.Oracles["CBETH"] = new AssetOracle(OracleType.ExchangeRate);
        var text = await _system.WriteAsync();

        var limited = (await _system.BindAsync(text)).Limits.Select(limit => limit.Text.Split(' ')[0]).ToList();
        Assert.Contains("aave.failureLoss.cbETH", limited);
        Assert.Contains("odd.failureLoss.cbETH", limited);
        Assert.Contains("market: cbeth, size: -8.3 %", text);
        Assert.DoesNotContain("stale-price-borrow", text);
    }

    [Theory]
    [InlineData("maker-lending", 3600)]
    [InlineData("compound-lending", 0)]
    public async Task Other_kinds_of_lender_keep_their_oracle_delay_and_can_be_guarded(string kind, double delay)
    {
        await AddSmallSystemAsync();
        var assets = Pair.Replace("WETH", "rsETH").Replace("DAI,1,0.8,0.05", "DAI,1,0,0");
        await _system.AddBookAsync("odd", "ethereum", assets, Header + "a,rsETH,1000,0\na,DAI,0,900000", kind);

        var campaign = await BindBaseAsync((await _system.WriteAsync())?.Replace("# kelp-guard", "kelp-guard"));
        _system.Oracles["RSETH"] = new AssetOracle(OracleType.Market);
        var feeds = (await BindBaseAsync(await _system.WriteAsync())).Instances.Where(i => i.Kind.Name == "push-feed");

        Assert.True(GetMean(campaign, "odd.badDebt") > 5e5);
        Assert.Equal(delay, feeds.Max(feed => feed.Values[feed.Kind.IndexOf("osmDelay")]));
    }

    [Fact]
    public async Task The_pattern_of_an_operator_matches_another_user_only_if_it_names_the_owner()
    {
        var other = new TestSystem(silos.Cluster);
        await _system.AddBridgeAsync("bridge-b");
        await other.AddBridgeAsync("bridge-a");
        await other.AddBridgeAsync("bridge-b");
        var caller = _system.Owner with { Role = Role.Operator };
        var visible = await Registry.ListInstancesAsync(caller);
        Task<List<string>> MatchAsync(string text) => InstancePatterns.MatchAsync(text, visible, Registry, caller);

        Assert.Equal(["bridge-b"], await MatchAsync("bridge-*"));
        Assert.Empty(await MatchAsync("bridge-a"));
        Assert.Equal(2, (await MatchAsync($"{other.Owner.Name}:bridge-*")).Count);
    }

    [Theory]
    [InlineData("wrsETH", "multisig", "kelp backs wrsETH, but aave lists rsETH")]
    [InlineData("rsETH", "light-client", "missing: kelp, which")]
    public async Task A_theft_that_would_miss_a_lender_is_listed_as_missing(string asset, string type, string note)
    {
        await _system.AddLenderAsync("aave", "ethereum");
        await _system.AddLenderAsync("moon", "base", "wrsETH");
        await _system.AddBridgeAsync("kelp", asset, type: type);

        Assert.Contains("missing:", await _system.WriteAsync(isConfirmed: false));
        Assert.Contains(note, string.Concat(_system.Notes));
    }

    [Fact]
    public async Task Lenders_on_one_chain_share_a_router_and_the_attacker_reaches_all_chains()
    {
        await _system.AddAllAsync();

        var campaign = await _system.BindAsync(await _system.WriteAsync());

        IReadOnlyList<string> Get(string name, string slot) =>
            campaign.Instances.First(i => i.Name == name).Slots[slot];
        Assert.Equal(Get("aave", "routers.rsETH"), Get("spark", "routers.rsETH"));
        Assert.Equal(["curve", "uni"], Get(Get("aave", "routers.rsETH")[0], "venues"));
        Assert.Equal(["aero"], Get(Get("moon", "routers.wrsETH")[0], "venues"));
        Assert.Equal(["aero", "curve", "uni"], Get(Get("kelp-theft", "venue")[0], "venues"));
        Assert.Equal(["aave", "moon", "spark"], Get("kelp-theft", "lenders"));
        Assert.Equal(Get("aero", "market"), Get("curve", "market"));
    }

    [Theory]
    [InlineData("price", "aave", true)]
    [InlineData("address", "curve", true)]
    [InlineData("same token", "kelp", true)]
    [InlineData("second token", "kelp", true)]
    [InlineData("symbol", "aave", false)]
    [InlineData("symbol", "asset (did you mean 'rsETH'?) or chain", false)]
    [InlineData("venue's chain", "aave", false)]
    [InlineData("venue's chain", "asset or chain", false)]
    [InlineData("no asset", "--asset", false)]
    public async Task A_contradiction_is_an_error_and_an_unmatched_asset_is_missing(
        string fault, string other, bool isError)
    {
        await _system.AddAllAsync();
        var pool = _system.Describe("kind: constant-product-venue", "ethereum", "rsETH");
        await _system.PushAsync("curve", pool with { Addresses = new() { ["rsETH"] = "0xaa" } });
        var faults = new Dictionary<string, Func<Task>>();
        faults["price"] = () => _system.AddLenderAsync("odd", "ethereum", price: 3000);
        faults["address"] = () => _system.PushAsync("odd", pool with { Addresses = new() { ["rsETH"] = "0xbb" } });
        faults["symbol"] = () => _system.AddPoolAsync("odd", "ethereum", "rsEHT");
        faults["venue's chain"] = () => _system.AddPoolAsync("odd", "mainnet", "WETH");
        faults["same token"] = () => _system.AddBridgeAsync("odd");
        faults["second token"] = () => _system.AddBridgeAsync("odd", "USDC");
        faults["no asset"] = () => _system.AddPoolAsync("odd", "base", asset: null);
        await faults[fault]();

        Assert.Equal(isError, await _system.WriteAsync() is null);
        Assert.Contains(isError ? _system.Errors : _system.Notes, line => line.Contains("odd") && line.Contains(other));
    }

    [Theory]
    [InlineData("multisig", "rsETH", 2400, "ETH")]
    [InlineData("multisig", "MKR", 900, "MKR")]
    [InlineData("optimistic", "rsETH", 2000, "ETH")]
    public async Task An_attacker_borrows_the_open_credit_that_the_query_shows(
        string bridge, string token, int price, string follows)
    {
        await _system.AddLenderAsync("aave", "ethereum", token, price, follows);
        await _system.AddPoolAsync("pool", "ethereum", token);
        await _system.AddPoolAsync("ether", "ethereum", "WETH");
        await _system.AddBridgeAsync("kelp", token, type: bridge);
        var exposure = await Registry.GetExposureAsync("kelp", _system.Owner);
        var credit = exposure.Exposed.Sum(row => row.Stake.OpenCredit!.Value);

        var text = await _system.WriteAsync();
        var campaign = await BindBaseAsync(text);
        var calm = await BindBaseAsync(text, "kelp-breach.severity=0");

        Assert.InRange(GetMean(campaign, "aave.attackBorrowed"), 0.9 * credit, 1.1 * credit);
        Assert.Equal(0, GetMean(calm, "aave.attackBorrowed"));
    }

    [Theory]
    [InlineData("rsETH")]
    [InlineData("wrsETH")]
    public async Task A_lender_that_lists_the_bridged_token_later_makes_the_campaign_a_draft(string elsewhere)
    {
        await _system.AddAllAsync();
        await _system.AddLenderAsync("aave", "ethereum", elsewhere);
        await _system.AddLenderAsync("spark", "ethereum", elsewhere);
        await _system.AddLenderAsync("late", "ethereum", "cbETH");
        var text = await _system.WriteAsync();
        Assert.False((await _system.BindAsync(text)).IsDraft);

        await _system.AddLenderAsync("late", "ethereum");

        Assert.True((await _system.BindAsync(text)).IsDraft);
    }

    [Fact]
    public async Task A_collateral_that_a_later_snapshot_lists_gets_the_default_limit_on_its_failure()
    {
        await AddSmallSystemAsync();
        var text = await _system.WriteAsync();
        await _system.AddLenderAsync("aave", "ethereum", second: "cbETH");

        var campaign = await _system.BindAsync(text);

        var limit = Assert.Single(campaign.Limits, other => other.Text.Split(' ')[0] == "aave.failureLoss.cbETH");
        Assert.Equal(44_000, limit.Limit);
    }

    [Fact]
    public async Task A_monitor_accepts_ten_lenders_and_twenty_five_venues_on_five_chains()
    {
        for (var index = 0; index < 25; index++)
        {
            var chain = $"chain{index % 5}";
            await _system.AddPoolAsync($"pool{index}", chain, index < 15 ? "rsETH" : "WETH");
            await _system.AddLenderAsync($"lender{index % 10}", chain);
        }

        await _system.AddBridgeAsync("kelp");
        var campaigns = new MonitorCampaigns(Registry, MonitoringCluster.Catalog);

        var text = await _system.WriteAsync() + "  - pool*.volume.mean < 1B USD\n";
        var (campaign, inputs) = await campaigns.BindAsync(text, TableSet.Empty, [], _system.Owner);

        Assert.Equal(36, inputs.Length);
        Assert.Equal(47, campaign.Limits.DistinctBy(limit => limit.Text.Split(' ')[0]).Count());
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task A_registered_system_fails_until_its_bridge_limits_the_outflow()
    {
        var owner = _system.Owner;
        var campaigns = silos.Cluster.Campaigns;
        var monitors = silos.Cluster.Services.GetRequiredService<IMonitorService>();
        await _system.AddAllAsync();

        // With an oracle that ignores the market, a deeper discount would make the pass conditional.
        _system.Oracles["RSETH"] = new AssetOracle(OracleType.Market);
        _system.Accepted["rsETH"] = 30e6;
        _system.Accepted["wrsETH"] = 30e6;

        // A lower quantile needs fewer paths.
        var text = (await _system.WriteAsync())!.Replace(".p95", ".p50").Replace("paths: 256", "paths: 16");
        var submission = await CampaignResolver.ResolveAsync(
            new CampaignSubmission(text, 16), Registry, campaigns, MonitoringCluster.Catalog, owner);
        var id = (await campaigns.SubmitAsync(submission, owner)).Campaign;
        var run = await WaitAsync(() => campaigns.GetStatusAsync(id, owner), status => status.HasEnded);
        Assert.Equal(RunStatus.Fail, run.Status);

        await monitors.AddAsync(new MonitorDefinition("system", text), owner);
        Task<MonitorStatus> LeaveAsync(MonitorState state) => WaitAsync(
            () => monitors.GetStatusAsync("system", owner),
            status => status.State != state && status.State != MonitorState.Pending);

        Assert.Equal(MonitorState.Fail, (await LeaveAsync(MonitorState.Pending)).State);
        await _system.AddBridgeAsync("kelp", limit: TightLimit);
        Assert.Equal(MonitorState.Pass, (await LeaveAsync(MonitorState.Fail)).State);
        Assert.All(await Registry.ListInstancesAsync(owner), instance => Assert.Equal(["system"], instance.Monitors));
    }

    private async Task AddSmallSystemAsync(string limit = "none", string type = "multisig")
    {
        await _system.AddLenderAsync("aave", "ethereum");
        await _system.AddPoolAsync("pool", "ethereum", "rsETH");
        await _system.AddPoolAsync("ether", "ethereum", "WETH");
        await _system.AddBridgeAsync("kelp", limit: limit, type: type);
    }

    private Task<Campaign> BindBaseAsync(string? text, params string[] overrides) =>
        _system.BindAsync(text, ["paths=16", "uncertainties={}", "assumptions={}", .. overrides]);

    private static double GetMean(Campaign campaign, string measure)
    {
        var result = CellRunner.Run(new ScenarioPlan(campaign), [0]).Single();
        var statistics = campaign.Statistics.ToList();
        return result.At(campaign.IndexOfMeasure(measure), statistics.IndexOf("mean"), statistics.Count).Value;
    }

    private static async Task<T> WaitAsync<T>(Func<Task<T>> read, Func<T, bool> isDone)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        var value = await read();
        while (!isDone(value) && await poll.WaitForNextTickAsync(deadline.Token))
        {
            value = await read();
        }

        return value;
    }

    public sealed class Silos : IAsyncLifetime
    {
        public MonitoringCluster Cluster { get; private set; } = null!;

        public async Task InitializeAsync() => Cluster = await MonitoringCluster.StartAsync(silos: 3);

        public async Task DisposeAsync() => await Cluster.DisposeAsync();
    }
}
