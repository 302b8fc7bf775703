namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter of an attack as a fact: a property of the attacker's environment, such as a fee, that the attacker
/// cannot choose. A run never searches it.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AttackFactAttribute : Attribute;
