using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The tested configurations that differ from one only in a numeric parameter, and the gaps between them.
/// </summary>
/// <remarks>
/// The headroom of each limit is taken as linear between two neighbours, and a few steps beyond the last. A range is
/// worth trying only if every limit has headroom somewhere in it. Otherwise the sweep has refuted it.
/// </remarks>
internal sealed class SweptLine
{
    /// <summary>The distance up to which a trend is followed beyond the sweep, in its last steps (assumed).</summary>
    private const double MaxSteps = 4;

    private readonly VariedParameter _parameter;
    private readonly IReadOnlyList<Metric> _limits;
    private readonly int _axis;
    private readonly ConfigurationSummary _through;
    private readonly ConfigurationSummary[] _line;

    public SweptLine(RunSummary summary, ConfigurationSummary through, int axis)
    {
        _parameter = summary.Parameters[axis];
        _limits = summary.Limits;
        _axis = axis;
        _through = through;
        bool IsInLine(ConfigurationSummary other) => other.Error is null && double.IsFinite(other.Settings[axis])
            && other.Settings.Index().All(value => value.Index == axis || value.Item == through.Settings[value.Index]);
        _line = [.. summary.Configurations.Where(IsInLine).DistinctBy(GetValue).OrderBy(GetValue)];
    }

    /// <summary>Names the nearest untested range that may meet every limit, such as "cap below $6M", or null.</summary>
    public string? FindRange()
    {
        var label = SettingLabels.ToLowerCase(_parameter.Label);
        var setting = _parameter.Axis.Unit == Axis.MultipleUnit ? null : _parameter.Axis.Setting;
        var gaps = _line.Zip(_line.Skip(1))
            .Where(gap => setting?.IsInteger != true || GetValue(gap.Second) - GetValue(gap.First) > 1);
        gaps = gaps.OrderBy(gap => Math.Abs((GetValue(gap.First) + GetValue(gap.Second)) / 2 - GetValue(_through)));
        if (gaps.FirstOrDefault(gap => HasRoom(gap.First, gap.Second, 0, 1)) is ({ } lower, { } higher))
        {
            return $"{label} between {Format(lower)} and {Format(higher)}";
        }

        return _line switch
        {
            [var lowest, var next, ..] when HasRoomBeyond(next, lowest, setting?.Low ?? 0) =>
                $"{label} below {Format(lowest)}",
            [.., var next, var highest] when HasRoomBeyond(next, highest, setting?.High ?? double.MaxValue) =>
                $"{label} above {Format(highest)}",
            _ => null,
        };
    }

    /// <summary>Returns the headroom at the adverse end of the interval, because a pass needs that.</summary>
    private static double GetHeadroom(Metric limit, Reading reading)
    {
        var error = Math.Abs((limit.IsHigherBetter == true ? reading.Low : reading.High) - reading.Value);
        return (reading.Headroom ?? double.NaN) - (double.IsFinite(error) ? error : 0);
    }

    /// <summary>Returns true if every limit has headroom somewhere between two positions.</summary>
    /// <remarks>The first configuration is at 0, and the second at 1.</remarks>
    private bool HasRoom(ConfigurationSummary first, ConfigurationSummary second, double from, double to)
    {
        foreach (var (limit, before, after) in _limits.Zip(first.Limits, second.Limits))
        {
            var start = GetHeadroom(limit, before);
            var end = GetHeadroom(limit, after);
            var slope = end - start;
            if (slope == 0 || !double.IsFinite(slope))
            {
                to = start < 0 || end < 0 ? from : to;
            }
            else if (slope > 0)
            {
                from = Math.Max(from, -start / slope);
            }
            else
            {
                to = Math.Min(to, -start / slope);
            }
        }

        return from < to;
    }

    private bool HasRoomBeyond(ConfigurationSummary inner, ConfigurationSummary edge, double bound)
    {
        var steps = (bound - GetValue(edge)) / (GetValue(edge) - GetValue(inner));
        return Enumerable.Range(0, _limits.Count).All(limit => CanFollowTrend(edge, limit))
            && HasRoom(inner, edge, 1, 1 + Math.Min(steps, MaxSteps));
    }

    /// <summary>Returns true if the edge meets a limit, or comes closer to it than the rest of the line.</summary>
    /// <remarks>A bound shows no trend. It can look better only because its stress cases were skipped.</remarks>
    private bool CanFollowTrend(ConfigurationSummary edge, int limit)
    {
        var reading = edge.Limits[limit];
        var complete = _line.Select(other => other.Limits[limit]).Where(other => !other.IsPartial);
        return !(reading.Headroom < 0)
            || (!reading.IsPartial && !complete.Any(other => other.Headroom > reading.Headroom));
    }

    private double GetValue(ConfigurationSummary configuration) => configuration.Settings[_axis];

    private string Format(ConfigurationSummary configuration) => _parameter.Format(GetValue(configuration));
}
