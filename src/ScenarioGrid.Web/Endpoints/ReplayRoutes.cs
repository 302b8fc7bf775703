using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The route of the page that replays one path of a run.</summary>
internal static class ReplayRoutes
{
    public static void MapReplay(this IEndpointRouteBuilder app, RunCache cache) =>
        app.MapRun(cache, PageUrls.Replay, (http, run, _) => GetPageAsync(http, cache, run));

    private static async Task<IResult> GetPageAsync(HttpContext http, RunCache cache, RunSnapshot run)
    {
        var caller = http.Caller();
        var query = http.Request.Query;
        var cells = await cache.GetOrComputeAsync(run, "grid", caller, TraceableCells.Read, http.RequestAborted);
        var requestedCell = ParseNumber(query["cell"]);
        var cell = requestedCell ?? cells.DefaultCell;
        var path = (string?)query["path"] is { Length: > 0 } requested ? requested : cells.DefaultPath;
        var selection = new PathSelection(run.Summary.Id, cells, cell, path)
        {
            Case = ParseNumber(query["case"]) ?? (requestedCell is null ? cells.DefaultCase : 0),
            RunArguments = Locate(http, cache.Source, run.Summary.Id),
        };
        if (selection.Error is not null)
        {
            return http.Page<ReplayPage, ReplayView>(new ReplayView(selection, Series: null));
        }

        // The path is replayed once for all users.
        var command = selection.FormatCommand(path);
        var series = await cache.GetOrComputeAsync(
            run, $"path {cell} {path} {selection.Case}", caller,
            folder => PathReplay.Run(folder, cell, path, selection.StressCase, selection.NamedCase, command),
            http.RequestAborted);
        return http.Page<ReplayPage, ReplayView>(new ReplayView(selection, series));
    }

    /// <summary>Returns the arguments by which a command finds a run. A shared silo may be behind a proxy.</summary>
    private static IReadOnlyList<string> Locate(HttpContext http, IRunSource source, string id) =>
        http.RequestServices.GetService<HttpSettings>() is { LocalName: null }
            ? [id, "--cluster", $"{http.Request.Scheme}://{http.Request.Host}"]
            : source.Locate(id);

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
