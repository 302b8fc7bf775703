namespace ScenarioGrid.Hosting.Tests.Client.Security;

/// <summary>A substitute for a long binding. It keeps its thread until it is released.</summary>
internal sealed class BlockedWork : IDisposable
{
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _released = new();
    private int _starts;

    public Task Started => _started.Task;

    public int Starts => _starts;

    public Task<int> RunAsync()
    {
        Interlocked.Increment(ref _starts);
        _started.TrySetResult();
        _released.Task.Wait();
        return Task.FromResult(0);
    }

    public void Release() => _released.TrySetResult();

    public void Dispose() => Release();
}
