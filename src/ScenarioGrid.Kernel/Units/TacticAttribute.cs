namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter of an attack as a tactic: a choice that the attacker makes after seeing the configuration.
/// </summary>
/// <remarks>A run searches the range that the attack returns from <c>GetTacticRanges</c>.</remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class TacticAttribute : Attribute;
