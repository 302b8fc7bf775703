using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Storage;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The pages for people: campaigns, and each with its report as it grows.</summary>
public static class PageRoutes
{
    /// <summary>A page may hold one of our own; a report brings its own policy, and may stand in one of ours.</summary>
    private const string PagePolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; frame-src 'self'; img-src data:; "
        + "frame-ancestors 'none'; base-uri 'none'; form-action 'self'";
    private const string ReportPolicy = "frame-ancestors 'self'";

    /// <summary>Maps all pages.</summary>
    /// <param name="app">Where to.</param>
    /// <param name="board">What they show.</param>
    public static void MapPages(this IEndpointRouteBuilder app, RunCache board)
    {
        app = app.MapGroup("").WithMetadata(board).AddEndpointFilter(SayAsync);
        foreach (var file in PageFiles.All.Values)
        {
            app.MapGet($"/{file.Name}", (HttpContext http) =>
            {
                http.Response.Headers.CacheControl = "private, max-age=31536000, immutable";
                return Results.Text(file.Text, file.Type);
            }).AllowAnonymous();
        }

        app.MapGet("/", async (HttpContext http, string? text, string? state) =>
        {
            var runs = await board.NowAsync(http.Caller(), http.RequestAborted);
            return http.Page(board.Page(Viewed(http), runs.Revision, () => RunPages.All(
                [.. runs.All.Select(r => r.Line)], text ?? "", state ?? "", runs.Revision, board.NowUtc)));
        });
        app.MapTry(board);
        app.MapReference(board.Source.Catalog);
        app.MapClusterPage(board);
        app.MapRun(board, "", (http, run, revision) => Task.FromResult(
            http.Page(RunPages.One(
                run.Line, board.ShownVersion(run), revision, board.NowUtc, http.Caller().Role >= Role.Submitter))));
        app.MapPost("/runs/{id}/cancel", async (HttpContext http, string id) =>
        {
            http.MustChange();
            var ended = board.Source.CancelAsync(id, http.Caller());
            await (http.RequestServices.GetService<AuditLog>()?.ChangedAsync(http, "cancel", id, ended) ?? ended);
            return Results.Redirect($"/runs/{Uri.EscapeDataString(id)}");
        });
        app.MapRun(board, "/report", async (http, run, _) =>
        {
            if (!run.Line.HasReport)
            {
                return Nothing(http, run.Line.Id);
            }

            http.Response.Headers.ContentSecurityPolicy = ReportPolicy;
            return Results.Bytes(
                await board.ReportOfAsync(run, http.Caller(), http.RequestAborted), "text/html; charset=utf-8");
        });
        app.MapPaths(board);
        app.MapExplore(board);
        app.MapCompare(board);
        app.MapGet("/events", IResult (HttpContext http, IHostApplicationLifetime life, long after) =>
        {
            if (board.Streams.Open(http.TokenIdOf()!) is not { } stream)
            {
                return http.Refuse("this token has as many open pages as it may", StatusCodes.Status429TooManyRequests);
            }

            http.Response.RegisterForDispose(stream);
            return TypedResults.ServerSentEvents(
                ChangesAsync(board, http, after, life.ApplicationStopping, http.RequestAborted));
        }).DisableRequestTimeout();
    }

    /// <summary>Maps a page of one run, below its own address.</summary>
    /// <param name="app">Where to.</param>
    /// <param name="board">The runs.</param>
    /// <param name="path">What follows the run in the address.</param>
    /// <param name="answer">Answers with the run, and which change of the runs this is.</param>
    public static void MapRun(
        this IEndpointRouteBuilder app, RunCache board, string path,
        Func<HttpContext, RunSnapshot, long, Task<IResult>> answer) =>
        app.MapGet($"/runs/{{id}}{path}", async (HttpContext http, string id) =>
        {
            return await board.FindAsync(http, id) is { } run
                ? await answer(http, run, (await board.NowAsync(http.Caller(), http.RequestAborted)).Revision)
                : Nothing(http, id);
        });

    /// <summary>The run of that id, if the caller may see it.</summary>
    public static async Task<RunSnapshot?> FindAsync(this RunCache board, HttpContext http, string id) =>
        await board.FindAsync(id, http.Caller(), http.RequestAborted);

    /// <summary>A page of ours, with the policy that it needs.</summary>
    public static IResult Page(this HttpContext http, string html)
    {
        http.Response.Headers.ContentSecurityPolicy = PagePolicy;

        // Where no referrer is told at all, the forms of the page have no origin either, and are refused.
        http.Response.Headers["Referrer-Policy"] = "same-origin";
        return Results.Text(http.SeesCluster() ? html : ClusterPage.WithoutLink(html), "text/html; charset=utf-8");
    }

    /// <summary>Refuses who may only look.</summary>
    /// <exception cref="GridException">FORBIDDEN.</exception>
    public static void MustChange(this HttpContext http)
    {
        if (http.Caller().Role < Role.Submitter)
        {
            http.RequestServices.GetService<AuditLog>()?.Denied(http, "its role may not");
            throw new GridException(
                GridErrorCode.Forbidden, $"a {http.Caller().Role.ToString().ToLowerInvariant()} may only look");
        }
    }

    /// <summary>The address that was asked for, and who asks.</summary>
    private static string Viewed(HttpContext http) =>
        $"{http.Caller()} {http.Request.Path}{http.Request.QueryString}";

    /// <summary>Tells people in a sentence what keeps them from a page.</summary>
    internal static async ValueTask<object?> SayAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        try
        {
            return await next(call);
        }
        catch (GridException e) when (e.Code != GridErrorCode.Internal)
        {
            return call.HttpContext.Refuse(e.Message, HttpProblem.StatusOf(e.Code));
        }
        catch (Exception e) when (e is RunFolderException or IOException or UnauthorizedAccessException
            && !call.HttpContext.RequestAborted.IsCancellationRequested)
        {
            return call.HttpContext.Refuse(e.Message, StatusCodes.Status409Conflict);
        }
        catch (InvalidDataException) when (call.HttpContext.Request.HasFormContentType)
        {
            return call.HttpContext.Refuse("the form cannot be read", StatusCodes.Status400BadRequest);
        }
        catch (InvalidOperationException) when (
            call.HttpContext.Request is { Method: "POST", HasFormContentType: false })
        {
            return call.HttpContext.Refuse("send a form", StatusCodes.Status415UnsupportedMediaType);
        }
    }

    internal static IResult Nothing(HttpContext http, string id) =>
        http.Refuse($"there is no run '{id}' with this page", StatusCodes.Status404NotFound);

    /// <summary>A page for people, the bare sentence for scripts and frames.</summary>
    private static IResult Refuse(this HttpContext http, string problem, int status)
    {
        var headers = http.Request.Headers;
        http.Response.StatusCode = status;
        return headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal)
            && headers["Sec-Fetch-Dest"] != "iframe"
            ? http.Page(RunPages.Refused(problem)) : Results.Text(problem, "text/plain; charset=utf-8");
    }

    /// <summary>One event per change of any run.</summary>
    private static async IAsyncEnumerable<SseItem<string>> ChangesAsync(
        RunCache board, HttpContext http, long after, CancellationToken stopping,
        [EnumeratorCancellation] CancellationToken aborted)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping, aborted);
        var caller = http.Caller();
        var token = http.TokenIdOf()!;
        var access = http.RequestServices.GetService<Access>();
        while (!ended.IsCancellationRequested && access?.StillLetsIn(caller, token) != false)
        {
            if ((await board.NowAsync(caller, ended.Token)).Revision is var now && now != after)
            {
                after = now;
                yield return new SseItem<string>("", "changed");
            }

            await Task.Delay(board.Pace, ended.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
