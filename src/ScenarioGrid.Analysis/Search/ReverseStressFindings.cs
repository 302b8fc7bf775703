using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Search;

/// <summary>
/// A reserve that a stress has largely used up. A reserve is a measure whose port is marked with <c>[Reserve]</c>,
/// because it is a stock that is drawn down under stress.
/// </summary>
/// <param name="Measure">The index of the measure of the reserve.</param>
/// <param name="RemainingShare">The mean of the reserve under stress, divided by its mean in the base case.</param>
public sealed record DepletedReserve(int Measure, double RemainingShare);

/// <summary>Selects the results of a reverse stress test that are worth reporting.</summary>
public static class ReverseStressFindings
{
    /// <summary>The share of its base case value below which a reserve counts as depleted.</summary>
    private const double DepletedShare = 0.5;

    /// <summary>A combined stress takes precedence if its distance is below this share of the nearest single
    /// one.</summary>
    private const double CombinedDistanceRatio = 0.9;

    /// <summary>Returns the breaking point that is nearest to the base case, or null if there is none.</summary>
    public static BreakingPoint? FindNearest(IEnumerable<BreakingPoint?> points) =>
        points.OfType<BreakingPoint>().MinBy(point => point.Evaluation.Distance);

    /// <summary>Returns true if a combined stress fails clearly closer to the base case than any single one.</summary>
    public static bool IsCombinedNearer(BreakingPoint? combined, BreakingPoint? nearestSingle) =>
        combined is not null
        && (nearestSingle is null
            || combined.Evaluation.Distance < CombinedDistanceRatio * nearestSingle.Evaluation.Distance);

    /// <summary>Returns the reserve that a stress depletes most, or null if it depletes none.</summary>
    public static DepletedReserve? FindDepletedReserve(
        Campaign campaign, StressEvaluation baseCase, StressEvaluation stressed)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        double GetMean(StressEvaluation evaluation, int measure) =>
            evaluation.Result.At(measure, mean, campaign.Statistics.Count).Value;

        var reserves = Enumerable.Range(0, campaign.Measures.Count)
            .Where(measure => campaign.Measures[measure].Port.IsReserve && GetMean(baseCase, measure) > 0);
        return reserves
            .Select(measure => new DepletedReserve(measure, GetMean(stressed, measure) / GetMean(baseCase, measure)))
            .Where(reserve => reserve.RemainingShare < DepletedShare)
            .MinBy(reserve => reserve.RemainingShare);
    }
}
