namespace ScenarioGrid.Client.Contracts;

/// <summary>Values of <see cref="GridException.Code"/> that both the cluster and its clients act on.</summary>
public static class ErrorCodes
{
    /// <summary>The job store was lost or rolled back.</summary>
    public const string StoreLost = "STORE_LOST";

    /// <summary>A table is not stored, or not completely.</summary>
    public const string TableMissing = "TABLE_MISSING";

    /// <summary>The stored bytes of a table do not match its hash.</summary>
    public const string TableDamaged = "TABLE_DAMAGED";

    /// <summary>The request has no valid token.</summary>
    public const string Unauthenticated = "UNAUTHENTICATED";

    /// <summary>The caller has exceeded a request limit.</summary>
    public const string RateLimited = "RATE_LIMITED";

    /// <summary>The cluster did not answer in time.</summary>
    public const string Timeout = "TIMEOUT";
}
