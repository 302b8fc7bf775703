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
internal sealed class StoreLife(ILedgerStore store, SiloFence fence, ILogger log)
{
    private string? _epoch;
    private bool _isLossRecorded = true;

    /// <summary>
    /// Time at which the store last lost data, by its clock. Leases granted before this time never count as silo
    /// deaths.
    /// </summary>
    public long LossMs { get; private set; }

    /// <summary>The store's timestamp of this silo's last heartbeat, or 0 before the first one.</summary>
    public long SpokenMs { get; set; }

    /// <summary>Reads the store's epoch, or sets it if the store has none.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task Begin()
    {
        _epoch = await store.Epoch(Guid.NewGuid().ToString("N"));
        LossMs = (await store.Read(LedgerKeys.Loss))[0].Value is { } bytes ? BitConverter.ToInt64(bytes) : 0;
    }

    /// <summary>
    /// Checks whether the store's epoch has changed since this silo started, and fences the silo if it has.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<bool> IsLost()
    {
        var isLost = await store.Epoch(null) != _epoch;
        if (isLost && !fence.Has(ErrorCodes.StoreLost))
        {
            log.LogCritical("STORE_LOST: the store has lost its data since this silo started. No campaign is reported "
                + "as successful; restore a backup, restart the silos, or submit again");
            fence.Fence(ErrorCodes.StoreLost);
            _isLossRecorded = false;
        }

        await KeepLoss();
        return isLost;
    }

    /// <summary>Compares this silo's stored heartbeat with the last one that the store confirmed.</summary>
    /// <param name="confirmedMs">Timestamp of the last heartbeat confirmed before the store was queried.</param>
    /// <param name="storedMs">Timestamp of the heartbeat that the store now has, or null if it has none.</param>
    /// <returns>True if the store was rolled back.</returns>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<bool> HasGoneBack(long confirmedMs, long? storedMs)
    {
        if (storedMs >= confirmedMs || confirmedMs == 0 || await IsLost())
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
        (_isLossRecorded, SpokenMs) = (false, storedMs ?? 0);
        return true;
    }

    /// <summary>
    /// Records a detected data loss in the store. Silos that start later cannot detect the loss themselves, but must
    /// still report a campaign as lost rather than unknown.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task KeepLoss()
    {
        if (!_isLossRecorded)
        {
            LossMs = await store.Now();
            var existing = (await store.Read(LedgerKeys.Loss))[0];
            await store.Apply(new StoreChange(LedgerKeys.Loss, existing.Version, BitConverter.GetBytes(LossMs)));
            _isLossRecorded = true;
        }
    }
}
