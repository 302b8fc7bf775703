using Orleans.CodeGeneration;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Instances;

/// <summary>One chunk of a table of an instance. <see cref="InstanceTables"/> builds the key.</summary>
[Alias("ScenarioGrid.ITableChunkGrain")]
[Version(1)]
internal interface ITableChunkGrain : IGrainWithStringKey
{
    [Alias("Read")]
    Task<TableChunk?> ReadAsync();

    /// <summary>Stores the chunk, or deletes it if it is null.</summary>
    [Alias("Write")]
    Task WriteAsync(TableChunk? chunk);
}

[RandomPlacement]
[CollectionAgeLimit(Minutes = 2)]
[GrainType("table-chunk")]
internal sealed class TableChunkGrain(
    [PersistentState("chunk")] IPersistentState<StoredValueState<TableChunk>> storage) : Grain, ITableChunkGrain
{
    private StoredValue<TableChunk> Chunk => field ??= new(storage);

    public Task<TableChunk?> ReadAsync() => Chunk.GetAsync();

    public Task WriteAsync(TableChunk? chunk) => Chunk.SetAsync(chunk);
}
