using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The route of the page that compares two runs.</summary>
internal static class CompareRoutes
{
    public static void MapCompare(this IEndpointRouteBuilder app, RunCache cache) =>
        app.MapGet(PageUrls.Compare, async (HttpContext http, string? a, string? b, [FromQuery] string[]? run) =>
        {
            // The list of runs submits the selection newest first. The older run is the baseline, from which
            // differences are measured.
            if (run is [var newer, var older])
            {
                return PageResults.Redirect(PageUrls.ForComparison(older, newer));
            }

            return a is null || b is null
                ? ShowError(http, $"Select two runs in the list to compare them. You selected {run?.Length ?? 0}.")
                : await CompareAsync(http, cache, a, b);
        });

    private static async Task<IResult> CompareAsync(
        HttpContext http, RunCache cache, string baselineId, string candidateId)
    {
        var runs = await cache.GetRunsAsync(http.Caller(), http.RequestAborted);
        var baseline = runs.All.FirstOrDefault(run => run.Summary.Id == baselineId);
        var candidate = runs.All.FirstOrDefault(run => run.Summary.Id == candidateId);
        if (baseline is not { Summary.HasReport: true } || candidate is not { Summary.HasReport: true })
        {
            var missing = baseline is { Summary.HasReport: true } ? candidateId : baselineId;
            return ShowError(http, $"There is no run '{missing}' with results that can be compared.");
        }

        try
        {
            var takesChoices = http.Request.Query.ContainsKey("chosen");
            Task<ComparedRun> ReadAsync(RunSnapshot run) => cache.GetOrReadAsync(
                run, $"compared {takesChoices}", http.Caller(), record => ComparedRun.ReadAsync(record, takesChoices),
                http.RequestAborted);

            var view = new CompareView(await ReadAsync(baseline), await ReadAsync(candidate), takesChoices);
            return http.Page<ComparePage, CompareView>(view);
        }
        catch (RunFolderException e)
        {
            return ShowError(http, e.Message);
        }
    }

    private static IResult ShowError(HttpContext http, string message) =>
        http.Error(new ErrorView(CompareView.SharedFrame, message));
}
