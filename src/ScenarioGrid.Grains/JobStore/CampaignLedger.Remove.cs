using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <content>Removal: it may break off at any point and is repeated then, by several at once too.</content>
public sealed partial class CampaignLedger
{
    /// <summary>Forgets an ended campaign and its results.</summary>
    /// <exception cref="GridException">NOT_ENDED.</exception>
    public async Task Remove(string id)
    {
        // Without its life no shard changes any more, whatever late workers do. The campaign itself goes last: a
        // removal that breaks off is found by it.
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

        await Tables.ReleaseAsync(record, Unfinished(record));

        // Refused where the same was handed in again meanwhile: then it stands for that campaign.
        var accepted = (await store.Read(LedgerKeys.Accepted(record.Content)))[0];
        if (accepted.Value is { } value && Encoding.UTF8.GetString(value) == id)
        {
            await store.Apply(
                new StoreChange(LedgerKeys.Accepted(record.Content), accepted.Version, null, Unfinished(record)));
        }

        string[] rest = [LedgerKeys.Submission(id), LedgerKeys.Counters(id), LedgerKeys.Cursor(id), LedgerKeys.Open(id),
            LedgerKeys.Log(id), LedgerKeys.Conflicts(id)];
        await Delete(record, LedgerKeys.Campaign(id),
            [new StoreEffect.Exclude(LedgerKeys.Campaigns, id), new StoreEffect.Exclude(LedgerKeys.Active, id),
                .. rest.Select(k => new StoreEffect.Delete(k))]);
    }

    /// <summary>Refuses a change once others have finished the removal: whoever was paused in it must not
    /// touch the next campaign of this id.</summary>
    private static StoreEffect.Require Unfinished(CampaignRecord removed) =>
        new(LedgerKeys.Campaign(removed.Id), removed.ToBytes());

    /// <summary>Deletes a record and what goes with it; false when others have finished the removal.</summary>
    private async Task<bool> Delete(CampaignRecord removed, string key, params StoreEffect[] effects)
    {
        for (var tries = 0; tries < TriesMost; tries++)
        {
            var version = (await store.Read(key))[0].Version;
            if (await store.Apply(new StoreChange(key, version, null, [Unfinished(removed), .. effects])))
            {
                return true;
            }

            if ((await Find(removed.Id))?.Is(removed) != true)
            {
                return false;
            }
        }

        throw new StoreException($"{key} is changed by others all the time");
    }
}
