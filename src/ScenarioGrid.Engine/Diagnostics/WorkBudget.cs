namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The time and memory that the current thread may spend on a campaign that nobody has accepted yet.</summary>
/// <remarks>
/// <para>
/// No limit on the counts in a file bounds every step that loads or estimates it. Those steps therefore end when their
/// budget does. They have few primitives in common, such as looking up a key, matching a name, following a slot and
/// creating a component. Each of these calls <see cref="Check"/>, so a new binder needs no check of its own.
/// </para>
/// <para>
/// A budget belongs to one thread, and does not flow to the tasks that the thread starts. It cannot reach a run that
/// a request has started, or work that several requests share. A shared <see cref="Lazy{T}"/> that reads YAML must
/// not cache exceptions, and a handler of all exceptions must let <see cref="WorkCancelledException"/> pass.
/// </para>
/// </remarks>
/// <param name="maxStateBytes">The value of <see cref="MaxStateBytes"/>.</param>
/// <param name="stop">Ends the budget.</param>
public sealed class WorkBudget(long maxStateBytes, CancellationToken stop)
{
    /// <summary>The value of <see cref="MaxStateBytes"/> without a budget: three quarters of the heap.</summary>
    /// <remarks>It applies to stored runs too, so it refuses only what would exhaust the heap.</remarks>
    private static readonly long DefaultMaxStateBytes = HeapShare.HeapBytes / 4 * 3;

    [ThreadStatic]
    private static WorkBudget? Current;

    private readonly long _maxStateBytes = maxStateBytes;
    private readonly CancellationToken _stop = stop;

    /// <summary>The most lane memory that a scenario may need on this thread for one vector of paths.</summary>
    internal static long MaxStateBytes => Current?._maxStateBytes ?? DefaultMaxStateBytes;

    /// <summary>Throws if the budget of this thread has ended. It is cheap enough for inner loops.</summary>
    /// <exception cref="WorkCancelledException">The budget has ended.</exception>
    public static void Check()
    {
        if (Current is { _stop.IsCancellationRequested: true })
        {
            throw new WorkCancelledException();
        }
    }

    /// <summary>Runs work on this thread within the budget.</summary>
    /// <exception cref="WorkCancelledException">The budget has ended.</exception>
    public T Run<T>(Func<T> work)
    {
        var outer = Current;
        Current = this;
        try
        {
            return work();
        }
        finally
        {
            Current = outer;
        }
    }
}

/// <summary>The exception that ends work whose <see cref="WorkBudget"/> has ended.</summary>
/// <remarks>Unlike other exceptions of a component, it says nothing about the campaign.</remarks>
public sealed class WorkCancelledException() : OperationCanceledException("the request has ended or timed out");
