namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a port that is the bad debt of some loans divided by those loans.</summary>
/// <remarks>
/// A port with a key concerns the loans that involve the asset of that key, and any other port all loans. A higher cap
/// can inherit an unrelated breach only if a limit on such a port covers the loans that the cap admits.
/// </remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class LossRateAttribute : Attribute;
