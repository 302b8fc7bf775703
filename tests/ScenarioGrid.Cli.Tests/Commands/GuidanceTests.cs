using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>Explanations, errors and undecided results lead the user to the next step.</summary>
[Collection(SmallRun.Collection)]
public sealed class GuidanceTests : IDisposable
{
    private const string Start = "version: 1\ncampaign: c\nseed: 1\npaths: 16\nscenario:\n  horizon: 1h\n  instances:\n"
        + "    eth: {kind: gbm-market}\n";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("explain", "Loan-to-value")]
    [InlineData("explain cdp-lending", "whaleShare")]
    public async Task An_explanation_fits_one_screen_unless_all_is_requested(string command, string detail)
    {
        var brief = (await ConsoleRun.RunAsync(command.Split(' '))).Expect(ExitCode.Ok);
        var full = (await ConsoleRun.RunAsync([.. command.Split(' '), "--all"])).Expect(ExitCode.Ok);

        Assert.InRange(brief.OutLines.Length, 15, 30);
        Assert.DoesNotContain(detail, brief.Out, StringComparison.Ordinal);
        Assert.Contains(detail, full.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("var", "p99")]
    [InlineData("CVaR", "es99")]
    [InlineData("VaR 95", "p95  (statistic)")]
    [InlineData("ltv", "borrowGap")]
    [InlineData("Close Factor", "cdp-lending.closeFactor")]
    [InlineData("liquidationThreshold", "compound-lending.liquidationThreshold")]
    [InlineData("TWAP", "twap-oracle")]
    [InlineData("stress cases", "uncertainties")]
    [InlineData("Uniswap v2", "constant-product-venue")]
    [InlineData("pyth", "Approximation")]
    [InlineData("costs", "debt: vaults.badDebt")]
    public async Task Terms_protocols_and_keys_are_explained(string words, string text)
    {
        var result = (await ConsoleRun.RunAsync(["explain", .. words.Split(' ')])).Expect(ExitCode.Ok);
        Assert.Contains(text, result.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_name_of_a_family_suggests_all_its_kinds()
    {
        var result = await ValidateAsync(Start + "    x: {kind: bridge}");

        Assert.Matches("choose one of .*light-client-bridge, .*multisig-bridge, optimistic-bridge", result.Error);
    }

    [Theory]
    [InlineData("chainlink", "push-feed")]
    [InlineData("uniswap-v3", "concentrated-liquidity-venue")]
    [InlineData("uniswap-v2-pool", "constant-product-venue")]
    [InlineData("Compound", "compound-lending")]
    [InlineData("compound-v2", "cdp-lending")]
    public async Task The_name_of_a_protocol_suggests_its_kind(string name, string kind)
    {
        var result = await ValidateAsync(Start + $"    x: {{kind: {name}}}");

        Assert.Contains($"(did you mean '{kind}'", result.Error, StringComparison.Ordinal);
        AssertCaretAt(name, result);
    }

    [Fact]
    public async Task A_long_line_is_clipped_around_the_caret_and_control_characters_are_escaped()
    {
        var padding = new string('x', 300);
        var result = await ValidateAsync($"\ufeff{Start}# {padding}\t\u202e\u001b[2J{padding}\r\n");

        AssertCaretAt(@"\u001B[2J", result);
        Assert.InRange(result.ErrorLines[1].Length, 60, 100);
        Assert.DoesNotContain(result.Error, c => c is '\t' or '\u001b' or '\u202e');
    }

    [Fact]
    public async Task An_error_in_an_included_file_shows_the_line_of_that_file()
    {
        await File.WriteAllTextAsync(_folder["more.yaml"], "scenario:\n  instances:\n    x: {kind: wrong}");
        AssertCaretAt("wrong", await ValidateAsync(Start + "include: [more.yaml]"));
    }

    [Fact]
    public async Task An_error_in_a_table_points_at_the_cell()
    {
        await File.WriteAllTextAsync(
            _folder["a.csv"], "asset,price,threshold,bonus,follows\n\n\"A,B\",much,0.8,0,ETH\n");
        await File.WriteAllTextAsync(_folder["p.csv"], "account,asset,supplied,borrowed\n");

        AssertCaretAt("much", await ConsoleRun.RunAsync("exposure", _folder["p.csv"], "--assets", _folder["a.csv"]));
    }

    [Theory]
    [InlineData("webhooks:\n  team: {signingKey: SECRET, signingKey: SECRET}")]
    [InlineData("model: other\napi_key: SECRET")]
    [InlineData(Start + "rpc: https://example.org/SECRET")]
    public async Task Lines_that_may_contain_secrets_are_not_shown(string text) =>
        Assert.DoesNotContain("SECRET", (await ValidateAsync(text)).Error, StringComparison.Ordinal);

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("eth.drawdown.p99 < 50 %", ExitCode.Ok)]
    [InlineData("eth.price.mean > 1995 USD", ExitCode.Ok)]
    [InlineData("eth.price.mean > 2005 USD", ExitCode.LimitViolated)]
    public async Task The_suggested_number_of_paths_decides_an_undecided_run(string limit, int exit)
    {
        await File.WriteAllTextAsync(_folder["c.yaml"], $"{Start}extraPaths: 0\nlimits: [{limit}]");
        var first = await ConsoleRun.RunAsync("run", _folder["c.yaml"], "--runs", _folder["my runs"]);
        var command = Regex.Match(
            first.Expect(ExitCode.Open).Out, @"scenariogrid resume ['""](.+)['""] --paths (\d+)");
        Assert.True(command.Success, first.Out);
        var run = Path.GetRelativePath(Environment.CurrentDirectory, command.Groups[1].Value) + "/";
        var paths = command.Groups[2].Value;

        (await ConsoleRun.RunAsync("resume", run, "--paths", paths)).Expect(exit);

        Assert.True(Directory.Exists(Path.Combine(_folder["my runs"], "c-02")));
        foreach (var report in (string[])["summary.md", "report.html"])
        {
            var text = await File.ReadAllTextAsync(Path.Combine(run, report));
            Assert.Contains($"scenariogrid resume ./ --paths {paths}", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_rise_with_the_suggested_sign_can_be_run_and_resumed()
    {
        const string Stress = "  stress: [{name: rally, shock: price-jump, market: eth, size: 0.35, fall: 0s}]";
        await File.WriteAllTextAsync(_folder["c.yaml"], Start + Stress);
        string[] runs = ["--runs", _folder["runs"]];

        var unsigned = await ConsoleRun.RunAsync("validate", _folder["c.yaml"]);
        var signed = await ConsoleRun.RunAsync(["run", _folder["c.yaml"], "--set", "rally.size=+0.35", .. runs]);

        Assert.Contains("+0.35", unsigned.Error, StringComparison.Ordinal);
        signed.Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["resume", "c-01", "--paths", "32", .. runs])).Expect(ExitCode.Ok);
    }

    private static void AssertCaretAt(string text, CliResult result)
    {
        var lines = result.ErrorLines;
        var marked = lines.Zip(lines.Skip(1)).Where(pair => pair.Second.EndsWith('^'))
            .Select(pair => pair.First[(pair.Second.Length - 1)..]);
        Assert.True(marked.Any(rest => rest.StartsWith(text, StringComparison.Ordinal)), result.Error);
    }

    private async Task<CliResult> ValidateAsync(string text)
    {
        await File.WriteAllTextAsync(_folder["c.yaml"], text);
        return (await ConsoleRun.RunAsync("validate", _folder["c.yaml"])).Expect(ExitCode.Usage);
    }
}
