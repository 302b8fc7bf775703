using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The reader of a campaign's stored shards and results. Only the coordinator writes them.</summary>
internal sealed class ShardReader(IJobStore store, CampaignRecord campaign)
{
    /// <summary>Reads the records of shards. A shard without any result gets a new record.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<ShardRecord[]> ReadRecordsAsync(params long[] shards)
    {
        var stored = await store.ReadAsync(Array.ConvertAll(shards, shard => StoreKeys.Shard(campaign.Id, shard)));
        return [.. shards.Zip(stored, (shard, entry) => entry.Value is { } bytes
            ? ShardRecord.Read(bytes)
            : CreateRecord(shard))];
    }

    /// <summary>Reads the latest result of each task of a shard. Missing and damaged results are null.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<CellResult?[]> ReadResultsAsync(long shard) =>
        (await StoredShard.ReadAsync(store, campaign.Id, shard)).Unpack(CountTasks(shard));

    /// <summary>Returns the keys of the campaign's stored cases.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<long[]> ListCasesAsync() => Array.ConvertAll(
        await store.GetMembersAsync(StoreKeys.Cases(campaign.Id)),
        member => long.Parse(member, CultureInfo.InvariantCulture));

    /// <summary>Returns the effects that delete the campaign's stored cases, and all that only they need.
    /// </summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<StoreEffect[]> PrepareDeletionOfCasesAsync()
    {
        var id = campaign.Id;
        var keys = (await ListCasesAsync())
            .SelectMany(shard => new[] { StoreKeys.Shard(id, shard), StoreKeys.Results(id, shard) });
        var paths = Enumerable.Range(0, campaign.Size.KeepsPaths ? (int)campaign.Cells : 0)
            .Select(cell => StoreKeys.Paths(id, cell));
        var hashes = campaign.IsSearch ? await store.GetMembersAsync(StoreKeys.Variants(id)) : [];
        string[] lists = [StoreKeys.Cases(id), StoreKeys.Division(id), StoreKeys.Replicas(id), StoreKeys.Variants(id)];
        string[] all = [.. keys, .. paths, .. hashes.Select(hash => StoreKeys.Variant(id, hash)), .. lists];
        return [.. all.Select(key => new StoreEffect.Delete(key))];
    }

    private int CountTasks(long shard) => shard < 0 ? 1 : Shard.CountCells((int)shard, campaign.Cells);

    private ShardRecord CreateRecord(long shard)
    {
        var firstKey = shard < 0 ? shard : Shard.FirstCell((int)shard);
        var sample = Enumerable.Range(0, CountTasks(shard)).Where(
            index => ReplicaVerification.IsSampled(campaign.ContentHash, firstKey + index, campaign.VerifiedShare));
        return new ShardRecord(CountTasks(shard), sample);
    }
}
