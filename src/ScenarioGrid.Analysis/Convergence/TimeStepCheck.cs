namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The result of simulating some cases of a run again on a finer time grid.</summary>
/// <param name="Tick">The longest tick of the finer grid, in seconds.</param>
/// <param name="StressTick">The shortest tick of the finer grid, in seconds.</param>
/// <param name="Paths">The number of paths of each case.</param>
/// <param name="Cases">The cases. It is empty if no tick of the run is longer than one block.</param>
public sealed record TimeStepCheck(double Tick, double StressTick, int Paths, IReadOnlyList<CheckedCase> Cases)
{
    /// <summary>The check of the tactic that came closest to breaking the reported configuration, or null.</summary>
    public CheckedTactic? Tactic { get; init; }
}

/// <summary>The comparison of a tactic that a search found on its own grid and on a finer one.</summary>
/// <param name="Attack">The name of the attack.</param>
/// <param name="Tick">The longest tick of the finer grid, in seconds.</param>
/// <param name="Case">The comparison.</param>
public sealed record CheckedTactic(string Attack, double Tick, CheckedCase Case);

/// <summary>The comparison of one cell in one case on the run's grid and on a finer one.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="Means">The means of the measures that the objectives and limits use.</param>
/// <param name="Limits">The limits, in campaign order.</param>
/// <param name="Error">The reason why there is no comparison, or null. The lists are then empty.</param>
public sealed record CheckedCase(
    long Cell, string? StressCase, IReadOnlyList<MeanComparison> Means, IReadOnlyList<LimitComparison> Limits,
    string? Error);
