namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a port that shows a liquidation, a default or the bearer of one.</summary>
/// <remarks>
/// The check of the horizon disregards growth that also occurs without any stress, such as fees. It makes no such
/// allowance for this port, because accounts can be liquidatable from the start.
/// </remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class CreditLossAttribute : Attribute;
