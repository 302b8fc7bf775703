using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The one chart of the decision memo. Its form depends on the campaign.</summary>
internal static class DecisionChart
{
    /// <summary>Lays out the chart of a run.</summary>
    public static Picture Create(ReportData data)
    {
        if (data.Reported is null || data.Campaign.Measures.Count == 0)
        {
            return new Picture("No configuration has a result.");
        }

        var context = new ChartContext(data);
        var sweptCount = context.AreMarkedCellsInSlice ? data.Outcome.Grid.SweptAxes.Count : 0;
        if (sweptCount == 2 && data.Outcome.Grid.Design == Design.Grid)
        {
            return GridChart.Create(context);
        }

        if (sweptCount == 1)
        {
            return SettingChart.Create(context);
        }

        return data.Campaign.Costs.Count > 0
            ? CostChart.Create(context)
            : StressCaseChart.Create(new ChartContext(data, prefersLimit: true));
    }

    /// <summary>Returns the result of drawing, or the reason why it failed.</summary>
    /// <remarks>The chart only illustrates the tables, so a fault in it must not cost a run its reports.</remarks>
    public static (T? Result, string? Error) TryDraw<T>(Func<T> draw)
        where T : class
    {
        try
        {
            return (draw(), null);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            return (null, $"The chart could not be drawn: {e.GetBaseException().Message}");
        }
    }
}
