using System.Runtime.CompilerServices;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The completion of a <see cref="RunSummary"/> with its findings and checks.</summary>
public static class SummaryFindings
{
    private static readonly ConditionalWeakTable<ReportData, RunSummary> Known = [];

    /// <summary>Returns the summary of a run. It is built once for all formats.</summary>
    public static RunSummary Summarise(this ReportData data) => Known.GetValue(data, Build);

    private static RunSummary Build(ReportData data)
    {
        var reader = new LimitReader(data);
        var summary = new SummaryBuilder(data, reader).Build();
        var reasons = new FindingTemplates(data, summary);
        var decisions = new DecisionTemplates(data, summary);
        var risks = new RiskTemplates(data, summary);
        var scope = new ScopeTemplates(data);
        List<LabelledFinding> findings = FailureAdvice.Find(data, summary) is { } blocking ? [blocking] : [];
        List<LabelledFinding> caveats = [];
        foreach (var finding in data.Assessment.Findings)
        {
            var caveat = decisions.DescribeEffect(finding) ?? risks.Describe(finding) ?? scope.Describe(finding);
            (caveat is null ? findings : caveats).Add(caveat?.For(finding) ?? reasons.Fill(finding));
        }

        List<CheckState> checks = [];
        var cell = ProposalSummary.GetComparedCells(data) is [.., var last] ? last : null;
        if (cell is not null && summary.Reported is { } reported)
        {
            findings.AddRange(new DecisionCaveats(data, summary, cell, reported.Configuration).List());
            caveats.AddRange(new ChoiceFindings(data, summary).List());
            caveats.AddRange(reader.Horizon.Exists ? [DescribeCut(summary, reader.Horizon)] : []);
            var hasRoutes = data.Exposures.Get(cell.Index).Routes.Count > 0;
            checks.AddRange(CheckState.List(data.Outcome, cell.WithoutInherited ?? cell, hasRoutes));
        }

        findings.AddRange(caveats);
        findings.AddRange(data.IsShortlist ? [DescribeShortlist(summary, data.RunFolder)] : []);
        var differs = TimeStepText.HasDifference(data.Campaign, data.Assessment);
        checks = checks.ConvertAll(state => state with { HasWarning = differs && state.Check == PassCheck.TimeStep });
        return summary with
        {
            Checks = summary.Limits.Count > 0 ? checks : [],
            Findings = [.. findings.OrderBy(finding => finding.Topic).ThenByDescending(RiskTemplates.GetAmount)],
        };
    }

    private static LabelledFinding DescribeShortlist(RunSummary summary, string? runFolder)
    {
        var counts = summary.Counts;
        var text = FormattableString.Invariant(
            $"The {counts.Done - counts.Omitted:N0} most relevant of {counts.Done:N0} configurations");
        const string Detail = "The choice and the tables use these. The counts and the region cover all of them.";
        var export = ShellCommand.Format(["report", runFolder ?? ".", "--format", "csv", "--out", "cells.csv"]);
        return LabelledFinding.Caveat(
            FindingCode.Shortlist, FindingTopic.Shown, text, Detail, $"Get all with: {export}");
    }

    private static LabelledFinding DescribeCut(RunSummary summary, HorizonCut horizon)
    {
        var isShown = horizon.CutsScenario
            || summary.Columns.Any(column => summary.TightestFirst.Any(limit => horizon.CutsLimit(column.Cell, limit)));
        return LabelledFinding.Caveat(
            FindingCode.FiguresCutOff, isShown ? FindingTopic.Warning : FindingTopic.Background,
            "Figures with ≥, ≤ or \"so far\" stop at the horizon; losses go on",
            "They cannot be compared with completed figures.", "A longer horizon completes them.");
    }
}
