using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The time series of one value on one path, with queries for when it grew, when it met a condition and how far it
/// moved.
/// </summary>
/// <remarks>
/// A flow is an amount per tick, such as a traded volume. A long series is downsampled to several ticks per point. A
/// flow stores the sum of those ticks, and any other value stores the last one. Times are in seconds. An interval
/// runs from the start of its first tick to the end of its last.
/// </remarks>
/// <param name="grid">The ticks of the path.</param>
/// <param name="isFlow">True for an amount per tick, false for a level at the end of each tick.</param>
public sealed class PathTrack(TimeGrid grid, bool isFlow)
{
    /// <summary>Maximum number of stored points.</summary>
    public const int MaxPoints = 100_000;

    /// <summary>Share of a change that is trimmed from each end when determining its start and end.</summary>
    private const double TrimmedShare = 0.05;

    private readonly int _ticksPerPoint = (grid.Count + MaxPoints - 1) / MaxPoints;
    private readonly double[] _points = new double[Math.Min(grid.Count, MaxPoints)];
    private int _ticks;

    /// <summary>True if every value is 0 or 1.</summary>
    public bool IsBinary => !Points.ContainsAnyExcept(0, 1);

    /// <summary>Number of ticks recorded so far.</summary>
    public int RecordedTicks => _ticks;

    private ReadOnlySpan<double> Points => _points.AsSpan(0, (_ticks + _ticksPerPoint - 1) / _ticksPerPoint);

    /// <summary>
    /// Appends the value of the next tick. A non-finite value means no data and leaves the series unchanged.
    /// </summary>
    public void Add(double value)
    {
        var before = isFlow ? _points[_ticks / _ticksPerPoint] : _points[Math.Max(_ticks - 1, 0) / _ticksPerPoint];
        var added = isFlow ? before + value : value;
        _points[_ticks++ / _ticksPerPoint] = double.IsFinite(added) ? added : before;
    }

    /// <summary>
    /// Returns the value at the end of each of the given ticks, whose indices must be ascending. For a flow, it returns
    /// the cumulative sum, which does not depend on the lengths of the ticks.
    /// </summary>
    public double[] GetValuesAfter(IReadOnlyList<int> ticks)
    {
        ArgumentNullException.ThrowIfNull(ticks);
        var values = new double[ticks.Count];
        var sum = 0.0;
        var next = 0;
        for (var i = 0; i < values.Length; i++)
        {
            var point = Math.Clamp(ticks[i] / _ticksPerPoint, 0, Points.Length - 1);
            for (; next <= point; next++)
            {
                sum += _points[next];
            }

            values[i] = isFlow ? sum : _points[point];
        }

        return values;
    }

    /// <summary>
    /// Returns the total of a flow or running sum, and the interval in which it grew from 5 % to 95 % of that total.
    /// </summary>
    public GrowthInterval FindGrowth()
    {
        var sum = 0.0;
        var sums = new double[Points.Length];
        for (var i = 0; i < sums.Length; i++)
        {
            sum = isFlow ? sum + _points[i] : _points[i];
            sums[i] = sum;
        }

        var from = Array.FindIndex(sums, s => s / sum >= TrimmedShare);
        var until = Array.FindLastIndex(sums, s => s / sum < 1 - TrimmedShare) + 1;
        return new GrowthInterval(sum, GetStart(Math.Max(from, 0)), GetStart(until + 1));
    }

    /// <summary>Returns a flow of the seconds for which the predicate holds.</summary>
    public PathTrack GetTimeWhere(Func<double, bool> predicate)
    {
        ArgumentNullException.ThrowIfNull(predicate);
        var found = new PathTrack(grid, isFlow: true);
        for (var tick = 0; tick < _ticks; tick++)
        {
            found.Add(predicate(_points[tick / _ticksPerPoint]) ? grid[tick].Seconds : 0);
        }

        return found;
    }

    /// <summary>Returns the intervals in which the predicate holds.</summary>
    public IReadOnlyList<(double From, double Until)> FindIntervals(Func<double, bool> predicate)
    {
        ArgumentNullException.ThrowIfNull(predicate);
        var spans = new List<(double From, double Until)>();
        var from = -1;
        for (var i = 0; i <= Points.Length; i++)
        {
            var matches = i < Points.Length && predicate(_points[i]);
            if (matches && from < 0)
            {
                from = i;
            }
            else if (!matches && from >= 0)
            {
                spans.Add((GetStart(from), GetStart(i)));
                from = -1;
            }
        }

        return spans;
    }

    /// <summary>
    /// Returns the largest relative fall or rise of a price. The move is taken to start at the last point at which the
    /// price had covered at most 5 % of the move.
    /// </summary>
    public PriceMove FindLargestMove()
    {
        var high = 0;
        var low = 0;
        var largest = 1.0;
        var from = 0;
        var until = 0;
        for (var i = 0; i < Points.Length; i++)
        {
            high = _points[i] > _points[high] ? i : high;
            low = _points[i] < _points[low] ? i : low;
            var fall = _points[high] / _points[i];
            var rise = _points[i] / _points[low];
            if (Math.Max(fall, rise) > largest)
            {
                largest = Math.Max(fall, rise);
                from = fall > rise ? high : low;
                until = i;
            }
        }

        // A price may stand near its peak for days before it falls.
        var start = _points[from];
        var tolerance = Math.Abs(Math.Log(_points[until] / start)) * TrimmedShare;
        from = Array.FindLastIndex(_points, until, until - from + 1, p => Math.Abs(Math.Log(p / start)) <= tolerance);
        return new PriceMove(_points[from], _points[until], GetStart(from + 1), GetStart(until + 1));
    }

    private double GetStart(int point) => grid.GetStart(Math.Min(point * _ticksPerPoint, _ticks));

    /// <summary>A total amount and the interval in which most of it accrued.</summary>
    public readonly record struct GrowthInterval(double Amount, double From, double Until);

    /// <summary>The prices before and after a move, and the times at which they were observed.</summary>
    public readonly record struct PriceMove(double Before, double After, double From, double Until);
}
