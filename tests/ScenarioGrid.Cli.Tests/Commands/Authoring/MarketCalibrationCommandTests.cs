using System.Security.Cryptography;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

[Trait("Run", "Nightly")]
public sealed class MarketCalibrationCommandTests : IDisposable
{
    private const int Bars = 400;

    private readonly TempFolder _folder = new();

    public MarketCalibrationCommandTests()
    {
        var random = new Random(1);
        double Draw() => 0.01 * Gaussian.Inverse(random.NextDouble());
        List<string> lines = ["time,WETH,WBTC,LATE"];
        var eth = 2000.0;
        var btc = 30_000.0;
        for (var bar = 0; bar < Bars; bar++)
        {
            var previous = eth;
            var common = Draw();
            eth *= Math.Exp(common);
            btc *= Math.Exp(0.6 * common + 0.3 * Draw());
            lines.Add($"{1_700_002_800 + 3600 * bar},{eth},{btc},{previous}");
        }

        File.WriteAllLines(Prices, lines);
    }

    private string Prices => _folder["tokens.csv"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("gbm")]
    [InlineData("merton")]
    [InlineData("kou")]
    [InlineData("heston")]
    [InlineData("bates")]
    [InlineData("regime")]
    public async Task A_campaign_includes_and_runs_the_written_file(string model)
    {
        var markets = _folder["markets.yaml"];
        await File.WriteAllTextAsync(_folder["campaign.yaml"], """
            version: 1
            campaign: fitted
            paths: 8
            include: [markets.yaml]
            scenario:
              horizon: 1d
              tick: 1h
              instances:
                pool: {kind: constant-product-venue, market: weth}
            """);

        var fit = await CalibrateAsync("--close", "WETH", "--close", "WBTC", "--model", model, "--out", markets);
        var run = await ConsoleRun.RunAsync("run", _folder["campaign.yaml"], "--runs", _folder["runs"]);

        fit.Expect(ExitCode.Ok);
        run.Expect(ExitCode.Ok);
        var hash = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(Prices)));
        Assert.Contains(hash, await File.ReadAllTextAsync(markets), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_JSON_output_has_the_estimates_the_comparison_and_the_tests()
    {
        var result = await CalibrateAsync("--close", "WETH", "--name", "eth", "--json");

        var json = JsonNode.Parse(result.Expect(ExitCode.Ok).Out)!;
        var market = json["markets"]![0]!;
        Assert.Equal(6, json["comparison"]!.AsArray().Count);
        Assert.Equal("eth", (string?)market["name"]);
        Assert.Equal("gbm-market", (string?)market["kind"]);
        Assert.Equal(0.01 * Math.Sqrt(8760), (double)market["parameters"]![0]!["value"]!, 0.1);
        Assert.Equal(120, (int)market["valueAtRiskTests"]![0]!["periods"]!);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(ExitCode.Usage, "auto")]
    [InlineData(ExitCode.Ok, "end")]
    [InlineData(ExitCode.Ok, "start")]
    public async Task Prices_that_are_one_bar_apart_need_a_stamp(int exitCode, string stamp)
    {
        var result = await CalibrateAsync(
            "--close", "WETH", "--close", "LATE", "--stamp", "auto", "--stamp", stamp, "--model", "gbm");

        Assert.Equal(stamp == "start", result.Expect(exitCode).Error.Contains("SERIES_SHIFT"));
    }

    [Theory]
    [InlineData("--close WETH --close WETH")]
    [InlineData("--close WETH --name 1x")]
    [InlineData("--close WETH --name a --name b")]
    [InlineData("--close WETH --out prices.csv")]
    [InlineData("--close WETH --out - --json")]
    [InlineData("--close WETH --to 2023-11-16")]
    [InlineData("--model gbm")]
    public async Task Invalid_arguments_give_one_message(string arguments) =>
        Assert.Single((await CalibrateAsync(arguments.Split(' '))).Expect(ExitCode.Usage).ErrorLines);

    private Task<CliResult> CalibrateAsync(params string[] options) =>
        ConsoleRun.RunAsync(["calibrate", Prices, .. options]);
}
