using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>Makes room for an owner's new table or campaign by removing old runs of that owner's monitors.</summary>
/// <param name="campaigns">The stored campaigns.</param>
/// <param name="log">Receives a line for each removal.</param>
/// <param name="monitors">The monitors' lists of runs, or null if the silo has no monitors.</param>
internal sealed class SpaceReclaimer(
    CampaignRepository campaigns, ILogger<SpaceReclaimer> log, IMonitorRunLists? monitors = null)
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
            catch (GridException e) when (e.Shortage is Shortage.TableQuota or Shortage.StoreMemory)
            {
                if (await ChooseAsync(owner, e.Shortage, tableBytes) is not { } run)
                {
                    throw;
                }

                await campaigns.RemoveAsync(run);
                log.LogInformation("run {Run} of a monitor of {Owner} was removed to make room", run, owner.Name);
            }
        }
    }

    /// <summary>Returns the stored id of the oldest run whose removal helps, or null. Routine runs go first.</summary>
    private async Task<string?> ChooseAsync(Caller caller, Shortage shortage, int tableBytes)
    {
        var owner = caller.Name;
        var oldestFirst = (await campaigns.ListAsync(isActive: false)).Reverse();
        var ended = oldestFirst.Where(run => run is { IsOfMonitor: true, IsActive: false } && run.Owner == owner);
        if (monitors is null || !ended.Any())
        {
            return null;
        }

        // The monitors are read second. An ended run that they no longer need cannot become needed again.
        var lists = await monitors.ReadAsync(owner);
        var needed = lists.SelectMany(list => list.Needed).ToHashSet();
        var routine = lists.SelectMany(list => list.Routine).ToHashSet();
        var viewer = new Caller(owner, Role.Viewer);
        var removable = ended.Select(run => run.Id)
            .Where(id => !needed.Contains(CampaignIds.ToVisibleId(id, viewer))).ToList();
        bool IsRoutine(string id) => routine.Contains(CampaignIds.ToVisibleId(id, viewer));

        // The other runs are the evidence for alerts. Only a monitor's own table may displace them.
        if (shortage == Shortage.StoreMemory)
        {
            return removable.Find(IsRoutine);
        }

        var evidence = removable.FindAll(id => caller.IsMonitor && !IsRoutine(id));
        List<string> candidates = [.. removable.FindAll(IsRoutine), .. evidence];
        var holders = await campaigns.Tables.FindHoldersAsync(owner, tableBytes, candidates);
        return candidates.Find(holders.Contains);
    }
}
