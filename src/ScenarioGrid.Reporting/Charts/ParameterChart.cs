using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The chart of the share of each limit, or else of one measure, against a parameter.</summary>
internal sealed class ParameterChart
{
    private const int MaxPoints = 5;
    private const int MaxLimits = 3;

    /// <summary>A larger share is marked at this height with its value, so that the limit remains legible.</summary>
    private const double MaxShare = 15;

    private readonly PlottedSweep _sweep;
    private readonly int _axis;
    private readonly List<ConfigurationSummary> _line;
    private readonly double[] _values;
    private readonly double[] _positions;

    public ParameterChart(PlottedSweep sweep, int axis)
    {
        _sweep = sweep;
        _axis = axis;
        var compared = sweep.GetLine(sweep.Reported, axis).Intersect(sweep.Compared);
        _line = [.. sweep.GetNeighbours(axis, MaxPoints).Union(compared).OrderBy(c => c.Settings[axis])];

        // A second failure in a row adds nothing, and would stretch both axes.
        while (_line is [_, .., { Status: RunStatus.Fail }, { Status: RunStatus.Fail } last]
            && !compared.Contains(last))
        {
            _line.Remove(last);
        }

        _values = [.. _line.Select(configuration => configuration.Settings[axis])];
        double[] scaled = [.. _values.Select(value => (value - _values[0]) / (_values[^1] - _values[0]))];
        _positions = IsToScale ? scaled : [.. _values.Select((_, index) => index / (_values.Length - 1.0))];
    }

    private VariedParameter Parameter => _sweep.Summary.Parameters[_axis];

    /// <summary>False for values that are spaced evenly, between which a slope would mean nothing.</summary>
    private bool IsToScale => Parameter.Unit is not null && _values.All(double.IsFinite);

    private string Legend => _line.Exists(c => c.Limits.Any(r => r.IsPartial)) ? PlottedSweep.HollowLegend : "";

    /// <summary>Counts the values that were tested, of which a shortlist has only some.</summary>
    private int ValueCount =>
        _sweep.Summary.Counts.Omitted > 0 ? Parameter.Levels : _sweep.GetLine(_sweep.Reported, _axis).Count;

    private string ValuesShown => DescribeShown(_line.Count, ValueCount, "values");

    /// <summary>Creates the chart of the shares of the limits.</summary>
    /// <remarks>Lower limits and limits of zero have no share. If one binds, it is drawn in its own unit.</remarks>
    public Chart Create()
    {
        var ranked = _sweep.Metrics.OrderBy(m => !_line.Exists(c => m.Read(c).Mark == Verdict.Fail)).ToList();
        if (ranked[0].Read(_sweep.Reported).Share is null)
        {
            return Create(ranked[0]);
        }

        var limits = ranked.Where(limit => limit.Read(_sweep.Reported).Share is not null).Take(MaxLimits).ToList();
        var y = ChartAxis.Create("Share of limit", Fraction.Info, [1]) with { Limit = new AxisLimit(1, IsUpper: true) };
        ChartSeries[] series = [.. limits.Select(CreateShares)];
        var isClipped = series.Any(line => line.Points.Any(point => point.IsClipped == true));
        var plot = CreatePlot(isClipped ? y with { Max = MaxShare } : y, series);
        var legend = isClipped ? $"{Legend} ▲: off the scale." : Legend;
        var scope = DescribeShown(limits.Count, _sweep.Limits.Count, "limits") + ValuesShown;
        scope += PlottedSweep.ExplainChecks(_line, limits);
        return new Chart("limits", "Which limit binds first?", $"Green: within limits.{scope}{legend}", [plot]);
    }

    /// <summary>Creates the chart of one limit or objective in its own unit.</summary>
    public Chart Create(PlottedMetric plotted)
    {
        var points = _line.Select((c, i) => CreatePoint(plotted, i, 1) with { Colour = PlottedSweep.GetColour(c) });
        var series = new ChartSeries(plotted.Metric.Label, GetStyle(plotted), ChartColour.Accent, [.. points]);
        var caption = plotted.Metric.Limit is null ? "In the scenario." : $"Green: within the limit.{Legend}";
        caption += ValuesShown + PlottedSweep.ExplainColours(_line) + PlottedSweep.ExplainChecks(_line, [plotted]);
        var plot = CreatePlot(plotted.CreateAxis(_line), [series]);
        return new Chart("response", Prose.Capitalise(plotted.Metric.ShortLabel), caption, [plot]);
    }

    private static string DescribeShown(int shown, int total, string noun) =>
        shown < total ? $" {shown} of {total:N0} {noun}." : "";

    private SeriesStyle GetStyle(PlottedMetric plotted) =>
        IsToScale && plotted.ShowsTrend(_line) ? SeriesStyle.ConnectedPoints : SeriesStyle.Points;

    private CartesianPlot CreatePlot(ChartAxis y, ChartSeries[] series)
    {
        var ticks = _line.Zip(_positions, (c, position) => new AxisMark(position, _sweep.FormatValue(c, _axis)));
        var x = new ChartAxis(Parameter.Label) { Ticks = [.. ticks], Min = -0.08, Max = 1.03 };
        var roles = _line.Zip(_positions, (c, position) => new AxisMark(position, _sweep.FindRole(c.Cell) ?? ""));
        AxisMark[] marks = [.. roles.Where(role => role.Label.Length > 0), .. MarkBoundaries().Take(1)];
        return new CartesianPlot(x, y, series) { Marks = marks };
    }

    private ChartSeries CreateShares(PlottedMetric limit, int index)
    {
        var metric = limit.Metric;
        ChartPoint CreateShare(ConfigurationSummary configuration, int position)
        {
            var reading = limit.Read(configuration);
            var point = CreatePoint(limit, position, metric.Limit!.Value);
            var excess = reading.IsInfinite ? metric.Format(reading.Value) : ReadingText.FormatUse(metric, reading);
            var high = point.High > MaxShare ? double.PositiveInfinity : point.High;
            var share = reading.IsInfinite ? MaxShare : point.Y;
            return point.Y > MaxShare
                ? point with { Y = share, Low = null, High = null, Label = excess, IsClipped = true }
                : point with { High = high };
        }

        var name = Prose.Capitalise(_sweep.GetShortName(metric));
        ChartPoint[] points = [.. _line.Select(CreateShare)];
        return new(name, GetStyle(limit), ChartSeries.GetColour(index), points) { IsLabelled = true };
    }

    private ChartPoint CreatePoint(PlottedMetric plotted, int index, double unit)
    {
        var reading = plotted.Read(_line[index]);
        var hasInterval = double.IsFinite(reading.High - reading.Low);
        return new ChartPoint(_positions[index], reading.Value / unit)
        {
            Low = hasInterval ? reading.Low / unit : null,
            High = hasInterval ? reading.High / unit : null,
            IsHollow = reading.IsPartial,
            Tooltip = _sweep.Describe(_line[index]),
        };
    }

    /// <summary>Marks the values at which exact limits are reached, nearest first.</summary>
    private IEnumerable<AxisMark> MarkBoundaries()
    {
        var boundaries = _sweep.Summary.Limits.Select(limit => limit.ReachedAt).OfType<LimitBoundary>();
        var own = boundaries.Where(boundary => boundary.Parameter == _axis);
        foreach (var boundary in own.OrderBy(boundary => Math.Abs(boundary.Value - _sweep.Reported.Settings[_axis])))
        {
            var value = boundary.Value;
            if (Array.FindIndex(_values, tested => tested > value) is > 0 and var next)
            {
                var share = (value - _values[next - 1]) / (_values[next] - _values[next - 1]);
                var position = _positions[next - 1] + share * (_positions[next] - _positions[next - 1]);
                yield return new AxisMark(position, $"Breached {boundary.Describe(Parameter)}", IsAlert: true);
            }
        }
    }
}
