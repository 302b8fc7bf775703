using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Monitoring.Registry;

/// <summary>Immutable grain state whose readers see only what the storage has acknowledged.</summary>
/// <remarks>A write that fails may still have been applied, so the state is read again before its next use.</remarks>
internal sealed class StateCell<T>(IPersistentState<T> storage)
    where T : class, new()
{
    private T? _value;
    private Task? _reload;
    private bool _isUncertain;

    /// <summary>Returns the stored value.</summary>
    /// <exception cref="GridException">STORE_DOWN.</exception>
    public async ValueTask<T> ReadAsync()
    {
        if (_isUncertain)
        {
            _reload = _reload is { IsCompleted: false } ? _reload : ReloadAsync();
            await _reload;
        }

        return _value ??= storage.State;
    }

    /// <summary>Replaces the value, or deletes it if it is null. Calls must follow a read and not overlap.</summary>
    /// <exception cref="GridException">STORE_DOWN.</exception>
    public async Task WriteAsync(T? value)
    {
        try
        {
            storage.State = value ?? new T();
            await (value is null ? storage.ClearStateAsync() : storage.WriteStateAsync());
            _value = value ?? new T();
        }
        catch (Exception e)
        {
            _isUncertain = true;
            throw Unavailable(e);
        }
    }

    private static GridException Unavailable(Exception e) =>
        new(GridErrorCode.StoreDown, $"the storage of registered instances failed ({e.GetType().Name}); try again");

    private async Task ReloadAsync()
    {
        try
        {
            await storage.ReadStateAsync();
            _value = storage.RecordExists ? storage.State : new T();
            _isUncertain = false;
        }
        catch (Exception e)
        {
            throw Unavailable(e);
        }
    }
}
