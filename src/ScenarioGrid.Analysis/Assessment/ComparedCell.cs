using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>One side of a comparison between two cells, which may belong to different runs and releases.</summary>
/// <param name="Columns">The meaning of the values in the result.</param>
/// <param name="Result">The result of the cell, which must not be an error.</param>
public sealed record ComparedCell(RunColumns Columns, CellResult Result)
{
    /// <summary>True if racing stopped the base case, whose few paths may have missed the losses.</summary>
    public bool HasShortBaseCase => Result.IsStopped && Result.Paths < Columns.Paths;

    /// <summary>Returns the estimate of a statistic of a measure, or null if the run does not have it.</summary>
    public Estimate? Find(string measure, string statistic) =>
        Columns.IndexOfEstimate(measure, statistic) is >= 0 and var index ? Result.Estimates[index] : null;

    /// <summary>
    /// Returns the <see cref="BatchResiduals"/> of a statistic, or null if no objective or limit uses it.
    /// </summary>
    internal float[]? FindResiduals(string measure, string statistic) => Result.Residuals.ElementAtOrDefault(
        Columns.Criteria.ToList().FindIndex(criterion => criterion.Is(measure, statistic)));
}
