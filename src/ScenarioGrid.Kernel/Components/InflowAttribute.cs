namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a lane as the amount of an asset that entered the component in this tick. A net flow may be negative.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class InflowAttribute(string asset) : Attribute
{
    /// <summary>Name of the asset.</summary>
    public string Asset { get; } = asset;
}
