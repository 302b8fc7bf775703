using ScenarioGrid.Reporting.Charts;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>The text around a chart. The script draws the chart itself from the data embedded in the page.</summary>
public sealed record FigureView(string Id, string Title, string Description, IReadOnlyList<string> Notes)
{
    /// <summary>Returns the figure of a chart.</summary>
    public static FigureView FromChart(Chart chart) => new(chart.Id, chart.Title, chart.About, chart.Notes);

    /// <summary>Returns the figure of the chart with the given id, or null if the run has no such chart.</summary>
    public static FigureView? Find(ChartSet charts, string id) =>
        charts.Find(id) is { } chart ? FromChart(chart) : null;
}
