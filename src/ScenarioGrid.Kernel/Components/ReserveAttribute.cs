namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a port as a reserve that is depleted under stress, such as the capital of a fund or the depth of a pool.
/// Reverse stress tests report which reserve ran out first.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ReserveAttribute : Attribute;
