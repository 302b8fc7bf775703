using System.Diagnostics;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <summary>One partition of a model check, which runs on the silo's compute threads.</summary>
/// <param name="compute">The compute threads.</param>
/// <param name="budget">The memory budget of the silo's checks.</param>
internal sealed class CheckPartition(ComputePool compute, CheckMemoryBudget budget) : IDisposable
{
    /// <summary>
    /// Maximum number of successors in one time slice, which bounds the size of messages for any model.
    /// </summary>
    private const int MaxSuccessors = 1 << 18;

    /// <summary>Memory that a partition needs in addition to its states.</summary>
    private const long OverheadBytes = 4 << 20;

    private static readonly TimeSpan SliceTime = TimeSpan.FromMilliseconds(50);

    private StatePartition? _partition;
    private int _batchSize = 64;
    private int _maxBatchSize;
    private long _bytes;
    private string _owner = "";

    /// <summary>Creates the partition and adds the initial state if this partition owns it.</summary>
    public Task StartAsync(CheckRequest request, string owner, int partition, int partitionCount)
    {
        _owner = owner;
        _bytes = OverheadBytes;
        budget.Charge(_owner, _bytes);
        return compute.RunAsync(() =>
        {
            var model = request.ParseModel();
            _maxBatchSize = Math.Max(1, MaxSuccessors / Math.Max(1, model.Actions.Count));
            _partition = new StatePartition(model, partition, partitionCount, long.MaxValue);
        });
    }

    /// <summary>
    /// Processes a batch of states. The batch size adapts to about one time slice, because campaigns share the same
    /// threads. The action receives the partition and the number of states to process.
    /// </summary>
    public Task<T> RunSliceAsync<T>(Func<StatePartition, int, T> action) => RunAsync(partition =>
    {
        var sliceStart = Stopwatch.GetTimestamp();
        var states = _batchSize;
        var result = action(partition, states);
        _batchSize = Stopwatch.GetElapsedTime(sliceStart) > SliceTime
            ? Math.Max(1, states / 2)
            : Math.Min(_maxBatchSize, 2 * states);
        return result;
    });

    /// <summary>Runs an action with exclusive access to the partition.</summary>
    /// <exception cref="GridException">
    /// LOST_PART: this activation was not started. BUSY: the memory budget is used up.
    /// </exception>
    public async Task<T> RunAsync<T>(Func<StatePartition, T> action)
    {
        var partition = _partition ?? throw new GridException(
            GridErrorCode.PartitionLost, "a partition of the check was reactivated and has lost its states");
        T? result = default;
        await compute.RunAsync(() =>
        {
            // Other partitions send states while this one is working.
            lock (partition)
            {
                result = action(partition);
                var addedBytes = OverheadBytes + partition.Bytes - _bytes;
                _bytes += addedBytes;
                budget.Charge(_owner, addedBytes);
            }
        });
        return result!;
    }

    public void Dispose()
    {
        budget.Charge(_owner, -_bytes);
        _partition?.Dispose();
    }
}
