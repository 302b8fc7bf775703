using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Web.Api;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the campaign editor, which validates campaigns, offers code completion and starts runs.</summary>
internal static class EditorRoutes
{
    private const string FileName = "campaign";

    public static void MapEditor(this IEndpointRouteBuilder app, RunCache cache)
    {
        var catalog = cache.Source.Catalog;
        var completions = new Lazy<string>(() => SerialiseCompletions(catalog));
        app.MapGet("/try", async (HttpContext http, string? example, string? run) =>
        {
            var snapshot = run is null ? null : await cache.FindAsync(http, run);
            if (run is not null && snapshot is null)
            {
                return PageRoutes.RunNotFound(http, run);
            }

            var text = snapshot is not null
                ? await cache.GetOrComputeAsync(
                    snapshot, "text", http.Caller(), folder => folder.Campaign.Text, http.RequestAborted)
                : Encoding.UTF8.GetString(ExampleCampaigns.Read(ResolveExample(example)));
            return Page(http, text, example: run is null ? ResolveExample(example) : "", error: "");
        });
        app.MapGet("/try/completions.json", (HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "private, max-age=3600";
            return Results.Text(completions.Value, "application/json");
        });
        app.MapPost("/try/check", async (HttpContext http, CancellationToken _) =>
        {
            var text = await CampaignRoutes.ReadBodyAsync(http);
            return Results.Text(Validate(catalog, text, await FindTablesAsync(cache, text, http)), "application/json");
        });
        app.MapPost("/try/time", async (HttpContext http, CancellationToken _) =>
        {
            // There is no estimate for a cluster, because the time depends on its other campaigns.
            var text = await CampaignRoutes.ReadBodyAsync(http);
            return Results.Text(
                cache.Source.IsCluster ? "" : EstimateRunTime(catalog, text, await FindTablesAsync(cache, text, http)));
        });
        app.MapPost("/try", async (HttpContext http, CancellationToken cancellationToken) =>
        {
            var form = await http.Request.ReadFormAsync(cancellationToken);
            var text = form["text"].ToString().ReplaceLineEndings("\n");
            try
            {
                http.RequireSubmitter();
                var submission = cache.Source.StartAsync(text, http.Caller());
                await (http.RequestServices.GetService<AuditLog>()
                    ?.LogSubmissionAsync(http, Encoding.UTF8.GetBytes(text), submission) ?? submission);
                return Results.Redirect($"/runs/{Uri.EscapeDataString((await submission).Campaign)}");
            }
            catch (GridException e)
            {
                return Page(http, text, example: "", error: e.Message);
            }
        }).RequireRateLimiting(RequestLimits.Submit);
    }

    private static IResult Page(HttpContext http, string text, string example, string error)
    {
        var canRun = http.Caller().Role >= Role.Submitter;
        return http.Page<EditorPage, EditorView>(new EditorView(text, ExampleCampaigns.Names, example, error, canRun));
    }

    private static Task<TableSet> FindTablesAsync(RunCache cache, byte[] text, HttpContext http) =>
        cache.Source.FindTablesAsync(TableReferences.Find(Encoding.UTF8.GetString(text)), http.Caller());

    private static string ResolveExample(string? example) =>
        ExampleCampaigns.Names.Contains(example) ? example! : ExampleCampaigns.DefaultName;

    /// <summary>
    /// Returns the errors and warnings with their positions, and the size of a valid campaign, as JSON.
    /// </summary>
    private static string Validate(ComponentCatalog catalog, byte[] text, TableSet tables)
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read(FileName, text, catalog, problems, tables);
        return JsonSerializer.Serialize(new
        {
            facts = campaign is null ? null : DescribeSize(new ScenarioPlan(campaign)),
            problems = problems.Sorted().Select(p => new { line = p.Line, column = p.Column, text = p.Message }),
            warnings = campaign?.Warnings.Select(p => new { line = p.Line, column = p.Column, text = p.Message }),
        }, ApiDocuments.Options);
    }

    /// <summary>Estimates the run time of a valid campaign on this machine by simulating two blocks of paths.</summary>
    private static string EstimateRunTime(ComponentCatalog catalog, byte[] text, TableSet tables)
    {
        if (CampaignFile.Read(FileName, text, catalog, new DiagnosticBag(), tables) is not { } campaign)
        {
            return "";
        }

        var plan = new ScenarioPlan(campaign);
        var seconds = RunCost.Measure(plan).EstimateSeconds(plan) / Environment.ProcessorCount;
        return $"It takes about {QuantityFormatter.Format(Math.Max(1, seconds), Second.Info)} on this machine.";
    }

    private static string DescribeSize(ScenarioPlan plan) => string.Create(
        CultureInfo.InvariantCulture,
        $"{plan.Cells.Count:N0} configurations \u00d7 {plan.Campaign.PathsText} paths "
        + $"of {plan.Campaign.Ticks:N0} ticks.");

    /// <summary>
    /// Returns the data for completion as JSON: the schema, the measures of each kind and the statistics.
    /// </summary>
    private static string SerialiseCompletions(ComponentCatalog catalog) => JsonSerializer.Serialize(new
    {
        schema = JsonSerializer.Deserialize<JsonElement>(XmlDocs.CreateSchema(catalog)),
        measures = catalog.Components.Values.ToDictionary(k => k.Name, k => k.Ports
            .Where(p => p.Aggregation != Aggregation.None).Select(p => new { name = p.Name, text = p.DisplayName })),
        statistics = StatisticCatalog.Names,
    }, ApiDocuments.Options);
}
