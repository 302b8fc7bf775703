namespace ScenarioGrid.Grains.Coordination;

/// <summary>The signal that wakes one loop. A signal that arrives before the wait is not lost.</summary>
internal sealed class WakeSignal(TimeProvider time)
{
    private TaskCompletionSource _signal = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Ends the current or the next wait. Any thread may call this.</summary>
    public void Set()
    {
        // The loop must see the caller's earlier writes if it replaces the signal at this moment.
        Interlocked.MemoryBarrier();
        _signal.TrySetResult();
    }

    /// <summary>Waits until the signal is set, the timeout expires or cancellation is requested.</summary>
    public async Task WaitAsync(TimeSpan timeout, CancellationToken stop)
    {
        var signal = _signal;
        using (time.CreateTimer(_ => signal.TrySetResult(), null, timeout, Timeout.InfiniteTimeSpan))
        using (stop.Register(() => signal.TrySetResult()))
        {
            await signal.Task;
        }

        Interlocked.Exchange(ref _signal, new(TaskCreationOptions.RunContinuationsAsynchronously));
    }
}
