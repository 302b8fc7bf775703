namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Requires at least one of the listed slots to be set, because the component has no effect otherwise.
/// </summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class RequiresAnySlotAttribute(params string[] slots) : Attribute
{
    /// <summary>Names of the slots.</summary>
    public IReadOnlyList<string> Slots { get; } = slots;
}
