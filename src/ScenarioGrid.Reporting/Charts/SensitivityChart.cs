using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The chart of the share of each objective's variance that each parameter explains.</summary>
internal static class SensitivityChart
{
    /// <summary>Creates the chart, or returns null if no objective is finite in every configuration.</summary>
    public static Chart? Create(ReportData data)
    {
        var effects = data.Frontier.Effects.Zip(data.ObjectiveLabels)
            .Where(pair => pair.First is { Axes.Count: > 0 }).ToList();
        if (effects.Count == 0)
        {
            return null;
        }

        var method = effects[0].First switch
        {
            { IsExact: true } => "Exact variance decomposition over the swept values.",
            { Axes: [{ Indices: not null }, ..] } => "Sobol indices by Saltelli's method, with 95% intervals.",
            _ => "Estimated from bins, without interactions.",
        };
        var stopped = data.StoppedCount > 0 ? " Configurations that stopped early may understate the tails." : "";
        var plots = effects.Select(pair => CreatePlot(data, pair.First!) with { Name = Prose.Capitalise(pair.Second) });
        return new Chart("sensitivity", "Sensitivity to each parameter", method + stopped, [.. plots]);
    }

    private static CartesianPlot CreatePlot(ReportData data, SensitivityAnalysis effect)
    {
        static ChartPoint CreatePoint(int axis, double share, Estimate? interval) =>
            new(axis, share) { Low = interval?.Low, High = interval?.High };

        var hasIntervals = effect.Axes[0].Indices is not null;
        var style = hasIntervals ? SeriesStyle.Points : SeriesStyle.Bars;
        var alone = effect.Axes.Select((axis, i) => CreatePoint(i, axis.Share, axis.Indices?.First));
        List<ChartSeries> series = [new("Alone", style, ChartColour.Accent, [.. alone])];
        if (effect.IsExact || hasIntervals)
        {
            var total = effect.Axes.Select((axis, i) => CreatePoint(i, axis.TotalShare, axis.Indices?.Total));
            series.Add(new("With interactions", style, ChartColour.Teal, [.. total]));
        }

        var x = new ChartAxis("") { Categories = [.. effect.Axes.Select((_, i) => data.Axes[i].Label)] };
        var y = ChartAxis.Create("Share of variance", Fraction.Info, [1]);
        return new CartesianPlot(x, y, series) { HasLegend = true };
    }
}
