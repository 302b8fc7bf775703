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
    private Assignment? _assignment;
    private PlanReference? _reference;
    private ScenarioPlan _plan = null!;

    /// <summary>The simulated instances. They are kept between assignments, so that their memory is reused.</summary>
    private Instance[]? _instances;

    private CellRunner? _runner;
    private SplitRun? _run;
    private PartitionedRunner? _partitioned;
    private int _reportedCells;
    private long _reportedPathTicks;

    public async Task Begin(PlanReference reference, Assignment assignment)
    {
        _partitioned?.End();
        DropRunner();
        if (reference != _reference)
        {
            _plan = await plans.GetAsync(reference);
            _reference = reference;
            _instances = null;
        }

        // A verification uses no partitions, so that a silo that hosted one for the first result cannot influence it.
        var isPartitioned = !assignment.IsVerification && reference.Case is null
            && await plans.IsPartitionedAsync(reference.Campaign, reference.ContentHash);
        var key = FormattableString.Invariant($"{this.GetPrimaryKeyString()}/{assignment.Id:x}");
        _partitioned = isPartitioned ? new PartitionedRunner(_plan, reference, assignment.Cells, key, services) : null;
        _assignment = assignment;
    }

    public Task End()
    {
        _partitioned?.End();
        _assignment = null;
        DropRunner();
        _partitioned = null;
        _instances = null;
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public async Task<WorkReport> Advance(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var assignment = _assignment
            ?? throw new GridException(GridErrorCode.NoAssignment, $"{this.GetPrimaryKeyString()} has no cells to run");
        if (_partitioned is not null)
        {
            return await _partitioned.AdvanceAsync(CellRunner.GetTimeSliceSize(_plan), cancellation);
        }

        _instances ??= ScenarioFactory.CreateInstances(_plan);
        _run ??= new SplitRun(services, _reference!, _plan);
        var pathCache = _reference!.Case is null ? pathValues : null;
        var runner = _runner ??= new CellRunner(_plan, _instances, assignment.Cells, pathCache)
        {
            Recordings = assignment.IsVerification ? null : RecordingStore.Shared,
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
            _assignment = null;
            DropRunner();
            _instances = null;
            throw new GridException(GridErrorCode.Stuck, e.Message, runner.Cell);
        }
        catch (GridException e) when (e.Code == GridErrorCode.ResultsDiffer)
        {
            // Another attempt might run on the faulty silo alone, so the remaining cells end with the error.
            var errors = assignment.Cells.Skip(_reportedCells).Select(cell => new CellResult(cell, [], e.Message));
            return new WorkReport([.. errors.Select(error => error.ToBytes())], PathTicks: 0);
        }

        var results = runner.TakeResults().Select(r => r.ToBytes()).ToArray();
        _reportedCells += results.Length;

        // Spare workers also add path-ticks between time slices.
        var pathTicks = runner.PathTicks - _reportedPathTicks;
        _reportedPathTicks += pathTicks;
        return new WorkReport(results, pathTicks)
        {
            UnfinishedPathTicks = _reportedPathTicks - runner.FinishedPathTicks,
        };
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
