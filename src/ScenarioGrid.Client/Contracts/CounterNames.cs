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

    /// <summary>Path-ticks computed for accepted results. The name of a phase follows.</summary>
    public const string PathTicksPrefix = "pathTicks.";

    /// <summary>Time that workers took for accepted results. The name of a phase follows.</summary>
    public const string MicrosecondsPrefix = "microseconds.";

    /// <summary>Cells computed more than once.</summary>
    public const string Repeated = "repeated";

    /// <summary>Bytes of the stored results of cells.</summary>
    public const string ResultBytes = "resultBytes";

    /// <summary>Bytes of the stored values of paths.</summary>
    public const string ValueBytes = "valueBytes";

    /// <summary>Cells of which the cluster had simulated paths when the campaign was accepted.</summary>
    public const string StoredCells = "storedCells";

    /// <summary>Cells that were computed as ranges of paths.</summary>
    public const string DividedCells = "dividedCells";

    /// <summary>Cases and ranges of paths that have a result.</summary>
    public const string Cases = "cases";

    /// <summary>Cases computed more than once.</summary>
    public const string RepeatedCases = "repeatedCases";

    /// <summary>Cases on which two silos have agreed.</summary>
    public const string ConfirmedCases = "confirmedCases";

    /// <summary>Assignments of tasks to workers.</summary>
    public const string Assignments = "assignments";

    /// <summary>Assignments that give a task of a slow worker to a second worker as well.</summary>
    public const string Hedges = "hedges";

    /// <summary>Assignments of cases that the decision has not asked for yet, to workers that would idle.</summary>
    public const string Guesses = "guesses";

    /// <summary>Those of them whose silo was lost. The campaign then makes no more.</summary>
    public const string LostGuesses = "lostGuesses";

    /// <summary>Assignments revoked because their silo was dead, faulty or unreachable.</summary>
    public const string Lost = "lost";

    /// <summary>Results rejected because their silo was evicted or faulty, or their task was quarantined.</summary>
    public const string StaleCommits = "staleCommits";

    /// <summary>Cells on which two silos have agreed.</summary>
    public const string Confirmed = "confirmed";

    /// <summary>Tasks on which silos disagree and which no further silo has settled.</summary>
    public const string Disputed = "disputed";

    /// <summary>Results that differ from a stored result. This is 0 in a healthy cluster.</summary>
    public const string Conflicts = "conflicts";

    /// <summary>Cells that the audit reopened because their result was missing or invalid.</summary>
    public const string Reopened = "reopened";
}
