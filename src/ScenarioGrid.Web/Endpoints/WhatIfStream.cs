using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Web.Api;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The route that streams the estimates of a <see cref="WhatIf"/> as server-sent events.</summary>
/// <remarks>
/// Each <c>row</c> event has one figure of one case. The last event is <c>end</c>, or <c>problem</c> after an error. An
/// error before the first row is an ordinary error response. Closing the connection stops the simulation.
/// </remarks>
internal static class WhatIfStream
{
    public const string Path = "/api/v1/what-if";

    /// <summary>Maps the route. The caller adds the authorisation of its server.</summary>
    public static RouteHandlerBuilder MapWhatIfStream(this IEndpointRouteBuilder app, RunCache cache) =>
        app.MapPost(Path, (HttpContext http, CancellationToken _) =>
            RespondAsync(cache, http, stop => StreamAsync(cache, http, stop))).RunInQueue();

    /// <summary>Adds the authorisation, the timeout and the description that the route has on a silo.</summary>
    public static void ConfigureForSilo(this RouteHandlerBuilder route)
    {
        route.DisableRequestTimeout();
        route.RequireAuthorization(Callers.Submitter).Produces<WhatIfRowDocument>(200, "text/event-stream")
            .ProducesErrors(400, 409, 413).WithTags("campaigns").WithName("whatIf")
            .WithSummary("Streams the estimates of some cases of a campaign. It gives no verdict and stores no run.")
            .AcceptsJson<WhatIfRequest>();
    }

    /// <summary>Writes a stream that counts against the token's limit, and reports its errors.</summary>
    public static async Task RespondAsync(RunCache cache, HttpContext http, Func<CancellationToken, Task> write)
    {
        var stopping = http.RequestServices.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, stopping);
        try
        {
            var streams = http.RequestServices.GetService<StreamLimit>() ?? cache.Streams;
            using var reservation = streams.Open(http.GetTokenId()!)
                ?? throw new GridException(GridErrorCode.RateLimited, "this token has too many open event streams");
            await write(ended.Token);
        }
        catch (Exception e) when (e is GridException or CampaignException)
        {
            await WriteProblemAsync(http, e as GridException ?? new(GridErrorCode.Invalid, e.Message));
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The missing last event shows a client that is still connected that the answer is incomplete.
            http.Abort();
        }
        catch (WorkCancelledException)
        {
            await WriteProblemAsync(http, new GridException(GridErrorCode.Timeout, BindingTimeout.Detail));
        }
    }

    /// <summary>Records a what-if in the audit log, and yields its rows while the caller is admitted.</summary>
    public static async IAsyncEnumerable<WhatIfRow> RunAsync(
        RunCache cache, HttpContext http, WhatIf whatIf, [EnumeratorCancellation] CancellationToken stop)
    {
        var audit = http.RequestServices.GetService<AuditLog>();
        await (audit?.LogChangeAsync(http, "what-if", whatIf.Campaign.Name, Task.CompletedTask) ?? Task.CompletedTask);

        await foreach (var row in whatIf.RunAsync(cache.Source.CreateSimulator(http.Caller()), stop))
        {
            yield return await http.IsStillAdmittedAsync()
                ? row
                : throw new GridException(GridErrorCode.Unauthenticated, "the token or the session has ended");
        }
    }

    /// <summary>Writes an event whose data is a document in JSON.</summary>
    public static async Task WriteEventAsync(HttpContext http, string name, object document)
    {
        if (!http.Response.HasStarted)
        {
            http.Response.ContentType = "text/event-stream";
        }

        var data = JsonSerializer.Serialize(document, ApiDocuments.Options);
        await http.Response.WriteAsync($"event: {name}\ndata: {data}\n\n", http.RequestAborted);
    }

    private static async Task StreamAsync(RunCache cache, HttpContext http, CancellationToken stop)
    {
        var request = await JsonBody.ReadAsync<WhatIfRequest>(http);
        var whatIf = await CreateAsync(cache, http, request);
        await foreach (var row in RunAsync(cache, http, whatIf, stop))
        {
            await WriteEventAsync(http, "row", WhatIfRowDocument.From(request, row));
        }

        await WriteEventAsync(http, "end", new { cases = request.Cases.Length });
    }

    private static async Task<WhatIf> CreateAsync(RunCache cache, HttpContext http, WhatIfRequest request)
    {
        if (Array.Exists(request.Cases, settings => settings is null))
        {
            throw new GridException(GridErrorCode.Invalid, "'cases' must contain only objects, not null");
        }

        JsonBody.RejectNull(request.Cases.SelectMany(settings => settings.Values), "cases");
        JsonBody.RejectNull(request.Measures, "measures");
        var problems = new DiagnosticBag();
        var campaign = await EditorRoutes.BindAsync(cache, http, Encoding.UTF8.GetBytes(request.Campaign), problems)
            ?? throw new CampaignException(problems);
        return WhatIf.Create(campaign, new WhatIfQuestion(request.Cases)
        {
            Measures = request.Measures,
            Paths = request.Paths,
            Seed = request.Seed,
        });
    }

    private static Task WriteProblemAsync(HttpContext http, GridException exception)
    {
        var problem = HttpProblem.FromException(exception);
        return http.Response.HasStarted
            ? WriteEventAsync(http, "problem", problem)
            : HttpProblem.WriteAsync(http, problem);
    }
}
