using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Tests that run the statements of "Convert an export" on the invented files in tests/cases/exports.
/// </summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ConversionGuideTests : IDisposable
{
    private const double Tolerance = 1e-6;

    private readonly TempFolder _folder = new();
    private readonly DiagnosticBag _problems = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Each file has withdrawals on two consecutive days, and rows that its filter must remove.</summary>
    [SkippableTheory]
    [InlineData("etherscan-address.csv", 160_000 + 40_000.5)]
    [InlineData("etherscan-older.csv", (1500.5 + 100) * 20)]
    [InlineData("etherscan-token.csv", 6000 + 500)]
    [InlineData("subgraph-withdrawals.csv", 25_000 + 0.5)]
    [InlineData("morpho-transactions.csv", 4000 + 1000)]
    public async Task Transfers_add_up_to_the_withdrawn_dollars(string export, double dollars)
    {
        var record = Expect(TransferReader.Read(await ConvertAsync(export), _problems));

        Assert.Equal(dollars, record.Total, Tolerance);
        Assert.Equal(2, record.Days);
    }

    [SkippableTheory]
    [InlineData("morpho-accounts.csv", 900, (1000 + 500.5) * 0.9)]
    [InlineData("aave-accounts.csv", 120_000, 190_000 * 0.93 + 38_000 * 0.8)]
    public async Task Loans_keep_their_debt_and_their_borrowing_power(string export, double debt, double power)
    {
        var assets = Write("assets.csv", "asset,price,threshold,bonus,follows|xUSD,1,0.9,0.05,USD|USDC,1,0,0,USD"
            + "|stETH,1900,0.7,0.05,ETH|WETH,2000,0,0,ETH");

        var book = Expect(PositionFiles.Read(await ConvertAsync(export), assets, new(), _problems));

        var holdings = book.Accounts.SelectMany(account => account.Holdings).ToList();
        var prices = book.GetPrices();
        Assert.Equal(debt, holdings.Sum(held => held.Borrowed * prices[held.Asset]), Tolerance);
        Assert.Equal(
            power, holdings.Sum(held => held.Supplied * prices[held.Asset] * book.GetThreshold(held)), Tolerance);
    }

    [SkippableTheory]
    [InlineData("aave-reserves.csv")]
    public async Task Reserves_have_dollar_prices_fractions_and_whole_tokens(string export)
    {
        var positions = Write("positions.csv", "account,asset,supplied,borrowed|a,WETH,10,0|a,USDC,0,9000|a,ETHFI,1,0");

        var book = Expect(PositionFiles.Read(positions, await ConvertAsync(export), new(), _problems));

        var ether = book.Assets[0];
        Assert.Equal([2000, 0.83, 0.8, 0.05], [ether.Price, ether.Threshold, ether.LoanToValue, ether.Bonus]);
        Assert.Equal([1500, 2_500_000, 40], book.Assets.Select(asset => asset.Cash));
        Assert.Equal([10_000, null, null], book.Assets.Select(asset => asset.SupplyCap));
        Assert.Equal(["ETH", "USD", "ALT"], book.Assets.Select(asset => asset.Factor));
    }

    /// <summary>Each file has a long of 10 ETH with a profit of 1,000 USD, and a short of 0.2 BTC without any. At OKX,
    /// the equity is the loss down to the liquidation price plus a maintenance margin of 1 % there.</summary>
    [SkippableTheory]
    [InlineData("hyperliquid.json", "", 5000 + 3000)]
    [InlineData("binance.json", "USDT", 5000)]
    [InlineData("bybit.json", "USDT", 4000 + 1000 + 3000)]
    [InlineData("okx.json", "-USDT-SWAP", 5000 + 150 + 3000 + 190)]
    public async Task Perpetuals_keep_their_sides_values_and_equity(string export, string suffix, double equity)
    {
        var markets = Write("markets.csv", $"market,maxLeverage,maintenanceMargin|ETH{suffix},50,1%|BTC{suffix},50,1%");
        var options = new PerpetualFileOptions { Markets = (markets, markets) };

        var book = Expect(PerpetualFile.Read(await ConvertAsync(export), export, options, _problems)).Book;

        var positions = book.Accounts.SelectMany(account => account.Positions).ToLookup(position => position.IsLong);
        Assert.Equal(20_000, positions[true].Sum(book.GetValue), Tolerance);
        Assert.Equal(16_000, positions[false].Sum(book.GetValue), Tolerance);
        Assert.Equal(equity, book.Accounts.Sum(account => account.Equity), Tolerance);
    }

    /// <summary>At the money, 50 % for 73 days gives d1 = 0.5 * sqrt(0.2) / 2, and N(-d1) = 0.45549.</summary>
    [SkippableTheory]
    [InlineData("deribit-chain.csv")]
    [InlineData("tardis-options.csv")]
    public async Task Quotes_give_ten_short_puts_their_delta(string export)
    {
        var desk = Write("desk.csv", "market,size,accountValue|BTC-13MAY25-80000-P,-10,500000");

        var result = await ConsoleRun.RunAsync("exposure", desk, "--quotes", await ConvertAsync(export), "--json");

        var market = JsonNode.Parse(result.Expect(ExitCode.Ok).Out)!["markets"]!["BTC"]!;
        Assert.Equal(4.5549, (double)market["delta"]!, 1e-3);
    }

    /// <summary>The latest snapshot has three bids, of which the last is 2 % below the mid price.</summary>
    [SkippableTheory]
    [InlineData("tardis-book.csv", 1998 * 10 + 1980 * 20 + 1960 * 50)]
    public async Task Depth_adds_up_to_the_value_of_the_bids(string export, double dollars)
    {
        await ConvertAsync(export);
        var path = Write("campaign.yaml", """
            version: 1
            campaign: depth
            paths: 8
            scenario:
              horizon: 1d
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                book: {kind: aggregator-venue, market: eth, depth: depth.csv}
            """);

        var table = Assert.Single(CampaignLoader.Load(path, BuiltInComponents.Catalog).Inputs);

        Assert.Equal(dollars, table.Summary.Figures.Single(figure => figure.Name == "depthAt2Percent").Value, 0.01);
    }

    [SkippableTheory]
    [InlineData("etherscan-price.csv", 1900)]
    [InlineData("fred.csv", 1900)]
    [InlineData("token-prices.csv", 1900)]
    [InlineData("dydx-candles.json", 1850)]
    public async Task Prices_are_three_daily_bars(string export, double lowest)
    {
        var bars = PriceFile.Read(await ConvertAsync(export), new PriceFileOptions());

        Assert.Equal([2000, 2100, 1900], bars.Rows.Select(bar => bar.Close));
        Assert.Equal(lowest, bars.Rows.Min(bar => bar.Low));
        Assert.Equal(("2025-03-01 00:00:00", 86_400), (PriceBars.FormatTime(bars.Rows[0].Time), bars.Step));
    }

    /// <summary>Returns the statements of the page.</summary>
    internal static List<Conversion> ReadConversions()
    {
        var page = File.ReadAllText(Repository.Path("docs", "how-to", "convert-an-export.md"));
        var blocks = Regex.Matches(page, "```sql(.*?)```", RegexOptions.Singleline);
        return [.. blocks.Select(block => Conversion.Parse(block.Groups[1].Value))];
    }

    private T Expect<T>(T? loaded)
        where T : class
    {
        Assert.True(loaded is not null, _problems.ToString());
        Assert.DoesNotContain(_problems.Warnings, warning => warning.Code == "UNKNOWN_COLUMN");
        return loaded;
    }

    private string Write(string name, string rows) => _folder.WriteRows(name, rows);

    /// <summary>Runs the statement that reads an export, as the page instructs. Returns the result's path.</summary>
    private async Task<string> ConvertAsync(string export)
    {
        var conversion = ReadConversions().Single(candidate => candidate.Input == export);
        File.Copy(Repository.Path("tests", "cases", "exports", export), _folder[export]);
        await File.WriteAllTextAsync(_folder["convert.sql"], conversion.Statement);
        await DuckDb.RunAsync(_folder.Path, "-f", "convert.sql");
        return _folder[conversion.Output];
    }

    /// <summary>A statement with the names of the files that it reads and writes.</summary>
    internal sealed record Conversion(string Statement, string Input, string Output)
    {
        public static Conversion Parse(string statement)
        {
            var files = Regex.Matches(statement, @"(?<=')[\w-]+\.(csv|json)(?=')");
            return new Conversion(statement, files[0].Value, files[^1].Value);
        }
    }
}
