using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Runs;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Builds the campaign of the page What if for one request.</summary>
/// <remarks>
/// It opens the source or the edited text, and writes the changes to the book and then those to the inputs into that
/// text. The campaign is always the one that the text defines. An error ends these steps, and the page shows what the
/// earlier ones produced.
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

    /// <summary>The run that is the source, or null.</summary>
    private OpenedRun? _run;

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
        if (choice.AwaitsText)
        {
            return view;
        }

        var loader = new WhatIfLoader(cache, http, view);
        try
        {
            var opened = loader.CheckFingerprint(await loader.OpenAsync(files));
            var (text, campaign) = await loader.ChangeInputsAsync(await loader.ChangeBookAsync(opened));
            return loader._view with { Campaign = campaign, ChangedText = text };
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
    private static async Task<OpenedRun> ReadRunAsync(RunRecord record)
    {
        var campaign = (await record.ReadInputsAsync()).Bind(record.Catalog);
        return campaign.Current is null && await new RunViews(record).FindReportAsync() is { ChosenCell: { } cell }
            ? new(campaign, (await RecordedResults.OpenAsync(record)).Columns.Grid.Settings(cell))
            : new(campaign, null);
    }

    private async Task<Draft> OpenAsync(BookFiles? files)
    {
        var choice = _view.Choice;
        if (choice.Run is { } id && await _cache.FindAsync(_http, id) is { } run)
        {
            _run = await _cache.GetOrReadAsync(run, "campaign", _http.Caller(), ReadRunAsync, _http.RequestAborted);
        }

        if (choice.EditedText is null && _run is { Campaign: var stored })
        {
            _view = _view with { Text = stored.Text };
            return new Draft(stored.Text, stored);
        }

        var text = (choice.EditedText ?? ReadSource(files)).TrimStart('\ufeff').ReplaceLineEndings("\n");
        _view = _view with { Text = text };
        return await BindAsync(text);
    }

    private string ReadSource(BookFiles? files)
    {
        var source = _view.Choice.Source;
        if (_view.Choice.Run is not null || !_view.Sources.Any(listed => listed.Value == source))
        {
            throw new GridException(GridErrorCode.NotFound, $"there is no source {Diagnostic.Quote(source)}");
        }

        if (source.StartsWith(WhatIfChoice.ExamplePrefix, StringComparison.Ordinal))
        {
            return Encoding.UTF8.GetString(ExampleCampaigns.Read(source[WhatIfChoice.ExamplePrefix.Length..]));
        }

        return BookFiles.IsCampaign(source)
            ? Encoding.UTF8.GetString(files!.ReadCampaign(source))
            : WriteStarter(files!, source);
    }

    private async Task<Draft> BindAsync(string text)
    {
        var problems = new DiagnosticBag();
        var bytes = Encoding.UTF8.GetBytes(text);
        var campaign = await EditorRoutes.BindAsync(_cache, _http, bytes, problems, _run?.Campaign.Tables);
        return new Draft(text, campaign ?? throw new CampaignException(problems));
    }

    /// <summary>Rejects other files than those of a link. The bound text has the hash of every file.</summary>
    private Draft CheckFingerprint(Draft opened)
    {
        var fingerprint = WhatIfChoice.ComputeHash(opened.Campaign.Text);
        if (_view.Choice.Fingerprint is { Length: > 0 } expected && expected != fingerprint)
        {
            _view = _view with { Book = null };
            throw Reject("The campaign or its files have changed since this page was last used, so nothing was "
                + "computed. Add the original files on the tab YAML, or make any edit to use the present ones.");
        }

        _view = _view with { Fingerprint = fingerprint };
        return opened;
    }

    /// <summary>Writes the changes of a campaign into the user's text.</summary>
    private async Task<Draft> WriteAsync(Draft draft, Campaign changed)
    {
        if (changed.Text == draft.Campaign.Text)
        {
            return draft;
        }

        // The bound description also has the notes of included files.
        var written = await BindAsync(YamlPatch.Apply(draft.Text, draft.Campaign.Text, changed.Text));
        return YamlPatch.Matches(written.Campaign.Text, changed.Text, ignoredKey: "description")
            ? written
            : throw Reject("An included file or a group of instances overrides this change. Make it on the tab YAML.");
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

    private async Task<Draft> ChangeBookAsync(Draft draft)
    {
        // The campaign for the files of a book was written with the changes.
        if (_view.Book is not null)
        {
            return draft;
        }

        var tab = BookChangeView.FromLenders(_view.Choice, CampaignLender.Find(draft.Campaign));
        _view = _view with { Book = tab };
        if (tab is not { Error: null, Proposal: { } proposal, Lender: { } lender })
        {
            return tab?.Error is { } error ? throw Reject(error) : draft;
        }

        var problems = new DiagnosticBag();
        return await WriteAsync(draft, lender.Propose(proposal, problems) ?? throw RejectChange(problems));
    }

    private async Task<Draft> ChangeInputsAsync(Draft draft)
    {
        var inputs = new WhatIfInputs(draft.Campaign, _run?.FindReported(draft.Campaign));
        var values = _view.Choice.Inputs;
        _view = _view with { Inputs = inputs.All, Settings = inputs.GetSettings(values) };
        if (values.Count == 0)
        {
            return draft;
        }

        if (_view.Book is { Lender: null } or { Proposal: not null })
        {
            _view = _view with { Choice = _view.Choice.Adopt(draft.Text), Text = draft.Text, Fingerprint = "" };
        }

        _view = _view with { Book = null };
        try
        {
            var changed = await WriteAsync(draft, inputs.Apply(values));
            var lenders = CampaignLender.Find(changed.Campaign);
            _view = _view with { Book = BookChangeView.FromLenders(_view.Choice, lenders) };
            return changed;
        }
        catch (CampaignException e) when (inputs.FindLabel(e.Diagnostics[0]) is { } label)
        {
            throw Reject($"{label}: {e.Diagnostics[0].Message}");
        }
    }

    /// <summary>A text as the user writes it, and the campaign that it defines.</summary>
    private sealed record Draft(string Text, Campaign Campaign);

    /// <summary>The campaign of a run, with the settings that it reports if it has no current configuration.</summary>
    private sealed record OpenedRun(Campaign Campaign, double[]? Reported)
    {
        /// <summary>Returns the reported settings, unless an edit has changed the sweep.</summary>
        public double[]? FindReported(Campaign edited)
        {
            static IEnumerable<(string, double)> ListLevels(Campaign campaign) => campaign.Sweep.Axes.SelectMany(
                axis => Enumerable.Range(0, axis.Levels), (axis, level) => (axis.Name, axis.Value(level)));
            return Reported is not null && ListLevels(edited).SequenceEqual(ListLevels(Campaign)) ? Reported : null;
        }
    }
}
