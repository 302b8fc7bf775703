using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Storage;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The page that holds two runs against each other.</summary>
internal static class CompareRoutes
{
    /// <summary>Maps it.</summary>
    public static void MapCompare(this IEndpointRouteBuilder app, RunCache board) =>
        app.MapGet("/compare", async (HttpContext http, string? a, string? b, string[]? run) =>
        {
            // The list of campaigns sends what is ticked, newest first; the older run is the one that is known.
            if (run is [var newer, var older])
            {
                return Results.Redirect($"/compare?a={Uri.EscapeDataString(older)}&b={Uri.EscapeDataString(newer)}");
            }

            if (a is null || b is null)
            {
                return http.Page(ComparePage.Nothing(
                    $"Tick two runs in the list to compare them; {run?.Length ?? 0} were ticked."));
            }

            var runs = await board.NowAsync(http.Caller(), http.RequestAborted);
            RunSnapshot?[] chosen = [.. new[] { a, b }.Select(id => runs.All.FirstOrDefault(r => r.Line.Id == id))];
            if (chosen.Index().FirstOrDefault(r => r.Item?.Line.HasReport != true, (-1, null)) is (>= 0, _) missing)
            {
                return http.Page(ComparePage.Nothing(
                    $"There is no run '{(missing.Index == 0 ? a : b)}' with results that can be compared."));
            }

            try
            {
                var first = await ReadAsync(board, chosen[0]!, http);
                var second = await ReadAsync(board, chosen[1]!, http);
                return http.Page(ComparePage.Of(first, second));
            }
            catch (RunFolderException e)
            {
                return http.Page(ComparePage.Nothing(e.Message));
            }
        });

    private static Task<ComparedRun> ReadAsync(RunCache board, RunSnapshot run, HttpContext http) =>
        board.OnceAsync(run, "compared", http.Caller(), ComparedRun.Of, http.RequestAborted);
}
