using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The charts of a report and their shared data, which the page embeds as JSON.</summary>
/// <param name="Cells">The cells that are drawn.</param>
/// <param name="Standings">The labels for a cell that is dominated, on the frontier, recommended or stopped.</param>
/// <param name="Charts">The charts that apply to the run.</param>
public sealed record ChartSet(ChartData Cells, IReadOnlyList<string> Standings, IReadOnlyList<Chart> Charts)
{
    /// <summary>Creates all charts of a report.</summary>
    public static ChartSet Create(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        var cells = ChartData.Create(data);
        Chart?[] charts =
        [
            ParetoChart.Create(data, cells),
            HeatMapChart.Create(data) ?? ResponseChart.Create(data, cells),
            .. FanChart.Create(data),
            .. EffectCharts.Create(data),
            ParallelChart.Create(data, cells),
        ];
        var offFrontierLabel = data.Recommendation is null ? "measured" : "dominated";
        string[] standings = [offFrontierLabel, "frontier", data.ChoiceName, "stopped early"];
        return new ChartSet(cells, standings, [.. charts.OfType<Chart>()]);
    }

    /// <summary>Returns the chart with a given ID, or null.</summary>
    public Chart? Find(string id) => Charts.FirstOrDefault(c => c.Id == id);
}
