namespace ScenarioGrid.Client.Monitoring;

/// <summary>One version in the history of an instance.</summary>
/// <param name="Version">The number of the version, from 1. It is never used again, even after the instance is removed.
/// </param>
/// <param name="Hash">The SHA-256 of the definition, which includes the hashes of the tables, and of the warnings,
/// the chain and the assets.</param>
/// <param name="DataTime">The time of the data when this content was first seen.</param>
/// <param name="Block">The block at which this content was first seen, if any.</param>
/// <param name="ConfirmedTime">The time of the latest data with the same content. The age of the data is counted from
/// it.</param>
/// <param name="ConfirmedBlock">The latest block with the same content, if any.</param>
/// <param name="StoredAt">The time at which the version was stored.</param>
/// <param name="Bytes">The size of the definition and its tables.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SnapshotSummary")]
[Immutable]
public sealed record SnapshotSummary(
    [property: Id(0)] int Version,
    [property: Id(1)] string Hash,
    [property: Id(2)] DateTimeOffset DataTime,
    [property: Id(3)] SnapshotBlock? Block,
    [property: Id(4)] DateTimeOffset ConfirmedTime,
    [property: Id(5)] SnapshotBlock? ConfirmedBlock,
    [property: Id(6)] DateTimeOffset StoredAt,
    [property: Id(7)] long Bytes);

/// <summary>One version of an instance with its content.</summary>
/// <param name="Instance">The name of the instance.</param>
/// <param name="Summary">The version, its hash and its times.</param>
/// <param name="Content">The definition and its notes.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.Snapshot")]
[Immutable]
public sealed record Snapshot(
    [property: Id(0)] string Instance,
    [property: Id(1)] SnapshotSummary Summary,
    [property: Id(2)] SnapshotContent Content);

/// <summary>The choice of a version. With neither value, it is the latest.</summary>
/// <param name="Version">The number of the version.</param>
/// <param name="At">A time. The version is the latest one whose data time is not after it.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SnapshotSelector")]
[Immutable]
public sealed record SnapshotSelector(
    [property: Id(0)] int? Version = null,
    [property: Id(1)] DateTimeOffset? At = null)
{
    /// <summary>The choice of the latest version.</summary>
    public static SnapshotSelector Latest { get; } = new();
}

/// <summary>The result of storing a snapshot.</summary>
/// <param name="Snapshot">The version that has the content.</param>
/// <param name="IsNewVersion">False if the content equals that of the latest version.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.PushResponse")]
[Immutable]
public sealed record PushResponse(
    [property: Id(0)] SnapshotSummary Snapshot,
    [property: Id(1)] bool IsNewVersion);
