using Microsoft.Extensions.Logging;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The use of a silo's spare compute threads for ranges of blocks, of its own cells and of others.</summary>
/// <remarks>
/// A range pauses after its current time slice when leases or other work need the threads. The ranges in progress are
/// limited to one per thread for this silo's cells, and one per thread for the cells of other silos.
/// </remarks>
internal sealed class SpareWorkers(ComputePool compute, TimeProvider time, ILogger<SpareWorkers> log)
{
    private static readonly TimeSpan PauseInterval = TimeSpan.FromMilliseconds(25);

    private readonly Lock _lock = new();
    private int _localWorkers;
    private int _foreignRanges;
    private long _blocks;

    /// <summary>The cells in progress on this silo.</summary>
    public RangeQueue Queue { get; } = new();

    /// <summary>The number of blocks that this silo has simulated as parts of ranges.</summary>
    public long Blocks => Interlocked.Read(ref _blocks);

    /// <summary>Starts a worker on the ranges of <see cref="Queue"/> for each spare thread that has none.</summary>
    public void Recruit()
    {
        lock (_lock)
        {
            for (var spare = compute.SpareThreads; _localWorkers < spare; _localWorkers++)
            {
                _ = Task.Run(WorkAsync);
            }
        }
    }

    /// <summary>Reserves capacity for a range of another silo. Returns false if there is none.</summary>
    public bool TryBeginForeignRange()
    {
        lock (_lock)
        {
            var hasCapacity = _foreignRanges < compute.SpareThreads;
            _foreignRanges += hasCapacity ? 1 : 0;
            return hasCapacity;
        }
    }

    /// <summary>Frees the capacity that <see cref="TryBeginForeignRange"/> reserved.</summary>
    public void EndForeignRange()
    {
        lock (_lock)
        {
            _foreignRanges--;
        }
    }

    /// <summary>Simulates a range and returns its values, or null after a fault.</summary>
    /// <param name="runner">The runner of the range.</param>
    /// <param name="isUrgent">True to compete with other work for a thread.</param>
    /// <param name="stop">Cancels the simulation between time slices.</param>
    public async Task<double[][]?> SimulateAsync(RangeRunner runner, bool isUrgent, CancellationToken stop)
    {
        void RunSlice() => runner.RunTimeSlice(time);
        while (!runner.IsDone)
        {
            stop.ThrowIfCancellationRequested();
            var slice = isUrgent ? compute.RunAsync(RunSlice) : compute.TryRunOnSpareThread(RunSlice);
            await (slice ?? Task.Delay(PauseInterval, time, stop));
        }

        return CountBlocks(runner);
    }

    private async Task WorkAsync()
    {
        while (true)
        {
            var changed = Queue.NextChange;
            if (TryRetire())
            {
                return;
            }

            await (Queue.TryTake() is { } lease ? SimulateAsync(lease) : changed);
        }
    }

    private bool TryRetire()
    {
        lock (_lock)
        {
            var retires = Queue.IsEmpty || _localWorkers > compute.SpareThreads;
            _localWorkers -= retires ? 1 : 0;
            return retires;
        }
    }

    private async Task SimulateAsync(RangeLease lease)
    {
        var runner = lease.CreateRunner();
        try
        {
            while (!runner.IsDone && !lease.IsObsolete)
            {
                var slice = compute.TryRunOnSpareThread(() => runner.RunTimeSlice(time));
                lease.IsRunningLocally = slice is not null;
                await (slice ?? Task.Delay(PauseInterval, time));
            }

            lease.Complete(CountBlocks(runner));
        }
        catch (Exception e) when (e is TimeoutException or OutOfMemoryException or ObjectDisposedException)
        {
            log.LogWarning("a range of blocks is left to the owner of its cell: {Problem}", e.Message);
            lease.Complete(values: null);
        }
    }

    private double[][]? CountBlocks(RangeRunner runner)
    {
        Interlocked.Add(ref _blocks, runner.Values is null ? 0 : runner.Range.End - runner.Range.First);
        return runner.Values;
    }
}
