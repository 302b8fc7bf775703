using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the form that shows the exact figures of a change to a book, and simulates it.</summary>
internal static class WhatIfRoutes
{
    private const string SampleBook = "data/sample-assets.csv";
    private const int MaxListedRuns = 20;
    private const int MaxDefaultBooks = 4;

    public static void MapWhatIf(this IEndpointRouteBuilder app, RunCache cache)
    {
        app.MapGet(PageUrls.WhatIf, async (HttpContext http, string? run) =>
        {
            var choice = WhatIfChoice.Read(name => http.Request.Query[name]);
            var view = await LoadAsync(
                cache, http, run is null ? choice : choice with { Book = WhatIfChoice.RunPrefix + run });

            // A campaign without a book can only be changed as text.
            return run is not null && view.Book is null
                ? Results.Redirect(PageUrls.ForEditor(run))
                : http.Page<WhatIfPage, WhatIfView>(view);
        });
        app.MapPost(PageUrls.WhatIf, async (HttpContext http, CancellationToken cancellationToken) =>
        {
            http.RequireSubmitter();
            var form = await http.Request.ReadFormAsync(cancellationToken);
            var view = await LoadAsync(cache, http, WhatIfChoice.Read(name => form[name]));
            try
            {
                var campaign = await CreateCampaignAsync(cache, http, view);
                var submission = cache.Source.StartAsync(campaign.Text, http.Caller(), campaign.Tables);
                return await EditorRoutes.RedirectToRunAsync(http, campaign.Text, submission);
            }
            catch (GridException e) when (e.Code != GridErrorCode.Internal)
            {
                return http.Page<WhatIfPage, WhatIfView>(view with { Error = view.Error ?? e.Message });
            }
        }).RequireRateLimiting(RequestLimits.Submit);
    }

    private static async Task<WhatIfView> LoadAsync(RunCache cache, HttpContext http, WhatIfChoice choice)
    {
        var files = http.RequestServices.GetService<EditorFiles>()?.Books;
        var names = files?.List() ?? [];
        var runs = (await cache.GetRunsAsync(http.Caller(), http.RequestAborted)).All.Select(run => run.Summary)
            .OrderByDescending(run => run.StartedUtc, StringComparer.Ordinal).Select(run => run.Id);
        var ids = runs.Where((id, index) => index < MaxListedRuns || id == choice.Run).Distinct();
        (string Value, string Text)[] books =
        [
            .. names.Select(name => (name, files!.IsExample(name) ? $"Example: {name}" : name)),
            .. ids.Select(id => (WhatIfChoice.RunPrefix + id, $"Run {id}")),
        ];
        var form = new WhatIfView(choice, books, CanRun: http.Caller().Role >= Role.Submitter);
        if (choice.Book.Length > 0 || books.Length == 0)
        {
            return await OpenAsync(cache, http, files, form);
        }

        // A campaign or run without a book is passed over. A file of assets is shown even if it has an error.
        var candidates = books.Select(book => book.Value).Where((name, at) => at == 0 || !BookFiles.IsCampaign(name));
        foreach (var name in candidates.Take(MaxDefaultBooks))
        {
            var view = await OpenAsync(cache, http, files, form with { Choice = choice with { Book = name } });
            if (view.Book is not null || (view.Choice.Run is null && !BookFiles.IsCampaign(name)))
            {
                return view;
            }
        }

        return await OpenAsync(cache, http, files, form);
    }

    private static async Task<WhatIfView> OpenAsync(RunCache cache, HttpContext http, BookFiles? files, WhatIfView view)
    {
        var choice = view.Choice;
        try
        {
            if (choice.Run is { } id && await cache.FindAsync(http, id) is { } snapshot)
            {
                return view.WithLenders(await cache.GetOrComputeAsync(
                    snapshot, "lenders", http.Caller(), run => CampaignLender.Find(run.Campaign), http.RequestAborted));
            }

            return choice.Run is null && view.Books.Any(book => book.Value == choice.Book)
                ? await ReadFileAsync(cache, http, files!, view)
                : view with { Error = "Choose a book, or a campaign or run that has one." };
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid)
        {
            return view with { Error = e.Message };
        }
    }

    private static async Task<WhatIfView> ReadFileAsync(
        RunCache cache, HttpContext http, BookFiles files, WhatIfView view)
    {
        var name = view.Choice.Book;
        if (!BookFiles.IsCampaign(name))
        {
            var (book, names) = files.ReadBook(name);
            return view.WithBook(book) with { Files = names, IsSample = name == SampleBook && files.IsExample(name) };
        }

        var problems = new DiagnosticBag();
        return await EditorRoutes.BindAsync(cache, http, files.ReadCampaign(name), problems) is { } campaign
            ? view.WithLenders(CampaignLender.Find(campaign))
            : view with { Error = problems.Sorted()[0].ToString() };
    }

    private static StarterQuestion ReadQuestion(WhatIfView view, BookComparison proposal)
    {
        try
        {
            return view.CreateQuestion(proposal);
        }
        catch (FormatException e)
        {
            throw new GridException(GridErrorCode.Invalid, $"Limits and oracles: {e.Message}");
        }
    }

    private static async Task<Campaign> CreateCampaignAsync(RunCache cache, HttpContext http, WhatIfView view)
    {
        if (view is not { Proposal: { } proposal, HasAccounts: true })
        {
            throw new GridException(GridErrorCode.Invalid, "A simulation needs positions and a proposed value.");
        }

        var problems = new DiagnosticBag();
        var question = ReadQuestion(view, proposal);
        var campaign = view.Lender?.Propose(proposal, problems, question.Policy);
        if (view.Files is { } files && StarterCampaign.Create(view.Book!, files, null, problems, question) is { } text)
        {
            campaign = await EditorRoutes.BindAsync(cache, http, Encoding.UTF8.GetBytes(text), problems);
        }

        return campaign ?? throw new GridException(
            GridErrorCode.Invalid, $"This change cannot be simulated: {problems.Sorted()[0].Message}");
    }
}
