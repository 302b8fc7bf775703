using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Inputs.Perpetuals;

/// <summary>Campaigns whose perpetual exchange has a fixed book, from a file or generated.</summary>
public sealed class PerpetualBookTests : IDisposable
{
    private const string Header = "account,size,entryPrice,markPrice,collateral\n";
    private const string TwoPositions = Header + "a,100,2100,2000,20000\nb,-100,2000,2000,50000\n";
    private const string Tiers = "BTC,0,0.025,0.0125,BTC\nETH,0,0.04,0.02,ETH\n";
    private const string WithMarkets = ", assets: markets.csv";
    private const string OneMarket = "perpetual-margin, router: book, oracle: feed";

    private const string CrossMargined =
        "perpetual-margin, oracles: {BTC: btc-feed, ETH: feed}, routers: {BTC: btc-book, ETH: book}";

    private const string Export = """
        user,coin,szi,entryPx,markPx,leverageType,marginUsed,accountValue
        0xA,ETH,10,1900,2000,cross,1000,8000
        0xa,BTC,-1,61000,60000,cross,3000,8000
        0xB,ETH,-5,2100,2000,isolated,1500,99000
        """;

    private const string TokenHeader =
        "account,market,size,entryPrice,markPrice,collateral,accountValue,tokenCollateral\n";

    private const string TakesEther = ", collateralOracle: feed, collateralRouter: book";

    private const string WithTokens = TokenHeader
        + "a,ETH,10,2000,2000,,9000,12000\na,BTC,-1,60000,60000,,9000,12000\nb,ETH,-5,2000,2000,1500,,";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");
    private readonly DiagnosticBag _problems = new();
    private string _tiers = Tiers;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_Hyperliquid_export_gives_whole_cross_accounts_and_separate_isolated_positions()
    {
        var accounts = GetBook(Load(Export, WithMarkets, CrossMargined)!).Accounts;

        Assert.Equal([8000, 1500], accounts.Select(account => account.Equity));
        Assert.Equal([new(0, -1, 61_000), new(1, 10, 1900)], accounts[0].Positions);
        Assert.Equal([new(1, -5, 2100)], accounts[1].Positions);
    }

    [Theory]
    [InlineData("", "", 1)]
    [InlineData(",marginMode", ",", 2)]
    [InlineData(",marginMode", ",cross", 2)]
    [InlineData(",marginMode", ",isolated", null)]
    public void The_used_margin_is_an_equity_only_if_the_position_is_isolated(string header, string mode, int? line)
    {
        var campaign = Load($"coin,szi,entryPx,markPx,margin_used{header}\nETH,-5,2000,2000,1500{mode}", "");

        var errors = _problems.Sorted().Where(problem => problem.Message.Contains("accountValue"));
        Assert.Equal(line, errors.SingleOrDefault()?.Line);
        Assert.Equal(line is null ? 1500 : 0, campaign is null ? 0 : GetBook(campaign).Accounts[0].Equity);
    }

    [Fact]
    public void The_order_of_the_rows_does_not_change_the_table()
    {
        var lines = Export.Split('\n');
        var reversed = string.Join('\n', lines.Skip(1).Reverse().Prepend(lines[0]));

        Assert.Equal(
            Load(Export, WithMarkets, CrossMargined)!.Inputs.Single().Hash,
            Load(reversed, WithMarkets, CrossMargined)!.Inputs.Single().Hash);
    }

    [Theory]
    [InlineData("BTC,0,0.025,0.0125,BTC", "positions.csv", 2, "UNKNOWN_MARKET")]
    [InlineData(Tiers + "ETH,2e6,0.1,0.05,\nETH,1e6,0.2,0.1,\nETH,3e6,0.3,0.2,", "markets.csv", 5, "MARGIN")]
    [InlineData(Tiers + "ETH,1e6,0.03,0.02,", "markets.csv", 4, "MARGIN")]
    [InlineData(Tiers + "SOL,0,0.1,0.05,eth", "markets.csv", 4, "MARGIN")]
    [InlineData(Tiers + "SOL,1e6,0.1,0.05,SOL", "markets.csv", 4, "MARGIN")]
    [InlineData(Tiers + "SOL,0,0.05,0.1,SOL", "markets.csv", 4, "MARGIN")]
    [InlineData(Tiers + "SOL,0,0.1,0,SOL", "markets.csv", 4, "OUT_OF_RANGE")]
    [InlineData(Tiers + "ETH,1e6,0.1,0.05,BTC", "markets.csv", 4, "MARGIN")]
    public void Bad_markets_give_one_error_with_its_file_and_line(string tiers, string file, int line, string code)
    {
        _tiers = tiers;

        Assert.Null(Load(Export, WithMarkets, CrossMargined));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal((file, line, code), (error.File, error.Line, error.Code));
    }

    [Theory]
    [InlineData("equity", true)]
    [InlineData("collateral", false)]
    public void A_book_is_rejected_if_it_contradicts_the_liquidation_prices(string column, bool isAccepted)
    {
        // 10 * (P - 2000) + 3000 = 2 % * 10 * P. The equity includes a profit of 1000 USD.
        var file = $"account,market,size,entryPrice,markPrice,{column},liquidationPrice\n"
            + "a,ETH,10,1900,2000,3000,1734.69";

        var campaign = Load(file, WithMarkets);

        Assert.Equal(isAccepted, campaign is not null);
        Assert.Equal(isAccepted ? [] : ["MARGIN"], _problems.Sorted().Select(error => error.Code));
    }

    [Theory]
    [InlineData(", market: ETH", OneMarket, "SHARED_MARGIN")]
    [InlineData(WithMarkets, OneMarket, "RANGE")]
    [InlineData(WithMarkets, "perpetual-margin, oracles: {ETH: feed}, routers: {ETH: book}", "MISSING_KEY")]
    [InlineData(WithMarkets, CrossMargined + ", initialMargin: 10 %", "NO_EFFECT")]
    [InlineData(WithMarkets, CrossMargined + ", assets: {ETH: {maintenanceMargin: 10 %}}", "RANGE")]
    [InlineData(WithMarkets, CrossMargined + ", assets: {ETH: {tier2: {initialMargin: 10 %}}}", "RANGE")]
    public void No_part_of_a_cross_account_is_left_out_and_no_term_ignored(string options, string kind, string code)
    {
        Assert.Null(Load(Export, options, kind));

        Assert.Equal(code, Assert.Single(_problems.Sorted()).Code);
    }

    [Theory]
    [InlineData("a", 0)]
    [InlineData("b", 4000)]
    public void A_gain_in_one_market_backs_only_its_own_account(string ownerOfShort, double badDebt)
    {
        var file = "account,market,size,entryPrice,markPrice,accountValue\na,BTC,1,60000,60000,8000\n"
            + $"{ownerOfShort},ETH,-30,2000,2000,8000";
        const string Crash = """
              stress:
                - {at: 2m, shock: price-jump, market: btc, size: -20 %, fall: 0s, recovery: 0s}
                - {at: 2m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
            """;

        var mean = Run(Load(file, WithMarkets, CrossMargined, Crash)!, cell: 0);

        Assert.Equal(badDebt, mean("perps.badDebt"), 50.0);
        Assert.Equal(badDebt / 60_000, mean("perps.lossRate.BTC"), 1e-3);
        Assert.Equal(0, mean("perps.lossRate.ETH"));
    }

    [Theory]
    [InlineData("openInterestCap: 10k USD", 9500.0 / 90_000)]
    [InlineData("openInterestCap: 40k USD", (9500 + 2000 + 1500) / 120_000.0)]
    [InlineData("openInterestCap: 140k USD", (13_000 + 0.04 * 200_000) / 320_000)]
    [InlineData("openInterestCap: 140k USD, tier2: {start: 45k USD, initialMargin: 100 %}", 21_000 / 320_000.0)]
    [InlineData("openInterestCap: 140k USD, fillOpenInterestCap: false", 9500.0 / 90_000)]
    public void A_written_cap_is_filled_by_doubling_the_positions_and_then_at_the_highest_leverage(
        string terms, double marginPerNotional)
    {
        var campaign = Load(Export, WithMarkets, $"{CrossMargined}, assets: {{ETH: {{{terms}}}}}")!;

        Assert.Equal(marginPerNotional, Run(campaign, cell: 0)("perps.marginPerNotional"), 1e-9);
    }

    [Theory]
    [InlineData("20 %", 8000 + 2000.0)]
    [InlineData("2 %", 8000 * 1900 / 2300.0 + 750)]
    public void Traders_use_a_lower_tier_and_top_up_to_a_higher_one(string margin, double equity)
    {
        var kind = $"{CrossMargined}, tradersAdapt: true, assets: {{ETH: {{initialMargin: {margin}}}}}";

        var mean = Run(Load(Export, WithMarkets, kind)!, cell: 0);

        Assert.Equal(equity / 90_000, mean("perps.marginPerNotional"), 1e-9);
    }

    [Theory]
    [InlineData("openInterestCap: 2.1M USD", "", 2e6)]
    [InlineData("openInterestCap: 2.1M USD, fillCaps: false", "", 200e3)]
    [InlineData("reserveFactor: 10 %", "", 1e6)]
    [InlineData("tradeFee: 0 %", "", 200e3)]
    [InlineData("tradeFee: 0 %", "sweep: {perps.pool: [2M USD]}", 1.9e6)]
    public void The_positions_of_a_pool_grow_to_the_limit_that_binds(string terms, string sweep, double interest)
    {
        var campaign = Load(TwoPositions, "", $"pool-perpetuals, oracle: feed, pool: 10M USD, {terms}", sweep)!;

        Assert.Equal(1, Run(campaign, cell: 0)("perps.openInterest") / interest, 1e-3);
    }

    [Fact]
    public void A_GMX_export_takes_its_sides_from_a_column_and_its_price_from_the_campaign()
    {
        const string Positions = "account,isLong,sizeInTokens,entryPrice,collateralUsd\n"
            + "a,true,10,1900,3000\na,false,4,2000,900\nb,true,0,,\n";

        var campaign = Load(Positions, ", markPrice: 2000 USD", "pool-perpetuals, market: eth, oracle: feed")!;

        var accounts = GetBook(campaign).Accounts.Select(account => (account.Positions.Single(), account.Equity));
        Assert.Equal([(new(0, 10, 1900), 4000), (new(0, -4, 2000), 900)], accounts);
        Assert.Contains(_problems.Warnings, warning => warning is { Code: "CLOSED_POSITIONS", Line: 4 });
        Assert.InRange(Run(campaign, cell: 0)("perps.openInterest"), 19_900, 20_100);
    }

    [Theory]
    [InlineData(TwoPositions + "A,5,2000,2000,1000", "", "DUPLICATE_ROW", 4)]
    [InlineData(TwoPositions + "c,5,2000,2000,-1", "", "NEGATIVE_VALUE", 4)]
    [InlineData(TwoPositions + "c,5,0,2000,1000", "", "OUT_OF_RANGE", 4)]
    [InlineData(TwoPositions + "c,5,2000,2000,", "", "MARGIN", 4)]
    [InlineData(TwoPositions + "c,5,2000,2500,1000", "", "INCONSISTENT_PRICE", 4)]
    [InlineData(TwoPositions + "c,5e18,2000,2000,1000\nd,6e18,2000,2000,1000", "", "BASE_UNITS", 4)]
    [InlineData(TwoPositions + "c,5,2e11,2000,1000", "", "BASE_UNITS", 4)]
    [InlineData(Header + "a,1,2000,2000,200e6", "", "BASE_UNITS", 2)]
    [InlineData(Header + "a,10000,2000,2000,1000", "", "BASE_UNITS", 2)]
    [InlineData(TwoPositions + "c,500,3000,2000,100000", "", "UNDERWATER_BOOK", 4)]
    [InlineData(Header + "a,0,2000,2000,0", "", "NO_POSITIONS", 1)]
    [InlineData("account,size,entryPrice,collateral\na,1,2000,100", "", "MISSING_PRICE", 1)]
    [InlineData("account,size,entryPrice,markPrice\na,1,2000,2000", "", "MISSING_COLUMN", 1)]
    [InlineData("side," + Header + "long,a,-1,2000,2000,100", "", "NEGATIVE_VALUE", 2)]
    [InlineData("side," + Header + "up,a,1,2000,2000,100", "", "CHOICE", 2)]
    [InlineData("market," + Header + "ETH,a,1,2000,2000,100\nSOL,a,1,90,90,10", "", "SEVERAL_MARKETS", 3)]
    [InlineData("market," + Header + "ETH,a,1,2000,2000,100", ", market: ETG", "UNKNOWN_MARKET", 1)]
    [InlineData("account,size,entryPrice,markPrice,accountValue\na,1,2000,2000,500\na,-1,2000,2000,600", "",
        "INCONSISTENT_ACCOUNT", 3)]
    public void Bad_input_gives_one_error_with_its_line(string file, string options, string code, int line)
    {
        Assert.Null(Load(file, options));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(("positions.csv", line, code), (error.File, error.Line, error.Code));
    }

    [Theory]
    [InlineData(TwoPositions, ", leverage: 5", "NO_EFFECT")]
    [InlineData(Header + "a,1,90,90,10", "", "START")]
    public void A_scenario_that_contradicts_the_book_is_rejected(string file, string settings, string code)
    {
        Assert.Null(Load(file, "", OneMarket + settings));

        Assert.Equal(code, Assert.Single(_problems.Sorted()).Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_position_below_a_raised_margin_is_reported_and_is_liquidated_unless_traders_adapt(bool adapt)
    {
        var kind = $"{OneMarket}, tradersAdapt: {(adapt ? "true" : "false")}";
        var campaign = Load(TwoPositions, "", kind, "sweep: {perps.initialMargin: [5 %, 20 %]}")!;

        Assert.Equal(0, Run(campaign, cell: 0)("perps.liquidatableAtStart"));
        var raised = Run(campaign, cell: 1);
        Assert.Equal(200_000, raised("perps.liquidatableAtStart"));
        Assert.Equal(!adapt, raised("perps.liquidated") > 0);
    }

    [Theory]
    [InlineData(false, 0.05)]
    [InlineData(true, 0.2)]
    public void A_generated_book_keeps_the_margin_of_the_base_case_unless_traders_adapt(bool adapt, double margin)
    {
        var text = CreateCampaign(
            $"{OneMarket}, leverage: 50, leverageSpread: 0, responsiveShare: 0, "
            + $"tradersAdapt: {(adapt ? "true" : "false")}",
            "sweep: {perps.initialMargin: [20 %]}");

        var mean = Run(TestCampaigns.Parse(text), cell: 0);

        Assert.Equal(margin, mean("perps.marginPerNotional"), 1e-12);
        Assert.Equal(1000e6, mean("perps.liquidatableAtStart"));
    }

    [Fact]
    public void Bankrupt_positions_of_a_one_sided_file_are_deleveraged_against_the_unlisted_traders()
    {
        var campaign = Load(
            Header + "a,100,2200,2000,10000", ", acceptUnderwater: true",
            $"{OneMarket}, initialInsuranceFund: 0 USD, closePerBlock: 100 %")!;

        var mean = Run(campaign, cell: 0);

        Assert.Equal(200_000, mean("perps.adlNotional"), 100.0);
        Assert.Equal(10_000, mean("perps.adlLoss"), 100.0);
    }

    [Fact]
    public void A_book_states_the_tokens_of_each_account_once()
    {
        var accounts = GetBook(Load(WithTokens, WithMarkets, CrossMargined + TakesEther)!).Accounts;

        Assert.Equal([(9000, 12_000), (1500, 0)], accounts.Select(owner => (owner.Equity, owner.TokenCollateral)));
    }

    [Fact]
    public void A_table_of_the_first_version_opens_and_is_written_as_before()
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write("SGM1"u8);
        object[] header = [128, 0, 0, 0, 0.0];
        object[] market = [1, "ETH", "ETH", 2000.0, double.PositiveInfinity, 0];
        object[] account = [1, 5000.0, 1, 0, 10.0, 1900.0];
        foreach (var value in header.Concat(market).Concat(account))
        {
            typeof(BinaryWriter).GetMethod(nameof(writer.Write), [value.GetType()])!.Invoke(writer, [value]);
        }

        var table = new Table(bytes.ToArray());

        var loaded = MarginTable.Decode(table);

        var only = Assert.Single(loaded.Book.Accounts);
        Assert.Equal((5000, 0), (only.Equity, only.TokenCollateral));
        Assert.Equal([new(0, 10, 1900)], only.Positions);
        Assert.Equal(table.Hash, MarginTable.Encode(loaded).Hash);
    }

    [Theory]
    [InlineData("a,ETH,10,2000,2000,1000,,1001", 2)]
    [InlineData("a,ETH,10,2000,2000,1000,,-1", 2)]
    [InlineData("a,ETH,10,2000,2000,,1000,1e21", 2)]
    [InlineData("a,ETH,10,2000,2000,,9000,100\na,BTC,1,60000,60000,,9000,200", 3)]
    public void Impossible_tokens_give_one_error_in_their_line(string rows, int line)
    {
        Assert.Null(Load(TokenHeader + rows, WithMarkets, CrossMargined + TakesEther));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(("positions.csv", line), (error.File, error.Line));
    }

    [Theory]
    [InlineData(OneMarket)]
    [InlineData(OneMarket + TakesEther + ", collateralShare: 10 %")]
    [InlineData("pool-perpetuals, oracle: feed")]
    public void The_tokens_of_a_book_are_never_taken_for_dollars(string kind)
    {
        Assert.Null(Load(TokenHeader + "a,ETH,10,2000,2000,5000,,4000", "", kind));

        Assert.Contains("token", Assert.Single(_problems.Sorted()).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Merged_rows_keep_accounts_with_tokens_apart_from_equal_ones_with_dollars()
    {
        var rows = Enumerable.Range(0, 40).Select(n => $"a{n},ETH,10,2000,2000,{2000 + n},,{n % 2 * 2000}");

        var book = GetBook(Load(TokenHeader + string.Join('\n', rows), ", rows: 8", OneMarket + TakesEther)!);

        Assert.All(book.ListRows(), row => Assert.Single(row.Select(account => account.TokenCollateral).Distinct()));
    }

    private static MarginBook GetBook(Campaign campaign) =>
        campaign.Instances.SelectMany(instance => instance.Kind.Data).OfType<MarginBook>().Single();

    private static Func<string, double> Run(Campaign campaign, long cell) => CampaignRun.Means(campaign, cell);

    private static string CreateCampaign(string exchange, string rest) => $$"""
        version: 1
        campaign: perpetual-book
        seed: 1
        paths: 8
        objectives:
          loss: minimise perps.liquidationLoss.mean
        scenario:
          horizon: 10m
          tick: 1m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
            book: {kind: constant-product-venue, market: eth, liquidity: 400M USD}
            feed: {kind: push-feed, market: eth}
            btc: {kind: gbm-market, spot: 60000 USD, volatility: 1 %/yr}
            btc-book: {kind: constant-product-venue, market: btc, liquidity: 400M USD}
            btc-feed: {kind: push-feed, market: btc}
            perps: {kind: {{exchange}}}
        {{rest}}
        """;

    private Campaign? Load(
        string file, string options, string kind = OneMarket, string rest = "")
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "positions.csv"), file);
        const string MarketsHeader = "market,tierStart,initialMargin,maintenanceMargin,follows\n";
        File.WriteAllText(Path.Combine(_folder.FullName, "markets.csv"), MarketsHeader + _tiers);
        var text = CreateCampaign($"{kind}, positions: {{file: positions.csv{options}}}", rest);
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        return CampaignSource.Open(path, Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, _problems)
            ?.Bind([], _problems);
    }
}
