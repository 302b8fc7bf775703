namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a lane as the amount of an asset that left the component in this tick.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class OutflowAttribute(string asset) : Attribute
{
    /// <summary>Name of the asset.</summary>
    public string Asset { get; } = asset;
}
