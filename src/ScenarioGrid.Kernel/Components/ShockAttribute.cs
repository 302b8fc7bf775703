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
}
