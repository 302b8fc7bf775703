namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a port that has a value only if some event occurred, such as the size of a liquidation. The attribute names a
/// second port, which counts the events. Paths with a count of 0 are excluded from the statistics of the marked port.
/// If the attribute is applied several times, one positive count is enough.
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
