using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IPartitionGrain"/>
[GrainType("partition")]
internal sealed class PartitionGrain(PlanCache plans, ComputePool compute) : Grain, IPartitionGrain
{
    private ScenarioPartition? _partition;

    /// <summary>The lanes that one partition writes and another reads.</summary>
    private IReadOnlyList<LaneAddress> _boundary = [];

    /// <summary>The indices in <see cref="_boundary"/> of the lanes that this partition writes in each phase.
    /// </summary>
    private int[][] _sentLanes = [];

    /// <summary>The partition. It exists only in the activation on which <see cref="Start"/> was called.</summary>
    private ScenarioPartition Partition => _partition ?? throw new GridException(
        GridErrorCode.PartitionLost, $"{this.GetPrimaryKeyString()} was reactivated and has lost its state");

    public async Task<SiloAddress> Start(
        string campaign, string contentHash, double[] settings, int paths, int block, int namedCase, int partition,
        int partitionCount)
    {
        var plan = (await plans.GetAsync(campaign, contentHash)).InCase(namedCase);
        await ComputeAsync(() =>
            _partition = new ScenarioPartition(plan, settings, paths, block, partition, partitionCount));
        _boundary = ScenarioPartition.GetBoundaryLanes(plan, settings, partitionCount);
        var owned = Enumerable.Range(0, _boundary.Count)
            .Where(b => ScenarioPartition.GetOwner(_boundary[b].Instance, partitionCount) == partition)
            .ToLookup(b => _boundary[b].Instance);
        _sentLanes = [.. Partition.Phases.Select(phase => phase.Instances.SelectMany(i => owned[i]).ToArray())];
        return GrainContext.Address.SiloAddress!;
    }

    public async Task<LaneBlock[]> Step(int tick, int phase, LaneBlock[] received)
    {
        var partition = Partition;
        LaneBlock[] sent = [];
        await ComputeAsync(() =>
        {
            foreach (var lane in received)
            {
                partition.Receive(_boundary[lane.Address], lane.Values);
            }

            partition.Step(tick, phase);
            sent = Array.ConvertAll(_sentLanes[phase], b => new LaneBlock(b, partition.Send(_boundary[b])));
        });
        return sent;
    }

    public Task<LaneBlock[]> GetMeasures() =>
        Task.FromResult(Partition.ReadMeasures().Select(m => new LaneBlock(m.Measure, m.Values)).ToArray());

    public Task End()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Runs component code on a compute thread. An exception from a component would recur on any silo, so it is
    /// reported as an error in the cell. Other failures are infrastructure errors.
    /// </summary>
    private Task ComputeAsync(Action action) => compute.RunAsync(() =>
    {
        try
        {
            action();
        }
        catch (Exception failure) when (failure is not (ScenarioFaultException or OutOfMemoryException))
        {
            throw new GridException(
                GridErrorCode.ScenarioFault, $"internal-fault: {failure.GetType().Name}: {failure.Message}");
        }
    });
}
