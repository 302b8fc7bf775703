namespace ScenarioGrid.Engine.Statistics;

/// <summary>The minimum number of paths with which a limit can pass at 95 % confidence.</summary>
/// <remarks>
/// The search evaluates samples in which every path satisfies the limit, so the result depends only on the statistic's
/// confidence interval. For example, a p99 needs 368 paths, as does showing that an event that never occurs has a
/// probability below 1 %.
/// </remarks>
public static class RequiredSampleSize
{
    /// <summary>Largest sample size that the search tries.</summary>
    public const int MaxPaths = 1_000_000;

    /// <summary>
    /// Returns the minimum number of paths, or null if no sample size up to <see cref="MaxPaths"/> passes.
    /// </summary>
    /// <param name="statistic">The statistic that the limit applies to.</param>
    /// <param name="comparison">The comparison that must hold.</param>
    /// <param name="limit">The limit value.</param>
    /// <param name="atLeast">The smallest sample size to consider.</param>
    public static int? Compute(Statistic statistic, Comparison comparison, double limit, int atLeast = 1)
    {
        ArgumentNullException.ThrowIfNull(statistic);
        var isBelow = comparison is Comparison.Less or Comparison.LessOrEqual;
        if (statistic.IsExtreme(isHighest: isBelow))
        {
            return null;
        }

        var passing = isBelow ? Math.Min(limit, 0) - 1 - Math.Abs(limit) : Math.Max(limit, 0) + 1 + Math.Abs(limit);
        var enough = atLeast;
        var tooFew = atLeast - 1;
        while (!Passes(enough))
        {
            if (enough >= MaxPaths)
            {
                return null;
            }

            tooFew = enough;
            enough = Math.Min(2 * enough, MaxPaths);
        }

        while (enough - tooFew > 1)
        {
            var middle = tooFew + (enough - tooFew) / 2;
            (tooFew, enough) = Passes(middle) ? (tooFew, middle) : (middle, enough);
        }

        return enough;

        bool Passes(int paths)
        {
            var values = new double[paths];
            Array.Fill(values, passing);
            var estimate = statistic.Evaluate(new Sample(values));
            return LimitVerdict.Evaluate("", estimate, comparison, limit).Verdict == Verdict.Pass;
        }
    }
}
