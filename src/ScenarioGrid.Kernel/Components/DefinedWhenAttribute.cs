namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a port that describes events, and is undefined on paths where the named port counted none. Those paths are
/// excluded from all statistics. If the attribute is applied several times, one positive count is enough.
/// </summary>
/// <remarks>
/// A port that is measured by its final value uses the final count. Any other port uses the count over all ticks.
/// </remarks>
[AttributeUsage(AttributeTargets.Property, AllowMultiple = true)]
public sealed class DefinedWhenAttribute(string port) : Attribute
{
    /// <summary>Property name of the lane that counts the events. It is positive if any occurred.</summary>
    public string Port { get; } = port;

    /// <summary>Row of the counting lane.</summary>
    public int Row { get; init; }
}
