using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The charts of the status and the limits of a monitor over time.</summary>
/// <remarks>A result is drawn until the next one, but never during a period without a valid result.</remarks>
public static class MonitorCharts
{
    /// <summary>The ratio of the largest to the smallest value above which an axis is logarithmic.</summary>
    private const double MaxLinearRatio = 1000;

    private static readonly ChartColour[] Levels = [ChartColour.Good, ChartColour.Unsure, ChartColour.Bad];

    public static Chart CreateStatus(StatusTimeline timeline)
    {
        static ChartSeries CreateLine(StatusPeriod period)
        {
            var colour = GetColour(period.Badge);
            var point = new ChartPoint(0, Array.IndexOf(Levels, colour)) { Tooltip = [period.Description] };
            return new ChartSeries(period.Badge.Text, SeriesStyle.ConnectedPoints, colour, Extend(point, period));
        }

        var lines = timeline.States.Where(period => period.HasResult).Select(CreateLine);
        var axis = new ChartAxis("") { Categories = ["pass", "open", "fail"] };
        var caption = $"{timeline.Range}. Grey periods have no valid result.";
        return new Chart("status", "Status", caption, [CreatePlot(timeline, axis, [.. lines])]);
    }

    public static Chart CreateLimit(LimitView limit, StatusTimeline timeline)
    {
        var evaluations = timeline.Periods.Select(period => period.Evaluation).DistinctBy(entry => entry?.Number);
        ChartPoint[] points = [.. evaluations.Select(entry => CreatePoint(limit, entry)).OfType<ChartPoint>()];
        var steps = timeline.Periods.SelectMany(period =>
        {
            var point = period.HasResult ? CreatePoint(limit, period.Evaluation) : null;
            return Extend(new ChartPoint(0, point?.Y ?? double.NaN), period);
        });
        ChartSeries[] series =
        [
            new("Estimate", SeriesStyle.Line, ChartColour.Accent, [.. steps]),
            new("Evaluations", SeriesStyle.Points, ChartColour.Accent, points),
        ];

        // One green area would cover periods that another amount judged, so a changed limit is drawn as a line.
        ChartPoint[] bounds = [.. timeline.Periods.SelectMany(period =>
            Extend(new ChartPoint(0, Find(limit, period.Evaluation)?.Limit ?? double.NaN), period))];
        var hasChanged = bounds.Any(bound => !double.IsNaN(bound.Y) && bound.Y != limit.Reading.Limit);
        series = hasChanged ? [.. series, new("Limit", SeriesStyle.Line, ChartColour.Bad, bounds)] : series;

        double[] values = [limit.Reading.Limit, .. points.Concat(bounds).Select(p => p.Y).Where(double.IsFinite)];
        var isWide = values.Min() > 0 && values.Max() > MaxLinearRatio * values.Min();
        var axis = ChartAxis.Create("", limit.Unit, values) with
        {
            Scale = isWide ? ChartScale.Logarithmic : ChartScale.Fitted,
            Limit = hasChanged ? null : new AxisLimit(limit.Reading.Limit, limit.IsUpperLimit),
        };
        var key = hasChanged ? "Red line: the limit at each time, now" : "Green area:";
        var caption = $"Estimates with 95 % intervals. {key} {limit.Reading.Text}. Hollow points are not valid.";
        return new Chart("limit", limit.Name, caption, [CreatePlot(timeline, axis, series)]);
    }

    private static CartesianPlot CreatePlot(StatusTimeline timeline, ChartAxis y, ChartSeries[] series)
    {
        var x = new ChartAxis("") { Scale = ChartScale.Date, Min = GetX(timeline.Start), Max = GetX(timeline.End) };
        var gaps = timeline.Gaps.Select(gap => new AxisRange(GetX(gap.Start), GetX(gap.End), gap.Badge.Text));
        return new CartesianPlot(x, y, series) { Ranges = [.. gaps] };
    }

    /// <summary>Returns the result for the same figure in an evaluation, whose limit may have had another amount.
    /// </summary>
    private static LimitReading? Find(LimitView limit, MonitorEntry? entry) => entry?.Limits
        .Where(other => other.Measure == limit.Reading.Measure)
        .Where(other => new LimitView(other, isCurrent: true).IsUpperLimit == limit.IsUpperLimit)
        .OrderBy(other => other.Text != limit.Reading.Text).FirstOrDefault();

    private static ChartPoint? CreatePoint(LimitView limit, MonitorEntry? entry)
    {
        if (entry is null || Find(limit, entry) is not { } reading)
        {
            return null;
        }

        var view = new LimitView(reading, MonitorText.HasResult(entry.State));
        var badge = view.IsCurrent ? view.Badge : MonitorText.CreateBadge(entry.State);
        var time = MonitorText.FormatTime(entry.Time);
        string[] tooltip =
            [time, $"{reading.ValueText} ({view.Interval})", $"{badge.Text}, limit {view.Condition}", view.Case];

        // A result without a finite estimate must not appear within the limit.
        var value = reading.Value ?? (limit.IsUpperLimit ? double.PositiveInfinity : double.NaN);
        return new ChartPoint(GetX(entry.Time), value)
        {
            Low = reading.Low ?? double.NegativeInfinity,
            High = reading.High ?? double.PositiveInfinity,
            Colour = view.IsCurrent ? GetColour(badge) : ChartColour.Faint,
            IsHollow = !view.IsCurrent,
            Tooltip = tooltip,
        };
    }

    private static ChartPoint[] Extend(ChartPoint point, StatusPeriod period) =>
        [point with { X = GetX(period.Start) }, point with { X = GetX(period.End) }];

    private static double GetX(DateTimeOffset time) => time.ToUnixTimeMilliseconds();

    private static ChartColour GetColour(BadgeView badge) => badge.Style switch
    {
        "pass" => ChartColour.Good,
        "fail" => ChartColour.Bad,
        _ => ChartColour.Unsure,
    };
}
