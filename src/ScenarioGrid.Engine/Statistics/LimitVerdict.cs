namespace ScenarioGrid.Engine.Statistics;

/// <summary>The outcome of testing a limit.</summary>
public enum Verdict
{
    /// <summary>The whole confidence interval satisfies the limit.</summary>
    Pass = 0,

    /// <summary>The whole confidence interval violates the limit.</summary>
    Fail = 1,

    /// <summary>The confidence interval contains the limit, so more paths are needed, or there is no data.</summary>
    Undecided = 2,
}

/// <summary>The comparison operator of a limit.</summary>
public enum Comparison
{
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

/// <summary>The outcome of one limit in one cell.</summary>
/// <param name="Text">The limit as written, such as <c>vaults.badDebt.p99 &lt; 2.5M USD</c>.</param>
/// <param name="Verdict">The verdict. A limit passes only if the unfavourable confidence bound satisfies it.</param>
/// <param name="BoundViolation">
/// The violation by the unfavourable confidence bound, relative to the limit's magnitude. It is 0 on a pass and can be
/// infinite.
/// </param>
/// <param name="Margin">
/// The headroom of the point estimate: its distance from the limit, divided by the limit's magnitude. It is negative
/// for a violation and +infinity if there is no data.
/// </param>
public sealed record LimitVerdict(string Text, Verdict Verdict, double BoundViolation, double Margin)
{
    /// <summary>True if the verdict belongs to a stress case in which medians replace tail statistics.</summary>
    public bool UsesMedian { get; init; }

    /// <summary>True if the limit is on a figure that is the same on every path.</summary>
    public bool IsExact { get; init; }

    /// <summary>False if the measured event did not occur on any path.</summary>
    public bool HasData => !double.IsPositiveInfinity(Margin);

    /// <summary>
    /// The violation by the point estimate, relative to the limit's magnitude, or 0 if there is none.
    /// </summary>
    public double EstimateViolation => Math.Max(0, -Margin);

    /// <summary>Compares an estimate with a limit.</summary>
    /// <param name="text">The limit as written.</param>
    /// <param name="estimate">The estimate with its interval.</param>
    /// <param name="comparison">The comparison that must hold.</param>
    /// <param name="limit">
    /// The limit value, in the unit of the estimate. A limit of 0 is given a magnitude of 1.
    /// </param>
    public static LimitVerdict Evaluate(string text, Estimate estimate, Comparison comparison, double limit)
    {
        var isUpperLimit = comparison is Comparison.Less or Comparison.LessOrEqual;
        var (favourable, unfavourable) =
            isUpperLimit ? (estimate.Low, estimate.High) : (estimate.High, estimate.Low);
        var verdict = Verdict.Pass;
        if (!Holds(unfavourable, comparison, limit))
        {
            verdict = Holds(favourable, comparison, limit) ? Verdict.Undecided : Verdict.Fail;
        }

        return new LimitVerdict(text, verdict, Math.Max(0, -Margin(unfavourable)),
            estimate.HasData ? Margin(estimate.Value) : double.PositiveInfinity);

        double Margin(double value) =>
            (isUpperLimit ? limit - value : value - limit) / (limit == 0 ? 1 : Math.Abs(limit));
    }

    private static bool Holds(double value, Comparison comparison, double limit) => comparison switch
    {
        Comparison.Less => value < limit,
        Comparison.LessOrEqual => value <= limit,
        Comparison.Greater => value > limit,
        _ => value >= limit,
    };
}
