using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>Describes the values that the measures of the objectives and limits have on one path.</summary>
internal static class PathOutcome
{
    /// <summary>Returns one line per measure that has a limit, and one line for all other measures.</summary>
    /// <param name="plan">The plan of the replayed case. Measures that only other cases have are left out.</param>
    /// <param name="measures">The value of every measure on the path.</param>
    public static IEnumerable<string> GetLines(ScenarioPlan plan, IReadOnlyList<double> measures)
    {
        var campaign = plan.Campaign;
        var shown = plan.NamedCase ?? 0;
        bool IsInCase(int measure) => campaign.GetCases(measure).DefaultIfEmpty(shown).Contains(shown);
        bool HasLimit(int measure) =>
            campaign.Limits.Any(limit => limit.Measure == measure && limit.Estimator.IsComparableWithPaths);
        string Describe(int measure) => Text(campaign, measure, measures[measure]);

        var assessed = PathRecording.GetAssessedMeasures(campaign).Where(IsInCase).ToList();
        var withLimit = assessed.Where(HasLimit).Select(Describe).ToList();
        var withoutLimit = assessed.Where(measure => !HasLimit(measure)).Select(Describe).ToList();
        return withoutLimit.Count > 0 ? withLimit.Append(string.Join("; ", withoutLimit)) : withLimit;
    }

    /// <summary>Returns true if a value meets a limit.</summary>
    public static bool Meets(LimitSpec limit, double value)
    {
        var comparison = limit.Comparison;
        var result = LimitVerdict.Evaluate(limit.Text, Estimate.Exact(value, 1), comparison, limit.Limit);
        return result.Verdict == Verdict.Pass;
    }

    private static string Text(Campaign campaign, int measure, double value)
    {
        var port = campaign.Measures[measure].Port;
        string DescribeLimit(LimitSpec limit) =>
            $", {(Meets(limit, value) ? "within" : "beyond")} the limit of "
            + Figures.FormatExact(limit.Limit, port.Unit);

        var limits = campaign.Limits
            .Where(t => t.Measure == measure && t.Estimator.IsComparableWithPaths && !double.IsNaN(value))
            .DistinctBy(t => (t.Comparison, t.Limit))
            .ToList();
        var figure = Figures.Format(value, port.Unit, [.. limits.Select(limit => limit.Limit)]);
        var occurred = value > 0 ? ": yes" : ": no";
        var result = port.IsEvent ? occurred : $" {figure}";
        return MeasureLabels.Get(campaign, measure) + result + string.Concat(limits.Select(DescribeLimit));
    }
}
