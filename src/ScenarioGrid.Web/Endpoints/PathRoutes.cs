using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the two pages that show one path of a run: the timeline and the system map.</summary>
internal static class PathRoutes
{
    public static void MapPaths(this IEndpointRouteBuilder app, RunCache cache)
    {
        app.MapRun(cache, PageUrls.Path, (http, run, _) => GetPageAsync(http, cache, run, PageUrls.Path));
        app.MapRun(cache, PageUrls.SystemMap, (http, run, _) => GetPageAsync(http, cache, run, PageUrls.SystemMap));
    }

    private static async Task<IResult> GetPageAsync(HttpContext http, RunCache cache, RunSnapshot run, string page)
    {
        var caller = http.Caller();
        var configurations = await cache.GetOrComputeAsync(
            run, "grid", caller, TraceableCells.Read, http.RequestAborted);
        var cell = ParseNumber(http.Request.Query["cell"]) ?? configurations.DefaultCell;
        var path = (string?)http.Request.Query["path"] is { Length: > 0 } requested
            ? requested
            : configurations.DefaultPath;
        var selection = new PathSelection(run.Summary.Id, page, configurations, cell, path)
        {
            Case = ParseNumber(http.Request.Query["case"]) ?? 0,
        };
        if (selection.Error is not null)
        {
            return http.Page<MissingPathPage, MissingPathView>(new MissingPathView(selection));
        }

        // The path is replayed once for both pages and all users.
        var series = await cache.GetOrComputeAsync(
            run, $"path {cell} {path} {selection.Case}", caller,
            folder => PathReplay.Run(folder, cell, path, selection.StressCase), http.RequestAborted);
        return page == PageUrls.Path
            ? http.Page<PathPage, PathView>(new PathView(selection, series))
            : http.Page<SystemMapPage, SystemMapView>(new SystemMapView(selection, series));
    }

    /// <summary>Returns a number, null if the text is empty, or -1 if it is not a number.</summary>
    private static long? ParseNumber(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        return long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;
    }
}
