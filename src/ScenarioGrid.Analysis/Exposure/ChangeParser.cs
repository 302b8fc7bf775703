using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The parser of changes such as "wstETH.supplyCap=450000" and "modes.rseth.threshold=94%".</summary>
/// <remarks>Changes that give all required terms of an unknown asset or mode create it.</remarks>
public static class ChangeParser
{
    private const string ModePrefix = "modes.";

    private static readonly string[] RequiredOfListing = [.. BookAddition.RequiredOfAsset, "supplyCap"];

    /// <summary>Applies changes to a book and compares the result with it.</summary>
    /// <returns>A comparison whose current book also has each new asset, closed, and each new mode, empty.</returns>
    /// <exception cref="FormatException">A change is invalid. The message quotes it and says how to fix it.</exception>
    public static BookComparison Parse(PositionBook book, IEnumerable<string> changes)
    {
        var stated = changes.Select(text => Split(book, text)).ToList();
        var additions = stated.Where(change => change.IsOfNewOwner).GroupBy(change => (change.Owner, change.IsOfMode))
            .Select(same => CreateAddition(book, [.. same])).ToList();
        var current = additions.Aggregate(book, (extended, addition) => addition.AddTo(extended));

        var remaining = stated.Where(change => !change.DefinesOwner).Concat(FindImpliedLoans(stated));
        var comparison = new BookComparison(current, Apply(current, remaining)) { Additions = additions };
        if (comparison.Changes.Count == 0 && stated is [var first, ..])
        {
            throw new FormatException($"new mode {Diagnostic.Quote(first.Owner)}: it has no assets; add one, as in "
                + $"{ModePrefix}{first.Owner}.collateral.{book.Assets[0].Name}=true");
        }

        return comparison;
    }

    private static Change Split(PositionBook book, string text)
    {
        var equals = text.LastIndexOf('=');
        var key = text[..Math.Max(equals, 0)].Trim();
        var whole = new StatedTerm(key, text[(equals + 1)..].Trim(), text);
        var dot = key.LastIndexOf('.');
        whole.Require(dot >= 0, "write ASSET.TERM=VALUE, such as WETH.supplyCap=450000, or modes.MODE.TERM=VALUE");
        if (!key.StartsWith(ModePrefix, StringComparison.Ordinal))
        {
            var asset = key[..dot];
            return new Change(asset, whole with { Name = key[(dot + 1)..] }, book.IndexOfAsset(asset) < 0);
        }

        // The names of assets and of existing modes may contain dots.
        key = key[ModePrefix.Length..] + ".";
        var known = book.Modes.Select(mode => mode.Name)
            .Where(name => key.StartsWith(name + ".", StringComparison.Ordinal)).MaxBy(name => name.Length);
        var owner = known ?? key.Split('.')[0];
        var parts = key[(owner.Length + 1)..].TrimEnd('.').Split('.', 2);
        return new Change(owner, whole with { Name = parts[0] }, IsOfNewOwner: known is null)
        {
            IsOfMode = true,
            Member = parts.ElementAtOrDefault(1),
        };
    }

    /// <summary>Returns the asset or mode that some changes define. With a term missing, its name is unknown.</summary>
    private static BookAddition CreateAddition(PositionBook book, List<Change> changes)
    {
        var first = changes[0];
        var required = first.IsOfMode ? BookAddition.RequiredOfMode : RequiredOfListing;
        var missing = required.Where(name => !changes.Exists(c => c.Member is null && c.Stated.IsNamed(name))).ToList();
        var known = first.IsOfMode ? book.Modes.Select(mode => mode.Name) : book.Assets.Select(asset => asset.Name);
        var name = Diagnostic.Quote(first.Owner) + Suggestion.Text(first.Owner, known);
        first.Stated.Require(missing.Count == 0, $"unknown {(first.IsOfMode ? "mode" : "asset")} {name}. To create "
            + $"it, also give its {string.Join(", ", missing)}");

        var terms = changes.Where(change => change.DefinesOwner).Select(change => change.Stated);
        return new BookAddition(first.Owner, first.IsOfMode, [.. terms]);
    }

    /// <summary>Lends each new asset that has a borrow cap and no switch, as a file of assets does.</summary>
    private static IEnumerable<Change> FindImpliedLoans(List<Change> changes)
    {
        var ofNewAssets = changes.FindAll(change => change is { IsOfNewOwner: true, IsOfMode: false });
        var switched = ofNewAssets.Where(c => c.Stated.Term == BookTerm.Borrowable).Select(c => c.Owner).ToHashSet();
        return ofNewAssets.Where(change => change.Stated is { Term: BookTerm.BorrowCap, Value: not StatedTerm.Closed })
            .Where(cap => !switched.Contains(cap.Owner))
            .Select(cap => cap with { Stated = cap.Stated with { Name = "borrowable", Value = "true" } });
    }

    private static PositionBook Apply(PositionBook book, IEnumerable<Change> changes)
    {
        var terms = new Dictionary<BookSetting, StatedTerm>();
        var proposed = book;
        foreach (var change in changes)
        {
            var term = change.Stated;
            var setting = FindSetting(book, change);
            term.Require(terms.TryAdd(setting, term), "this term is changed twice; keep one value");

            var current = setting.GetValue(book);
            term.Require(setting.IsCap || current < Quantity.None,
                $"the current value is not known; give {setting.Asset} a {setting.TermName} in the file of assets");
            var value = term.ReadValue(book, setting);

            // A new asset or mode may state a default, but a listing must open its supply cap.
            var mayBeDefault = change.IsOfNewOwner && setting.Term != BookTerm.SupplyCap;
            term.Require(
                mayBeDefault || !Axis.IsSame(value, current), "this is the current value; give the proposed one");
            proposed = setting.Apply(proposed, value);
        }

        foreach (var (setting, term) in terms)
        {
            CheckCollateralTerms(book, proposed, setting, term);
        }

        return proposed;
    }

    private static BookSetting FindSetting(PositionBook book, Change change)
    {
        var stated = change.Stated;
        if (!change.IsOfMode)
        {
            return new BookSetting(stated.RequireTerm([.. BookSetting.AssetTerms, BookTerm.Price]), change.Owner);
        }

        var term = stated.RequireTerm([.. BookSetting.ModeTerms, BookTerm.Collateral, BookTerm.Borrowable]);
        stated.Require(BookSetting.ModeTerms.Contains(term) == (change.Member is null),
            $"only collateral and borrowable name an asset, as in modes.{change.Owner}.borrowable.WETH=true");
        if (change.Member is { } member)
        {
            var suggestion = Suggestion.Text(member, book.Assets.Select(asset => asset.Name));
            stated.Require(book.IndexOfAsset(member) >= 0, $"unknown asset {Diagnostic.Quote(member)}{suggestion}. "
                + $"To create it, give its {string.Join(", ", RequiredOfListing)}");
        }

        return new BookSetting(term, change.Member, change.Owner);
    }

    private static void CheckCollateralTerms(
        PositionBook book, PositionBook proposed, BookSetting setting, StatedTerm term)
    {
        if (setting.Term is not (BookTerm.Ltv or BookTerm.LiquidationThreshold or BookTerm.LiquidationBonus))
        {
            return;
        }

        double Get(PositionBook from, BookTerm other) => (setting with { Term = other }).GetValue(from);
        static string Percent(double share) => QuantityFormat.Text(share, Fraction.Info);

        var ltv = Get(proposed, BookTerm.Ltv);
        var threshold = Get(proposed, BookTerm.LiquidationThreshold);

        // Some protocols have one value for both, so their LTV follows the threshold.
        var isOneValue = setting.Term != BookTerm.Ltv && ltv == Get(book, BookTerm.LiquidationThreshold);
        term.Require(ltv is Quantity.None || ltv <= threshold || isOneValue,
            $"the LTV of {Percent(ltv)} would be above the liquidation threshold of {Percent(threshold)}; change both");
        var isRaised = setting.Term != BookTerm.Ltv && setting.GetValue(proposed) > setting.GetValue(book);
        term.Require(!isRaised || threshold * (1 + Get(proposed, BookTerm.LiquidationBonus)) < 1,
            "(1 + bonus) * threshold must be below 1, or every liquidation worsens the position");
    }

    /// <summary>One change whose names are not yet checked.</summary>
    /// <param name="Owner">The name of the asset or the mode.</param>
    /// <param name="Stated">The term and its value.</param>
    /// <param name="IsOfNewOwner">True if the book has no such asset or mode.</param>
    private sealed record Change(string Owner, StatedTerm Stated, bool IsOfNewOwner)
    {
        public bool IsOfMode { get; init; }

        /// <summary>The asset that enters or leaves the mode, or null.</summary>
        public string? Member { get; init; }

        /// <summary>True for a term that a new asset or mode already has in the current book.</summary>
        public bool DefinesOwner => IsOfNewOwner && Member is null && !OpensOwner;

        private bool OpensOwner => IsOfMode
            ? Stated.Term is BookTerm.DebtCap or BookTerm.Collateral or BookTerm.Borrowable
            : Stated.Term is { } term && BookAddition.OpeningTerms.Contains(term);
    }
}
