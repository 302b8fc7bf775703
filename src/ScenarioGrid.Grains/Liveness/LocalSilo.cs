using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>The identity of this silo and the activity of its workers.</summary>
/// <param name="name">The silo's address and a number that changes at every restart.</param>
/// <param name="workers">The number of workers.</param>
/// <param name="engine">The silo's <see cref="RunVersion"/>.</param>
/// <param name="fence">The silo's fence.</param>
/// <param name="time">The clock.</param>
public sealed class LocalSilo(string name, int workers, string engine, SiloFence fence, TimeProvider time)
{
    /// <summary>The time constant of the moving average of the throughput.</summary>
    private const double ThroughputSeconds = 5;

    /// <summary>The current task of each running assignment. There can be more of them than workers.</summary>
    private readonly SortedDictionary<long, string> _activities = [];

    private readonly Lock _lock = new();
    private readonly long _startedAt = time.GetTimestamp();
    private long _lastProgress = time.GetTimestamp();
    private long _finishedTasks;
    private double _throughput;
    private int _coordinators;

    /// <summary>The silo's address and a number that changes at every restart.</summary>
    public string Name => name;

    /// <summary>The silo's <see cref="RunVersion"/>.</summary>
    public string Engine => engine;

    /// <summary>The number of workers.</summary>
    public int Workers => workers;

    /// <summary>The memory that each worker may use, in bytes.</summary>
    public long WorkerBytes { get; init; } = long.MaxValue;

    /// <summary>The fence that stops this silo from taking work.</summary>
    public SiloFence Fence => fence;

    /// <summary>True once the silo has been asked to shut down.</summary>
    public bool IsDraining { get; private set; }

    /// <summary>True while this silo hosts the coordinator of a running campaign.</summary>
    public bool IsCoordinating => Volatile.Read(ref _coordinators) > 0;

    /// <summary>The number of workers that have an assignment.</summary>
    public int BusyWorkers => Math.Min(_activities.Count, workers);

    /// <summary>The time since a busy worker last finished a time slice, or zero if no worker is busy.</summary>
    public TimeSpan SinceProgress => BusyWorkers == 0 ? TimeSpan.Zero : time.GetElapsedTime(_lastProgress);

    private double Throughput =>
        _throughput * Math.Exp(-time.GetElapsedTime(_lastProgress).TotalSeconds / ThroughputSeconds);

    /// <summary>Stops the silo from taking further tasks.</summary>
    public void Drain() => IsDraining = true;

    /// <summary>Records that a worker has started or finished a time slice.</summary>
    /// <param name="assignment">A number that identifies its assignment on this silo.</param>
    /// <param name="activity">The task that it computes next, or null if it is idle.</param>
    /// <param name="tasks">The number of tasks that it has finished.</param>
    /// <param name="pathTicks">The number of path-ticks that it has computed.</param>
    public void ReportProgress(long assignment, string? activity, int tasks = 0, long pathTicks = 0)
    {
        lock (_lock)
        {
            if (activity is null)
            {
                _activities.Remove(assignment);
            }
            else
            {
                _activities[assignment] = activity;
            }

            _finishedTasks += tasks;
            _throughput = Throughput + pathTicks / ThroughputSeconds;
            _lastProgress = time.GetTimestamp();
        }
    }

    /// <summary>Records that a coordinator has started (1) or stopped (-1) on this silo.</summary>
    internal void AddCoordinators(int change) => Interlocked.Add(ref _coordinators, change);

    /// <summary>Returns the state that operators see.</summary>
    /// <param name="storeNowMs">The store's clock.</param>
    internal SiloSummary Summarise(long storeNowMs)
    {
        var state = (fence.IsFenced, IsDraining) switch
        {
            (true, _) => "fenced",
            (false, true) => "draining",
            _ => SiloSummary.Working,
        };
        var startedMs = storeNowMs - (long)time.GetElapsedTime(_startedAt).TotalMilliseconds;
        var slots = DescribeWorkers();
        var host = $"{Environment.MachineName}/{Environment.ProcessId}";
        return new SiloSummary(name, engine, startedMs, ReportAgeMs: 0, state, _finishedTasks, Throughput, slots, host);
    }

    /// <summary>Returns one line for each worker. Tasks beyond the number of workers share lines.</summary>
    private string[] DescribeWorkers()
    {
        var lines = new string[workers];
        Array.Fill(lines, SiloSummary.Idle);
        lock (_lock)
        {
            foreach (var (position, task) in _activities.Values.Index())
            {
                var worker = position % workers;
                lines[worker] = position < workers ? task : lines[worker] + SiloSummary.TaskSeparator + task;
            }
        }

        return lines;
    }
}
