using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>Judges the estimates that are kept of a world: those of the objectives, then those of the
/// thresholds.</summary>
public static class WorldVerdict
{
    /// <summary>The outcome of each threshold.</summary>
    public static ThresholdVerdict[] Of(Campaign campaign, Estimate[] judged) =>
        [.. campaign.Thresholds.Select((t, i) => ThresholdVerdict.Of(
            t.Text, judged[campaign.Objectives.Count + i], ComparisonOf(t.Sign), t.Limit))];

    /// <summary>True when a cell holds in a world: on the confidence bound where the campaign names its worlds, and
    /// where nothing clearly breaks in worlds that only help to choose, so that luck on few paths does not.</summary>
    public static bool Holds(Worlds worlds, IEnumerable<ThresholdVerdict> thresholds) =>
        thresholds.All(t => worlds.IsAsked ? t.Verdict == Verdict.Pass : t.Verdict != Verdict.Fail);

    /// <summary>The comparison that a campaign writes as this sign.</summary>
    public static Comparison ComparisonOf(string sign) => sign switch
    {
        "<" => Comparison.Less,
        "<=" => Comparison.LessOrEqual,
        ">" => Comparison.Greater,
        _ => Comparison.GreaterOrEqual,
    };
}
