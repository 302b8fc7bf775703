using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>
/// The evaluation of limits in a stress case. The stored estimates are those of the objectives, followed by those of
/// the limits.
/// </summary>
public static class WorldVerdict
{
    /// <summary>Returns the verdict of each limit.</summary>
    public static ThresholdVerdict[] Of(Campaign campaign, Estimate[] estimates) =>
        [.. campaign.Thresholds.Select((t, i) => ThresholdVerdict.Of(
            t.Text, estimates[campaign.Objectives.Count + i], ComparisonOf(t.Sign), t.Limit))];

    /// <summary>
    /// Returns true if a configuration passes a stress case. In a user-defined case, every limit must pass at its
    /// confidence bound. In a default case, which uses fewer paths, it is enough that no limit fails significantly, so
    /// sampling error does not affect the ranking.
    /// </summary>
    public static bool Holds(Worlds stressCases, IEnumerable<ThresholdVerdict> limits) =>
        limits.All(t => stressCases.IsAsked ? t.Verdict == Verdict.Pass : t.Verdict != Verdict.Fail);

    /// <summary>Parses a comparison operator of a campaign file.</summary>
    public static Comparison ComparisonOf(string sign) => sign switch
    {
        "<" => Comparison.Less,
        "<=" => Comparison.LessOrEqual,
        ">" => Comparison.Greater,
        _ => Comparison.GreaterOrEqual,
    };
}
