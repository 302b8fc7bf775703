using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>Tests of positions and tiers in the layouts of ccxt and Deribit. Rows are separated by |.</summary>
public sealed class ExchangeExportTests : IDisposable
{
    private const string Ccxt = ",symbol,side,contracts,contractSize,entryPrice,markPrice,notional,unrealizedPnl,"
        + "collateral,liquidationPrice,marginMode,info|0,ETH/USDT:USDT,";

    private const string Tiers = ",tier,symbol,currency,minNotional,maxNotional,maintenanceMarginRate,maxLeverage,info"
        + "|0,1,ETH/USDT:USDT,USDT,0,50000,0.01,50,x|1,2,ETH/USDT:USDT,USDT,50000,1000000,0.02,25,x"
        + "|2,1,ETH,,0,,0.01,50,";

    private const string Deribit = "accountValue,instrument_name,kind,direction,size,size_currency"
        + "|1000000,ETH-26JUN26-3000-P,option,sell,-400,|1000000,";

    private const string CcxtDesk = "accountValue,symbol,side,contracts,contractSize,notional,markPrice,info"
        + "|1000000,ETH/USDC:USDC-260626-3000-P,short,";

    private const string Plain = "symbol,entryPrice,markPrice,equity,";

    private readonly TempFolder _folder = new();

    public ExchangeExportTests()
    {
        Write("markets.csv", Tiers);
        var quotes = Enumerable.Range(26, 9).Select(k => $"|2026-06-05T08:00:00Z,2026-06-26T08:00:00Z,3000,{k}00,0.6");
        Write("quotes.csv", "time,expiry,forward,strike,iv" + string.Concat(quotes));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>A long of 10 ETH at 2,400 USD has an equity of 6,000 USD, and a fall of 30 % costs 7,200 USD.</summary>
    [Theory]
    [InlineData(Plain + "size|ETH,2000,2400,6000,10", "")]
    [InlineData(Plain + "positionAmt,positionSide|ETH,2000,2400,6000,10,BOTH", "")]
    [InlineData(Ccxt + "long,100,0.1,2000,2400,24000,4000,6000,1818.18,isolated,x", "")]
    [InlineData(Ccxt + "long,100,0.1,2000,2400,24000,4000,2000,1818.18,isolated,x", "")]
    [InlineData(Ccxt + "long,10,1,2000,2400,20000,4000,6000,1818.18,,x", "")]
    [InlineData(Ccxt + "long,10,1,2000,2400,24000,4000,6000,,isolated,x", "equity=collateral")]
    [InlineData(Ccxt + "long,10,1,2000,2400,24000,4000,2000,,isolated,x", "collateral=collateral")]
    public async Task Every_layout_of_a_position_has_the_same_loss(string positions, string column)
    {
        string[] options = column == "" ? [] : ["--column", column];

        var ended = await ExposeAsync(
            positions, ["--assets", _folder["markets.csv"], "--shock", "all=-30%", .. options]);

        Assert.Equal("", ended.Expect(ExitCode.Ok).Error);
        Assert.Equal(1200, Read(ended, "negativeEquity"), 1e-6);
    }

    [Theory]
    [InlineData(Ccxt + "long,10,1,2000,2400,24000,4000,6000,,isolated,x", "MARGIN", "--column equity=collateral")]
    [InlineData(Ccxt + "long,10,1,2000,2400,24000,4000,6000,,cross,x", "INCONSISTENT_COLUMNS", "accountValue")]
    [InlineData(Ccxt + "long,10,,2000,2400,,4000,6000,,isolated,x", "INCONSISTENT_COLUMNS", "contractSize")]
    [InlineData(Plain + "size,notional|ETH,2000,2400,6000,100,24000|BTC,1,1,1,7,1", "INCONSISTENT_COLUMNS", "tokens")]
    [InlineData(Plain + "size,unrealizedPnl|ETH,2000,2400,6000,10,-4000", "INCONSISTENT_COLUMNS", "side")]
    [InlineData(Plain + "size,contractSize|ETH,2000,2400,6000,100,0.1", "INCONSISTENT_COLUMNS", "contracts")]
    [InlineData(Plain + "contracts,contractSize|ETH/USD:ETH,2000,2400,2,2400,10", "INCONSISTENT_COLUMNS", "dollars")]
    [InlineData(Plain + "contracts,contractSize|ETH/BTC:BTC,0.04,0.04,4,1000,1", "INCONSISTENT_COLUMNS", "in BTC")]
    public async Task Contradicting_columns_get_one_message_with_the_line(string positions, string code, string remedy)
    {
        var ended = await ExposeAsync(positions, "--assets", _folder["markets.csv"]);

        var message = Assert.Single(ended.Expect(ExitCode.Usage).ErrorMessages);
        Assert.Matches($@"positions\.csv:2:\d+: {code}: .*{remedy}", message);
    }

    /// <summary>Each of the 400 short puts has a delta of 0.4713, and the hedge is a short of 100 ETH.</summary>
    [Theory]
    [InlineData("accountValue,market,side,size|1000000,ETH-26JUN26-3000-P,short,400", 188.53)]
    [InlineData(Deribit + "ETH-PERPETUAL,future,sell,-300000,-100", 88.53)]
    [InlineData(Deribit + "ETH-27MAR26,future,zero,0,0", 188.53)]
    [InlineData("accountValue,symbol,side,contracts,contractSize,notional,markPrice|1000000,ETH/USD:ETH-260626-3000-P,"
        + "short,-400,1,,|1000000,ETH/USD:ETH,short,-300000,1,100,3000", 88.53)]
    [InlineData(CcxtDesk + "-400,10,,,instrument_name|1000000,ETH/USDC:USDC,short,-300000,0.1,100,3000,instrument_name",
        88.53)]
    [InlineData(CcxtDesk + "4000,0.1,,,instId", 188.53)]
    public async Task Every_layout_of_a_desk_has_the_right_delta(string positions, double delta)
    {
        var ended = await ExposeAsync(positions, "--quotes", _folder["quotes.csv"]);

        Assert.Equal(delta, Read(ended.Expect(ExitCode.Ok), "markets", "ETH", "delta"), 0.01);
    }

    [Theory]
    [InlineData(Deribit + "ETH-PERPETUAL,future,sell,-30000,", "size_currency")]
    [InlineData(CcxtDesk + "400,10,,,", "'info'")]
    public async Task A_size_of_unknown_unit_is_rejected_in_a_desk(string positions, string remedy)
    {
        var ended = await ExposeAsync(positions, "--quotes", _folder["quotes.csv"]);

        Assert.Matches($"INCONSISTENT_COLUMNS: .*{remedy}", Assert.Single(ended.Expect(ExitCode.Usage).ErrorMessages));
    }

    [Theory]
    [InlineData("BTC/USDT:USDT", "ETH")]
    [InlineData("ETH/USDC:USDC", "ETH-USDT-USDT")]
    public async Task A_starter_can_change_a_market_of_ccxt(string otherSymbol, string name)
    {
        Write("markets.csv", Tiers.Replace("2,1,ETH,", $"2,1,{otherSymbol},"));
        Write("positions.csv", Ccxt + "long,100,0.1,2000,2400,24000,4000,6000,1818.18,isolated,x");
        string[] files = ["--positions", _folder["positions.csv"], "--assets", _folder["markets.csv"]];

        var ended = await ConsoleRun.RunAsync(
            ["init", "perps", .. files, "--change", $"{name}.openInterestCap=1M", "--dir", _folder.Path]);

        ended.Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync("validate", _folder["campaign.yaml"])).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task The_names_of_columns_apply_to_a_desk_and_its_quotes_and_reach_the_starter()
    {
        File.WriteAllText(_folder["quotes.csv"], File.ReadAllText(_folder["quotes.csv"]).Replace(",iv", ",vol"));
        string[] options = ["--quotes", _folder["quotes.csv"], "--column", "size=qty", "--column", "iv=vol"];

        var ended = await ExposeAsync("accountValue,market,qty|1000000,ETH-26JUN26-3000-P,-400", options);
        string[] init = ["init", "options", "--positions", _folder["positions.csv"], "--dir", _folder.Path];

        Assert.Equal(188.53, Read(ended.Expect(ExitCode.Ok), "markets", "ETH", "delta"), 0.01);
        (await ConsoleRun.RunAsync([.. init, .. options])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync("validate", _folder["campaign.yaml"])).Expect(ExitCode.Ok);
    }

    [SkippableFact]
    public async Task The_recipe_for_Deribit_gives_a_valid_desk()
    {
        const string Response = """
            {"result": [
              {"instrument_name": "ETH-26JUN26-3000-P", "kind": "option", "direction": "sell", "size": -400,
               "mark_price": 0.057},
              {"instrument_name": "ETH-PERPETUAL", "kind": "future", "direction": "sell", "size": -300000,
               "size_currency": -100, "mark_price": 3000}]}
            """;
        var positions = await RunRecipeAsync("stress-an-options-portfolio.md", Response, "--arg", "equity", "1000000");

        var ended = await ExposeAsync(positions, "--quotes", _folder["quotes.csv"]);

        Assert.Equal(88.53, Read(ended.Expect(ExitCode.Ok), "markets", "ETH", "delta"), 0.01);
    }

    private static double Read(CliResult result, params string[] keys) =>
        keys.Aggregate(JsonNode.Parse(result.Out)!, (node, key) => node[key]!).GetValue<double>();

    /// <summary>Applies the jq program of a how-to page to a response, or skips the test without jq.</summary>
    private async Task<string> RunRecipeAsync(string page, string response, params string[] options)
    {
        var folders = Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator);
        Skip.IfNot(folders.Any(folder => File.Exists(Path.Combine(folder, "jq"))), "jq is not installed");
        var text = await File.ReadAllTextAsync(Repository.Path("docs", "how-to", page));
        var program = Regex.Match(text, "```jq.*?\n(.*?)```", RegexOptions.Singleline).Groups[1].Value;
        await File.WriteAllTextAsync(_folder["response.json"], response);
        var start = new ProcessStartInfo("jq", ["-r", .. options, program, _folder["response.json"]]);
        start.RedirectStandardOutput = true;
        using var jq = Process.Start(start)!;
        return (await jq.StandardOutput.ReadToEndAsync()).TrimEnd();
    }

    private void Write(string name, string rows) => File.WriteAllLines(_folder[name], rows.Split('|'));

    private Task<CliResult> ExposeAsync(string positions, params string[] options)
    {
        Write("positions.csv", positions);
        return ConsoleRun.RunAsync(["exposure", _folder["positions.csv"], "--json", .. options]);
    }
}
