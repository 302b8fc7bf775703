using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>A runner that simulates every task on the calling thread and records its CPU time.</summary>
internal sealed class BatchRecorder(Campaign campaign) : ICaseRunner
{
    private const string CoordinatorStep = "between batches";

    private readonly RecordingStore _recordings = new(RecordingStore.DefaultCapacity);
    private readonly ThreadClock _clock = new();
    private readonly List<RecordedBatch> _batches = [];
    private string _step = "sweep";

    public void BeginStep(string name) => _step = name;

    public IReadOnlyList<CellResult> RunSweep()
    {
        var plan = new ScenarioPlan(campaign);
        return RunBatch(checked((int)plan.Cells.Count), cell => RunTask(plan, cell));
    }

    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
        RunBatch(requests.Count, index => RunTask(CaseSimulator.CreatePlan(campaign, requests[index]), cell: 0));

    /// <summary>Returns the batches, including the work since the last one.</summary>
    public IReadOnlyList<RecordedBatch> Finish()
    {
        RecordCoordinator();
        return _batches;
    }

    private void RecordCoordinator() =>
        _batches.Add(new RecordedBatch(CoordinatorStep, [new RecordedTask([(_clock.Lap(), 1)])]));

    private List<CellResult> RunBatch(int count, Func<int, (CellResult Result, RecordedTask Task)> run)
    {
        if (count == 0)
        {
            return [];
        }

        RecordCoordinator();
        var done = Enumerable.Range(0, count).Select(run).ToList();
        _batches.Add(new RecordedBatch(_step, done.ConvertAll(entry => entry.Task)));
        return done.ConvertAll(entry => entry.Result);
    }

    private (CellResult Result, RecordedTask Task) RunTask(ScenarioPlan plan, long cell)
    {
        var splitter = new CellSplitter(plan);
        var instances = ScenarioFactory.CreateInstances(plan);
        var runner = new CellRunner(plan, instances, [cell]) { Recordings = _recordings, Splitter = splitter };
        var rounds = new List<(double Seconds, int Blocks)>();
        BlockRange? open = null;
        while (!runner.IsDone)
        {
            // Half of the smallest block at a time, so that no round is missed.
            runner.Advance(open is null ? 1 : 4L * plan.Campaign.Ticks);
            if (runner.IsDone || !ReferenceEquals(splitter.Batch, open))
            {
                rounds.Add((_clock.Lap(), open is null ? 1 : open.End - open.First));
                open = splitter.Batch;
            }
        }

        return (runner.TakeResults()[0], new RecordedTask(rounds));
    }
}
