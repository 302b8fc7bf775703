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

    /// <summary>The changes, or null if there are none or one is invalid.</summary>
    public BookComparison? Proposal { get; private init; }

    /// <summary>The value of the chosen term today, in a form that can be typed.</summary>
    public string CurrentValue { get; private init; } = "";

    /// <summary>The only value that can be proposed if the chosen term is a switch, and otherwise null.</summary>
    public string? OtherState { get; private init; }

    public ChangeSummary? Summary => Proposal is null ? null : ChangeSummary.Create(Proposal);

    public IReadOnlyList<TextTable> Reserves => ReserveTables.Create(Book);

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
            ? FromBook(choice, chosen.Book) with { Lenders = lenders, Lender = chosen }
            : null;

    /// <summary>Returns the tab for a book, with the changes applied to it.</summary>
    internal static BookChangeView FromBook(WhatIfChoice given, PositionBook book)
    {
        var settings = BookSetting.List(book)
            .Where(setting => setting.IsCap || setting.Mode is not null || setting.GetValue(book) < Quantity.None)
            .ToList();
        var chosen = settings.MinBy(s => (GetSubject(s) != given.Subject, GetTerm(s) != given.Term))!;
        var choice = given with { Subject = GetSubject(chosen), Term = GetTerm(chosen) };

        // A value that was typed for another term must not be applied to this one.
        choice = choice == given ? choice : choice with { Value = "" };
        var view = new BookChangeView(choice, book) { Settings = settings, CurrentValue = Format(chosen, book) };
        if (chosen.GetUnit(book) is null)
        {
            view = view with { OtherState = TermText.FormatValue(chosen, 1 - chosen.GetValue(book)) };
        }

        var changes = choice.BookChanges;
        try
        {
            return changes.Length > 0 ? view with { Proposal = ChangeParser.Parse(book, changes) } : view;
        }
        catch (FormatException e)
        {
            return view with { Error = e.Message };
        }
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
