using ScenarioGrid.Client.Contracts;
using static System.FormattableString;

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

    /// <summary>The share of the memory that other owners leave free which one owner may reserve.</summary>
    private const double MaxOwnerShare = 0.5;

    /// <summary>The share of the free memory that a sweep may reserve without a measurement.</summary>
    private const double MaxEstimatedShare = 0.05;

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
        var own = campaigns.GetBacklogAsync([.. workload.Where(record => record.Owner == owner)]);
        var others = campaigns.GetBacklogAsync([.. workload.Where(record => record.Owner != owner)]);
        await Task.WhenAll(own, others);
        CheckQueue(owner, (await own).Cells, cells);
        var reserved = new Reservations((await own).ResultBytes, (await others).ResultBytes);
        CheckCapacity(await store.GetMemoryUsageAsync(), reserved, cells, size);
        return new StoreEffect.Require(StoreKeys.Admission, lastAdmission);
    }

    /// <summary>Returns true if the estimated size of a sweep would reserve a noticeable part of the store.</summary>
    public async Task<bool> NeedsMeasuredSizeAsync(CellSize size, long cells)
    {
        if (cells <= Shard.Capacity)
        {
            return false;
        }

        var memory = await store.GetMemoryUsageAsync();
        return memory.Limit > 0 && cells * size.ResultBytes > MaxEstimatedShare * (memory.Limit - memory.Used);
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
            throw LacksMemory(Invariant(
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

    /// <summary>Checks the cells that one owner has waiting. Those of other owners do not count.</summary>
    private void CheckQueue(string owner, long queuedCells, long cells)
    {
        var limit = Invariant($"the limit of {limits.MaxQueuedCells:N0} for one owner");
        if (cells > limits.MaxQueuedCells)
        {
            throw new GridException(GridErrorCode.Invalid, Invariant($"{cells:N0} configurations exceed {limit}: ")
                + "sweep fewer values, or have the operator raise SCENARIOGRID_CELLS_WAITING");
        }

        if (queuedCells + cells > limits.MaxQueuedCells)
        {
            throw new GridException(GridErrorCode.Busy, Invariant($"{owner} has {queuedCells:N0} configurations ")
                + Invariant($"waiting, and {cells:N0} more would exceed {limit}: try later"));
        }
    }

    /// <summary>
    /// Checks whether the new results fit into the owner's share of the store. A full store would stop every campaign,
    /// and a store that is fully reserved would admit no other owner.
    /// </summary>
    private static void CheckCapacity(StoreMemory memory, Reservations reserved, long cells, CellSize size)
    {
        const double BytesPerMb = 1e6;
        var newBytes = size.GetStoreBytes(cells);
        var share = (long)(MaxOwnerShare * (memory.Limit - memory.Used - reserved.OtherBytes));
        var freeBytes = Math.Max(0, share - reserved.OwnBytes);
        if (memory.Limit == 0 || newBytes <= freeBytes)
        {
            return;
        }

        var needs = Invariant($"the results need {newBytes / BytesPerMb:N0} MB, and one owner may reserve half of ");
        var fitting = Math.Max(0, freeBytes - size.GetStoreBytes(cells: 0)) / Math.Max(1, size.ResultBytes);
        var room = Invariant($", with room for {fitting:N0} of the {cells:N0} configurations");
        throw newBytes > MaxOwnerShare * memory.Limit
            ? new GridException(GridErrorCode.Invalid, needs
                + Invariant($"the store's {memory.Limit / BytesPerMb:N0} MB{room}: ")
                + "sweep or store less, or use a larger store")
            : LacksMemory(needs + Invariant($"the store's free memory, which leaves {freeBytes / BytesPerMb:N0} MB")
                + $"{room}: remove campaigns that have ended, or try later");
    }

    private static GridException LacksMemory(string message) =>
        new(GridErrorCode.Busy, message) { Shortage = Shortage.StoreMemory };

    /// <summary>The memory that running campaigns will still need.</summary>
    private sealed record Reservations(long OwnBytes, long OtherBytes);
}
