using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Coordination;

/// <summary>The parts of a coordinator without its loop, so that a test can run them one step at a time.</summary>
internal sealed class SteppedCoordinator
{
    private readonly TaskSelector _selector;
    private long _sequence;

    public SteppedCoordinator(FencedWriter writer, CoordinatorServices services)
    {
        Writer = writer;
        Ledger = new ResultLedger(writer, services.Store, services.Log);
        Tracker = new AssignmentTracker(Ledger, writer, services);
        var wake = new WakeSignal(services.Time);
        Cases = new CaseQueue(Ledger, new GuessQueue(Ledger, Tracker, writer, services.Time), wake);
        Lifecycle = new CampaignLifecycle(Ledger, writer, Cases, services, wake, CancellationToken.None);
        _selector = new TaskSelector(Ledger, Tracker, writer.Campaign, services);
    }

    public FencedWriter Writer { get; }

    public ResultLedger Ledger { get; }

    public AssignmentTracker Tracker { get; }

    public CaseQueue Cases { get; }

    public CampaignLifecycle Lifecycle { get; }

    /// <summary>Creates the outcome of a cell that took a millisecond.</summary>
    public static TaskOutcome Outcome(long cell, bool isFailed = false, long assignment = 0) =>
        new(assignment, cell / Shard.Capacity, cell, JobStoreFixture.Result(cell, isFailed).ToBytes())
        {
            Seconds = 0.001,
        };

    /// <summary>Requests tasks for a silo whose workers are all free, except for those with held assignments.</summary>
    public async Task<Assignment[]> Take(string silo, int free = 1, long memory = 0, params Assignment[] held)
    {
        var request = new TakeRequest(silo, ++_sequence, free, held)
        {
            Workers = 4, WorkerBytes = memory, AssignmentSeconds = 0.5,
        };
        await Tracker.ReconcileAsync(request);
        await Ledger.OpenCellsAsync(_selector.CellsWanted);
        Tracker.ReclaimLostTasks();
        _selector.WaiveVerification();
        var session = Tracker.Silos[silo];
        return Tracker.Grant(session, [.. _selector.FindOffers(session).Take(free)]);
    }

    /// <summary>Reports and stores the results of assignments.</summary>
    public Task Finish(string silo, params Assignment[] assignments) => Report(
        silo, [.. assignments.SelectMany(held => held.Cells.Select(cell => Outcome(cell, assignment: held.Id)))]);

    /// <summary>Reports that the engine has failed on the first cell of an assignment.</summary>
    public Task Fail(string silo, Assignment held) =>
        Report(silo, new TaskOutcome(held.Id, held.Shard, held.Cells[0], []) { Failure = "ENGINE" });

    public async Task Report(string silo, params TaskOutcome[] outcomes)
    {
        await Tracker.RecordAsync(silo, outcomes);
        await Write();
        Ledger.CloseUnusedShards();
    }

    public Task Write() => Ledger.WriteAsync(Lifecycle.GetProgress());
}
