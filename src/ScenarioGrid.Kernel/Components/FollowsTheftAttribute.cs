namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks an attack that only uses what another attack or a fault has stolen.</summary>
/// <remarks>It is not tested if it never starts, and the scenario stages nothing that could cause the theft.</remarks>
[AttributeUsage(AttributeTargets.Class)]
public sealed class FollowsTheftAttribute : Attribute;
