using System.Net.Mime;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes for downloading a campaign's results and the evidence for its decision.</summary>
internal static class ResultRoutes
{
    public static void MapResults(this IEndpointRouteBuilder app)
    {
        app.MapGet($"{CampaignRoutes.Path}/{{id}}/results", GetResultsAsync).RequireAuthorization(Callers.Viewer)
            .Produces<byte[]>(200, ShardPageFormat.ContentType).ProducesErrors(400, 404).WithTags("results")
            .WithName("campaignResults").WithSummary("Returns a page of a shard's results in a binary format.");
        app.MapGet($"{CampaignRoutes.Path}/{{id}}/decision", GetDecisionAsync).RequireAuthorization(Callers.Viewer)
            .Produces<byte[]>(200, MediaTypeNames.Application.Octet).ProducesErrors(404).WithTags("results")
            .WithName("campaignDecision")
            .WithSummary("Returns the simulations after the sweep in a binary format, or no bytes if there are none.");
        app.MapGet($"{CampaignRoutes.Path}/{{id}}/map", GetMapAsync).RequireAuthorization(Callers.Viewer)
            .Produces<byte[]>(200, MediaTypeNames.Application.Octet).ProducesErrors(404).WithTags("results")
            .WithName("campaignMap")
            .WithSummary("Returns the stress map in a binary format, or no bytes if none was computed.");
        app.MapGet($"{CampaignRoutes.Path}/{{id}}/record", GetRecordAsync).RequireAuthorization(Callers.Viewer)
            .Produces<byte[]>(200, MediaTypeNames.Application.Zip).ProducesErrors(404).WithTags("results")
            .WithName("campaignRecord")
            .WithSummary("Returns the reports and the names of the results as a ZIP archive, or no bytes.");
    }

    private static async Task<IResult> GetRecordAsync(string id, HttpContext http, ICampaignService service)
    {
        var record = await service.GetRecordAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return TypedResults.Bytes(record, MediaTypeNames.Application.Zip);
    }

    private static async Task<IResult> GetMapAsync(string id, HttpContext http, ICampaignService service)
    {
        var map = await service.GetMapAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return TypedResults.Bytes(map, MediaTypeNames.Application.Octet);
    }

    private static async Task<IResult> GetDecisionAsync(string id, HttpContext http, ICampaignService service)
    {
        var evidence = await service.GetDecisionAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        return TypedResults.Bytes(evidence, MediaTypeNames.Application.Octet);
    }

    /// <summary>
    /// Returns a page of a shard's results. <c>from</c> is a position in the order in which the results arrived, not a
    /// cell number.
    /// </summary>
    private static async Task<IResult> GetResultsAsync(
        string id, HttpContext http, ICampaignService service, int shard = 0, long from = 0)
    {
        if (shard < 0 || from < 0)
        {
            throw new GridException(GridErrorCode.Invalid, $"shard {shard} and from {from} must not be negative");
        }

        var page = await service.GetResultsAsync(id, shard, from, http.Caller()).WaitAsync(http.RequestAborted);
        return TypedResults.Bytes(ShardPageFormat.Write(page), ShardPageFormat.ContentType);
    }
}
