namespace ScenarioGrid.Analysis.Selection;

/// <summary>An undecided result that could alter the recommendation once it is decided.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
public readonly record struct UndecidedCase(long Cell, string? StressCase);
