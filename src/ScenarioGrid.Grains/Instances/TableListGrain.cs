using System.Collections.Immutable;
using Orleans.CodeGeneration;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The list of the tables of one instance. The key is an <see cref="InstanceKey"/>.</summary>
/// <remarks>It is a grain of its own, because tables are uploaded before the kind of a new instance is known. A table
/// is listed before its first chunk is written and until its last is deleted, so a failure leaves no unlisted chunk.
/// </remarks>
[Alias("ScenarioGrid.ITableListGrain")]
[Version(1)]
internal interface ITableListGrain : IGrainWithStringKey
{
    /// <summary>Stores a chunk and returns the next offset. A table that no version uses expires.</summary>
    /// <exception cref="GridException">INVALID, BUSY.</exception>
    [Alias("Write")]
    Task<int> WriteAsync(TableChunk chunk);

    /// <summary>Keeps tables for as long as a version exists.</summary>
    /// <exception cref="GridException">TABLE_MISSING.</exception>
    [Alias("Keep")]
    Task KeepAsync(string[] hashes, int version);

    /// <summary>Deletes the tables that only versions before the given one use.</summary>
    [Alias("Release")]
    Task ReleaseAsync(int oldestVersion);
}

/// <summary>One table of an instance.</summary>
/// <param name="Length">Its size in bytes.</param>
/// <param name="Stored">The number of bytes that have been written.</param>
/// <param name="Version">The latest version that uses it, or 0.</param>
/// <param name="StartedAt">The time at which its upload started.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.TableEntry")]
[Immutable]
internal sealed record TableEntry(
    [property: Id(0)] int Length, [property: Id(1)] int Stored, [property: Id(2)] int Version,
    [property: Id(3)] DateTimeOffset StartedAt);

[RandomPlacement]
[GrainType("table-list")]
internal sealed class TableListGrain(
    [PersistentState("tables")] IPersistentState<StoredValueState<ImmutableDictionary<string, TableEntry>>> storage,
    MonitoringOptions options, TimeProvider time) : Grain, ITableListGrain, IRemindable
{
    private const string ReminderName = "expire-uploads";
    private const int MaxUnusedTables = 64;
    private const int DeletionsAtOnce = 64;

    private static readonly TimeSpan UploadLifetime = TimeSpan.FromHours(1);

    private bool _hasReminder;

    private StoredValue<ImmutableDictionary<string, TableEntry>> Tables => field ??= new(storage);

    private InstanceKey Key => InstanceKey.FromGrain(this);

    private InstanceTables Chunks => new(GrainFactory, Key);

    public async Task<int> WriteAsync(TableChunk chunk)
    {
        Check(chunk);
        var entry = (await ReadAsync()).GetValueOrDefault(chunk.Hash);
        if (entry is { Version: 0 } && entry.Stored < entry.Length && entry.Length != chunk.Length)
        {
            await DeleteAsync((hash, _) => hash == chunk.Hash);
            entry = null;
        }

        SnapshotRules.Require(entry is null || entry.Length == chunk.Length, $"table {chunk.Hash} has another size");
        if (chunk.Bytes.Length == 0 || chunk.Offset != (entry?.Stored ?? 0))
        {
            return entry?.Stored ?? 0;
        }

        entry ??= await StartAsync(chunk);
        await Chunks.GetChunk(chunk.Hash, chunk.Offset).WriteAsync(chunk);
        var stored = chunk.Offset + chunk.Bytes.Length;
        if (stored == chunk.Length)
        {
            await VerifyAsync(chunk.Hash);
        }

        await SaveAsync((await ReadAsync()).SetItem(chunk.Hash, entry with { Stored = stored }));
        return stored;
    }

    public async Task KeepAsync(string[] hashes, int version)
    {
        var tables = await ReadAsync();
        foreach (var hash in hashes)
        {
            tables = tables.TryGetValue(hash, out var entry) && entry.Stored == entry.Length
                ? tables.SetItem(hash, entry with { Version = Math.Max(entry.Version, version) })
                : throw Chunks.Missing(hash);
        }

        await SaveAsync(tables);
    }

    public Task ReleaseAsync(int oldestVersion) =>
        DeleteAsync((_, entry) => entry.Version > 0 && entry.Version < oldestVersion);

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        await DeleteAsync((_, entry) => entry.Version == 0 && time.GetUtcNow() - entry.StartedAt >= UploadLifetime);
        if ((await ReadAsync()).Values.All(entry => entry.Version > 0))
        {
            _hasReminder = false;
            if (await this.GetReminder(ReminderName) is { } reminder)
            {
                await this.UnregisterReminder(reminder);
            }
        }
    }

    private static void Check(TableChunk chunk)
    {
        SnapshotRules.Require(chunk is { Hash: not null, Bytes: not null } && Table.IsHash(chunk.Hash),
            "a chunk needs bytes and the SHA-256 of its table in lower-case hexadecimal");
        SnapshotRules.Require(chunk.Length is > 0 and <= Table.MaxBytes, "a table has from 1 byte to 32 MiB");
        var size = Math.Min(TableChunk.MaxBytes, chunk.Length - chunk.Offset);
        var isAligned = chunk.Offset >= 0 && chunk.Offset < chunk.Length && chunk.Offset % TableChunk.MaxBytes == 0;
        SnapshotRules.Require(isAligned && (chunk.Bytes!.Length == 0 || chunk.Bytes.Length == size),
            "every chunk but the last has 256 KiB, and starts at a multiple of that size");
    }

    private async Task<ImmutableDictionary<string, TableEntry>> ReadAsync() =>
        await Tables.GetAsync() ?? ImmutableDictionary<string, TableEntry>.Empty;

    private Task SaveAsync(ImmutableDictionary<string, TableEntry> tables) =>
        Tables.SetAsync(tables.IsEmpty ? null : tables);

    private Task ReportBytesAsync(ImmutableDictionary<string, TableEntry> tables) => GrainFactory
        .GetGrain<IInstanceIndexGrain>(Key.Owner).SetBytesAsync(Key.Name, tables.Values.Sum(e => (long)e.Length));

    private async Task<TableEntry> StartAsync(TableChunk chunk)
    {
        var tables = await ReadAsync();
        if (tables.Values.Count(table => table.Version == 0) >= MaxUnusedTables)
        {
            throw new GridException(GridErrorCode.Busy,
                $"{Key.Name} has {MaxUnusedTables} uploaded tables that no snapshot uses; they expire after an hour");
        }

        var entry = new TableEntry(chunk.Length, Stored: 0, Version: 0, time.GetUtcNow());
        tables = tables.SetItem(chunk.Hash, entry);
        await ReportBytesAsync(tables);
        await SetReminderAsync();
        await SaveAsync(tables);
        return entry;
    }

    private async Task SetReminderAsync()
    {
        if (!_hasReminder)
        {
            var period = options.MinInterval > UploadLifetime ? options.MinInterval : UploadLifetime;
            await this.RegisterOrUpdateReminder(ReminderName, period, period);
            _hasReminder = true;
        }
    }

    private async Task VerifyAsync(string hash)
    {
        try
        {
            await Chunks.ReadAsync(hash);
        }
        catch (GridException e) when (e.Code is GridErrorCode.TableDamaged or GridErrorCode.TableMissing)
        {
            await DeleteAsync((other, _) => other == hash);
            throw e.Code == GridErrorCode.TableMissing
                ? Chunks.Missing(hash)
                : SnapshotRules.Invalid($"the uploaded bytes do not have the hash {hash}");
        }
    }

    private async Task DeleteAsync(Func<string, TableEntry, bool> isDeleted)
    {
        var tables = await ReadAsync();
        var deleted = tables.Where(table => isDeleted(table.Key, table.Value)).ToDictionary();
        if (deleted.Count > 0)
        {
            // If this method is interrupted, the tables count as expired uploads and no version can use them.
            await SetReminderAsync();
            await SaveAsync(tables.SetItems(deleted.ToDictionary(
                table => table.Key, table => new TableEntry(table.Value.Length, Stored: 0, Version: 0, default))));
            var chunks = deleted.SelectMany(table => ListChunks(table.Key, table.Value.Length));
            foreach (var batch in chunks.Chunk(DeletionsAtOnce))
            {
                await Task.WhenAll(batch.Select(chunk => chunk.WriteAsync(null)));
            }

            tables = tables.RemoveRange(deleted.Keys);
            await SaveAsync(tables);
        }

        await ReportBytesAsync(tables);
    }

    private IEnumerable<ITableChunkGrain> ListChunks(string hash, int length) =>
        Enumerable.Range(0, (length - 1) / TableChunk.MaxBytes + 1)
            .Select(index => Chunks.GetChunk(hash, index * TableChunk.MaxBytes));
}
