using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>One side of a comparison between two cells, which may belong to different runs.</summary>
/// <param name="Campaign">The campaign of the cell.</param>
/// <param name="Grid">The cells of that campaign.</param>
/// <param name="Result">The result of the cell, which must not be an error.</param>
public sealed record ComparedCell(Campaign Campaign, CellGrid Grid, CellResult Result)
{
    /// <summary>True if racing stopped the base case, whose few paths may have missed the losses.</summary>
    public bool HasShortBaseCase => Result.IsStopped && Result.Paths < Campaign.Paths;

    /// <summary>Returns the recommended cell of a run, or its only cell. Returns null if there is neither.</summary>
    public static long? FindDefault(DecisionState state) =>
        state.Frontier.Recommendation?.Cell.Index ?? (state.Grid.Count == 1 ? 0 : null);

    /// <summary>Returns the estimate of a statistic of a measure, or null if the campaign does not have it.</summary>
    public Estimate? Find(string measure, string statistic)
    {
        var (measureIndex, statisticIndex) = GetIndices(measure, statistic);
        return measureIndex < 0 || statisticIndex < 0
            ? null
            : Result.At(measureIndex, statisticIndex, Campaign.Statistics.Count);
    }

    /// <summary>
    /// Returns the <see cref="BatchResiduals"/> of a statistic, or null if no objective or limit uses it.
    /// </summary>
    internal float[]? FindResiduals(string measure, string statistic) => Result.Residuals.ElementAtOrDefault(
        Campaign.CriterionStatistics().ToList().IndexOf(GetIndices(measure, statistic)));

    private (int Measure, int Statistic) GetIndices(string measure, string statistic) =>
        (Campaign.IndexOfMeasure(measure), Campaign.Statistics.ToList().IndexOf(statistic));
}
