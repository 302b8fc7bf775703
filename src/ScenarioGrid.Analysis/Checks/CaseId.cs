namespace ScenarioGrid.Analysis.Checks;

/// <summary>The identity of a case within a cell.</summary>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="Tactic">The position of a tactic among the cell's attack cases, or null for the file's tactics.</param>
public sealed record CaseId(string? StressCase, int? Tactic = null)
{
    /// <summary>The base case with the tactics in the file.</summary>
    public static CaseId Base { get; } = new(StressCase: null);
}
