using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The cluster, for operators.</summary>
public static class ClusterRoutes
{
    public const string Path = "/api/v1/cluster";

    public static void MapCluster(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup(Path).RequireAuthorization(Callers.Operator).WithTags("cluster");
        group.MapGet("", ClusterAsync).Produces<ClusterDocument>().Refuses().WithName("cluster")
            .WithSummary("The silos, their work and what waits.");
        group.MapPost("silos/{id}/drain", DrainAsync).Produces(202).Refuses(404).WithName("drainSilo")
            .WithSummary("Asks a silo to finish what it computes, take no more and end.");
    }

    private static async Task<IResult> ClusterAsync(HttpContext http, ICampaignService front) =>
        Results.Ok(ClusterDocument.Of(await front.GetClusterStatusAsync(http.Caller()).WaitAsync(http.RequestAborted)));

    private static async Task<IResult> DrainAsync(string id, HttpContext http, ICampaignService front, AuditLog audit)
    {
        await audit.DrainedAsync(http, id, front.DrainAsync(id, http.Caller()));
        return Results.Accepted();
    }
}
