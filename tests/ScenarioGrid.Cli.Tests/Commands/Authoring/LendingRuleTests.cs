using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The three limits of a lender's starter, on the books in <c>tests/cases/lending</c>.</summary>
/// <remarks>
/// All loans are invented. The terms of restaked-cap, staked-loop, yield-dollar and pegged-market are those of rsETH on
/// Aave and of wstETH, sdeUSD and wstUSR on Morpho. The book thin-whale resembles the CRV loans of June 2024.
/// </remarks>
[Trait("Run", "Nightly")]
public sealed class LendingRuleTests : IDisposable
{
    private const string HarmlessCap = "aave-v3 --change WETH.supplyCap=1100";
    private const string PeggedCap = "morpho --change USDC.borrowCap=6M";
    private const string RestakedCap = "aave-v3 --change rsETH.supplyCap=530000 --oracle RSETH=exchange-rate";

    private readonly TempFolder _folder = new();

    private string CampaignPath => _folder["campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("cap-far-too-high", "aave-v3 --depth ETH=200k --change WETH.supplyCap=700000", "badDebt.p95")]
    [InlineData("restaked-cap", $"{RestakedCap} --accept rsETH=1.15B", "failureLoss.rsETH", 1.22e9)]
    [InlineData("thin-whale", "aave-v3 --depth GOV=470k --accept GOV=120M", "badDebt.p95")]
    [InlineData("yield-dollar", "morpho --oracle SYUSD=exchange-rate", "failureLoss.syUSD")]
    [InlineData("breached-asset", "aave-v3 --change CRV.supplyCap=44M --accept CRV=30M", "badDebt.p95")]
    [InlineData("reckless-listing", "aave-v3 --change NEW.supplyCap=4M --accept NEW=40M", "lossRate.NEW.p95")]
    [InlineData("pegged-market", $"{PeggedCap} --oracle USRUSD=fixed", "failureLoss.wstUSR")]
    [InlineData("thin-debt", "aave-v3 --change THIN.borrowCap=2M", "lossRate.THIN.p95")]
    [InlineData("small-asset", "aave-v3 --change THIN.threshold=85% --change THIN.ltv=80%", "lossRate.THIN.p95")]
    [InlineData("whale-at-the-edge", "aave-v3 --depth GOV=400k --accept GOV=100M", "badDebt.p95")]
    [InlineData("one-small-loan", "aave-v3 --units tokens --change THIN.ltv=88%", "lossRate.THIN.p95")]
    [InlineData("idle-deposits", "aave-v3 --units tokens --change THIN.ltv=88%", "lossRate.THIN.p95")]
    [InlineData("unused-credit", "aave-v3 --units tokens --change THIN.ltv=88%", "lossRate.THIN.p95")]
    [InlineData("uncapped-reserve", "aave-v3 --change USDC.borrowCap=20M --oracle USRUSD=fixed", "failureLoss.wstUSR")]
    [InlineData("look-alike", "morpho --oracle USRUSD=fixed", "failureLoss.WBTC")]
    [InlineData("looped-ether", "aave-v3 --change WETH.rateKink=99% --change WETH.rateSlope=0%", "withdrawalQueue.p95")]
    [InlineData("looped-ether", "compound --change WETH.rateKink=99%", "withdrawalQueue.p95")]
    public async Task A_dangerous_lender_or_change_fails_for_its_own_reason(
        string book, string options, string limit, double? loss = null)
    {
        var (report, screen) = await JudgeAsync(book, options, ExitCode.LimitViolated);

        var (label, reading) = FindLimit(report, limit);
        Assert.Equal("fail", (string?)reading["mark"]);
        Assert.Contains(label, screen, StringComparison.Ordinal);
        if (loss is { } expected)
        {
            Assert.Equal(expected, (double)reading["value"]!, 0.005 * expected);
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("staked-loop", "morpho --oracle STETH=exchange-rate --accept wstETH=26M", "wstETH")]
    [InlineData("restaked-cap", $"{RestakedCap} --accept rsETH=1.3B", "rsETH")]
    [InlineData("idle-deposits", "aave-v3 --units tokens --change THIN.ltv=35%", "THIN")]
    public async Task A_sound_lender_or_change_passes_and_states_its_risk(string book, string options, string asset)
    {
        var (report, screen) = await JudgeAsync(book, options, ExitCode.Ok);

        var (label, reading) = FindLimit(report, $"failureLoss.{asset}");
        Assert.Equal("pass", (string?)reading["mark"]);
        Assert.True((double)reading["value"]! > 0);
        Assert.Contains(label, screen, StringComparison.Ordinal);
        Assert.Equal("not-tested", (string?)Assert.Single(GetFindings(report, "outside-figure"))["topic"]);
        Assert.Empty(GetFindings(report, "lowers-risk"));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("WETH.rateSlope=2%")]
    [InlineData("WETH.rateSlope=3%")]
    public async Task A_change_of_rates_passes_if_depositors_can_still_leave(string change)
    {
        var (report, _) = await JudgeAsync("looped-ether", $"aave-v3 --change {change}", ExitCode.Ok);

        Assert.Equal("pass", (string?)FindLimit(report, "withdrawalQueue.p95").Reading["mark"]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("rate-on-breached-book", "aave-v3 --depth GOV=470k --change USDC.slope1=5%", null)]
    [InlineData("unrelated-breach", HarmlessCap, "CRV")]
    public async Task A_harmless_change_passes_and_states_the_breach_that_it_inherits(
        string book, string options, string? source)
    {
        var (report, screen) = await JudgeAsync(book, options, ExitCode.Ok);

        var breach = Assert.Single(
            GetFindings(report, "inherited-breach"),
            finding => ((string)finding["subject"]!).StartsWith("lending.badDebt.p95", StringComparison.Ordinal));
        Assert.Contains((string)breach["text"]!, screen, StringComparison.Ordinal);
        Assert.Empty(GetFindings(report, "lowers-risk"));
        if (source is not null)
        {
            Assert.Contains(source, (string?)breach["detail"], StringComparison.Ordinal);
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("lending.badDebt.p95 < 240k USD")]
    [InlineData("lending.badDebt.p95 < 240k USD, lending.lossRate.WETH.p50 < 10 %")]
    [InlineData("lending.badDebt.prob < 5 %, lending.lossRate.WETH.p95 < 10 %")]
    [InlineData("lending.badDebt.p95 < 240k USD, lending.lossRate.WETH.p95 < 10 %, lending.lossRate.CRV.p95 < 1 %")]
    public async Task A_breach_is_only_inherited_in_dollars_and_beside_a_limit_on_the_new_loans(string limits)
    {
        (await InitAsync("unrelated-breach", HarmlessCap)).Expect(ExitCode.Ok);

        (await RunAsync("--set", $"limits=[{limits}]")).Expect(ExitCode.LimitViolated);
    }

    /// <summary>The caps add loans of 5k and 100k USD. Only the first is negligible beside a limit of 240k.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1005, ExitCode.Open)]
    [InlineData(1100, ExitCode.LimitViolated)]
    public async Task A_proposal_with_an_inherited_breach_faces_the_listed_assumptions(int cap, int exitCode)
    {
        (await InitAsync("unrelated-breach", $"aave-v3 --change WETH.supplyCap={cap}")).Expect(ExitCode.Ok);

        // Without liquidity, the crash of ETH costs nothing at the stated size, but much at the listed one.
        var ended = await RunAsync(
            "--set", "eth-venue.depthAt2Percent=100 USD",
            "--set", "uncertainties={}", "--set", "labels={}", "--set", "assumptions={eth-crash.size: [-95 %]}");

        ended.Expect(exitCode);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("aave-v3")]
    [InlineData("compound")]
    public async Task The_loss_rates_of_a_book_with_one_pair_equal_its_share_of_bad_debt(string protocol)
    {
        (await InitAsync("thin-whale", $"{protocol} --depth GOV=470k")).Expect(ExitCode.Ok);
        string[] measures = ["shortfallShare", "lossRate.GOV", "lossRate.USDC"];
        var objectives = measures.Select((measure, index) => $"o{index}: {{report: lending.{measure}.mean}}");
        string[] overrides =
        [
            "paths=16", "sweep={}", "current=", "change={}", "uncertainties={}", "labels={}", "limits=[]",
            $"objectives={{{string.Join(", ", objectives)}}}",
        ];
        var campaign = CampaignLoader.Load(CampaignPath, BuiltInComponents.Catalog, overrides);

        var run = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        var rates = run.Results[0].GetBaseCriteria(campaign);
        Assert.True(rates[0].Value > 0.01);
        Assert.All(rates, rate => Assert.Equal(rates[0].Value, rate.Value, 1e-6));
    }

    [Fact]
    public async Task Init_names_every_missing_option_on_one_line_and_guesses_no_oracle()
    {
        var ended = await InitAsync("pegged-market", PeggedCap);

        Assert.Matches(@"--oracle USRUSD=TYPE --accept wstUSR=6\.3M", ended.Expect(ExitCode.Usage).Error);
        Assert.False(File.Exists(CampaignPath));
    }

    [Fact]
    public async Task A_collateral_is_only_accepted_with_an_amount()
    {
        var ended = await InitAsync("pegged-market", $"{PeggedCap} --oracle USRUSD=fixed --accept wstUSR");

        Assert.Contains("wstUSR=6.3M", ended.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "fixed-price-oracle")]
    [InlineData(" --oracle wstUSR=exchange-rate", "exchange-rate-oracle")]
    public async Task The_column_states_the_oracle_unless_an_option_does(string option, string kind)
    {
        var lines = await File.ReadAllLinesAsync(GetFile("pegged-market", "assets.csv"));
        await File.WriteAllLinesAsync(_folder["own.csv"], lines.Zip([",oracle", ",fixed", ",market"], string.Concat));

        (await InitAsync("pegged-market", PeggedCap + option, _folder["own.csv"])).Expect(ExitCode.Ok);

        Assert.Equal(kind, Load().Instances.Single(instance => instance.Name == "usrusd-feed").Kind.Name);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("aave-v3", "badDebt.p95 failureLoss.CRV")]
    [InlineData("aave-v3 --accept WETH=5M", "badDebt.p95 failureLoss.WETH failureLoss.CRV")]
    [InlineData(HarmlessCap, "badDebt.p95 lossRate.WETH.p95")]
    [InlineData("aave-v3 --change CRV.ltv=40%", "badDebt.p95")]
    [InlineData("aave-v3 --change CRV.bonus=7%", "badDebt.p95 lossRate.CRV.p95")]
    public async Task The_starter_limits_what_a_change_puts_at_risk(string options, string expected)
    {
        (await InitAsync("unrelated-breach", options)).Expect(ExitCode.Ok);

        var subjects = Load().Limits.Select(limit => limit.Text.Split(' ')[0]["lending.".Length..]);

        Assert.Equal(expected.Split(' '), subjects);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_missing_input_prevents_a_pass_and_the_post_has_no_instruction_before_its_appendix()
    {
        (await InitAsync("restaked-cap", $"{RestakedCap} --accept rsETH=1.3B")).Expect(ExitCode.Ok);

        (await RunAsync("--set", "missing=[the oracle of RSETH]", "--id", "post")).Expect(ExitCode.Open);

        var summary = await File.ReadAllTextAsync(Path.Combine(_folder["runs"], "post", "summary.md"));
        var post = summary.Split("<details>");
        Assert.Contains("the oracle of RSETH", post[0], StringComparison.Ordinal);
        Assert.DoesNotMatch("\"missing\"|scenariogrid ", post[0]);
        Assert.Contains("\"missing\"", post[1], StringComparison.Ordinal);
    }

    private static string GetFile(string book, string name) =>
        Repository.Path("tests", "cases", "lending", book, name);

    private static IEnumerable<JsonNode> GetFindings(JsonNode report, string code) =>
        report["findings"]!.AsArray().OfType<JsonNode>().Where(finding => (string?)finding["code"] == code);

    /// <summary>Returns the label of a lender's limit, and its reading in the reported configuration.</summary>
    private static (string Label, JsonNode Reading) FindLimit(JsonNode report, string name)
    {
        var limit = report["limits"]!.AsArray().Single(item => (string?)item!["name"] == $"lending.{name}")!;
        var cell = (long)report["reported"]!["cell"]!;
        var reported = report["cells"]!.AsArray().Single(item => (long)item!["cell"]! == cell)!;
        return ((string)limit["label"]!, reported["limits"]![limit.GetElementIndex()]!);
    }

    private async Task<(JsonNode Report, string Screen)> JudgeAsync(string book, string options, int exitCode)
    {
        (await InitAsync(book, options)).Expect(ExitCode.Ok);
        var ended = (await RunAsync("--id", "judged")).Expect(exitCode);
        var json = await File.ReadAllTextAsync(_folder["runs/judged/report.json"]);
        return (JsonNode.Parse(json)!, Regex.Replace(ended.Out, @"\s+", " "));
    }

    private Campaign Load() => CampaignLoader.Load(CampaignPath, BuiltInComponents.Catalog);

    private Task<CliResult> InitAsync(string book, string options, string? assets = null) => ConsoleRun.RunAsync(
    [
        "init", .. options.Split(' '), "--positions", GetFile(book, "positions.csv"),
        "--assets", assets ?? GetFile(book, "assets.csv"), "--dir", _folder.Path,
    ]);

    /// <summary>Runs the starter without its draft mark, and without the larger caps or cuts of its sweep.</summary>
    private async Task<CliResult> RunAsync(params string[] options)
    {
        string[] current = Load().Proposal is null ? ["--set", "current="] : [];
        return await ConsoleRun.RunAsync(
        [
            "run", CampaignPath, "--set", "draft=false", "--set", "sweep={}", "--set", "change={}", .. current,
            "--set", "paths=128", "--runs", _folder["runs"], .. options,
        ]);
    }
}
