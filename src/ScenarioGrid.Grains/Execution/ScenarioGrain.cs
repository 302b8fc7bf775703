using Orleans.GrainDirectory;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IScenarioGrain"/>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
public sealed class ScenarioGrain(
    PlanCache plans, ComputePool compute, PartPlaces places, IGrainFactory grains, TimeProvider time,
    IPathValues? kept = null) : Grain, IScenarioGrain
{
    private Lease? _lease;
    private ScenarioPlan _plan = null!;
    private LentInstances? _instances;
    private CellRunner? _runner;
    private SpreadRunner? _spread;
    private int _abandoned;

    public async Task Begin(Lease lease)
    {
        _plan = await plans.Get(lease.Campaign, lease.Content);
        _spread?.End();
        var key = this.GetPrimaryKeyString();
        var isSpread = await plans.IsSpread(lease.Campaign, lease.Content);
        _spread = isSpread ? new SpreadRunner(_plan, lease, key, places, grains, time) : null;
        _instances ??= isSpread ? null : new LentInstances(
            grains, _abandoned == 0 ? key : $"{key}~{_abandoned}", lease, _plan.Campaign.Instances);
        (_lease, _runner) = (lease, null);
    }

    public async Task End()
    {
        _spread?.End();
        await (_instances?.End() ?? Task.CompletedTask);
        (_lease, _runner, _spread, _instances) = (null, null, null, null);
        if (_abandoned == 0)
        {
            // Else it must stay: it alone knows which of its instances a lost thread may still use.
            DeactivateOnIdle();
        }
    }

    public async Task<WorkReport> Advance(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var lease = _lease
            ?? throw new GridException("NO_ORDER", $"{this.GetPrimaryKeyString()} has no cells to run");
        if (_spread is not null)
        {
            return await _spread.Advance(CellRunner.WindowOf(_plan), cancellation);
        }

        var borrowed = await _instances!.Borrow();
        var runner = _runner ??= new CellRunner(_plan, borrowed, lease.Cells, kept);
        if (!runner.Runs(borrowed))
        {
            throw new GridException("LOST_INSTANCE", "an instance was activated anew between windows; begin again");
        }

        var before = runner.PathTicks;
        try
        {
            await compute.Run(() => runner.AdvanceWindow(time));
        }
        catch (TimeoutException e)
        {
            // The thread may go on with the runner and its instances for ever: nobody else may meet them, neither in a
            // new attempt nor in other cells of this worker.
            _abandoned++;
            (_lease, _runner, _instances) = (null, null, null);
            throw new GridException("STUCK", e.Message, runner.Cell);
        }

        await _instances.GiveBack(runner);
        var results = runner.TakeResults().Select(r => r.ToBytes()).ToArray();
        return new WorkReport(new ResultBatch(results, runner.PathTicks - before), runner.Cell, runner.IsDone);
    }
}
