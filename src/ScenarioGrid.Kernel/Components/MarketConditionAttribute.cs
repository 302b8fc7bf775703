namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a stress input that only aggravates price moves, such as thin liquidity. The check of the horizon does not
/// wait for the end of a shock to it.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MarketConditionAttribute : Attribute;
