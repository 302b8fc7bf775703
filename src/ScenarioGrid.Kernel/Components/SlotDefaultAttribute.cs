namespace ScenarioGrid.Kernel.Components;

/// <summary>A rule that fills a list slot which a campaign omits. An empty list keeps the slot empty.</summary>
[AttributeUsage(AttributeTargets.Class)]
public abstract class SlotDefaultAttribute(string slot) : Attribute
{
    /// <summary>Name of the slot.</summary>
    public string Slot { get; } = slot;

    /// <summary>Returns true if a candidate, whose kind fits the slot, belongs in the owner's slot.</summary>
    public abstract bool Includes(IWiredInstance owner, IWiredInstance candidate);
}
