using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The option --change of <c>exposure</c> and <c>init</c>.</summary>
[Trait("Run", "Nightly")]
public sealed class ChangeOptionTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public ChangeOptionTests() => ReserveBook.Write(_folder);

    private string CampaignPath => _folder["new/campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Totals_alone_give_the_exact_figures_of_a_change()
    {
        var ended = await RunAsync(
            "rsETH.supplyCap=1200 WETH.kink=40%", "exposure", "--json", "--html", _folder["page.html"]);

        var json = JsonNode.Parse(ended.Expect(ExitCode.Ok).Out)!;
        Assert.Equal(100 * 2000 * 0.9, (double)json["current"]!["rsETH"]!["openCredit"]!, 1e-6);
        Assert.Equal(200 * 2000 * 0.9, (double)json["proposed"]!["rsETH"]!["openCredit"]!, 1e-6);
        Assert.Equal(0.04 * 0.08 / 0.4, (double)json["proposed"]!["WETH"]!["borrowRate"]!, 1e-12);
        Assert.Equal("unbounded", (string?)json["proposed"]!["USDC"]!["supplyRoom"]);
        Assert.Null(json["liquidatableAtOnce"]);
        Assert.Contains("360k", await File.ReadAllTextAsync(_folder["page.html"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cut_reports_the_debt_that_is_liquidatable_at_once()
    {
        var ended = await RunAsync(
            "modes.eth.ltv=70% modes.eth.threshold=75%", "exposure", _folder["positions.csv"], "--json");

        Assert.Equal(1.6e6, (double)JsonNode.Parse(ended.Expect(ExitCode.Ok).Out)!["liquidatableAtOnce"]!["debt"]!);
    }

    [Theory]
    [InlineData("", "rsETH +90.9 %.* \\$180k")]
    [InlineData("rsETH.supplyCap=1200", "\\$180k +\\$360k")]
    public async Task The_tables_show_the_open_credit(string changes, string pattern) =>
        Assert.Matches(pattern, (await RunAsync(changes, "exposure")).Expect(ExitCode.Ok).Out);

    [Theory]
    [InlineData("rsEth.supplyCap=1200", "unknown asset .*rsETH")]
    [InlineData("rsETH.suplyCap=1200", "unknown term .*supplyCap")]
    [InlineData("modes.ethh.ltv=80%", "unknown mode .*'eth'")]
    [InlineData("rsETH.supplyCap=1200000000000000000000", "base units")]
    [InlineData("WETH.ltv=81%", "81 % .* 80 %")]
    [InlineData("WETH=81%", "ASSET.TERM=VALUE")]
    public async Task An_invalid_change_gets_one_message(string change, string pattern)
    {
        CliResult[] results = [await RunAsync(change, "exposure"), await InitAsync(change)];

        Assert.All(results, ended => Assert.Matches(pattern, Assert.Single(ended.Expect(ExitCode.Usage).ErrorLines)));
    }

    [Fact]
    public async Task A_total_below_the_sum_of_the_accounts_gets_one_message()
    {
        await File.AppendAllTextAsync(_folder["positions.csv"], "\nsaver,rsETH,500,0,\n");

        var ended = await RunAsync("rsETH.supplyCap=2000", "exposure", _folder["positions.csv"]);

        var lines = ended.Expect(ExitCode.Usage).ErrorLines;
        Assert.Matches("1000.* 1500", Assert.Single(lines, line => line.Contains(".csv:", StringComparison.Ordinal)));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("rsETH.supplyCap=2000", "rseth-venue: .* 300000 USD", "name: rseth-depeg", "1100, 2000, 4000, 8000")]
    [InlineData("NEW.supplyCap=1M", "name: new-crash.* -50 %", "- lending.failureLoss.NEW")]
    [InlineData("IDLE.ltv=50% IDLE.threshold=60%", "name: idle-crash", "IDLE: .fillSupplyCap: true")]
    [InlineData("modes.eth.ltv=70% modes.eth.threshold=75%", "\n  - lending.liquidatableAtOnce < ")]
    [InlineData("GHO.ltv=82%", "gho: .kind: peg-market", "name: gho-depeg")]
    [InlineData("WETH.borrowCap=8000", "eth-crash.size: 37 %", "16000, 20000]")]
    [InlineData("modes.eth.threshold=95%", "borrowersAdapt: true", "name: rseth-depeg")]
    [InlineData("WETH.slope1=3% WETH.reserveFactor=0.2 GHO.frozen=true rsETH.ltv=0 USDC.borrowable=false", "3 %/yr")]
    [InlineData("modes.eth.debtCap=5M modes.eth.collateral.WETH=true modes.eth.borrowable.USDC=true", "debtCap: none")]
    public async Task The_campaign_states_and_stresses_each_change(string changes, params string[] patterns)
    {
        (await InitAsync(changes)).Expect(ExitCode.Ok);

        var text = await File.ReadAllTextAsync(CampaignPath);
        Assert.All(patterns, pattern => Assert.Matches(pattern, text));
        Assert.Equal(changes.Split(' ').Length, Compare(Load()).Changes.Count);
    }

    [Theory]
    [InlineData("aave-v3", "rsETH.supplyCap=none", "no size")]
    [InlineData("aave-v3", "USDC.threshold=80% USDC.ltv=70%", "give it a supplyCap")]
    [InlineData("morpho", "WETH.bonus=6%", "follows from the threshold")]
    [InlineData("maker", "WETH.kink=90%", "Maker has no rateKink")]
    public async Task A_change_that_cannot_be_simulated_is_rejected(string protocol, string changes, string reason)
    {
        var ended = await InitAsync(changes, protocol);

        Assert.Matches(reason, string.Join(' ', ended.Expect(ExitCode.Usage).ErrorLines));
        Assert.False(File.Exists(CampaignPath));
    }

    [Fact]
    public async Task Maker_gets_a_ratio_a_penalty_and_caps_in_dollars()
    {
        BookCampaign.Write(_folder);
        await File.WriteAllLinesAsync(_folder["modes.csv"], [(await File.ReadAllLinesAsync(_folder["modes.csv"]))[0]]);

        var ended = await InitAsync("WETH.supplyCap=300k WETH.threshold=70% WETH.bonus=9% USDC.borrowCap=1B", "maker");

        ended.Expect(ExitCode.Ok);
        var values = Compare(Load()).Changes.Where(change => change.Setting.TermName != "ltv");
        Assert.Equal([300e3, 0.7, 0.09, 1e9], values.Select(change => Math.Round(change.Proposed, 6)));
    }

    [Fact]
    public async Task Another_proposal_keeps_the_limits_and_the_current_values_of_a_campaign()
    {
        (await InitAsync("WETH.bonus=6%")).Expect(ExitCode.Ok);
        var text = await File.ReadAllTextAsync(CampaignPath);
        await File.WriteAllTextAsync(CampaignPath, text.Replace("Bonus: 5 %", "Bonus: 4 %", StringComparison.Ordinal));
        var lender = Assert.Single(CampaignLender.Find(Load()));
        var problems = new DiagnosticBag();

        var changed = lender.Propose(ChangeParser.Parse(lender.Book, ["WETH.supplyCap=30000"]), problems);

        Assert.True(changed is not null, problems.ToString());
        Assert.Equal(lender.Campaign.Limits[0].Text, changed.Limits[0].Text);
        Assert.Equal(30_000, Assert.Single(Compare(changed).Changes).Proposed);
        Assert.Equal(0.04, Compare(changed).Proposed["WETH"].Asset.Bonus);
        Assert.Empty(changed.Sweep.ExtraCells);

        // Neither token can lose its peg in this scenario.
        Assert.Null(lender.Propose(ChangeParser.Parse(lender.Book, ["GHO.supplyCap=1B"]), new DiagnosticBag()));
        Assert.Null(lender.Propose(ChangeParser.Parse(lender.Book, ["rsETH.supplyCap=1M"]), new DiagnosticBag()));
    }

    private static BookComparison Compare(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var current = plan.Cells.Settings(campaign.Current!.Value);
        return BookComparison.Find(plan, current, plan.Cells.Settings(campaign.Proposal!.Value)).Single().Comparison;
    }

    private Campaign Load() => CampaignLoader.Load(CampaignPath, BuiltInComponents.Catalog);

    private Task<CliResult> InitAsync(string changes, string protocol = "aave-v3") =>
        RunAsync(changes, "init", protocol, "--positions", _folder["positions.csv"], "--dir", _folder["new"]);

    private Task<CliResult> RunAsync(string changes, params string[] command) => ConsoleRun.RunAsync(
    [
        .. command, "--assets", _folder["assets.csv"], "--modes", _folder["modes.csv"],
        .. changes.Split(' ', StringSplitOptions.RemoveEmptyEntries).SelectMany(change => new[] { "--change", change }),
    ]);
}
