namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The stratified sampling by which expected shortfalls of base cases were estimated again.</summary>
/// <param name="ScreenedPaths">The number of paths on which the markets alone were simulated.</param>
/// <param name="SelectedPaths">The number of the most extreme of those, which were simulated in full.</param>
/// <param name="Cells">The cells for which they were simulated, in ascending order.</param>
public sealed record TailSampling(int ScreenedPaths, int SelectedPaths, IReadOnlyList<long> Cells);
