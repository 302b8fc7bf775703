using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Http;

/// <summary>Maps between error codes and HTTP statuses, and writes error responses.</summary>
internal static class HttpProblem
{
    private const string ContentType = "application/problem+json";
    private static readonly TimeSpan DefaultRetryAfter = TimeSpan.FromSeconds(5);

    /// <summary>Returns the HTTP status for an error code.</summary>
    public static int GetStatus(GridErrorCode code) => code switch
    {
        GridErrorCode.Invalid or GridErrorCode.HostNotAllowed => StatusCodes.Status400BadRequest,
        GridErrorCode.Unauthenticated => StatusCodes.Status401Unauthorized,
        GridErrorCode.Forbidden or GridErrorCode.OriginNotAllowed => StatusCodes.Status403Forbidden,
        GridErrorCode.UnknownCampaign => StatusCodes.Status404NotFound,
        GridErrorCode.UnknownSilo or GridErrorCode.NotFound => StatusCodes.Status404NotFound,
        GridErrorCode.UnknownInstance or GridErrorCode.UnknownSnapshot or GridErrorCode.UnknownMonitor =>
            StatusCodes.Status404NotFound,
        GridErrorCode.MethodNotAllowed => StatusCodes.Status405MethodNotAllowed,
        GridErrorCode.TooSlow => StatusCodes.Status408RequestTimeout,
        GridErrorCode.Conflict or GridErrorCode.NotEnded or GridErrorCode.TableMissing => StatusCodes.Status409Conflict,
        GridErrorCode.StoreLost => StatusCodes.Status410Gone,
        GridErrorCode.TooLarge => StatusCodes.Status413PayloadTooLarge,
        GridErrorCode.Busy or GridErrorCode.RateLimited => StatusCodes.Status429TooManyRequests,
        GridErrorCode.StoreDown => StatusCodes.Status503ServiceUnavailable,
        GridErrorCode.Timeout => StatusCodes.Status504GatewayTimeout,
        _ => StatusCodes.Status500InternalServerError,
    };

    /// <summary>Returns the error code for a status that ASP.NET Core produced.</summary>
    public static GridErrorCode GetCode(int status) => status switch
    {
        StatusCodes.Status401Unauthorized => GridErrorCode.Unauthenticated,
        StatusCodes.Status403Forbidden => GridErrorCode.Forbidden,
        StatusCodes.Status404NotFound => GridErrorCode.NotFound,
        StatusCodes.Status405MethodNotAllowed => GridErrorCode.MethodNotAllowed,
        StatusCodes.Status408RequestTimeout => GridErrorCode.TooSlow,
        StatusCodes.Status413PayloadTooLarge => GridErrorCode.TooLarge,
        StatusCodes.Status429TooManyRequests => GridErrorCode.RateLimited,
        StatusCodes.Status504GatewayTimeout => GridErrorCode.Timeout,
        >= 500 => GridErrorCode.Internal,
        _ => GridErrorCode.Invalid,
    };

    /// <summary>Creates the problem document for an exception. It never contains a stack trace.</summary>
    public static ProblemDocument FromException(Exception e)
    {
        var fault = GridFault.From(e);
        var problem = CreateDocument(fault.Code, fault.Detail);
        return e is GridException grid ? problem with { Code = grid.CodeText } : problem;
    }

    /// <summary>Writes an error response.</summary>
    /// <param name="context">The request.</param>
    /// <param name="code">The error code, which determines the status.</param>
    /// <param name="detail">A description of the error.</param>
    /// <param name="retryAfter">The delay after which the client may retry.</param>
    public static Task WriteAsync(
        HttpContext context, GridErrorCode code, string detail, TimeSpan? retryAfter = null) =>
        WriteAsync(context, CreateDocument(code, detail), retryAfter);

    /// <summary>Writes a problem document as the response.</summary>
    public static Task WriteAsync(HttpContext context, ProblemDocument problem, TimeSpan? retryAfter = null)
    {
        context.Response.StatusCode = problem.Status;
        if (problem.Status == StatusCodes.Status429TooManyRequests)
        {
            retryAfter ??= DefaultRetryAfter;
        }

        if (retryAfter is { } delay)
        {
            var seconds = Math.Max(1, (long)Math.Ceiling(delay.TotalSeconds));
            context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        }

        return context.Response.WriteAsJsonAsync(problem, ApiDocuments.Options, ContentType, CancellationToken.None);
    }

    private static ProblemDocument CreateDocument(GridErrorCode code, string detail)
    {
        var status = GetStatus(code);
        return new(code.ToText(), ReasonPhrases.GetReasonPhrase(status), status, detail);
    }
}
