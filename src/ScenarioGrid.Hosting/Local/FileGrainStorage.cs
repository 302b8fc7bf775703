using Orleans.Serialization.Serializers;
using Orleans.Storage;

namespace ScenarioGrid.Hosting.Local;

/// <summary>Orleans grain storage in a folder, for a silo that is the only one of its cluster.</summary>
/// <param name="folder">The folder, which no other process may use.</param>
/// <param name="serializer">Converts states to bytes.</param>
/// <param name="activators">Creates the state of a grain that has stored none.</param>
internal sealed class FileGrainStorage(
    string folder, IGrainStorageSerializer serializer, IActivatorProvider activators) : IGrainStorage
{
    private const int LockCount = 64;

    private readonly RecordFolder _records = new(folder);
    private readonly Lock[] _locks = [.. Enumerable.Range(0, LockCount).Select(_ => new Lock())];

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var record = await AccessAsync(stateName, grainId, _records.Read);
        grainState.State = record is null
            ? activators.GetActivator<T>().Create()
            : serializer.Deserialize<T>(new BinaryData(record.Content));
        SetETag(grainState, record?.ETag);
    }

    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var content = serializer.Serialize(grainState.State).ToMemory();
        var expected = grainState.ETag;
        var written = await AccessAsync(stateName, grainId, key =>
        {
            CheckETag(key, expected);
            return _records.Write(key, content);
        });
        SetETag(grainState, written);
    }

    public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var expected = grainState.ETag;
        await AccessAsync(stateName, grainId, key =>
        {
            CheckETag(key, expected);
            _records.Delete(key);
            return true;
        });
        grainState.State = activators.GetActivator<T>().Create();
        SetETag(grainState, null);
    }

    private static void SetETag<T>(IGrainState<T> grainState, string? eTag)
    {
        grainState.ETag = eTag;
        grainState.RecordExists = eTag is not null;
    }

    /// <summary>Runs a file operation on the thread pool, with exclusive access to one record.</summary>
    private Task<T> AccessAsync<T>(string stateName, GrainId grainId, Func<string, T> operation) => Task.Run(() =>
    {
        lock (_locks[grainId.GetUniformHashCode() % LockCount])
        {
            return operation($"{stateName} {grainId}");
        }
    });

    private void CheckETag(string key, string? expected)
    {
        var stored = _records.Read(key)?.ETag;
        if (stored != expected)
        {
            throw new InconsistentStateException($"The state '{key}' has changed since it was read.", stored, expected);
        }
    }
}
