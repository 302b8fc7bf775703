using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Http;

/// <summary>The part of an exception that is safe to send to a client.</summary>
/// <param name="Code">The error code.</param>
/// <param name="Detail">A description of the error. For unexpected errors it contains no details.</param>
internal sealed record GridFault(GridErrorCode Code, string Detail)
{
    /// <summary>The description of a request that has timed out.</summary>
    public const string TimeoutDetail = "the cluster did not respond in time";

    private const string InternalDetail = "an unexpected error occurred; see the silo's log for details";

    /// <summary>True for an unexpected error, which must be logged.</summary>
    public bool IsInternal => Code == GridErrorCode.Internal;

    /// <summary>Classifies an exception.</summary>
    public static GridFault From(Exception e) => e switch
    {
        GridException { Code: not GridErrorCode.Internal } grid => new(grid.Code, grid.Message),
        StoreException store => new(GridErrorCode.StoreDown, store.Message),
        BadHttpRequestException bad => new(HttpProblem.GetCode(bad.StatusCode), bad.Message),
        ObjectDisposedException => new(GridErrorCode.StoreDown, "this silo is shutting down; retry with another one"),
        OrleansException => new(GridErrorCode.StoreDown, "another silo did not complete the request; try again"),
        TimeoutException => new(GridErrorCode.Timeout, TimeoutDetail),
        _ => new(GridErrorCode.Internal, InternalDetail),
    };
}
