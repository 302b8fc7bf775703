using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The figures of the current configuration and the proposal, before the run has checked them.</summary>
/// <remarks>They have no verdict, because tactics, assumptions and the time step can still change it.</remarks>
public static class PreliminaryText
{
    /// <summary>Returns a heading and a line for each limit or, without limits, each objective.</summary>
    /// <returns>The lines, or none if the cell has no result yet or the campaign has no criteria.</returns>
    public static string[] Describe(RunFolder run, long cell)
    {
        var campaign = run.Campaign;
        var criteria = campaign.CriterionStatistics().Count;
        if (criteria == 0 || run.Find(cell) is not { } result)
        {
            return [];
        }

        var subject = cell == campaign.Current ? "current configuration" : "proposal";
        var shown = Enumerable.Range(0, criteria).Skip(campaign.Limits.Count > 0 ? campaign.Objectives.Count : 0);
        var lines = result.Error is { } error
            ? [$"It could not be computed: {error}"]
            : shown.Select(criterion => DescribeCriterion(campaign, result, criterion));
        return [$"Preliminary figures of the {subject} (not yet checked; 95 % intervals in brackets):", .. lines];
    }

    private static string DescribeCriterion(Campaign campaign, CellResult result, int criterion)
    {
        var (measure, position) = campaign.CriterionStatistics()[criterion];
        var statistic = campaign.Statistics[position];
        var unit = campaign.GetUnit(measure, statistic);
        var limits = Figures.GetLimits(campaign, measure, statistic);
        string Format(Estimate estimate)
        {
            if (campaign.Measures[measure].IsExact && estimate.Value >= Figures.MinUnlimited)
            {
                return "unlimited";
            }

            var interval = Figures.FormatInterval(estimate, unit, limits);
            return estimate.HasData ? $"{Figures.Format(estimate.Value, unit, limits)} ({interval})" : interval;
        }

        var baseCase = result.At(measure, position, campaign.Statistics.Count);
        var text = $"{MeasureLabels.Get(campaign, measure, statistic)}: base case {Format(baseCase)}";
        if (criterion < campaign.Objectives.Count)
        {
            return text;
        }

        var limit = campaign.Limits[criterion - campaign.Objectives.Count];
        var direction = limit.AdverseSign;

        var worst = result.StressCases.Zip(campaign.StressCases.All)
            .Where(pair => pair.First.Length > 0 && pair.First[criterion].HasData)
            .OrderByDescending(pair => direction * pair.First[criterion].Value)
            .ThenByDescending(pair => pair.First[criterion].High - pair.First[criterion].Low);
        foreach (var (estimates, stressCase) in worst.Take(1))
        {
            var isMedian = stressCase.UsesMedians && StressCase.ToMedian(statistic) != statistic;
            text += $"; worst stress case {(isMedian ? "median " : "")}{Format(estimates[criterion])}";
        }

        return $"{text}; limit {limit.Symbol} {Figures.FormatExact(limit.Limit, unit)}";
    }
}
