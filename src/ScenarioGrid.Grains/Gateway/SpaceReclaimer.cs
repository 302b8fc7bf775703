using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>Makes room for an owner's new table or campaign by removing old runs of that owner's monitors.</summary>
/// <param name="campaigns">The stored campaigns.</param>
/// <param name="log">Receives a line for each removal.</param>
/// <param name="expendable">The runs that may be removed, or null if the silo has no monitors.</param>
internal sealed class SpaceReclaimer(
    CampaignRepository campaigns, ILogger<SpaceReclaimer> log, IExpendableRuns? expendable = null)
{
    /// <summary>Runs a write, and repeats it after each removal for as long as it lacks space.</summary>
    /// <param name="owner">The user for whom it is made.</param>
    /// <param name="tableBytes">The size of the table that it adds, or 0.</param>
    /// <param name="write">The write, which must be safe to repeat.</param>
    public async Task<T> RunAsync<T>(Caller owner, int tableBytes, Func<Task<T>> write)
    {
        while (true)
        {
            try
            {
                return await write();
            }
            catch (GridException e) when (e.Shortage != Shortage.None)
            {
                if (await ChooseAsync(owner.Name, e.Shortage, tableBytes) is not { } run)
                {
                    throw;
                }

                await campaigns.RemoveAsync(run);
                log.LogInformation("run {Run} of a monitor of {Owner} was removed to make room", run, owner.Name);
            }
        }
    }

    /// <summary>Returns the stored id of the oldest run whose removal helps, or null. Routine runs go first.</summary>
    private async Task<string?> ChooseAsync(string owner, Shortage shortage, int tableBytes)
    {
        var offered = expendable is null ? [] : await expendable.ListAsync(owner);
        if (offered.Length == 0)
        {
            return null;
        }

        var caller = new Caller(owner, Role.Submitter);
        var ended = (await campaigns.ListAsync(isActive: false))
            .Where(record => record.Owner == owner && !record.IsActive).Reverse();
        var candidates = ended.Join(
            offered, record => CampaignIds.ToVisibleId(record.Id, caller), run => run.Id,
            (record, run) => run with { Id = record.Id }).ToList();
        if (shortage == Shortage.StoreMemory)
        {
            // Other owners can fill the store. That must not cost this one the evidence for its alerts.
            return candidates.Find(run => run.IsRoutine)?.Id;
        }

        var holders = await campaigns.Tables.FindHoldersAsync(
            owner, tableBytes, candidates.Select(run => run.Id).ToHashSet());
        var helpful = candidates.FindAll(run => holders.Contains(run.Id));
        return (helpful.Find(run => run.IsRoutine) ?? helpful.FirstOrDefault())?.Id;
    }
}
