using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The permissions of a caller. Each role includes the permissions of the roles before it.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.Role")]
public enum Role
{
    /// <summary>May view the caller's own campaigns.</summary>
    Viewer,

    /// <summary>May submit, cancel, retry and remove the caller's own campaigns.</summary>
    Submitter,

    /// <summary>May view and manage all campaigns, and view the state of the cluster.</summary>
    Operator,
}

/// <summary>The user on whose behalf a request is made.</summary>
/// <param name="Name">
/// The user name, which becomes the owner of submitted work. It has at most 64 characters: letters, digits, '.', '_'
/// and '-'.
/// </param>
/// <param name="Role">The user's permissions.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.Caller")]
[Immutable]
public sealed record Caller([property: Id(0)] string Name, [property: Id(1)] Role Role)
{
    /// <summary>The only user of a grid that is embedded in the CLI process.</summary>
    public static Caller Local { get; } = new("local", Role.Operator);
}

/// <summary>The share of the workers that a campaign gets relative to other campaigns.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.Priority")]
public enum Priority
{
    /// <summary>A quarter of a normal campaign's share.</summary>
    Low,

    Normal,

    /// <summary>Four times a normal campaign's share.</summary>
    High,
}

/// <summary>
/// A submitted campaign. Its text is a complete definition, so every silo builds the same plan from it.
/// </summary>
/// <param name="Text">The campaign file with all overrides applied, at most 256 KiB.</param>
/// <param name="BlockPaths">Number of paths in a block.</param>
/// <param name="Spread">True if each scenario is partitioned across several silos.</param>
/// <param name="Priority">The campaign's share of the workers.</param>
/// <param name="Id">The requested id, or null to use the campaign's name followed by the next free number.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CampaignSubmission")]
[Immutable]
public sealed record CampaignSubmission(
    [property: Id(0)] string Text, [property: Id(1)] int BlockPaths, [property: Id(2)] bool Spread = false,
    [property: Id(3)] Priority Priority = Priority.Normal, [property: Id(4)] string? Id = null);

/// <summary>The response to a submission.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="IsNew">False if the same campaign had already been accepted.</param>
/// <param name="Cells">Number of cells in the campaign.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SubmitAnswer")]
[Immutable]
public sealed record SubmitResponse(
    [property: Id(0)] string Campaign, [property: Id(1)] bool IsNew, [property: Id(2)] long Cells);

/// <summary>The lifecycle state of a campaign.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.CampaignState")]
public enum CampaignState
{
    /// <summary>Cells are being computed or are queued.</summary>
    Running,

    /// <summary>Every cell has a result, and the results are being verified against their recorded hashes.</summary>
    Auditing,

    Completed,

    Cancelled,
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
/// <param name="ResultHash">SHA-256 of the canonical results in cell order. Null until the campaign completes.</param>
/// <param name="SubmittedMs">Time of acceptance, in milliseconds since 1970 by the store's clock.</param>
/// <param name="EndedMs">Time at which the campaign ended, or 0 if it has not ended.</param>
/// <param name="Engine">Version of the engine that computes the campaign.</param>
/// <param name="Priority">The campaign's share of the workers.</param>
/// <param name="Passing">
/// Number of cells that pass every limit. Null until the campaign completes, or if it has no limits.
/// </param>
/// <param name="Undecided">
/// Number of cells that neither clearly pass nor clearly fail the limits. Null whenever <paramref name="Passing"/> is
/// null.
/// </param>
/// <param name="AuditedStatus">
/// The status that the last audit derived from the results. Use <see cref="Status"/> for the verdict.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.CampaignStatus")]
[Immutable]
public sealed record CampaignStatus(
    [property: Id(0)] string Campaign, [property: Id(1)] string Owner, [property: Id(2)] CampaignState State,
    [property: Id(3)] long Cells, [property: Id(4)] long Done, [property: Id(5)] long Failed,
    [property: Id(6)] Dictionary<string, long> Counts, [property: Id(7)] string? Reason,
    [property: Id(8)] string? ResultHash, [property: Id(9)] long SubmittedMs, [property: Id(10)] long EndedMs,
    [property: Id(11)] string Engine, [property: Id(12)] Priority Priority,
    [property: Id(13)] long? Passing = null, [property: Id(14)] long? Undecided = null,
    [property: Id(15)] RunStatus AuditedStatus = RunStatus.Incomplete)
{
    /// <summary>The verdict of the campaign.</summary>
    public RunStatus Status => AuditedStatus.GivenProgress(State == CampaignState.Completed, Doubtful);

    /// <summary>Number of path-ticks computed for accepted results.</summary>
    public long PathTicks => Counts.GetValueOrDefault(CounterNames.PathTicks);

    /// <summary>Number of cells computed more than once because a worker was slow or was lost.</summary>
    public long Repeated => Counts.GetValueOrDefault(CounterNames.Repeated);

    /// <summary>
    /// Number of disputed cells: silos returned different results and no further silo has settled which is correct.
    /// </summary>
    public long Doubtful => Counts.GetValueOrDefault(CounterNames.Disputed);

    /// <summary>True if the campaign is completed or cancelled.</summary>
    public bool HasEnded => State is CampaignState.Completed or CampaignState.Cancelled;
}

/// <summary>A page of a shard's results, as compressed batches (<see cref="PackedResults"/>).</summary>
/// <param name="Batches">The compressed batches.</param>
/// <param name="Next">The position at which the next page starts.</param>
/// <param name="IsComplete">
/// True if this page and the earlier ones contain a result for every cell of the shard.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.ShardPage")]
[Immutable]
public sealed record ShardPage(
    [property: Id(0)] byte[][] Batches, [property: Id(1)] long Next, [property: Id(2)] bool IsComplete);

/// <summary>A page of a campaign's log.</summary>
/// <param name="Lines">The log entries.</param>
/// <param name="Next">The position at which the next page starts.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LogPage")]
[Immutable]
public sealed record LogPage([property: Id(0)] LogLine[] Lines, [property: Id(1)] long Next);

/// <summary>An entry in a campaign's log.</summary>
/// <param name="Ms">Time of the event, in milliseconds since 1970 by the store's clock.</param>
/// <param name="Text">A description of the event.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LogLine")]
[Immutable]
public sealed record LogLine([property: Id(0)] long Ms, [property: Id(1)] string Text);

/// <summary>A summary of the cluster's state.</summary>
/// <param name="Silos">The silos, ordered by name.</param>
/// <param name="Running">Number of active campaigns.</param>
/// <param name="CellsWaiting">Number of cells without a result in all active campaigns.</param>
/// <param name="StoreMs">The store's clock, in milliseconds since 1970.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ClusterStatus")]
[Immutable]
public sealed record ClusterStatus(
    [property: Id(0)] SiloSummary[] Silos, [property: Id(1)] int Running, [property: Id(2)] long CellsWaiting,
    [property: Id(3)] long StoreMs)
{
    /// <summary>
    /// Load imbalance: the throughput of the busiest working silo divided by the mean of all working silos.
    /// </summary>
    /// <remarks>
    /// The value is 1 if the load is even or the cluster is idle. Sharded blockchains use the same metric for their
    /// shards.
    /// </remarks>
    public double Imbalance
    {
        get
        {
            var speeds = Silos.Where(s => s.State == "working").Select(s => s.PathTicksPerSecond).ToArray();
            return speeds.Length == 0 || speeds.Max() <= 0 ? 1 : speeds.Max() / speeds.Average();
        }
    }
}

/// <summary>The state of a silo according to its latest heartbeat.</summary>
/// <param name="Silo">The silo's name, which consists of its address and its generation.</param>
/// <param name="Engine">Version of the silo's engine.</param>
/// <param name="StartedMs">Time at which the silo started, by the store's clock.</param>
/// <param name="SilentMs">Time since the latest heartbeat, in milliseconds.</param>
/// <param name="State">"working", "draining", "fenced" or "silent" (unresponsive).</param>
/// <param name="Cells">Number of cells that the silo has finished since it started.</param>
/// <param name="PathTicksPerSecond">Throughput over the last few seconds.</param>
/// <param name="Slots">One line for each worker: "idle", or the campaign and cell that it is computing.</param>
/// <param name="Host">The machine name and process id.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SiloStatus")]
[Immutable]
public sealed record SiloSummary(
    [property: Id(0)] string Silo, [property: Id(1)] string Engine, [property: Id(2)] long StartedMs,
    [property: Id(3)] long SilentMs, [property: Id(4)] string State, [property: Id(5)] long Cells,
    [property: Id(6)] double PathTicksPerSecond, [property: Id(7)] string[] Slots, [property: Id(8)] string Host);
