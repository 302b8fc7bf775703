namespace ScenarioGrid.Engine.Simulation;

/// <summary>One number of one path over time: when it grew, when it was in a state, and how far it moved.</summary>
/// <remarks>A long path is kept in points of several ticks: a flow as their sum, everything else as it was after the
/// last of them. Times are numbers of ticks: what lasts from 3 until 5 is so in ticks 3 and 4.</remarks>
/// <param name="ticks">Ticks of the path.</param>
/// <param name="isFlow">True for what is counted in each tick, false for what stands after it.</param>
public sealed class PathTrack(int ticks, bool isFlow)
{
    /// <summary>Most points that are kept.</summary>
    public const int PointsMax = 100_000;

    /// <summary>What is left out at both ends of a growth: a twentieth.</summary>
    private const double Tail = 0.05;

    private readonly int _step = (ticks + PointsMax - 1) / PointsMax;
    private readonly double[] _points = new double[Math.Min(ticks, PointsMax)];
    private int _ticks;

    /// <summary>True when it was 0 or 1 all the time.</summary>
    public bool IsSwitch => !Points.ContainsAnyExcept(0, 1);

    /// <summary>Ticks that it has taken.</summary>
    public int Taken => _ticks;

    private ReadOnlySpan<double> Points => _points.AsSpan(0, (_ticks + _step - 1) / _step);

    /// <summary>Takes the value of the next tick; where it is no number, as there was nothing to measure, all stays as
    /// it was.</summary>
    public void Add(double value)
    {
        var before = isFlow ? _points[_ticks / _step] : _points[Math.Max(_ticks - 1, 0) / _step];
        var added = isFlow ? before + value : value;
        _points[_ticks++ / _step] = double.IsFinite(added) ? added : before;
    }

    /// <summary>What it was after each of some numbers of ticks, in ascending order; of a flow the sum until
    /// then.</summary>
    public double[] After(IReadOnlyList<int> ticks)
    {
        ArgumentNullException.ThrowIfNull(ticks);
        var (values, sum, next) = (new double[ticks.Count], 0.0, 0);
        for (var i = 0; i < values.Length; i++)
        {
            var point = Math.Clamp((ticks[i] - 1) / _step, 0, Points.Length - 1);
            for (; next <= point; next++)
            {
                sum += _points[next];
            }

            values[i] = isFlow ? sum : _points[point];
        }

        return values;
    }

    /// <summary>What a flow or a running sum came to, and the ticks in which it went from a twentieth of that to all
    /// but a twentieth.</summary>
    public (double Amount, int From, int Until) Growth()
    {
        var (sum, sums) = (0.0, new double[Points.Length]);
        for (var i = 0; i < sums.Length; i++)
        {
            sums[i] = sum = isFlow ? sum + _points[i] : _points[i];
        }

        var from = Array.FindIndex(sums, s => s / sum >= Tail);
        var until = Array.FindLastIndex(sums, s => s / sum < 1 - Tail) + 1;
        return (sum, Math.Max(from, 0) * _step, Math.Min((until + 1) * _step, _ticks));
    }

    /// <summary>The ticks in which it was as asked: 1 for each, else 0.</summary>
    public PathTrack Where(Func<double, bool> isAsked)
    {
        ArgumentNullException.ThrowIfNull(isAsked);
        var found = new PathTrack(ticks, isFlow: true);
        for (var tick = 0; tick < _ticks; tick++)
        {
            found.Add(isAsked(_points[tick / _step]) ? 1 : 0);
        }

        return found;
    }

    /// <summary>The times in which it was as asked.</summary>
    public IReadOnlyList<(int From, int Until)> Spans(Func<double, bool> isAsked)
    {
        ArgumentNullException.ThrowIfNull(isAsked);
        var spans = new List<(int From, int Until)>();
        var from = -1;
        for (var i = 0; i <= Points.Length; i++)
        {
            var isSo = i < Points.Length && isAsked(_points[i]);
            if (isSo && from < 0)
            {
                from = i;
            }
            else if (!isSo && from >= 0)
            {
                spans.Add((from * _step, Math.Min(i * _step, _ticks)));
                from = -1;
            }
        }

        return spans;
    }

    /// <summary>The largest fall or rise of a price, by its ratio, from where it has made a twentieth of it: the values
    /// and the ticks after which they were so.</summary>
    public (double Before, double After, int From, int Until) LargestMove()
    {
        var (high, low, most) = (0, 0, 1.0);
        var (from, until) = (0, 0);
        for (var i = 0; i < Points.Length; i++)
        {
            high = _points[i] > _points[high] ? i : high;
            low = _points[i] < _points[low] ? i : low;
            var (fall, rise) = (_points[high] / _points[i], _points[i] / _points[low]);
            if (Math.Max(fall, rise) > most)
            {
                (most, from, until) = (Math.Max(fall, rise), fall > rise ? high : low, i);
            }
        }

        // A price may stand near its peak for days before it falls.
        var start = _points[from];
        var little = Math.Abs(Math.Log(_points[until] / start)) * Tail;
        from = Array.FindLastIndex(_points, until, until - from + 1, p => Math.Abs(Math.Log(p / start)) <= little);
        return (_points[from], _points[until], End(from), End(until));
    }

    private int End(int point) => Math.Min((point + 1) * _step, _ticks);
}
