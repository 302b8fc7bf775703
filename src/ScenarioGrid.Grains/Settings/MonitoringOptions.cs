using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Grains.Settings;

/// <summary>The operator's settings for registered instances and monitors.</summary>
/// <remarks>A silo contacts only the addresses that are listed here. A request can only name one of them.</remarks>
public sealed record MonitoringOptions
{
    /// <summary>The JSON-RPC nodes from which instances may be refreshed, by name.</summary>
    public IReadOnlyDictionary<string, RpcEndpoint> Endpoints { get; init; } = new Dictionary<string, RpcEndpoint>();

    /// <summary>The targets to which monitors may send alerts, by name.</summary>
    public IReadOnlyDictionary<string, WebhookTarget> Webhooks { get; init; } = new Dictionary<string, WebhookTarget>();

    /// <summary>The shortest time between scheduled refreshes or evaluations. It is also the shortest period of a
    /// reminder, and therefore the time within which a monitor resumes after its silo has failed.</summary>
    public TimeSpan MinInterval { get; init; } = TimeSpan.FromMinutes(1);

    public int MaxInstancesPerOwner { get; init; } = 1000;

    /// <summary>The most versions that an instance keeps. A further version replaces the oldest.</summary>
    public int MaxVersionsPerInstance { get; init; } = 1000;

    public int MaxMonitorsPerOwner { get; init; } = 100;

    /// <summary>The most bytes of snapshots and their tables that one owner may store.</summary>
    public long MaxBytesPerOwner { get; init; } = 256L << 20;

    /// <summary>The time for which old snapshots and history entries are kept, or zero to keep them indefinitely.
    /// </summary>
    public TimeSpan Retention { get; init; }

    /// <summary>The period that replaces this silo's <see cref="Retention"/> in a cluster, or null.</summary>
    public ClusterPeriod? ClusterRetention { get; init; }

    /// <summary>The retention period that applies now.</summary>
    public TimeSpan EffectiveRetention => ClusterRetention?.Value ?? Retention;

    /// <summary>The time after which an evaluation that has not ended is cancelled and reported as an error.</summary>
    public TimeSpan MaxRunTime { get; init; } = TimeSpan.FromHours(1);

    /// <summary>The time for which a monitor may be unable to work, for example while the store restarts or the
    /// owner's quota is used up, before it records an error and sends an alert.</summary>
    public TimeSpan MaxOutage { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The number of runs without a change of state that a monitor keeps in the job store. It removes older
    /// ones, whose tables would otherwise use up the owner's quota.</summary>
    public int MaxRoutineRuns { get; init; } = 5;

    /// <summary>The address of the pages, for links in alerts, or null for no links.</summary>
    public Uri? PublicUrl { get; init; }

    /// <summary>The folder in which imports cache the logs that they have scanned, or null for no cache.</summary>
    public string? ImportCacheFolder { get; init; }

    /// <summary>True if the silo runs for one command only. It has no workers and delivers no reminders, so grains
    /// store changes but start no evaluation, alert delivery or scheduled refresh.</summary>
    public bool IsStorageOnly { get; init; }
}
