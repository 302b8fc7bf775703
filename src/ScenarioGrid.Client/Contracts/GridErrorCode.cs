namespace ScenarioGrid.Client.Contracts;

/// <summary>The reason for a <see cref="GridException"/>.</summary>
/// <remarks>Messages, the API and the job store use the text form. See <see cref="GridErrorCodeText"/>.</remarks>
public enum GridErrorCode
{
    /// <summary>A code that this version does not know, such as one that a newer cluster sent.</summary>
    Unrecognised,

    /// <summary>An unexpected error in the silo. Its log has the details.</summary>
    Internal,

    /// <summary>The request or campaign is not valid.</summary>
    Invalid,

    /// <summary>The request contradicts the current state, for example because its id is already in use.</summary>
    Conflict,

    /// <summary>The operation requires a campaign that has ended.</summary>
    NotEnded,

    /// <summary>The campaign was stopped before it completed.</summary>
    Cancelled,

    /// <summary>A quota is used up or a resource is in use. A later attempt may succeed.</summary>
    Busy,

    /// <summary>The campaign does not exist, or the caller may not see it.</summary>
    UnknownCampaign,

    /// <summary>The silo does not exist.</summary>
    UnknownSilo,

    /// <summary>The request has no valid token.</summary>
    Unauthenticated,

    /// <summary>The caller's role does not permit the request.</summary>
    Forbidden,

    /// <summary>The caller has exceeded a request limit.</summary>
    RateLimited,

    /// <summary>The cluster did not respond in time.</summary>
    Timeout,

    /// <summary>The URL does not exist.</summary>
    NotFound,

    /// <summary>The URL does not support the HTTP method.</summary>
    MethodNotAllowed,

    /// <summary>The silo does not serve the host name in the request.</summary>
    HostNotAllowed,

    /// <summary>The request comes from a web page of another origin.</summary>
    OriginNotAllowed,

    /// <summary>The request body exceeds the size limit.</summary>
    TooLarge,

    /// <summary>The client sent the request too slowly.</summary>
    TooSlow,

    /// <summary>The response does not follow the ScenarioGrid API.</summary>
    Protocol,

    /// <summary>The job store is unavailable. A later attempt may succeed.</summary>
    StoreDown,

    /// <summary>The job store was lost or rolled back.</summary>
    StoreLost,

    /// <summary>The stored text of a campaign does not match its hash.</summary>
    CampaignDamaged,

    /// <summary>A table is not stored, or not completely.</summary>
    TableMissing,

    /// <summary>The stored bytes of a table do not match its hash.</summary>
    TableDamaged,

    /// <summary>Downloaded results cannot be decoded.</summary>
    ResultsDamaged,

    /// <summary>Downloaded results do not match the campaign's result hash, or silos disagree on a block.</summary>
    ResultsDiffer,

    /// <summary>A component failed while a scenario was running.</summary>
    ScenarioFault,

    /// <summary>A time slice did not finish within its time limit.</summary>
    Stuck,

    /// <summary>A scenario grain was asked to advance but has no cells to run.</summary>
    NoAssignment,

    /// <summary>A partition grain was reactivated and has lost its state.</summary>
    PartitionLost,

    /// <summary>The monitor does not exist, or the caller may not see it.</summary>
    UnknownMonitor,

    /// <summary>The registered instance does not exist, or the caller may not see it.</summary>
    UnknownInstance,

    /// <summary>The instance has no snapshot with that version or at that time.</summary>
    UnknownSnapshot,
}
