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

/// <summary>A campaign file in an editor: what is wrong with it, what it would run, and its run.</summary>
internal static class EditorRoutes
{
    private const string File = "campaign";

    public static void MapTry(this IEndpointRouteBuilder app, RunCache board)
    {
        var catalog = board.Source.Catalog;
        var words = new Lazy<string>(() => WriteWords(catalog));
        app.MapGet("/try", async (HttpContext http, string? example, string? run) =>
        {
            var seen = run is null ? null : await board.FindAsync(http, run);
            if (run is not null && seen is null)
            {
                return PageRoutes.Nothing(http, run);
            }

            var text = seen is not null
                ? await board.OnceAsync(
                    seen, "text", http.Caller(), folder => folder.Campaign.Text, http.RequestAborted)
                : Encoding.UTF8.GetString(ExampleCampaigns.Read(Known(example)));
            return Page(http, text, run is null ? Known(example) : "", "");
        });
        app.MapGet("/try/words.json", (HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "private, max-age=3600";
            return Results.Text(words.Value, "application/json");
        });
        app.MapPost("/try/check", async (HttpContext http, CancellationToken _) =>
        {
            var text = await CampaignRoutes.BodyAsync(http);
            return Results.Text(Check(catalog, text, await FindTablesAsync(board, text, http)), "application/json");
        });
        app.MapPost("/try/time", async (HttpContext http, CancellationToken _) =>
        {
            // What a cluster needs depends on who else computes there.
            var text = await CampaignRoutes.BodyAsync(http);
            return Results.Text(
                board.Source.IsCluster ? "" : TimeOf(catalog, text, await FindTablesAsync(board, text, http)));
        });
        app.MapPost("/try", async (HttpContext http, CancellationToken stop) =>
        {
            var form = await http.Request.ReadFormAsync(stop);
            var text = form["text"].ToString().ReplaceLineEndings("\n");
            try
            {
                http.MustChange();
                var begun = board.Source.StartAsync(text, http.Caller());
                await (http.RequestServices.GetService<AuditLog>()
                    ?.SubmittedAsync(http, Encoding.UTF8.GetBytes(text), begun) ?? begun);
                return Results.Redirect($"/runs/{Uri.EscapeDataString((await begun).Campaign)}");
            }
            catch (GridException e)
            {
                return Page(http, text, "", e.Message);
            }
        }).RequireRateLimiting(RequestLimits.Submit);
    }

    private static IResult Page(HttpContext http, string text, string example, string problem) => http.Page(
        EditorPage.Of(text, ExampleCampaigns.Names, example, problem, http.Caller().Role >= Role.Submitter));

    private static Task<TableSet> FindTablesAsync(RunCache board, byte[] text, HttpContext http) =>
        board.Source.FindTablesAsync(TableReferences.Find(Encoding.UTF8.GetString(text)), http.Caller());

    private static string Known(string? example) =>
        ExampleCampaigns.Names.Contains(example) ? example! : ExampleCampaigns.First;

    /// <summary>Problems with their places; of a sound file what it would run.</summary>
    private static string Check(ComponentCatalog catalog, byte[] text, TableSet tables)
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read(File, text, catalog, problems, tables);
        return JsonSerializer.Serialize(new
        {
            facts = campaign is null ? null : Facts(new ScenarioPlan(campaign)),
            problems = problems.Sorted().Select(p => new { line = p.Line, column = p.Column, text = p.Message }),
            warnings = campaign?.Warnings.Select(p => new { line = p.Line, column = p.Column, text = p.Message }),
        }, ApiDocuments.Options);
    }

    /// <summary>How long a sound file would take on this machine, measured on two blocks of it.</summary>
    private static string TimeOf(ComponentCatalog catalog, byte[] text, TableSet tables)
    {
        if (CampaignFile.Read(File, text, catalog, new DiagnosticBag(), tables) is not { } campaign)
        {
            return "";
        }

        var plan = new ScenarioPlan(campaign);
        var seconds = RunCost.Measure(plan).EstimateSeconds(plan) / Environment.ProcessorCount;
        return $"It takes about {QuantityFormatter.Text(Math.Max(1, seconds), Second.Info)} here.";
    }

    private static string Facts(ScenarioPlan plan) => string.Create(CultureInfo.InvariantCulture,
        $"{plan.Cells.Count:N0} designs, each on {plan.Campaign.PathsText} paths of {plan.Campaign.Ticks:N0} steps.");

    /// <summary>What completion knows: the schema, and the measures of each kind.</summary>
    private static string WriteWords(ComponentCatalog catalog) => JsonSerializer.Serialize(new
    {
        schema = JsonSerializer.Deserialize<JsonElement>(XmlDocs.CreateSchema(catalog)),
        measures = catalog.Components.Values.ToDictionary(k => k.Name, k => k.Ports
            .Where(p => p.Aggregation != Aggregation.None).Select(p => new { name = p.Name, text = p.DisplayName })),
        statistics = StatisticCatalog.Names,
    }, ApiDocuments.Options);
}
