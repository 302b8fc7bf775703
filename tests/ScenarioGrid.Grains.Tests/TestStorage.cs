using Orleans.Serialization;
using Orleans.Storage;

namespace ScenarioGrid.Grains.Tests;

/// <summary>Serialised grain state that all silos of a test share. It checks ETags, and writes can be made to fail.
/// </summary>
public sealed class TestStorage
{
    private readonly Dictionary<string, (byte[] Bytes, string ETag)> _records = [];

    /// <summary>Is called with the key before each write or deletion. An exception prevents the change.</summary>
    public Action<string>? BeforeWrite { get; set; }

    /// <summary>Is called with the key after each write or deletion. An exception loses only the response.</summary>
    public Action<string>? AfterWrite { get; set; }

    /// <summary>Returns the keys of the records, each of which is the grain's id and the name of the state.</summary>
    public string[] GetKeys()
    {
        lock (_records)
        {
            return [.. _records.Keys];
        }
    }

    public IGrainStorage Connect(Serializer serializer) => new Connection(this, serializer);

    private Task ChangeAsync<T>(string key, IGrainState<T> state, byte[]? bytes)
    {
        BeforeWrite?.Invoke(key);
        var tag = bytes is null ? null : Guid.NewGuid().ToString();
        lock (_records)
        {
            if (_records.GetValueOrDefault(key).ETag != state.ETag)
            {
                throw new InconsistentStateException($"{key} was changed by another activation");
            }

            _records.Remove(key);
            if (bytes is not null)
            {
                _records[key] = (bytes, tag!);
            }
        }

        AfterWrite?.Invoke(key);
        state.ETag = tag;
        state.RecordExists = bytes is not null;
        return Task.CompletedTask;
    }

    private sealed class Connection(TestStorage storage, Serializer serializer) : IGrainStorage
    {
        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            lock (storage._records)
            {
                grainState.RecordExists = storage._records.TryGetValue($"{grainId}/{stateName}", out var record);
                grainState.ETag = record.ETag;
                grainState.State = grainState.RecordExists
                    ? serializer.Deserialize<T>(record.Bytes)!
                    : Activator.CreateInstance<T>();
            }

            return Task.CompletedTask;
        }

        public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            storage.ChangeAsync($"{grainId}/{stateName}", grainState, serializer.SerializeToArray(grainState.State));

        public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            await storage.ChangeAsync($"{grainId}/{stateName}", grainState, null);
            grainState.State = Activator.CreateInstance<T>();
        }
    }
}
