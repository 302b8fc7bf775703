namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a loss that can shrink again. A limit on its final value must also hold at its peak.</summary>
/// <param name="port">
/// The lane of the same class that measures the peak. If it is null, the peak is the port's own worst value of any
/// tick, so the port must be written in every tick.
/// </param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class PeakAttribute(string? port = null) : Attribute
{
    /// <summary>The lane that measures the peak, or null for the port itself.</summary>
    public string? Port { get; } = port;

    /// <summary>True if the port falls as the loss grows, as a net asset value does.</summary>
    /// <remarks>The component must give such a port its initial value when it starts.</remarks>
    public bool IsLowest { get; init; }
}
