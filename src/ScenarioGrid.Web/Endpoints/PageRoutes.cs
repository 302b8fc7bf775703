using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>
/// The routes of the web pages: the list of runs, the page and report of each run, and change events.
/// </summary>
internal static class PageRoutes
{
    /// <summary>
    /// The content security policy of a report. A stored page may come from another person, so it runs in a sandbox
    /// without an origin, and so without the viewer's session. It can send no request, and only the run page frames it.
    /// </summary>
    private const string ReportPolicy = "sandbox allow-scripts allow-downloads allow-modals; default-src 'none'; "
        + "script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; "
        + "frame-ancestors 'self'";

    /// <summary>With more results, reading them would delay the page. Its report then has the same figures.</summary>
    private const int MaxPreliminaryCells = 10_000;

    /// <summary>Maps all pages.</summary>
    /// <param name="app">The route builder.</param>
    /// <param name="cache">The runs to display.</param>
    public static void MapPages(this IEndpointRouteBuilder app, RunCache cache)
    {
        app = app.MapGroup("").WithMetadata(cache).AddEndpointFilter(HandleErrorsAsync);
        foreach (var file in PageFiles.All.Values)
        {
            app.MapGet($"/{file.Name}", (HttpContext http) =>
            {
                http.Response.Headers.CacheControl = "private, max-age=31536000, immutable";
                return Results.Text(file.Text, file.MediaType);
            }).AllowAnonymous();
        }

        app.MapGet("/", async (HttpContext http, string? text, string? state) =>
        {
            var runs = await cache.GetRunsAsync(http.Caller(), http.RequestAborted);
            var view = new RunListView(
                [.. runs.All.Select(run => run.Summary)], text ?? "", state ?? "", runs.Revision, cache.NowUtc)
            {
                StartCommand = cache.Source.IsCluster ? "submit" : "run",
            };
            string Render() => http.RenderPage<RunListPage, RunListView>(view);
            return http.Html(cache.GetOrRenderPage(GetPageKey(http), runs.Revision, Render));
        });
        app.MapEditor(cache);
        app.MapWhatIf(cache);
        app.MapClusterPage(cache);
        app.MapMonitorPages(cache);
        app.MapRun(cache, "", (http, run, revision) => ShowRunAsync(cache, http, run, revision));
        app.MapPost("/runs/{id}/cancel", async (HttpContext http, string id) =>
        {
            http.RequireSubmitter();
            var cancellation = cache.Source.CancelAsync(id, http.Caller());
            var audit = http.RequestServices.GetService<AuditLog>();
            await (audit?.LogChangeAsync(http, "cancel", id, cancellation) ?? cancellation);
            return PageResults.Redirect(PageUrls.ForRun(id));
        });
        app.MapRun(cache, "/report", (http, run, _) => ShowReportAsync(cache, http, run));
        app.MapReplay(cache);
        app.MapCompare(cache);
        app.MapGet("/events", IResult (HttpContext http, IHostApplicationLifetime lifetime, long after) =>
        {
            if (cache.Streams.Open(http.GetTokenId()!) is not { } stream)
            {
                return http.Reject("this token has too many open pages", StatusCodes.Status429TooManyRequests);
            }

            http.Response.RegisterForDispose(stream);
            return TypedResults.ServerSentEvents(
                WatchChangesAsync(cache, http, after, lifetime.ApplicationStopping, http.RequestAborted));
        }).DisableRequestTimeout();
    }

    /// <summary>Answers a browser that opens an unknown path with a page. It follows the routing.</summary>
    /// <param name="app">The server.</param>
    /// <param name="metadata">The metadata of the server's pages.</param>
    public static void UseNotFoundPage(this IApplicationBuilder app, params object[] metadata)
    {
        static Task RespondAsync(HttpContext http) =>
            http.Reject("There is no page at this address.", StatusCodes.Status404NotFound).ExecuteAsync(http);

        var notFound = new Endpoint(RespondAsync, new EndpointMetadataCollection(metadata), "unknown page");
        app.Use((http, next) =>
        {
            if (http.GetEndpoint() is null && IsNavigation(http) && !http.Request.Path.StartsWithSegments("/api"))
            {
                http.SetEndpoint(notFound);
            }

            return next(http);
        });
    }

    /// <summary>Maps a route below the URL of a run.</summary>
    /// <param name="app">The route builder.</param>
    /// <param name="cache">The runs.</param>
    /// <param name="path">The route pattern, relative to the run.</param>
    /// <param name="respond">
    /// Creates the response from the run and the change counter of the run list (<see cref="RunList.Revision"/>).
    /// </param>
    public static void MapRun(
        this IEndpointRouteBuilder app, RunCache cache, string path,
        Func<HttpContext, RunSnapshot, long, Task<IResult>> respond) =>
        app.MapGet($"/runs/{{id}}{path}", async (HttpContext http, string id) =>
        {
            // The revision must not be newer than the run, or the page would miss the change between them.
            var runs = await cache.GetRunsAsync(http.Caller(), http.RequestAborted);
            return await cache.FindAsync(http, id) is { } run
                ? await respond(http, run, runs.Revision)
                : RunNotFound(http, id);
        });

    /// <summary>Returns the run with the given id, or null if the caller cannot see one.</summary>
    public static async Task<RunSnapshot?> FindAsync(this RunCache cache, HttpContext http, string id) =>
        await cache.FindAsync(id, http.Caller(), http.RequestAborted);

    /// <summary>Rejects callers with read-only access.</summary>
    /// <exception cref="GridException">The caller is not a submitter or operator.</exception>
    public static void RequireSubmitter(this HttpContext http)
    {
        if (http.Caller().Role < Role.Submitter)
        {
            http.RequestServices.GetService<AuditLog>()?.LogDenial(http, "the role does not permit it");
            throw new GridException(
                GridErrorCode.Forbidden, $"a {http.Caller().Role.ToString().ToLowerInvariant()} has read-only access");
        }
    }

    /// <summary>Returns the cache key of a page, which consists of the caller and the URL.</summary>
    private static string GetPageKey(HttpContext http) =>
        $"{http.Caller()} {http.Request.PathBase}{http.Request.Path}{http.Request.QueryString}";

    private static async Task<IResult> ShowReportAsync(RunCache cache, HttpContext http, RunSnapshot run)
    {
        if (!run.Summary.HasReport)
        {
            return RunNotFound(http, run.Summary.Id);
        }

        // Outside the run page, nothing would stop the report from leaving for another site with its own address.
        if (http.Request.Headers["Sec-Fetch-Dest"] == "document")
        {
            return PageResults.Redirect(PageUrls.ForRun(run.Summary.Id));
        }

        var report = await cache.GetReportAsync(run, http.Caller(), http.RequestAborted);
        http.Response.Headers.ContentSecurityPolicy = ReportPolicy;
        return Results.Bytes(report, "text/html; charset=utf-8");
    }

    /// <summary>Returns the messages about damaged files of a completed run. Its report shows what is intact.</summary>
    private static async Task<IReadOnlyList<string>> CheckReportAsync(RunRecord record)
    {
        var warnings = new List<string>();
        record.Warn = warnings.Add;
        await record.ReadAsync(RunLayout.Page);
        return warnings;
    }

    private static async Task<IResult> ShowRunAsync(RunCache cache, HttpContext http, RunSnapshot run, long revision)
    {
        var status = new RunStatusView(run.Summary, cache.NowUtc);
        var preliminary =
            status is { IsRunning: true, HasReport: true, Done: <= MaxPreliminaryCells, OtherVersion: null }
            ? await cache.GetOrComputeAsync(
                run, RunCache.Interim, http.Caller(), InterimFigures.Describe, http.RequestAborted)
            : [];
        var warnings = run.Summary.State == "completed"
            ? await cache.GetOrReadAsync(run, "damage", http.Caller(), CheckReportAsync, http.RequestAborted)
            : [];
        var canCancel = http.Caller().Role >= Role.Submitter && cache.Source.CanCancel(run.Summary.Id);
        return http.Page<RunPage, RunView>(new RunView(status, cache.GetDisplayedVersion(run), revision, canCancel)
        {
            Preliminary = preliminary,
            Warnings = warnings,
        });
    }

    /// <summary>An endpoint filter that turns expected exceptions into error pages.</summary>
    internal static async ValueTask<object?> HandleErrorsAsync(
        EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        try
        {
            return await next(call);
        }
        catch (GridException e) when (e.Code != GridErrorCode.Internal)
        {
            return call.HttpContext.Reject(e.Message, HttpProblem.GetStatus(e.Code));
        }
        catch (Exception e) when (e is RunFolderException or IOException or UnauthorizedAccessException
            && !call.HttpContext.RequestAborted.IsCancellationRequested)
        {
            return call.HttpContext.Reject(e.Message, StatusCodes.Status409Conflict);
        }
        catch (InvalidDataException) when (call.HttpContext.Request.HasFormContentType)
        {
            return call.HttpContext.Reject("the form cannot be read", StatusCodes.Status400BadRequest);
        }
        catch (InvalidOperationException) when (
            call.HttpContext.Request is { Method: "POST", HasFormContentType: false })
        {
            return call.HttpContext.Reject("send a form", StatusCodes.Status415UnsupportedMediaType);
        }
    }

    internal static IResult RunNotFound(HttpContext http, string id) =>
        http.Reject($"there is no run '{id}' with this page", StatusCodes.Status404NotFound);

    /// <summary>Returns an error page for browser navigation, and plain text for scripts and frames.</summary>
    internal static IResult Reject(this HttpContext http, string problem, int status)
    {
        http.Response.StatusCode = status;
        return IsNavigation(http)
            ? http.Error(new ErrorView(new PageFrame("This page cannot be shown", "", "error"), problem))
            : Results.Text(problem, "text/plain; charset=utf-8");
    }

    private static bool IsNavigation(HttpContext http) =>
        http.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal)
        && http.Request.Headers["Sec-Fetch-Dest"] != "iframe";

    /// <summary>Yields an event whenever the caller's runs have changed.</summary>
    private static async IAsyncEnumerable<SseItem<string>> WatchChangesAsync(
        RunCache cache, HttpContext http, long knownRevision, CancellationToken stopping,
        [EnumeratorCancellation] CancellationToken aborted)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping, aborted);
        var caller = http.Caller();
        while (!ended.IsCancellationRequested && await http.IsStillAdmittedAsync())
        {
            var revision = (await cache.GetRunsAsync(caller, ended.Token)).Revision;
            if (revision != knownRevision)
            {
                knownRevision = revision;
                yield return new SseItem<string>("", "changed");
            }

            await Task.Delay(cache.EventInterval, ended.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
