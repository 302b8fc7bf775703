namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a duration for which the check of the horizon need not wait. Either it postpones no loss, or the component's
/// response time includes it. Every other duration has a <see cref="DelaysLossesAttribute"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DelaysNoLossesAttribute : Attribute;
