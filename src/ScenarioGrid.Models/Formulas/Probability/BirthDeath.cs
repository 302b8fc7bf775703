namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>A birth-death process for n units that fail and are repaired independently at constant rates.</summary>
internal static class BirthDeath
{
    /// <summary>
    /// Returns the mean time until k of n units are down at once, starting with all of them working. The time unit is
    /// that of the rates.
    /// </summary>
    /// <param name="n">Number of units, at least 1.</param>
    /// <param name="k">Number of failed units to reach, from 0 to n.</param>
    /// <param name="failureRate">Failure rate f of a working unit, above 0.</param>
    /// <param name="repairRate">Repair rate r of a failed unit, at least 0.</param>
    /// <remarks>
    /// The mean time t(i) from i to i + 1 failed units follows a recurrence without subtraction, so there is no
    /// cancellation:
    /// <code>
    /// t(i) = (1 + i * r * t(i - 1)) / ((n - i) * f)
    /// </code>
    /// Source: Karlin and Taylor, "A First Course in Stochastic Processes", chapter 4, section 7.
    /// </remarks>
    public static double MeanFirstPassageTime(int n, int k, double failureRate, double repairRate)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(k);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(k, n);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(failureRate);
        ArgumentOutOfRangeException.ThrowIfNegative(repairRate);
        var total = 0.0;
        var step = 0.0;
        for (var i = 0; i < k; i++)
        {
            step = (1 + i * repairRate * step) / ((n - i) * failureRate);
            total += step;
        }

        return total;
    }
}
