using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the tab that shows the exact figures of a change to a lender's book.</summary>
/// <param name="Choice">The fields, with a subject and a term that the book has.</param>
/// <param name="Book">The book.</param>
public sealed record BookChangeView(WhatIfChoice Choice, PositionBook Book)
{
    private static readonly (string, string)[] Protocols =
    [
        (nameof(LendingProtocol.AaveV3), "Aave v3"), (nameof(LendingProtocol.Morpho), "Morpho Blue"),
        (nameof(LendingProtocol.Compound), "Compound"), (nameof(LendingProtocol.Maker), "Maker"),
    ];

    /// <summary>The reason why a change was rejected, or null.</summary>
    public string? Error { get; private init; }

    /// <summary>The lender, if the book belongs to a campaign.</summary>
    public CampaignLender? Lender { get; private init; }

    /// <summary>All changes if the request has some, and null if none is left or one is invalid.</summary>
    public BookComparison? Proposal { get; private init; }

    /// <summary>The changes of the text and of the request, each as ASSET.TERM=VALUE.</summary>
    public IReadOnlyList<string> Changes { get; private init; } = [];

    /// <summary>The proposed value of the chosen term, or an empty text.</summary>
    public string ProposedValue => Changes.Select(change => change.Split('=', 2))
        .FirstOrDefault(parts => parts[0] == $"{Choice.Subject}.{Choice.Term}")?[^1] ?? "";

    /// <summary>The reason why the list lacks the threshold of the chosen asset, or null.</summary>
    public string? Note => Settings.Any(setting => GetSubject(setting) == Choice.Subject && setting.Mode is null)
        ? DescribeIdle(new BookSetting(BookTerm.LiquidationThreshold, Choice.Subject), Book)
        : null;

    /// <summary>The value of the chosen term today, in a form that can be typed.</summary>
    public string CurrentValue { get; private init; } = "";

    /// <summary>The only value that can be proposed if the chosen term is a switch, and otherwise null.</summary>
    public string? OtherState { get; private init; }

    public ChangeSummary? Summary =>
        Error is null && (Proposal ?? Lender?.FindProposal()) is { } changes ? ChangeSummary.Create(changes) : null;

    public IReadOnlyList<TextTable> Reserves => field ??= ReserveTables.Create(Book);

    /// <summary>The figures of the accounts. They stand in for those of the reserves if the files give none.</summary>
    public ExposureText? Exposure =>
        Reserves.Count == 0 && Book.Accounts.Count > 0 ? new(new BookExposure(Book)) : null;

    /// <summary>The lists of the form. One without options is hidden.</summary>
    public IEnumerable<SelectField> Fields
    {
        get
        {
            var lenders = Lenders.Select(lender => (lender.Instance.Name, lender.Instance.Name));
            var subjects = Settings.Select(setting => (GetSubject(setting), TermText.GetOwner(setting))).Distinct();
            var terms = Settings.Where(setting => GetSubject(setting) == Choice.Subject)
                .Select(setting => (GetTerm(setting), TermText.GetName(setting)));
            yield return new("protocol", "Rules", Choice.Protocol.ToString(), Lender is null ? Protocols : []);
            yield return new("lender", "Lender", Choice.Lender, Lenders.Count > 1 ? [.. lenders] : []);
            yield return new("subject", "Asset or mode", Choice.Subject, [.. subjects]);
            yield return new("term", "Term", Choice.Term, [.. terms]);
        }
    }

    private IReadOnlyList<CampaignLender> Lenders { get; init; } = [];

    private IReadOnlyList<BookSetting> Settings { get; init; } = [];

    /// <summary>Returns the tab for the chosen lender or else the first, or null if there is none.</summary>
    internal static BookChangeView? FromLenders(WhatIfChoice choice, IReadOnlyList<CampaignLender> lenders) =>
        lenders.OrderBy(lender => lender.Instance.Name != choice.Lender).FirstOrDefault() is { } chosen
            ? FromBook(choice, chosen.Book, chosen.FindProposedTerms()) with { Lenders = lenders, Lender = chosen }
            : null;

    /// <summary>Returns the tab for a book, with the changes applied to it. They join a stated proposal.</summary>
    internal static BookChangeView FromBook(WhatIfChoice given, PositionBook book, BookComparison? stated = null)
    {
        var settings = BookSetting.List(book)
            .Where(setting => setting.IsCap || setting.Mode is not null || setting.GetValue(book) < Quantity.None)
            .Where(setting => DescribeIdle(setting, book) is null).ToList();
        var chosen = settings.MinBy(s => (GetSubject(s) != given.Subject, GetTerm(s) != given.Term))!;
        var choice = given with { Subject = GetSubject(chosen), Term = GetTerm(chosen) };
        var view = new BookChangeView(choice, book) { Settings = settings, CurrentValue = Format(chosen, book) };
        if (chosen.GetUnit(book) is null)
        {
            view = view with { OtherState = TermText.FormatValue(chosen, 1 - chosen.GetValue(book)) };
        }

        static string[] Merge(IEnumerable<string> changes) =>
            Array.FindAll(WhatIfChoice.KeepLatest(changes), change => !change.EndsWith('='));
        view = view with { Changes = Merge((stated?.Changes ?? []).Select(Format).Concat(choice.Changes)) };
        var all = Merge(view.Changes.Concat(choice.MoreChanges));
        try
        {
            var proposal = choice.ChangesBook && all.Length > 0 ? ChangeParser.Parse(book, all) : null;
            var errors = (proposal?.Changes ?? []).Select(change => DescribeIdle(change.Setting, book));
            return view with { Proposal = proposal, Error = errors.FirstOrDefault(error => error is not null) };
        }
        catch (FormatException e)
        {
            return view with { Error = e.Message };
        }
    }

    /// <summary>Returns the error for a term that neither a position nor a new loan has, or null.</summary>
    private static string? DescribeIdle(BookSetting setting, PositionBook book)
    {
        var isBonus = setting.Term == BookTerm.LiquidationBonus;
        var isOwnTerm = isBonus || setting.Term is BookTerm.LiquidationThreshold;
        var index = isOwnTerm && setting.Mode is null ? book.IndexOfAsset(setting.Asset!) : -1;
        if (index < 0 || book.Assets[index].Supplied is not null)
        {
            return null;
        }

        var pledges = book.Accounts.SelectMany(account => account.Holdings)
            .Where(holding => holding.Asset == index && holding.Supplied > 0);
        if (!pledges.Any() || pledges.Any(holding => (isBonus ? holding.Bonus : holding.Threshold) is null))
        {
            return null;
        }

        var remedy = isBonus ? "" : $" Instead, set the threshold cut of {setting.Asset} on the tab Inputs.";
        return $"Every position in {setting.Asset} has its own {TermText.GetName(setting)}, so that of the asset "
            + $"reaches none.{remedy}";
    }

    private static string Format(BookChange change)
    {
        var isClosed = change is { Setting.IsCap: true, Proposed: 0 };
        var value = isClosed ? StatedTerm.Closed : TermText.FormatValue(change.Setting, change.Proposed);
        return $"{GetSubject(change.Setting)}.{GetTerm(change.Setting)}={value}";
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
