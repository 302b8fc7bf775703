namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Averages a port over items, such as requests, instead of over time. Each tick is weighted by the value of the named
/// port. A path with no items has no mean and is excluded from statistics.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MeanOverAttribute(string port) : Attribute
{
    /// <summary>Property name of the lane that counts the items in each tick.</summary>
    public string Port { get; } = port;

    /// <summary>
    /// True if that lane holds a level, such as a flag or a reserve, instead of a count per tick. Each tick is then
    /// also weighted by its length.
    /// </summary>
    public bool IsLevel { get; init; }

    /// <summary>
    /// Property name of a lane that is summed instead of the weighted port, or null. A wait needs one if a stoppage
    /// also delays the items of earlier ticks. The weight must then be positive, so that every path has a mean.
    /// </summary>
    public string? Total { get; init; }
}
