namespace ScenarioGrid.Kernel.Components;

/// <summary>The measurement of a loss at its peak. See <see cref="PeakAttribute"/>.</summary>
/// <param name="Port">The name of the port to read, which may be the loss itself.</param>
/// <param name="Aggregation">The aggregation over time that gives the worst value.</param>
public sealed record PortPeak(string Port, Aggregation Aggregation);
