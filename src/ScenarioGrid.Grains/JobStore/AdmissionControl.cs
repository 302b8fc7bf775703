using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>Admission control, which compares the grid's current workload with its limits.</summary>
/// <param name="store">The job store.</param>
/// <param name="limits">The limits on the workload.</param>
internal sealed class AdmissionControl(IJobStore store, AdmissionLimits limits)
{
    /// <summary>
    /// Fraction of the store's memory above which no campaign is accepted. The remainder is reserved for the results of
    /// campaigns that are already running.
    /// </summary>
    private const double MaxStoreUsage = 0.8;

    /// <summary>Checks whether a campaign may be accepted.</summary>
    /// <param name="campaigns">The stored campaigns.</param>
    /// <param name="owner">The owner of the new work.</param>
    /// <param name="cells">Number of new cells.</param>
    /// <param name="engine">Version of the engine that will compute the work.</param>
    /// <param name="size">Size of one cell.</param>
    /// <returns>
    /// A precondition that no other work has been admitted since this call. It must be part of the write that stores
    /// the new work. Otherwise concurrent submissions that each fit could together exceed the limits.
    /// </returns>
    /// <exception cref="GridException">BUSY.</exception>
    public async Task<StoreEffect.Require> AdmitAsync(
        CampaignRepository campaigns, string owner, long cells, string engine, CellSize size)
    {
        var lastAdmission = (await store.ReadAsync(StoreKeys.Admission))[0].Value;
        if (lastAdmission is null)
        {
            lastAdmission = [];
            await store.ApplyAsync(new StoreChange(StoreKeys.Admission, ExpectedVersion: 0, lastAdmission));
        }

        var workload = await ReadWorkloadAsync(campaigns, engine);
        CheckQuota(owner, workload);
        var (queuedCells, reservedBytes) = await campaigns.GetBacklogAsync(workload);
        if (queuedCells + cells > limits.MaxQueuedCells)
        {
            throw new GridException(GridErrorCode.Busy, FormattableString.Invariant(
                $"the queue has {queuedCells:N0} configurations, and {cells:N0} more would exceed the limit of ")
                + FormattableString.Invariant($"{limits.MaxQueuedCells:N0}: try later"));
        }

        CheckCapacity(await store.GetMemoryUsageAsync(), reservedBytes, cells, size);
        return new StoreEffect.Require(StoreKeys.Admission, lastAdmission);
    }

    /// <summary>Checks whether the store has room for more results.</summary>
    /// <param name="addedBytes">The size of a table that is about to be stored.</param>
    /// <exception cref="GridException">BUSY.</exception>
    public async Task CheckStoreAsync(long addedBytes = 0)
    {
        var memory = await store.GetMemoryUsageAsync();
        var usage = (memory with { Used = memory.Used + addedBytes }).UsedFraction;
        if (usage > MaxStoreUsage)
        {
            throw LacksMemory(FormattableString.Invariant(
                $"the store's memory is {100 * usage:0} % full: remove campaigns that have ended, then try again"));
        }
    }

    /// <summary>Reads the campaigns that count against the limits.</summary>
    /// <remarks>Campaigns of a replaced engine do not count, because they would keep out their successors.</remarks>
    public static async Task<CampaignRecord[]> ReadWorkloadAsync(CampaignRepository campaigns, string engine) =>
        [.. (await campaigns.ListAsync(isActive: true)).Where(record => record.Engine == engine)];

    /// <summary>Checks whether an owner may start another campaign.</summary>
    /// <exception cref="GridException">BUSY.</exception>
    public void CheckQuota(string owner, IReadOnlyList<CampaignRecord> workload)
    {
        var campaigns = workload.Count(record => record.Owner == owner);
        if (campaigns >= limits.MaxCampaignsPerOwner)
        {
            throw new GridException(GridErrorCode.Busy, $"{owner} has {campaigns} running campaigns, "
                + $"and the limit is {limits.MaxCampaignsPerOwner}: wait or cancel one");
        }
    }

    /// <summary>
    /// Checks whether the new results fit into the store, in addition to the stored results and those that running
    /// campaigns will add. A full store would stop every campaign.
    /// </summary>
    private static void CheckCapacity(StoreMemory memory, long reservedBytes, long cells, CellSize size)
    {
        const double BytesPerMb = 1e6;
        var newBytes = size.GetStoreBytes(cells);
        var freeBytes = Math.Max(0, memory.Limit - memory.Used - reservedBytes);
        if (memory.Limit == 0 || newBytes <= freeBytes)
        {
            return;
        }

        var needs = FormattableString.Invariant($"the results need {newBytes / BytesPerMb:N0} MB and the store has ");
        var fitting = Math.Max(0, freeBytes - size.DecisionBytes) / Math.Max(1, size.ResultBytes);
        var room = FormattableString.Invariant($", with room for {fitting:N0} of the {cells:N0} configurations");
        throw newBytes > memory.Limit
            ? new GridException(GridErrorCode.Invalid, needs + FormattableString.Invariant(
                $"{memory.Limit / BytesPerMb:N0} MB in total{room}: sweep or store less, or use a larger store"))
            : LacksMemory(needs + FormattableString.Invariant(
                $"{freeBytes / BytesPerMb:N0} MB left{room}: remove campaigns that have ended, or try later"));
    }

    private static GridException LacksMemory(string message) =>
        new(GridErrorCode.Busy, message) { Shortage = Shortage.StoreMemory };
}
