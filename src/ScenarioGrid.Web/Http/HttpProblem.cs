using System.Globalization;
using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Http;

/// <summary>Turns codes into HTTP statuses, and writes refusals.</summary>
public static class HttpProblem
{
    private const string ContentType = "application/problem+json";
    private static readonly TimeSpan BusyWait = TimeSpan.FromSeconds(5);

    /// <summary>The HTTP status of a code.</summary>
    public static int StatusOf(GridErrorCode code) => code switch
    {
        GridErrorCode.UnknownCampaign or GridErrorCode.UnknownCheck or GridErrorCode.UnknownSilo
            or GridErrorCode.NotFound => StatusCodes.Status404NotFound,
        GridErrorCode.Forbidden or GridErrorCode.OriginNotAllowed => StatusCodes.Status403Forbidden,
        GridErrorCode.Invalid or GridErrorCode.HostNotAllowed => StatusCodes.Status400BadRequest,
        GridErrorCode.Conflict or GridErrorCode.NotEnded or GridErrorCode.TableMissing => StatusCodes.Status409Conflict,
        GridErrorCode.Busy or GridErrorCode.RateLimited => StatusCodes.Status429TooManyRequests,
        GridErrorCode.StoreDown => StatusCodes.Status503ServiceUnavailable,
        GridErrorCode.StoreLost => StatusCodes.Status410Gone,
        GridErrorCode.MethodNotAllowed => StatusCodes.Status405MethodNotAllowed,
        GridErrorCode.TooLarge => StatusCodes.Status413PayloadTooLarge,
        GridErrorCode.TooSlow => StatusCodes.Status408RequestTimeout,
        GridErrorCode.Timeout => StatusCodes.Status504GatewayTimeout,
        GridErrorCode.Unauthenticated => StatusCodes.Status401Unauthorized,
        _ => StatusCodes.Status500InternalServerError,
    };

    /// <summary>The code of a status that the framework answers with.</summary>
    public static GridErrorCode CodeOf(int status) => status switch
    {
        StatusCodes.Status401Unauthorized => GridErrorCode.Unauthenticated,
        StatusCodes.Status403Forbidden => GridErrorCode.Forbidden,
        StatusCodes.Status404NotFound => GridErrorCode.NotFound,
        StatusCodes.Status405MethodNotAllowed => GridErrorCode.MethodNotAllowed,
        StatusCodes.Status408RequestTimeout => GridErrorCode.TooSlow,
        StatusCodes.Status504GatewayTimeout => GridErrorCode.Timeout,
        StatusCodes.Status413PayloadTooLarge => GridErrorCode.TooLarge,
        StatusCodes.Status429TooManyRequests => GridErrorCode.RateLimited,
        >= 500 => GridErrorCode.Internal,
        _ => GridErrorCode.Invalid,
    };

    /// <summary>Writes a refusal.</summary>
    /// <param name="context">The request.</param>
    /// <param name="code">Code; it decides the status.</param>
    /// <param name="detail">What is wrong.</param>
    /// <param name="wait">When to ask again.</param>
    public static Task WriteAsync(HttpContext context, GridErrorCode code, string detail, TimeSpan? wait = null)
    {
        var status = StatusOf(code);
        context.Response.StatusCode = status;
        if (wait is null && status == StatusCodes.Status429TooManyRequests)
        {
            wait = BusyWait;
        }

        if (wait is { } time)
        {
            var seconds = Math.Max(1, (long)Math.Ceiling(time.TotalSeconds));
            context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        }

        var problem = new ProblemDocument(code.ToText(), Title(status), status, detail);
        return context.Response.WriteAsJsonAsync(
            problem, ApiDocuments.Options, ContentType, CancellationToken.None);
    }

    private static string Title(int status) => Microsoft.AspNetCore.WebUtilities.ReasonPhrases.GetReasonPhrase(status);
}

/// <summary>What an exception says to a caller: never more than a code and a sentence.</summary>
/// <param name="Code">Code.</param>
/// <param name="Detail">Sentence.</param>
public sealed record GridFault(GridErrorCode Code, string Detail)
{
    private const string InternalDetail = "the silo met a fault that nobody foresaw; its log has it";

    /// <summary>The fault that an exception stands for.</summary>
    public static GridFault Of(Exception e) => e switch
    {
        GridException { Code: GridErrorCode.Internal } => new(GridErrorCode.Internal, InternalDetail),
        GridException grid => new(grid.Code, grid.Message),
        StoreException store => new(GridErrorCode.StoreDown, store.Message),
        BadHttpRequestException bad => new(HttpProblem.CodeOf(bad.StatusCode), bad.Message),
        ObjectDisposedException => new(
            GridErrorCode.StoreDown, "this silo is shutting down; ask again, or another one"),
        TimeoutException => new(GridErrorCode.Timeout, "the grid did not answer in time"),
        _ => new(GridErrorCode.Internal, InternalDetail),
    };

    /// <summary>True for what the operator must see in the log.</summary>
    public bool IsInternal => Code == GridErrorCode.Internal;
}
