namespace ScenarioGrid.Engine.Simulation;

/// <summary>An event that can be awaited repeatedly. Raising it allocates nothing.</summary>
internal sealed class ChangeSignal
{
    private readonly Lock _lock = new();
    private TaskCompletionSource? _next;

    /// <summary>A task that completes at the next change. Read it before checking the awaited condition.</summary>
    public Task Next
    {
        get
        {
            lock (_lock)
            {
                _next ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                return _next.Task;
            }
        }
    }

    /// <summary>Reports a change.</summary>
    public void Raise()
    {
        lock (_lock)
        {
            _next?.SetResult();
            _next = null;
        }
    }
}
