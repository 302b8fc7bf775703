using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>Parallel coordinates, with a line through the parameters and figures of each configuration.</summary>
internal static class ParallelChart
{
    private const int MaxLevels = 12;
    private const int MaxMetrics = 6;

    public static Chart Create(PlottedSweep sweep)
    {
        var sample = sweep.GetSample();
        var parameters = sweep.Summary.Parameters.Select((parameter, axis) => CreateColumn(parameter, axis, sample));
        var figures = sweep.Metrics.Take(MaxMetrics)
            .Select(m => new Column(m.CreateAxis(sample), c => m.Read(c).Value));
        Column[] columns = [.. parameters, .. figures];
        var lines = sample.Select(c => new ParallelLine(
            [.. columns.Select(column => column.Place(c))], PlottedSweep.GetColour(c), c == sweep.Reported,
            sweep.Describe(c)));
        var legend = sweep.Limits.Count > 0 ? "Red lines fail, and the thick one" : "The thick line";
        var caption = $"{sweep.DescribeSample(sample.Count)}. {legend} is reported. "
            + "With a mouse, drag along an axis to filter.";
        caption += PlottedSweep.ExplainChecks(sample, sweep.Metrics.Take(MaxMetrics));
        var plot = new ParallelPlot([.. columns.Select(column => column.Axis)], [.. lines]);
        return new Chart("parallel", "Parameters and results together", caption, [plot]);
    }

    private static Column CreateColumn(VariedParameter parameter, int axis, List<ConfigurationSummary> sample)
    {
        double[] levels = [.. sample.Select(c => c.Settings[axis]).Distinct().Order()];
        if (levels.Length > MaxLevels && parameter.Axis.Unit is { } unit)
        {
            var numbers = ChartAxis.Create(parameter.Label, unit, levels) with { Scale = ChartScale.Fitted };
            return new Column(numbers, c => c.Settings[axis]);
        }

        var categories = new ChartAxis(parameter.Label) { Categories = [.. levels.Select(parameter.Format)] };
        return new Column(categories, c => Array.IndexOf(levels, c.Settings[axis]));
    }

    private sealed record Column(ChartAxis Axis, Func<ConfigurationSummary, double> Place);
}
