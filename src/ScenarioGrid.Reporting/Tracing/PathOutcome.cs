using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>Describes the values that the measures of the objectives and limits have on one path.</summary>
internal static class PathOutcome
{
    /// <summary>Returns one line per measure that has a limit, and one line for all other measures.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="measures">The value of every measure on the path.</param>
    public static IEnumerable<string> GetLines(Campaign campaign, IReadOnlyList<double> measures)
    {
        var lines = PathRecording.GetAssessedMeasures(campaign).ToLookup(
            m => campaign.Limits.Any(t => t.Measure == m && AppliesToValues(t)), m => Text(campaign, m, measures[m]));
        return lines[false].Any() ? lines[true].Append(string.Join("; ", lines[false])) : lines[true];
    }

    /// <summary>
    /// Returns true if a limit can be compared with a single value. Limits on a probability or a standard deviation
    /// cannot.
    /// </summary>
    public static bool AppliesToValues(LimitSpec limit) => limit.Statistic is not ("prob" or "sd");

    /// <summary>Returns true if a value meets a limit.</summary>
    public static bool Meets(LimitSpec limit, double value) => LimitVerdict.Evaluate(
        limit.Text, Estimate.Exact(value, 1), StressCaseVerdict.ParseComparison(limit.Sign), limit.Limit)
        .Verdict == Verdict.Pass;

    private static string Text(Campaign campaign, int measure, double value)
    {
        var port = campaign.Measures[measure].Port;
        string DescribeLimit(LimitSpec limit) =>
            $", {(Meets(limit, value) ? "within" : "beyond")} the limit of "
            + QuantityFormatter.Format(limit.Limit, port.Unit);

        var limits = campaign.Limits.Where(t => t.Measure == measure && AppliesToValues(t) && !double.IsNaN(value))
            .DistinctBy(t => (t.Sign, t.Limit))
            .Select(DescribeLimit);
        var occurred = value > 0 ? ": yes" : ": no";
        var result = port.IsEvent ? occurred : $" {QuantityFormatter.Format(value, port.Unit)}";
        return MeasureLabels.Get(campaign, measure) + result + string.Concat(limits);
    }
}
