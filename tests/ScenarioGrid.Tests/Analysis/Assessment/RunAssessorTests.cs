using System.Text.Json;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.Assessment;

public class RunAssessorTests
{
    // One letter per cell: p passes, f fails, u is undecided, i passes with an infeasible attack, e has an error and m
    // is missing.
    [Theory]
    [InlineData("pf", null, RunStatus.Pass)]
    [InlineData("pf", 0, RunStatus.Pass)]
    [InlineData("pf", 1, RunStatus.Fail)]
    [InlineData("pu", 1, RunStatus.Open)]
    [InlineData("fu", null, RunStatus.Open)]
    [InlineData("ff", null, RunStatus.Fail)]
    [InlineData("if", null, RunStatus.Open)]
    [InlineData("ip", null, RunStatus.Pass)]
    [InlineData("ip", 0, RunStatus.Open)]
    [InlineData("pe", 0, RunStatus.Incomplete)]
    [InlineData("pm", 0, RunStatus.Incomplete)]
    public void The_status_follows_from_the_cells_in_any_order(string cells, int? current, RunStatus expected)
    {
        var numbers = Enumerable.Range(0, cells.Length).ToList();
        foreach (var order in new[] { numbers, numbers.AsEnumerable().Reverse() })
        {
            var assessor = new RunAssessor(cells.Length, current, result => Evaluate(cells, result));
            foreach (var cell in order.Where(cell => cells[cell] != 'm'))
            {
                assessor.Add(new CellResult(cell, [], cells[cell] == 'e' ? "numeric-fault" : null));
            }

            var assessment = assessor.Assess(isFinished: true, disputedCells: 0);
            Assert.Equal(expected, assessment.Status);
            Assert.Equal(expected == RunStatus.Pass, assessment.Findings.Count == 0);
            Assert.Equal(RunStatus.Incomplete, assessor.Assess(isFinished: false, disputedCells: 0).Status);
            Assert.Equal(RunStatus.Disputed, assessor.Assess(isFinished: true, disputedCells: 1).Status);
        }
    }

    [Fact]
    public void A_configuration_that_withstood_the_attack_is_recommended_over_a_better_one_that_was_not_tested()
    {
        var campaign = TestCampaigns.Parse(
            TestCampaigns.ReadCase("attack-too-late") + "sweep: {twap.window: [5m, 30m]}\n");

        var data = new ReportData(CampaignRuns.RunAllCells(campaign));

        Assert.Equal([true, false], data.Cells.Select(cell => cell.IsTested));
        Assert.All(data.Cells, cell => Assert.True(cell.MeetsLimits));
        Assert.True(data.Cells[1].Objectives[0].Value > data.Cells[0].Objectives[0].Value);
        Assert.Equal(0, data.Recommendation!.Cell.Index);
        Assert.Equal(RunStatus.Pass, data.Assessment.Status);
    }

    [Theory]
    [InlineData("", RunStatus.Open)]
    [InlineData(", budget: 10B USD", RunStatus.Pass)]
    public void A_profitable_attack_that_only_its_default_budget_prevents_is_not_tested(string budget, RunStatus status)
    {
        var data = new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse($$"""
            version: 1
            campaign: bribery
            paths: 64
            scenario:
              horizon: 3d
              tick: 6h
              instances:
                coin: {kind: gbm-market, spot: 3000 USD}
                stake: {kind: validator-stake, market: coin, securedValue: 100B USD}
              stress:
                - {name: bribe, at: 1d, attack: validator-bribery, target: stake{{budget}}}
            uncertainties: {}
            limits: [bribe.success.prob < 10 %]
            """)));

        Assert.Contains(data.Assessment.Findings, finding => finding.Code == FindingCode.AttackOverBudget);
        Assert.Equal(status, data.Assessment.Status);
    }

    [Fact]
    public void A_failing_current_configuration_is_reported_with_the_limit_and_its_figures()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(TestCampaigns.Parse(TestCampaigns.ReadCase("verdict"))));

        var finding = Assert.Single(data.Assessment.Findings, found => found.Code == FindingCode.LimitExceeded);

        Assert.Equal("b.delay.mean < 1h", finding.Subject);
        Assert.Equal(data.Campaign.Current, finding.Cell);
        Assert.Equal(3600, finding.Figures["limit"]);
        Assert.True(finding.Figures["low"] > 3600);
    }

    [Fact]
    public void Every_status_and_reason_is_documented()
    {
        var page = File.ReadAllText(Path.Combine(Corpus.Root, "docs", "reference", "verdicts.md"));
        var codes = Enum.GetNames<StatusReason>().Concat(Enum.GetNames<RunStatus>())
            .Select(JsonNamingPolicy.KebabCaseLower.ConvertName);

        Assert.All(codes, code => Assert.Contains($"`{code}`", page, StringComparison.Ordinal));
    }

    [Fact]
    public void Every_finding_has_a_meaning_in_the_catalogue()
    {
        var page = MarkdownPages.RenderAll(BuiltInComponents.Catalog)["findings.md"];
        var codes = Enum.GetNames<FindingCode>().Select(JsonNamingPolicy.KebabCaseLower.ConvertName);

        Assert.All(codes, code => Assert.Matches($@"\n\| {code} \| \w", page));
    }

    private static EvaluatedCell Evaluate(string cells, CellResult result)
    {
        var letter = cells[(int)result.Cell];
        var verdict = letter switch
        {
            'f' => Verdict.Fail,
            'u' => Verdict.Undecided,
            _ => Verdict.Pass,
        };
        return AssumedChecks.Complete(new EvaluatedCell(result.Cell, [], [], [new LimitVerdict("limit", verdict, 0, 0)])
        {
            InfeasibleAttacks = letter == 'i' ? ["attack"] : [],
        });
    }
}
