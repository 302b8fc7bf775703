using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>
/// The monitor that fences this silo once verification has shown that it returns wrong results
/// (<see cref="ReplicaVerification"/>).
/// </summary>
/// <remarks>The silo keeps running, so that a supervisor does not restart it on the same faulty machine.</remarks>
/// <param name="store">The job store.</param>
/// <param name="silo">The silo's name.</param>
/// <param name="fence">The silo's fence, which is set permanently if the silo is faulty.</param>
/// <param name="log">The silo's log.</param>
internal sealed class FaultySiloFence(IJobStore store, string silo, SiloFence fence, ILogger log)
{
    /// <summary>The fencing reason for a faulty silo.</summary>
    public const string WrongResults = "WRONG_RESULTS";

    /// <summary>Fences the silo if the store lists it as faulty.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task FenceIfFaultyAsync()
    {
        if (!fence.Has(WrongResults) && (await store.GetMembersAsync(StoreKeys.FaultySilos)).Contains(silo))
        {
            log.LogCritical("WRONG_RESULTS: two other silos agree on a result that differs from this silo's, so it "
                + "takes no more work. Test this machine's memory and processor before starting a silo on it again");
            fence.Fence(WrongResults);
        }
    }
}
