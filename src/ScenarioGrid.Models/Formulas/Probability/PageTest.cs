namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Page's cumulative sum: how long it takes until a change is noticed, or until there is a false alarm.
/// </summary>
public static class PageTest
{
    /// <summary>How far the sum is above the threshold at an alarm, in the mean of both ends.</summary>
    private const double Overshoot = 2 * 0.5826;

    /// <summary>Mean number of observations until S = max(0, S + x - slack) is above the threshold, x normal with
    /// deviation 1, from S = 0; within 2 % of the exact one for shifts of up to a deviation.</summary>
    /// <param name="slack">What is taken off each observation, in deviations.</param>
    /// <param name="threshold">Alarm threshold in deviations.</param>
    /// <param name="shift">Mean of the observations.</param>
    /// <remarks>
    /// (exp(2 d b) - 2 d b - 1) / (2 d^2), d = slack - shift, b = threshold + 1.1652; b^2 for d = 0. Source: Siegmund,
    /// "Sequential Analysis" (1985).
    /// </remarks>
    public static double RunLength(double slack, double threshold, double shift)
    {
        var (drift, height) = (slack - shift, threshold + Overshoot);
        var z = 2 * drift * height;
        return Math.Abs(z) < 1e-4 ? height * height : (LaneMath.Expm1(z) - z) / (2 * drift * drift);
    }
}
