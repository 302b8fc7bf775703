namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The value of a tactic relative to the range that a configuration allows.</summary>
/// <param name="Parameter">The name of the parameter, or <c>at</c> for the onset.</param>
/// <param name="Position">The position in the range, from 0 to 1.</param>
public sealed record TacticPosition(string Parameter, double Position);
