using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The state and progress of a campaign.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="Owner">The user who submitted the campaign.</param>
/// <param name="State">running, auditing, completed or cancelled.</param>
/// <param name="Cells">Number of cells in the sweep.</param>
/// <param name="Done">Number of cells with a result, including failed cells.</param>
/// <param name="Failed">Number of cells that failed.</param>
/// <param name="Counts">The campaign's counters, keyed by the names in <see cref="CounterNames"/>.</param>
/// <param name="Reason">The reason for a cancellation.</param>
/// <param name="ResultHash">SHA-256 of the results. Null until the campaign completes.</param>
/// <param name="Submitted">Time at which the campaign was accepted.</param>
/// <param name="Ended">Time at which the campaign ended, or null.</param>
/// <param name="Engine">Version of the engine that computes the campaign.</param>
/// <param name="Priority">low, normal or high.</param>
/// <param name="Passing">
/// Number of cells that pass every limit and check. Null until the campaign completes, or if it has no limits.
/// </param>
/// <param name="Open">
/// Number of open cells, apart from those that hold so far. Null whenever <paramref name="Passing"/> is null.
/// </param>
/// <param name="StatusReason">The reason for <see cref="Status"/>.</param>
/// <param name="Layout">Hash of the names and order of the values in each result.</param>
public sealed record CampaignDocument(
    string Campaign, string Owner, CampaignState State, long Cells, long Done, long Failed,
    Dictionary<string, long> Counts, string? Reason, string? ResultHash, DateTimeOffset Submitted,
    DateTimeOffset? Ended, string Engine, Priority Priority, long? Passing, long? Open, StatusReason StatusReason,
    string? Layout = null) : ApiDocument
{
    /// <summary>The verdict: pass, fail, open, disputed, incomplete or no-limits.</summary>
    public RunStatus Status => StatusReason.GetStatus();

    /// <summary>The ready and running tasks, or null if the campaign has ended.</summary>
    public TaskProgress? Tasks { get; init; }

    /// <summary>The cells that are computed before all others, or null.</summary>
    public long[]? FirstCells { get; init; }

    /// <summary>Creates the document for a status.</summary>
    public static CampaignDocument From(CampaignStatus status)
    {
        var submitted = DateTimeOffset.FromUnixTimeMilliseconds(status.SubmittedMs);
        var ended = ApiDocuments.ToOptionalTime(status.EndedMs);
        return new(
            status.Campaign, status.Owner, status.State, status.Cells, status.Done, status.Failed, status.Counts,
            status.Reason, status.ResultHash, submitted, ended, status.Engine, status.Priority, status.Passing,
            status.Open, status.StatusReason, status.Layout)
        {
            Tasks = status.Tasks,
            FirstCells = status.FirstCells,
        };
    }

    /// <summary>Converts the document back to a status.</summary>
    public CampaignStatus ToStatus() => new(
        Campaign, Owner, State, Cells, Done, Failed, Counts, Reason, ResultHash, Submitted.ToUnixTimeMilliseconds(),
        Ended?.ToUnixTimeMilliseconds() ?? 0, Engine, Priority, Passing, Open, StatusReason, Layout)
    {
        Tasks = Tasks,
        FirstCells = FirstCells,
    };
}

/// <summary>A list of campaigns, newest first.</summary>
public sealed record CampaignListDocument(IReadOnlyList<CampaignDocument> Campaigns) : ApiDocument;
