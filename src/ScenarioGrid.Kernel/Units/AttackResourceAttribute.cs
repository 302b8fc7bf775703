namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter as a resource of the attacker, such as a budget. The severity of the attack multiplies it, up to
/// its upper bound.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AttackResourceAttribute : Attribute;
