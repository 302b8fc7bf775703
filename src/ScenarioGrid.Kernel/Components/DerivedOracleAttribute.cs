namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks an oracle that computes its price from another oracle whenever it is called. It runs in
/// <see cref="Stage.DerivedOracle"/>, so that the two prices always belong to the same tick.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class DerivedOracleAttribute : Attribute;
