using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The lifecycle state of a campaign.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.CampaignState")]
public enum CampaignState
{
    /// <summary>Cells are being computed or are queued.</summary>
    Running = 0,

    /// <summary>Every cell has a result. The results are being audited, or the decision is being made.</summary>
    Auditing = 1,

    Completed = 2,

    Cancelled = 3,
}

/// <summary>The state and progress of a campaign.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="Owner">The user who submitted the campaign.</param>
/// <param name="State">The lifecycle state.</param>
/// <param name="Cells">Number of cells in the sweep.</param>
/// <param name="Done">Number of cells with a result, including failed cells.</param>
/// <param name="Failed">Number of cells that failed and are quarantined with their error.</param>
/// <param name="Counts">The campaign's counters, keyed by the names in <see cref="CounterNames"/>.</param>
/// <param name="Reason">
/// The reason for a cancellation, or an explanation and remedy if no silo can compute the campaign.
/// </param>
/// <param name="ResultHash">
/// SHA-256 of the results in cell order, without their error texts. Null until the campaign completes.
/// </param>
/// <param name="SubmittedMs">Time of acceptance, in milliseconds since 1970 by the store's clock.</param>
/// <param name="EndedMs">Time at which the campaign ended, or 0 if it has not ended.</param>
/// <param name="Engine">Version of the engine that computes the campaign.</param>
/// <param name="Priority">The campaign's share of the workers.</param>
/// <param name="Passing">
/// Number of cells that pass every limit and check. Null until the campaign completes, or if it has no limits.
/// </param>
/// <param name="Open">
/// Number of open cells, apart from those that hold so far. Null whenever <paramref name="Passing"/> is null.
/// </param>
/// <param name="AuditedReason">
/// The reason that the last audit derived from the results. Use <see cref="Status"/> for the verdict.
/// </param>
/// <param name="Layout">Hash of the names and order of the values in each result.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CampaignStatus")]
[Immutable]
public sealed record CampaignStatus(
    [property: Id(0)] string Campaign, [property: Id(1)] string Owner, [property: Id(2)] CampaignState State,
    [property: Id(3)] long Cells, [property: Id(4)] long Done, [property: Id(5)] long Failed,
    [property: Id(6)] Dictionary<string, long> Counts, [property: Id(7)] string? Reason,
    [property: Id(8)] string? ResultHash, [property: Id(9)] long SubmittedMs, [property: Id(10)] long EndedMs,
    [property: Id(11)] string Engine, [property: Id(12)] Priority Priority,
    [property: Id(13)] long? Passing = null, [property: Id(14)] long? Open = null,
    [property: Id(15)] StatusReason AuditedReason = StatusReason.Unfinished, [property: Id(16)] string? Layout = null)
{
    /// <summary>The ready and running tasks, or null if the campaign has ended.</summary>
    [Id(17)]
    public TaskProgress? Tasks { get; init; }

    /// <summary>The cells that are computed before all others, or null.</summary>
    [Id(18)]
    public long[]? FirstCells { get; init; }

    /// <summary>The verdict of the campaign.</summary>
    public RunStatus Status => StatusReason.GetStatus();

    /// <summary>The reason for the verdict.</summary>
    public StatusReason StatusReason => AuditedReason.GivenProgress(State == CampaignState.Completed, DisputedCells);

    /// <summary>Number of path-ticks computed for accepted results and running tasks, in all phases.</summary>
    public long PathTicks => GetPhases().Sum(phase => phase.PathTicks) + (Tasks?.UnfinishedPathTicks ?? 0);

    /// <summary>Number of cells of which the cluster had simulated paths when the campaign was accepted.</summary>
    public long StoredCells => Counts.GetValueOrDefault(CounterNames.StoredCells);

    /// <summary>Number of cells computed more than once because a worker was slow or was lost.</summary>
    public long Repeated => Counts.GetValueOrDefault(CounterNames.Repeated);

    /// <summary>
    /// Number of disputed cells: silos returned different results and no further silo has settled which is correct.
    /// </summary>
    public long DisputedCells => Counts.GetValueOrDefault(CounterNames.Disputed);

    /// <summary>True for a reverse stress test, and for a search of a sweep until it has chosen its cells.</summary>
    public bool IsSearch => Cells == 0;

    /// <summary>True if the campaign is completed or cancelled.</summary>
    public bool HasEnded => State is CampaignState.Completed or CampaignState.Cancelled;

    /// <summary>Returns the work for the accepted results of each phase, largest first.</summary>
    public IEnumerable<PhaseWork> GetPhases() =>
        from counter in Counts
        where counter.Key.StartsWith(CounterNames.PathTicksPrefix, StringComparison.Ordinal)
        orderby counter.Value descending, counter.Key
        let phase = counter.Key[CounterNames.PathTicksPrefix.Length..]
        let microseconds = Counts.GetValueOrDefault(CounterNames.MicrosecondsPrefix + phase)
        select new PhaseWork(phase, counter.Value, microseconds / 1e6);

    /// <summary>Returns the progress in the form that a local run reports.</summary>
    public RunProgress ToProgress() => new(Cells, Done, Failed, PathTicks) { PartialCells = Tasks?.PartialCells ?? 0 };

    /// <summary>Returns the current step and its tasks as text. It is empty if the campaign has ended.</summary>
    public string DescribeTasks()
    {
        if (Tasks is not { } tasks)
        {
            return "";
        }

        var cases = Counts.GetValueOrDefault(CounterNames.Cases);
        var since = IsSearch ? "" : " after the sweep";
        var finished = cases > 0 ? FormattableString.Invariant($", {cases} finished{since}") : "";
        return FormattableString.Invariant($"{tasks.Step}: {tasks.Running} running, {tasks.Ready} ready{finished}");
    }
}
