using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <content>Removal of campaigns. A removal can be interrupted at any point and repeated, even concurrently.</content>
public sealed partial class CampaignRepository
{
    /// <summary>Deletes a campaign that has ended, together with its results.</summary>
    /// <exception cref="GridException">NOT_ENDED.</exception>
    public async Task RemoveAsync(string id)
    {
        // The campaign record is deleted last, so that an interrupted removal can be resumed.
        var record = await UpdateAsync(id, (known, _) =>
            known.State is CampaignState.Completed or CampaignState.Cancelled
                ? (known with { IsRemoving = true }, [new StoreEffect.Delete(StoreKeys.Head(id))])
                : (known, []));
        if (record is null)
        {
            return;
        }

        if (!record.IsRemoving)
        {
            throw new GridException(GridErrorCode.NotEnded, $"campaign '{id}' is running; cancel it first");
        }

        for (var shard = 0; shard < Shard.CountShards(record.Cells); shard++)
        {
            var deleteResults = new StoreEffect.Delete(StoreKeys.Results(id, shard));
            if (!await DeleteAsync(record, StoreKeys.Shard(id, shard), deleteResults))
            {
                return;
            }
        }

        var deleteCases = await new ShardReader(store, record).PrepareDeletionOfCasesAsync();
        await DeleteAsync(record, StoreKeys.Head(id), deleteCases);
        await Tables.ReleaseAsync(record, StillRemoving(record));

        // If the same content was submitted again in the meantime, the entry belongs to the new campaign and this
        // change is rejected.
        var acceptedKey = StoreKeys.Accepted(record.SubmittedHash);
        var accepted = (await store.ReadAsync(acceptedKey))[0];
        if (accepted.Value is { } value && Encoding.UTF8.GetString(value) == id)
        {
            await store.ApplyAsync(new StoreChange(acceptedKey, accepted.Version, null, StillRemoving(record)));
        }

        string[] otherKeys =
        [
            StoreKeys.Submission(id), StoreKeys.Counters(id), StoreKeys.Record(id),
            StoreKeys.Log(id), StoreKeys.Conflicts(id), StoreKeys.Decision(id), StoreKeys.Map(id),
        ];
        await DeleteAsync(record, StoreKeys.Campaign(id),
            [new StoreEffect.Exclude(StoreKeys.Campaigns, id), new StoreEffect.Exclude(StoreKeys.Active, id),
                .. otherKeys.Select(k => new StoreEffect.Delete(k))]);
    }

    /// <summary>
    /// Returns a precondition that fails once another caller has finished the removal. It prevents a delayed removal
    /// from deleting a later campaign with the same id.
    /// </summary>
    private static StoreEffect.Require StillRemoving(CampaignRecord removed) =>
        new(StoreKeys.Campaign(removed.Id), removed.ToBytes());

    /// <summary>
    /// Deletes a record and applies the effects. Returns false if another caller has finished the removal.
    /// </summary>
    private async Task<bool> DeleteAsync(CampaignRecord removed, string key, params StoreEffect[] effects)
    {
        for (var tries = 0; tries < MaxTries; tries++)
        {
            var version = (await store.ReadAsync(key))[0].Version;
            if (await store.ApplyAsync(new StoreChange(key, version, null, [StillRemoving(removed), .. effects])))
            {
                return true;
            }

            if ((await FindAsync(removed.Id))?.IsSameIncarnation(removed) != true)
            {
                return false;
            }
        }

        throw new StoreException($"{key} was not deleted because of constant concurrent changes");
    }
}
