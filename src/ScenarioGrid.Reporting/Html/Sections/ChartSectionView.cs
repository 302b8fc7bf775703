using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>A section that consists of charts, or of the reason why the run has none.</summary>
public sealed class ChartSectionView : SectionView<ChartSection, ChartSectionView>
{
    private ChartSectionView(string id, string? menuLabel, string title, IEnumerable<Chart?> charts)
        : base(id, menuLabel)
    {
        Title = title;
        Figures = [.. charts.OfType<Chart>().Select(FigureView.FromChart)];
    }

    public override string Title { get; }

    public override bool HasContent => Figures.Count > 0 || EmptyText is not null;

    public IReadOnlyList<FigureView> Figures { get; }

    /// <summary>The text that is displayed if there is no chart.</summary>
    public string? EmptyText { get; private init; }

    /// <summary>Remarks below the charts.</summary>
    public IEnumerable<string> Notes { get; private init; } = [];

    /// <summary>Returns the chart sections of the report in reading order.</summary>
    internal static IEnumerable<ChartSectionView> CreateAll(ReportData data, ChartSet charts)
    {
        var response = charts.Find("heat") ?? charts.Find("response");
        yield return new("response", "Response", "Response to the settings", [response])
        {
            EmptyText = ExplainMissingResponse(data),
            Notes = ListResponseNotes(data, response)
                .Concat(ListStoppedNote(data, response?.Id == "heat" ? " (hatched)" : "")),
        };

        var fanCharts = charts.Charts.Where(chart => chart.Id.StartsWith("fan-", StringComparison.Ordinal));
        yield return new("over-time", "Time series", "Time series", fanCharts)
        {
            EmptyText = "This run recorded no time series.",
        };

        var omitsObjective = data.Frontier.Effects.Any(effect => effect is null);
        Chart?[] effects = [charts.Find("shares"), charts.Find("levels")];
        yield return new("effects", "Sensitivity", "Sensitivity analysis", effects)
        {
            EmptyText = "Sensitivity analysis needs a swept setting, at least two configurations, and objectives that "
                + "are finite in all of them. It is not available for an adaptive search, which samples unevenly.",
            Notes = ListStoppedNote(data, "").Concat(
                omitsObjective ? ["Objectives that are infinite in some configuration are omitted."] : []),
        };

        yield return new("parallel", menuLabel: null, "All settings and outcomes", [charts.Find("parallel")])
        {
            Notes = ListStoppedNote(data, " (not drawn)"),
        };
    }

    private static IEnumerable<string> ListStoppedNote(ReportData data, string marking)
    {
        if (data.StoppedCount > 0)
        {
            yield return $"{data.StoppedCount} of {data.Cells.Count} configurations clearly failed and stopped early"
                + $"{marking}. Their figures may rest on as few as {Racing.GetFirstPaths(data.Campaign)} paths, which "
                + "understate the tails. Run the campaign with --exhaustive to evaluate them in full.";
        }
    }

    private static string ExplainMissingResponse(ReportData data)
    {
        if (data.Outcome.Grid.SweptAxes.Count == 0)
        {
            return "There is no response chart, because no parameter is swept.";
        }

        return data.Cells.Count < 2
            ? "A response chart needs at least two evaluated configurations."
            : "The response chart of a sampled design needs objectives, and the campaign has none.";
    }

    private static IEnumerable<string> ListResponseNotes(ReportData data, Chart? chart)
    {
        var grid = data.Outcome.Grid;
        if (chart?.Id == "heat" && data.Axes.Count > 2)
        {
            var centre = grid.Nearest(data.Reported!.Index);
            yield return $"Cell {centre} has {data.FormatSettings(grid.Settings(centre))}. "
                + "The heat map varies two settings and keeps the others at these values.";
        }

        if (!grid.IsFullGrid)
        {
            yield return "The design is sampled, so the points also differ in the settings that are not plotted.";
        }
    }
}
