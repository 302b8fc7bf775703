using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The silos and what they work on, for operators.</summary>
internal static class ClusterPageRoutes
{
    private const string Forbidden =
        "Only an operator sees the cluster. Whoever has its tokens file makes a token for one with: "
        + "scenariogrid token new --name NAME --role operator";

    public static void MapClusterPage(this IEndpointRouteBuilder app, RunCache board)
    {
        var watch = new ClusterMonitor(board);
        app.MapGet(ClusterPage.Address, async (HttpContext http) =>
        {
            if (!board.Source.IsCluster)
            {
                return http.Page(ClusterPage.Alone());
            }

            try
            {
                return http.Caller().Role < Role.Operator
                    ? throw new GridException(GridErrorCode.Forbidden, Forbidden)
                    : http.Page(await PageAsync(
                        http, board, await watch.NowAsync(http.Caller()).WaitAsync(http.RequestAborted)));
            }
            catch (Exception e) when (!http.RequestAborted.IsCancellationRequested && !GridFault.Of(e).IsInternal)
            {
                var fault = GridFault.Of(e);
                http.Response.StatusCode = HttpProblem.StatusOf(fault.Code);
                return http.Page(ClusterPage.Refused(fault.Detail));
            }
        });
    }

    /// <summary>True when there is a cluster, and the caller may see it.</summary>
    public static bool SeesCluster(this HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<RunCache>() is { Source.IsCluster: true }
        && http.Caller().Role >= Role.Operator;

    private static async Task<string> PageAsync(HttpContext http, RunCache board, ClusterStatus cluster)
    {
        var runs = await board.NowAsync(http.Caller(), http.RequestAborted);
        var workers = cluster.Silos.Where(s => s.State != SiloSummary.Unresponsive).SelectMany(s => s.Slots)
            .Where(s => s != ClusterMonitor.Idle).CountBy(s => s.Split(' ')[0]).ToDictionary();
        return ClusterPage.Of(
            [.. cluster.Silos.Select(s => new SiloLine(
                s.Silo, s.Host, s.State, s.Engine, s.Slots.Count(w => w != ClusterMonitor.Idle), s.Slots.Length,
                s.PathTicksPerSecond, s.Cells, s.SilentMs / 1000.0,
                Math.Max(0, cluster.StoreMs - s.StartedMs) / 1000.0))],
            cluster.CellsWaiting,
            [.. runs.All.Where(r => r.Line.State == "running")
                .Select(r => (r.Line, workers.GetValueOrDefault(r.Line.Id)))],
            Links(http.RequestServices.GetService<HttpSettings>()));
    }

    /// <summary>What a silo has beside its pages; a console that shows a cluster has none of it.</summary>
    private static IReadOnlyList<(string, string)> Links(HttpSettings? silo) => silo is null ? [] :
    [
        (OpenApi.Path, "Description of the interface for programs (OpenAPI)"),
        .. silo.HasDashboard
            ? [($"{HttpSettings.DashboardPath}/", "Dashboard of Orleans")] : Array.Empty<(string, string)>(),
    ];
}
