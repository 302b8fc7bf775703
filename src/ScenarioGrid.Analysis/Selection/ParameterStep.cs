using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// The effect of moving one parameter of the recommended cell to the next lower or higher value in the sweep.
/// </summary>
/// <param name="Parameter">The name of the parameter.</param>
/// <param name="Neighbour">The cell that the step leads to.</param>
/// <param name="Changes">The change of each objective from the recommended cell to the neighbour.</param>
public sealed record ParameterStep(string Parameter, EvaluatedCell Neighbour, IReadOnlyList<ObjectiveChange> Changes);
