using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Pages.Monitors;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The routes of the pages of monitors and registered instances.</summary>
/// <remarks>A server without the monitoring services has no monitors and no instances.</remarks>
internal static class MonitorPageRoutes
{
    private const int EntriesPerPage = 100;

    public static void MapMonitorPages(this IEndpointRouteBuilder app, RunCache cache)
    {
        app.MapGet(PageUrls.Monitors, (HttpContext http, CancellationToken aborted) =>
            RespondAsync(http, GetListAsync(http, cache), aborted));
        app.MapGet(PageUrls.Monitors + "/{name}", (HttpContext http, string name, long? before) =>
            RespondAsync(http, GetMonitorAsync(http, cache, name, before), http.RequestAborted));
        app.MapGet(PageUrls.Instances + "/{name}", (HttpContext http, string name, int? from, int? to, int? before) =>
        {
            var choice = new SnapshotChoice(from, to, before) { Sale = http.Request.Query["sale"] };
            return RespondAsync(http, GetInstanceAsync(http, cache, name, choice), http.RequestAborted);
        });
    }

    /// <summary>
    /// Waits for a page. If the services are unavailable, the response replaces the content of an open page, so that
    /// an earlier pass does not stay on the screen.
    /// </summary>
    private static async Task<IResult> RespondAsync(HttpContext http, Task<IResult> page, CancellationToken aborted)
    {
        try
        {
            return await page.WaitAsync(aborted);
        }
        catch (Exception e) when (!aborted.IsCancellationRequested && !GridFault.From(e).IsInternal)
        {
            var fault = GridFault.From(e);
            http.Response.StatusCode = HttpProblem.GetStatus(fault.Code);
            var view = http.Response.StatusCode >= StatusCodes.Status500InternalServerError
                ? new ErrorView(MonitorText.CreateFrame("Monitors"), $"The status is unknown: {fault.Detail}")
                : new ErrorView(new PageFrame("This page cannot be shown", PageUrls.Monitors, "error"), fault.Detail);
            return http.Error(view with { Back = new("All monitors and instances", PageUrls.Monitors) });
        }
    }

    private static async Task<IResult> GetListAsync(HttpContext http, RunCache cache)
    {
        var monitors = await ListMonitorsAsync(http);
        var registry = http.RequestServices.GetService<IRegistryService>();
        var instances = registry is null ? [] : await registry.ListInstancesAsync(http.Caller());
        return http.Page<MonitorListPage, MonitorListView>(new MonitorListView(monitors, instances, cache.NowUtc));
    }

    private static async Task<IResult> GetMonitorAsync(HttpContext http, RunCache cache, string name, long? before)
    {
        var service = http.RequestServices.GetService<IMonitorService>()
            ?? throw new GridException(GridErrorCode.UnknownMonitor, $"there is no monitor '{name}'");

        // The status is read last, so that it is never older than the history.
        var history = await service.GetHistoryAsync(name, before, EntriesPerPage, http.Caller());
        var status = await service.GetStatusAsync(name, http.Caller());
        var runs = await cache.GetRunsAsync(http.Caller(), http.RequestAborted);
        var runIds = runs.All.Select(run => run.Summary.Id).ToHashSet();
        var view = new MonitorView(status, history, isNewestPage: before is null, runIds, cache.NowUtc);
        return http.Page<MonitorPage, MonitorView>(view);
    }

    private static async Task<IResult> GetInstanceAsync(
        HttpContext http, RunCache cache, string name, SnapshotChoice choice)
    {
        var registry = http.RequestServices.GetService<IRegistryService>()
            ?? throw new GridException(GridErrorCode.UnknownInstance, $"there is no instance '{name}'");
        var status = await registry.GetInstanceAsync(name, http.Caller());
        var monitors = status.Monitors.Length == 0 ? [] : await ListMonitorsAsync(http);
        var kind = cache.Source.Catalog.Components.GetValueOrDefault(status.Kind);
        var snapshots = status.Latest is null
            ? null
            : await ReadSnapshotsAsync(registry, status, choice, http) with { Kind = kind };
        return http.Page<InstancePage, InstanceView>(new InstanceView(status, monitors, snapshots, cache.NowUtc));
    }

    private static async Task<SnapshotsView> ReadSnapshotsAsync(
        IRegistryService registry, InstanceStatus status, SnapshotChoice choice, HttpContext http)
    {
        var caller = http.Caller();
        var version = choice.To ?? status.Latest!.Version;
        var snapshot = await registry.GetSnapshotAsync(status.Id, new SnapshotSelector(version), caller);
        var answers = await registry.GetAnswersAsync(status.Id, version, caller);
        var page = await registry.ListSnapshotsAsync(status.Id, choice.Before, caller);
        var hasOlder = page.Length > 0
            && (await registry.ListSnapshotsAsync(status.Id, page[^1].Version, caller)).Length > 0;
        var from = choice.From
            ?? (await registry.ListSnapshotsAsync(status.Id, version, caller)).FirstOrDefault()?.Version;
        var diff = from is null ? null : await registry.DiffSnapshotsAsync(status.Id, from, version, caller);
        var view = new SnapshotsView(status, choice, snapshot, answers, diff) { Page = page, HasOlder = hasOlder };
        try
        {
            return view with { Split = await SplitBlock.ReadAsync(registry, status, choice.Sale, caller) };
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid && status.Venues is not null)
        {
            var usual = await SplitBlock.ReadAsync(registry, status, sale: null, caller);
            return view with { Split = usual, SaleError = e.Message };
        }
    }

    private static async Task<MonitorStatus[]> ListMonitorsAsync(HttpContext http) =>
        http.RequestServices.GetService<IMonitorService>() is { } service ? await service.ListAsync(http.Caller()) : [];
}
