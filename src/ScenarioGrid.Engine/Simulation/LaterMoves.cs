namespace ScenarioGrid.Engine.Simulation;

/// <summary>Markets that keep moving in a continuation, while the others are calm.</summary>
/// <param name="Instances">Their names. Those of other instances may be among them.</param>
/// <param name="End">The time in seconds until which they move.</param>
public sealed record LaterMoves(IReadOnlyList<string> Instances, double End);
