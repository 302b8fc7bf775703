using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IPartGrain"/>
[GrainType("part")]
public sealed class PartGrain(PlanCache plans, ComputePool compute) : Grain, IPartGrain
{
    private ScenarioPart? _partition;
    private IReadOnlyList<LaneAddress> _boundary = [];
    private int[] _ownedLanes = [];
    private Stage[] _stages = [];

    /// <summary>The partition. It exists only in the activation on which <see cref="Start"/> was called.</summary>
    private ScenarioPart Partition => _partition ?? throw new GridException(
        SpreadRunner.LostPart, $"{this.GetPrimaryKeyString()} was reactivated and has lost its state");

    public async Task Start(
        string campaign, string contentHash, double[] settings, int paths, int block, int partition,
        int partitionCount)
    {
        var plan = await plans.Get(campaign, contentHash);
        await Compute(() =>
            _partition = new ScenarioPart(plan, settings, paths, block, partition, partitionCount));
        _boundary = ScenarioPart.Boundary(plan, settings, partitionCount);
        _ownedLanes = [.. Enumerable.Range(0, _boundary.Count)
            .Where(b => ScenarioPart.OwnerOf(_boundary[b].Instance, partitionCount) == partition)];
        _stages = [.. _boundary.Select(b => plan.Campaign.Instances[b.Instance].Kind.Stage)];
    }

    public async Task<LaneBlock[]> Step(int tick, int stage, LaneBlock[] received)
    {
        var partition = Partition;
        LaneBlock[] sent = [];
        await Compute(() =>
        {
            foreach (var lane in received)
            {
                partition.Receive(_boundary[lane.Address], lane.Values);
            }

            partition.Step(tick, (Stage)stage);
            sent = [.. _ownedLanes.Where(b => _stages[b] == (Stage)stage)
                .Select(b => new LaneBlock(b, partition.Send(_boundary[b])))];
        });
        return sent;
    }

    public Task<LaneBlock[]> Measures() =>
        Task.FromResult(Partition.Measures().Select(m => new LaneBlock(m.Measure, m.Values)).ToArray());

    public Task End()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Runs component code on a compute thread. An exception from a component would recur on any silo, so it is
    /// reported as an error in the cell. Other failures are infrastructure errors.
    /// </summary>
    private Task Compute(Action action) => compute.Run(() =>
    {
        try
        {
            action();
        }
        catch (Exception failure) when (failure is not (ScenarioFault or OutOfMemoryException))
        {
            throw new GridException(
                SpreadRunner.FaultCode, $"internal-fault: {failure.GetType().Name}: {failure.Message}");
        }
    });
}
