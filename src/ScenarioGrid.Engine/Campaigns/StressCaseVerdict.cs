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
        [.. campaign.Limits.Select((t, i) => LimitVerdict.Evaluate(
            t.Text, estimates[campaign.Objectives.Count + i], ParseComparison(t.Sign), t.Limit))];

    /// <summary>Returns true if every limit passes at its confidence bound.</summary>
    public static bool Passes(IEnumerable<LimitVerdict> limits) => limits.All(limit => limit.Verdict == Verdict.Pass);

    /// <summary>Returns the <see cref="RequiredSampleSize"/> of a limit, or null if no number is enough.</summary>
    public static int? GetFewestPathsToPass(this LimitSpec limit) =>
        RequiredSampleSize.Compute(StatisticCatalog.Find(limit.Statistic)!, ParseComparison(limit.Sign), limit.Limit);

    /// <summary>Parses a comparison operator of a campaign file.</summary>
    public static Comparison ParseComparison(string sign) => sign switch
    {
        "<" => Comparison.Less,
        "<=" => Comparison.LessOrEqual,
        ">" => Comparison.Greater,
        _ => Comparison.GreaterOrEqual,
    };
}
