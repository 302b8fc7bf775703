using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the page What if, which estimates a changed campaign and starts it.</summary>
/// <remarks>
/// The page cannot use the route of the API, which accepts no cookies. Its own stream has the events <c>page</c>,
/// <c>estimates</c> and <c>map</c>, each with HTML, and ends as a <see cref="WhatIfStream"/> does.
/// </remarks>
internal static class WhatIfRoutes
{
    public static void MapWhatIf(this IEndpointRouteBuilder app, RunCache cache)
    {
        app.MapGet(PageUrls.WhatIf, async (HttpContext http, CancellationToken _) =>
        {
            var view = await WhatIfLoader.LoadAsync(cache, http, WhatIfChoice.Read(http.Request.Query));
            return http.Page<WhatIfPage, WhatIfView>(view);
        }).RunInQueue();
        app.MapPost(PageUrls.WhatIf, async (HttpContext http, CancellationToken cancellationToken) =>
        {
            http.RequireSubmitter();
            var choice = WhatIfChoice.Read(await http.Request.ReadFormAsync(cancellationToken));
            try
            {
                return await StartAsync(cache, http, choice);
            }
            catch (GridException e) when (e.Code != GridErrorCode.Internal)
            {
                var view = await WhatIfLoader.LoadAsync(cache, http, choice);
                return http.Page<WhatIfPage, WhatIfView>(view with { Error = view.Error ?? e.Message });
            }
        }).RequireRateLimiting(RequestLimits.Submit).RunInQueue();
        app.MapPost($"{PageUrls.WhatIf}/download", async (HttpContext http, CancellationToken cancellationToken) =>
        {
            var choice = WhatIfChoice.Read(await http.Request.ReadFormAsync(cancellationToken));
            var view = await WhatIfLoader.LoadAsync(cache, http, choice);
            return view.OmitsEdits
                ? http.Page<WhatIfPage, WhatIfView>(view with { Error = $"Nothing was downloaded.\n{view.Error}" })
                : CampaignDownload.Create(view);
        }).RunInQueue();
        app.MapPost($"{PageUrls.WhatIf}/live", async (HttpContext http, CancellationToken cancellationToken) =>
        {
            var choice = WhatIfChoice.Read(await http.Request.ReadFormAsync(cancellationToken));
            await WhatIfStream.RespondAsync(cache, http, stop => StreamAsync(cache, http, choice, stop));
        }).RunInQueue().DisableRequestTimeout();
    }

    private static async Task<IResult> StartAsync(RunCache cache, HttpContext http, WhatIfChoice choice)
    {
        // A text without other changes is submitted as it was written.
        if (choice is { EditedText: { } text, Edits.Count: 0, ChangesBook: false, Fingerprint: "" })
        {
            return await EditorRoutes.RedirectToRunAsync(http, text, EditorRoutes.StartAsync(cache, http, text));
        }

        var view = await WhatIfLoader.LoadAsync(cache, http, choice);
        if (view.Campaign is not { } campaign)
        {
            return http.Page<WhatIfPage, WhatIfView>(view);
        }

        var submission = cache.Source.StartAsync(campaign.Text, http.Caller(), campaign.Tables);
        return await EditorRoutes.RedirectToRunAsync(http, campaign.Text, submission);
    }

    private static async Task StreamAsync(RunCache cache, HttpContext http, WhatIfChoice choice, CancellationToken stop)
    {
        var view = await WhatIfLoader.LoadAsync(cache, http, choice);
        await WhatIfStream.WriteEventAsync(http, "page", http.RenderPage<WhatIfPage, WhatIfView>(view));
        if (view is { Campaign: { } campaign, Inputs: { } inputs })
        {
            http.RequireSubmitter();
            try
            {
                await SimulateAsync(cache, http, campaign, inputs, stop);
            }
            catch (CampaignException e)
            {
                throw new GridException(GridErrorCode.Invalid, WhatIfLoader.Describe(e));
            }
        }

        await WhatIfStream.WriteEventAsync(http, "end", "");
    }

    private static async Task SimulateAsync(
        RunCache cache, HttpContext http, Campaign campaign, WhatIfInputs inputs, CancellationToken stop)
    {
        if (campaign.Limits.Count + campaign.Objectives.Count == 0)
        {
            throw new GridException(GridErrorCode.Invalid, "the campaign has no limit or objective to estimate");
        }

        // The changes are already part of the campaign, so that a run has exactly the same values.
        var settings = inputs.ShownSettings;
        var today = inputs.ReplacedSettings;
        var whatIf = WhatIf.Create(campaign, new WhatIfQuestion(today.Count > 0 ? [today, settings] : [settings]));
        var rows = await WhatIfStream.RunAsync(cache, http, whatIf, stop).ToListAsync(stop);
        if (rows.Find(row => row.Error is not null)?.Error is { } error)
        {
            throw new GridException(GridErrorCode.Invalid, error);
        }

        var cells = new CellGrid(whatIf.Campaign.Sweep, campaign.Seed);
        if (StressMapper.CutsOffShock(whatIf.Campaign, cells.Settings(0), whatIf.Campaign.Grid.Horizon))
        {
            throw new GridException(GridErrorCode.Invalid, "the horizon ends before a shock has reached its "
                + "size, so estimates would miss its losses; lengthen the horizon, or run all checks");
        }

        string[] headings = (today.Count, settings.Count) switch
        {
            ( > 0, _) => ["Today", "Proposed"],
            (_, 0) => ["Today"],
            _ => ["As shown"],
        };
        var estimates = ComponentRenderer.Render<EstimateTable, EstimateView>(ListEstimates(campaign, headings, rows));
        await WhatIfStream.WriteEventAsync(http, "estimates", estimates);

        var simulator = cache.Source.CreateSimulator(http.Caller());
        if (await StressMapper.ComputeAsync(campaign, settings, simulator, stop) is ({ } map, var mapped))
        {
            var html = ComponentRenderer.Render<MapSection, MapPanel>(new MapPanel(mapped, map));
            await WhatIfStream.WriteEventAsync(http, "map", html);
        }
    }

    /// <summary>Returns the limits and other objectives in the file's order, so that no row moves with a slider.
    /// </summary>
    private static EstimateView ListEstimates(Campaign campaign, string[] headings, List<WhatIfRow> rows)
    {
        MetricRow Read(Metric metric)
        {
            var cases = rows.Where(row => row.Measure == metric.Name).OrderBy(row => row.Case);
            Reading[] readings = [.. cases.Select(row => metric.Read(row.Estimate))];
            return new MetricRow(metric, readings, readings[^1]);
        }

        var limits = Metric.FromLimits(campaign);
        var objectives = campaign.Objectives.Select(goal => Metric.Create(campaign, goal.Measure, goal.Statistic))
            .ExceptBy(limits.Select(limit => limit.Name), objective => objective.Name);
        List<MetricRow> estimates = [.. limits.Concat(objectives).Select(Read)];
        bool BreachesFailureLoss(LimitSpec limit, MetricRow row) =>
            campaign.Measures[limit.Measure].Figure?.FailedAsset is not null && row.Reported.Mark == Verdict.Fail;
        var isBreached = campaign.Limits.Zip(estimates, BreachesFailureLoss).Contains(true);
        return new EstimateView(headings, estimates, isBreached);
    }
}
