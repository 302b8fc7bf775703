using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The results of a cell with the campaign's borrowers and with passive borrowers.</summary>
/// <param name="Assumed">The cell with the campaign's borrowers.</param>
/// <param name="Result">The result of <see cref="PassiveBorrowers.Simulate"/>.</param>
/// <param name="Passive">That result compared with the limits, or null if it is an error.</param>
public sealed record PassiveComparison(EvaluatedCell Assumed, CellResult Result, EvaluatedCell? Passive)
{
    /// <summary>The user-defined stress cases that pass with the campaign's borrowers only.</summary>
    /// <remarks>It is empty if a limit fails in the base case, because the stress cases are then skipped.</remarks>
    public IEnumerable<string> LostStressCases => (Passive?.StressCases ?? [])
        .Where(passive => !passive.IsAccepted)
        .Select(passive => passive.Name)
        .Where(name => Assumed.StressCases.Any(assumed => assumed.Name == name && assumed.IsAccepted));

    /// <summary>Compares a result with passive borrowers with the limits.</summary>
    public static PassiveComparison Create(
        Campaign campaign, CellGrid grid, EvaluatedCell assumed, CellResult result) =>
        new(assumed, result, result.Error is null ? Frontier.EvaluateCell(campaign, grid, result) : null);

    /// <summary>Returns the base case estimate of a limit's statistic with passive borrowers.</summary>
    public Estimate GetEstimate(Campaign campaign, LimitSpec limit) =>
        Result.At(limit.Measure, campaign.Statistics.ToList().IndexOf(limit.Statistic), campaign.Statistics.Count);
}
