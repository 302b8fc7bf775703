namespace ScenarioGrid.Engine.Statistics;

/// <summary>How many paths a threshold needs before its interval can be on the right side of the limit.</summary>
/// <remarks>Found by judging paths that all are on the right side, so it follows from the interval of the statistic and
/// from nothing else: 368 for a p99, and for a probability below 1 % of what never happens.</remarks>
public static class PathsNeeded
{
    /// <summary>Above so many paths the search ends.</summary>
    public const int Most = 1_000_000;

    /// <summary>The fewest paths, or null where so many do not suffice or their spread decides.</summary>
    /// <param name="statistic">What is judged.</param>
    /// <param name="comparison">Which side of the limit is right.</param>
    /// <param name="limit">The limit.</param>
    /// <param name="atLeast">Paths from which the search begins; if they suffice they are the answer.</param>
    public static int? Of(Statistic statistic, Comparison comparison, double limit, int atLeast = 1)
    {
        ArgumentNullException.ThrowIfNull(statistic);
        var isBelow = comparison is Comparison.Less or Comparison.LessOrEqual;
        var right = isBelow ? Math.Min(limit, 0) - 1 - Math.Abs(limit) : Math.Max(limit, 0) + 1 + Math.Abs(limit);
        var (enough, tooFew) = (atLeast, atLeast - 1);
        while (!Passes(enough))
        {
            if (enough >= Most)
            {
                return null;
            }

            (tooFew, enough) = (enough, Math.Min(2 * enough, Most));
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
            Array.Fill(values, right);
            return ThresholdVerdict.Of("", statistic.Of(new Sample(values)), comparison, limit).Verdict == Verdict.Pass;
        }
    }
}
