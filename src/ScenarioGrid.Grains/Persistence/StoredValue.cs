using Orleans.Core;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Persistence;

/// <summary>The persistent state of a grain that stores one immutable value.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.StoredValueState`1")]
internal sealed class StoredValueState<T>
    where T : class
{
    [Id(0)]
    public T? Value { get; set; }
}

/// <summary>An immutable value in grain storage that is never ahead of the storage.</summary>
/// <remarks>
/// A write that fails may or may not have been applied. The value then stays as it was, and the storage is read again
/// before the next change. Changes are applied one at a time, so interleaved turns of a grain may make them.
/// </remarks>
/// <param name="storage">The state, which must have been read.</param>
/// <param name="changed">Is called after the stored value has changed.</param>
internal sealed class StoredValue<T>(IStorage<StoredValueState<T>> storage, Action? changed = null)
    where T : class
{
    private Task _previousChange = Task.CompletedTask;
    private string? _etag = storage.Etag;

    /// <summary>The value that the storage confirmed last, or null if it has none.</summary>
    public T? Value { get; private set; } = storage.State.Value;

    /// <summary>True after a failed write, until the storage has been read again.</summary>
    public bool IsUncertain { get; private set; }

    /// <summary>Returns the value, after reading the storage again if a write has failed.</summary>
    /// <exception cref="GridException">STORE_DOWN.</exception>
    public Task<T?> GetAsync() => IsUncertain ? UpdateAsync(value => value) : Task.FromResult(Value);

    /// <summary>Replaces the value, or deletes it if the argument is null.</summary>
    /// <exception cref="GridException">STORE_DOWN.</exception>
    public Task SetAsync(T? value) => UpdateAsync(_ => value);

    /// <summary>Changes the value and returns the new one once it is stored.</summary>
    /// <param name="change">Returns the new value, null to delete it, or its argument to write nothing.</param>
    /// <exception cref="GridException">STORE_DOWN.</exception>
    public async Task<T?> UpdateAsync(Func<T?, T?> change)
    {
        var previous = _previousChange;
        var finished = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _previousChange = finished.Task;
        try
        {
            await previous;
            if (IsUncertain)
            {
                storage.State = new StoredValueState<T>();
                await CallStorageAsync(storage.ReadStateAsync);
                Confirm(storage.State.Value, hasChanged: storage.Etag != _etag);
            }

            var value = change(Value);
            if (!ReferenceEquals(value, Value))
            {
                storage.State = new StoredValueState<T> { Value = value };
                await CallStorageAsync(value is null ? storage.ClearStateAsync : storage.WriteStateAsync);
                Confirm(value, hasChanged: true);
            }

            return value;
        }
        finally
        {
            finished.SetResult();
        }
    }

    private void Confirm(T? value, bool hasChanged)
    {
        Value = value;
        IsUncertain = false;
        _etag = storage.Etag;
        if (hasChanged)
        {
            changed?.Invoke();
        }
    }

    private async Task CallStorageAsync(Func<Task> operation)
    {
        try
        {
            await operation();
        }
        catch (Exception e)
        {
            IsUncertain = true;
            var cause = e.GetBaseException().GetType().Name;
            throw new GridException(
                GridErrorCode.StoreDown, $"the storage of monitors and instances failed ({cause}); try again");
        }
    }
}
