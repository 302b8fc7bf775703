namespace ScenarioGrid.Engine.Simulation;

/// <summary>The case that a plan continues beyond the horizon.</summary>
/// <param name="Ticks">Its number of ticks. They are also the first ticks of the continuation.</param>
/// <param name="CreatePlan">Creates its plan.</param>
internal sealed record ShorterCase(int Ticks, Func<ScenarioPlan> CreatePlan);
