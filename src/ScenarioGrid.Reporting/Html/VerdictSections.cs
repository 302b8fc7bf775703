using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>Did it pass, what is recommended, and each threshold.</summary>
internal static class VerdictSections
{
    public static void Verdict(ReportData data, ChartSet charts, Html html)
    {
        var kind = data.Assessment.Status switch { RunStatus.Pass => " pass", RunStatus.Fail => " fail", _ => "" };
        html.Add($"<section id=\"verdict\" class=\"verdict{kind}\">");
        html.Add($"<h2>{VerdictText.Line(data)}</h2>");
        foreach (var sentence in ExecutiveSummary.Of(data))
        {
            html.Add($"<p>{sentence}</p>");
        }

        if (data.Recommendation is { } choice)
        {
            html.Add($"<div class=\"tiles\">");
            foreach (var (objective, i) in data.Campaign.Objectives.Select((o, i) => (o, i)))
            {
                var estimate = choice.Cell.Means[i]; // what the sentences above speak of
                var unit = data.Campaign.GetUnit(objective.Measure, objective.Statistic);
                html.Add($"<div class=\"tile\"><span>{objective.Axis}</span>");
                html.Add($"<b>{QuantityFormatter.Text(estimate.Value, unit)}</b>");
                html.Add($"<span>{PageSections.Measure(data, objective.Measure, objective.Statistic)}</span>");
                var worlds = data.Campaign.StressCases.IsUserDefined ? "over all worlds, " : "";
                html.Add($"<span>{worlds}95 %: {ReportData.Interval(estimate, unit)}</span></div>");
            }

            html.Add($"</div>");
        }

        if (charts.Find("verdicts") is { } chart)
        {
            PageSections.Figure(chart, html);
        }

        if (data.Frontier.Failed.Count > 0)
        {
            var failed = data.Frontier.Failed.Count;
            var all = data.Outcome.Results.Count;
            html.Add($"<p>\u2717 {failed} of {all} cells failed and are left out:");
            html.Add($"<a href=\"#worst\">see why</a>.</p>");
        }

        html.Add($"</section>");
    }

    public static void Thresholds(ReportData data, ChartSet charts, Html html)
    {
        if (data.Judged is null || data.Campaign.Limits.Count == 0)
        {
            return;
        }

        html.Section("thresholds", "Thresholds", () =>
        {
            html.Add($"<p class=\"note\">These figures are for the base case, not for stress cases.");
            html.Add($"A threshold passes only when its whole 95 % confidence interval is on the right side.</p>");
            foreach (var cell in data.CellsWithLimitTables)
            {
                WriteLimitTable(data, cell, html);
            }

            var limits = data.CellsWithLimitTables.SelectMany(cell => cell.Limits);
            if (limits.Any(limit => limit.Verdict == Engine.Statistics.Verdict.Undecided))
            {
                html.Add($"<p class=\"note\">Undecided means that the interval contains the limit, so that");
                html.Add($"more paths would decide it, or that there is no data.</p>");
            }
        });
    }

    private static void WriteLimitTable(ReportData data, EvaluatedCell cell, Html html)
    {
        html.Add($"<p class=\"note\">In {cell.Title}: {data.Settings(cell.Settings)}.</p>");
        var rows = VerdictText.Thresholds(data, cell).Zip(data.Campaign.Limits, (line, limit) =>
        {
            var name = new Markup(PageSections.Measure(data, limit.Measure, limit.Statistic).Text
                + $"<small>{PageSections.Code(line.Text).Text}</small>");
            var passing = $"{line.Passing} of {data.Cells.Count}";
            return new Row([name, line.Value, line.Interval, PageSections.Badge(line.Verdict), passing]);
        });
        html.Table(
            ["threshold", "value", "95 % confidence interval", "verdict", "cells that pass as written"], rows, 1, 2, 4);
    }
}
