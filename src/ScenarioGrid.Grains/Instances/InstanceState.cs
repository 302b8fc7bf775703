using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The persistent state of a registered instance.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceState")]
[Immutable]
internal sealed record InstanceState
{
    /// <summary>The component kind, or null if the instance is not registered or is being removed.</summary>
    [Id(0)]
    public string? Kind { get; init; }

    /// <summary>The highest version that an instance of this name has ever had.</summary>
    [Id(1)]
    public int LastVersion { get; init; }

    /// <summary>The stored versions, oldest first.</summary>
    [Id(2)]
    public StoredVersion[] Versions { get; init; } = [];

    [Id(3)]
    public RefreshState? Refresh { get; init; }

    [Id(4)]
    public Subscription[] Subscriptions { get; init; } = [];

    /// <summary>True until the tables of the versions that were dropped are deleted.</summary>
    [Id(5)]
    public bool HasDroppedVersions { get; init; }

    /// <summary>The chain and the assets of the latest version, or null if there is none.</summary>
    [Id(6)]
    public InstanceLinks? Links { get; init; }

    /// <summary>The venues of the latest version of a router, or null.</summary>
    [Id(7)]
    public string[]? Venues { get; init; }
}

/// <summary>One version of an instance.</summary>
/// <param name="Summary">Its number, hash and times.</param>
/// <param name="Body">The hash of the table with its content and answers.</param>
/// <param name="Tables">The sizes of its tables, including the body, by hash.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.StoredVersion")]
[Immutable]
internal sealed record StoredVersion(
    [property: Id(0)] SnapshotSummary Summary,
    [property: Id(1)] string Body,
    [property: Id(2)] Dictionary<string, int> Tables);

/// <summary>The schedule of an instance and the outcome of its latest refresh.</summary>
/// <param name="Status">The schedule and the outcome.</param>
/// <param name="DueAt">The time from which a refresh is due. It moves only when a refresh has ended.</param>
/// <param name="ScheduleId">A value that changes with the schedule.</param>
/// <param name="RequestId">A value that changes whenever a user requests a refresh.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RefreshState")]
[Immutable]
internal sealed record RefreshState(
    [property: Id(0)] RefreshStatus Status,
    [property: Id(1)] DateTimeOffset DueAt,
    [property: Id(2)] Guid ScheduleId,
    [property: Id(3)] Guid RequestId);

/// <summary>A monitor that uses an instance.</summary>
/// <param name="Monitor">The name of the monitor.</param>
/// <param name="Grain">The text of its grain id.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.Subscription")]
[Immutable]
internal sealed record Subscription(
    [property: Id(0)] string Monitor,
    [property: Id(1)] string Grain);
