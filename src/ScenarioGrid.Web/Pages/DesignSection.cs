using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>One design in full: its settings, what it comes to, and what other designs would change.</summary>
internal static class DesignSection
{
    public static string Of(ExplorerModel book, EvaluatedCell cell)
    {
        var data = book.Data;
        var html = new Html();
        var where = data.Campaign.StressCases.IsUserDefined ? " in the scenario as written" : "";
        html.Section("design", $"Design {cell.Index}", () =>
        {
            html.Add($"<p>{Standing(data, cell)} {Verdict(data, cell)}</p>");
            html.Add($"<p>See <a href=\"path?cell={cell.Index}\">what happens on a path of it</a>, and");
            html.Add($"<a href=\"map?cell={cell.Index}\">where in the system it loses money</a>.</p>");
            html.Add($"<div class=\"pair\"><div><h3>What is set</h3>");
            Settings(data, cell, html);
            html.Add($"</div><div><h3>What it comes to{where}</h3>");
            Outcomes(book, cell, html);
            html.Add($"</div></div>");
            Named(data, cell, html);
            Steps(book, cell, html);
        });
        return html.ToString();
    }

    /// <summary>What sets it apart: a name, or that the report recommends it.</summary>
    private static Markup Standing(ReportData data, EvaluatedCell cell) =>
        data.Recommendation?.Cell.Index == cell.Index ? PageSections.Standing(data, cell.Index)
        : cell.Name is { } name ? PageSections.Badge(name, "plain") : new Markup("");

    private static Markup Verdict(ReportData data, EvaluatedCell cell) => data.Campaign.Limits.Count == 0
        ? new Markup("") : new Markup(PageSections.Badge(cell.Verdict).Text + Html.Encode(Worlds(data, cell)));

    /// <summary>"Holds in 3 of 5 worse worlds; breaks first with ...".</summary>
    private static string Worlds(ReportData data, EvaluatedCell cell) => cell.StressCases.Count == 0 ? ""
        : $" It passes {RecommendationText.DescribePassedCases(cell)}"
            + (cell.StressCases.FirstOrDefault(w => w.Fails) is { } first
                ? $", and breaks first with {ExecutiveSummary.World(data, first.Name)}." : ".");

    private static void Settings(ReportData data, EvaluatedCell cell, Html html)
    {
        var today = data.Campaign.Current is { } current && current != cell.Index ? data.Cell(current) : null;
        if (data.Axes.Count == 0)
        {
            html.Add($"<p>As written: nothing is varied.</p>");
            return;
        }

        string[] head = ["setting", "value", .. today is null ? [] : new[] { "today" }];
        html.Table(head, data.Axes.Select((axis, a) => new Row(
        [
            Prose.Capitalise(DesignNumbers.Words(axis)), Bold(data.Label(a, cell.Settings[a])),
            .. today is null ? [] : new object[]
            {
                today.Settings[a] == cell.Settings[a] ? "the same" : data.Label(a, today.Settings[a]),
            },
        ])));
    }

    private static void Outcomes(ExplorerModel book, EvaluatedCell cell, Html html)
    {
        var data = book.Data;
        var campaign = book.Data.Campaign;
        var judged = book.Judged(cell.Index);
        var rows = campaign.Objectives.Select((o, i) => Outcome(data, o.Measure, o.Statistic, judged[i],
            $"goal: {(o.Maximise ? "high" : "low")}")).ToList();
        rows.AddRange(campaign.Limits.Select((t, i) => Outcome(
            data, t.Measure, t.Statistic, judged[campaign.Objectives.Count + i],
            new Markup(Html.Encode(
                    $"{t.Sign} {DisplayUnit.Text(t.Limit, campaign.GetUnit(t.Measure, t.Statistic))} ")
                + PageSections.Badge(cell.Limits[i].Verdict).Text))));
        html.Table(["measure", "value", "goal or limit"], rows);
    }

    private static Row Outcome(ReportData data, int measure, string statistic, Estimate estimate, object rule)
    {
        var unit = data.Campaign.GetUnit(measure, statistic);
        var interval = Html.Encode(ReportData.Interval(estimate, unit));
        return new Row(
        [
            Prose.Capitalise(MeasureLabels.Get(data.Campaign, measure, statistic)),
            new Markup($"{Bold(DisplayUnit.Text(estimate.Value, unit)).Text}<small>{interval}</small>"), rule,
        ]);
    }

    /// <summary>What taking this design would change for who has one of those with a name.</summary>
    private static void Named(ReportData data, EvaluatedCell cell, Html html)
    {
        var others = data.Named.Concat(data.Recommendation is { } choice ? [choice.Cell] : [])
            .DistinctBy(c => c.Index).Where(c => c.Index != cell.Index).ToList();
        if (others.Count == 0)
        {
            return;
        }

        html.Add($"<h3>What this design changes</h3>");
        if (data.Campaign.StressCases.IsUserDefined)
        {
            html.Add($"<p class=\"note\">Goals here and below are the mean over the scenario as written and the other");
            html.Add($"worlds, as in the report.</p>");
        }

        html.Cards(["against", "it sets", .. data.ObjectiveWords], others.Select(other => new Row(
        [
            Link(data.Campaign.GetCellName(other.Index) ?? data.ChoiceName, other.Index),
            ExecutiveSummary.Differences(data, cell, other), .. Changes(data, other, cell),
        ])));
    }

    private static void Steps(ExplorerModel book, EvaluatedCell cell, Html html)
    {
        var data = book.Data;
        var near = book.Neighbours(cell).ToList();
        html.Add($"<h3>One step away</h3>");
        if (near.Count == 0)
        {
            html.Add($"<p class=\"note\">No other design differs in one setting only.</p>");
            return;
        }

        string[] limits = data.Campaign.Limits.Count == 0 ? [] : ["limits"];
        html.Cards(["design", "sets", .. data.ObjectiveWords, .. limits], near.Select(other => new Row(
        [
            Link($"{other.Index}", other.Index), ExecutiveSummary.Differences(data, other, cell),
            .. Changes(data, cell, other), .. limits.Select(_ => (object)PageSections.Badge(other.Verdict)),
        ])));
    }

    private static IEnumerable<object> Changes(ReportData data, EvaluatedCell from, EvaluatedCell to) =>
        data.Against(from, to).Changes.Select((c, i) => (object)ChoiceSections.Changed(data, to.Means[i], c, i));

    private static Markup Bold(string text) => new($"<b>{Html.Encode(text)}</b>");

    private static Markup Link(string text, long design) => new(FormattableString.Invariant(
        $"<a href=\"?design={design}\" data-design=\"{design}\">{Html.Encode(text)}</a>"));
}
