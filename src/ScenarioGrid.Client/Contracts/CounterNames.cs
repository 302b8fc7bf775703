namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The names of a campaign's counters. Each counter is updated atomically with the change that it counts.
/// </summary>
public static class CounterNames
{
    /// <summary>Cells with a result, including quarantined cells.</summary>
    public const string Done = "done";

    /// <summary>
    /// Cells whose result is an error, including those that were quarantined after repeated failures.
    /// </summary>
    public const string Failed = "failed";

    /// <summary>Path-ticks computed for accepted results.</summary>
    public const string PathTicks = "pathTicks";

    /// <summary>Cells computed more than once.</summary>
    public const string Repeated = "repeated";

    /// <summary>Leases granted.</summary>
    public const string Leases = "leases";

    /// <summary>Hedged leases, which give the cells of a slow worker to a second worker as well.</summary>
    public const string Hedges = "hedges";

    /// <summary>Leases revoked because their silo died or was no longer working on them.</summary>
    public const string Lost = "lost";

    /// <summary>Results rejected because the worker's fencing token was stale.</summary>
    public const string StaleCommits = "staleCommits";

    /// <summary>Cells on which two silos have agreed.</summary>
    public const string Confirmed = "confirmed";

    /// <summary>Cells on which silos disagree and which no further silo has settled.</summary>
    public const string Disputed = "disputed";

    /// <summary>Results that differ from a stored result. This is 0 in a healthy cluster.</summary>
    public const string Conflicts = "conflicts";

    /// <summary>Cells that the audit reopened because their result was missing or invalid.</summary>
    public const string Reopened = "reopened";
}
