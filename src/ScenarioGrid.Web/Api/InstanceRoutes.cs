using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes for registered instances: their snapshots, tables, answers and refreshes.</summary>
internal static class InstanceRoutes
{
    public const string Path = "/api/v1/instances";

    public static void MapInstances(this IEndpointRouteBuilder app)
    {
        MapReading(app.MapGroup(Path).RequireAuthorization(Callers.Viewer).WithTags("instances"));
        MapChanging(app.MapGroup(Path).RequireAuthorization(Callers.Submitter).WithTags("instances"));
        app.MapGet("/api/v1/exposure/{id}", GetExposureAsync).RequireAuthorization(Callers.Viewer)
            .WithTags("instances").ProducesErrors(400, 404).WithName("systemExposure")
            .WithSummary("Returns the caller's instances that are exposed to an asset, or to the asset of a bridge.");
    }

    private static void MapReading(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).ProducesErrors().WithName("listInstances")
            .WithSummary("Lists the registered instances that the caller may see.");
        group.MapGet("{id}", GetStatusAsync).ProducesErrors(404).WithName("showInstance")
            .WithSummary("Returns the latest version of an instance and the state of its refreshes.");
        group.MapGet("{id}/snapshots", ListSnapshotsAsync).ProducesErrors(404).WithName("listSnapshots")
            .WithSummary("Lists up to 100 versions, newest first. The next page starts before the last of them.");
        group.MapGet("{id}/snapshot", GetSnapshotAsync).ProducesErrors(400, 404).WithName("showSnapshot")
            .WithSummary("Returns the snapshot with a version or at a time, and by default the latest.");
        group.MapGet("{id}/answers", GetAnswersAsync).ProducesErrors(404).WithName("instanceAnswers")
            .WithSummary("Returns the exposure of a protocol, the depth of a venue or the security of a bridge.");
        group.MapGet("{id}/split", GetSplitAsync).ProducesErrors(400, 404).WithName("routerSplit")
            .WithSummary("Returns how a router would split a sale of some dollars today, and at what cost.");
        group.MapGet("{id}/diff", DiffAsync).ProducesErrors(404).WithName("diffSnapshots")
            .WithSummary("Compares two versions, by default the latest with the one before it.");
        group.MapGet("{id}/tables/{hash}", DownloadAsync).ProducesErrors(400, 404, 409)
            .WithName("downloadInstanceTable").WithSummary("Returns the chunk at an offset of a snapshot's table.");
    }

    private static void MapChanging(RouteGroupBuilder group)
    {
        group.MapPut("{id}/tables/{hash}", UploadAsync).ProducesErrors(400, 413).WithName("uploadInstanceTable")
            .WithSummary("Stores the body as the 256 KiB chunk at an offset of a table, before its snapshot is pushed. "
                + "An empty body only asks for the next offset.");
        group.MapPost("{id}/snapshots", PushAsync).ProducesErrors(400, 409, 413).WithName("pushSnapshot")
            .WithSummary("Stores a snapshot, and registers the instance if it is new.")
            .RunInQueue().RequireRateLimiting(RequestLimits.Submit).AcceptsJson<SnapshotContent>();
        group.MapPut("{id}/schedule", SetScheduleAsync).ProducesErrors(400, 409, 413).WithName("setRefreshSchedule")
            .WithSummary("Sets the refresh schedule. The endpoint is a name that the operator configured, not a URL.")
            .RequireRateLimiting(RequestLimits.Submit).AcceptsJson<RefreshSchedule>();
        group.MapDelete("{id}/schedule", ClearScheduleAsync).ProducesErrors(404).WithName("clearRefreshSchedule")
            .WithSummary("Stops the scheduled refreshes. The snapshots are kept.");
        group.MapPost("{id}/refresh", RefreshAsync).Produces<InstanceStatus>(202).ProducesErrors(404, 409)
            .WithName("refreshInstance").WithSummary("Starts a refresh. It has ended when refresh.isPending is false.")
            .RequireRateLimiting(RequestLimits.Submit);
        group.MapDelete("{id}", RemoveAsync).Produces(204).ProducesErrors(404, 409).WithName("removeInstance")
            .WithSummary("Deletes an instance that no monitor uses, together with its snapshots.");
    }

    private static Task<InstanceStatus[]> ListAsync(HttpContext http, [FromServices] IRegistryService service) =>
        service.ListInstancesAsync(http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<InstanceStatus> GetStatusAsync(
        string id, HttpContext http, [FromServices] IRegistryService service) =>
        service.GetInstanceAsync(id, http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<SnapshotSummary[]> ListSnapshotsAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, int? before) =>
        service.ListSnapshotsAsync(id, before, http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<Snapshot> GetSnapshotAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, int? version, DateTimeOffset? at) =>
        service.GetSnapshotAsync(id, new SnapshotSelector(version, at), http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<RouterSplit> GetSplitAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, double? sale) =>
        service.GetSplitAsync(id, sale, http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<InstanceAnswers> GetAnswersAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, int? version) =>
        service.GetAnswersAsync(id, version, http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<SystemExposure> GetExposureAsync(
        string id, HttpContext http, [FromServices] IRegistryService service) =>
        service.GetExposureAsync(id, http.Caller()).WaitAsync(http.RequestAborted);

    private static Task<SnapshotDiff> DiffAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, int? from, int? to) =>
        service.DiffSnapshotsAsync(id, from, to, http.Caller()).WaitAsync(http.RequestAborted);

    private static async Task<TableChunkDocument> DownloadAsync(
        string id, string hash, HttpContext http, [FromServices] IRegistryService service, int offset = 0)
    {
        var read = service.ReadInstanceTableAsync(id, hash, offset, http.Caller());
        var chunk = await read.WaitAsync(http.RequestAborted);
        return new TableChunkDocument(chunk.Length, chunk.Bytes);
    }

    private static Task<TableUploadDocument> UploadAsync(
        string id, string hash, HttpContext http, [FromServices] IRegistryService service, AuditLog audit,
        int length = 0, int offset = 0) => TableRoutes.StoreChunkAsync(
            http, audit, new TableChunk(hash, length, offset, []),
            chunk => service.WriteInstanceTableAsync(id, chunk, http.Caller()));

    private static async Task<PushResponse> PushAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, AuditLog audit)
    {
        var content = await JsonBody.ReadAsync<SnapshotContent>(http);
        JsonBody.RejectNull(content.Warnings, "warnings");
        var pushed = service.PushSnapshotAsync(id, content, http.Caller(), http.RequestAborted);
        await audit.LogPushAsync(http, id, pushed);
        return await pushed;
    }

    private static async Task<InstanceStatus> SetScheduleAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, AuditLog audit)
    {
        var schedule = await JsonBody.ReadAsync<RefreshSchedule>(http);
        JsonBody.RejectNull(schedule.Options?.Values, "options");
        var status = service.SetRefreshAsync(id, schedule, http.Caller());
        await audit.LogScheduleAsync(http, id, schedule, status);
        return await status;
    }

    private static async Task<InstanceStatus> ClearScheduleAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, AuditLog audit)
    {
        var status = service.SetRefreshAsync(id, null, http.Caller());
        await audit.LogInstanceChangeAsync(http, "unschedule", id, status);
        return await status;
    }

    private static async Task<IResult> RefreshAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, AuditLog audit)
    {
        var status = service.RefreshInstanceAsync(id, http.Caller());
        await audit.LogInstanceChangeAsync(http, "refresh", id, status);
        return Results.Accepted($"{Path}/{id}", await status);
    }

    private static async Task<IResult> RemoveAsync(
        string id, HttpContext http, [FromServices] IRegistryService service, AuditLog audit)
    {
        await audit.LogInstanceChangeAsync(http, "remove", id, service.RemoveInstanceAsync(id, http.Caller()));
        return Results.NoContent();
    }
}
