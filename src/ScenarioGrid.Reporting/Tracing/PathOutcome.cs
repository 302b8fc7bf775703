using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>What the measures that a campaign judges came to on one path.</summary>
internal static class PathOutcome
{
    /// <summary>Positions of the measures of objectives, then of thresholds.</summary>
    public static IEnumerable<int> Judged(Campaign campaign) => campaign.Objectives.Select(o => o.Measure)
        .Concat(campaign.Limits.Select(t => t.Measure)).Distinct();

    /// <summary>A line for each that has a limit, and one for the rest.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="measures">Every measure of the path.</param>
    public static IEnumerable<string> Lines(Campaign campaign, double[] measures)
    {
        var told = Judged(campaign).ToLookup(
            m => campaign.Limits.Any(t => t.Measure == m && IsOfValues(t)), m => Text(campaign, m, measures[m]));
        return told[false].Any() ? told[true].Append(string.Join("; ", told[false])) : told[true];
    }

    /// <summary>True where the limit is one for values and not for their chance or spread.</summary>
    public static bool IsOfValues(LimitSpec threshold) => threshold.Statistic is not ("prob" or "sd");

    /// <summary>True when a value is on the right side of a limit.</summary>
    public static bool Keeps(LimitSpec threshold, double value) => LimitVerdict.Evaluate(
        threshold.Text, Estimate.Exact(value, 1), StressCaseVerdict.ParseComparison(threshold.Sign), threshold.Limit)
        .Verdict == Verdict.Pass;

    private static string Text(Campaign campaign, int measure, double value)
    {
        var port = campaign.Measures[measure].Port;
        var limits = campaign.Limits.Where(t => t.Measure == measure && IsOfValues(t) && !double.IsNaN(value))
            .DistinctBy(t => (t.Sign, t.Limit))
            .Select(
                t =>
                    $", {(Keeps(t, value) ? "within" : "beyond")} the limit of {QuantityFormatter.Text(t.Limit, port.Unit)}");
        return MeasureLabels.Get(campaign, measure)
            + (port.IsEvent ? value > 0 ? ": yes" : ": no" : $" {QuantityFormatter.Text(value, port.Unit)}")
            + string.Concat(limits);
    }
}
