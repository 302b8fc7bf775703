using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tracing;

/// <summary>A path that was selected by the measure of the tightest limit.</summary>
/// <remarks>
/// <see cref="LimitResult.FindTightest"/> chooses the limit from estimates on the ranked paths, and the margin of the
/// worst path breaks ties. A measure that is equal on all paths cannot rank them. If all limits have such measures, the
/// objectives rank the paths.
/// </remarks>
/// <param name="Path">The number of the path.</param>
/// <param name="Measure">The index of the measure by which the paths were ranked.</param>
/// <param name="Value">The measure on the path.</param>
/// <param name="PathCount">The number of paths that were ranked.</param>
/// <param name="AreAllEqual">True if all ranked paths have the same value.</param>
public sealed record RankedPath(int Path, int Measure, double Value, int PathCount, bool AreAllEqual)
{
    /// <summary>Finds the path of a cell that has a given rank.</summary>
    /// <param name="plan">The plan of a campaign that has a limit or an objective.</param>
    /// <param name="cell">The number of the cell.</param>
    /// <param name="rank">The rank of the path.</param>
    /// <param name="known">The values of each measure on every path, or null to simulate the paths again.</param>
    /// <param name="maxPaths">The maximum number of paths to simulate again, starting from the first.</param>
    /// <exception cref="ScenarioFaultException">A simulated path violates an invariant.</exception>
    public static RankedPath Find(ScenarioPlan plan, long cell, PathRank rank, double[][]? known, int maxPaths)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var byMeasure = known ?? PathTrace.ComputeValues(plan, cell, maxPaths);
        var (measure, adverseSign) = ChooseCriterion(plan, byMeasure);
        var values = byMeasure[measure];
        var path = rank == PathRank.Worst
            ? PathRanking.FindWorst(values, adverseSign)
            : PathRanking.FindMedian(values, adverseSign);
        return new RankedPath(path, measure, values[path], values.Length, IsConstant(values));
    }

    private static (int Measure, int AdverseSign) ChooseCriterion(ScenarioPlan plan, double[][] values)
    {
        var campaign = plan.Campaign;
        bool IsOfOtherCase(int measure) => plan.NamedCase is { } named && !campaign.GetCases(measure).Contains(named);
        var varying = campaign.Limits.Index()
            .Where(limit => !IsOfOtherCase(limit.Item.Measure) && !IsConstant(values[limit.Item.Measure]))
            .OrderBy(limit => GetWorstMargin(limit.Item, values[limit.Item.Measure]));
        var results = varying.Select(limit => Evaluate(plan, limit.Index, values[limit.Item.Measure]));
        if (LimitResult.FindTightest(campaign, results) is { Limit: var tightest })
        {
            return (campaign.Limits[tightest].Measure, campaign.Limits[tightest].AdverseSign);
        }

        var objectives = campaign.Objectives.Select(goal => (goal.Measure, AdverseSign: goal.Maximise ? -1 : 1));
        var limits = campaign.Limits.Select(limit => (limit.Measure, limit.AdverseSign));
        return objectives.Concat(limits).MinBy(c => (IsOfOtherCase(c.Measure), IsConstant(values[c.Measure])));
    }

    private static LimitResult Evaluate(ScenarioPlan plan, int index, double[] values)
    {
        var limit = plan.Campaign.Limits[index];
        var name = plan.TracedCase is { UsesMedians: true } ? StressCase.ToMedian(limit.Statistic) : limit.Statistic;
        var (lowest, highest) = plan.Campaign.GetBounds(limit.Measure);
        var estimate = StatisticCatalog.Get(name).Evaluate(new Sample(values, lowest, highest));
        return new LimitResult(index, estimate, limit.Evaluate(estimate));
    }

    private static double GetWorstMargin(LimitSpec limit, double[] values)
    {
        var worst = values[PathRanking.FindWorst(values, limit.AdverseSign)];
        return limit.Evaluate(Estimate.Exact(worst, paths: 1)).Margin;
    }

    private static bool IsConstant(double[] values) => Array.TrueForAll(values, value => value.Equals(values[0]));
}

/// <summary>The position of a path when the paths of a cell are sorted by a measure.</summary>
public enum PathRank
{
    /// <summary>The path with the worst value.</summary>
    Worst,

    /// <summary>The path with the median value.</summary>
    Median,
}
