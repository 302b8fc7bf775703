namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The search for the jumps and peaks of a shock that does not declare them.</summary>
/// <remarks>
/// The shock is sampled at times that are 1 % apart, starting 1 ms after the onset, and never further apart than
/// 1/<see cref="Intervals"/> of the whole period. A pulse between two samples is not found.
/// </remarks>
internal static class BreakpointScan
{
    /// <summary>The smallest number of intervals into which the period is divided.</summary>
    public const int Intervals = 20_000;

    private const int MaxBreakpoints = 2000;
    private const int BisectionSteps = 64;

    /// <summary>Returns the times at which a function jumps, or starts or stops rising or falling.</summary>
    public static IReadOnlyList<double> Find(Func<double, double> getValue, double duration)
    {
        var breakpoints = new List<double>();
        var value = getValue(0);
        var previousChange = 0.0;
        for (var time = 0.0; time < duration && breakpoints.Count < MaxBreakpoints;)
        {
            var next = time + Math.Min(duration / Intervals, Math.Max(0.01 * time, TickLengths.Shortest));
            var nextValue = getValue(next);
            var change = nextValue - value;
            if (Math.Abs(change) > 2 * Math.Abs(previousChange) && FindJump(getValue, time, next) is { } jump)
            {
                breakpoints.Add(jump);
            }

            if (change.CompareTo(0) != previousChange.CompareTo(0))
            {
                breakpoints.Add(time);
            }

            time = next;
            value = nextValue;
            previousChange = change;
        }

        return breakpoints;
    }

    /// <summary>Returns the instant at which more than half of an interval's change occurs, or null.</summary>
    private static double? FindJump(Func<double, double> getValue, double low, double high)
    {
        double GetChange(double from, double to) => Math.Abs(getValue(to) - getValue(from));

        var change = GetChange(low, high);
        for (var step = 0; step < BisectionSteps && GetChange(low, high) > change / 2; step++)
        {
            var middle = (low + high) / 2;
            if (GetChange(low, middle) >= GetChange(middle, high))
            {
                high = middle;
            }
            else
            {
                low = middle;
            }
        }

        return GetChange(low, high) > change / 2 ? high : null;
    }
}
