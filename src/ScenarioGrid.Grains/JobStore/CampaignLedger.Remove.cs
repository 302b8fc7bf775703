using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <content>Removal of campaigns. A removal can be interrupted at any point and repeated, even concurrently.</content>
public sealed partial class CampaignLedger
{
    /// <summary>Deletes a campaign that has ended, together with its results.</summary>
    /// <exception cref="GridException">NOT_ENDED.</exception>
    public async Task Remove(string id)
    {
        // The incarnation key is deleted first, which prevents slow workers from changing any shard. The campaign
        // record is deleted last, so that an interrupted removal can be resumed.
        var record = await Change(id, (known, _) => known.State is CampaignState.Completed or CampaignState.Cancelled
            ? (known with { IsRemoving = true }, [new StoreEffect.Delete(LedgerKeys.Life(id))])
            : (known, []));
        if (record is null)
        {
            return;
        }

        if (!record.IsRemoving)
        {
            throw new GridException("NOT_ENDED", $"campaign '{id}' is running; cancel it first");
        }

        for (var shard = 0; shard < Shard.Of(record.Cells); shard++)
        {
            if (!await Delete(
                record, LedgerKeys.Shard(id, shard), new StoreEffect.Delete(LedgerKeys.Results(id, shard))))
            {
                return;
            }
        }

        await Tables.ReleaseAsync(record, StillRemoving(record));

        // If the same content was submitted again in the meantime, the entry belongs to the new campaign and this
        // change is rejected.
        var accepted = (await store.Read(LedgerKeys.Accepted(record.Content)))[0];
        if (accepted.Value is { } value && Encoding.UTF8.GetString(value) == id)
        {
            await store.Apply(
                new StoreChange(LedgerKeys.Accepted(record.Content), accepted.Version, null, StillRemoving(record)));
        }

        string[] otherKeys =
        [
            LedgerKeys.Submission(id), LedgerKeys.Counters(id), LedgerKeys.Cursor(id), LedgerKeys.Open(id),
            LedgerKeys.Log(id), LedgerKeys.Conflicts(id),
        ];
        await Delete(record, LedgerKeys.Campaign(id),
            [new StoreEffect.Exclude(LedgerKeys.Campaigns, id), new StoreEffect.Exclude(LedgerKeys.Active, id),
                .. otherKeys.Select(k => new StoreEffect.Delete(k))]);
    }

    /// <summary>
    /// Returns a precondition that fails once another caller has finished the removal. It prevents a delayed removal
    /// from deleting a later campaign with the same id.
    /// </summary>
    private static StoreEffect.Require StillRemoving(CampaignRecord removed) =>
        new(LedgerKeys.Campaign(removed.Id), removed.ToBytes());

    /// <summary>
    /// Deletes a record and applies the effects. Returns false if another caller has finished the removal.
    /// </summary>
    private async Task<bool> Delete(CampaignRecord removed, string key, params StoreEffect[] effects)
    {
        for (var tries = 0; tries < MaxTries; tries++)
        {
            var version = (await store.Read(key))[0].Version;
            if (await store.Apply(new StoreChange(key, version, null, [StillRemoving(removed), .. effects])))
            {
                return true;
            }

            if ((await Find(removed.Id))?.Is(removed) != true)
            {
                return false;
            }
        }

        throw new StoreException($"{key} was not deleted because of constant concurrent changes");
    }
}
