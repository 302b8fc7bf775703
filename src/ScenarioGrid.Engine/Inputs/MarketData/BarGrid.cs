namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The regular times at which the bars of a file begin.</summary>
/// <param name="Step">The length of a bar in seconds.</param>
/// <param name="Phase">The remainder of every bar's Unix time after division by the step.</param>
internal readonly record struct BarGrid(double Step, double Phase)
{
    /// <summary>The largest distance from the grid, as a share of the step, at which a time is moved onto it.</summary>
    public const double MaxSnapShare = 0.2;

    private static readonly double[] UsualSteps =
    [
        1, 5, 10, 15, 30, 60, 120, 180, 300, 600, 900, 1800, 3600, 7200, 10_800, 14_400, 21_600, 28_800, 43_200,
        86_400, 259_200, 604_800,
    ];

    /// <summary>Finds the grid that most rows follow.</summary>
    /// <param name="times">At least two distinct Unix times in ascending order.</param>
    public static BarGrid Fit(double[] times)
    {
        var distances = times.Zip(times.Skip(1), (earlier, later) => Math.Round(later - earlier, 3)).ToArray();
        var (step, stepCount) = Mode(distances);
        if (step > 0 && !Array.TrueForAll(distances, distance => distance % step == 0))
        {
            // If every time is slightly late, no distance is frequent. The median then replaces the mode.
            var typical = 4 * stepCount >= distances.Length ? step : distances.Order().ElementAt(distances.Length / 2);
            step = UsualSteps.FirstOrDefault(usual => Math.Abs(typical - usual) <= 0.1 * usual, typical);
        }

        var (phase, phaseCount) = Mode(times.Select(time => time - Math.Floor(time / step) * step));
        return new BarGrid(step, 3 * phaseCount > times.Length ? phase : 0);
    }

    /// <summary>Returns the time on the grid that is nearest to a time.</summary>
    public double Nearest(double time) => Phase + Math.Round((time - Phase) / Step) * Step;

    /// <summary>Returns the most frequent value, or the smallest of several, and its frequency.</summary>
    private static (double Value, int Count) Mode(IEnumerable<double> values)
    {
        var mode = values.CountBy(value => value).MinBy(pair => (-pair.Value, pair.Key));
        return (mode.Key, mode.Value);
    }
}
