using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The base-case estimates of a run by cell, measure and statistic.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="results">The results, at most one per cell.</param>
public abstract class ResultLookup(Campaign campaign, IEnumerable<CellResult> results)
{
    private readonly Dictionary<string, int> _statisticPositions = campaign.Statistics.Index()
        .DistinctBy(entry => entry.Item)
        .ToDictionary(entry => entry.Item, entry => entry.Index);

    /// <summary>The campaign.</summary>
    public Campaign Campaign { get; } = campaign;

    /// <summary>The results by cell number.</summary>
    public IReadOnlyDictionary<long, CellResult> Results { get; } = results.ToDictionary(result => result.Cell);

    /// <summary>Returns a statistic of a measure in a cell, or null if the cell has no result.</summary>
    public Estimate? GetEstimate(long cell, int measure, string statistic)
    {
        if (!_statisticPositions.TryGetValue(statistic, out var position)
            || !Results.TryGetValue(cell, out var result)
            || result.Error is not null)
        {
            return null;
        }

        return result.At(measure, position, Campaign.Statistics.Count);
    }

    /// <summary>Returns the base-case value of an upper limit's statistic with peak instead of final losses.
    /// </summary>
    /// <remarks>For a sum, the increases of its terms are added, which is exact only for the mean.</remarks>
    /// <returns>The value, or null if the limit bounds no loss whose peak is a measure of its own.</returns>
    public double? GetValueAtPeak(long cell, LimitSpec limit)
    {
        var measure = Campaign.Measures[limit.Measure];
        double? increase = null;
        foreach (var (position, index) in measure.GetMeasuredTerms(limit.Measure).Index())
        {
            var atPeak = Campaign.IndexOfPeak(index);
            if (atPeak >= 0 && atPeak != index
                && GetValue(cell, Campaign.Measures[atPeak].Name, limit.Statistic) is { } peak)
            {
                var factor = measure.IsSum ? measure.Factors[position] : 1;
                var final = GetValue(cell, Campaign.Measures[index].Name, limit.Statistic);
                increase = (increase ?? 0) + factor * (peak - final);
            }
        }

        return limit.IsUpper ? GetValue(cell, measure.Name, limit.Statistic) + increase : null;
    }

    /// <summary>Returns the base-case value of a statistic, or null if the cell, measure or data is missing.</summary>
    /// <param name="cell">The number of the cell, or null.</param>
    /// <param name="measure">The name of the measure, such as <c>vaults.badDebt</c>.</param>
    /// <param name="statistic">The name of the statistic, such as <c>mean</c>.</param>
    public double? GetValue(long? cell, string measure, string statistic)
    {
        var index = Campaign.IndexOfMeasure(measure);
        if (cell is null || index < 0)
        {
            return null;
        }

        var value = GetEstimate(cell.Value, index, statistic)?.Value;
        return value is { } number && double.IsFinite(number) ? number : null;
    }
}
