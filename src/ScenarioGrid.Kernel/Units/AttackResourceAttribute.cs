namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter as a resource of the attacker, such as a budget. The attacker may use less, so a larger value must
/// never make the target safer.
/// </summary>
/// <remarks>
/// The severity of the attack multiplies a quantity, up to its upper bound. It does not change a switch or a choice.
/// </remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AttackResourceAttribute : Attribute;
