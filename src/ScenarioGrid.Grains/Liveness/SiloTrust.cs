using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>Fences a silo when others have found that it computes wrong (<see cref="ShardChecks"/>).</summary>
/// <remarks>The silo stays up, so that nothing starts it again on the same machine.</remarks>
/// <param name="store">The store.</param>
/// <param name="silo">Name of the silo.</param>
/// <param name="fence">Closed for good when its results are wrong.</param>
/// <param name="log">Log.</param>
public sealed class SiloTrust(ILedgerStore store, string silo, SiloFence fence, ILogger log)
{
    /// <summary>Reason of the fence.</summary>
    public const string Wrong = "WRONG_RESULTS";

    /// <summary>Looks whether the silo was found wrong.</summary>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task Look()
    {
        if (!fence.Has(Wrong) && (await store.Members(LedgerKeys.Wrong)).Contains(silo))
        {
            log.LogCritical("WRONG_RESULTS: two silos agree on another result than this one's: it takes no more work. "
                + "Test memory and processor of this machine before a silo is started on it again");
            fence.Fence(Wrong);
        }
    }
}
