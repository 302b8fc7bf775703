namespace ScenarioGrid.Kernel.Components;

/// <summary>Sets the maximum number of instances that a list slot can name.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class MaxCountAttribute(string slot, int count) : Attribute
{
    /// <summary>Name of the slot.</summary>
    public string Slot { get; } = slot;

    /// <summary>Maximum number of instances.</summary>
    public int Count { get; } = count;
}
