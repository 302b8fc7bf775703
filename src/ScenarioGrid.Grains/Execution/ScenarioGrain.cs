using Orleans.GrainDirectory;
using Orleans.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Reuse;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IScenarioGrain"/>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("scenario")]
internal sealed class ScenarioGrain(
    PlanCache plans, ComputePool compute, DivisionPolicy division, PartitionServices services,
    IPathSink? pathValues = null,
    SimulationStore? store = null, ClusterValues? cluster = null) : Grain, IScenarioGrain
{
    private Assignment? _assignment;
    private PlanReference? _reference;
    private ScenarioPlan _plan = null!;

    /// <summary>The assignment's use of the cluster's values, or null.</summary>
    private ValueSession? _values;

    /// <summary>The simulated instances. They are kept between assignments, so that their memory is reused.</summary>
    private Instance[]? _instances;

    private CellRunner? _runner;
    private PartitionedRunner? _partitioned;

    public async Task Begin(PlanReference reference, Assignment assignment)
    {
        _partitioned?.End();
        DropRunner();
        _values = assignment.IsVerification ? null : cluster?.Open(reference, assignment.FaultySilos ?? []);

        // The plan of a case may have a stored time grid, which another assignment must not inherit.
        if (reference != _reference || reference.Case is not null)
        {
            _plan = await plans.GetAsync(reference, SelectStore(reference, assignment));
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

        var runner = _runner ??= CreateRunner(assignment);
        var before = runner.PathTicks;
        var seconds = await RunTimeSliceAsync(runner);
        var sources = _values?.EndTimeSlice();
        var pathTicks = runner.PathTicks - before;
        if (assignment.MayBeDivided && before == 0 && !runner.IsDone && division.IsExpensive(_plan, seconds, pathTicks)
            && division.AreJoinsAffordable(_plan, seconds / pathTicks))
        {
            _assignment = null;
            DropRunner();
            return new WorkReport([], pathTicks) { IsHandedBack = true };
        }

        var results = runner.TakeResults();
        return new WorkReport([.. results.Select(result => result.ToBytes())], pathTicks)
        {
            ValueSources = sources,
            UnfinishedPathTicks = runner.PathTicks - runner.FinishedPathTicks,
        };
    }

    private CellRunner CreateRunner(Assignment assignment)
    {
        _instances ??= ScenarioFactory.CreateInstances(_plan);

        // A local run keeps the paths in its folder.
        var sink = _reference!.Case is null ? pathValues : null;
        var own = SelectStore(_reference, assignment);
        return new CellRunner(_plan, _instances, assignment.Cells, sink) { Store = own };
    }

    /// <summary>Returns the store of the cluster or of the user's machine. A verification always simulates.</summary>
    private SimulationStore SelectStore(PlanReference reference, Assignment assignment)
    {
        if (_values is not null)
        {
            return new SimulationStore(_values);
        }

        var own = store is null || assignment.IsVerification ? SimulationStore.None : store;
        return reference.Case is null ? own.Shared : own;
    }

    /// <summary>Runs one time slice on a compute thread, and returns its duration in seconds.</summary>
    private async Task<double> RunTimeSliceAsync(CellRunner runner)
    {
        var duration = TimeSpan.Zero;
        try
        {
            await compute.RunAsync(() =>
            {
                var start = services.Time.GetTimestamp();
                runner.RunTimeSlice(services.Time);
                duration = services.Time.GetElapsedTime(start);
            });
            return duration.TotalSeconds;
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
    }

    private void DropRunner()
    {
        _values = null;
        _runner = null;
    }
}
