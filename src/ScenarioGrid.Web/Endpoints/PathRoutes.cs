using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Pages of one path of a run: what happened on it, and where in the system.</summary>
internal static class PathRoutes
{
    /// <summary>Maps them.</summary>
    public static void MapPaths(this IEndpointRouteBuilder app, RunCache board)
    {
        app.MapRun(board, PathPage.Address, (http, run, _) => FilmAsync(board, http, run, PathPage.Of));
        app.MapRun(board, SystemPage.Address, (http, run, _) => FilmAsync(board, http, run, SystemPage.Of));
    }

    /// <summary>One replay serves both pages and all who look.</summary>
    private static async Task<IResult> FilmAsync(
        RunCache board, HttpContext http, RunSnapshot run,
        Func<string, RunDesigns, long, string, PathSeries?, string> page)
    {
        var caller = http.Caller();
        var stop = http.RequestAborted;
        var designs = await board.OnceAsync(run, "designs of paths", caller, RunDesigns.Of, stop);
        var cellText = (string?)http.Request.Query["cell"];
        var pathText = (string?)http.Request.Query["path"];
        var cell = string.IsNullOrEmpty(cellText) ? designs.First
            : long.TryParse(cellText, NumberStyles.None, CultureInfo.InvariantCulture, out var asked) ? asked : -1;
        var path = string.IsNullOrEmpty(pathText) ? designs.FirstPath : pathText;
        var film = cell < 0 || cell >= designs.Grid.Count || !PathChoice.IsThere(designs.Campaign, path) ? null
            : await board.OnceAsync(run, FormattableString.Invariant($"path {cell} {path}"), caller,
                folder => PathSeries.Of(folder, cell, path), stop);
        return http.Page(page(run.Line.Id, designs, cell, path, film));
    }
}
