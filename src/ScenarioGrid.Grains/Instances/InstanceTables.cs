using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The access to the tables of one instance. Reads go directly to the chunks.</summary>
internal sealed class InstanceTables(IGrainFactory grains, InstanceKey key)
{
    /// <summary>The grain that lists the tables, and through which they are written and deleted.</summary>
    public ITableListGrain List => grains.GetGrain<ITableListGrain>(key.ToString());

    public ITableChunkGrain GetChunk(string hash, int offset) =>
        grains.GetGrain<ITableChunkGrain>(FormattableString.Invariant($"{key}:{hash}:{offset}"));

    /// <exception cref="GridException">TABLE_MISSING.</exception>
    public async Task<TableChunk> ReadChunkAsync(string hash, int offset) =>
        await GetChunk(hash, offset).ReadAsync() ?? throw Missing(hash);

    /// <exception cref="GridException">TABLE_MISSING, TABLE_DAMAGED, INVALID.</exception>
    public Task<TableSet> ReadAsync(params IReadOnlyList<string> hashes) =>
        TableTransfer.AssembleAsync(hashes, ReadChunkAsync);

    /// <exception cref="GridException">BUSY.</exception>
    public Task WriteAsync(Table table) => TableTransfer.UploadAsync(table, List.WriteAsync);

    public GridException Missing(string hash) => new(GridErrorCode.TableMissing,
        $"{key.Name} has no table {hash}; upload the tables of a snapshot before it is pushed");
}
