namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a loss that never shrinks, so that it needs no <see cref="PeakAttribute"/>.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class CumulativeAttribute : Attribute;
