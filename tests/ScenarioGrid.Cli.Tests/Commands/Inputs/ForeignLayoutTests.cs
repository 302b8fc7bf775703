using System.Reflection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Tests that no unit is guessed, and that a refused export leads to its conversion. Rows are separated by |.
/// </summary>
public sealed class ForeignLayoutTests : IDisposable
{
    private const string Guide = "docs/how-to/convert-an-export.md";
    private const string Assets = "asset,price,threshold,bonus,follows|WETH,2000,0.8,0.05,ETH|USDC,1,0,0,USD";
    private const string Markets = "market,maxLeverage,maintenanceMargin|ETH,20,0.025";
    private const string Perpetual = "market,entryPrice,markPrice,";

    private const string Bridge = """
        version: 1
        campaign: case
        paths: 96
        scenario:
          horizon: 7d
          tick: 1h
          instances:
            bridge: {kind: multisig-bridge, tvl: 500M USD, immutable: true, transfers: {file: transfers.csv},
                     limit: token-bucket, bucketCapacity: 2M USD, bucketRate: 2M USD/d}
        limits:
          - bridge.delayMax.p95 < 6h
        """;

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Every_statement_of_the_guide_has_an_input_and_a_test()
    {
        var inputs = ConversionGuideTests.ReadConversions().Select(conversion => conversion.Input).Order().ToList();
        var files = Directory.GetFiles(Repository.Path("tests", "cases", "exports")).Select(Path.GetFileName);
        var rows = typeof(ConversionGuideTests).GetMethods().SelectMany(
            test => test.GetCustomAttributes<InlineDataAttribute>().SelectMany(data => data.GetData(test)));

        Assert.Equal(inputs, files.Order());
        Assert.Equal(inputs, rows.Select(row => (string)row[0]).Order());
    }

    [Fact]
    public void Only_the_header_reports_a_missing_column()
    {
        var sources = Directory.EnumerateFiles(Repository.Path("src"), "*.cs", SearchOption.AllDirectories)
            .Where(path => File.ReadAllText(path).Contains("\"MISSING_COLUMN\"", StringComparison.Ordinal));

        Assert.Equal("FileHeader.cs", Path.GetFileName(Assert.Single(sources)));
    }

    [Fact]
    public async Task An_amount_among_other_columns_is_refused_because_it_may_be_tokens()
    {
        var result = await ConsoleRun.RunAsync("validate", WriteBridge("transfers-in-tokens.csv"));

        var message = Assert.Single(result.Expect(ExitCode.Usage).ErrorMessages);
        Assert.Matches($"transfers.csv:1:2: MISSING_COLUMN: .*may be tokens.*amount_usd.*{Guide}$", message);
    }

    [Theory]
    [InlineData("transfers-in-dollars.csv", "", "12.74M USD")]
    [InlineData("transfers-with-both-amounts.csv", "", "12.74M USD")]
    [InlineData("transfers-with-both-amounts.csv", ", columns: {amount_usd: amount}", "6369 USD")]
    public async Task Transfers_are_read_from_the_column_of_dollars(string file, string keys, string busiestDay)
    {
        var result = await ConsoleRun.RunAsync("validate", WriteBridge(file, keys));

        Assert.Contains(busiestDay, result.Expect(ExitCode.Ok).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_transfers_of_6M_dollars_overwhelm_a_bucket_of_2M()
    {
        var result = await ConsoleRun.RunAsync("run", WriteBridge("transfers-in-dollars.csv"), "--runs", _folder.Path);

        result.Expect(ExitCode.LimitViolated);
    }

    [Theory]
    [InlineData("asset,value,target|eth,5000,1", true)]
    [InlineData("asset,value_usd,target|eth,5000,1", false)]
    [InlineData("asset,amount,target|eth,5,1", false)]
    [InlineData("asset,value|eth,5000", false)]
    public async Task The_value_of_a_holding_needs_its_unit_among_other_columns(string holdings, bool isRefused)
    {
        Write("holdings.csv", holdings);

        var result = await ValidateAsync("pool: {kind: constant-product-venue, market: eth}",
            "fund: {kind: risk-parity-portfolio, venues: [pool], holdings: holdings.csv}");

        result.Expect(isRefused ? ExitCode.Usage : ExitCode.Ok);
        Assert.Equal(isRefused, result.Error.Contains("may be tokens", StringComparison.Ordinal));
    }

    /// <summary>A long of 10 ETH with 4,000 USD of margin loses 6,000 USD in a fall of 30 %.</summary>
    [Theory]
    [InlineData("size,collateral|ETH,2000,2000,10,4000")]
    [InlineData("size,collateral,collateralUsd|ETH,2000,2000,10,2,4000")]
    [InlineData("size,sizeInTokens,equity|ETH,2000,2000,20000,10,4000")]
    [InlineData("size,equity,equity_usd|ETH,2000,2000,10,2,4000", "--column", "equity=equity_usd")]
    [InlineData("size,equity,equity_usd|ETH,2000,2000,10,4000,0", "--column", "equity=equity")]
    public async Task The_header_that_names_its_unit_is_read(string positions, params string[] options)
    {
        var result = await ExposeAsync(Perpetual + positions, Markets, ["--shock", "all=-30%", "--json", .. options]);

        Assert.Matches("\"negativeEquity\": ?2000\\b", result.Expect(ExitCode.Ok).Out);
    }

    [Theory]
    [InlineData("equity_usd")]
    [InlineData("Equity (USD)")]
    [InlineData("usd_equity")]
    public async Task A_column_of_dollars_is_refused_beside_its_value_in_dollars(string header)
    {
        var result = await ExposeAsync($"{Perpetual}size,equity,{header}|ETH,2000,2000,10,2,4000", Markets);

        Assert.Contains(":1:5: AMBIGUOUS_UNIT", result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("time,price,price_usd|2025-03-01,1,2000|2025-03-02,1,2100|2025-03-03,1,1900")]
    [InlineData("time,price|2025-03-01,2000|2025-03-02,2100|2025-03-03,1900")]
    public void A_price_file_prefers_the_column_that_names_dollars(string rows) =>
        Assert.Equal(2000, PriceFile.Read(Write("prices.csv", rows), new PriceFileOptions()).Rows[0].Close);

    [Theory]
    [InlineData("""{"assetPositions":[{"position":{"coin":"ETH","szi":"2.0"}}]}""", Markets)]
    [InlineData("market,size,markPrice,equity|ETH,10,2000,4000", Markets)]
    [InlineData("market,size,entryPrice,equity|ETH,10,2000,4000", Markets)]
    [InlineData(Perpetual + "size|ETH,2000,2000,10", Markets)]
    [InlineData("account,asset,supplied|a,WETH,10", Assets)]
    public async Task A_file_of_positions_in_another_layout_leads_to_the_guide(string positions, string assets)
    {
        var result = await ExposeAsync(positions, assets);

        Assert.Contains(Guide, result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.True(File.Exists(Repository.Path(Guide)));
    }

    [Theory]
    [InlineData("time,Value|2025-03-01,2000|2025-03-02,2100|2025-03-03,1900")]
    [InlineData("""[{"time":1,"close":2}]""")]
    public void A_price_file_in_another_layout_leads_to_the_guide(string rows)
    {
        var error = Assert.Throws<PriceFileException>(() => PriceFile.Read(Write("prices.csv", rows), new()));

        Assert.EndsWith(Guide, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("treshold", true)]
    [InlineData("threshold%", false)]
    [InlineData("threshold_bps", false)]
    [InlineData("reserveLiquidationThreshold", false)]
    public async Task A_header_is_a_misspelling_only_at_one_edit_and_in_the_same_unit(string header, bool isMisspelt)
    {
        var positions = $"account,asset,supplied,borrowed,{header}|a,WETH,10,0,0.9|a,USDC,0,9000,";

        var result = await ExposeAsync(positions, Assets);

        result.Expect(isMisspelt ? ExitCode.Usage : ExitCode.Ok);
        Assert.Contains("UNKNOWN_COLUMN", result.Error, StringComparison.Ordinal);
        Assert.Equal(isMisspelt, result.Error.Contains("did you mean 'threshold'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Other_prices_of_a_quote_are_no_misspellings()
    {
        var desk = Write("desk.csv", "account,market,size,accountValue|a,BTC-28MAR25-75000-P,-10,500000");
        var quotes = Write("quotes.csv", "time,expiry,forward,strike,type,iv,mark_price,last_price,index_price"
            + "|2025-03-01T08:00:00Z,2025-03-28T08:00:00Z,80000,75000,put,0.6,0.01,0.01,79900");

        var result = await ConsoleRun.RunAsync("exposure", desk, "--quotes", quotes);

        Assert.DoesNotContain("did you mean", result.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0.01 %/d", ExitCode.Usage)]
    [InlineData("3.65 %/yr", ExitCode.Ok)]
    public async Task A_percentage_per_day_is_not_corrected_to_a_fraction_per_day(string rate, int exit)
    {
        var result = await ValidateAsync(
            "feed: {kind: push-feed, market: eth}", "book: {kind: order-book-venue, market: eth}",
            $"perps: {{kind: perpetual-margin, oracle: feed, router: book, fundingInterest: {rate}}}");

        Assert.DoesNotContain("did you mean", result.Expect(exit).Error, StringComparison.Ordinal);
    }

    private Task<CliResult> ValidateAsync(params string[] instances)
    {
        const string Head = "version: 1|campaign: case|paths: 32|scenario:|  horizon: 1d|  instances:"
            + "|    eth: {kind: gbm-market, spot: 1000 USD}";
        return ConsoleRun.RunAsync("validate", Write("campaign.yaml", string.Join("|    ", [Head, .. instances])));
    }

    private Task<CliResult> ExposeAsync(string positions, string assets, params string[] options) =>
        ConsoleRun.RunAsync(["exposure", Write("p.csv", positions), "--assets", Write("a.csv", assets), .. options]);

    private string WriteBridge(string transfers, string keys = "")
    {
        File.Copy(Repository.Path("tests", "cases", "units", transfers), _folder["transfers.csv"]);
        return Write("campaign.yaml", Bridge.Replace(".csv", $".csv{keys}", StringComparison.Ordinal));
    }

    private string Write(string name, string rows) => _folder.WriteRows(name, rows);
}
