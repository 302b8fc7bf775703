using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>An attack route and the name of the instance that it attacks.</summary>
public sealed record InstanceRoute(string Instance, AttackRoute Route);
