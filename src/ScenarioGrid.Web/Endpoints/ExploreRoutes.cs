using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The explorer of a run, and the designs that it asks for.</summary>
internal static class ExploreRoutes
{
    private const string Designs = "designs";

    /// <summary>Maps them.</summary>
    public static void MapExplore(this IEndpointRouteBuilder app, RunCache board)
    {
        app.MapRun(board, "/explore", (http, run, revision) => Task.FromResult(
            http.Page(ExplorePage.Of(run.Line, board.ShownVersion(run, Designs), revision))));
        app.MapRun(board, "/designs", async (http, run, _) => !run.Line.HasReport ? Results.NotFound()
            : Results.Bytes((await BookAsync(board, run, http)).All, "application/json"));
        app.MapRun(board, "/designs/{design:long}", async (http, run, _) => run.Line.HasReport
            && (await BookAsync(board, run, http)).Design(Number(http, "design")) is { } design
            ? http.Page(design) : Results.NotFound());
        app.MapRun(board, "/designs/measures/{measure:int}", async (http, run, _) => run.Line.HasReport
            && (await BookAsync(board, run, http)).Measure((int)Number(http, "measure")) is { } values
            ? Results.Bytes(values, "application/json") : Results.NotFound());
    }

    private static Task<ExplorerModel> BookAsync(RunCache board, RunSnapshot run, HttpContext http) =>
        board.OnceAsync(run, Designs, http.Caller(), ExplorerModel.Of, http.RequestAborted);

    private static long Number(HttpContext http, string name) =>
        long.Parse((string)http.Request.RouteValues[name]!, CultureInfo.InvariantCulture);
}
