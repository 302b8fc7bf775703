using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>What the measures that a campaign judges came to on one path.</summary>
internal static class PathOutcome
{
    /// <summary>Positions of the measures of objectives, then of thresholds.</summary>
    public static IEnumerable<int> Judged(Campaign campaign) => campaign.Objectives.Select(o => o.Measure)
        .Concat(campaign.Thresholds.Select(t => t.Measure)).Distinct();

    /// <summary>A line for each that has a limit, and one for the rest.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="measures">Every measure of the path.</param>
    public static IEnumerable<string> Lines(Campaign campaign, double[] measures)
    {
        var told = Judged(campaign).ToLookup(
            m => campaign.Thresholds.Any(t => t.Measure == m && IsOfValues(t)), m => Text(campaign, m, measures[m]));
        return told[false].Any() ? told[true].Append(string.Join("; ", told[false])) : told[true];
    }

    /// <summary>True where the limit is one for values and not for their chance or spread.</summary>
    public static bool IsOfValues(ThresholdSpec threshold) => threshold.Statistic is not ("prob" or "sd");

    /// <summary>True when a value is on the right side of a limit.</summary>
    public static bool Keeps(ThresholdSpec threshold, double value) => ThresholdVerdict.Of(
        threshold.Text, Estimate.Exact(value, 1), WorldVerdict.ComparisonOf(threshold.Sign), threshold.Limit)
        .Verdict == Verdict.Pass;

    private static string Text(Campaign campaign, int measure, double value)
    {
        var port = campaign.Measures[measure].Port;
        var limits = campaign.Thresholds.Where(t => t.Measure == measure && IsOfValues(t) && !double.IsNaN(value))
            .DistinctBy(t => (t.Sign, t.Limit))
            .Select(t => $", {(Keeps(t, value) ? "within" : "beyond")} the limit of {Spoken.Text(t.Limit, port.Unit)}");
        return MeasureWords.Of(campaign, measure)
            + (port.IsEvent ? value > 0 ? ": yes" : ": no" : $" {Spoken.Text(value, port.Unit)}")
            + string.Concat(limits);
    }
}
