using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The correction for limits that are tested again because their first test was undecided.</summary>
internal static class RepeatedTest
{
    /// <summary>Widens the intervals of some limits, within the bounds of their measures.</summary>
    public static CellResult Widen(Campaign campaign, CellResult result, IEnumerable<int> limits)
    {
        Estimate[] estimates = [.. result.Estimates];
        var criteria = campaign.CriterionStatistics();
        foreach (var limit in limits)
        {
            var (measure, statistic) = criteria[campaign.Objectives.Count + limit];
            var position = measure * campaign.Statistics.Count + statistic;
            var original = result.Estimates[position];
            var widened = StatisticCatalog.Find(campaign.Statistics[statistic])!.WidenForRepeatedTest(original);
            var (lowest, highest) = campaign.Statistics[statistic] == "prob" ? (0, 1) : campaign.GetBounds(measure);
            estimates[position] = widened with
            {
                Low = original.Low >= lowest ? Math.Max(widened.Low, lowest) : widened.Low,
                High = original.High <= highest ? Math.Min(widened.High, highest) : widened.High,
            };
        }

        return result with { Estimates = estimates };
    }
}
