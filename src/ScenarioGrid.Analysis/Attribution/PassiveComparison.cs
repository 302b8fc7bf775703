using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The results of a cell with the campaign's borrowers and with passive borrowers.</summary>
/// <param name="Assumed">The cell with the campaign's borrowers.</param>
/// <param name="Result">The result with passive borrowers.</param>
/// <param name="Passive">That result compared with the limits, or null if it is an error.</param>
public sealed record PassiveComparison(EvaluatedCell Assumed, CellResult Result, EvaluatedCell? Passive)
{
    /// <summary>The user-defined stress cases that pass with the campaign's borrowers only.</summary>
    /// <remarks>It is empty if a limit fails in the base case, because the stress cases are then skipped.</remarks>
    public IEnumerable<string> LostStressCases => (Passive?.StressCases ?? [])
        .Where(passive => !passive.IsAccepted)
        .Select(passive => passive.Name)
        .Where(name => Assumed.StressCases.Any(assumed => assumed.Name == name && assumed.IsAccepted));

    /// <summary>Returns the comparison of each assessed cell that was simulated with passive borrowers.</summary>
    public static IReadOnlyList<PassiveComparison> FindAll(DecisionState state)
    {
        var comparisons =
            from assumed in state.Frontier.FindAssessed(state.Campaign)
            join result in state.Evidence.PassiveResults on assumed.Index equals result.Cell
            let passive = result.Error is null ? Frontier.EvaluateCell(state.Campaign, state.Grid, result) : null
            select new PassiveComparison(assumed, result, passive);
        return [.. comparisons];
    }

    /// <summary>Returns the base case estimate of a limit's statistic with passive borrowers.</summary>
    public Estimate GetEstimate(Campaign campaign, LimitSpec limit) =>
        Result.At(limit.Measure, campaign.Statistics.ToList().IndexOf(limit.Statistic), campaign.Statistics.Count);
}
