using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Runs;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Builds the campaign of the page What if for one request.</summary>
/// <remarks>
/// It opens the source or the edited text, applies the changes to the book, and then those to the inputs. An error ends
/// these steps, and the page shows what the earlier ones produced.
/// </remarks>
internal sealed class WhatIfLoader
{
    private const string SampleBook = "data/sample-assets.csv";
    private const int MaxListedRuns = 20;

    /// <summary>The sample lender's policy, as in the tutorial.</summary>
    private static readonly LendingPolicy SamplePolicy =
        new() { MaxBadDebt = 3e6, Accepted = new Dictionary<string, double> { ["wstETH"] = 140e6 } };

    private readonly RunCache _cache;
    private readonly HttpContext _http;
    private WhatIfView _view;

    /// <summary>The settings that the opened run reports, if it has no current configuration.</summary>
    private double[]? _reported;

    private WhatIfLoader(RunCache cache, HttpContext http, WhatIfView view)
    {
        _cache = cache;
        _http = http;
        _view = view;
    }

    /// <summary>Returns the page for some fields.</summary>
    /// <exception cref="GridException">The source does not exist.</exception>
    public static async Task<WhatIfView> LoadAsync(RunCache cache, HttpContext http, WhatIfChoice choice)
    {
        var files = http.RequestServices.GetService<EditorFiles>()?.Books;
        var sources = await ListSourcesAsync(cache, http, files, choice.Run);
        choice = choice.Source.Length > 0 ? choice : choice with { Source = FindDefaultSource(files) };
        var view = new WhatIfView(choice, sources, CanRun: http.Caller().Role >= Role.Submitter)
        {
            MaxFileBytes = files is null ? null : EditorFiles.MaxFileBytes,
        };
        var loader = new WhatIfLoader(cache, http, view);
        try
        {
            var campaign = loader.ChangeInputs(await loader.OpenAsync(files));
            return loader._view with { Campaign = campaign };
        }
        catch (CampaignException e)
        {
            return loader._view with { Error = Describe(e) };
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid)
        {
            return loader._view with { Error = e.Message };
        }
    }

    /// <summary>Returns the first error. One in a changed input is located by its setting instead of a line.</summary>
    public static string Describe(CampaignException exception)
    {
        var error = exception.Diagnostics[0];
        return error.File.Split(' ', 2) is ["--set", var setting] ? $"{setting}: {error.Message}" : error.ToString();
    }

    private static async Task<(string Value, string Text)[]> ListSourcesAsync(
        RunCache cache, HttpContext http, BookFiles? files, string? openRun)
    {
        var runs = (await cache.GetRunsAsync(http.Caller(), http.RequestAborted)).All.Select(run => run.Summary)
            .OrderByDescending(run => run.StartedUtc, StringComparer.Ordinal).Select(run => run.Id);
        var ids = runs.Take(MaxListedRuns).Union(openRun is null ? [] : [openRun]);

        // A silo reads no files, so it cannot open the examples that have some.
        var examples = ExampleCampaigns.Names
            .Where(name => files is not null || ExampleCampaigns.FindInputFiles(name).Count == 0);
        var names = (files?.List() ?? []).Select(name => (name, files!.IsExample(name) ? $"Example: {name}" : name));
        return
        [
            .. names, .. ids.Select(id => (WhatIfChoice.RunPrefix + id, $"Run {id}")),
            .. examples.Select(name => (WhatIfChoice.ExamplePrefix + name, $"Example: {name}")),
        ];
    }

    private static string FindDefaultSource(BookFiles? files)
    {
        var example = files is null ? ExampleCampaigns.DefaultWithoutFiles : ExampleCampaigns.DefaultName;
        return files?.List().FirstOrDefault(name => !files.IsExample(name)) ?? WhatIfChoice.ExamplePrefix + example;
    }

    private static GridException Reject(string message) => new(GridErrorCode.Invalid, message);

    private static GridException RejectChange(DiagnosticBag problems) =>
        Reject($"This cannot be simulated: {problems.Sorted()[0].Message}");

    /// <summary>Binds the campaign of a run of any version, because a what-if computes all its figures anew.</summary>
    private static async Task<(Campaign Campaign, double[]? Reported)> ReadRunAsync(RunRecord record)
    {
        var campaign = (await record.ReadInputsAsync()).Bind(record.Catalog);
        return campaign.Current is null && await new RunViews(record).FindReportAsync() is { ChosenCell: { } cell }
            ? (campaign, (await RecordedResults.OpenAsync(record)).Columns.Grid.Settings(cell))
            : (campaign, null);
    }

    private async Task<Campaign> OpenAsync(BookFiles? files)
    {
        var choice = _view.Choice;
        if (choice.EditedText is { } text)
        {
            return ChangeBook(await BindAsync(text));
        }

        if (choice.Run is { } id && await _cache.FindAsync(_http, id) is { } run)
        {
            var (campaign, reported) = await _cache.GetOrReadAsync(
                run, "campaign", _http.Caller(), ReadRunAsync, _http.RequestAborted);
            _view = _view with { Text = campaign.Text };
            _reported = reported;
            return ChangeBook(campaign);
        }

        if (choice.Run is not null || !_view.Sources.Any(source => source.Value == choice.Source))
        {
            throw new GridException(GridErrorCode.NotFound, $"there is no source {Diagnostic.Quote(choice.Source)}");
        }

        var isExample = choice.Source.StartsWith(WhatIfChoice.ExamplePrefix, StringComparison.Ordinal);
        if (!isExample && !BookFiles.IsCampaign(choice.Source))
        {
            return await BindAsync(WriteStarter(files!, choice.Source));
        }

        var bytes = isExample
            ? ExampleCampaigns.Read(choice.Source[WhatIfChoice.ExamplePrefix.Length..])
            : files!.ReadCampaign(choice.Source);
        return ChangeBook(await BindAsync(Encoding.UTF8.GetString(bytes)));
    }

    private async Task<Campaign> BindAsync(string text)
    {
        _view = _view with { Text = text };
        var problems = new DiagnosticBag();
        return await EditorRoutes.BindAsync(_cache, _http, Encoding.UTF8.GetBytes(text), problems)
            ?? throw new CampaignException(problems);
    }

    /// <summary>Returns the text of a first campaign for the files of a book and the changes to it.</summary>
    private string WriteStarter(BookFiles files, string name)
    {
        var (book, names) = files.ReadBook(name);
        var tab = BookChangeView.FromBook(_view.Choice, book);
        _view = _view with { Book = tab };
        var question = new StarterQuestion(_view.Choice.Protocol, tab.Proposal)
        {
            Policy = name == SampleBook && files.IsExample(name) ? SamplePolicy : new(),
        };
        if (tab.Error is not null || names is null)
        {
            throw Reject(tab.Error ?? "A simulation also needs a file of positions.");
        }

        if (question.FindObstacle() is { } obstacle)
        {
            throw Reject($"This cannot be simulated: {obstacle}");
        }

        var problems = new DiagnosticBag();
        return StarterCampaign.Create(book, names, null, problems, question) ?? throw RejectChange(problems);
    }

    private Campaign ChangeBook(Campaign campaign)
    {
        var tab = BookChangeView.FromLenders(_view.Choice, CampaignLender.Find(campaign));
        _view = _view with { Book = tab };
        if (tab is not { Proposal: { } proposal, Lender: { } lender })
        {
            return tab?.Error is { } error ? throw Reject(error) : campaign;
        }

        var problems = new DiagnosticBag();
        return lender.Propose(proposal, problems) ?? throw RejectChange(problems);
    }

    private Campaign ChangeInputs(Campaign campaign)
    {
        // A change to the book is the whole proposal. Other terms would make its exact figures wrong.
        var inputs = new WhatIfInputs(campaign, _reported);
        var offered = inputs.All.Where(input => input.Group != InputGroup.Terms || _view.Book?.Proposal is null);
        _view = _view with { Inputs = [.. offered] };
        var values = _view.Choice.Inputs.IntersectBy(_view.Inputs.Select(input => input.Name), entry => entry.Key)
            .ToDictionary();
        _view = _view with { Settings = inputs.GetSettings(values) };
        try
        {
            return inputs.Apply(values);
        }
        catch (CampaignException e) when (inputs.FindLabel(e.Diagnostics[0]) is { } label)
        {
            throw Reject($"{label}: {e.Diagnostics[0].Message}");
        }
    }
}
