using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>A limit on a percentile or a probability, as a bound on the share of the paths that breach it.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="ToleratedShare">The share of the paths that may breach it, above 0 and below 1.</param>
internal sealed record CountedLimit(LimitSpec Limit, double ToleratedShare)
{
    private readonly bool _countsEvents = Limit.Estimator.LimitTest == LimitTest.EventCount;

    /// <summary>Returns null for any other limit.</summary>
    public static CountedLimit? From(Campaign campaign, int index, bool usesMedians)
    {
        var limit = campaign.Limits[index];
        limit = usesMedians ? limit with { Statistic = StressCase.ToMedian(limit.Statistic) } : limit;
        var share = limit.Estimator.LimitTest switch
        {
            LimitTest.EventCount => limit.IsUpper ? limit.Limit : 1 - limit.Limit,
            _ => limit.GetToleratedShare(),
        };
        return share is > 0 and < 1 ? new CountedLimit(limit, share) : null;
    }

    /// <summary>Returns the number of paths that count against the limit.</summary>
    public int CountBreaches(double[] values) => values.Count(value => !double.IsNaN(value) && IsBreach(value));

    private bool IsBreach(double value) => _countsEvents
        ? value > 0 == Limit.IsUpper
        : Limit.Evaluate(Estimate.Exact(value, paths: 1)).Verdict != Verdict.Pass;
}
