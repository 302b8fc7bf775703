using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Gateway;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The stage in the life of a monitor. Callers see only an active monitor.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorPhase")]
internal enum MonitorPhase
{
    /// <summary>The tables of the monitor are being copied.</summary>
    Adding = 0,

    Active = 1,

    /// <summary>The history, tables and subscriptions of the monitor are being deleted.</summary>
    Removing = 2,
}

/// <summary>The whole persistent state of a monitor, apart from its tables and its older history.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorRecord")]
[Immutable]
internal sealed record MonitorRecord
{
    [Id(0)]
    public required string Owner { get; init; }

    [Id(1)]
    public required MonitorDefinition Definition { get; init; }

    /// <summary>
    /// A random text that distinguishes this monitor from earlier ones of the same name. It is part of the ids of its
    /// runs and alerts, and of the keys of its tables and history pages.
    /// </summary>
    [Id(2)]
    public required string Token { get; init; }

    [Id(3)]
    public MonitorPhase Phase { get; init; }

    /// <summary>The name in the campaign file.</summary>
    [Id(4)]
    public string Campaign { get; init; } = "";

    /// <summary>True if the campaign has other configurations than the current one.</summary>
    [Id(5)]
    public bool HasSweep { get; init; }

    /// <summary>The size in bytes of each table of the text and of an unfinished update, by hash.</summary>
    [Id(6)]
    public Dictionary<string, int> Tables { get; init; } = [];

    [Id(7)]
    public bool IsPaused { get; init; }

    /// <summary>The state in the latest history entry. <see cref="MonitorRules.Assess"/> gives the present one.
    /// </summary>
    [Id(8)]
    public MonitorState State { get; init; }

    [Id(9)]
    public DateTimeOffset Since { get; init; }

    /// <summary>The state that the receivers of alerts assume. A first pass therefore causes no alert.</summary>
    [Id(10)]
    public MonitorState AlertedState { get; init; } = MonitorState.Pass;

    /// <summary>The latest reading of the registered instances.</summary>
    [Id(11)]
    public required Observation Observed { get; init; }

    /// <summary>The latest result since the monitor was added or resumed, or null.</summary>
    [Id(12)]
    public MonitorResult? Result { get; init; }

    /// <summary>The reason why the latest run has no valid result, or null if it has one.</summary>
    [Id(13)]
    public string? RunError { get; init; }

    /// <summary>The reason why the monitor has been unable to work for a while, or null if it is working.</summary>
    [Id(14)]
    public string? Outage { get; init; }

    /// <summary>The evaluation in progress. It is stored before it is submitted.</summary>
    [Id(15)]
    public PlannedRun? Evaluation { get; init; }

    /// <summary>The sweep in progress. It is stored before it is submitted.</summary>
    [Id(16)]
    public PlannedRun? Sweep { get; init; }

    /// <summary>The inputs of the latest evaluation that was planned. It is empty if one is due at once.</summary>
    [Id(17)]
    public MonitorInput[] PlannedInputs { get; init; } = [];

    /// <summary>The time of the next evaluation if no snapshot arrives, or null if there is none.</summary>
    [Id(18)]
    public DateTimeOffset? DueAt { get; init; }

    /// <summary>The number of evaluations of the same snapshots in a row that had no valid result.</summary>
    [Id(19)]
    public int FailedRuns { get; init; }

    /// <summary>The number of run ids that have been used.</summary>
    [Id(20)]
    public long Runs { get; init; }

    /// <summary>The latest runs that did not change the state, oldest first.</summary>
    [Id(21)]
    public string[] RoutineRuns { get; init; } = [];

    /// <summary>The runs that must still be cancelled and removed.</summary>
    [Id(22)]
    public string[] ObsoleteRuns { get; init; } = [];

    /// <summary>The number of the newest history entry.</summary>
    [Id(23)]
    public long Entries { get; init; }

    /// <summary>The entries that are not in a history page yet, oldest first.</summary>
    [Id(24)]
    public MonitorEntry[] Recent { get; init; } = [];

    /// <summary>The number of the oldest history page that has not been deleted.</summary>
    [Id(25)]
    public long FirstPage { get; init; }

    /// <summary>
    /// Copies of the entries whose alerts are being delivered, oldest first. A copy replaces its original in the
    /// history once no delivery is pending.
    /// </summary>
    [Id(26)]
    public MonitorEntry[] Outbox { get; init; } = [];

    /// <summary>The number of superseded alerts that no delivered alert has reported yet, by webhook.</summary>
    [Id(27)]
    public Dictionary<string, int> Superseded { get; init; } = [];

    [Id(28)]
    public MonitorEntry? LastEvaluation { get; init; }

    [Id(29)]
    public MonitorEntry? LastSweep { get; init; }

    /// <summary>The plausible or confirmed snapshots with which new ones are compared, oldest first.</summary>
    [Id(30)]
    public InputBaseline[] Baselines { get; init; } = [];

    /// <summary>The snapshots of the latest evaluation that await the owner's confirmation.</summary>
    [Id(31)]
    public InputBaseline[] Unconfirmed { get; init; } = [];

    /// <summary>The time at which each recent warning was last seen, by its key.</summary>
    [Id(32)]
    public Dictionary<string, DateTimeOffset> SeenWarnings { get; init; } = [];

    /// <summary>The breaches that the receivers of alerts know of.</summary>
    [Id(33)]
    public KnownBreach[] Breaches { get; init; } = [];

    /// <summary>The time of a recent successful step. It is null before the first, and without webhooks.</summary>
    [Id(34)]
    public DateTimeOffset? Heartbeat { get; init; }

    /// <summary>The number of outages that have been recorded.</summary>
    [Id(35)]
    public long Outages { get; init; }

    /// <summary>The verdict that stands while the better one of the latest run is withheld, or null.</summary>
    [Id(36)]
    public StatusReason? HeldVerdict { get; init; }

    /// <summary>The realised losses and the dollar prices that the receivers know of, by instance and figure.</summary>
    [Id(37)]
    public Dictionary<string, double> ReportedLevels { get; init; } = [];

    /// <summary>The reasons why the snapshots in <see cref="Unconfirmed"/> await confirmation.</summary>
    [Id(38)]
    public string[] Doubts { get; init; } = [];

    /// <summary>The updates and confirmations since the latest evaluation, which the next one reports.</summary>
    [Id(39)]
    public string[] Interventions { get; init; } = [];

    /// <summary>The history entry of the evaluation whose data was confirmed last, or null.</summary>
    [Id(40)]
    public long? ConfirmedEvaluation { get; init; }

    /// <summary>The position in the queue, or null. <see cref="SnapshotQueue.GetPosition"/> gives it in any case.
    /// </summary>
    [Id(41)]
    public QueuePosition? Position { get; init; }

    /// <summary>The most evaluations without a simulation that may still follow, or null after one with it.</summary>
    [Id(42)]
    public int? RemainingSkips { get; init; }

    /// <summary>Returns the runs that must stay, and those that go first, when space is short.</summary>
    public MonitorRunList ListRuns()
    {
        string?[] needed = [Evaluation?.Id, Sweep?.Id, Result?.Run, LastEvaluation?.Run, LastSweep?.Run];
        return new MonitorRunList([.. needed.OfType<string>()], RoutineRuns);
    }

    /// <summary>Returns the verdict that the latest evaluation reported, or a pass before the first.</summary>
    public StatusReason GetLastVerdict() => HeldVerdict ?? LastEvaluation?.RunReason ?? StatusReason.Checked;

    /// <summary>Returns the identity under which the monitor works. It has no rights to the data of other owners.
    /// </summary>
    public Caller GetCaller() => new(Owner, Role.Submitter) { IsMonitor = true };
}

/// <summary>A reading of the registered instances that a campaign refers to.</summary>
/// <param name="Inputs">The newest snapshots, and those of fixed references. Their order never changes.</param>
/// <param name="RefreshError">The description of a failed or overdue refresh of an instance, or null.</param>
/// <param name="Missing">The description of an instance that has no snapshot any more, or null.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorObservation")]
[Immutable]
internal sealed record Observation(
    [property: Id(0)] MonitorInput[] Inputs,
    [property: Id(1)] string? RefreshError = null,
    [property: Id(2)] string? Missing = null);

/// <summary>A run whose id and inputs are fixed, so that submitting it again has no further effect.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.PlannedRun")]
[Immutable]
internal sealed record PlannedRun(
    [property: Id(0)] string Id,
    [property: Id(1)] MonitorInput[] Inputs,
    [property: Id(2)] bool IsSweep)
{
    /// <summary>True if only the exact figures are judged, so that nothing is submitted.</summary>
    [Id(3)]
    public bool IsExactOnly { get; init; }
}

/// <summary>The verdict of a completed evaluation.</summary>
/// <param name="Run">The id of the run.</param>
/// <param name="Status">The status that the audit of the run recorded.</param>
/// <param name="Reason">The explanation of the status.</param>
/// <param name="Inputs">The snapshots. Their times advance when later data has the same content.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorResult")]
[Immutable]
internal sealed record MonitorResult(
    [property: Id(0)] string Run,
    [property: Id(1)] RunStatus Status,
    [property: Id(2)] string Reason,
    [property: Id(3)] MonitorInput[] Inputs);
