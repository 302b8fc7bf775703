namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a lane as a balance of an asset. The conservation check verifies that its change in each tick equals the
/// inflows minus the outflows.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BalanceAttribute(string asset) : Attribute
{
    /// <summary>Name of the asset.</summary>
    public string Asset { get; } = asset;
}
