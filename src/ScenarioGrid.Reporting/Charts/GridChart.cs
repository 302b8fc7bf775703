using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The chart of the share of the whole grid that meets the limits, along each setting.</summary>
internal static class GridChart
{
    private const int MaxSettings = 6;

    /// <summary>Creates the chart, or returns null unless the verdict differs within the grid.</summary>
    public static Chart? Create(RunSummary summary)
    {
        if (summary.Grid is not { Region: { Ranges.Count: > 0 } region } grid)
        {
            return null;
        }

        var verb = region.Verdict == Verdict.Fail ? "breach a limit" : "meet the limits";
        var shown = grid.Settings.Zip(summary.Parameters).OrderByDescending(pair => pair.First.Share).Take(MaxSettings);
        var series = shown.Select((pair, index) => CreateSeries(pair.First, pair.Second, index, verb));
        var x = new ChartAxis("Value of each setting")
        {
            Ticks = [new(0, "lowest"), new(1, "highest")], Min = -0.03, Max = 1.03,
        };
        var y = ChartAxis.Create($"Share that {verb}", Fraction.Info, [1]);
        var scope = grid.Done < grid.Cells ? $"{grid.Done:N0} of {grid.Cells:N0}" : $"all {grid.Cells:N0}";
        var caption = $"Over {scope} configurations, before the checks. A flat line means no effect by itself.";
        var plot = new CartesianPlot(x, y, [.. series]) { HasLegend = true };
        return new Chart("grid", "Which settings decide?", caption, [plot]);
    }

    private static ChartSeries CreateSeries(SettingEffect effect, VariedParameter parameter, int index, string verb)
    {
        ChartPoint CreatePoint(LevelShare level, int position) =>
            new(position / Math.Max(effect.Levels.Count - 1.0, 1), level.Share)
            {
                Tooltip =
                [
                    $"{parameter.Label} {parameter.Quote(level.Value)}",
                    FormattableString.Invariant($"{100 * level.Share:0.#}% {verb}"),
                ],
            };

        return new(
            parameter.Label, SeriesStyle.ConnectedPoints, ChartSeries.GetColour(index),
            [.. effect.Levels.Select(CreatePoint)]);
    }
}
