using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tracing;

/// <summary>A path that was selected by the measure of the tightest limit.</summary>
/// <remarks>
/// The tightest limit is the one whose estimate has the smallest relative margin. The margin of the worst path breaks
/// ties. A measure that is equal on all paths cannot rank them, so it gives way to the next limit, and then to the
/// objectives.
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
        var criteria = ListTightestFirst(plan, byMeasure);
        var (measure, adverseSign) = criteria.OrderBy(criterion => IsConstant(byMeasure[criterion.Measure])).First();
        var values = byMeasure[measure];
        var path = rank == PathRank.Worst
            ? PathRanking.FindWorst(values, adverseSign)
            : PathRanking.FindMedian(values, adverseSign);
        return new RankedPath(path, measure, values[path], values.Length, IsConstant(values));
    }

    private static IEnumerable<(int Measure, int AdverseSign)> ListTightestFirst(ScenarioPlan plan, double[][] values)
    {
        var usesMedians = plan.TracedCase is { UsesMedians: true };
        var limits = plan.Campaign.Limits.OrderBy(limit => limit.IsExact)
            .ThenBy(limit => GetMargin(limit, values[limit.Measure], usesMedians))
            .ThenBy(limit => GetWorstMargin(limit, values[limit.Measure]));
        var objectives = plan.Campaign.Objectives.Select(goal => (goal.Measure, goal.Maximise ? -1 : 1));
        return limits.Select(limit => (limit.Measure, limit.AdverseSign)).Concat(objectives);
    }

    private static double GetMargin(LimitSpec limit, double[] values, bool usesMedians)
    {
        var statistic = StatisticCatalog.Find(usesMedians ? StressCase.ToMedian(limit.Statistic) : limit.Statistic)!;
        return limit.Evaluate(statistic.Evaluate(new Sample(values))).Margin;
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
