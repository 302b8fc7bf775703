using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The simulation of cells by several workers on the thread pool of this process.</summary>
/// <remarks>
/// Each worker takes whole cells while there are any. It then takes ranges of blocks from the cells that are still in
/// progress, so a single large cell uses all workers.
/// </remarks>
public sealed class LocalWorkers
{
    private readonly RangeQueue _ranges = new();
    private readonly Func<int, (ScenarioPlan Plan, long Cell)> _getJob;
    private readonly RecordingStore? _recordings;
    private readonly CellResult[] _results;
    private readonly CancellationToken _stop;
    private int _lastTaken = -1;
    private int _unfinished;

    private LocalWorkers(
        int count, Func<int, (ScenarioPlan Plan, long Cell)> getJob, RecordingStore? recordings, CancellationToken stop)
    {
        _getJob = getJob;
        _recordings = recordings;
        _results = new CellResult[count];
        _unfinished = count;
        _stop = stop;
    }

    private Action<int, CellResult>? ReportResult { get; init; }

    /// <summary>Simulates cell 0 of several plans. The calling thread is one of the workers.</summary>
    /// <param name="count">The number of plans.</param>
    /// <param name="getPlan">Returns the plan at a position. It is called once per position, on any thread.</param>
    /// <param name="recordings">The store through which cases share identical work, or null.</param>
    /// <param name="options">The number of workers and the cancellation token.</param>
    /// <param name="report">Receives each position and its result as soon as it is known, on any thread.</param>
    /// <param name="work">Counts the path-ticks, or null.</param>
    /// <returns>The results, by position.</returns>
    public static CellResult[] Run(
        int count, Func<int, ScenarioPlan> getPlan, RecordingStore? recordings, ParallelOptions options,
        Action<int, CellResult>? report = null, WorkMeter? work = null)
    {
        var workers = new LocalWorkers(count, index => (getPlan(index), 0), recordings, options.CancellationToken)
        {
            ReportResult = report,
        };
        var threads = options.MaxDegreeOfParallelism > 0 ? options.MaxDegreeOfParallelism : Environment.ProcessorCount;
        Parallel.For(0, threads, options, _ =>
        {
            foreach (var wait in workers.Work((_, pathTicks) => work?.Add(pathTicks)))
            {
                wait.Wait(options.CancellationToken);
            }
        });
        return workers._results;
    }

    /// <summary>Simulates all cells of a campaign, and releases each thread between time slices.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="workerCount">The number of workers.</param>
    /// <param name="recordings">The store through which cases share identical work, or null.</param>
    /// <param name="report">Receives the new results and path-ticks after each time slice, on any thread.</param>
    /// <param name="stop">Cancels the run between time slices.</param>
    /// <returns>The results, in cell order.</returns>
    public static async Task<CellResult[]> RunAsync(
        ScenarioPlan plan, int workerCount, RecordingStore? recordings, Action<IReadOnlyList<CellResult>, long> report,
        CancellationToken stop)
    {
        var workers = new LocalWorkers(checked((int)plan.Cells.Count), cell => (plan, cell), recordings, stop);
        var options = new ParallelOptions { MaxDegreeOfParallelism = workerCount, CancellationToken = stop };
        await Parallel.ForAsync(0, workerCount, options, async (_, token) =>
        {
            foreach (var wait in workers.Work(report))
            {
                // Let the application's other work use this pool thread between time slices.
                await wait.WaitAsync(token).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }
        }).ConfigureAwait(false);
        return workers._results;
    }

    /// <summary>Runs one worker. After each step, it returns the task to wait for before the next step.</summary>
    private IEnumerable<Task> Work(Action<IReadOnlyList<CellResult>, long> report) =>
        RunCells(report).Concat(RunRanges());

    private IEnumerable<Task> RunCells(Action<IReadOnlyList<CellResult>, long> report)
    {
        ScenarioPlan? lastPlan = null;
        Instance[] instances = [];
        while (Interlocked.Increment(ref _lastTaken) is var index && index < _results.Length)
        {
            CellSplitter? splitter = null;
            try
            {
                var (plan, cell) = _getJob(index);
                instances = plan == lastPlan ? instances : ScenarioFactory.CreateInstances(plan);
                lastPlan = plan;
                splitter = new CellSplitter(plan);
                _ranges.Add(splitter);
                var runner = new CellRunner(plan, instances, [cell]) { Recordings = _recordings, Splitter = splitter };
                var reported = 0L;
                while (!runner.IsDone)
                {
                    _stop.ThrowIfCancellationRequested();
                    runner.RunTimeSlice(TimeProvider.System);
                    var finished = runner.TakeResults();
                    _results[index] = finished.SingleOrDefault()!;
                    if (finished is [var result])
                    {
                        ReportResult?.Invoke(index, result);
                    }

                    var pathTicks = runner.PathTicks;
                    report(finished, pathTicks - reported);
                    reported = pathTicks;
                    yield return Task.CompletedTask;
                }
            }
            finally
            {
                EndCell(index, splitter);
            }
        }
    }

    private void EndCell(int index, CellSplitter? splitter)
    {
        if (splitter is not null)
        {
            _ranges.Remove(splitter);
        }

        // After an exception the remaining cells may never be taken, so the spare workers must not wait for them.
        if (_results[index] is null || Interlocked.Decrement(ref _unfinished) == 0)
        {
            Volatile.Write(ref _unfinished, 0);
            _ranges.WakeWorkers();
        }
    }

    private IEnumerable<Task> RunRanges()
    {
        while (_ranges.NextChange is var changed && Volatile.Read(ref _unfinished) > 0)
        {
            if (_ranges.TryTake() is not { } lease)
            {
                yield return changed;
                continue;
            }

            var runner = lease.CreateRunner();
            try
            {
                lease.IsRunningLocally = true;
                while (!runner.IsDone && !lease.IsObsolete)
                {
                    _stop.ThrowIfCancellationRequested();
                    runner.RunTimeSlice(TimeProvider.System);
                    yield return Task.CompletedTask;
                }
            }
            finally
            {
                lease.Complete(runner.Values);
            }
        }
    }
}
