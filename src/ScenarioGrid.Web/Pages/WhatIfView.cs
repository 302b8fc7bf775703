using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.DataFormats;
using ScenarioGrid.Engine.Positions;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the form that assesses a change to a lender's book.</summary>
/// <param name="Choice">The fields.</param>
/// <param name="Books">The files and runs that can be chosen.</param>
/// <param name="CanRun">Whether the user may start campaigns.</param>
public sealed record WhatIfView(WhatIfChoice Choice, IReadOnlyList<(string Value, string Text)> Books, bool CanRun)
    : IPageView
{
    private static readonly (string, string)[] Protocols =
    [
        (nameof(LendingProtocol.AaveV3), "Aave v3"), (nameof(LendingProtocol.Morpho), "Morpho Blue"),
        (nameof(LendingProtocol.Compound), "Compound"), (nameof(LendingProtocol.Maker), "Maker"),
    ];

    /// <summary>The sample lender's policy, as in the tutorial. It applies unless the user types another.</summary>
    private static readonly LendingPolicy SamplePolicy =
        new() { MaxBadDebt = 3e6, Accepted = new Dictionary<string, double> { ["wstETH"] = 140e6 } };

    public PageFrame Frame => new("What if", PageUrls.WhatIf, "what-if") { Scripts = ["what-if.js"] };

    /// <summary>The reason why the book or the change was rejected, or null.</summary>
    public string? Error { get; init; }

    /// <summary>The chosen book, or null if it cannot be read.</summary>
    public PositionBook? Book { get; private init; }

    /// <summary>The files of a book that has positions but no campaign, or null.</summary>
    public StarterFiles? Files { get; init; }

    /// <summary>True if the files are those of the sample lender.</summary>
    public bool IsSample { get; init; }

    /// <summary>The lender, if the book belongs to a campaign.</summary>
    public CampaignLender? Lender { get; private init; }

    /// <summary>The changes, or null if there are none or one is invalid.</summary>
    public BookComparison? Proposal { get; private init; }

    /// <summary>The value of the chosen term today, in a form that can be typed.</summary>
    public string CurrentValue { get; private init; } = "";

    /// <summary>The only value that can be proposed if the chosen term is a switch, and otherwise null.</summary>
    public string? OtherState { get; private init; }

    public bool CanSimulate => CanRun && HasAccounts && Proposal is not null && Obstacle is null;

    public bool HasAccounts => Lender is not null || Files is not null;

    public ChangeSummary? Summary => Proposal is null ? null : ChangeSummary.Create(Proposal);

    public IReadOnlyList<MemoTable> Reserves => Book is null ? [] : ReserveTables.Create(Book);

    public string EditorUrl => Choice.Run is { } run ? PageUrls.ForEditor(run) : PageUrls.Editor;

    public string SimulationNote => (Lender, Files) switch
    {
        _ when Proposal is null => "",
        _ when HasAccounts && Obstacle is { } obstacle => $"This change cannot be simulated: {obstacle}.",
        ({ } lender, _) => $"The simulation keeps the scenario and the limits of {lender.Campaign.Name}, and limits "
            + "the affected loans and collaterals if it does not.",
        (_, not null) when IsSample => "The simulation is a draft, with assumed markets and price moves. By default, "
            + "the sample lender limits bad debt to 3M USD and accepts wstETH=140M.",
        (_, not null) => "The simulation is a draft, with assumed markets, price moves and limits.",
        _ => "A simulation also needs a file of positions.",
    };

    /// <summary>The lists of the form. One without options is hidden.</summary>
    public IEnumerable<SelectField> Fields
    {
        get
        {
            var lenders = Lenders.Select(lender => (lender.Instance.Name, lender.Instance.Name));
            var subjects = Settings.Select(setting => (GetSubject(setting), TermText.GetOwner(setting))).Distinct();
            var terms = Settings.Where(setting => GetSubject(setting) == Choice.Subject)
                .Select(setting => (GetTerm(setting), TermText.GetName(setting)));
            yield return new("book", "Book", Choice.Book, Books);
            yield return new("protocol", "Rules", Choice.Protocol.ToString(), Files is null ? [] : Protocols);
            yield return new("lender", "Lender", Choice.Lender, Lenders.Count > 1 ? [.. lenders] : []);
            yield return new("subject", "Asset or mode", Choice.Subject, [.. subjects]);
            yield return new("term", "Term", Choice.Term, [.. terms]);
        }
    }

    private string? Obstacle => Lender is not null && Proposal is { Additions.Count: > 0 }
        ? CampaignLender.FindAddition(Proposal)
        : new StarterQuestion(Proposal: Proposal).FindObstacle();

    private IReadOnlyList<CampaignLender> Lenders { get; init; } = [];

    private IReadOnlyList<BookSetting> Settings { get; init; } = [];

    /// <summary>Returns the proposal with the oracles and the amounts in the fields.</summary>
    /// <exception cref="FormatException">A field is invalid.</exception>
    internal StarterQuestion CreateQuestion(BookComparison proposal)
    {
        var question = new StarterQuestion(Choice.Protocol, proposal);
        var defaults = IsSample ? SamplePolicy : new LendingPolicy();
        var proposed = question.ApplyRules(proposal.Proposed.Book);
        var accepted = LendingPolicy.ParseAccepted(WhatIfChoice.Split(Choice.Accept), proposed);
        var subjects = Lender is null ? question.FindOracleSubjects(proposal.Current.Book) : [];
        var limit = Choice.MaxBadDebt;
        return question with
        {
            Oracles = ParseOracles(subjects),
            Policy = new LendingPolicy
            {
                Accepted = accepted.UnionBy(defaults.Accepted, entry => entry.Key).ToDictionary(),
                MaxBadDebt = limit.Length == 0 ? defaults.MaxBadDebt : LendingPolicy.ParseDollars(limit),
            },
        };
    }

    /// <summary>Returns the form for the chosen lender of a campaign, or else for its first.</summary>
    internal WhatIfView WithLenders(IReadOnlyList<CampaignLender> lenders) =>
        lenders.OrderBy(lender => lender.Instance.Name != Choice.Lender).FirstOrDefault() is { } chosen
            ? WithBook(chosen.Book) with { Lenders = lenders, Lender = chosen }
            : this with { Error = "No lender of this campaign has a file of positions. Change it in the editor." };

    /// <summary>Returns the form for a book, with the changes applied to it.</summary>
    internal WhatIfView WithBook(PositionBook book)
    {
        var settings = BookSetting.List(book)
            .Where(setting => setting.IsCap || setting.Mode is not null || setting.GetValue(book) < Quantity.None)
            .ToList();
        var chosen = settings.MinBy(s => (GetSubject(s) != Choice.Subject, GetTerm(s) != Choice.Term))!;
        var choice = Choice with { Subject = GetSubject(chosen), Term = GetTerm(chosen) };

        // A value that was typed for another term must not be applied to this one.
        choice = choice == Choice ? choice : choice with { Value = "" };
        var view = this with { Book = book, Choice = choice, Settings = settings, CurrentValue = Format(chosen, book) };
        if (chosen.GetUnit(book) is null)
        {
            view = view with { OtherState = TermText.FormatValue(chosen, 1 - chosen.GetValue(book)) };
        }

        string[] typed = choice.Value.Length > 0 ? [$"{choice.Subject}.{choice.Term}={choice.Value}"] : [];
        string[] changes = [.. choice.Changes, .. typed, .. WhatIfChoice.Split(choice.More)];
        try
        {
            return changes.Length > 0 ? view with { Proposal = ChangeParser.Parse(book, changes) } : view;
        }
        catch (FormatException e)
        {
            return view with { Error = e.Message };
        }
    }

    private Dictionary<string, AssetOracle> ParseOracles(IReadOnlyList<string> subjects)
    {
        var oracles = new Dictionary<string, AssetOracle>();
        foreach (var entry in WhatIfChoice.Split(Choice.Oracles))
        {
            var parts = entry.Split('=', 2, StringSplitOptions.TrimEntries);
            var subject = subjects.FirstOrDefault(name => name.Equals(parts[0], StringComparison.OrdinalIgnoreCase));
            if (subject is null || OracleText.Parse(parts[^1]) is not { } oracle || !oracles.TryAdd(subject, oracle))
            {
                throw new FormatException(subjects.Count == 0
                    ? "a campaign states its own oracles; change them in the editor"
                    : $"write each oracle once, as NAME=TYPE. The names are {string.Join(", ", subjects)}, and the "
                        + $"type is {OracleText.Choices}");
            }
        }

        return oracles;
    }

    private static string GetSubject(BookSetting setting) =>
        setting.Mode is { } mode ? $"modes.{mode}" : setting.Asset!;

    private static string GetTerm(BookSetting setting) =>
        setting is { Mode: not null, Asset: { } asset } ? $"{setting.TermName}.{asset}" : setting.TermName;

    private static string Format(BookSetting setting, PositionBook book)
    {
        var value = setting.GetValue(book);
        if (setting.IsCap && value == 0)
        {
            return StatedTerm.Closed;
        }

        var isTokens = setting is { IsCap: true, Mode: null } && value < Quantity.None;
        return TermText.FormatValue(setting, value) + (isTokens ? $" {setting.Asset}" : "");
    }
}

/// <summary>A drop-down list of a form.</summary>
/// <param name="Name">The name of the field.</param>
/// <param name="Label">The label.</param>
/// <param name="Selected">The chosen value.</param>
/// <param name="Options">The values with their texts.</param>
public sealed record SelectField(
    string Name, string Label, string Selected, IReadOnlyList<(string Value, string Text)> Options);
