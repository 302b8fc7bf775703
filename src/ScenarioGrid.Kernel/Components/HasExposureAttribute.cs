namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a port that can reach the component's exposure on a rare path, but that the event timeline does not report as
/// a loss. See <see cref="Component.GetExposure"/>. A port with a <see cref="LossAttribute"/> does not need it.
/// </summary>
/// <remarks>The exposure of a fraction is 1.</remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class HasExposureAttribute : Attribute;
