using ScenarioGrid.Cli.Commands.Authoring;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The templates of <c>init</c>, with and without a book.</summary>
[Trait("Run", "Nightly")]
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
        Assert.InRange(lines.Count(line => line.Contains("# REPLACE", StringComparison.Ordinal)), 5, 17);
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
    [Trait("Length", "Long")]
    [InlineData("aave-v3", "rules: aave-3.6")]
    [InlineData("morpho", "rules: morpho-blue")]
    [InlineData("compound", "kind: compound-lending")]
    [InlineData("maker", "liquidationRatio: 1.25}")]
    [InlineData("aave-v3 --change WETH.threshold=85%", "borrowersAdapt: true")]
    [InlineData("compound --change WETH.threshold=0.78", "liquidationThreshold: 78 %")]
    [InlineData("maker --change WETH.threshold=50%", "proposal: {lending.liquidationRatio: 2}")]
    public async Task A_book_gets_the_rules_of_its_template(string arguments, string expected)
    {
        (await InitForBookAsync(arguments)).Expect(ExitCode.Ok);

        (await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Ok);
        Assert.Contains(expected, await File.ReadAllTextAsync(Campaign), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_collateral_that_only_a_mode_accepts_is_attacked_at_the_LTV_of_that_mode()
    {
        await File.WriteAllTextAsync(
            _folder["a.csv"], "asset,price,ltv,threshold,bonus,follows\nWETH,2000,0,0.8,0.08,ETH\nDAI,1,0,0,0,USD");
        await File.WriteAllTextAsync(
            _folder["p.csv"], "account,asset,supplied,borrowed,threshold\na,WETH,1000,0,0.9\na,DAI,0,1000000,");

        (await InitForBookAsync("aave-v3 --oracle ETH=fixed")).Expect(ExitCode.Ok);

        Assert.Matches(@"over 10 %\.\s+- .*stale-price-borrow", await File.ReadAllTextAsync(Campaign));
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
    [Trait("Length", "Long")]
    [InlineData("WETH")]
    [InlineData("WETH.threshold=75")]
    [InlineData("WETH.threshold=NaN")]
    [InlineData("WETH.threshold=99%")]
    [InlineData("LINK.threshold=50%")]
    [InlineData("WETH.threshold=80%")]
    [InlineData("DAI.threshold=75%")]
    public async Task A_threshold_that_is_invalid_or_that_the_book_cannot_test_is_rejected(string change)
    {
        await File.AppendAllTextAsync(_folder["a.csv"], "\nLINK,10,0.4,0.1,LINK\n");
        await File.AppendAllTextAsync(_folder["p.csv"], "saver,LINK,1000,0\n");

        (await InitForBookAsync($"aave-v3 --change {change}")).Expect(ExitCode.Usage);
        Assert.False(File.Exists(Campaign));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("75%", "false", false)]
    [InlineData("40%", "true", true)]
    public async Task A_run_fails_with_its_proposal_and_warns_of_a_draft(string threshold, string draft, bool warns)
    {
        (await InitForBookAsync($"aave-v3 --change WETH.threshold={threshold}")).Expect(ExitCode.Ok);

        var ended = await ConsoleRun.RunAsync(
            "run", Campaign, "--runs", _folder.Path, "--id", "r", "--paths", "32", "--set", $"draft={draft}",
            "--set", "limits=[lending.liquidatableAtStart.mean < 1k USD]");

        var post = await File.ReadAllTextAsync(Path.Combine(_folder["r"], "summary.md"));
        var json = await File.ReadAllTextAsync(Path.Combine(_folder["r"], "report.json"));
        Assert.Equal(warns, json.Contains("proposal-not-supported", StringComparison.Ordinal));
        Assert.Matches("Scenario.* falls by 30%", post);
        Assert.Matches("Borrowers never repay", post);
        Assert.Matches("1.2 times as severe", post);
        Assert.Contains("$1M of debt", post, StringComparison.Ordinal);
        Assert.All([ended.Expect(warns ? ExitCode.LimitViolated : ExitCode.Ok).Out, post], memo =>
        {
            Assert.Equal(warns, memo.Contains("This is a draft", StringComparison.Ordinal));
            Assert.Equal(warns, memo.Contains("proposal fails", StringComparison.OrdinalIgnoreCase));
            Assert.Equal(!warns, memo.Contains("proposal passes", StringComparison.OrdinalIgnoreCase));
        });
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("lending.badDebt.mean < 1B USD")]
    [InlineData("lending.badDebt.p99 < 1M USD")]
    public async Task Neither_a_filter_nor_an_undecided_limit_hides_a_failing_proposal(string otherLimit)
    {
        const string Threshold = "lending.assets.WETH.liquidationThreshold";
        (await InitForBookAsync("aave-v3 --change WETH.threshold=40%")).Expect(ExitCode.Ok);

        var ended = await ConsoleRun.RunAsync(
            "run", Campaign, "--runs", _folder.Path, "--paths", "32", "--set", "extraPaths=0",
            "--set", $"limits=[lending.liquidatableAtStart.mean < 1k USD, {otherLimit}]",
            "--set", $"sweep={{{Threshold}: [70 %, 80 %]}}", "--cells", $"{Threshold}=80 %");

        Assert.Contains("PROPOSAL FAILS", ended.Expect(ExitCode.LimitViolated).Out, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1_500_000, 300)]
    [InlineData(1_000, 700)]
    public async Task A_proposal_must_pass_a_fall_and_a_rise_if_its_asset_is_also_borrowed(int dollars, int ether)
    {
        await File.AppendAllTextAsync(_folder["a.csv"], "\nUSDC,1,0.8,0.05,USD\n");
        await File.AppendAllTextAsync(
            _folder["p.csv"], $"b,WETH,1000,0\nb,DAI,0,{dollars}\nc,USDC,{2800 * ether},0\nc,WETH,0,{ether}\n");

        (await InitForBookAsync("aave-v3 --change WETH.threshold=85%")).Expect(ExitCode.Ok);

        var cases = CampaignLoader.Load(Campaign, BuiltInComponents.Catalog).StressCases;
        var size = cases.Axes.ToList().FindIndex(axis => axis.Field == "size");
        Assert.Contains(cases.All, stress => stress.Settings?[size] <= -0.3);
        Assert.Contains(cases.All, stress => stress.Settings?[size] >= 0.3);
        Assert.DoesNotContain(cases.All, stress => stress.Uncertainty == size);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("owner.signers=5 current.owner.threshold=3 sweep.owner.threshold=[3,5]", ExitCode.Ok)]
    [InlineData("owner.signers=5 current.owner.threshold=6", ExitCode.Usage)]
    [InlineData("owner.threshold=3", ExitCode.Usage)]
    [InlineData("scenario.instances.owner.threshold=3", ExitCode.Usage)]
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
