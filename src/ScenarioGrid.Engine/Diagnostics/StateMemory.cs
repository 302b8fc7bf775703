namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The memory that several threads share for the state of the campaigns that they load.</summary>
/// <remarks>
/// A thread waits until its state fits beside those of the others. One campaign can therefore use all of the memory,
/// whatever the number of threads. A state that exceeds it is loaded alone, unless a <see cref="WorkBudget"/> refuses
/// it first.
/// </remarks>
/// <param name="maxBytes">The size of the memory.</param>
public sealed class StateMemory(long maxBytes)
{
    /// <summary>The interval at which a waiting thread checks its <see cref="WorkBudget"/>.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    [ThreadStatic]
    private static Reservation? Current;

    private readonly object _gate = new();
    private long _reservedBytes;

    /// <summary>The size of the memory in bytes.</summary>
    public long MaxBytes => maxBytes;

    /// <summary>Runs work on this thread. The largest state that it allocates is reserved until it ends.</summary>
    public T Run<T>(Func<T> work)
    {
        var outer = Current;
        var own = new Reservation(this);
        Current = own;
        try
        {
            return work();
        }
        finally
        {
            Current = outer;
            Release(own);
        }
    }

    /// <summary>Waits until this thread may allocate a state. It returns at once outside <see cref="Run"/>.</summary>
    /// <exception cref="WorkCancelledException">The budget of this thread has ended.</exception>
    internal static void Reserve(long bytes)
    {
        if (Current is { } own && bytes > own.Bytes)
        {
            own.Memory.Grow(own, bytes);
        }
    }

    private void Grow(Reservation own, long bytes)
    {
        lock (_gate)
        {
            // Two threads must not each hold a part and wait for the rest.
            Release(own);
            while (_reservedBytes > 0 && _reservedBytes + bytes > maxBytes)
            {
                WorkBudget.Check();
                Monitor.Wait(_gate, CheckInterval);
            }

            own.Bytes = bytes;
            _reservedBytes += bytes;
        }
    }

    private void Release(Reservation own)
    {
        lock (_gate)
        {
            _reservedBytes -= own.Bytes;
            own.Bytes = 0;
            Monitor.PulseAll(_gate);
        }
    }

    private sealed class Reservation(StateMemory memory)
    {
        public StateMemory Memory => memory;

        public long Bytes { get; set; }
    }
}
