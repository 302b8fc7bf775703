namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The longest acceptable tick as a step function of time. It is the minimum over a set of windows.</summary>
internal sealed class TickCeiling
{
    private readonly double[] _times;
    private readonly double[] _ticks;

    /// <summary>Combines the parts of the windows that lie within the horizon.</summary>
    public TickCeiling(IEnumerable<TickWindow> windows, double horizon)
    {
        var sorted = windows.Where(w => w.End > 0 && w.Start < horizon).OrderBy(w => w.Start).ToArray();
        var edges = sorted.Select(w => w.Start).Concat(sorted.Select(w => w.End)).Where(t => t > 0 && t < horizon);
        _times = [0, .. edges.Distinct().Order(), horizon];
        _ticks = new double[_times.Length - 1];
        var open = new PriorityQueue<TickWindow, double>();
        var next = 0;
        for (var step = 0; step < _ticks.Length; step++)
        {
            for (; next < sorted.Length && sorted[next].Start <= _times[step]; next++)
            {
                open.Enqueue(sorted[next], sorted[next].LongestTick);
            }

            while (open.Count > 0 && open.Peek().End <= _times[step])
            {
                open.Dequeue();
            }

            _ticks[step] = open.Count > 0 ? open.Peek().LongestTick : double.PositiveInfinity;
        }
    }

    /// <summary>Returns the longest tick that is acceptable everywhere from a start time up to an end time.</summary>
    public double GetLongestTick(double start, double end)
    {
        var found = Array.BinarySearch(_times, start);
        var longest = double.PositiveInfinity;
        for (var step = found >= 0 ? found : ~found - 1; step < _ticks.Length && _times[step] < end; step++)
        {
            longest = Math.Min(longest, _ticks[step]);
        }

        return longest;
    }

    /// <summary>Returns a lower bound on the number of ticks that the windows add to a uniform grid.</summary>
    /// <param name="baseTick">The tick of the uniform grid.</param>
    /// <param name="shortestTick">The length below which no tick is split.</param>
    public double EstimateAddedTicks(double baseTick, double shortestTick)
    {
        var added = 0.0;
        for (var step = 0; step < _ticks.Length; step++)
        {
            var tick = Math.Min(baseTick, Math.Max(_ticks[step], shortestTick));
            added += (_times[step + 1] - _times[step]) * (1 / tick - 1 / baseTick);
        }

        return added;
    }
}
