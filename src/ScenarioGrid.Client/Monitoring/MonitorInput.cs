namespace ScenarioGrid.Client.Monitoring;

/// <summary>The snapshot of a registered instance that a monitor has read.</summary>
/// <param name="Instance">The name of the registered instance, which belongs to the monitor's owner.</param>
/// <param name="Version">The version of the snapshot.</param>
/// <param name="Block">The block of the snapshot, or null if it has none.</param>
/// <param name="DataTime">The time of the data.</param>
/// <param name="IsFixed">
/// True if the campaign refers to a fixed version or date. Such data never counts as stale.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorInput")]
[Immutable]
public sealed record MonitorInput(
    [property: Id(0)] string Instance,
    [property: Id(1)] long Version,
    [property: Id(2)] long? Block,
    [property: Id(3)] DateTimeOffset DataTime,
    [property: Id(4)] bool IsFixed);
