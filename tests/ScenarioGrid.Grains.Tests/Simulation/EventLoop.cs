using System.Globalization;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The single-threaded event loop that runs a simulated cluster in virtual time. The seed determines the order of
/// events.
/// </summary>
public sealed class EventLoop(int seed, bool isTraced)
{
    // The constants of the 64-bit FNV-1a hash.
    private const ulong FnvOffsetBasis = 14695981039346656037;
    private const ulong FnvPrime = 1099511628211;

    private readonly PriorityQueue<(Node? Node, Action Action), (long At, long Sequence)> _events = new();
    private readonly List<string> _trace = [];
    private ulong _traceHash = FnvOffsetBasis;
    private long _sequence;

    public int Seed => seed;

    public Random Random { get; } = new(seed);

    /// <summary>The virtual time, in units of 100 ns.</summary>
    public long Now { get; private set; } = TimeSpan.TicksPerHour;

    public double Seconds => (Now - TimeSpan.TicksPerHour) / (double)TimeSpan.TicksPerSecond;

    /// <summary>The trace of events. It is empty unless tracing is enabled.</summary>
    public IReadOnlyList<string> Lines => _trace;

    /// <summary>A hash of all events, which is computed even if tracing is disabled.</summary>
    public ulong TraceHash => _traceHash;

    /// <summary>The first invariant violation, or null if there is none.</summary>
    public string? Violation { get; private set; }

    public bool Chance(double probability) => Random.NextDouble() < probability;

    public TimeSpan Between(double fromSeconds, double toSeconds) =>
        TimeSpan.FromSeconds(fromSeconds + (toSeconds - fromSeconds) * Random.NextDouble());

    /// <summary>Schedules an action on a node, or outside all nodes if the node is null.</summary>
    public void Schedule(Node? node, TimeSpan after, Action action) =>
        _events.Enqueue((node, action), (Now + Math.Max(0, after.Ticks), ++_sequence));

    /// <summary>
    /// Schedules a continuation after a short random delay, so that the seed determines the order of concurrent
    /// continuations.
    /// </summary>
    public void Post(Node node, Action action) =>
        Schedule(node, TimeSpan.FromTicks(Random.Next(1, 500)), action);

    public void Trace(Node? node, string message)
    {
        foreach (var c in message)
        {
            _traceHash = (_traceHash ^ c) * FnvPrime;
        }

        _traceHash = (_traceHash ^ (ulong)Now) * FnvPrime;
        if (isTraced)
        {
            _trace.Add(string.Create(CultureInfo.InvariantCulture,
                $"{Seconds,12:0.000000} {node?.Name ?? "-",-8} {message}"));
        }
    }

    /// <summary>Records an invariant violation. The first violation ends the run.</summary>
    public void ReportViolation(string violation)
    {
        Trace(null, $"VIOLATION: {violation}");
        Violation ??= string.Create(CultureInfo.InvariantCulture, $"at {Seconds:0.000} s: {violation}");
    }

    /// <summary>Processes events until the simulation has finished or the time limit is reached.</summary>
    /// <returns>True if the simulation finished within the limit.</returns>
    public bool Run(Func<bool> isFinished, TimeSpan timeLimit)
    {
        var end = Now + timeLimit.Ticks;
        var originalContext = SynchronizationContext.Current;
        try
        {
            while (Violation is null && !isFinished() && _events.TryDequeue(out var next, out var when))
            {
                if (when.At > end)
                {
                    return false;
                }

                Now = when.At;
                try
                {
                    Dispatch(next.Node, next.Action);
                }
                catch (Exception e)
                {
                    ReportViolation($"{next.Node?.Name ?? "the simulation"} failed: {e}");
                }
            }
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(originalContext);
        }

        return isFinished();
    }

    private void Dispatch(Node? node, Action action)
    {
        if (node is null)
        {
            SynchronizationContext.SetSynchronizationContext(null);
            action();
        }
        else if (node.IsPaused)
        {
            node.Defer(action);
        }
        else if (!node.IsDead)
        {
            SynchronizationContext.SetSynchronizationContext(node.Context);
            action();
        }
    }
}
