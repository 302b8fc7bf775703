using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The chart of the share of the whole grid that meets the limits, along each setting.</summary>
internal static class GridChart
{
    /// <summary>Creates the chart, or returns null unless the verdict differs within the grid.</summary>
    public static Chart? Create(RunSummary summary)
    {
        if (summary.Grid is not { Region: { Ranges.Count: > 0 } region } grid)
        {
            return null;
        }

        var verb = region.IsBreaching ? "breach a limit" : "meet the limits";
        var plots = grid.Settings.Zip(summary.Parameters).Where(pair => !pair.Second.Axis.HasOneValue)
            .OrderByDescending(pair => pair.First.Share)
            .Select(pair => CreatePlot(pair.First, pair.Second, verb));
        var scope = grid.Done < grid.Cells ? $"{grid.Done:N0} of {grid.Cells:N0}" : $"all {grid.Cells:N0}";
        var caption = $"Over {scope} configurations, before the checks. A flat line means no effect by itself.";
        return new Chart("grid", $"How many {verb}?", caption, [.. plots]);
    }

    private static CartesianPlot CreatePlot(SettingEffect effect, VariedParameter parameter, string verb)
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

        ChartPoint[] points = [.. effect.Levels.Select(CreatePoint)];

        // Where labels would collide, the chart keeps the earlier one.
        var ticks = new[] { 0, points.Length - 1 }.Union(Enumerable.Range(0, points.Length))
            .Select(level => new AxisMark(points[level].X, parameter.Format(effect.Levels[level].Value)));
        var x = new ChartAxis(parameter.Label) { Ticks = [.. ticks], Min = -0.12, Max = 1.12 };
        var series = new ChartSeries("Configurations", SeriesStyle.ConnectedPoints, ChartColour.Accent, points);
        return new CartesianPlot(x, ChartAxis.Create("Configurations", Fraction.Info, [1]), [series])
        {
            Name = parameter.Label,
        };
    }
}
