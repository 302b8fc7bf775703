namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks an oracle that does not follow its market, so that no fall triggers a liquidation.</summary>
/// <remarks>The check of assumptions replaces a mild fall of that market with a failure of the peg.</remarks>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ConstantPriceAttribute : Attribute;
