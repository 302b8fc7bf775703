using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IPartGrain"/>
public sealed class PartGrain(PlanCache plans, ComputePool compute) : Grain, IPartGrain
{
    private ScenarioPart? _part;
    private IReadOnlyList<LaneAddress> _boundary = [];
    private int[] _own = [];
    private Stage[] _stages = [];

    /// <summary>The part, which only the activation has that was started.</summary>
    private ScenarioPart Part => _part
        ?? throw new GridException(SpreadRunner.LostPart, $"{this.GetPrimaryKeyString()} was activated anew");

    public async Task Start(
        string campaign, string content, double[] settings, int paths, int block, int part, int parts)
    {
        var plan = await plans.Get(campaign, content);
        await Compute(() => _part = new ScenarioPart(plan, settings, paths, block, part, parts));
        _boundary = ScenarioPart.Boundary(plan, settings, parts);
        _own = [.. Enumerable.Range(0, _boundary.Count)
            .Where(b => ScenarioPart.OwnerOf(_boundary[b].Instance, parts) == part)];
        _stages = [.. _boundary.Select(b => plan.Campaign.Instances[b.Instance].Kind.Stage)];
    }

    public async Task<LaneBlock[]> Step(int tick, int stage, LaneBlock[] received)
    {
        var part = Part;
        LaneBlock[] sent = [];
        await Compute(() =>
        {
            foreach (var lane in received)
            {
                part.Receive(_boundary[lane.Address], lane.Values);
            }

            part.Step(tick, (Stage)stage);
            sent = [.. _own.Where(b => _stages[b] == (Stage)stage)
                .Select(b => new LaneBlock(b, part.Send(_boundary[b])))];
        });
        return sent;
    }

    public Task<LaneBlock[]> Measures() =>
        Task.FromResult(Part.Measures().Select(m => new LaneBlock(m.Measure, m.Values)).ToArray());

    public Task End()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    /// <summary>Runs what a component may break. That would break again, so it is the cell's fault; what else goes
    /// wrong is the grid's.</summary>
    private Task Compute(Action action) => compute.Run(() =>
    {
        try
        {
            action();
        }
        catch (Exception broken) when (broken is not (ScenarioFault or OutOfMemoryException))
        {
            throw new GridException(
                SpreadRunner.FaultCode, $"internal-fault: {broken.GetType().Name}: {broken.Message}");
        }
    });
}
