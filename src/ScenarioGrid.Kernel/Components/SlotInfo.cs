namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Metadata of a slot. A slot is a key in the campaign file that names another instance, or a list of instances.
/// </summary>
public sealed record SlotInfo(string Name, bool IsList, bool Required, IReadOnlyList<PortInfo> Ports);
