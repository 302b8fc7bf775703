namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The paths that were simulated after the sweep for results that it left undecided.</summary>
/// <param name="Budget">The number of paths that were available, summed over all cells and cases.</param>
/// <param name="Used">The number of paths that were simulated.</param>
/// <param name="UndecidedCases">
/// The number of cases that could alter the decision or the status, and that the remaining budget cannot decide.
/// </param>
public sealed record ExtraPathUse(long Budget, long Used, int UndecidedCases);
