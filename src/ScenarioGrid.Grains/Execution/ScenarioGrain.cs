using Orleans.GrainDirectory;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IScenarioGrain"/>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("scenario")]
internal sealed class ScenarioGrain(
    PlanCache plans, ComputePool compute, PartitionPlacement placement, IGrainFactory grains, TimeProvider time,
    IPathValueCache? pathValues = null) : Grain, IScenarioGrain
{
    private Lease? _lease;
    private ScenarioPlan _plan = null!;
    private InstanceCheckout? _instances;
    private CellRunner? _runner;
    private PartitionedRunner? _partitioned;
    private int _abandonedThreads;

    public async Task Begin(Lease lease)
    {
        _plan = await plans.GetAsync(lease.Campaign, lease.ContentHash);
        _partitioned?.End();
        var key = this.GetPrimaryKeyString();
        var isPartitioned = await plans.IsPartitionedAsync(lease.Campaign, lease.ContentHash);
        _partitioned = isPartitioned ? new PartitionedRunner(_plan, lease, key, placement, grains, time) : null;
        if (!isPartitioned && _instances is null)
        {
            var instanceKey = _abandonedThreads == 0 ? key : $"{key}~{_abandonedThreads}";
            _instances = new InstanceCheckout(grains, instanceKey, lease, _plan.Campaign.Instances);
        }

        _lease = lease;
        _runner = null;
    }

    public async Task End()
    {
        _partitioned?.End();
        await (_instances?.EndAsync() ?? Task.CompletedTask);
        _lease = null;
        _runner = null;
        _partitioned = null;
        _instances = null;
        if (_abandonedThreads == 0)
        {
            // A grain with abandoned threads stays active, because only it records which instances they may still use.
            DeactivateOnIdle();
        }
    }

    public async Task<WorkReport> Advance(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var lease = _lease
            ?? throw new GridException(GridErrorCode.NoLease, $"{this.GetPrimaryKeyString()} has no cells to run");
        if (_partitioned is not null)
        {
            return await _partitioned.AdvanceAsync(CellRunner.GetTimeSliceSize(_plan), cancellation);
        }

        var instances = await _instances!.CheckOutAsync();
        var runner = _runner ??= new CellRunner(_plan, instances, lease.Cells, pathValues)
        {
            Recordings = lease.IsVerification ? null : RecordingStore.Shared,
        };
        if (!runner.UsesInstances(instances))
        {
            throw new GridException(
                GridErrorCode.InstanceLost,
                "an instance was reactivated between time slices; the cell must be restarted");
        }

        var pathTicksBefore = runner.PathTicks;
        try
        {
            await compute.RunAsync(() => runner.RunTimeSlice(time));
        }
        catch (TimeoutException e)
        {
            // The abandoned thread may keep using the runner and its instances indefinitely. They must not be reused,
            // either for a new attempt or for other cells of this worker.
            _abandonedThreads++;
            _lease = null;
            _runner = null;
            _instances = null;
            throw new GridException(GridErrorCode.Stuck, e.Message, runner.Cell);
        }

        await _instances.CheckInAsync(runner);
        var results = runner.TakeResults().Select(r => r.ToBytes()).ToArray();
        return new WorkReport(new ResultBatch(results, runner.PathTicks - pathTicksBefore), runner.Cell, runner.IsDone);
    }
}
