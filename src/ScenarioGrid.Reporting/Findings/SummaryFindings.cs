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
        var findings = data.Assessment.Findings.Select(new FindingTemplates(data, summary).Fill).ToList();
        List<CheckState> checks = [];
        var cell = ProposalSummary.GetComparedCells(data) is [.., var last] ? last : null;
        if (cell is not null && summary.Reported is { } reported)
        {
            findings.AddRange(new DecisionCaveats(data, summary, cell, reported.Configuration).List());
            findings.AddRange(new RiskCaveats(data, cell).List());
            findings.AddRange(new ScopeCaveats(data, cell).List());
            findings.AddRange(reader.Horizon.Exists ? [DescribeCut(summary, reader.Horizon)] : []);
            var hasRoutes = data.GetExposure(cell).Routes.Count > 0;
            checks.AddRange(CheckState.List(data.Outcome, cell.WithoutInherited ?? cell, hasRoutes));
        }

        findings.AddRange(RuleCaveats.List(data, cell));
        findings.AddRange(data.IsShortlist ? [DescribeShortlist(summary, data.RunFolder)] : []);
        var differs = TimeStepText.HasDifference(data.Campaign, data.Assessment);
        checks = checks.ConvertAll(state => state with { HasWarning = differs && state.Check == PassCheck.TimeStep });
        return summary with
        {
            Checks = summary.Limits.Count > 0 ? checks : [],
            Findings = [.. findings.OrderBy(finding => finding.Topic).ThenByDescending(RiskCaveats.GetAmount)],
        };
    }

    private static LabelledFinding DescribeShortlist(RunSummary summary, string? runFolder)
    {
        var counts = summary.Counts;
        var text = FormattableString.Invariant(
            $"The {counts.Done - counts.Omitted:N0} most relevant of {counts.Done:N0} configurations");
        const string Detail = "The choice, the tables and the charts use these. The counts cover all configurations.";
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
