using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The routes for uploading and downloading the tables that campaigns refer to.</summary>
internal static class TableRoutes
{
    public const string Path = "/api/v1/tables/{hash}";

    public static void MapTables(this IEndpointRouteBuilder app)
    {
        app.MapPut(Path, UploadAsync).RequireAuthorization(Callers.Submitter).WithTags("tables")
            .Produces<TableUploadDocument>().ProducesErrors(400, 413).WithName("uploadTable")
            .WithSummary("Stores the body as the 256 KiB chunk at an offset of a table with the given SHA-256 and "
                + "length. An empty body only asks for the next offset.");
        app.MapGet(Path, DownloadAsync).RequireAuthorization(Callers.Viewer).WithTags("tables")
            .Produces<TableChunkDocument>().ProducesErrors(400, 404, 409).WithName("downloadTable")
            .WithSummary("Returns the chunk at an offset of a table that belongs to the caller or to a campaign.");
    }

    private static async Task<IResult> UploadAsync(
        string hash, HttpContext http, ICampaignService service, AuditLog audit, int length = 0, int offset = 0)
    {
        var chunk = new TableChunk(hash, length, offset, await CampaignRoutes.ReadBodyAsync(http));
        var stored = service.WriteTableAsync(chunk, http.Caller());
        if (chunk.Bytes.Length > 0 && offset == 0)
        {
            await audit.LogUploadAsync(http, chunk, stored);
        }

        return Results.Ok(new TableUploadDocument(await stored.WaitAsync(http.RequestAborted)));
    }

    private static async Task<IResult> DownloadAsync(
        string hash, HttpContext http, ICampaignService service, int offset = 0, string? campaign = null)
    {
        var chunk = await service.ReadTableAsync(hash, offset, campaign, http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(new TableChunkDocument(chunk.Length, chunk.Bytes));
    }
}
