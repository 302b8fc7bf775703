using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>
/// The evaluation of limits in a stress case. The stored estimates are those of the objectives, followed by those of
/// the limits.
/// </summary>
public static class StressCaseVerdict
{
    /// <summary>Returns the verdict of each limit.</summary>
    public static LimitVerdict[] Evaluate(Campaign campaign, Estimate[] estimates) =>
        [.. campaign.Limits.Select((limit, i) => limit.Evaluate(estimates[campaign.Objectives.Count + i]))];

    /// <summary>Returns true if every limit passes at its confidence bound.</summary>
    public static bool Passes(IEnumerable<LimitVerdict> limits) => limits.All(limit => limit.Verdict == Verdict.Pass);

    /// <summary>Returns the <see cref="RequiredSampleSize"/> of a limit, or null if no number is enough.</summary>
    public static int? GetFewestPathsToPass(this LimitSpec limit) =>
        RequiredSampleSize.Compute(limit.Estimator, limit.Comparison, limit.Limit);

    /// <summary>Returns true if a limit must hold on every possible path, which no number of paths can show.</summary>
    public static bool CoversEveryPath(this LimitSpec limit) => limit.Estimator.IsExtreme(isHighest: limit.IsUpper);

    /// <summary>
    /// Returns the factor by which the paths of an undecided limit must grow before the allowance for an unobserved
    /// loss fits between a value and the limit. It is 0 if the statistic has no such allowance.
    /// </summary>
    public static double GetGrowthForAllowance(this LimitSpec limit, Estimate estimate, double value)
    {
        var allowance = TailMean.GetAllowance(estimate, limit.IsUpper ? estimate.High : estimate.Low);
        return allowance > 0 && limit.Estimator.LimitTest == LimitTest.UnobservedLoss
            ? allowance / Math.Abs(limit.Limit - value)
            : 0;
    }

    /// <summary>Parses a comparison operator of a campaign file.</summary>
    internal static Comparison ParseComparison(string sign) => sign switch
    {
        "<" => Comparison.Less,
        "<=" => Comparison.LessOrEqual,
        ">" => Comparison.Greater,
        _ => Comparison.GreaterOrEqual,
    };
}
