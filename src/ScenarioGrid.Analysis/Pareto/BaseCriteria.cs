using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The objectives and limits in the base case of a result that has no error.</summary>
public static class BaseCriteria
{
    /// <summary>Returns the base case estimates of the objectives, followed by those of the limits.</summary>
    public static Estimate[] GetBaseCriteria(this CellResult result, Campaign campaign) =>
        [.. campaign.CriterionStatistics().Select(c => result.At(c.Measure, c.Statistic, campaign.Statistics.Count))];

    /// <summary>Returns the verdict of each limit in the base case.</summary>
    internal static LimitVerdict[] EvaluateBaseLimits(this CellResult result, Campaign campaign) =>
        StressCaseVerdict.Evaluate(campaign, result.GetBaseCriteria(campaign));
}
