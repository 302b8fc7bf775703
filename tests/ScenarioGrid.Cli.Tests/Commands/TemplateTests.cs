using ScenarioGrid.Cli.Commands.Authoring;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>The templates of <c>init</c>, with and without a book.</summary>
public sealed class TemplateTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public TemplateTests()
    {
        File.WriteAllText(_folder["a.csv"], """
            asset,price,threshold,bonus,follows
            WETH,2000,0.8,0.08,ETH
            DAI,1,0,0,USD
            """);
        File.WriteAllText(_folder["p.csv"], "account,asset,supplied,borrowed\na,WETH,1000,0\na,DAI,0,1000000\n");
    }

    public static TheoryData<string> Names => [.. Template.All.Select(template => template.Name)];

    private string Campaign => _folder["campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_menu_offers_every_template()
    {
        var files = Directory.GetFiles(Repository.Path("examples", "templates"), "*.yaml");
        Assert.Equal(
            files.Select(file => Path.GetFileNameWithoutExtension(file)).Order(StringComparer.Ordinal),
            Template.All.Select(template => template.Name).Order(StringComparer.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_template_is_a_short_draft_that_is_valid_without_warnings(string name)
    {
        (await ConsoleRun.RunAsync("init", name, "--dir", _folder.Path)).Expect(ExitCode.Ok);

        Assert.Empty((await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Ok).ErrorLines);
        var lines = await File.ReadAllLinesAsync(Campaign);
        Assert.InRange(lines.Length, 1, 70);
        Assert.InRange(lines.Count(line => line.Contains("# REPLACE", StringComparison.Ordinal)), 5, 15);
        Assert.Contains(lines, line => line.StartsWith("draft: true", StringComparison.Ordinal));
        Assert.True(File.Exists(_folder[lines[0].Split('=')[1]]), lines[0]);
    }

    [Theory]
    [InlineData("7", "bridge")]
    [InlineData("0\n11\n\nnonsense\n Maker ", "maker")]
    public async Task The_menu_asks_until_it_gets_a_number_or_a_name(string answers, string expected)
    {
        using var input = new StringReader(answers);
        var chosen = "";

        await ConsoleRun.RunAsync(() =>
        {
            chosen = TemplateChoice.Ask(input);
            return Task.FromResult(ExitCode.Ok);
        });

        Assert.Equal(expected, chosen);
    }

    [Theory]
    [InlineData("chainlink", "push-feed")]
    [InlineData("uniswap-v3", "import uniswap-v3")]
    [InlineData("gmx", "init pool-perpetuals")]
    [InlineData("Aave", "'aave-v3'")]
    [InlineData("brdige", "'bridge'")]
    public async Task An_unknown_template_leads_to_the_right_one(string name, string advice)
    {
        var ended = (await ConsoleRun.RunAsync("init", name, "--dir", _folder.Path)).Expect(ExitCode.NotFound);
        Assert.Contains(advice, ended.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("aave-v3", "rules: aave-3.6")]
    [InlineData("morpho", "rules: morpho-blue")]
    [InlineData("compound", "kind: compound-lending")]
    [InlineData("maker", "liquidationRatio: 1.25}")]
    [InlineData("aave-v3 --threshold WETH=85%", "borrowersAdapt: true")]
    [InlineData("compound --threshold WETH=0.78", "liquidationThreshold: 78 %")]
    [InlineData("maker --threshold WETH=50%", "proposal: {lending.liquidationRatio: 2}")]
    public async Task A_book_gets_the_rules_of_its_template(string arguments, string expected)
    {
        (await InitForBookAsync(arguments)).Expect(ExitCode.Ok);

        (await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Ok);
        Assert.Contains(expected, await File.ReadAllTextAsync(Campaign), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_Compound_book_with_several_debts_follows_version_2()
    {
        await File.AppendAllTextAsync(_folder["p.csv"], "b,WETH,10,1\n");

        (await InitForBookAsync("compound")).Expect(ExitCode.Ok);

        (await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Ok);
        Assert.Matches(@"rules: compound-v2\s+protocolFee: 37.8 %", await File.ReadAllTextAsync(Campaign));
    }

    [Theory]
    [InlineData("WETH")]
    [InlineData("WETH=75")]
    [InlineData("WETH=NaN")]
    [InlineData("WETH=0")]
    [InlineData("WETH=99%")]
    [InlineData("USDe=95%")]
    [InlineData("LINK=50%")]
    [InlineData("WETH=80%")]
    [InlineData("DAI=75%")]
    public async Task A_threshold_that_is_invalid_or_that_the_book_cannot_test_is_rejected(string threshold)
    {
        await File.AppendAllTextAsync(_folder["a.csv"], "\nUSDe,1,0.9,0.02,USD\nLINK,10,0.4,0.1,LINK\n");
        await File.AppendAllTextAsync(_folder["p.csv"], "a,USDe,1000,0\nsaver,LINK,1000,0\n");

        (await InitForBookAsync($"aave-v3 --threshold {threshold}")).Expect(ExitCode.Usage);
        Assert.False(File.Exists(Campaign));
    }

    [Theory]
    [InlineData("75%", "false", false)]
    [InlineData("40%", "true", true)]
    public async Task A_pass_warns_of_a_draft_and_of_a_proposal_that_fails(string threshold, string draft, bool warns)
    {
        (await InitForBookAsync($"aave-v3 --threshold WETH={threshold}")).Expect(ExitCode.Ok);

        var ended = await ConsoleRun.RunAsync(
            "run", Campaign, "--runs", _folder.Path, "--id", "r", "--paths", "32", "--set", $"draft={draft}",
            "--set", "limits=[lending.liquidatableAtStart.mean < 1k USD]");

        var post = await File.ReadAllTextAsync(Path.Combine(_folder["r"], "summary.md"));
        var json = await File.ReadAllTextAsync(Path.Combine(_folder["r"], "report.json"));
        Assert.Equal(warns, json.Contains("proposal-not-supported", StringComparison.Ordinal));
        Assert.Contains("1M USD of debt", post, StringComparison.Ordinal);
        Assert.All([ended.Expect(ExitCode.Ok).Out, post], memo =>
        {
            Assert.Equal(warns, memo.Contains("draft: true", StringComparison.Ordinal));
            Assert.Equal(warns, memo.Contains("The proposal", StringComparison.Ordinal));
            Assert.Contains(warns ? "Verdict: fail" : "Verdict: pass", memo, StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData("bridge.signers=9 current.bridge.threshold=5 sweep.bridge.threshold=[5,7]", ExitCode.Ok)]
    [InlineData("bridge.signers=7 sweep.bridge.threshold=[5,7]", ExitCode.Usage)]
    [InlineData("bridge.threshold=3", ExitCode.Usage)]
    [InlineData("scenario.instances.bridge.threshold=3", ExitCode.Usage)]
    public async Task The_current_threshold_replaces_an_unusable_default_and_hides_no_override(string values, int exit)
    {
        (await ConsoleRun.RunAsync("init", "bridge", "--dir", _folder.Path)).Expect(ExitCode.Ok);

        var overrides = values.Split(' ').SelectMany(value => new[] { "--set", value });

        (await ConsoleRun.RunAsync(["validate", Campaign, .. overrides])).Expect(exit);
    }

    private Task<CliResult> InitForBookAsync(string arguments) => ConsoleRun.RunAsync(
    [
        "init", .. arguments.Split(' '), "--positions", _folder["p.csv"], "--assets", _folder["a.csv"],
        "--dir", _folder.Path,
    ]);
}
