using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Coordination;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>A runner that divides work as a cluster does, and records its CPU time on the calling thread.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="workers">The workers of the cluster.</param>
internal sealed class BatchRecorder(Campaign campaign, int workers) : DividingRunner(campaign)
{
    private const string CoordinatorStep = "between batches";
    private const string JoinStep = "joining ranges";

    /// <summary>The assumed cores of the coordinator's silo, which evaluate joined cases.</summary>
    private const int CoordinatorCores = 4;

    private readonly ScenarioPlan _plan = new(campaign);
    private readonly SimulationStore _store = SimulationStore.CreateInMemory();
    private readonly ThreadClock _clock = new();
    private readonly List<RecordedBatch> _batches = [];
    private string _step = WorkMeter.Sweep;

    /// <summary>The share of the workers for which the current batch is divided.</summary>
    private double _share = 1;

    public override int Workers => (int)Math.Ceiling(_share * workers);

    public override void BeginStep(string name) => _step = name;

    /// <summary>Records the sweep as one batch, in which each cell is a sequence of batches of its own.</summary>
    public IReadOnlyList<CellResult> RunSweep()
    {
        var cells = Enumerable.Range(0, checked((int)_plan.Cells.Count));
        var results = new List<CellResult>();
        var recorded = new List<RecordedBatch>();
        var longest = 0.0;
        foreach (var cell in cells)
        {
            results.Add(RunCell(cell));
            longest = Math.Max(longest, _batches.Sum(batch => batch.Seconds));
            recorded.AddRange(_batches);
            _batches.Clear();
        }

        _share = 1;
        var cpuSeconds = recorded.Sum(batch => batch.CpuSeconds);
        var joins = recorded.Where(batch => batch.Step != _step).Sum(batch => batch.CpuSeconds) / CoordinatorCores;
        var seconds = Math.Max(Math.Max(cpuSeconds / workers, joins), longest);
        _batches.Add(new RecordedBatch(_step, recorded.Sum(batch => batch.Tasks), cpuSeconds, seconds));
        return results;
    }

    /// <summary>Returns the batches, including the work since the last one.</summary>
    public IReadOnlyList<RecordedBatch> Finish()
    {
        RecordCoordinator();
        return _batches;
    }

    protected override void Simulate(IReadOnlyList<CaseRequest> tasks, Action<int, CellResult> report)
    {
        if (tasks.Count == 0)
        {
            return;
        }

        RecordCoordinator();
        var durations = new List<double>();
        var joins = new List<double>();
        foreach (var (index, request) in tasks.Index())
        {
            var runner = CreateRunner(CaseSimulator.CreatePlan(Campaign, request, store: _store), cell: 0);
            var result = runner.RunToEnd()[0];
            durations.Add(_clock.Lap());
            Rate.Add(durations[^1], runner.PathTicks);
            report(index, result);
            joins.Add(_clock.Lap());
        }

        _batches.Add(RecordedBatch.Create(_step, durations, workers));
        _batches.Add(RecordedBatch.Create(JoinStep, joins, Math.Min(workers, CoordinatorCores)) with { Tasks = 0 });
    }

    private CellResult RunCell(long cell)
    {
        _clock.Lap();
        var runner = CreateRunner(_plan, cell);
        runner.RunTimeSlice(TimeProvider.System);
        var seconds = _clock.Lap();
        var isDivided = DividedCells.AreAllowed(_plan.Cells.Count, workers) && !runner.IsDone
            && Policy.IsExpensive(_plan, seconds, runner.PathTicks);
        var whole = isDivided ? null : runner.RunToEnd()[0];
        seconds += _clock.Lap();
        Rate.Add(seconds, runner.PathTicks);
        _batches.Add(RecordedBatch.Create(_step, [seconds], workers));

        _share = DividedCells.GetShare(_plan.Cells.Count);
        var result = whole ?? DividedCell.Run(_plan, cell, this);
        RecordCoordinator();
        return result;
    }

    private CellRunner CreateRunner(ScenarioPlan plan, long cell) =>
        new(plan, ScenarioFactory.CreateInstances(plan), [cell]) { Store = _store };

    private void RecordCoordinator() =>
        _batches.Add(RecordedBatch.Create(CoordinatorStep, [_clock.Lap()], workers: 1) with { Tasks = 0 });
}
