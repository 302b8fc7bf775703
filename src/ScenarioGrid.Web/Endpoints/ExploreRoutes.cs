using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the explorer, which is the tab Frontier of the page What if, and of its data.</summary>
internal static class ExploreRoutes
{
    private const string CacheKey = "explorer";
    private const string JsonType = "application/json";

    public static void MapExplore(this IEndpointRouteBuilder app, RunCache cache)
    {
        app.MapRun(cache, PageUrls.Frontier, (http, run, revision) =>
        {
            var status = new RunStatusView(run.Summary, cache.NowUtc);
            var view = new ExplorerView(status, cache.GetDisplayedVersion(run, CacheKey), revision);
            return Task.FromResult(http.Page<ExplorerPage, ExplorerView>(view));
        });
        MapData(app, cache, "", (_, model) => Results.Bytes(model.Json, JsonType));
        MapData(app, cache, "/choice", GetChoice);
        MapData(app, cache, "/{cell:long}", GetDetails);
        MapData(app, cache, "/measures/{measure:int}", GetMeans);
    }

    private static void MapData(
        IEndpointRouteBuilder app, RunCache cache, string pattern, Func<HttpContext, ExplorerModel, IResult> respond) =>
        app.MapRun(cache, PageUrls.Configurations + pattern, async (http, run, _) => run.Summary.HasReport
            ? respond(http, await cache.GetOrComputeAsync(
                run, CacheKey, http.Caller(), ExplorerModel.Read, http.RequestAborted))
            : Results.NotFound());

    private static IResult GetChoice(HttpContext http, ExplorerModel model)
    {
        var query = http.Request.Query;
        return ExplorerChoice.Create(model.Data, query["primary"], query["worths"], query["without"]) is { } choice
            ? Results.Bytes(ChartJson.SerialiseToUtf8(choice), JsonType)
            : Results.Text(
                "The primary objective, a price or a stress case is not valid.",
                statusCode: StatusCodes.Status400BadRequest);
    }

    private static IResult GetDetails(HttpContext http, ExplorerModel model)
    {
        if (model.Data.FindCell(GetRouteNumber(http, "cell")) is not { } cell)
        {
            return Results.NotFound();
        }

        var view = new ConfigurationView(model, cell);
        return http.Html(ComponentRenderer.Render<ConfigurationDetails, ConfigurationView>(view));
    }

    private static IResult GetMeans(HttpContext http, ExplorerModel model) =>
        model.FindMeans((int)GetRouteNumber(http, "measure")) is { } json
            ? Results.Bytes(json, JsonType)
            : Results.NotFound();

    private static long GetRouteNumber(HttpContext http, string name) =>
        long.Parse((string)http.Request.RouteValues[name]!, CultureInfo.InvariantCulture);
}
