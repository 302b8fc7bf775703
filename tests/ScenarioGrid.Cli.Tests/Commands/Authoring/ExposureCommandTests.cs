using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

public sealed class ExposureCommandTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public ExposureCommandTests()
    {
        File.WriteAllText(
            _folder["a.csv"], "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nDAI,1,0,0,USD");
        File.WriteAllText(_folder["p.csv"], "account,asset,supplied,borrowed\n<b>,WETH,10,0\n<b>,DAI,0,15000");
    }

    private string[] Command => ["exposure", _folder["p.csv"], "--assets", _folder["a.csv"]];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_JSON_begins_with_the_figures_after_the_shock()
    {
        var ended = await ConsoleRun.RunAsync([.. Command, "--shock", "ETH=-50%", "--shock", "DAI=+25%", "--json"]);

        var json = JsonNode.Parse(ended.Expect(ExitCode.Ok).Out)!;
        Assert.Equal(18_750, (double)json["liquidatableDebt"]!);
        Assert.Equal(8750, (double)json["debtAboveCollateral"]!);
        Assert.Equal(15_000, (double)json["totals"]!["debt"]!);
        Assert.Equal(["WETH", "DAI"], json["shock"]!.AsArray().Select(move => (string?)move!["asset"]));
    }

    [Theory]
    [InlineData("DAI=+5%", true)]
    [InlineData("WETH=-5%", false)]
    public async Task A_shock_names_the_factors_that_it_leaves_unchanged(string shock, bool isUnchanged)
    {
        var ended = await ConsoleRun.RunAsync([.. Command, "--shock", shock]);

        Assert.Equal(isUnchanged, ended.Expect(ExitCode.Ok).Out.Contains("follow ETH", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_tables_are_printed_and_the_page_has_four_charts_and_escapes_names()
    {
        var ended = await ConsoleRun.RunAsync([.. Command, "--html", _folder["e.html"]]);

        Assert.Matches("\nETH +15k +15k +15k +15k +0 +0 +0 +0\n", ended.Expect(ExitCode.Ok).Out);
        var page = await File.ReadAllTextAsync(_folder["e.html"]);
        Assert.Equal(4, page.AsSpan().Count("<chart-figure "));
        Assert.Contains("&lt;b&gt;", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_format_gives_the_failure_of_a_pegged_collateral()
    {
        await File.AppendAllTextAsync(_folder["a.csv"], "\nxUSD,1,0.9,0.02,XUSD");
        await File.AppendAllTextAsync(_folder["p.csv"], "\nc,xUSD,100000,0\nc,DAI,0,85000");

        var table = await ConsoleRun.RunAsync([.. Command, "--html", _folder["e.html"]]);
        var json = JsonNode.Parse((await ConsoleRun.RunAsync([.. Command, "--json"])).Out)!;

        Assert.Matches("\nXUSD +16 % +\\$85k\n", table.Expect(ExitCode.Ok).Out);
        Assert.Contains("loss if worthless", await File.ReadAllTextAsync(_folder["e.html"]), StringComparison.Ordinal);
        Assert.Equal(0.16, (double)Assert.Single(json["pegFailures"]!.AsArray())!["breachingDiscount"]!, 1e-9);
    }

    [Fact]
    public async Task The_text_names_the_worst_depeg()
    {
        var ended = await ConsoleRun.RunAsync(Command);

        var text = ended.Expect(ExitCode.Ok).Out.ReplaceLineEndings(" ");
        Assert.Matches(@"After \+10 % in DAI alone[^.]*: \$16.5k", text);
    }

    [Theory]
    [InlineData("--shock", "ETX=-30%", "'ETH'")]
    [InlineData("--column", "account", "NAME=HEADER")]
    [InlineData("--column", "account=owner", "p.csv:1:1: MISSING_COLUMN")]
    [InlineData("--units", "base", "a.csv:1:1: MISSING_COLUMN")]
    public async Task Invalid_input_prints_one_line_and_exits_with_2(string option, string value, string expected)
    {
        var ended = (await ConsoleRun.RunAsync([.. Command, option, value])).Expect(ExitCode.Usage);

        Assert.Contains(expected, Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        Assert.Empty(ended.Out);
    }
}
