using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>Two runs side by side: what each recommends, what that comes to, and what their campaigns say
/// differently.</summary>
public static class ComparePage
{
    private const string Title = "Compare two runs";

    /// <summary>The page where there is nothing to compare, with the way back.</summary>
    /// <param name="why">One sentence.</param>
    public static string Nothing(string why) => PageFrame.Begin(Title, "/compare", "", null)
        .Add($"<header><h1>{Title}</h1></header><main><section><p>{why}</p>")
        .Add($"<p><a href=\"/\">Back to all campaigns</a></p></section></main>").End();

    /// <summary>The page.</summary>
    /// <param name="a">The run that is known.</param>
    /// <param name="b">The other one.</param>
    public static string Of(ComparedRun a, ComparedRun b)
    {
        ArgumentNullException.ThrowIfNull(a);
        ArgumentNullException.ThrowIfNull(b);
        var html = PageFrame.Begin(Title, "/compare", "", null);
        var swap = $"/compare?a={Uri.EscapeDataString(b.Run)}&b={Uri.EscapeDataString(a.Run)}";
        html.Add($"<header><h1>{Title}</h1><a href=\"{swap}\">Swap</a></header><main><div class=\"pair\">");
        foreach (var run in new[] { a, b })
        {
            html.Add($"<section><h2><a href=\"/runs/{Uri.EscapeDataString(run.Run)}\">{run.Run}</a></h2>");
            html.Add($"<p>{run.Sentence}</p></section>");
        }

        html.Add($"</div>");
        if (a.Cell is not null && b.Cell is not null)
        {
            html.Section("settings", "What each recommends", () => Settings(a, b, html));
            html.Section("outcomes", "What that comes to", () => Outcomes(a, b, html));
        }

        html.Section("campaigns", "What the campaigns say differently", () => Campaigns(a, b, html));
        return html.Add($"</main>").End();
    }

    private static void Settings(ComparedRun a, ComparedRun b, Html html)
    {
        var names = a.Campaign.Sweep.Axes.Concat(b.Campaign.Sweep.Axes).DistinctBy(x => x.Name).ToList();
        if (names.Count == 0)
        {
            html.Add($"<p>Neither varies anything: both take the settings as written.</p>");
            return;
        }

        html.Cards(["setting", a.Run, b.Run], names.Select(axis => new Row(
        [
            Prose.Capitalise(DesignNumbers.Words(axis)), Value(a, axis), Value(b, axis),
        ])));
    }

    /// <summary>A setting in the recommended cell, written alike whether the run varies it or not.</summary>
    private static string Value(ComparedRun run, Axis axis)
    {
        var cell = run.Cell!;
        if (cell.Grid.Axes.Index().FirstOrDefault(x => x.Item.Name == axis.Name) is { Item: { } own } varied)
        {
            return ExecutiveSummary.Value(own, cell.Grid.Settings(cell.Result.Cell)[varied.Index]);
        }

        var instance = run.Campaign.Instances.FirstOrDefault(i => i.Name == axis.Owner);
        var place = instance?.Kind.Parameters.Index().Where(p => p.Item.Name == axis.Field)
            .Select(p => p.Index).DefaultIfEmpty(-1).First() ?? -1;
        return place >= 0 && axis is { Target: AxisTarget.Instance, Unit: not null }
            ? ExecutiveSummary.Value(axis, instance!.Values[place])
            : SettingsText.Format(cell).GetValueOrDefault(axis.Name, "has none");
    }

    private static void Outcomes(ComparedRun a, ComparedRun b, Html html)
    {
        var comparison = CellComparison.Of(a.Cell!, b.Cell!, []);
        if (comparison.Measures.Count == 0)
        {
            html.Add($"<p>No goal or limit of one run is measured in the other.</p>");
            return;
        }

        html.Add($"<p class=\"note\">Goals and limits of either run that both measure, each with its 95 % confidence");
        html.Add($"interval. Better and worse are said of {b.Run}.</p>");
        html.Cards(["measure", a.Run, b.Run, "difference"], comparison.Measures.Select(m => new Row(
        [
            Prose.Capitalise(m.Words), Outcome(a, m, m.From), Outcome(b, m, m.To), Difference(m),
        ])));
    }

    private static Markup Outcome(ComparedRun run, ComparedMeasure measure, Estimate estimate)
    {
        var limits = run.Campaign.Limits.Index().Where(t => t.Item.Statistic == measure.Statistic
            && run.Campaign.Measures[t.Item.Measure].Name == measure.Measure).Select(t =>
                $"<small>limit {Html.Encode($"{t.Item.Sign} {DisplayUnit.Text(t.Item.Limit, measure.Unit)}")} "
                + $"{PageSections.Badge(run.Choice!.Limits[t.Index].Verdict).Text}</small>");
        return new Markup($"<b>{Html.Encode(DisplayUnit.Text(estimate.Value, measure.Unit))}</b>"
            + $"<small>{Html.Encode(ReportData.Interval(estimate, measure.Unit))}</small>{string.Concat(limits)}");
    }

    private static Markup Difference(ComparedMeasure measure)
    {
        var kind = measure.ChangeText is "better" or "worse" ? measure.ChangeText : "same";
        return new Markup($"{Html.Encode(measure.DifferenceText)} <span class=\"{kind}\">{measure.ChangeText}</span>"
            + $"<small>{Html.Encode(measure.IntervalText)}</small>");
    }

    private static void Campaigns(ComparedRun a, ComparedRun b, Html html)
    {
        var differences = CampaignComparison.Of(a.Campaign, b.Campaign);
        if (differences.Count == 0)
        {
            html.Add($"<p>Nothing: both set, vary and limit the same.</p>");
            return;
        }

        html.Cards(["parameter", a.Run, b.Run], differences.Select(d => new Row(
            [Html.Breakable(d.Name), d.From ?? "not there", d.To ?? "not there"])));
    }
}
