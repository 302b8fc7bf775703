using System.Text.Json;
using Orleans.Core;
using Orleans.Storage;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>Grain storage that shares the faults of the job store, as it does when both are in one Redis.</summary>
internal sealed class SimulatedGrainStorage(IJobStore store, string key) : IStorage<ScheduleState>
{
    private long _version;

    public ScheduleState State { get; set; } = new();

    public string Etag => FormattableString.Invariant($"{_version}");

    public bool RecordExists => _version > 0;

    public async Task ReadStateAsync()
    {
        var stored = (await store.ReadAsync(key))[0];
        _version = stored.Version;
        State = stored.Value is { } bytes ? JsonSerializer.Deserialize<ScheduleState>(bytes)! : new();
    }

    public Task WriteStateAsync() => ReplaceAsync(JsonSerializer.SerializeToUtf8Bytes(State));

    public Task ClearStateAsync() => ReplaceAsync(null);

    private async Task ReplaceAsync(byte[]? value)
    {
        if (!await store.ApplyAsync(new StoreChange(key, _version, value)))
        {
            throw new InconsistentStateException("the ETag has changed");
        }

        _version = value is null ? 0 : _version + 1;
    }
}
