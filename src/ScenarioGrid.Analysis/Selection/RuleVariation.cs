using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Other inputs to the <see cref="DecisionRule"/> than those of the campaign file.</summary>
/// <param name="PrimaryObjective">The index of the objective that decides.</param>
/// <param name="Worths">The price of each objective in base units of the primary one, or null for none.</param>
/// <param name="ExcludedCases">The names of the stress cases to leave out.</param>
public sealed record RuleVariation(
    int PrimaryObjective, IReadOnlyList<double?> Worths, IReadOnlySet<string> ExcludedCases)
{
    /// <summary>Applies the rule with these inputs.</summary>
    /// <returns>
    /// The cells under these inputs, with the primary objective first, and the recommendation. That is null if the
    /// campaign has none.
    /// </returns>
    public (IReadOnlyList<EvaluatedCell> Cells, Recommendation? Recommendation) Apply(
        Campaign campaign, CellGrid grid, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        var included = campaign.StressCases.All.Where(stressCase => !ExcludedCases.Contains(stressCase.Name));
        var stressCases = campaign.StressCases with { All = [.. included] };
        EvaluatedCell[] cells = [.. frontier.Cells.Select(cell => Vary(cell, stressCases))];
        var objectives = Reorder([.. campaign.Objectives.Zip(Worths, (o, worth) => o with { Worth = worth })]);
        var rule = DecisionRule.Create(campaign with { Objectives = objectives }, grid);
        return (cells, frontier.Recommendation is null ? null : rule.Apply(cells));
    }

    private EvaluatedCell Vary(EvaluatedCell cell, StressCaseSet stressCases)
    {
        StressCaseResult[] cases = [.. cell.StressCases.Where(result => !ExcludedCases.Contains(result.Name))];
        return cell with
        {
            Objectives = Reorder(cell.Objectives),
            Residuals = Reorder(cell.Residuals),
            StressCases = [.. cases.Select(result => result with { Objectives = Reorder(result.Objectives) })],
            PassesRequiredCases = cases.Count(result => !result.IsAccepted) <= stressCases.MaxFailures,
            FailsRequiredCases = cases.Count(result => result.Fails) > stressCases.MaxFailures,
        };
    }

    private T[] Reorder<T>(IReadOnlyList<T> all) =>
        all.Count == 0 ? [] : [all[PrimaryObjective], .. all.Where((_, index) => index != PrimaryObjective)];
}
