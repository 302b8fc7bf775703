using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The figures of the current configuration and the proposal, before the run has checked them.</summary>
/// <remarks>They have no verdict, because tactics, assumptions and the time step can still change it.</remarks>
public static class PreliminaryText
{
    /// <summary>Returns a heading and a line for each limit or, without limits, each objective.</summary>
    /// <returns>The lines, or none if the cell has no result yet or the campaign has no criteria.</returns>
    public static string[] Describe(RunFolder run, long cell)
    {
        var campaign = run.Campaign;
        if (campaign.CriterionStatistics().Count == 0 || run.Find(cell) is not { } result)
        {
            return [];
        }

        var subject = cell == campaign.Current ? "current configuration" : "proposal";
        var heading = $"Preliminary figures of the {subject} (not yet checked):";
        if (result.Error is { } error)
        {
            return [heading, $"It could not be computed: {error}"];
        }

        var evaluated = Frontier.EvaluateCell(campaign, run.Grid, result);
        var worst = LimitResult.List(campaign, evaluated, result).GroupBy(
            limit => limit.Limit, (_, cases) => cases.OrderBy(limit => limit.Outcome.Margin).First().Estimate);

        // A limit that applies to many cases appears only in its worst.
        var all = Metric.FromLimits(campaign).Zip(worst, (limit, estimate) => (Limit: limit, Estimate: estimate));
        var limits = all.GroupBy(row => (row.Limit.BaseName, row.Limit.Statistic, row.Limit.Limit))
            .Select(cases => cases.MinBy(row => row.Limit.Read(row.Estimate).Margin));
        var lines = campaign.Limits.Count > 0
            ? limits.Select(row => Describe(row.Limit, row.Estimate))
            : Metric.FromObjectives(campaign).Zip(evaluated.Objectives, Describe);
        return [heading, .. lines];
    }

    private static string Describe(Metric metric, Estimate estimate)
    {
        var value = ReadingText.FormatValue(metric, metric.Read(estimate));
        return $"{metric.Label}: {value}{(metric.Limit is null ? "" : $", limit {metric.FormatLimit()}")}";
    }
}
