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
    PlanCache plans, SplitServices services, IPathValueCache? pathValues = null) : Grain, IScenarioGrain, IDisposable
{
    private Lease? _lease;
    private ScenarioPlan _plan = null!;

    /// <summary>The simulated instances. They are kept between leases, so that their memory is reused.</summary>
    private Instance[]? _instances;

    private CellRunner? _runner;
    private SplitRun? _run;
    private PartitionedRunner? _partitioned;
    private int _reportedCells;
    private long _reportedPathTicks;

    public async Task Begin(Lease lease)
    {
        _plan = await plans.GetAsync(lease.Campaign, lease.ContentHash);
        _partitioned?.End();

        // A verification uses no partitions, so that a silo that hosted one for the first result cannot influence it.
        var isPartitioned = !lease.IsVerification && await plans.IsPartitionedAsync(lease.Campaign, lease.ContentHash);
        _partitioned = isPartitioned ? new PartitionedRunner(_plan, lease, this.GetPrimaryKeyString(), services) : null;
        _lease = lease;
        DropRunner();
    }

    public Task End()
    {
        _partitioned?.End();
        _lease = null;
        DropRunner();
        _partitioned = null;
        _instances = null;
        DeactivateOnIdle();
        return Task.CompletedTask;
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

        _instances ??= ScenarioFactory.CreateInstances(_plan);
        _run ??= new SplitRun(services, new PlanReference(lease.Campaign, lease.ContentHash), _plan);
        var runner = _runner ??= new CellRunner(_plan, _instances, lease.Cells, pathValues)
        {
            Recordings = lease.IsVerification ? null : RecordingStore.Shared,
            Splitter = _run.Splitter,
        };
        try
        {
            await _run.RunTimeSliceAsync(runner);
        }
        catch (TimeoutException e)
        {
            // The abandoned thread may keep using the runner and its instances indefinitely. They must not be reused,
            // either for a new attempt or for other cells of this worker.
            _lease = null;
            DropRunner();
            _instances = null;
            throw new GridException(GridErrorCode.Stuck, e.Message, runner.Cell);
        }
        catch (GridException e) when (e.Code == GridErrorCode.ResultsDiffer)
        {
            // Another attempt might run on the faulty silo alone, so the remaining cells end with the error.
            var errors = lease.Cells.Skip(_reportedCells).Select(cell => new CellResult(cell, [], e.Message).ToBytes());
            return new WorkReport(new ResultBatch([.. errors], PathTicks: 0), Cell: -1, IsDone: true);
        }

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
