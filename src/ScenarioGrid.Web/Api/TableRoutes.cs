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

    /// <summary>Stores the body of a request as a chunk, and logs the start of an upload.</summary>
    /// <param name="http">The request.</param>
    /// <param name="audit">The audit log.</param>
    /// <param name="position">The hash, the length and the offset of the chunk.</param>
    /// <param name="write">Stores the chunk and returns the next offset.</param>
    internal static async Task<TableUploadDocument> StoreChunkAsync(
        HttpContext http, AuditLog audit, TableChunk position, Func<TableChunk, Task<int>> write)
    {
        var chunk = position with { Bytes = await CampaignRoutes.ReadBodyAsync(http) };
        var stored = write(chunk);
        if (chunk.Bytes.Length > 0 && chunk.Offset == 0)
        {
            await audit.LogUploadAsync(http, chunk, stored);
        }

        return new TableUploadDocument(await stored.WaitAsync(http.RequestAborted));
    }

    private static Task<TableUploadDocument> UploadAsync(
        string hash, HttpContext http, ICampaignService service, AuditLog audit, int length = 0,
        int offset = 0) => StoreChunkAsync(
            http, audit, new TableChunk(hash, length, offset, []),
            chunk => service.WriteTableAsync(chunk, http.Caller()));

    private static async Task<IResult> DownloadAsync(
        string hash, HttpContext http, ICampaignService service, int offset = 0, string? campaign = null)
    {
        var chunk = await service.ReadTableAsync(hash, offset, campaign, http.Caller()).WaitAsync(http.RequestAborted);
        return Results.Ok(new TableChunkDocument(chunk.Length, chunk.Bytes));
    }
}
