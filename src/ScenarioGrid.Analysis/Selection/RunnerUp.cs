using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>An alternative to a chosen cell, with the changes that choosing it would cause.</summary>
/// <param name="Cell">The alternative.</param>
/// <param name="Chosen">The cell that it is compared with.</param>
/// <param name="Changes">The change of each objective from the chosen cell to the alternative.</param>
public sealed record RunnerUp(EvaluatedCell Cell, EvaluatedCell Chosen, IReadOnlyList<ObjectiveChange> Changes)
{
    /// <summary>The verdicts of the limits that the chosen cell passes and the alternative does not.</summary>
    public IEnumerable<LimitVerdict> LostLimits => Cell.Limits.Where((limit, i) =>
        limit.Verdict != Verdict.Pass && Chosen.Limits[i].Verdict == Verdict.Pass);

    /// <summary>The stress cases in which the chosen cell is accepted and the alternative fails.</summary>
    public IEnumerable<StressCaseResult> LostStressCases => Cell.StressCases.Where(result =>
        result.Fails && Chosen.StressCases.Any(chosen => chosen.IsAccepted && chosen.Name == result.Name));

    /// <summary>Compares an alternative with a chosen cell.</summary>
    public static RunnerUp Compare(EvaluatedCell cell, EvaluatedCell chosen, IReadOnlyList<Objective> objectives) =>
        new(cell, chosen, ObjectiveChange.Compare(chosen, cell, objectives));
}
