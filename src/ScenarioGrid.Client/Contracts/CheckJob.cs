namespace ScenarioGrid.Client.Contracts;

/// <summary>The state of a model check on a cluster.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckState")]
public enum CheckState
{
    /// <summary>The check is running and counts against its owner's quota.</summary>
    Running,

    /// <summary>The check has a result. The result may be a pass or a failure.</summary>
    Completed,

    /// <summary>The check ended with an error, such as an invalid model or a lack of memory.</summary>
    Failed,

    /// <summary>A user cancelled the check, or no client polled it for five minutes.</summary>
    Cancelled,
}

/// <summary>A model check that a cluster has admitted.</summary>
/// <param name="Id">The id: <c>check:</c> and 16 hexadecimal digits.</param>
/// <param name="Owner">The user who submitted the check.</param>
/// <param name="State">The state.</param>
/// <param name="SubmittedMs">Time of admission, in milliseconds since 1970 by the store's clock.</param>
/// <param name="Engine">Version of the engine that admitted the check or, once it has completed, that ran it.</param>
/// <param name="ErrorCode">The error code of a failed check, such as INVALID or BUSY; otherwise null.</param>
/// <param name="Reason">Why the check failed or was cancelled; otherwise null.</param>
/// <param name="Status">Progress of a running check, or result of a completed one. Null in lists.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckJob")]
[Immutable]
public sealed record CheckJob(
    [property: Id(0)] string Id, [property: Id(1)] string Owner, [property: Id(2)] CheckState State,
    [property: Id(3)] long SubmittedMs, [property: Id(4)] string Engine, [property: Id(5)] string? ErrorCode = null,
    [property: Id(6)] string? Reason = null, [property: Id(7)] CheckStatus? Status = null)
{
    /// <summary>The prefix of every check's id. A campaign's id cannot contain a colon.</summary>
    public const string IdPrefix = "check:";
}
