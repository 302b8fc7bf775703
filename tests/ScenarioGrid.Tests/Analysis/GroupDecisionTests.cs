using System.Text;
using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Analysis.StressMaps;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;
using ScenarioGrid.Tests.Reporting.Tables;

namespace ScenarioGrid.Tests.Analysis;

[Trait("Length", "Long")]
public class GroupDecisionTests
{
    private const string Limit = "limits=[loss.p50 < 500M USD]";

    [Fact]
    public void The_members_of_an_assumption_move_together_from_their_own_values()
    {
        var plan = new ScenarioPlan(GroupTests.Bind("assumptions={pool-*.liquidity: [0.25x]}", Limit));

        var assumption = Assert.Single(Assumption.FindAll(plan, []), candidate => candidate.IsListed);

        Assert.Equal([2e6, 6e6], assumption.Set(assumption.Ends[0]).Select(input => input.Value));
    }

    [Fact]
    public async Task The_stress_map_scales_the_members_of_a_varied_group()
    {
        const string Tight = "limits=[loss.p50 < 300k USD]";
        const string OneShock = "flight.severity=0";
        var group = await StressMapTests.MapAsync(Run("current={pool-*.liquidity: 9M USD}", Tight, OneShock));
        var stated = await StressMapTests.MapAsync(Run("pool-*.liquidity=9M USD", "current={}", Tight, OneShock));

        Assert.Equal(stated!.Squares, group!.Squares);
        Assert.Contains([group.Rows, group.Columns], axis => axis?.Input == MapInput.Liquidity);
    }

    [Theory]
    [InlineData("supplyCap: 2x", "seed=1", null)]
    [InlineData("supplyCap: 2x", "lend-b.fillSupplyCap=false", UntestedReason.NewLoans)]
    [InlineData("liquidationThreshold: 1.02x", "lend-*.borrowersAdapt=true", null)]
    [InlineData("liquidationThreshold: 1.02x", "lend-a.borrowersAdapt=true", UntestedReason.FixedPositions)]
    public void A_proposal_is_tested_only_if_it_is_tested_for_every_member(
        string change, string setting, UntestedReason? expected)
    {
        var outcome = Run($"presets={{proposal: {{lend-*.{change}}}}}", setting, Limit);

        Assert.Equal(expected, Assert.Single(outcome.Evidence.ChangeChecks).Untested.SingleOrDefault()?.Reason);
    }

    [Theory]
    [InlineData("presets={proposal: {lend-*.supplyCap: 2x}}")]
    [InlineData("presets={proposal: {slow.deviation: 0.1 %}}")]
    [InlineData("sweep={lend-*.supplyCap: [1x, 2x, 400x]}")]
    [Trait("Run", "Nightly")]
    public void The_choice_of_stored_measures_changes_neither_the_verdict_nor_the_report(string question)
    {
        const string Stress = "uncertainties={pool-*.liquidity: [0.5x]}";
        var all = Run(question, Stress, Limit);
        var few = Run(question, Stress, Limit, "store=[]");

        Assert.Equal(all.Assessment.Status, few.Assessment.Status);
        Assert.Equal(WritePost(all), WritePost(few));
        Assert.All(ReportFormats.All.Values, format => format.Write(new ReportData(few), new MemoryStream()));
    }

    [Theory]
    [InlineData("liquidationBonus: 1.5x", "lend-b")]
    [InlineData("oracle.deviation: 60 %", "lend-b.oracle")]
    [InlineData("liquidationBonus: 8 %, lend-b.liquidationBonus: 8 %", null)]
    public void The_effect_on_one_member_does_not_test_another(string change, string? member)
    {
        var owner = member is null ? "lend-a" : "lend-*";
        string[] calm =
        [
            "scenario.instances.btc={kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}", "slow.market=btc",
            "pool-b.market=btc", "router.venues=[pool-a]", "lend-b.oracle=slow", "lend-b.router=pool-b",
            "feed.deviation=20 %",
        ];

        var outcome = Run([.. calm, $"presets={{proposal: {{{owner}.{change}}}}}", Limit]);

        var check = Assert.Single(outcome.Evidence.ChangeChecks);
        Assert.Equal(RunStatus.Open, outcome.Assessment.Status);
        Assert.Equal(member, Assert.Single(check.Untested).Member);
        Assert.False(check.HasNoEffect);
    }

    [Theory]
    [InlineData("lend-*.router: twin", "lend-b.oracle=fixed", "lend-b")]
    [InlineData("lend-*.router: twin", "seed=1", null)]
    [InlineData("lend-*.oracle.deviation: 60 %", "seed=1", null)]
    public void A_slot_is_tested_for_each_member(string change, string setting, string? member)
    {
        string[] scenario =
        [
            "scenario.instances.twin={kind: optimal-router, venues: [pool-*]}",
            "scenario.instances.fixed={kind: fixed-price-oracle, market: eth}",
        ];
        var text = Encoding.UTF8.GetBytes(GroupTests.Bind(scenario).Text);
        var source = CampaignSource.Open("groups.yaml", text, BuiltInComponents.Catalog, new())!;
        var problems = new DiagnosticBag();
        var campaign = source.Bind([setting, $"presets={{proposal: {{{change}}}}}", Limit], problems);

        var outcome = Run(campaign ?? throw new CampaignException(problems));

        UntestedChange[] expected = member is null ? [] : [new(0, UntestedReason.NoEffect, member)];
        Assert.Equal(expected, Assert.Single(outcome.Evidence.ChangeChecks).Untested);
    }

    [Fact]
    public void The_memo_states_the_values_behind_a_multiple_and_the_members_that_it_leaves_unchanged()
    {
        const string Uncapped = "scenario.instances.lend-c={kind: cdp-lending, oracle: feed, router: router}";

        var memo = WritePost(Run(Uncapped, "presets={proposal: {lend-*.supplyCap: 2x}}", Limit));

        var body = memo.Split("<details>")[0];
        Assert.Matches(@"lend-a.supplyCap . \\\$40M . \\\$80M .\n. lend-b.supplyCap . \\\$80M . \\\$160M", body);
        Assert.Contains("do not change lend-c", body);
        Assert.Contains("debt of lend-a and lend-b is", body);
        Assert.Contains("Applies to lend-a, lend-b, lend-c", memo);
    }

    [Theory]
    [InlineData("lending.reserveLoss.WETH", "lending.assets.rsETH.supplyCap: 600000 rsETH")]
    [InlineData("lending.haircut.USDC", "lending.assets.WETH.liquidationBonus: 6 %")]
    [InlineData("sale.lenderLoss + sale.liquidityLoss", "bridge.detectionTime: 10m")]
    [Trait("Run", "Nightly")]
    public void The_losses_of_reserves_and_of_a_theft_do_not_depend_on_the_stored_measures(string sum, string change)
    {
        var file = Path.Combine(ChangeSummaryTests.Folder, "campaign.yaml");
        var isTheft = sum.StartsWith("sale", StringComparison.Ordinal);
        var text = Encoding.UTF8.GetBytes(isTheft ? SampleSystem.Write(chains: 1) : File.ReadAllText(file));
        var source = CampaignSource.Open(file, text, BuiltInComponents.Catalog, new())!;
        var limit = sum.Contains("haircut") ? "limits=[loss.p50 < 50 %]" : Limit;
        string[] question = [$"measures={{loss: {sum}}}", limit, $"presets={{proposal: {{{change}}}}}"];

        var all = Run(source.Bind(question, new())!);
        var few = Run(source.Bind([.. question, "store=[]"], new())!);

        var names = few.Campaign.Measures.Select(measure => measure.Name).ToList();
        IEnumerable<Estimate> GetEstimates(RunOutcome run) =>
            from result in run.Results
            from name in names
            from statistic in run.Campaign.Statistics.Index()
            select result.At(run.Campaign.IndexOfMeasure(name), statistic.Index, run.Campaign.Statistics.Count);

        Assert.Contains(isTheft ? "sale.holderLoss" : "lending.reserveLoss.USDC", names);
        Assert.Equal(GetEstimates(all), GetEstimates(few));
        Assert.Equal(all.Assessment.Status, few.Assessment.Status);
        Assert.Equal(WritePost(all), WritePost(few));
    }

    [Fact]
    public void A_cap_of_lenders_with_books_is_filled_in_each_and_named_once()
    {
        const string Cap = "lend*.assets.rsETH.supplyCap";
        var file = Path.Combine(ChangeSummaryTests.Folder, "campaign.yaml");
        var text = File.ReadAllText(file).Replace("    lending:", "    lending: {}\n    lend-b: {}\n    lend*:");
        var source = CampaignSource.Open(file, Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, new())!;
        string[] proposal = [$"presets={{proposal: {{{Cap}: 1.2x}}}}", $"labels={{{Cap}: Caps}}"];

        var campaign = source.Bind([.. proposal, "lending.assets.rsETH.supplyCap=500000 rsETH"], new())!;
        var outcome = Run(campaign);

        Assert.Equal(2, campaign.Instances.Count(lender => lender.FilledCaps.Contains("assets.rsETH.fillSupplyCap")));
        Assert.Empty(Assert.Single(outcome.Evidence.ChangeChecks).Untested);
        Assert.Matches("^## .*: Caps 1x → 1.2x", WritePost(outcome));
        var body = WritePost(outcome).Split("<details>")[0];
        Assert.Contains("Open credit (rsETH, lending)", body);
        Assert.Contains("Open credit (rsETH, lend-b)", body);
        Assert.Contains("Exact figures (lend-b)", WritePost(outcome));
        Summaries.AssertFits(outcome);

        string[] doubled =
            ["lend*.assets.WETH.supplyCap=4M WETH", "presets={proposal: {lend*.assets.WETH.supplyCap: 2x}}"];
        var riskier = Run(source.Bind(doubled, new())!);
        Assert.Matches("riskier loans. New WETH at lend-b .* also possible at lending", WritePost(riskier));
    }

    private static RunOutcome Run(params string[] overrides) => Run(GroupTests.Bind(overrides));

    private static RunOutcome Run(Campaign campaign)
    {
        var run = CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 }).GetAwaiter().GetResult();
        var provenance = new Provenance("run", "engine", new string('0', 64), new string('0', 64), "machine");
        return new RunOutcome(run.Campaign, run.Grid, run.Results, run.Frontier, run.Assessment, provenance)
        {
            Evidence = run.Evidence,
        };
    }

    private static string WritePost(RunOutcome outcome)
    {
        using var stream = new MemoryStream();
        new MarkdownReport().Write(new ReportData(outcome), stream);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
