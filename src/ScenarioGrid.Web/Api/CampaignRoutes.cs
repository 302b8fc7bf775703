using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>Campaigns: handing in, looking, ending.</summary>
public static class CampaignRoutes
{
    public const string Path = "/api/v1/campaigns";

    private const string Yaml = "application/yaml";
    private const int ReasonLengthMax = 500;

    private static readonly UTF8Encoding s_strict = new(false, throwOnInvalidBytes: true);

    public static void MapCampaigns(this IEndpointRouteBuilder app)
    {
        var seen = app.MapGroup(Path).RequireAuthorization(Callers.Viewer).WithTags("campaigns");
        seen.MapGet("", ListAsync).Produces<CampaignListDocument>().Refuses().WithName("listCampaigns")
            .WithSummary("The campaigns that the caller may see, newest first.");
        seen.MapGet("{id}", StatusAsync).Produces<CampaignDocument>().Refuses(404, 410).WithName("showCampaign")
            .WithSummary("How far a campaign is.");
        seen.MapGet("{id}/campaign.yaml", TextAsync).Produces<string>(200, Yaml).Refuses(404).WithName("campaignText")
            .WithSummary("The text that was submitted.");
        seen.MapGet("{id}/submission", SubmissionAsync).Produces<SubmissionDocument>().Refuses(404)
            .WithName("campaignSubmission").WithSummary("All that was submitted: text, block size, priority.");
        seen.MapGet("{id}/log", LogAsync).Produces<LogDocument>().Refuses(404).WithName("campaignLog")
            .WithSummary("What happened to a campaign, from a position on.");

        var changed = app.MapGroup(Path).RequireAuthorization(Callers.Submitter).WithTags("campaigns");
        changed.MapPost("", SubmitAsync).Produces<SubmitDocument>(202).Refuses(400, 409, 413, 429).WithName(
            "submitCampaign")
            .WithSummary("Accepts a campaign: its text is the body. Answered only after it is stored.")
            .RequireRateLimiting(RequestLimits.Submit).TakesYaml("campaign");
        changed.MapPost("{id}/cancel", CancelAsync).Produces<CampaignDocument>().Refuses(404).WithName("cancelCampaign")
            .WithSummary("Ends a running campaign; finished cells stay readable.");
        changed.MapPost("{id}/retry", RetryAsync).Produces<CampaignDocument>().Refuses(404, 409).WithName(
            "retryCampaign")
            .WithSummary("Runs the failed cells of an ended campaign again.");
        changed.MapDelete("{id}", RemoveAsync).Produces(204).Refuses(404, 409).WithName("removeCampaign")
            .WithSummary("Forgets an ended campaign and its results.");
    }

    private static async Task<IResult> ListAsync(HttpContext http, ICampaignService front)
    {
        var all = await front.ListAsync(http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(new CampaignListDocument([.. all.Select(CampaignDocument.Of)]));
    }

    private static async Task<IResult> StatusAsync(string id, HttpContext http, ICampaignService front) =>
        Results.Ok(CampaignDocument.Of(await front.GetStatusAsync(id, http.Caller()).WaitAsync(http.RequestAborted)));

    private static async Task<IResult> TextAsync(string id, HttpContext http, ICampaignService front)
    {
        var submission = await front.GetSubmissionAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Text(submission.Text, Yaml, Encoding.UTF8);
    }

    private static async Task<IResult> SubmissionAsync(string id, HttpContext http, ICampaignService front) =>
        Results.Ok(
        SubmissionDocument.Of(await front.GetSubmissionAsync(id, http.Caller()).WaitAsync(http.RequestAborted)));

    private static async Task<IResult> LogAsync(string id, HttpContext http, ICampaignService front, long from = 0)
    {
        var page = await front.GetLogAsync(id, Math.Max(0, from), http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(LogDocument.Of(page));
    }

    private static async Task<IResult> SubmitAsync(
        HttpContext http, ICampaignService front, AuditLog audit, int blockPaths = ScenarioPlan.DefaultBlockPaths,
        string priority = "normal", string? id = null, bool spread = false)
    {
        var body = await BodyAsync(http);
        var submission = new CampaignSubmission(Decode(body), blockPaths, spread, PriorityOf(priority), id);
        var submitted = front.SubmitAsync(submission, http.Caller());
        await audit.SubmittedAsync(http, body, submitted);
        var answer = await submitted;
        return Results.Accepted(
            $"{Path}/{answer.Campaign}", new SubmitDocument(answer.Campaign, answer.IsNew, answer.Cells));
    }

    private static async Task<IResult> CancelAsync(
        string id, HttpContext http, ICampaignService front, AuditLog audit, string reason = "")
    {
        ValidateReason(reason);
        var status = front.CancelAsync(id, reason, http.Caller());
        await audit.ChangedAsync(http, "cancel", id, status);
        return Results.Ok(CampaignDocument.Of(await status));
    }

    private static async Task<IResult> RetryAsync(string id, HttpContext http, ICampaignService front, AuditLog audit)
    {
        var status = front.RetryAsync(id, http.Caller());
        await audit.ChangedAsync(http, "retry", id, status);
        return Results.Ok(CampaignDocument.Of(await status));
    }

    private static async Task<IResult> RemoveAsync(string id, HttpContext http, ICampaignService front, AuditLog audit)
    {
        await audit.ChangedAsync(http, "remove", id, front.RemoveAsync(id, http.Caller()));
        return Results.NoContent();
    }

    /// <summary>Rejects a reason for a cancellation that is too long to store.</summary>
    internal static void ValidateReason(string reason)
    {
        if (reason.Length > ReasonLengthMax)
        {
            throw new GridException(
                GridErrorCode.Invalid, $"reason has {reason.Length} characters; at most {ReasonLengthMax}");
        }
    }

    /// <summary>The bytes of a request's body.</summary>
    internal static async Task<byte[]> BodyAsync(HttpContext http)
    {
        using var buffer = new MemoryStream();
        await http.Request.Body.CopyToAsync(buffer, http.RequestAborted);
        return buffer.ToArray();
    }

    /// <summary>The text of a body.</summary>
    internal static string Decode(byte[] body)
    {
        try
        {
            return s_strict.GetString(body);
        }
        catch (DecoderFallbackException)
        {
            throw new GridException(GridErrorCode.Invalid, "the body must be UTF-8 text");
        }
    }

    private static Priority PriorityOf(string text) => text switch
    {
        "low" => Priority.Low,
        "normal" => Priority.Normal,
        "high" => Priority.High,
        _ => throw new GridException(GridErrorCode.Invalid, $"priority '{text}' must be low, normal or high"),
    };
}
