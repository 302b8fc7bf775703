namespace ScenarioGrid.Engine.Statistics;

/// <summary>Whether a threshold holds.</summary>
public enum Verdict
{
    /// <summary>The whole confidence interval is on the right side.</summary>
    Pass,

    /// <summary>The whole confidence interval is on the wrong side.</summary>
    Fail,

    /// <summary>The interval contains the limit, so more paths are needed; or there is no data.</summary>
    Undecided,
}

/// <summary>How a threshold compares.</summary>
public enum Comparison
{
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

/// <summary>Outcome of one threshold in one cell.</summary>
/// <param name="Text">The threshold as written, such as <c>vaults.badDebt.p99 &lt; 2.5M USD</c>.</param>
/// <param name="Verdict">Pass only when the confidence bound passes.</param>
/// <param name="BoundMiss">By how much the bound misses the limit, over the limit's size; 0 on a pass, maybe
/// infinite.</param>
/// <param name="Margin">How far the estimate itself is on the right side, over the limit's size; below 0 it misses, and
/// without data nothing does.</param>
public sealed record ThresholdVerdict(string Text, Verdict Verdict, double BoundMiss, double Margin)
{
    /// <summary>False where what it judges happened on no path.</summary>
    public bool HasData => !double.IsPositiveInfinity(Margin);

    /// <summary>By how much the estimate misses the limit, over the limit's size; 0 where it does not.</summary>
    public double ValueMiss => Math.Max(0, -Margin);

    /// <summary>Compares an estimate with a limit.</summary>
    /// <param name="text">The threshold as written.</param>
    /// <param name="estimate">The estimate with its interval.</param>
    /// <param name="comparison">Which side is right.</param>
    /// <param name="limit">The limit, in the unit of the estimate; a limit of 0 has size 1.</param>
    public static ThresholdVerdict Of(string text, Estimate estimate, Comparison comparison, double limit)
    {
        var below = comparison is Comparison.Less or Comparison.LessOrEqual;
        var (good, bad) = below ? (estimate.Low, estimate.High) : (estimate.High, estimate.Low);
        var verdict = Holds(bad, comparison, limit) ? Verdict.Pass
            : Holds(good, comparison, limit) ? Verdict.Undecided
            : Verdict.Fail;
        return new ThresholdVerdict(text, verdict, Math.Max(0, -Margin(bad)),
            estimate.HasData ? Margin(estimate.Value) : double.PositiveInfinity);

        double Margin(double value) => (below ? limit - value : value - limit) / (limit == 0 ? 1 : Math.Abs(limit));
    }

    private static bool Holds(double value, Comparison comparison, double limit) => comparison switch
    {
        Comparison.Less => value < limit,
        Comparison.LessOrEqual => value <= limit,
        Comparison.Greater => value > limit,
        _ => value >= limit,
    };
}
