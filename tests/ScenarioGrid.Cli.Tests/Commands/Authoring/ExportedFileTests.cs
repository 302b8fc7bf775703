using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>Files in the layouts that protocols and their APIs export.</summary>
[Trait("Run", "Nightly")]
public sealed class ExportedFileTests : IDisposable
{
    private const string Totals = "asset,price,threshold,bonus,follows,supplied,borrowed";
    private const string CometColumns = "borrowBase,borrowKink,borrowSlopeLow,borrowSlopeHigh";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <remarks>The rates are those of Comet's USDT market on Ethereum.</remarks>
    [Fact]
    public async Task The_slopes_of_Comet_are_per_unit_of_utilisation()
    {
        var assets = Write("assets.csv", $"{Totals},{CometColumns}", "USDT,1,0,0,USD,100e6,95e6,0.015,0.9,0.061,3.2");

        var rate = (await ReadJsonAsync("exposure", "--assets", assets))["reserves"]!["USDT"]!["borrowRate"]!;

        Assert.Equal(0.015 + 0.9 * 0.061 + 0.05 * 3.2, (double)rate, 1e-12);
    }

    [Fact]
    public async Task A_rate_curve_cannot_mix_two_kinds_of_slopes()
    {
        var assets = Write("assets.csv", $"{Totals},{CometColumns},slope1", "USDT,1,0,0,USD,100,95,0,0.9,0.06,3,0.05");

        var ended = await ConsoleRun.RunAsync(["exposure", "--assets", assets]);

        Assert.Contains("AMBIGUOUS_LAYOUT", ended.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    /// <remarks>See issue 579 of aave/aave-utilities.</remarks>
    [Fact]
    public async Task Cash_above_an_exceeded_borrow_cap_cannot_be_borrowed()
    {
        var assets = Write("assets.csv", $"{Totals},borrowCap", "DAI,1,0,0,USD,2000000,1010000,1000000");

        var json = await ReadJsonAsync("exposure", "--assets", assets);

        Assert.Equal(0, (double)json["reserves"]!["DAI"]!["lendable"]!);
    }

    /// <remarks>See issue 377 of aave/aave-v3-core.</remarks>
    [Fact]
    public async Task The_terms_of_a_mode_apply_to_its_collateral_alone()
    {
        var assets = Write(
            "assets.csv", "asset,price,threshold,bonus,follows", "PT,1,0,0,PTUSD", "WETH,2000,0.8,0.05,ETH",
            "USDC,1,0,0,USD");
        var modes = Write("modes.csv", "mode,collateral,borrowable,ltv,threshold,bonus", "e,PT,USDC,0.9,0.92,0.01");
        var positions = Write(
            "positions.csv", "account,asset,supplied,borrowed,mode", "a,PT,1e6,0,e", "a,WETH,500,0,e",
            "a,USDC,0,1.5e6,e");

        var json = await ReadJsonAsync("exposure", positions, "--assets", assets, "--modes", modes);

        Assert.Equal((0.92 + 0.8) / 1.5, (double)json["largestAccounts"]![0]!["healthFactor"]!, 1e-9);
    }

    /// <remarks>The quotes are KyberSwap's for WETH on Linea in July 2026. In tokens, they give 14.8k USD.</remarks>
    [Fact]
    public async Task Quotes_in_dollars_need_no_price()
    {
        var assets = Write(
            "assets.csv", "asset,price,threshold,bonus,follows", "WETH,1845.39,0.83,0.06,ETH", "USDC,1,0,0,USD");
        var positions = Write("positions.csv", "account,asset,supplied,borrowed", "a,WETH,2000,0", "a,USDC,0,2e6");
        var quotes = Write(
            "quotes.csv", "soldUsd,impact", "15000,0.01307", "41000,0.06975", "100000,0.38543", "300000,0.7533",
            "1000000,0.92201");
        string[] book = ["--positions", positions, "--assets", assets, "--depth", $"ETH={quotes}"];
        (await ConsoleRun.RunAsync(["init", "aave-v3", "--dir", _folder.Path, .. book])).Expect(ExitCode.Ok);

        var ended = await ConsoleRun.RunAsync(["validate", _folder["campaign.yaml"]]);

        Assert.Matches(@"-2 % +1[45][.\d]*k USD", ended.Expect(ExitCode.Ok).Out);
    }

    [Fact]
    public async Task Rows_that_two_pages_of_an_export_share_count_once()
    {
        var rows = Enumerable.Range(0, 30).Select(hour => $"{1_760_400_000 + 3600 * hour},{100 + hour % 5}").ToList();
        var prices = Write("prices.csv", ["timestamp,price", .. rows, .. rows.TakeLast(3)]);

        var ended = await ConsoleRun.RunAsync(["series", prices]);

        Assert.Matches(@"bars +30\b", ended.Expect(ExitCode.Ok).Out);
    }

    [Fact]
    public void Decoded_swaps_give_the_last_price_of_each_block()
    {
        var swaps = Write(
            "pool.csv", "block_timestamp,sqrtPriceX96", "1700000000,79228162514264337593543950336",
            "1700000012,237684487542793012780631851008", "1700000012,158456325028528675187087900672");

        var prices = new PoolHistoryReader(new DiagnosticBag()).ReadPrices(swaps);

        Assert.Equal([new(1_700_000_000, 1), new(1_700_000_012, 4)], Assert.Single(prices!));
    }

    private static async Task<JsonNode> ReadJsonAsync(params string[] command) =>
        JsonNode.Parse((await ConsoleRun.RunAsync([.. command, "--json"])).Expect(ExitCode.Ok).Out)!;

    private string Write(string name, params string[] lines)
    {
        File.WriteAllLines(_folder[name], lines);
        return _folder[name];
    }
}
