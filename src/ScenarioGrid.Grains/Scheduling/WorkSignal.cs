namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The signal that wakes this silo's idle workers when a campaign is submitted to it.</summary>
internal sealed class WorkSignal
{
    private readonly Lock _lock = new();
    private List<TaskCompletionSource> _waiting = [];

    /// <summary>Wakes all waiting workers.</summary>
    public void Set()
    {
        List<TaskCompletionSource> woken;
        lock (_lock)
        {
            woken = _waiting;
            _waiting = [];
        }

        woken.ForEach(w => w.TrySetResult());
    }

    /// <summary>Waits until the signal is set, the timeout expires or cancellation is requested.</summary>
    public async Task WaitAsync(TimeSpan timeout, TimeProvider time, CancellationToken stop)
    {
        var waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _waiting.Add(waiter);
        }

        // All three events complete the same task, so the continuation runs in the worker's context in a deterministic
        // order.
        await using var timer = time.CreateTimer(
            _ => waiter.TrySetResult(), null, timeout, Timeout.InfiniteTimeSpan);
        await using var stopped = stop.Register(() => waiter.TrySetResult());
        await waiter.Task;
        lock (_lock)
        {
            _waiting.Remove(waiter);
        }
    }
}
