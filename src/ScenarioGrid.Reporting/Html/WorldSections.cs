using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>Which world breaks each design first.</summary>
internal static class WorldSections
{
    private const int DesignsMax = 12;
    private const int WorldsMax = 10;

    public static void Worlds(ReportData data, ChartSet charts, Html html)
    {
        var tried = data.Cells.Where(c => c.StressCases.Count > 0).ToList();
        if (tried.Count == 0)
        {
            return;
        }

        html.Section("worlds", data.Campaign.StressCases.IsUserDefined ? "Other worlds" : "Worse worlds", () =>
        {
            html.Add($"<p class=\"note\">Every design that does not fail as written is also tried in these.");
            var held = data.Campaign.StressCases.IsUserDefined ? "keeps every limit" : "was not seen to break a limit";
            html.Add($"\u2713 {held} there, ? may break one, \u2717 does not keep one, \u2013 was not tried.");
            if (!data.Campaign.StressCases.IsUserDefined)
            {
                html.Add(
                    $"Each is tried on {data.Campaign.StressCases.GetPathCount(data.Campaign.Paths)} paths only, so \u2713");
                html.Add($"is no proof; and nothing is tried that the scenario does not hold already.");
                html.Add($"Shocks are a fifth more severe there, and everything else is half worse; where all of it");
                html.Add($"is a fifth worse, shocks are a tenth more severe.");
            }

            html.Add($"</p>");
            var all = data.Campaign.StressCases.All.Select(w => w.Name)
                .Where(n => tried.Exists(c => c.StressCases.Any(w => w.Name == n))).ToList();
            var worlds = all.Count <= WorldsMax ? all : [.. all.Index()
                .OrderByDescending(n => tried.Count(c => c.StressCases.Any(w => w.Name == n.Item && w.Fails)))
                .Take(WorldsMax).OrderBy(n => n.Index).Select(n => n.Item)];
            Table(data, worlds, Designs(data, tried), html);
            if (tried.Count > DesignsMax)
            {
                html.Add($"<p class=\"note\">Showing {DesignsMax} of {tried.Count} designs, the choice first.</p>");
            }

            if (all.Count > WorldsMax)
            {
                html.Add($"<p class=\"note\">Showing {WorldsMax} of {all.Count} worlds, those that break most.</p>");
            }
        });
    }

    /// <summary>The choice, its runners-up, today and packages, then those that hold in most worlds.</summary>
    private static IEnumerable<EvaluatedCell> Designs(ReportData data, List<EvaluatedCell> tried) =>
        (data.Recommendation is { } choice ? choice.RunnersUp.Select(r => r.Cell).Prepend(choice.Cell) : [])
            .Concat(data.Named)
            .Concat(
                tried.OrderByDescending(c => c.Passes).ThenByDescending(c => c.PassedCaseCount).ThenBy(c => c.Index))
            .Where(c => c.StressCases.Count > 0).DistinctBy(c => c.Index).Take(DesignsMax);

    private static void Table(ReportData data, List<string> worlds, IEnumerable<EvaluatedCell> designs, Html html)
    {
        var settings = data.Axes.Select(a => DisplayNames.FromIdentifier(a.Field)).ToArray();
        html.Add($"<div class=\"table-box\"><table class=\"worlds\"><thead><tr>");
        html.Add($"<th scope=\"col\">{(settings.Length == 0 ? "design" : string.Join(", ", settings))}</th>");
        foreach (var world in worlds)
        {
            html.Add($"<th scope=\"col\" class=\"sign\"><span>{ExecutiveSummary.World(data, world)}</span></th>");
        }

        html.Add($"</tr></thead><tbody>");
        foreach (var cell in designs)
        {
            var first = cell.StressCases.FirstOrDefault(w => w.Fails);
            var mark = (data.Recommendation?.Cell.Index == cell.Index ? "\u25c6 " : "")
                + (data.Campaign.GetCellName(cell.Index) is { } name ? $"{name}: " : "");
            var design = data.Axes.Count == 0
                ? "as written" : string.Join(", ", cell.Settings.Select((s, i) => data.Label(i, s)));
            var holds = cell.StressCases.Any(w => w.IsInconclusive) ? "may break in some" : "broke in none";
            var breaks = first is null ? holds : $"breaks first with {ExecutiveSummary.World(data, first.Name)}";
            html.Add($"<tr{new Markup(PageSections.CellRow(cell.Index))}>");
            html.Add($"<td>{mark}{design}<small>{breaks}</small></td>");
            foreach (var world in worlds)
            {
                var (kind, sign, words) = cell.StressCases.FirstOrDefault(w => w.Name == world) switch
                {
                    { IsInconclusive: true } => ("untried", "?", "may break: more paths would tell"),
                    { IsAccepted: true } => ("holds", "\u2713", "holds"),
                    { } => ("breaks", "\u2717", "breaks"),
                    _ => ("untried", "\u2013", "not tried"),
                };
                html.Add($"<td class=\"sign {kind}\" title=\"{words}: {world}\">{sign}</td>");
            }

            html.Add($"</tr>");
        }

        html.Add($"</tbody></table></div>");
    }
}
