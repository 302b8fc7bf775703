using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes for submitting, polling, listing and cancelling model checks.</summary>
internal static class CheckRoutes
{
    public const string Path = "/api/v1/checks";

    public static void MapChecks(this IEndpointRouteBuilder app)
    {
        var reading = app.MapGroup(Path).RequireAuthorization(Callers.Viewer).WithTags("checks");
        reading.MapGet("", ListAsync).Produces<CheckListDocument>().ProducesErrors().WithName("listChecks")
            .WithSummary("Lists the running and recently ended model checks that the caller may see.");
        reading.MapGet("{id}", PollAsync).Produces<CheckDocument>().ProducesErrors(404).WithName("showCheck")
            .WithSummary("Returns the progress or result of a model check. A check that is not polled for five "
                + "minutes is cancelled.");

        var changing = app.MapGroup(Path).RequireAuthorization(Callers.Submitter).WithTags("checks");
        changing.MapPost("", SubmitAsync).Produces<CheckDocument>(202).ProducesErrors(400, 413, 429).WithName(
            "submitCheck")
            .WithSummary("Starts a model check. The body is the model; set=name=number overrides a constant.")
            .RequireRateLimiting(RequestLimits.Submit).AcceptsYaml("model");
        changing.MapPost("{id}/cancel", CancelAsync).Produces<CheckDocument>().ProducesErrors(404).WithName(
            "cancelCheck")
            .WithSummary("Cancels a running model check.");
    }

    private static async Task<IResult> ListAsync(HttpContext http, ICampaignService service) =>
        Results.Ok(new CheckListDocument(await service.ListChecksAsync(http.Caller()).WaitAsync(http.RequestAborted)));

    private static async Task<IResult> PollAsync(string id, HttpContext http, ICampaignService service) =>
        Results.Ok(new CheckDocument(await service.PollCheckAsync(id, http.Caller()).WaitAsync(http.RequestAborted)));

    /// <summary>
    /// Starts a model check. The query parameter <c>set</c> overrides constants of the model, as in <c>n=7</c>, and
    /// <c>states</c> is the maximum number of states to visit.
    /// </summary>
    private static async Task<IResult> SubmitAsync(
        HttpContext http, ICampaignService service, AuditLog audit, [FromQuery] string[] set,
        long states = long.MaxValue)
    {
        var body = await CampaignRoutes.ReadBodyAsync(http);
        var submitted = service.SubmitCheckAsync(
            new CheckRequest(CampaignRoutes.Decode(body), set, states), http.Caller());
        await audit.LogCheckSubmissionAsync(http, body, submitted);
        var job = await submitted;
        return Results.Accepted($"{Path}/{job.Id}", new CheckDocument(job));
    }

    private static async Task<IResult> CancelAsync(
        string id, HttpContext http, ICampaignService service, AuditLog audit, string reason = "")
    {
        CampaignRoutes.ValidateReason(reason);
        var cancelled = service.CancelCheckAsync(id, reason, http.Caller());
        await audit.LogCheckCancellationAsync(http, id, cancelled);
        return Results.Ok(new CheckDocument(await cancelled));
    }
}
