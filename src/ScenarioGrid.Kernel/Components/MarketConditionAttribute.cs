namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a stress input that only aggravates price moves, such as thin liquidity. The check of the horizon lets a
/// shock to it last for half the horizon, instead of waiting for its end.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MarketConditionAttribute : Attribute;
