using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;

namespace ScenarioGrid.Grains.Tests.Instances;

/// <summary>Tests the campaign for a registry with exchanges, funds and crises.</summary>
[Trait("Length", "Long")]
public sealed class EcosystemTests(SystemTests.Silos silos) : IClassFixture<SystemTests.Silos>
{
    private const string Assets = "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nUSDC,1,0,0,USD";
    private const string Loan = "account,asset,supplied,borrowed\na,WETH,5000,0\na,USDC,0,7000000";

    private readonly TestSystem _system = new(silos.Cluster);

    [Theory]
    [InlineData("perps", "ethereum", "ETH")]
    [InlineData("perps", null, "ETH-PERP")]
    [InlineData("hyperliquid", "hyperliquid", "ETH")]
    public async Task A_lender_and_an_exchange_share_the_market_of_ether(string name, string? chain, string contract)
    {
        await AddLenderAsync();
        await _system.AddExchangeAsync(name, chain, contract);

        var campaign = await BindAsync();

        Assert.Equal("eth", Follow(campaign, name, $"oracles.{contract}", "market"));
        Assert.Equal("eth", Follow(campaign, "lender", "oracles.ETH", "market"));
        var sharesRouter = Follow(campaign, name, $"routers.{contract}") == Follow(campaign, "lender", "routers.ETH");
        Assert.Equal(chain == "ethereum", sharesRouter);
        Assert.Contains(campaign.Limits, limit => limit.Text.StartsWith($"{name}.badDebt", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_crisis_moves_each_market_of_an_exchange_without_a_lender()
    {
        await _system.AddExchangeAsync("perps", "ethereum", "BTC", "SOL", "DOGE");
        _system.Crises.Add("october-2025");

        var campaign = await BindAsync();

        Assert.Equal(["btc", "doge", "sol"], ListTargets(campaign, "october-2025", "price-jump").Order());
    }

    [Theory]
    [InlineData("portfolio-margin")]
    [InlineData("perpetual-margin")]
    [InlineData("pool-perpetuals")]
    public async Task An_exchange_of_one_asset_follows_the_market_that_it_names(string kind)
    {
        await AddLenderAsync();
        await _system.PushAsync("exchange", _system.Describe($"kind: {kind}", "ethereum", "WETH"));

        Assert.Equal("eth", Follow(await BindAsync(), "exchange", "oracle", "market"));
        Assert.Equal(kind == "portfolio-margin", IsMissing("the implied volatilities of exchange"));
    }

    [Fact]
    public async Task A_book_of_options_sets_the_price_that_it_shares_with_a_lender()
    {
        await AddLenderAsync();
        using var folder = new TempFolder();
        var file = Path.Combine(folder.Path, "options.yaml");
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "p.csv"), """
            account,market,size,markPrice,accountValue
            a,ETH-26JUN26-2100-C,-5,,150000
            a,ETH,2,2100,150000
            """);
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "q.csv"), """
            time,asset,expiry,forward,strike,iv
            2026-06-05T08:00:00Z,ETH,2026-06-26T08:00:00Z,2100,1900,0.65
            2026-06-05T08:00:00Z,ETH,2026-06-26T08:00:00Z,2100,2100,0.6
            2026-06-05T08:00:00Z,ETH,2026-06-26T08:00:00Z,2100,2300,0.6
            """);
        await File.WriteAllTextAsync(file, "{kind: portfolio-margin, positions: {file: p.csv, quotes: {file: q.csv}}}");
        await _system.PushFileAsync("options", file, chain: null, asset: "ETH");

        var market = (await BindAsync()).Instances.Single(instance => instance.Name == "eth");

        Assert.Equal(2100, market.Values[market.Kind.IndexOf("spot")], tolerance: 0.01);
    }

    [Fact]
    public async Task A_thief_can_pledge_the_token_that_an_exchange_takes_as_margin()
    {
        await _system.AddBridgeAsync("kelp");
        using var folder = new TempFolder();
        var file = Path.Combine(folder.Path, "perps.yaml");
        await File.WriteAllTextAsync(
            Path.Combine(folder.Path, "m.csv"), "market,tierStart,initialMargin,maintenanceMargin\nETH,0,0.04,0.02");
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "p.csv"), """
            account,market,size,entryPrice,markPrice,accountValue,tokenCollateral
            a,ETH,1000,2000,2000,400000,200000
            b,ETH,-1000,2000,2000,400000,0
            """);
        await File.WriteAllTextAsync(file, "{kind: perpetual-margin, positions: {file: p.csv, assets: m.csv}}");
        await _system.PushFileAsync("perps", file, "ethereum", "rsETH");

        var campaign = await BindAsync();

        Assert.Equal("rseth", Follow(campaign, "perps", "collateralOracle", "market"));
        Assert.Equal(["perps"], GetSlot(campaign, "kelp-theft", "lenders"));
    }

    [Fact]
    public async Task An_exchange_of_options_uses_a_registered_surface()
    {
        await _system.PushAsync("options", _system.Describe("kind: portfolio-margin", null, "ETH"));
        await _system.PushAsync("smile", _system.Describe("kind: volatility-surface", null, "ETH"));

        Assert.Equal("smile", Follow(await BindAsync(), "options", "surface"));
        Assert.False(IsMissing("the implied volatilities"));
    }

    [Fact]
    public async Task A_venue_without_a_chain_serves_every_chain_beside_a_registered_router()
    {
        await AddLenderAsync();
        await _system.AddBookAsync("other", "base", Assets, Loan);
        await _system.AddPoolAsync("pool", "ethereum", "WETH");
        await _system.AddPoolAsync("cex", chain: null, "ETH");
        var router = _system.Describe("kind: optimal-router", null, null);
        await _system.PushAsync("router", router with { Venues = ["pool"] });

        var campaign = await BindAsync();

        Assert.Equal(["cex", "pool"], GetSlot(campaign, Follow(campaign, "lender", "routers.ETH"), "venues"));
        Assert.Equal(["cex"], GetSlot(campaign, Follow(campaign, "other", "routers.ETH"), "venues"));
        Assert.Empty(_system.Notes);
    }

    [Fact]
    public async Task A_fund_covers_the_protocols_of_its_chain_until_the_user_names_them()
    {
        await AddLenderAsync();
        await _system.AddExchangeAsync("perps", "base", "ETH");
        await _system.PushAsync("fund", _system.Describe("kind: insurance-fund, tokenShare: 50 %", "ethereum", "AAVE"));

        Assert.Equal(["lender"], GetSlot(await BindAsync(), "fund", "covered"));
        Assert.True(IsMissing("the protocols that fund covers"));

        _system.Covers["fund"] = ["lender", "perps"];
        var campaign = await BindAsync();
        Assert.Equal(["lender", "perps"], GetSlot(campaign, "fund", "covered"));
        Assert.Contains(Follow(campaign, "fund", "market"), ListTargets(campaign, "crash", "price-jump"));
        Assert.False(IsMissing("the protocols"));

        _system.Covers["fund"] = ["lendr"];
        Assert.Null(await _system.WriteAsync());
    }

    [Fact]
    public async Task Every_crisis_of_the_library_is_a_named_case_or_is_listed_as_missing()
    {
        await _system.AddAllAsync();
        _system.Crises.AddRange(CrisisLibrary.All.Select(crisis => crisis.Name));

        var cases = (await BindAsync()).NamedCases;

        var absent = _system.Crises.Except(cases.Select(named => named.Name)).ToList();
        Assert.Equal(["aave-crv-2022", "dai-spike-2020", "inverse-2022", "mango-2022", "oracle-floor-2022"], absent);
        Assert.All(absent, name => Assert.True(IsMissing($"the case {name}")));
        Assert.True(cases.Single(named => named.Name == "ronin-2022").Includes("kelp-theft"));
    }

    [Fact]
    public async Task A_crisis_fits_into_the_horizon_and_names_the_roles_that_it_could_not_bind()
    {
        await AddLenderAsync();
        _system.Crises.Add("black-thursday-2020");

        var campaign = await BindAsync();

        Assert.Equal(["eth"], ListTargets(campaign, "black-thursday-2020", "price-path"));
        Assert.Contains("not bound: the roles btc, dai of black-thursday-2020", _system.Notes);
        Assert.Contains("horizon: 49h", await _system.WriteAsync());
    }

    [Fact]
    public async Task A_crisis_cannot_pass_while_it_leaves_a_held_token_at_one_dollar()
    {
        await AddLenderAsync();
        _system.Crises.Add("usdc-2023");
        await BindAsync();
        Assert.True(IsMissing("the move of USDC in usdc-2023"));

        _system.Follows["USDC"] = "USDC";

        Assert.Equal(["usdc"], ListTargets(await BindAsync(), "usdc-2023", "price-jump"));
        Assert.False(IsMissing("the move of USDC"));
    }

    [Fact]
    public async Task Deleting_the_line_draft_accepts_no_proposed_amount()
    {
        await _system.AddAllAsync();

        var unconfirmed = await _system.BindAsync(await _system.WriteAsync(isConfirmed: false));

        Assert.True(unconfirmed.IsDraft);
        string[] proposed = ["aave.failureLoss.rsETH", "kelp.stolen", "kelp.annualLoss"];
        Assert.All(proposed, measure => Assert.True(IsMissing($"your consent to {measure}")));
        _system.Accepted["rsETH"] = 30e6;
        Assert.False((await BindAsync()).IsDraft);
        Assert.False(IsMissing("your consent to aave"));
    }

    [Fact]
    public async Task An_instance_that_fits_nowhere_is_left_out_and_listed_as_missing()
    {
        await AddLenderAsync();
        await _system.PushAsync("safe", _system.Describe("kind: security-council", "ethereum", null));

        Assert.DoesNotContain((await BindAsync()).Instances, instance => instance.Name == "safe");
        Assert.True(IsMissing("safe,"));
    }

    private static IReadOnlyList<string> GetSlot(Campaign campaign, string instance, string slot) =>
        campaign.Instances.Single(spec => spec.Name == instance).Slots[slot];

    private static string Follow(Campaign campaign, string instance, params string[] slots) =>
        slots.Aggregate(instance, (name, slot) => GetSlot(campaign, name, slot)[0]);

    private static IEnumerable<string> ListTargets(Campaign campaign, string name, string kind)
    {
        var named = campaign.NamedCases.Single(other => other.Name == name);
        return campaign.Shocks.Where(s => s.Kind.Name == kind && named.Includes(s.Name)).SelectMany(s => s.Targets);
    }

    private Task AddLenderAsync() => _system.AddBookAsync("lender", "ethereum", Assets, Loan);

    private async Task<Campaign> BindAsync(params string[] overrides) =>
        await _system.BindAsync(await _system.WriteAsync(), overrides);

    private bool IsMissing(string fact) =>
        _system.Notes.Any(note => note.StartsWith($"missing: {fact}", StringComparison.Ordinal));
}
