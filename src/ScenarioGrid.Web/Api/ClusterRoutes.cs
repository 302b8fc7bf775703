using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes with which operators inspect the cluster and drain silos.</summary>
internal static class ClusterRoutes
{
    public const string Path = "/api/v1/cluster";

    public static void MapCluster(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup(Path).RequireAuthorization(Callers.Operator).WithTags("cluster");
        group.MapGet("", GetStatusAsync).Produces<ClusterDocument>().ProducesErrors().WithName("cluster")
            .WithSummary("Returns the state of the silos and the amount of queued work.");
        group.MapPost("silos/{id}/drain", DrainAsync).Produces(202).ProducesErrors(404).WithName("drainSilo")
            .WithSummary("Asks a silo to finish its current work, take no new work and shut down.");
    }

    private static async Task<IResult> GetStatusAsync(HttpContext http, ICampaignService service)
    {
        var status = await service.GetClusterStatusAsync(http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(ClusterDocument.From(status));
    }

    private static async Task<IResult> DrainAsync(string id, HttpContext http, ICampaignService service, AuditLog audit)
    {
        await audit.LogDrainAsync(http, id, service.DrainAsync(id, http.Caller()));
        return Results.Accepted();
    }
}
