using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>What a silo remembers of the store, so that it notices when the store has lost its data (another epoch), or
/// is an older copy of itself, restored or taken over from a replica that lagged.</summary>
/// <remarks>The mark is the silo's own last beat: the store stamps it, so a store that knows only an earlier one has
/// gone back.</remarks>
/// <param name="store">The store.</param>
/// <param name="fence">Closed when the store lost its data.</param>
/// <param name="log">Log.</param>
internal sealed class StoreLife(ILedgerStore store, SiloFence fence, ILogger log)
{
    private string? _epoch;
    private bool _isLossKept = true;

    /// <summary>When the store last lost anything, by its clock: what was leased before blames nobody.</summary>
    public long LossMs { get; private set; }

    /// <summary>The store's time of the silo's last beat; 0 before the first.</summary>
    public long SpokenMs { get; set; }

    /// <summary>Learns the store's life.</summary>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task Begin()
    {
        _epoch = await store.Epoch(Guid.NewGuid().ToString("N"));
        LossMs = (await store.Read(LedgerKeys.Loss))[0].Value is { } bytes ? BitConverter.ToInt64(bytes) : 0;
    }

    /// <summary>Looks whether the store is the one this silo began with; if not, fences the silo.</summary>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task<bool> IsLost()
    {
        var isLost = await store.Epoch(null) != _epoch;
        if (isLost && !fence.Has(ErrorCodes.StoreLost))
        {
            log.LogCritical("STORE_LOST: the store is not the one this silo began with: its data is gone. "
                + "Nothing is reported as success; restore a backup, restart the silos, or submit again");
            fence.Fence(ErrorCodes.StoreLost);
            _isLossKept = false;
        }

        await KeepLoss();
        return isLost;
    }

    /// <summary>Compares what the store knows of this silo with what it once confirmed.</summary>
    /// <param name="spokenMs">The last beat that was confirmed before the store was asked.</param>
    /// <param name="heldMs">The last beat that the store knows; null for none.</param>
    /// <returns>True when the store has gone back.</returns>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task<bool> HasGoneBack(long spokenMs, long? heldMs)
    {
        if (heldMs >= spokenMs || spokenMs == 0 || await IsLost())
        {
            return false;
        }

        log.LogCritical("STORE_LOST: the store has gone back {Time}: it is a restored copy, or a replica that lagged. "
            + "Cells are computed again; campaigns accepted since then are lost and must be submitted again",
            heldMs is { } held ? $"by {(spokenMs - held) / 1000.0:0.0} s or more" : "to before this silo began");
        (_isLossKept, SpokenMs) = (false, heldMs ?? 0);
        return true;
    }

    /// <summary>Silos started later take the store as it is; whoever asks them for a campaign must still hear that it
    /// was lost, and not that it never was.</summary>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task KeepLoss()
    {
        if (!_isLossKept)
        {
            LossMs = await store.Now();
            var kept = (await store.Read(LedgerKeys.Loss))[0];
            await store.Apply(new StoreChange(LedgerKeys.Loss, kept.Version, BitConverter.GetBytes(LossMs)));
            _isLossKept = true;
        }
    }
}
