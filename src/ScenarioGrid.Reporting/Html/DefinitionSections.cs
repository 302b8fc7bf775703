using System.Globalization;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>What every number means, what was assumed, and where the numbers come from.</summary>
internal static class DefinitionSections
{
    public static void Definitions(ReportData data, ChartSet charts, Html html) =>
        html.Section("definitions", "Definitions", () =>
        {
            html.Add($"<p class=\"note\">A measure is one number per path;");
            html.Add($"a statistic makes one number of all paths.</p>");
            html.Table(["statistic", "in words", "definition"], data.Campaign.Statistics.Select(StatisticCatalog.Find)
                .OfType<Statistic>()
                .Select(s => new Row([PageSections.Code(s.Name), s.GetLabel("\u2026"), s.Definition])));
            html.Add($"<h4>Measures</h4>");
            html.Table(["in words", "measure", "unit", "over time", "meaning"], data.Campaign.Measures.Select((m, i) =>
                new Row(
                [
                    m.Port.DisplayName, PageSections.Code(m.Name), UnitName(m.Port.Unit), OverTime(m.Port),
                    m.IsSum ? $"{FormatSum(data.Campaign, m)}, path by path." : XmlDocs.Summary(m.Port),
                ], FormattableString.Invariant($" id=\"measure-{i}\""))));
        });

    public static void Assumptions(ReportData data, ChartSet charts, Html html) =>
        html.Section("assumptions", "Assumptions and limits", () =>
        {
            var campaign = data.Campaign;
            var tick = DisplayUnit.Text(campaign.TickSeconds, Second.Info);
            string[] limits =
            [
                $"{campaign.PathsText} paths per cell, "
                    + string.Create(CultureInfo.InvariantCulture, $"{campaign.Ticks:N0} ticks of {tick}. ")
                    + "What happens inside a tick is not resolved.",
                "Every cell sees the same random numbers, so differences between cells are paired and more exact than"
                    + " their intervals suggest.",
                "Intervals are 95 %, two-sided, for sampling error only: they do not cover an error of the model.",
                "An instance sees this tick's outputs of earlier stages and last tick's outputs of its own and later"
                    + " stages.",
                data.Cells.Count <= Frontier.MaxMembershipCells
                    ? "Probability of being on the frontier: share of draws of all estimates from their standard errors"
                        + " in which no cell dominates."
                    : string.Create(CultureInfo.InvariantCulture, $"Above {Frontier.MaxMembershipCells:N0}")
                        + " cells no probability of being on the frontier is drawn: a cell is on it (100 %) or not"
                        + " (0 %).",
                data.Campaign.Sweep.Design == Design.Saltelli
                    ? "Effects are estimated from pairs of cells that differ in one setting alone, with their"
                        + " interactions and 95 % intervals."
                    : !data.Outcome.Grid.IsFullGrid
                    ? "The design is sampled: effects are estimated from bins, and interactions are not separated."
                    : data.Frontier.Failed.Any(f => f.Cell < data.Outcome.Grid.SweptCount)
                    ? "Some cells of the grid failed: effects are estimated from its levels, and interactions are not"
                        + " separated."
                    : "Effects divide the variance over the cells of the full grid exactly, each cell with equal"
                        + " weight. They speak of the swept ranges only.",
            ];
            html.Add($"<ul>");
            foreach (var limit in limits)
            {
                html.Add($"<li>{limit}</li>");
            }

            html.Add($"</ul><h4>Models</h4>");
            var kinds = campaign.Instances.Select(i => i.Kind).Concat(campaign.Shocks.Select(s => s.Kind));
            foreach (var kind in kinds.DistinctBy(k => k.Name))
            {
                Model(kind, html);
            }
        });

    public static void Provenance(ReportData data, ChartSet charts, Html html) =>
        html.Section("provenance", "Provenance", () =>
        {
            var run = data.Outcome.Provenance;
            html.Add($"<dl class=\"facts-list\">");
            (string Name, object Value)[] facts =
            [
                ("run", run.Run), ("engine", $"ScenarioGrid {run.Engine}"), ("seed", data.Campaign.Seed),
                ("input hash", PageSections.Code(run.InputHash)), ("result hash", PageSections.Code(run.ResultHash)),
                ("machine", run.Machine), ("paths per cell", HtmlReport.Grouped(data.Campaign.Paths)),
                ("cells", HtmlReport.Grouped(data.Outcome.Grid.Count)),
                ("results", HtmlReport.Grouped(data.Outcome.Results.Count)),
                ("failed", data.Frontier.Failed.Count),
            ];
            foreach (var (name, value) in facts)
            {
                html.Add($"<dt>{name}</dt><dd>{value}</dd>");
            }

            html.Add($"</dl><p class=\"note\">The same input hash, seed and engine give the same result hash");
            html.Add($"on any machine and any number of silos.</p>");
            html.Add($"<details><summary>Campaign file as run</summary><pre>{data.Campaign.Text}</pre></details>");
        });

    private static void Model(ComponentKind kind, Html html)
    {
        html.Add($"<details><summary>{kind.Name}</summary><p>{XmlDocs.Summary(kind.Type)}</p>");
        PageSections.Prose(XmlDocs.Remarks(kind), html);
        html.Add($"</details>");
    }

    /// <summary>The symbol, or the name of a unit without one: "fraction".</summary>
    private static string UnitName(UnitInfo unit) =>
        unit.Symbol.Length > 0 ? unit.Symbol : unit.Name[(unit.Name.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    private static string OverTime(PortInfo port) =>
        (port.CanBeUndefined ? "where it happened, " : "") + port.Aggregation switch
    {
        Aggregation.Final => "value at the end",
        Aggregation.Mean => $"mean over {port.MeanOver ?? "time"}",
        Aggregation.Max => "largest of any tick",
        Aggregation.Min => "smallest of any tick",
        Aggregation.Total => "sum over the ticks",
        _ => "",
    };

    /// <summary>Returns the definition of a sum, such as "vaults.badDebt + 2 bridge.stolen".</summary>
    private static string FormatSum(Campaign campaign, MeasureSpec sum)
    {
        var measures = sum.Terms.Zip(sum.Factors, (term, factor) => FormatTerm(factor, campaign.Measures[term].Name));
        var parameters = sum.PricedParameters.Select(priced =>
        {
            var instance = campaign.Instances[priced.Instance];
            return FormatTerm(priced.Price, $"{instance.Name}.{instance.Kind.Parameters[priced.Parameter].Name}");
        });
        return string.Join(" + ", measures.Concat(parameters));
    }

    private static string FormatTerm(double factor, string name) =>
        factor == 1 ? name : FormattableString.Invariant($"{factor:G6} {name}");
}
