using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Tracing;

/// <summary>A path that was selected by its value of the campaign's first objective.</summary>
/// <param name="Path">The number of the path.</param>
/// <param name="Value">The objective's measure on the path.</param>
/// <param name="PathCount">The number of paths that were ranked.</param>
/// <param name="AreAllEqual">True if all ranked paths have the same value.</param>
public sealed record RankedPath(int Path, double Value, int PathCount, bool AreAllEqual)
{
    /// <summary>Finds the path of a cell that has a given rank.</summary>
    /// <param name="plan">The plan of a campaign that has an objective.</param>
    /// <param name="cell">The number of the cell.</param>
    /// <param name="rank">The rank of the path.</param>
    /// <param name="known">The first objective's measure on every path, or null to simulate the paths again.</param>
    /// <param name="maxPaths">The maximum number of paths to simulate again, starting from the first.</param>
    /// <exception cref="ScenarioFaultException">A simulated path violates an invariant.</exception>
    public static RankedPath Find(ScenarioPlan plan, long cell, PathRank rank, double[]? known, int maxPaths)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var objective = plan.Campaign.Objectives[0];
        var values = known ?? PathTrace.ComputeValues(plan, cell, maxPaths)[objective.Measure];
        var path = rank == PathRank.Worst
            ? PathRanking.FindWorst(objective, values)
            : PathRanking.FindMedian(objective, values);
        var areAllEqual = Array.TrueForAll(values, value => value.Equals(values[path]));
        return new RankedPath(path, values[path], values.Length, areAllEqual);
    }
}

/// <summary>The position of a path when the paths of a cell are sorted by an objective.</summary>
public enum PathRank
{
    /// <summary>The path with the worst value.</summary>
    Worst,

    /// <summary>The path with the median value.</summary>
    Median,
}
