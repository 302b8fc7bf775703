namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a market or an oracle that computes its price from another one of its family. It runs in
/// <see cref="Stage.DerivedMarket"/> or <see cref="Stage.DerivedOracle"/>, so that the two prices belong to the same
/// tick. A lag would change their ratio whenever they move, and so liquidate loans of one asset against the other.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class DerivedPriceAttribute : Attribute;
