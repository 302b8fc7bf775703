namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks an input that reads a <see cref="QuotingComponent"/> as it was at the end of the previous tick, after that
/// tick's orders and before this tick's arbitrage. An on-chain oracle records this price. On a part, the attribute
/// applies to all its inputs.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ClosingValueAttribute : Attribute;
