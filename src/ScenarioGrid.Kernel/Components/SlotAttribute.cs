namespace ScenarioGrid.Kernel.Components;

/// <summary>Documents a slot of a component, or of every component that contains a part.</summary>
/// <remarks>A component's own description takes precedence over those of its parts.</remarks>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class SlotAttribute(string name, string meaning) : Attribute
{
    /// <summary>Name of the slot in campaign files.</summary>
    public string Name { get; } = name;

    /// <summary>
    /// The description, in full sentences. The first names the role of the instance in the slot. The others state what
    /// passes through the slot, such as a halt or a depeg, what does not, and the effect of omitting it.
    /// </summary>
    public string Meaning { get; } = meaning;

    /// <summary>
    /// True if the component works for the instance in the slot, as a hedger does for a vault. An instance that a sweep
    /// leaves out of such a slot is still part of the system, so its losses count.
    /// </summary>
    public bool IsClient { get; init; }

    /// <summary>
    /// True if the slot gives an asset's true value. An oracle in it stands for the oracle's market, because a stale or
    /// false price would otherwise count as true, and hide the loss that it causes.
    /// </summary>
    public bool IsMarket { get; init; }
}
