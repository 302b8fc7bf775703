using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>The API for registered instances: named protocols, venues and bridges with a history of snapshots.
/// </summary>
/// <remarks>
/// An instance is named by <c>NAME</c>, which is the caller's own, or by <c>OWNER:NAME</c>. A name has at most 64
/// lower-case letters, digits and '-'. Unless the caller is an operator, another owner's instance is reported as
/// UNKNOWN_INSTANCE. A viewer changes nothing (FORBIDDEN). Every call is safe to repeat after a lost response, although
/// a repeated removal is rejected.
/// </remarks>
public interface IRegistryService
{
    /// <summary>Stores the next chunk of a table, before the snapshot that refers to it is pushed.</summary>
    /// <returns>The number of bytes stored, which is the offset of the next chunk. A chunk with another offset or
    /// without bytes changes nothing.</returns>
    /// <exception cref="GridException">INVALID: the chunk is malformed, or the table does not match its hash. BUSY: the
    /// owner's quota is used up. FORBIDDEN.</exception>
    [Alias("WriteInstanceTable")]
    Task<int> WriteInstanceTableAsync(string instance, TableChunk chunk, Caller caller);

    /// <summary>Returns the chunk at an offset of a table that a snapshot of the instance refers to.</summary>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, TABLE_MISSING, INVALID.</exception>
    [Alias("ReadInstanceTable")]
    Task<TableChunk> ReadInstanceTableAsync(string instance, string hash, int offset, Caller caller);

    /// <summary>Validates and stores a snapshot, and registers the instance if it is new.</summary>
    /// <remarks>Content that equals the latest version adds no version, but renews the age of its data.</remarks>
    /// <exception cref="GridException">INVALID. TABLE_MISSING: a table was not uploaded. CONFLICT: the data is older
    /// than the latest version, or has another kind or chain. BUSY: a quota is used up. FORBIDDEN.</exception>
    [Alias("PushSnapshot")]
    [ResponseTimeout(BindingTimeout.Text)]
    Task<PushResponse> PushSnapshotAsync(
        string instance, SnapshotContent content, Caller caller, CancellationToken stop = default);

    /// <summary>Lists the instances that the caller may see, by owner and name.</summary>
    [Alias("ListInstances")]
    Task<InstanceStatus[]> ListInstancesAsync(Caller caller);

    /// <summary>Returns the latest version of an instance and the state of its refreshes.</summary>
    /// <exception cref="GridException">UNKNOWN_INSTANCE.</exception>
    [Alias("InstanceStatus")]
    Task<InstanceStatus> GetInstanceAsync(string instance, Caller caller);

    /// <summary>Returns up to 100 versions, newest first.</summary>
    /// <param name="instance">The instance.</param>
    /// <param name="before">Null for the first page, and then the last version of the previous page.</param>
    /// <param name="caller">The user who reads.</param>
    /// <exception cref="GridException">UNKNOWN_INSTANCE.</exception>
    [Alias("ListSnapshots")]
    Task<SnapshotSummary[]> ListSnapshotsAsync(string instance, int? before, Caller caller);

    /// <summary>Returns one version. <see cref="ReadInstanceTableAsync"/> returns its tables.</summary>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, UNKNOWN_SNAPSHOT, INVALID.</exception>
    [Alias("Snapshot")]
    Task<Snapshot> GetSnapshotAsync(string instance, SnapshotSelector selector, Caller caller);

    /// <summary>Returns the exposure, depth or security of one version, or of the latest if it is null.</summary>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, UNKNOWN_SNAPSHOT.</exception>
    [Alias("Answers")]
    Task<InstanceAnswers> GetAnswersAsync(string instance, int? version, Caller caller);

    /// <summary>Returns how a router would split a sale among its venues today, and at what cost.</summary>
    /// <param name="instance">The router.</param>
    /// <param name="sale">The size in dollars, or null for sizes from 10k to 100M.</param>
    /// <param name="caller">The user.</param>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, INVALID.</exception>
    [Alias("Split")]
    Task<RouterSplit> GetSplitAsync(string instance, double? sale, Caller caller);

    /// <summary>Asks all instances of one owner for their exposure to an asset. It fails if one cannot answer.
    /// </summary>
    /// <param name="subject">The name of a bridge, for the asset that it backs, or else a symbol in any case. An
    /// operator may put <c>OWNER:</c> before it.</param>
    /// <param name="caller">The user who reads.</param>
    /// <exception cref="GridException">UNKNOWN_INSTANCE: no instance has the asset. INVALID.</exception>
    [Alias("SystemExposure")]
    Task<SystemExposure> GetExposureAsync(string subject, Caller caller);

    /// <summary>Compares two versions.</summary>
    /// <param name="instance">The instance.</param>
    /// <param name="from">The first version, or null for the one before the second.</param>
    /// <param name="to">The second version, or null for the latest.</param>
    /// <param name="caller">The user who reads.</param>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, UNKNOWN_SNAPSHOT.</exception>
    [Alias("Diff")]
    Task<SnapshotDiff> DiffSnapshotsAsync(string instance, int? from, int? to, Caller caller);

    /// <summary>Sets the refresh schedule, or clears it if it is null. A new schedule starts a refresh at once, and
    /// registers the instance if it is new.</summary>
    /// <exception cref="GridException">INVALID: the endpoint, the import or an option is unknown. CONFLICT: the import
    /// gives another kind. BUSY: the owner's quota is used up. UNKNOWN_INSTANCE, FORBIDDEN.</exception>
    [Alias("SetRefresh")]
    Task<InstanceStatus> SetRefreshAsync(string instance, RefreshSchedule? schedule, Caller caller);

    /// <summary>Requests a refresh and returns without waiting for it. The refresh has ended when
    /// <see cref="RefreshStatus.IsPending"/> is false.</summary>
    /// <exception cref="GridException">CONFLICT: the instance has no schedule. UNKNOWN_INSTANCE, FORBIDDEN.</exception>
    [Alias("Refresh")]
    Task<InstanceStatus> RefreshInstanceAsync(string instance, Caller caller);

    /// <summary>Deletes an instance with all its snapshots. Campaigns that were submitted keep their copies.</summary>
    /// <exception cref="GridException">CONFLICT: a monitor uses the instance. UNKNOWN_INSTANCE, FORBIDDEN.</exception>
    [Alias("RemoveInstance")]
    Task RemoveInstanceAsync(string instance, Caller caller);
}
