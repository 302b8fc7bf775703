using System.Runtime.InteropServices;
using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <inheritdoc cref="ICheckPartGrain"/>
[Reentrant]
[CollectionAgeLimit(Minutes = 5)]
[GrainType("checkpart")]
public sealed class CheckPartGrain(ComputePool compute, CheckRoom budget) : Grain, ICheckPartGrain, IDisposable
{
    private readonly CheckPart _partition = new(compute, budget);
    private ICheckPartGrain[] _partitions = [];

    public Task Start(CheckQuestion request, string owner, string check, int partition, int partitionCount)
    {
        _partitions = [.. SiloParts.Of(GrainFactory, check, partitionCount)];
        return _partition.Start(request, owner, partition, partitionCount);
    }

    public Task<LevelEnd> NextLevel() => _partition.Do(partition => partition.NextLevel());

    public async Task<bool> Expand()
    {
        var (hasMore, sent) = await _partition.Slice((partition, states) =>
            (partition.Expand(states), _partitions.Select((_, p) =>
                MemoryMarshal.AsBytes(partition.OutboxOf(p)).ToArray()).ToList()));
        await Task.WhenAll(_partitions.Zip(sent).Where(s => s.Second.Length > 0).Select(s => s.First.Take(s.Second)));
        return hasMore;
    }

    public Task Take(byte[] states) => _partition.Do(partition =>
    {
        partition.Take(MemoryMarshal.Cast<byte, ulong>(states));
        return true;
    });

    public async Task<Found?> Before(int level, ulong low, ulong high)
    {
        var (smallest, from) = ((Found?)null, 0L);
        while (await _partition.Slice((partition, states) =>
        {
            smallest = Found.First(smallest, partition.Before(level, low, high, from, states));
            return (from += states) < partition.CountOf(level);
        }))
        {
        }

        return smallest;
    }

    public Task End()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public void Dispose() => _partition.Dispose();
}
