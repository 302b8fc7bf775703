using System.Runtime.InteropServices;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The packed results of a shard, as the store has them.</summary>
/// <param name="number">The number of the shard, or the negative key of the case.</param>
/// <param name="entries">The entries, oldest first.</param>
internal sealed class StoredShard(long number, List<byte[]> entries)
{
    private const int PageSize = 64;

    /// <summary>Reads the entries of a shard.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public static async Task<StoredShard> ReadAsync(IJobStore store, string campaign, long shard)
    {
        var entries = new List<byte[]>();
        var page = new StoreEntries([], Next: 0);
        do
        {
            page = await store.GetEntriesAsync(StoreKeys.Results(campaign, shard), page.Next, PageSize);
            entries.AddRange(page.Values);
        }
        while (page.Values.Length == PageSize);

        return new StoredShard(shard, entries);
    }

    /// <summary>Returns the latest result of each task. Missing and damaged results are null.</summary>
    /// <param name="tasks">The number of tasks in the shard.</param>
    public CellResult?[] Unpack(int tasks)
    {
        var results = new CellResult?[tasks];
        var firstCell = Math.Max(0, number) * Shard.Capacity;
        foreach (var result in entries.SelectMany(PackedResults.ReadOrEmpty))
        {
            var index = result.Cell - firstCell;
            if (index >= 0 && index < results.Length)
            {
                results[index] = result;
            }
        }

        return results;
    }

    /// <summary>Computes a hash of the entries and of what a record states about them, without unpacking any.</summary>
    public ulong ComputeFingerprint(ShardRecord record)
    {
        ulong[] words =
        [
            (ulong)record.Done.Count, (ulong)record.Failed.Count,
            .. Enumerable.Range(0, record.Count).Select(record.GetHash),
            .. entries.Select(entry => PackedResults.ComputeHash(entry)),
        ];
        return PackedResults.ComputeHash(MemoryMarshal.AsBytes(words.AsSpan()));
    }
}
