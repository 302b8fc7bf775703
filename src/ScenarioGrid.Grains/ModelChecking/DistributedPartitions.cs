using Orleans.Runtime.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <summary>The partitions of a model check that is distributed across silos.</summary>
/// <param name="grains">The grain factory.</param>
/// <param name="silos">The silo on which each partition is placed.</param>
/// <param name="stop">Makes every later step of the exploration throw.</param>
internal sealed class DistributedPartitions(
    IGrainFactory grains, IReadOnlyList<SiloAddress> silos, CancellationToken stop)
    : IStatePartitions
{
    private readonly string _check = Guid.NewGuid().ToString("N");

    private IEnumerable<ICheckPartitionGrain> Partitions
    {
        get
        {
            stop.ThrowIfCancellationRequested();
            return GetGrains(grains, _check, silos.Count);
        }
    }

    /// <summary>Returns the partition grains of a check.</summary>
    public static IEnumerable<ICheckPartitionGrain> GetGrains(IGrainFactory grains, string check, int partitionCount) =>
        Enumerable.Range(0, partitionCount).Select(p => grains.GetGrain<ICheckPartitionGrain>(
            FormattableString.Invariant($"{check}/{p}")));

    /// <summary>Creates the partitions on their silos.</summary>
    public async Task StartAsync(CheckRequest request, string owner)
    {
        foreach (var (p, partition) in Partitions.Index())
        {
            RequestContext.Set(IPlacementDirector.PlacementHintKey, silos[p]);
            await partition.Start(request, owner, _check, p, silos.Count);
        }

        RequestContext.Remove(IPlacementDirector.PlacementHintKey);
    }

    public async Task<LevelSummary> NextLevelAsync() =>
        LevelSummary.Combine(await Task.WhenAll(Partitions.Select(p => p.NextLevel())));

    public async Task<bool> ExpandAsync() => (await Task.WhenAll(Partitions.Select(p => p.Expand()))).Contains(true);

    public async Task<FoundState> FindPredecessorAsync(int level, ulong low, ulong high)
    {
        var candidates = await Task.WhenAll(Partitions.Select(p => p.FindPredecessor(level, low, high)));
        return candidates.Aggregate(FoundState.Earliest)!.Value;
    }

    /// <summary>Releases the partitions.</summary>
    public void End()
    {
        foreach (var partition in GetGrains(grains, _check, silos.Count))
        {
            partition.End().Ignore();
        }
    }
}
