namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks an oracle whose price can move, but not with a discount of its token on the market.</summary>
/// <remarks>
/// A run then states that a lender's loss rests on the assumed size of a depeg. For a price that never moves, use
/// <see cref="ConstantPriceAttribute"/>, which implies this.
/// </remarks>
[AttributeUsage(AttributeTargets.Class)]
public sealed class IgnoresMarketAttribute : Attribute;
