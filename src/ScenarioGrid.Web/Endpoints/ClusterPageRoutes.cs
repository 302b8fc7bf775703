using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The route of the cluster page, which only operators may see.</summary>
internal static class ClusterPageRoutes
{
    private const string Forbidden =
        "The cluster page requires the operator role. An administrator with access to the token file can run: "
        + "scenariogrid token new --name NAME --role operator";

    public static void MapClusterPage(this IEndpointRouteBuilder app, RunCache cache)
    {
        var monitor = new ClusterMonitor(cache);
        app.MapGet(PageUrls.Cluster, async (HttpContext http) =>
        {
            if (!cache.Source.IsCluster)
            {
                return http.Page<NoClusterPage, NoClusterView>(new NoClusterView());
            }

            try
            {
                return http.Caller().Role < Role.Operator
                    ? throw new GridException(GridErrorCode.Forbidden, Forbidden)
                    : await GetPageAsync(http, cache, monitor);
            }
            catch (Exception e) when (!http.RequestAborted.IsCancellationRequested && !GridFault.From(e).IsInternal)
            {
                var fault = GridFault.From(e);
                http.Response.StatusCode = HttpProblem.GetStatus(fault.Code);
                return http.Error(new ErrorView(ClusterView.LiveFrame, fault.Detail));
            }
        });
    }

    private static async Task<IResult> GetPageAsync(HttpContext http, RunCache cache, ClusterMonitor monitor)
    {
        var cluster = await monitor.GetStatusAsync(http.Caller()).WaitAsync(http.RequestAborted);
        var runs = await cache.GetRunsAsync(http.Caller(), http.RequestAborted);
        var running = runs.All.Select(run => new RunStatusView(run.Summary, cache.NowUtc)).Where(run => run.IsRunning);
        var links = ListLinks(http.RequestServices.GetService<HttpSettings>());
        return http.Page<ClusterPage, ClusterView>(new ClusterView(cluster, [.. running], [.. links]));
    }

    /// <summary>Returns links to the other tools of a silo. The CLI's server has none.</summary>
    private static IEnumerable<LinkView> ListLinks(HttpSettings? silo)
    {
        if (silo is not null)
        {
            yield return new LinkView("API description (OpenAPI)", $".{OpenApi.Path}");
        }

        if (silo is { HasDashboard: true })
        {
            yield return new LinkView("Orleans dashboard", $".{HttpSettings.DashboardPath}/");
        }
    }
}
