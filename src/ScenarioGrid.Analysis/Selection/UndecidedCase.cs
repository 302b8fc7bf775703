using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>An undecided result that could alter the recommendation once it is decided.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
public readonly record struct UndecidedCase(long Cell, string? StressCase)
{
    /// <summary>Returns the default stress cases in which an estimate breaches a limit, but not clearly.</summary>
    internal static IEnumerable<UndecidedCase> FindLikelyBreaches(EvaluatedCell cell, bool includeCombined) =>
        cell.StressCases
            .Where(result => result is { IsAccepted: true, IsInconclusive: true })
            .Where(result => includeCombined || result.Kind != StressCaseKind.Combined)
            .Select(result => new UndecidedCase(cell.Index, result.Name));
}
