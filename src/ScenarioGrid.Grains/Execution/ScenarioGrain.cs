using Orleans.GrainDirectory;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IScenarioGrain"/>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("scenario")]
internal sealed class ScenarioGrain(
    PlanCache plans, SplitServices services, PartitionPlacement placement, IGrainFactory grains, TimeProvider time,
    IPathValueCache? pathValues = null) : Grain, IScenarioGrain, IDisposable
{
    private Lease? _lease;
    private ScenarioPlan _plan = null!;
    private InstanceCheckout? _instances;
    private CellRunner? _runner;
    private SplitRun? _run;
    private PartitionedRunner? _partitioned;
    private int _reportedCells;
    private long _reportedPathTicks;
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
        DropRunner();
    }

    public async Task End()
    {
        _partitioned?.End();
        await (_instances?.EndAsync() ?? Task.CompletedTask);
        _lease = null;
        DropRunner();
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
        _run ??= new SplitRun(services, new PlanReference(lease.Campaign, lease.ContentHash), _plan);
        var runner = _runner ??= new CellRunner(_plan, instances, lease.Cells, pathValues)
        {
            Recordings = lease.IsVerification ? null : RecordingStore.Shared,
            Splitter = _run.Splitter,
        };
        if (!runner.UsesInstances(instances))
        {
            throw new GridException(
                GridErrorCode.InstanceLost,
                "an instance was reactivated between time slices; the cell must be restarted");
        }

        try
        {
            await _run.RunTimeSliceAsync(runner);
        }
        catch (TimeoutException e)
        {
            // The abandoned thread may keep using the runner and its instances indefinitely. They must not be reused,
            // either for a new attempt or for other cells of this worker.
            _abandonedThreads++;
            _lease = null;
            DropRunner();
            _instances = null;
            throw new GridException(GridErrorCode.Stuck, e.Message, runner.Cell);
        }
        catch (GridException e) when (e.Code == GridErrorCode.ResultsDiffer)
        {
            // Another attempt might run on the faulty silo alone, so the remaining cells end with the error.
            await _instances.CheckInAsync(runner);
            var errors = lease.Cells.Skip(_reportedCells).Select(cell => new CellResult(cell, [], e.Message).ToBytes());
            return new WorkReport(new ResultBatch([.. errors], PathTicks: 0), Cell: -1, IsDone: true);
        }

        await _instances.CheckInAsync(runner);
        var results = runner.TakeResults().Select(r => r.ToBytes()).ToArray();
        _reportedCells += results.Length;

        // Spare workers also add path-ticks between time slices.
        var pathTicks = runner.PathTicks - _reportedPathTicks;
        _reportedPathTicks += pathTicks;
        return new WorkReport(new ResultBatch(results, pathTicks), runner.Cell, runner.IsDone);
    }

    public void Dispose() => DropRunner();

    private void DropRunner()
    {
        _run?.Dispose();
        _run = null;
        _runner = null;
        _reportedCells = 0;
        _reportedPathTicks = 0;
    }
}
