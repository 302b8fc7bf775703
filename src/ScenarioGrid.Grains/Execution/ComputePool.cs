using System.Diagnostics;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The pool of compute threads, one per worker slot. They run below normal priority so that the silo's scheduler stays
/// responsive.
/// </summary>
/// <remarks>
/// A thread whose work does not return in time is abandoned and replaced. It exits if its work ever finishes.
/// </remarks>
public sealed class ComputePool : IDisposable
{
    /// <summary>The end of the error of a job that did not finish in time.</summary>
    public const string ThreadAbandoned = "its thread was abandoned";

    /// <summary>Total time to wait for the threads to exit when the pool is disposed.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(1);

    private readonly Queue<Job> _jobs = new();
    private readonly List<Job> _running = [];
    private readonly List<Job> _stuck = [];
    private readonly List<Thread> _threads = [];
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private readonly ITimer _watchdog;
    private bool _isDisposed;

    /// <param name="threads">Number of threads, which is also the number of worker slots.</param>
    /// <param name="timeout">Time after which a job counts as stuck.</param>
    /// <param name="time">The clock.</param>
    public ComputePool(int threads, TimeSpan timeout, TimeProvider time)
    {
        Threads = threads;
        _timeout = timeout;
        _time = time;
        for (var i = 0; i < threads; i++)
        {
            AddThread();
        }

        var interval = TimeSpan.FromTicks(Math.Max(timeout.Ticks / 4, TimeSpan.TicksPerMillisecond));
        _watchdog = time.CreateTimer(_ => AbandonStuckThreads(), null, interval, interval);
    }

    /// <summary>Number of threads, which is also the number of worker slots.</summary>
    public int Threads { get; }

    /// <summary>Number of threads that have been abandoned.</summary>
    public int AbandonedThreads { get; private set; }

    /// <summary>
    /// Time for which at least <see cref="Threads"/> abandoned threads have been stuck, or zero if there are fewer.
    /// Each of them still occupies a core, which only a restart of the process can free.
    /// </summary>
    public TimeSpan StuckFor
    {
        get
        {
            lock (_jobs)
            {
                return _stuck.Count < Threads ? TimeSpan.Zero : _time.GetElapsedTime(_stuck[Threads - 1].StartedAt);
            }
        }
    }

    /// <summary>Runs an action on a compute thread.</summary>
    /// <exception cref="TimeoutException">The action did not finish in time, and its thread was abandoned.</exception>
    public Task RunAsync(Action action)
    {
        var job = new Job(action);
        lock (_jobs)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _jobs.Enqueue(job);
            Monitor.Pulse(_jobs);
        }

        return job.Done.Task;
    }

    public void Dispose()
    {
        _watchdog.Dispose();
        Thread[] threads;
        lock (_jobs)
        {
            _isDisposed = true;
            threads = [.. _threads];
            Monitor.PulseAll(_jobs);
        }

        // The wait can be short, because background threads do not keep the process alive.
        var shutdownStart = Stopwatch.GetTimestamp();
        foreach (var thread in threads)
        {
            var remaining = ShutdownTimeout - Stopwatch.GetElapsedTime(shutdownStart);
            thread.Join(remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero);
        }
    }

    private void AddThread()
    {
        var thread = new Thread(ProcessJobs)
        {
            IsBackground = true, Name = $"compute-{_threads.Count}", Priority = ThreadPriority.BelowNormal,
        };
        _threads.Add(thread);
        thread.Start();
    }

    private void ProcessJobs()
    {
        while (TakeNextJob() is { } job)
        {
            Exception? failure = null;
            try
            {
                job.Action();
            }
            catch (Exception e)
            {
                failure = e;
            }

            lock (_jobs)
            {
                if (!_running.Remove(job))
                {
                    _stuck.Remove(job);
                    return;
                }
            }

            if (failure is null)
            {
                job.Done.SetResult();
            }
            else
            {
                job.Done.SetException(failure);
            }
        }
    }

    private Job? TakeNextJob()
    {
        lock (_jobs)
        {
            while (_jobs.Count == 0 && !_isDisposed)
            {
                Monitor.Wait(_jobs);
            }

            if (!_jobs.TryDequeue(out var job))
            {
                return null;
            }

            job.Thread = Thread.CurrentThread;
            job.StartedAt = _time.GetTimestamp();
            _running.Add(job);
            return job;
        }
    }

    private void AbandonStuckThreads()
    {
        lock (_jobs)
        {
            foreach (var stuck in _running.Where(j => _time.GetElapsedTime(j.StartedAt) > _timeout).ToList())
            {
                _running.Remove(stuck);
                _stuck.Add(stuck);
                _threads.Remove(stuck.Thread!);
                AbandonedThreads++;
                AddThread();
                stuck.Done.SetException(new TimeoutException(FormattableString.Invariant(
                    $"the time slice did not finish within {_timeout.TotalSeconds:0.#} s; {ThreadAbandoned}")));
            }
        }
    }

    private sealed class Job(Action action)
    {
        public Action Action { get; } = action;

        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Thread? Thread { get; set; }

        public long StartedAt { get; set; }
    }
}
