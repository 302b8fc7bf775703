using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>The efficient cells, the one to choose, and what the others would change.</summary>
public static class ChoiceSections
{
    /// <summary>Frontier cells listed below the chart.</summary>
    private const int RowsMax = 100;

    public static void Frontier(ReportData data, ChartSet charts, Html html) =>
        html.Section("frontier", "Efficient settings", () =>
        {
            if (data.Recommendation is null)
            {
                html.Add($"<p>Without objectives and measured cells there is no frontier.</p>");
                return;
            }

            var count = data.Frontier.IsOnFrontier.Count(f => f);
            html.Add($"<p>{count} of {data.Cells.Count} measured cells {(count == 1 ? "is" : "are")} on the frontier:");
            html.Add($"no other cell, passing or not, is better beyond noise on one objective and no worse on the");
            html.Add($"rest.</p>");
            if (charts.Find("pareto") is { } chart)
            {
                PageSections.Figure(chart, html);
            }
            else
            {
                html.Add($"<p class=\"note\">A frontier chart needs at least two cells and two objectives.</p>");
            }

            var cells = data.Cells
                .Where(c => data.IsOnFrontier(c.Index) || c.Index == data.Recommendation.Cell.Index
                    || data.Named.Contains(c))
                .OrderByDescending(c => c.Index == data.Recommendation.Cell.Index)
                .ThenByDescending(data.Named.Contains)
                .ThenByDescending(c => data.Membership(c.Index)).ThenBy(c => c.Index).ToList();
            var named = data.Named.Count == 0 ? "" : $", with {data.NamedWords}";
            html.Add($"<h4>Frontier cells and the choice{named}</h4>");
            CellSections.CellTable(data, html, cells.Take(RowsMax), true);
            if (cells.Count > RowsMax)
            {
                html.Add($"<p class=\"note\">Showing {RowsMax} of {cells.Count}, the most probable first;");
                html.Add($"cells.csv has all.</p>");
            }
        });

    public static void Recommendation(ReportData data, ChartSet charts, Html html)
    {
        if (data.Recommendation is not { } choice)
        {
            return;
        }

        var title = choice.Passes ? "Recommended balance, and why" : "Nearest to passing, and why";
        html.Section("recommendation", title, () =>
        {
            html.Add($"<ul>");
            foreach (var reason in data.Reasons)
            {
                html.Add($"<li>{reason}</li>");
            }

            html.Add($"</ul>");
            RunnerUp[] others = [.. data.Others.Concat(choice.RunnersUp).DistinctBy(o => o.Cell.Index)];
            if (others.Length == 0)
            {
                html.Add($"<p class=\"note\">There is no runner-up: no other cell is a candidate.</p>");
                return;
            }

            string[] objectives = [.. data.ObjectiveWords];
            var settings = data.Axes.Select(a => a.Name).ToArray();
            html.Add($"<h4>The choice and what else could be set</h4>");
            html.Table(["cell", "", .. settings, .. objectives],
                others.Select(o => Other(data, o, choice)).Prepend(Chosen(data, choice)),
                [0, .. Enumerable.Range(2 + settings.Length, objectives.Length)]);
            html.Add($"<h4>What another choice would change</h4><ul>");
            foreach (var other in others)
            {
                html.Add($"<li>{data.Describe(other)}</li>");
            }

            html.Add($"</ul>");
        });
    }

    private static Row Chosen(ReportData data, Recommendation choice) => new(
    [
        choice.Cell.Index, PageSections.Standing(data, choice.Cell.Index), .. Settings(data, choice.Cell),
        .. choice.Cell.Means.Select((e, i) => data.ObjectiveText(i, e.Value)),
    ], PageSections.CellRow(choice.Cell.Index, true));

    private static Row Other(ReportData data, RunnerUp other, Recommendation choice) => new(
    [
        other.Cell.Index, PageSections.Badge(data.Campaign.GetCellName(other.Cell.Index)
            ?? $"runner-up {choice.RunnersUp.ToList().FindIndex(r => r.Cell == other.Cell) + 1}", "plain"),
        .. Settings(data, other.Cell),
        .. other.Cell.Means.Select((e, i) => (object)Changed(data, e, other.Changes[i], i)),
    ], PageSections.CellRow(other.Cell.Index, true));

    private static IEnumerable<object> Settings(ReportData data, EvaluatedCell cell) =>
        cell.Settings.Select((v, i) => (object)data.Label(i, v));

    /// <summary>An objective of another cell, and how it differs from the choice.</summary>
    public static Markup Changed(ReportData data, Estimate estimate, ObjectiveChange change, int objective)
    {
        var (kind, words) = change.Change switch
        {
            Change.Better => ("better", $"better by {data.DifferenceText(objective, change.Difference)}"),
            Change.Worse => ("worse", $"worse by {data.DifferenceText(objective, change.Difference)}"),
            _ => ("same", "within noise"),
        };
        var value = Html.Encode(data.ObjectiveText(objective, estimate.Value));
        return new Markup($"{value}<br /><span class=\"{kind}\">{words}</span>");
    }
}
