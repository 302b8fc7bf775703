using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Web.Api;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the campaign editor on the page What if: validation, code completion and input files.</summary>
internal static class EditorRoutes
{
    private const string FileName = "campaign";

    public static void MapEditor(this IEndpointRouteBuilder app, RunCache cache)
    {
        var catalog = cache.Source.Catalog;
        var completions = new Lazy<string>(() => SerialiseCompletions(catalog));
        app.MapGet("/what-if/completions.json", (HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "private, max-age=3600";
            return Results.Text(completions.Value, "application/json");
        });
        app.MapPost("/what-if/check", async (HttpContext http, CancellationToken _) =>
        {
            var problems = new DiagnosticBag();
            var campaign = await BindAsync(cache, http, await CampaignRoutes.ReadBodyAsync(http), problems);
            return Results.Text(Describe(campaign, problems, FindFiles(http)), "application/json");
        }).RunInQueue();
        app.MapPost("/what-if/time", async (HttpContext http, CancellationToken stop) =>
        {
            // There is no estimate for a cluster, because the time depends on its other campaigns.
            if (cache.Source.IsCluster)
            {
                return Results.Text("");
            }

            // An estimate takes seconds, so it does not share the turns of the user's checks.
            var queue = http.RequestServices.GetRequiredService<RequestQueue>();
            return Results.Text(await queue.RunRequestAsync("the editor", () => EstimateTimeAsync(cache, http), stop));
        });
        if (app.ServiceProvider.GetService<EditorFiles>() is { } files)
        {
            MapFiles(app, files);
        }
    }

    /// <summary>Records a submission in the audit log, and leads to the page of its run.</summary>
    internal static async Task<IResult> RedirectToRunAsync(
        HttpContext http, string text, Task<SubmitResponse> submission)
    {
        await (http.RequestServices.GetService<AuditLog>()
            ?.LogSubmissionAsync(http, Encoding.UTF8.GetBytes(text), submission) ?? submission);
        return PageResults.Redirect(PageUrls.ForRun((await submission).Campaign));
    }

    private static void MapFiles(IEndpointRouteBuilder app, EditorFiles files)
    {
        app.MapPut("/what-if/files/{name}", async (HttpContext http, string name) =>
        {
            var length = http.Request.ContentLength
                ?? throw new GridException(GridErrorCode.Invalid, "send the header Content-Length");
            http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize =
                EditorFiles.MaxFileBytes;
            await files.SaveAsync(name, length, http.Request.Body, http.RequestAborted);
            return Results.NoContent();
        });
        app.MapPost("/what-if/starter", async (CancellationToken cancellationToken) =>
            Results.Text(await files.CreateCampaignAsync(cancellationToken))).RunInQueue();
        app.MapDelete("/what-if/files/{name}", (string name) =>
        {
            files.Remove(name);
            return Results.NoContent();
        });
    }

    private static EditorFiles? FindFiles(HttpContext http) => http.RequestServices.GetService<EditorFiles>();

    /// <summary>Binds a text with the files, tables and instances that the caller may read.</summary>
    /// <remarks>The tables of an opened run need no search, and may belong to another owner.</remarks>
    internal static async Task<Campaign?> BindAsync(
        RunCache cache, HttpContext http, byte[] text, DiagnosticBag problems, TableSet? ofRun = null)
    {
        // The client may have left while the request waited in the queue.
        http.RequestAborted.ThrowIfCancellationRequested();
        var yaml = Encoding.UTF8.GetString(text);
        var hashes = TableReferences.Find(yaml);
        var tables = ofRun is not null && hashes.All(hash => ofRun.Find(hash) is not null)
            ? new TableSet(hashes.Select(hash => ofRun.Find(hash)!))
            : await cache.Source.FindTablesAsync(hashes, http.Caller());
        var instances = FindInstances(http);
        if (FindFiles(http) is { } files)
        {
            return await files.BindAsync(FileName, text, tables, instances, problems, http.RequestAborted);
        }

        if (instances is null || InstanceReferences.Find(yaml).Count == 0)
        {
            return CampaignFile.Read(FileName, text, cache.Source.Catalog, problems, tables);
        }

        if (await InstanceReferences.ResolveAsync(yaml, instances, cache.Source.Catalog, problems) is not { } resolved)
        {
            return null;
        }

        var allTables = new TableSet([.. tables.All, .. resolved.Tables.All]);
        var resolvedText = Encoding.UTF8.GetBytes(resolved.Text);
        return CampaignFile.Read($"{FileName} with its snapshots", resolvedText, cache.Source.Catalog, problems,
            allTables);
    }

    private static RegistrySource? FindInstances(HttpContext http) =>
        http.RequestServices.GetService<IRegistryService>() is { } registry ? new(registry, http.Caller()) : null;

    /// <summary>Starts a text. It is bound here only if it can name files or registered instances.</summary>
    internal static async Task<SubmitResponse> StartAsync(RunCache cache, HttpContext http, string text)
    {
        if (FindFiles(http) is null && InstanceReferences.Find(text).Count == 0)
        {
            return await cache.Source.StartAsync(text, http.Caller());
        }

        var problems = new DiagnosticBag();
        var campaign = await BindAsync(cache, http, Encoding.UTF8.GetBytes(text), problems)
            ?? throw new GridException(GridErrorCode.Invalid, problems.Sorted()[0].ToString());
        return await cache.Source.StartAsync(campaign.Text, http.Caller(), campaign.Tables);
    }

    /// <summary>
    /// Returns the errors and warnings with their positions, the uploaded files, and the size and input data of a valid
    /// campaign, as JSON.
    /// </summary>
    private static string Describe(Campaign? campaign, DiagnosticBag problems, EditorFiles? files)
    {
        var inputs = campaign is null ? [] : InputDataSummary.List(campaign);
        var result = new
        {
            facts = campaign is null ? null : DescribeSize(new ScenarioPlan(campaign)),
            problems = problems.Sorted().Select(Locate),
            warnings = campaign?.Warnings.Select(Locate),
            files = files?.List(),
            inputs = inputs.Select(DescribeInput),
        };
        return JsonSerializer.Serialize(result, ApiDocuments.Options);
    }

    private static object DescribeInput(InputDataSummary input) =>
        new { title = input.Title, figures = input.Figures.Select(figure => new[] { figure.Label, figure.Value }) };

    /// <summary>Converts a problem. It has a file name only if it is not in the editor's text.</summary>
    private static object Locate(Diagnostic problem) => new
    {
        file = problem.File == FileName ? null : problem.File,
        line = problem.Line,
        column = problem.Column,
        text = problem.Message,
    };

    /// <summary>Estimates the run time of a valid campaign on this machine, unless it has too little memory.</summary>
    private static async Task<string> EstimateTimeAsync(RunCache cache, HttpContext http)
    {
        var text = await CampaignRoutes.ReadBodyAsync(http);
        if (await BindAsync(cache, http, text, new DiagnosticBag()) is not { } campaign)
        {
            return "";
        }

        var memory = WorkerMemory.GetBudget(Environment.ProcessorCount);
        if (WorkerMemory.CheckBudget(new ScenarioPlan(campaign), memory) is { } problem)
        {
            return problem;
        }

        var seconds = RunForecast.Measure(campaign).GetSeconds(Environment.ProcessorCount);
        return $"It takes about {Figures.Format(Math.Max(1, Math.Round(seconds)), Second.Info)} on this machine.";
    }

    private static string DescribeSize(ScenarioPlan plan) => string.Create(
        CultureInfo.InvariantCulture,
        $"{plan.Cells.Count:N0} configurations \u00d7 {plan.Campaign.PathsText} paths "
        + $"of {plan.Campaign.Grid.Describe()}.");

    /// <summary>
    /// Returns the data for completion as JSON: the schema, the measures of each kind and the statistics.
    /// </summary>
    private static string SerialiseCompletions(ComponentCatalog catalog) => JsonSerializer.Serialize(new
    {
        schema = JsonSerializer.Deserialize<JsonElement>(SchemaFile.Get(catalog)),
        measures = catalog.Components.Values.ToDictionary(k => k.Name, k => k.Ports
            .Where(p => p.Aggregation != Aggregation.None).Select(p => new { name = p.Name, text = p.DisplayName })),
        statistics = StatisticCatalog.Names,
    }, ApiDocuments.Options);
}
