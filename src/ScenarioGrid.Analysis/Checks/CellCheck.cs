namespace ScenarioGrid.Analysis.Checks;

/// <summary>The rows that one step adds to the table of check results.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Step">The first check of the step, which identifies it.</param>
/// <param name="Results">The results of the step's checks in the cases of the cell.</param>
public sealed record CellCheck(long Cell, PassCheck Step, IReadOnlyList<CaseCheck> Results)
{
    /// <summary>The result that removes the cell from the candidates for the recommendation, or null.</summary>
    public CaseCheck? Rejection { get; init; }
}
