using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes for submitting, inspecting, cancelling, retrying and removing campaigns.</summary>
internal static class CampaignRoutes
{
    public const string Path = "/api/v1/campaigns";

    private const string Yaml = "application/yaml";
    private const int MaxReasonLength = 500;

    private static readonly UTF8Encoding StrictUtf8 = new(false, throwOnInvalidBytes: true);

    public static void MapCampaigns(this IEndpointRouteBuilder app)
    {
        var reading = app.MapGroup(Path).RequireAuthorization(Callers.Viewer).WithTags("campaigns");
        reading.MapGet("", ListAsync).Produces<CampaignListDocument>().ProducesErrors().WithName("listCampaigns")
            .WithSummary("Lists the campaigns that the caller may see, newest first.");
        reading.MapGet("{id}", GetStatusAsync).Produces<CampaignDocument>().ProducesErrors(404, 410).WithName(
            "showCampaign")
            .WithSummary("Returns the state and progress of a campaign.");
        reading.MapGet("{id}/campaign.yaml", GetTextAsync).Produces<string>(200, Yaml).ProducesErrors(404)
            .WithName("campaignText").WithSummary("Returns the campaign file as it was submitted.");
        reading.MapGet("{id}/submission", GetSubmissionAsync).Produces<SubmissionDocument>().ProducesErrors(404)
            .WithName("campaignSubmission").WithSummary("Returns the campaign file with its submission options.");
        reading.MapGet("{id}/log", GetLogAsync).Produces<LogDocument>().ProducesErrors(404).WithName("campaignLog")
            .WithSummary("Returns a page of a campaign's log, starting at a position.");

        var changing = app.MapGroup(Path).RequireAuthorization(Callers.Submitter).WithTags("campaigns");
        changing.MapPost("", SubmitAsync).Produces<SubmitDocument>(202).ProducesErrors(400, 409, 413, 429)
            .WithName("submitCampaign")
            .WithSummary("Submits the campaign file in the body. The response is sent once the campaign is stored.")
            .RunInQueue().RequireRateLimiting(RequestLimits.Submit).AcceptsYaml();
        changing.MapPost("{id}/cancel", CancelAsync).Produces<CampaignDocument>().ProducesErrors(404)
            .WithName("cancelCampaign").WithSummary("Cancels a running campaign. Its results stay readable.");
        changing.MapPost("{id}/retry", RetryAsync).Produces<CampaignDocument>().ProducesErrors(404, 409)
            .WithName("retryCampaign").WithSummary("Recomputes the failed configurations of a completed campaign.");
        changing.MapDelete("{id}", RemoveAsync).Produces(204).ProducesErrors(404, 409).WithName("removeCampaign")
            .WithSummary("Deletes a campaign that has ended, together with its results.");
    }

    private static async Task<IResult> ListAsync(HttpContext http, ICampaignService service)
    {
        var all = await service.ListAsync(http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(new CampaignListDocument([.. all.Select(CampaignDocument.From)]));
    }

    private static async Task<IResult> GetStatusAsync(string id, HttpContext http, ICampaignService service)
    {
        var status = await service.GetStatusAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(CampaignDocument.From(status));
    }

    private static async Task<IResult> GetTextAsync(string id, HttpContext http, ICampaignService service)
    {
        var submission = await service.GetSubmissionAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Text(submission.Text, Yaml, Encoding.UTF8);
    }

    private static async Task<IResult> GetSubmissionAsync(string id, HttpContext http, ICampaignService service)
    {
        var submission = await service.GetSubmissionAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(SubmissionDocument.From(submission));
    }

    private static async Task<IResult> GetLogAsync(string id, HttpContext http, ICampaignService service, long from = 0)
    {
        var page = await service.GetLogAsync(id, Math.Max(0, from), http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(LogDocument.From(page));
    }

    private static async Task<IResult> SubmitAsync(
        HttpContext http, ICampaignService service, AuditLog audit, int blockPaths = ScenarioPlan.DefaultBlockPaths,
        string priority = "normal", string? id = null, bool partitioned = false, string? followUp = null,
        bool map = false)
    {
        var body = await ReadBodyAsync(http);
        var submission = new CampaignSubmission(Decode(body), blockPaths, partitioned, ParsePriority(priority), id)
        {
            FollowUp = followUp,
            WantsMap = map,
        };
        submission = await ResolveAsync(http, service, submission);
        var submitted = service.SubmitAsync(submission, http.Caller(), http.RequestAborted);
        await audit.LogSubmissionAsync(http, body, submitted);
        var response = await submitted;
        return Results.Accepted(
            $"{Path}/{response.Campaign}", new SubmitDocument(response.Campaign, response.IsNew, response.Cells));
    }

    /// <summary>Pins the campaign to the snapshots of the registered instances that it refers to.</summary>
    private static async Task<CampaignSubmission> ResolveAsync(
        HttpContext http, ICampaignService service, CampaignSubmission submission)
    {
        if (http.RequestServices.GetService<IRegistryService>() is not { } registry)
        {
            return submission;
        }

        var catalog = http.RequestServices.GetRequiredService<ComponentCatalog>();
        return await CampaignResolver.ResolveAsync(submission, registry, service, catalog, http.Caller())
            .WaitAsync(http.RequestAborted);
    }

    private static async Task<IResult> CancelAsync(
        string id, HttpContext http, ICampaignService service, AuditLog audit, string reason = "")
    {
        ValidateReason(reason);
        var status = service.CancelAsync(id, reason, http.Caller());
        await audit.LogChangeAsync(http, "cancel", id, status);
        return Results.Ok(CampaignDocument.From(await status));
    }

    private static async Task<IResult> RetryAsync(string id, HttpContext http, ICampaignService service, AuditLog audit)
    {
        var status = service.RetryAsync(id, http.Caller());
        await audit.LogChangeAsync(http, "retry", id, status);
        return Results.Ok(CampaignDocument.From(await status));
    }

    private static async Task<IResult> RemoveAsync(
        string id, HttpContext http, ICampaignService service, AuditLog audit)
    {
        await audit.LogChangeAsync(http, "remove", id, service.RemoveAsync(id, http.Caller()));
        return Results.NoContent();
    }

    /// <summary>Rejects a reason for a cancellation that is too long to store.</summary>
    private static void ValidateReason(string reason)
    {
        if (reason.Length > MaxReasonLength)
        {
            throw new GridException(
                GridErrorCode.Invalid, $"the reason has {reason.Length} characters; the limit is {MaxReasonLength}");
        }
    }

    /// <summary>Reads the body of a request.</summary>
    internal static async Task<byte[]> ReadBodyAsync(HttpContext http)
    {
        using var buffer = new MemoryStream();
        await http.Request.Body.CopyToAsync(buffer, http.RequestAborted);
        return buffer.ToArray();
    }

    /// <summary>Decodes a request body as UTF-8, and rejects invalid bytes.</summary>
    internal static string Decode(byte[] body)
    {
        try
        {
            return StrictUtf8.GetString(body);
        }
        catch (DecoderFallbackException)
        {
            throw new GridException(GridErrorCode.Invalid, "the body must be UTF-8 text");
        }
    }

    private static Priority ParsePriority(string text) => text switch
    {
        "low" => Priority.Low,
        "normal" => Priority.Normal,
        "high" => Priority.High,
        _ => throw new GridException(GridErrorCode.Invalid, $"priority '{text}' must be low, normal or high"),
    };
}
