namespace ScenarioGrid.Kernel.Components;

/// <summary>Declares a class as a shock kind, and names its target.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ShockAttribute(string name, string slot, string stressInput) : Attribute
{
    /// <summary>Name of the kind in campaign files.</summary>
    public string Name { get; } = name;

    /// <summary>Name of the slot that selects the target instance.</summary>
    public string Slot { get; } = slot;

    /// <summary>Name of the stress input that the shock changes on the target instance.</summary>
    public string StressInput { get; } = stressInput;

    /// <summary>
    /// Optional key of the stress entry that selects one part of the target, such as the reserve of one asset, or null.
    /// The shock then changes the stress input of that part in a <see cref="PartMap"/>.
    /// </summary>
    public string? PartKey { get; init; }
}
