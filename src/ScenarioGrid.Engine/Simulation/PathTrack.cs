namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The time series of one value on one path, with queries for when it grew, when it met a condition and how far it
/// moved.
/// </summary>
/// <remarks>
/// A flow is an amount per tick, such as a traded volume. A long series is downsampled to several ticks per point. A
/// flow stores the sum of those ticks, and any other value stores the last one. Times are tick indices and intervals
/// are half-open, so the interval from 3 until 5 covers ticks 3 and 4.
/// </remarks>
/// <param name="ticks">The number of ticks in the path.</param>
/// <param name="isFlow">True for an amount per tick, false for a level at the end of each tick.</param>
public sealed class PathTrack(int ticks, bool isFlow)
{
    /// <summary>Maximum number of stored points.</summary>
    public const int MaxPoints = 100_000;

    /// <summary>Share of a change that is trimmed from each end when determining its start and end.</summary>
    private const double TrimmedShare = 0.05;

    private readonly int _ticksPerPoint = (ticks + MaxPoints - 1) / MaxPoints;
    private readonly double[] _points = new double[Math.Min(ticks, MaxPoints)];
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
    /// Returns the value after each of the given tick counts, which must be ascending. For a flow, it returns the
    /// cumulative sum.
    /// </summary>
    public double[] GetValuesAfter(IReadOnlyList<int> ticks)
    {
        ArgumentNullException.ThrowIfNull(ticks);
        var values = new double[ticks.Count];
        var sum = 0.0;
        var next = 0;
        for (var i = 0; i < values.Length; i++)
        {
            var point = Math.Clamp((ticks[i] - 1) / _ticksPerPoint, 0, Points.Length - 1);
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
        var untilTick = Math.Min((until + 1) * _ticksPerPoint, _ticks);
        return new GrowthInterval(sum, Math.Max(from, 0) * _ticksPerPoint, untilTick);
    }

    /// <summary>
    /// Returns an indicator series that is 1 in the ticks in which the predicate holds and 0 elsewhere.
    /// </summary>
    public PathTrack Where(Func<double, bool> predicate)
    {
        ArgumentNullException.ThrowIfNull(predicate);
        var found = new PathTrack(ticks, isFlow: true);
        for (var tick = 0; tick < _ticks; tick++)
        {
            found.Add(predicate(_points[tick / _ticksPerPoint]) ? 1 : 0);
        }

        return found;
    }

    /// <summary>Returns the intervals in which the predicate holds.</summary>
    public IReadOnlyList<(int From, int Until)> FindIntervals(Func<double, bool> predicate)
    {
        ArgumentNullException.ThrowIfNull(predicate);
        var spans = new List<(int From, int Until)>();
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
                spans.Add((from * _ticksPerPoint, Math.Min(i * _ticksPerPoint, _ticks)));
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
        return new PriceMove(_points[from], _points[until], GetEndTick(from), GetEndTick(until));
    }

    private int GetEndTick(int point) => Math.Min((point + 1) * _ticksPerPoint, _ticks);

    /// <summary>A total amount and the interval of ticks in which most of it accrued.</summary>
    public readonly record struct GrowthInterval(double Amount, int From, int Until);

    /// <summary>The prices before and after a move, and the tick counts at which they were observed.</summary>
    public readonly record struct PriceMove(double Before, double After, int From, int Until);
}
