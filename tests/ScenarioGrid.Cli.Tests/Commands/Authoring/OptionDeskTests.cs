using System.Globalization;
using ScenarioGrid.Cli.Output;
using static ScenarioGrid.Cli.Tests.Backtesting.EventCommands;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The commands for an options desk, on invented files and on Deribit's quotes of February 2026.</summary>
[Collection(SmallRun.Collection)]
public sealed class OptionDeskTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public OptionDeskTests() => Copy(Repository.Path("tests", "cases", "options"));

    private string[] Exposure => ["exposure", _folder["desk.csv"], "--quotes", _folder["quotes.csv"]];

    private string[] Init => ["init", "options", "--dir", _folder["starter"], "--positions", .. Exposure[1..]];

    public void Dispose() => _folder.Dispose();

    /// <summary>The expected values come from an independent Black-76 calculation with finite differences.</summary>
    [Fact]
    public async Task The_value_the_Greeks_and_the_profit_match_an_independent_calculation()
    {
        var json = await RunJsonAsync([.. Exposure, "--shock", "ETH=-30%", "--shock", "eth.IV=60%"]);

        Assert.Equal(-204_617.38, json.Number("totals.optionValue"), 0.01);
        Assert.Equal(-4041.99, json.Number("totals.vega"), 0.01);
        Assert.Equal(4869.10, json.Number("totals.theta"), 0.01);
        Assert.Equal(-529_645.15, json.Number("profit"), 0.01);
    }

    [Fact]
    public async Task Each_account_and_each_underlying_has_its_own_figures()
    {
        await AppendAsync("desk.csv", "small,SOL_USDC-26JUN26-1d5-P,-1000,,100", "small,SOL-26JUN26,100,,100");
        await AppendAsync("quotes.csv", "2026-06-05T08:00:00Z,SOL,2026-06-26T08:00:00Z,2,1.5,0.01");

        var json = await RunJsonAsync([.. Exposure, "--shock", "SOL=-50%", "--margin", "derive"]);

        Assert.Equal(-600, json.Number("profit"), 1e-6);
        Assert.Equal(500, json.Number("negativeEquity"), 1e-6);
        Assert.Equal(1, json.Number("liquidatableAccounts"));
        Assert.Equal((1100, 0), (json.Number("liquidatableValue"), json.Number("markets.ETH.liquidatableValue")));
        Assert.Equal(1_500_000, json.Number("accounts.desk.equity"));
        Assert.Contains("SEVERAL_UNDERLYINGS", (await ConsoleRun.RunAsync(Init)).Expect(ExitCode.Usage).Error);
    }

    [Theory]
    [InlineData("desk,ETH-25JUN27-3000-C,30,,1500000", "NO_QUOTE")]
    [InlineData("desk,ETH-26JUN26-3100-C,30,,1500000", "NO_QUOTE")]
    [InlineData("desk,ETH-25SEP26,30,,1500000", "NO_QUOTE")]
    [InlineData("desk,BTC,1,,1500000", "NO_QUOTE")]
    [InlineData("desk,ETH-5JUN26-3000-C,30,,1500000", "EXPIRED")]
    [InlineData("desk,ETH-31JUN26-3000-C,30,,1500000", "UNKNOWN_CONTRACT")]
    [InlineData("desk,ETH/USD,30,,1500000", "UNKNOWN_CONTRACT")]
    [InlineData("desk,eth-26jun26-3000-c,30,,1500000", "DUPLICATE_ROW")]
    [InlineData("desk,ETH-26JUN26-2700-P,30,,1400000", "OUT_OF_RANGE")]
    [InlineData("desk,ETH-26JUN26,30,2500,1500000", "OUT_OF_RANGE")]
    [InlineData("desk,ETH-26JUN26,-810000,,1500000", "OUT_OF_RANGE")]
    [InlineData("other,ETH,1,3001,5000", "OUT_OF_RANGE")]
    [InlineData("desk,ETH-26JUN26-2700-P,,,1500000", "MISSING_VALUE")]
    public async Task A_bad_position_gives_one_error_with_its_file_and_line(string row, string code)
    {
        await AppendAsync("desk.csv", row);

        var result = (await ConsoleRun.RunAsync(Exposure)).Expect(ExitCode.Usage);

        Assert.Matches($@"desk\.csv:8:\d: {code}: ", Assert.Single(result.ErrorMessages));
    }

    [Fact]
    public async Task An_option_with_two_quotes_is_rejected()
    {
        await AppendAsync("quotes.csv", "2026-06-05T14:00:00Z,ETH,2026-07-31T08:00:00Z,3018,3600,0.6");

        var result = (await ConsoleRun.RunAsync(Exposure)).Expect(ExitCode.Usage);

        Assert.Contains("desk.csv:5:2: SEVERAL_QUOTES", Assert.Single(result.ErrorMessages));
    }

    [Theory]
    [InlineData("--top", "3")]
    [InlineData("--html", "desk.html")]
    [InlineData("--change", "ETH.price=1")]
    [InlineData("--shock", "BTC.iv=10%")]
    public async Task An_option_that_has_no_effect_on_a_desk_is_rejected(string option, string value) =>
        Assert.Contains(option, (await ConsoleRun.RunAsync([.. Exposure, option, value])).Expect(ExitCode.Usage).Error);

    [Fact]
    public async Task The_starter_is_valid_and_rejects_settings_of_generated_options()
    {
        (await ConsoleRun.RunAsync(Init)).Expect(ExitCode.Ok);
        string[] validate = ["validate", Path.Combine(_folder["starter"], "campaign.yaml")];

        Assert.Empty((await ConsoleRun.RunAsync(validate)).Expect(ExitCode.Ok).Error);
        (await ConsoleRun.RunAsync([.. validate, "--set", "desk.leverage=3"])).Expect(ExitCode.Usage);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("other,ETH-PERPETUAL,50,3000,100000", false)]
    [InlineData("other,ETH-PERPETUAL,5000,3000,100000", true)]
    [InlineData("long,ETH-PERPETUAL,5000,3000,100000\nshort,ETH-PERPETUAL,-5000,3000,100000", true)]
    public async Task The_starter_cannot_pass_if_pooling_hides_the_ruin_of_an_account(string row, bool isMissing)
    {
        await AppendAsync("desk.csv", row);

        (await ConsoleRun.RunAsync(Init)).Expect(ExitCode.Ok);

        var campaign = await File.ReadAllLinesAsync(Path.Combine(_folder["starter"], "campaign.yaml"));
        Assert.Equal(isMissing, campaign.Any(line => line.StartsWith("missing:", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_calm_surface_keeps_the_volatility_of_its_market() =>
        Assert.InRange(await RunAsync("calm-surface.yaml", "surface.monthVolatility.mean"), 0.599, 0.61);

    /// <summary>Deribit's own marks give an option value of -296,178 USD.</summary>
    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_desk_on_a_real_chain_has_the_value_of_its_marks_and_needs_every_quote()
    {
        CopyFebruary();

        var json = await RunJsonAsync([.. Exposure, "--shock", "BTC=-16%", "--shock", "BTC.iv=50%"]);

        Assert.Equal(-599_986.15, json.Number("profit"), 0.6);
        Assert.Equal(-296_169.58, json.Number("totals.optionValue"), 0.3);
        Assert.Equal(-6640.665, json.Number("totals.vega"), 0.015);
        Assert.Equal(0.4, json.Number("markets.BTC.delta"), 0.01);

        await AppendAsync("desk.csv", "desk,BTC-25JUN27-100000-C,30,,4000000");
        Assert.Contains("BTC-25JUN27-100000-C", (await ConsoleRun.RunAsync(Exposure)).Expect(ExitCode.Usage).Error);
    }

    /// <summary>
    /// The ranges are 0.5 to 1.5 times the real rise of the volatility, and 0.7 to 1.3 times the real losses.
    /// </summary>
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("implied-volatility.yaml", "surface.monthVolatility.mean", 0.629, 0.945, ExitCode.Ok)]
    [InlineData("desk.yaml", "vault.lost.mean", 0.1029, 0.1912, ExitCode.Ok)]
    [InlineData("put-vault.yaml", "vault.lost.mean", 0.1127, 0.2093, 99)]
    public async Task A_replay_of_February_is_near_the_real_outcome(
        string campaign, string statistic, double min, double max, int exitCode)
    {
        CopyFebruary();

        Assert.InRange(await RunAsync(campaign, statistic, exitCode), min, max);
    }

    private async Task<double> RunAsync(string campaign, string statistic, int exitCode = ExitCode.Ok)
    {
        string[] options = ["--workers", "1", "--runs", _folder["runs"], "-o", "csv"];
        var lines = (await ConsoleRun.RunAsync(["run", _folder[campaign], .. options])).Expect(exitCode).OutLines;
        var column = Array.FindIndex(lines[0].Split(','), heading => heading.Split(' ')[0] == statistic);
        return double.Parse(lines[1].Split(',')[column], CultureInfo.InvariantCulture);
    }

    private Task AppendAsync(string file, params string[] rows) => File.AppendAllLinesAsync(_folder[file], rows);

    private void CopyFebruary()
    {
        Copy(Path.Combine(FindEvents("derivatives"), "deribit-btc-2026-02-04"));
        Copy(Repository.Path("tests", "cases", "options", "february"));
    }

    private void Copy(string folder)
    {
        foreach (var file in Directory.GetFiles(folder))
        {
            File.WriteAllBytes(_folder[Path.GetFileName(file)], File.ReadAllBytes(file));
        }
    }
}
