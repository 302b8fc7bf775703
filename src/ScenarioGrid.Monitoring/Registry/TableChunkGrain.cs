using Orleans.CodeGeneration;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Monitoring.Registry;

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

/// <summary>The persistent state of a chunk.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.TableChunkState")]
[Immutable]
internal sealed record TableChunkState
{
    [Id(0)]
    public TableChunk? Chunk { get; init; }
}

[RandomPlacement]
[CollectionAgeLimit(Minutes = 2)]
[GrainType("table-chunk")]
internal sealed class TableChunkGrain([PersistentState("chunk")] IPersistentState<TableChunkState> storage)
    : Grain, ITableChunkGrain
{
    private readonly StateCell<TableChunkState> _state = new(storage);

    public async Task<TableChunk?> ReadAsync() => (await _state.ReadAsync()).Chunk;

    public async Task WriteAsync(TableChunk? chunk)
    {
        if ((await ReadAsync() ?? chunk) is not null)
        {
            await _state.WriteAsync(chunk is null ? null : new TableChunkState { Chunk = chunk });
        }
    }
}
