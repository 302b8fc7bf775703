using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The choice of tick lengths that divide a longer period. All lengths are in seconds.</summary>
internal static class TickLengths
{
    /// <summary>The shortest tick that a campaign can have.</summary>
    public const double Shortest = 1e-3;

    /// <summary>The longest tick that a campaign can have.</summary>
    public const double Longest = 30 * TimeSpan.SecondsPerDay;

    private const double Tolerance = 1e-9;

    /// <summary>The largest number of parts of one tick. It has no prime factor other than 2.</summary>
    private const int MaxParts = 1 << 29;

    private static readonly int[] SmallPrimes = [2, 3, 5, 7, 11, 13];

    private static readonly double[] RoundLengths =
    [
        86_400, 43_200, 28_800, 21_600, 14_400, 10_800, 7200, 3600, 1800, 1200, 900, 600, 360, 300, 240, 180, 120, 60,
        30, 24, 20, 15, 12, 10, 6, 5, 4, 3, 2, 1, 0.5, 0.4, 0.25, 0.2, 0.1, 0.05, 0.02, 0.01, 0.005, 0.002, Shortest,
    ];

    /// <summary>Returns true if a length does not exceed a limit by more than rounding error.</summary>
    public static bool Fits(double length, double limit) => length <= limit * (1 + Tolerance);

    /// <summary>Returns true if a period is a whole number of ticks.</summary>
    public static bool Divides(double tick, double period)
    {
        var ratio = period / tick;
        return Math.Abs(ratio - Math.Round(ratio)) <= Tolerance * ratio;
    }

    /// <summary>Returns a tick that divides a period and does not exceed a limit, if possible a round one.</summary>
    /// <param name="period">The period to divide.</param>
    /// <param name="limit">The longest acceptable tick.</param>
    public static double FindDivisor(double period, double limit)
    {
        var longest = Math.Clamp(limit, Shortest, Math.Max(period, Shortest));
        var candidates = RoundLengths.Where(tick => Fits(tick, longest) && tick >= longest / 5);
        var even = period / Math.Ceiling(period / longest * (1 - Tolerance));
        return candidates.FirstOrDefault(tick => Divides(tick, period), even);
    }

    /// <summary>
    /// Returns the longest part of a tick that does not exceed a limit and is reached by splitting the tick repeatedly
    /// into a few parts. With a large prime number of parts, there would be no lengths in between.
    /// </summary>
    public static double FindPart(double tick, double limit)
    {
        var parts = (int)Math.Clamp(Math.Ceiling(tick / limit * (1 - Tolerance)), 1, MaxParts);
        while (!HasOnlySmallFactors(parts))
        {
            parts++;
        }

        return tick / parts;
    }

    /// <summary>Formats a length for a message.</summary>
    public static string Format(double seconds) => QuantityFormat.Text(seconds, Second.Info);

    /// <summary>Formats a length so that it can be copied into a campaign file without rounding.</summary>
    public static string FormatSetting(double seconds) =>
        RoundLengths.Contains(seconds) ? Format(seconds) : QuantityFormat.Exact(seconds, Second.Info);

    private static bool HasOnlySmallFactors(int number)
    {
        foreach (var prime in SmallPrimes)
        {
            while (number % prime == 0)
            {
                number /= prime;
            }
        }

        return number == 1;
    }
}
