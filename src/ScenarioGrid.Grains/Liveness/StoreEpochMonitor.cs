using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>
/// The monitor that detects when the job store has lost all its data (a new epoch) or has been rolled back, such as by
/// a restore or a failover to a lagging replica.
/// </summary>
/// <remarks>
/// A rollback is detected from the silo's own heartbeat. The store timestamps each one, so a store that has only an
/// earlier heartbeat must have been rolled back.
/// </remarks>
/// <param name="store">The job store.</param>
/// <param name="fence">The silo's fence, which is set if the store loses its data.</param>
/// <param name="log">The silo's log.</param>
internal sealed class StoreEpochMonitor(IJobStore store, SiloFence fence, ILogger log)
{
    private string? _epoch;
    private bool _isLossRecorded = true;

    /// <summary>
    /// Time at which the store last lost data, by its clock. Leases granted before this time never count as silo
    /// deaths.
    /// </summary>
    public long DataLossMs { get; private set; }

    /// <summary>The store's timestamp of this silo's last heartbeat, or 0 before the first one.</summary>
    public long LastHeartbeatMs { get; set; }

    /// <summary>Reads the store's epoch, or sets it if the store has none.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task StartAsync()
    {
        _epoch = await store.GetOrSetEpochAsync(Guid.NewGuid().ToString("N"));
        DataLossMs = (await store.ReadAsync(StoreKeys.DataLoss))[0].Value is { } bytes
            ? BitConverter.ToInt64(bytes)
            : 0;
    }

    /// <summary>
    /// Checks whether the store's epoch has changed since this silo started, and fences the silo if it has.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<bool> DetectDataLossAsync()
    {
        var isLost = await store.GetOrSetEpochAsync(null) != _epoch;
        if (isLost && !fence.Has(SiloFence.StoreLost))
        {
            log.LogCritical("STORE_LOST: the store has lost its data since this silo started. No campaign is reported "
                + "as successful; restore a backup, restart the silos, or submit again");
            fence.Fence(SiloFence.StoreLost);
            _isLossRecorded = false;
        }

        await RecordDataLossAsync();
        return isLost;
    }

    /// <summary>Compares this silo's stored heartbeat with the last one that the store confirmed.</summary>
    /// <param name="confirmedMs">Timestamp of the last heartbeat confirmed before the store was queried.</param>
    /// <param name="storedMs">Timestamp of the heartbeat that the store now has, or null if it has none.</param>
    /// <returns>True if the store was rolled back.</returns>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<bool> DetectRollbackAsync(long confirmedMs, long? storedMs)
    {
        if (storedMs >= confirmedMs || confirmedMs == 0 || await DetectDataLossAsync())
        {
            return false;
        }

        var extent = storedMs is { } stored
            ? $"by {(confirmedMs - stored) / 1000.0:0.0} s or more"
            : "to before this silo started";
        log.LogCritical(
            "STORE_LOST: the store was rolled back {Time}: it is a restored copy or a lagging replica. "
            + "Cells are computed again; campaigns accepted since then are lost and must be submitted again",
            extent);
        _isLossRecorded = false;
        LastHeartbeatMs = storedMs ?? 0;
        return true;
    }

    /// <summary>
    /// Records a detected data loss in the store. Silos that start later cannot detect the loss themselves, but must
    /// still report a campaign as lost rather than unknown.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task RecordDataLossAsync()
    {
        if (!_isLossRecorded)
        {
            DataLossMs = await store.GetTimeAsync();
            var existing = (await store.ReadAsync(StoreKeys.DataLoss))[0];
            await store.ApplyAsync(
                new StoreChange(StoreKeys.DataLoss, existing.Version, BitConverter.GetBytes(DataLossMs)));
            _isLossRecorded = true;
        }
    }
}
