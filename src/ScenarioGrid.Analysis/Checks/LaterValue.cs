namespace ScenarioGrid.Analysis.Checks;

/// <summary>A limited figure that still holds, but is worse once the stresses have run to their end.</summary>
/// <param name="Limit">The index of the limit.</param>
/// <param name="Value">The estimate at that end.</param>
public sealed record LaterValue(int Limit, double Value);
