using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// The data tables of campaigns, such as price histories. They are stored per owner and addressed by the hash of their
/// content.
/// </summary>
/// <remarks>
/// Owners share nothing, so knowing a hash neither grants access to another owner's data nor reveals that it exists.
/// A table is deleted with the last campaign that refers to it. An upload that no campaign refers to expires after
/// <see cref="UnusedLifetime"/>.
/// </remarks>
/// <param name="store">The store.</param>
/// <param name="limits">The quota of each owner.</param>
public sealed class TableRepository(IJobStore store, AdmissionLimits limits)
{
    private const int MaxTablesPerOwner = 1024;
    private const int MaxAttempts = 100;

    /// <summary>The verified tables that plans on this silo still use, so that campaigns share one copy.</summary>
    private readonly ConcurrentDictionary<(string Owner, string Hash), WeakReference<Table>> _loaded = new();

    /// <summary>The time for which an upload is kept while no campaign refers to it.</summary>
    public static TimeSpan UnusedLifetime { get; } = TimeSpan.FromHours(1);

    /// <summary>Stores a chunk if it is the next one of its table, and verifies the table once complete.</summary>
    /// <param name="owner">The owner.</param>
    /// <param name="chunk">The chunk. One without bytes only asks how much is stored.</param>
    /// <returns>The number of bytes stored, which is the offset of the next chunk.</returns>
    /// <exception cref="GridException">INVALID: the chunk is malformed or the hash differs. BUSY: the owner's quota or
    /// the store is full.</exception>
    public async Task<int> WriteAsync(string owner, TableChunk chunk)
    {
        Validate(chunk);
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var index = await ReadIndexAsync(owner);
            var now = await store.GetTimeAsync();
            RemoveExpired(index, now);
            var entry = index.Entries.GetValueOrDefault(chunk.Hash);
            if (entry is not null && entry.Length != chunk.Length)
            {
                Require(entry.Received < entry.Length, $"table {chunk.Hash} has {entry.Length} bytes");
                index.Remove(chunk.Hash);
                entry = null;
            }

            var received = entry?.Received ?? 0;
            if (chunk.Offset != received || chunk.Bytes.Length == 0)
            {
                return received;
            }

            if (entry is null)
            {
                await AdmitAsync(owner, index, chunk.Length);
            }

            received += chunk.Bytes.Length;
            if (received == chunk.Length && !await IsIntactAsync(owner, chunk))
            {
                if (entry is not null)
                {
                    index.Remove(chunk.Hash);
                }

                // If the index has changed, a concurrent removal may have deleted the earlier chunks.
                Require(
                    !await store.ApplyAsync(index.ToChange()), $"the uploaded bytes do not have the hash {chunk.Hash}");
                continue;
            }

            index.Entries[chunk.Hash] = new TableEntry(chunk.Length, received, now, []);
            index.Effects.Add(new StoreEffect.Put(StoreKeys.TableChunk(owner, chunk.Hash, chunk.Offset), chunk.Bytes));
            index.Effects.Add(new StoreEffect.Include(StoreKeys.TableOwners, owner));
            if (await store.ApplyAsync(index.ToChange()))
            {
                return received;
            }
        }

        throw Contended(owner);
    }

    /// <summary>Reads one chunk of a complete table.</summary>
    /// <param name="owner">The owner.</param>
    /// <param name="hash">The table's hash.</param>
    /// <param name="offset">The chunk's position in the table.</param>
    /// <param name="campaign">The ID of a campaign that must refer to the table, or null.</param>
    /// <exception cref="GridException">TABLE_MISSING, TABLE_DAMAGED, INVALID.</exception>
    public async Task<TableChunk> ReadAsync(string owner, string hash, int offset, string? campaign = null)
    {
        RequireHash(hash);
        var records = await store.ReadAsync(StoreKeys.Tables(owner), StoreKeys.TableChunk(owner, hash, offset));
        var entry = FindComplete(new TableIndex(owner, records[0]), hash);
        if (campaign is not null && !entry.Campaigns.Contains(campaign))
        {
            throw NotStored(hash);
        }

        RequireOffset(offset, entry.Length);
        return new TableChunk(hash, entry.Length, offset, records[1].Value ?? throw TableTransfer.Mismatch(hash));
    }

    /// <summary>Reads and verifies whole tables.</summary>
    /// <exception cref="GridException">TABLE_MISSING, TABLE_DAMAGED. INVALID: they are too large for one campaign.
    /// </exception>
    public async Task<TableSet> LoadAsync(string owner, IReadOnlyList<string> hashes)
    {
        var tables = await TableTransfer.AssembleAsync(hashes, (hash, offset) => ReadAsync(owner, hash, offset));
        foreach (var unused in _loaded.Where(pair => !pair.Value.TryGetTarget(out _)))
        {
            _loaded.TryRemove(unused);
        }

        return new TableSet(tables.All.Select(table =>
            _loaded.GetOrAdd((owner, table.Hash), new WeakReference<Table>(table)).TryGetTarget(out var shared)
                ? shared
                : table));
    }

    /// <summary>Deletes the expired uploads of all owners.</summary>
    public async Task SweepAsync()
    {
        foreach (var owner in await store.GetMembersAsync(StoreKeys.TableOwners))
        {
            var index = await ReadIndexAsync(owner);
            RemoveExpired(index, await store.GetTimeAsync());
            if (index.Effects.Count > 0)
            {
                // After a conflict the next sweep or upload deletes them.
                await store.ApplyAsync(index.ToChange());
            }
        }
    }

    /// <summary>Returns campaigns whose removal makes room for a table in the owner's quota.</summary>
    /// <param name="owner">The owner.</param>
    /// <param name="length">The size of the new table in bytes.</param>
    /// <param name="removable">The IDs of the campaigns that may be removed, with the least valuable first.</param>
    /// <returns>No campaign if the table would not fit even without all of them.</returns>
    internal async Task<HashSet<string>> FindHoldersAsync(string owner, int length, List<string> removable)
    {
        var index = await ReadIndexAsync(owner);
        RemoveExpired(index, await store.GetTimeAsync());
        var tables = index.Entries;
        HashSet<string> FindTables(Func<string[], bool> isHeldBy) =>
            [.. tables.Keys.Where(hash => isHeldBy(tables[hash].Campaigns))];
        bool LeavesRoom(HashSet<string> hashes) => hashes.Count < MaxTablesPerOwner
            && hashes.Sum(hash => (long)tables[hash].Length) + length <= limits.TableBytesPerOwner;

        var holders = new HashSet<string>();
        var mayGo = removable.ToHashSet();
        var kept = FindTables(campaigns => campaigns.Length == 0 || !campaigns.All(mayGo.Contains));
        if (!LeavesRoom(kept))
        {
            return holders;
        }

        // Keep every campaign whose tables still fit, starting with the most valuable.
        foreach (var campaign in Enumerable.Reverse(removable))
        {
            HashSet<string> needed = [.. kept, .. FindTables(campaigns => campaigns.Contains(campaign))];
            if (LeavesRoom(needed))
            {
                kept = needed;
            }
            else
            {
                holders.Add(campaign);
            }
        }

        return holders;
    }

    /// <summary>
    /// Returns the effects that record a new campaign's references to its tables. The store rejects them if a table is
    /// removed in the meantime.
    /// </summary>
    /// <exception cref="GridException">TABLE_MISSING.</exception>
    internal async Task<StoreEffect[]> ReferenceAsync(string owner, string campaign, IReadOnlyList<string> hashes)
    {
        if (hashes.Count == 0)
        {
            return [];
        }

        var index = await ReadIndexAsync(owner);
        foreach (var hash in hashes)
        {
            var entry = FindComplete(index, hash);
            index.Entries[hash] = entry with { Campaigns = [.. entry.Campaigns.Union([campaign])] };
        }

        return index.ToEffects();
    }

    /// <summary>
    /// Drops the references of a campaign that is being removed, and deletes the tables that no other campaign refers
    /// to.
    /// </summary>
    /// <param name="removed">The campaign.</param>
    /// <param name="stillRemoving">The requirement that its ID does not yet belong to a new campaign.</param>
    internal async Task ReleaseAsync(CampaignRecord removed, StoreEffect.Require stillRemoving)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var index = await ReadIndexAsync(removed.Owner);
            var referenced = index.Entries.Where(pair => pair.Value.Campaigns.Contains(removed.Id)).ToList();
            if (referenced.Count == 0)
            {
                return;
            }

            foreach (var (hash, entry) in referenced)
            {
                index.Entries[hash] = entry with { Campaigns = [.. entry.Campaigns.Except([removed.Id])] };
                if (entry.Campaigns.Length == 1)
                {
                    index.Remove(hash);
                }
            }

            // A full store accepts only changes that delete something. This key was deleted when the removal began.
            index.Effects.Add(new StoreEffect.Delete(StoreKeys.Head(removed.Id)));
            index.Effects.Add(stillRemoving);
            if (await store.ApplyAsync(index.ToChange()))
            {
                return;
            }

            var current = (await store.ReadAsync(stillRemoving.Key))[0].Value;
            if (current?.SequenceEqual(stillRemoving.Value) != true)
            {
                return;
            }
        }

        throw Contended(removed.Owner);
    }

    private static void Validate(TableChunk chunk)
    {
        RequireHash(chunk.Hash);
        Require(chunk.Length is > 0 and <= Table.MaxBytes, $"a table's length must be 1 to {Table.MaxBytes} bytes");
        RequireOffset(chunk.Offset, chunk.Length);
        var expected = Math.Min(TableChunk.MaxBytes, chunk.Length - chunk.Offset);
        Require(chunk.Bytes.Length == 0 || chunk.Bytes.Length == expected, $"this chunk must have {expected} bytes");
    }

    private static void RequireHash(string hash) =>
        Require(Table.IsHash(hash), "a table's hash must have 64 lower-case hexadecimal digits");

    private static void RequireOffset(int offset, int length) => Require(
        offset >= 0 && offset < length && offset % TableChunk.MaxBytes == 0,
        $"the offset must be a multiple of {TableChunk.MaxBytes} below {length}");

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new GridException(GridErrorCode.Invalid, message);
        }
    }

    private static TableEntry FindComplete(TableIndex index, string hash) =>
        index.Entries.TryGetValue(hash, out var entry) && entry.Received == entry.Length
            ? entry
            : throw NotStored(hash);

    private static GridException NotStored(string hash) => new(GridErrorCode.TableMissing,
        $"table {hash} is not stored for this owner; submit the campaign with scenariogrid submit, which uploads it");

    private static StoreException Contended(string owner) => new($"the tables of {owner} keep changing; try again");

    private static void RemoveExpired(TableIndex index, long nowMs)
    {
        foreach (var (hash, entry) in index.Entries.ToList())
        {
            if (entry.Campaigns.Length == 0 && nowMs - entry.UploadedMs > UnusedLifetime.TotalMilliseconds)
            {
                index.Remove(hash);
            }
        }
    }

    private async Task<TableIndex> ReadIndexAsync(string owner) =>
        new(owner, (await store.ReadAsync(StoreKeys.Tables(owner)))[0]);

    private async Task AdmitAsync(string owner, TableIndex index, int length)
    {
        var used = index.Entries.Values.Sum(entry => (long)entry.Length);
        if (used + length > limits.TableBytesPerOwner || index.Entries.Count >= MaxTablesPerOwner)
        {
            throw new GridException(
                GridErrorCode.Busy, $"{owner} has {index.Entries.Count} tables with {used} bytes in total and needs "
                + $"{length} more; the quota is {MaxTablesPerOwner} tables and {limits.TableBytesPerOwner} bytes; "
                + "remove campaigns that have ended, or wait an hour for unused uploads to expire")
            {
                Shortage = Shortage.TableQuota,
            };
        }

        await new AdmissionControl(store, limits).CheckStoreAsync(length);
    }

    private async Task<bool> IsIntactAsync(string owner, TableChunk last)
    {
        var bytes = new byte[last.Length];
        for (var offset = 0; offset < last.Offset; offset += TableChunk.MaxBytes)
        {
            var record = (await store.ReadAsync(StoreKeys.TableChunk(owner, last.Hash, offset)))[0];
            if (record.Value is not { Length: TableChunk.MaxBytes } stored)
            {
                return false;
            }

            stored.CopyTo(bytes, offset);
        }

        last.Bytes.CopyTo(bytes, last.Offset);
        return new Table(bytes).Hash == last.Hash;
    }
}
