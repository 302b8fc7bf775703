using System.Runtime.InteropServices;
using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <inheritdoc cref="ICheckPartitionGrain"/>
[Reentrant]
[CollectionAgeLimit(Minutes = 5)]
[GrainType("check-partition")]
internal sealed class CheckPartitionGrain(ComputePool compute, CheckMemoryBudget budget)
    : Grain, ICheckPartitionGrain, IDisposable
{
    private readonly CheckPartition _partition = new(compute, budget);
    private ICheckPartitionGrain[] _partitions = [];

    public Task Start(CheckRequest request, string owner, string check, int partition, int partitionCount)
    {
        _partitions = [.. DistributedPartitions.GetGrains(GrainFactory, check, partitionCount)];
        return _partition.StartAsync(request, owner, partition, partitionCount);
    }

    public Task<LevelSummary> NextLevel() => _partition.RunAsync(partition => partition.NextLevel());

    public async Task<bool> Expand()
    {
        var (hasMore, sent) = await _partition.RunSliceAsync((partition, states) =>
            (partition.Expand(states), _partitions.Select((_, p) =>
                MemoryMarshal.AsBytes(partition.GetOutbox(p)).ToArray()).ToList()));
        await Task.WhenAll(
            _partitions.Zip(sent).Where(s => s.Second.Length > 0).Select(s => s.First.Receive(s.Second)));
        return hasMore;
    }

    public Task Receive(byte[] states) => _partition.RunAsync(partition =>
    {
        partition.Receive(MemoryMarshal.Cast<byte, ulong>(states));
        return true;
    });

    public async Task<FoundState?> FindPredecessor(int level, ulong low, ulong high)
    {
        FoundState? smallest = null;
        var from = 0L;
        bool hasMore;
        do
        {
            hasMore = await _partition.RunSliceAsync((partition, states) =>
            {
                smallest = FoundState.Earliest(smallest, partition.FindPredecessor(level, low, high, from, states));
                from += states;
                return from < partition.GetLevelSize(level);
            });
        }
        while (hasMore);

        return smallest;
    }

    public Task End()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public void Dispose() => _partition.Dispose();
}
