using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>Charts of two measures of which one improves while the other worsens.</summary>
internal sealed class TradeOffCharts(PlottedSweep sweep)
{
    private const int MaxMetrics = 12;
    private const int MaxLabelledPoints = 8;
    private const int MaxSettingLength = 26;
    private const double MaxStretch = 3;

    /// <summary>The relative change below which a measure counts as unaffected by a parameter (assumed).</summary>
    private const double MinChange = 0.02;

    /// <summary>Creates at most two charts, each for another pair of goals. Limits that bind are preferred.</summary>
    public IEnumerable<Chart> Create()
    {
        // A sampled design has no lines, so all its configurations are compared.
        int?[] axes = sweep.Axes.Count > 0 ? [.. sweep.Axes] : [null];
        var ranked = axes.SelectMany(FindTradeOffs).OrderByDescending(pair => (pair.HasTwoGoals, CountLimits(pair)));
        var distinct = ranked.DistinctBy(pair => (pair.X.Metric.Goal, pair.Y.Metric.Goal));
        var chosen = distinct.DistinctBy(pair => pair.Axis).Take(2);
        return chosen.OrderBy(pair => sweep.IsUnchanged(pair.Axis)).Select(CreateChart);
    }

    /// <summary>Returns the change from the first to the last point, from -1 to 1. It is positive if worse.</summary>
    private static double GetChange(PlottedMetric plotted, List<ConfigurationSummary> points)
    {
        var first = Math.Min(plotted.ReadSwept(points[0]).Value, double.MaxValue);
        var last = Math.Min(plotted.ReadSwept(points[^1]).Value, double.MaxValue);
        var change = (last - first) / Math.Max(Math.Abs(first), Math.Abs(last));
        return plotted.Metric.IsHigherBetter == true ? -change : change;
    }

    private static bool IsOpposed(TradeOff pair)
    {
        var x = GetChange(pair.X, pair.Points);
        var y = GetChange(pair.Y, pair.Points);
        return x * y < 0 && Math.Min(Math.Abs(x), Math.Abs(y)) >= MinChange;
    }

    private static (int Binding, int Limited) CountLimits(TradeOff pair)
    {
        PlottedMetric[] both = [pair.X, pair.Y];
        bool Binds(PlottedMetric plotted) => pair.Points.Exists(c => plotted.Read(c).Mark == Verdict.Fail);
        return (both.Count(Binds), both.Count(plotted => plotted.Metric.Limit is not null));
    }

    private IEnumerable<TradeOff> FindTradeOffs(int? axis)
    {
        var points = axis is { } along ? sweep.GetLine(sweep.Reported, along) : sweep.GetSample();
        var metrics = sweep.Metrics.Take(MaxMetrics).OrderBy(m => m.Metric.Goal ?? MeasureGoal.CapitalEfficiency);
        var pairs = metrics.SelectMany((y, i) => metrics.Skip(i + 1).Select(x => new TradeOff(x, y, axis, points)));
        return pairs.Where(pair => pair.HasTwoGoals || pair.HasTwoObjectives)
            .Where(pair => axis is null ? points.Count > 2 : IsOpposed(pair));
    }

    private Chart CreateChart(TradeOff pair, int index)
    {
        List<List<ConfigurationSummary>> lines = [pair.Points];
        var caption = $"{sweep.DescribeSample(pair.Points.Count)}.";
        if (pair.Axis is { } axis)
        {
            if (index == 0 && FindTodayOffLine(pair) is { } today)
            {
                lines.Add(sweep.GetLine(today, axis));
            }

            var parameter = SettingLabels.ToLowerCase(sweep.Summary.Parameters[axis].Label);
            var isUnchanged = sweep.IsUnchanged(axis);
            caption = $"The points differ in {parameter}{(isUnchanged ? ", which the advice keeps" : "")}.";
        }

        var shown = lines.SelectMany(line => line).ToList();
        ChartSeries[] series = [.. lines.Select(line => CreateSeries(pair, line))];
        var plot = new CartesianPlot(pair.X.CreateAxis(shown), pair.Y.CreateAxis(shown), series);
        caption += (plot.X.Limit ?? plot.Y.Limit) is null ? "" : " The green area meets your limits.";
        caption += PlottedSweep.ExplainColours(shown) + PlottedSweep.ExplainChecks(shown, [pair.X, pair.Y]);
        var hasHollow = series.Any(line => line.Points.Any(point => point.IsHollow == true));
        caption += hasHollow ? PlottedSweep.HollowLegend : "";
        var second = ReadingText.GetLabel(pair.X.Metric.Goal).ToLowerInvariant();
        var title = pair.HasTwoGoals ? $"{ReadingText.GetLabel(pair.Y.Metric.Goal)} against {second}" : "The trade-off";
        return new Chart($"trade-off-{index + 1}", title, caption, [plot]);
    }

    /// <summary>Returns today's configuration if it needs its own line, and would not flatten the main one.</summary>
    private ConfigurationSummary? FindTodayOffLine(TradeOff pair)
    {
        var today = sweep.Summary.Today?.Configuration;
        var top = pair.Points.Select(c => pair.Y.Read(c).Value).Append(pair.Y.Metric.Limit ?? 0).Max();
        var fits = today is not null && !pair.Points.Contains(today) && pair.Y.Read(today).Value <= MaxStretch * top;
        return fits ? today : null;
    }

    private ChartSeries CreateSeries(TradeOff pair, List<ConfigurationSummary> line)
    {
        var isMain = line == pair.Points;
        var labelStep = (line.Count - 1) / MaxLabelledPoints + 1;
        var points = line.Select((c, i) => CreatePoint(pair, c, isLabelled: isMain && i % labelStep == 0));
        var others = PlottedSweep.GetDifferences(line[0], sweep.Reported).Where(axis => axis != pair.Axis);
        var name = string.Join(", ", others.Select(axis => sweep.FormatSetting(line[0], axis)));
        var isNumeric = pair.Axis is { } along && sweep.Summary.Parameters[along].Unit is not null;
        var isTrend = isNumeric && pair.X.ShowsTrend(line) && pair.Y.ShowsTrend(line);
        var style = isTrend ? SeriesStyle.ConnectedPoints : SeriesStyle.Points;
        return new ChartSeries(name, style, isMain ? ChartColour.Accent : ChartColour.Faint, [.. points])
        {
            IsLabelled = !isMain && line.Count > 1,
        };
    }

    private ChartPoint CreatePoint(TradeOff pair, ConfigurationSummary configuration, bool isLabelled)
    {
        var role = sweep.FindRole(configuration.Cell);
        var value = pair.Axis is { } axis ? $"[{sweep.FormatValue(configuration, axis)}]" : null;
        var label = $"{role} {value}".Trim();

        // A bare amount beside the reported point would be read as its loss.
        if (configuration == sweep.Reported && pair.Axis is { } named
            && sweep.FormatSetting(configuration, named) is { Length: <= MaxSettingLength } setting)
        {
            label = $"{role}\n[{SettingLabels.ToLowerCase(setting)}]";
        }

        var x = pair.X.Read(configuration);
        var y = pair.Y.Read(configuration);
        return new ChartPoint(x.Value, y.Value)
        {
            Colour = PlottedSweep.GetColour(configuration),
            Label = isLabelled || role is not null ? label : null,
            IsProminent = role is not null,
            IsHollow = x.IsPartial || y.IsPartial,
            Tooltip = sweep.Describe(configuration),
        };
    }

    private sealed record TradeOff(PlottedMetric X, PlottedMetric Y, int? Axis, List<ConfigurationSummary> Points)
    {
        public bool HasTwoGoals => X.Metric.Goal is { } first && Y.Metric.Goal is { } second && first != second;

        public bool HasTwoObjectives => X.IsOptimised && Y.IsOptimised;
    }
}
