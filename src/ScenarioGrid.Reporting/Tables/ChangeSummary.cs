using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The exact figures of a proposal, as the report, the command exposure and the page What if show them.
/// </summary>
/// <param name="Title">The change in words, such as "rsETH supply cap from 480,000 to 530,000".</param>
/// <param name="Sentences">The statement on the debt that becomes liquidatable at once.</param>
/// <param name="Blocks">The tables that matter for the type of change, with their notes.</param>
public sealed record ChangeSummary(string Title, IReadOnlyList<string> Sentences, IReadOnlyList<TextBlock> Blocks)
{
    /// <summary>The identifier of the block that lists the terms of a proposal with several changes.</summary>
    internal const string SpecificationId = "specification";

    private const int MaxTitleWords = 16;

    /// <summary>Describes a comparison, with the depths in the file of assets.</summary>
    public static ChangeSummary Create(BookComparison comparison) => Create(comparison, AssetLiquidity.FromFile);

    /// <summary>Describes a comparison, with the depths that a function finds.</summary>
    internal static ChangeSummary Create(BookComparison comparison, Func<BookAsset, AssetLiquidity?> findLiquidity)
    {
        var assets = ChangedAsset.List(comparison);
        TextBlock[] blocks =
        [
            ExactBlocks.CreateFigures(comparison, assets), ExactBlocks.CreateCredit(assets),
            HolderBlocks.CreateHolders(assets), HolderBlocks.CreateLiquidity(assets, findLiquidity),
            CreateSpecification(comparison, assets),
        ];
        string[] sentences = [DescribeLiquidations(comparison)];
        return new ChangeSummary(GetTitle(comparison, assets), sentences, [.. blocks.Where(block => !block.IsEmpty)]);
    }

    /// <summary>Returns the most specific title that is short enough.</summary>
    private static string GetTitle(BookComparison comparison, IReadOnlyList<ChangedAsset> assets)
    {
        // The other terms of a new asset belong to its listing.
        var listed = assets.Where(asset => asset.IsListing).Select(asset => asset.Name).ToHashSet<string?>();
        var newModes = comparison.NewModes.Select(mode => mode.Name).ToList();
        var others = comparison.Changes.Where(change => !newModes.Exists(name => name == change.Setting.Mode)).ToList();
        var changes = others
            .Where(change => !listed.Contains(change.Setting.Asset) || change.Setting.Term == BookTerm.SupplyCap)
            .ToList();

        IEnumerable<string> Shorten(Func<BookChange, string> describe) => changes.Select((change, index) =>
        {
            var text = describe(change);
            var repeated = index > 0 ? $"{changes[index - 1].Setting.Asset} " : " ";
            return text.StartsWith(repeated, StringComparison.Ordinal) ? text[repeated.Length..] : text;
        });
        string Join(Func<BookChange, string> describe) =>
            Prose.List(Shorten(describe).Concat(newModes.Select(name => $"new mode {name}")));

        var book = comparison.Current.Book;
        var count = Prose.Count(others.Count + newModes.Count, "change");
        string[] titles =
        [
            Join(change => Describe(book, change, listed.Contains(change.Setting.Asset), hasOrigin: true)),
            Join(change => Describe(book, change, listed.Contains(change.Setting.Asset), hasOrigin: false)),
            $"{count} to {Prose.List(assets.Select(asset => asset.Name))}",
        ];
        var title = Array.Find(titles, text => Prose.GetWords(text).Length <= MaxTitleWords)
            ?? $"{count} to {Prose.Count(assets.Count, "asset")}";
        return changes.Count + newModes.Count == 0 ? "No change" : Capitalise(book, title);
    }

    private static string Describe(PositionBook book, BookChange change, bool isListing, bool hasOrigin)
    {
        var setting = change.Setting;
        if (setting.GetUnit(book) is not { } unit)
        {
            var state = change.Proposed != 0 ? "enabled" : "disabled";
            return setting.Term switch
            {
                BookTerm.Frozen => $"{setting.Asset} {(change.Proposed != 0 ? "frozen" : "unfrozen")}",
                BookTerm.Collateral => $"{setting.Asset} {state} as collateral in mode {setting.Mode}",
                _ => $"{setting.Asset} borrowing {state}{(setting.Mode is null ? "" : $" in mode {setting.Mode}")}",
            };
        }

        string Format(double value) => BookFigures.IsAssetUnit(unit)
            ? BookFigures.RemoveSymbol(BookFigures.FormatTerm(value, unit), unit)
            : BookFigures.FormatTerm(value, unit);

        var label = DisplayNames.FromIdentifier(setting.Key);
        return (change.Current, change.Proposed) switch
        {
            (_, Quantity.None) => isListing ? $"{setting.Asset} listing without a supply cap" : $"{label} removed",
            (_, var to) when isListing => $"{setting.Asset} listing with a supply cap of {Format(to)}",
            (Quantity.None, var to) => $"{label} set to {Format(to)}",
            var (old, to) => $"{label} {(hasOrigin ? $"from {Format(old)} " : "")}to {Format(to)}",
        };
    }

    /// <summary>Capitalises a text, unless it starts with the symbol of an asset.</summary>
    private static string Capitalise(PositionBook book, string text) =>
        book.IndexOfAsset(text.Split(' ')[0]) >= 0 ? text : Prose.Capitalise(text);

    private static TextBlock CreateSpecification(BookComparison comparison, IReadOnlyList<ChangedAsset> assets)
    {
        var book = comparison.Current.Book;
        SpecificationRow CreateRow(BookChange change) => new(
            Capitalise(book, DisplayNames.FromIdentifier(change.Setting.Key)),
            BookFigures.FormatTerm(change.Current, change.Setting.GetUnit(book)),
            BookFigures.FormatTerm(change.Proposed, change.Setting.GetUnit(book)));

        var ofNewModes =
            from mode in comparison.NewModes
            from term in BookSetting.ModeTerms.Except([BookTerm.DebtCap])
            let setting = new BookSetting(term, Asset: null, mode.Name)
            where comparison.Changes.All(change => change.Setting != setting)
            select new BookChange(setting, setting.GetValue(book), setting.GetValue(book));
        List<SpecificationRow> rows =
        [
            .. comparison.Changes.Select(CreateRow), .. assets.SelectMany(asset => asset.GetListedTerms()),
            .. ofNewModes.Select(term => CreateRow(term) with { Current = "n/a" }),
        ];
        var tables = SpecificationRow.Tabulate(rows.Count > 1 ? rows : []);
        return new TextBlock(SpecificationId, "Specification", tables, []);
    }

    private static bool ReachesLoans(BookChange change) => change.Setting.Term switch
    {
        BookTerm.LiquidationThreshold or BookTerm.Collateral => change.Proposed < change.Current,
        var term => term == BookTerm.Price,
    };

    private static string DescribeLiquidations(BookComparison comparison) => comparison.ForcedLiquidations switch
    {
        ( > 0 and var debt, var accounts) => $"{Figures.FormatDollars(debt)} of debt in "
            + $"{Prose.Count(accounts, "account")} becomes liquidatable at once.",
        _ when comparison.Current.Book.Accounts.Count == 0 && comparison.Changes.Any(ReachesLoans) =>
            "The debt that becomes liquidatable at once is unknown, because the book has no accounts.",
        _ => "No loan becomes liquidatable at once.",
    };
}
