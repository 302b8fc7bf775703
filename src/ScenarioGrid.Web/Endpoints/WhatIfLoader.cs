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
/// It opens the source or the edited text, and writes the valid changes to the book and to the inputs into that text.
/// The fields always show that text. While an edit is rejected, there is no campaign to estimate, run or download.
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
    private readonly List<string> _errors = [];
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
            var opened = await loader.OpenAsync(files);
            loader.CheckFingerprint(opened.Campaign);
            var withBook = await loader.ChangeBookAsync(opened);
            return loader.Show(await loader.ChangeInputsAsync(withBook));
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

    private static async Task<CampaignLink[]> ListSourcesAsync(
        RunCache cache, HttpContext http, BookFiles? files, string? openRun)
    {
        var runs = (await cache.GetRunsAsync(http.Caller(), http.RequestAborted)).All.Select(run => run.Summary)
            .OrderByDescending(run => run.StartedUtc, StringComparer.Ordinal).Select(run => run.Id);
        var ids = runs.Take(MaxListedRuns).Union(openRun is null ? [] : [openRun]);

        // A silo reads no files, so it cannot open the examples that have some.
        var examples = ExampleCampaigns.Links
            .Where(link => files is not null || ExampleCampaigns.FindInputFiles(link.Name).Count == 0);
        var names = (files?.List() ?? []).ToLookup(name => files!.IsExample(name));
        return
        [
            .. names[false].Select(name => new CampaignLink("Your files", name, name)),
            .. ids.Select(id => new CampaignLink("Runs", WhatIfChoice.RunPrefix + id, id)), .. examples,
            .. names[true].Select(name => new CampaignLink("Sample books", name, name)),
        ];
    }

    private static string FindDefaultSource(BookFiles? files)
    {
        var example = files is null ? ExampleCampaigns.DefaultWithoutFiles : ExampleCampaigns.DefaultName;
        return files?.List().FirstOrDefault(name => !files.IsExample(name)) ?? WhatIfChoice.ExamplePrefix + example;
    }

    private static GridException Reject(string message) => new(GridErrorCode.Invalid, message);

    private static GridException RejectChange(IReadOnlyList<Diagnostic> problems) =>
        Reject($"This cannot be simulated: {problems[0].Message}");

    /// <summary>Binds the campaign of a run of any version, because a what-if computes all its figures anew.</summary>
    private static async Task<OpenedRun> ReadRunAsync(RunRecord record)
    {
        var campaign = (await record.ReadInputsAsync()).Bind(record.Catalog);
        var report = campaign.Current is null
            ? await new RunViews(record).FindReportAsync()
            : await record.ReadReportAsync();
        var reported = campaign.Current is null && report is { ChosenCell: { } cell }
            ? (await RecordedResults.OpenAsync(record)).Columns.Grid.Settings(cell)
            : null;
        return new OpenedRun(campaign, reported, report is null ? [] : [.. Remedy.ListFindings(report)]);
    }

    private async Task<WhatIfText> OpenAsync(BookFiles? files)
    {
        var choice = _view.Choice;
        if (choice.Run is { } id && await _cache.FindAsync(_http, id) is { } run)
        {
            _run = await _cache.GetOrReadAsync(run, "campaign", _http.Caller(), ReadRunAsync, _http.RequestAborted);
        }

        if (choice.EditedText is null && _run is { Campaign: var stored })
        {
            _view = _view with { Text = stored.Text };
            return new WhatIfText(stored.Text, stored, BindAsync);
        }

        var text = (choice.EditedText ?? ReadSource(files)).TrimStart('\ufeff').ReplaceLineEndings("\n");
        _view = _view with { Text = text };
        try
        {
            return new WhatIfText(text, await BindAsync(text), BindAsync);
        }
        catch (CampaignException e) when (_view.Book is not null)
        {
            // The user has not written this text, so its lines mean nothing.
            throw RejectChange(e.Diagnostics);
        }
    }

    private string ReadSource(BookFiles? files)
    {
        var source = _view.Choice.Source;
        if (_view.Choice.Run is not null || !_view.Sources.Any(listed => listed.Source == source))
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

    private async Task<Campaign> BindAsync(string text)
    {
        var problems = new DiagnosticBag();
        var bytes = Encoding.UTF8.GetBytes(text);
        return await EditorRoutes.BindAsync(_cache, _http, bytes, problems, _run?.Campaign.Tables)
            ?? throw new CampaignException(problems);
    }

    /// <summary>Rejects other files than those of a link. The bound text has the hash of every file.</summary>
    private void CheckFingerprint(Campaign opened)
    {
        if (_view.Choice.Fingerprint is { Length: > 0 } expected && expected != WhatIfChoice.ComputeHash(opened.Text))
        {
            _view = _view with { Book = null, HasOtherFiles = true };
            throw Reject("The campaign's files have changed since this page was last used, so nothing was computed. "
                + "Your edits are kept. Add the original files on the tab YAML, or use the present ones.");
        }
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
        return StarterCampaign.Create(book, names, null, problems, question)
            ?? throw RejectChange(problems.Sorted());
    }

    private async Task<WhatIfText> ChangeBookAsync(WhatIfText text)
    {
        // The campaign for the files of a book was written with the changes.
        if (_view.Book is not null || !_view.Choice.ChangesBook)
        {
            return text;
        }

        try
        {
            var changed = await text.WriteAsync(ProposeTerms(text.Campaign));
            _view = _view with { Choice = _view.Choice.Adopt(changed.Text) };
            return changed;
        }
        catch (CampaignException e)
        {
            _errors.Add(RejectChange(e.Diagnostics).Message);
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid)
        {
            _errors.Add(e.Message);
        }

        return text;
    }

    /// <summary>Returns the text of a campaign whose proposal has the terms of the tab Book.</summary>
    private string ProposeTerms(Campaign campaign)
    {
        var tab = BookChangeView.FromLenders(_view.Choice, CampaignLender.Find(campaign));
        if (tab is not { Error: null, Lender: { } lender })
        {
            throw Reject(tab?.Error ?? "No lender of this campaign has a book to change. Press Reset.");
        }

        if (tab.Proposal is not { } proposal)
        {
            var withdrawals = lender.TermKeys.Select(key => new WhatIfEdit(EditKind.Proposed, key, ""));
            return WhatIfEditor.Apply(new WhatIfInputs(campaign), withdrawals);
        }

        var problems = new DiagnosticBag();
        return lender.Propose(proposal, problems)?.Text ?? throw new CampaignException(problems);
    }

    private async Task<WhatIfText> ChangeInputsAsync(WhatIfText text)
    {
        if (_view.Choice.Edits.Count == 0)
        {
            return text;
        }

        var (edited, errors) = await text.EditAsync(ListInputs(text.Campaign), _view.Choice.Edits);
        _errors.AddRange(errors.Values);
        var choice = _view.Choice with { Edits = [.. errors.Keys] };
        if (edited.Text != text.Text)
        {
            choice = _view.Book is null ? choice with { EditedText = edited.Text } : choice.Adopt(edited.Text);
            _view = _view with { Book = null };
        }

        _view = _view with { Choice = choice };
        return edited;
    }

    private WhatIfInputs ListInputs(Campaign campaign) => new(campaign, _run?.FindReported(campaign));

    private WhatIfView Show(WhatIfText text) => _view with
    {
        Text = text.Text,
        Fingerprint = WhatIfChoice.ComputeHash(text.Campaign.Text),
        Inputs = ListInputs(text.Campaign),
        Book = _view.Book ?? BookChangeView.FromLenders(_view.Choice, CampaignLender.Find(text.Campaign)),
        Remedies = Remedy.List(text.Campaign, _run?.Findings ?? []),
        Campaign = _errors.Count == 0 ? text.Campaign : null,
        Error = _errors.Count == 0 ? null : string.Join('\n', _errors),
    };

    /// <summary>The campaign of a run, with the settings that it reports if it has no current configuration.</summary>
    private sealed record OpenedRun(Campaign Campaign, double[]? Reported, IReadOnlyList<OpenFinding> Findings)
    {
        /// <summary>Returns the reported settings, unless an edit has changed the sweep.</summary>
        public double[]? FindReported(Campaign edited)
        {
            static IEnumerable<(string, double)> ListLevels(Campaign campaign) => campaign.Sweep.Axes.SelectMany(
                axis => Enumerable.Range(0, axis.Levels), (axis, level) => (axis.Name, axis.Value(level)));
            var isSame = edited.Current is null && ListLevels(edited).SequenceEqual(ListLevels(Campaign));
            return isSame ? Reported : null;
        }
    }
}
