using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes for adding, inspecting, pausing, resuming and removing monitors.</summary>
internal static class MonitorRoutes
{
    public const string Path = "/api/v1/monitors";

    private const int DefaultEntries = 100;

    /// <summary>A bound that keeps a duration representable. The service applies its own, narrower ranges.</summary>
    private const double MaxSeconds = 1e9;

    public static void MapMonitors(this IEndpointRouteBuilder app)
    {
        var reading = app.MapGroup(Path).RequireAuthorization(Callers.Viewer).WithTags("monitors");
        reading.MapGet("", ListAsync).ProducesErrors().WithName("listMonitors")
            .WithSummary("Lists the monitors that the caller may see.");
        reading.MapGet("{id}", GetStatusAsync).ProducesErrors(404).WithName("showMonitor")
            .WithSummary("Returns the state of a monitor and its latest results.");
        reading.MapGet("{id}/history", GetHistoryAsync).ProducesErrors(400, 404).WithName("monitorHistory")
            .WithSummary("Returns a page of the history of a monitor, newest entry first.");

        var changing = app.MapGroup(Path).RequireAuthorization(Callers.Submitter).WithTags("monitors");
        changing.MapPut("{id}", AddAsync).ProducesErrors(400, 404, 409, 413).WithName("addMonitor")
            .WithSummary("Adds or updates a monitor for the campaign file in the body. Each webhook is a name that the "
                + "operator configured, not a URL.")
            .RunInQueue().RequireRateLimiting(RequestLimits.Submit).AcceptsYaml();
        changing.MapPost("{id}/pause", PauseAsync).ProducesErrors(404).WithName("pauseMonitor")
            .WithSummary("Pauses a monitor and cancels its runs.");
        changing.MapPost("{id}/resume", ResumeAsync).ProducesErrors(404).WithName("resumeMonitor")
            .WithSummary("Resumes a paused monitor.")
            .RequireRateLimiting(RequestLimits.Submit);
        changing.MapPost("{id}/confirm", ConfirmAsync).ProducesErrors(400, 404, 409).WithName("confirmMonitor")
            .WithSummary("Confirms the doubtful data of the latest evaluation, which is named by its number in the "
                + "history.")
            .RequireRateLimiting(RequestLimits.Submit);
        changing.MapDelete("{id}", RemoveAsync).Produces(204).ProducesErrors(404).WithName("removeMonitor")
            .WithSummary("Deletes a monitor with its history and its undelivered alerts.");
    }

    private static Task<MonitorStatus[]> ListAsync(HttpContext http, [FromServices] IMonitorService service) =>
        service.ListAsync(http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<MonitorStatus> GetStatusAsync(
        string id, HttpContext http, [FromServices] IMonitorService service) =>
        service.GetStatusAsync(id, http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<MonitorHistoryPage> GetHistoryAsync(
        string id, HttpContext http, [FromServices] IMonitorService service, long? before,
        int count = DefaultEntries) =>
        service.GetHistoryAsync(id, before, count, http.Caller()).WaitAsync(http.RequestAborted);

    private static async Task<MonitorStatus> AddAsync(
        string id, HttpContext http, [FromServices] IMonitorService service, AuditLog audit,
        double? intervalSeconds, double? maxDataAgeSeconds, [FromQuery] string[] webhook)
    {
        var body = await CampaignRoutes.ReadBodyAsync(http);
        var definition = new MonitorDefinition(id, CampaignRoutes.Decode(body))
        {
            Interval = ToDuration(intervalSeconds, nameof(intervalSeconds)),
            MaxDataAge = ToDuration(maxDataAgeSeconds, nameof(maxDataAgeSeconds))
                ?? MonitorDefinition.DefaultMaxDataAge,
            Webhooks = webhook,
        };
        var status = service.AddAsync(definition, http.Caller(), http.RequestAborted);
        await audit.LogMonitorAdditionAsync(http, definition, body, status);
        return await status;
    }

    private static async Task<MonitorStatus> PauseAsync(
        string id, HttpContext http, [FromServices] IMonitorService service, AuditLog audit)
    {
        var status = service.PauseAsync(id, http.Caller());
        await audit.LogMonitorChangeAsync(http, "pause", id, status);
        return await status;
    }

    private static async Task<MonitorStatus> ResumeAsync(
        string id, HttpContext http, [FromServices] IMonitorService service, AuditLog audit)
    {
        var status = service.ResumeAsync(id, http.Caller());
        await audit.LogMonitorChangeAsync(http, "resume", id, status);
        return await status;
    }

    private static async Task<MonitorStatus> ConfirmAsync(
        string id, long evaluation, HttpContext http, [FromServices] IMonitorService service, AuditLog audit)
    {
        var status = service.ConfirmAsync(id, evaluation, http.Caller());
        await audit.LogMonitorChangeAsync(http, "confirm", id, status);
        return await status;
    }

    private static async Task<IResult> RemoveAsync(
        string id, HttpContext http, [FromServices] IMonitorService service, AuditLog audit)
    {
        await audit.LogMonitorChangeAsync(http, "remove", id, service.RemoveAsync(id, http.Caller()));
        return Results.NoContent();
    }

    private static TimeSpan? ToDuration(double? seconds, string name) => seconds switch
    {
        null => null,
        > 0 and <= MaxSeconds => TimeSpan.FromSeconds(seconds.Value),
        _ => throw new GridException(GridErrorCode.Invalid, $"{name} must be above 0 and at most {MaxSeconds:0}"),
    };
}
