using Orleans.Placement;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Monitoring.Monitors;

/// <summary>One chunk of a table that the campaign of a monitor refers to, such as a price history.</summary>
[Alias("ScenarioGrid.IMonitorChunkGrain")]
[GrainInterfaceType("ScenarioGrid.IMonitorChunkGrain")]
[Orleans.CodeGeneration.Version(1)]
internal interface IMonitorChunkGrain : IGrainWithStringKey
{
    /// <summary>Returns the chunk, or null if it is not stored.</summary>
    [Alias("Read")]
    Task<TableChunk?> ReadAsync();

    /// <summary>Stores the chunk, or deletes it if it is null.</summary>
    [Alias("Write")]
    Task WriteAsync(TableChunk? chunk);
}

/// <summary>A chunk in grain storage. The grain ends after each call, so that tables do not stay in memory.</summary>
[GrainType("scenariogrid.monitor-chunk")]
[PreferLocalPlacement]
internal sealed class MonitorChunkGrain(
    [PersistentState("chunk")] IPersistentState<StoredValueState<TableChunk>> state) : Grain, IMonitorChunkGrain
{
    private StoredValue<TableChunk> Chunk => field ??= new(state);

    public Task<TableChunk?> ReadAsync()
    {
        DeactivateOnIdle();
        return Chunk.GetAsync();
    }

    public Task WriteAsync(TableChunk? chunk)
    {
        DeactivateOnIdle();
        return Chunk.UpdateAsync(_ => chunk);
    }
}
