using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>An asset that a proposal affects, with the terms that change.</summary>
/// <param name="Comparison">The two books.</param>
/// <param name="Index">The index of the asset.</param>
/// <param name="Terms">The changed terms of the asset, and of the modes in which it is collateral.</param>
internal sealed record ChangedAsset(BookComparison Comparison, int Index, IReadOnlySet<BookTerm> Terms)
{
    public Reserve Current => Comparison.Current.All[Index];

    public Reserve Proposed => Comparison.Proposed.All[Index];

    public string Name => Current.Asset.Name;

    /// <summary>True if an empty reserve opens.</summary>
    public bool IsListing => Has(BookTerm.SupplyCap) && Current is { Supplied: 0, Asset.SupplyCap: 0 };

    /// <summary>True if the change governs new loans against the asset.</summary>
    public bool ChangesCredit =>
        Has(BookTerm.SupplyCap, BookTerm.Ltv, BookTerm.DebtCap, BookTerm.Collateral, BookTerm.Frozen, BookTerm.Price);

    /// <summary>True if the change governs how the asset is liquidated.</summary>
    public bool ChangesLiquidation =>
        Has(BookTerm.LiquidationThreshold, BookTerm.LiquidationBonus, BookTerm.ProtocolFee);

    /// <summary>True if the change concerns the asset as collateral.</summary>
    public bool ChangesCollateral => ChangesCredit || ChangesLiquidation;

    /// <summary>True if the change governs new loans of the asset.</summary>
    public bool ChangesBorrowing => Has(BookTerm.BorrowCap, BookTerm.Borrowable, BookTerm.Frozen);

    /// <summary>True if the rate curve or the reserve factor changes.</summary>
    public bool ChangesRates => Current.Asset.Rates != Proposed.Asset.Rates || Has(BookTerm.ReserveFactor);

    /// <summary>Returns the assets of a comparison, listings first and then by the value of their deposits.</summary>
    public static IReadOnlyList<ChangedAsset> List(BookComparison comparison)
    {
        var book = comparison.Proposed.Book;
        IEnumerable<BookTerm> GetTerms(BookSetting setting, int asset)
        {
            if (setting.Asset == book.Assets[asset].Name)
            {
                yield return setting.Term;
            }

            // The assets that a mode lends determine the credit of its collateral.
            if (setting.Term != BookTerm.Collateral
                && book.Modes.Any(mode => mode.Name == setting.Mode && mode.Collateral.Contains(asset)))
            {
                yield return setting.Asset is null ? setting.Term : BookTerm.Collateral;
            }
        }

        var assets = comparison.Assets.Select(index => new ChangedAsset(
            comparison, index, comparison.Changes.SelectMany(change => GetTerms(change.Setting, index)).ToHashSet()));
        return [.. assets.OrderByDescending(a => (a.IsListing, a.Current.Supplied * a.Current.Asset.Price))];
    }

    public bool Has(params BookTerm[] terms) => Terms.Overlaps(terms);

    public ComparedFigure Compare(ReserveFigure figure) =>
        Comparison.Figures.First(row => row.Figure == figure && row.Asset.Name == Name);

    /// <summary>Returns, for example, " in mode eth", or an empty text for an asset's own terms.</summary>
    public static string Locate(BookMode mode) => mode.Name switch
    {
        BookReserves.OwnTerms => "",
        var name when name.EndsWith("mode", StringComparison.Ordinal) => $" in {name}",
        var name => $" in mode {name}",
    };

    /// <summary>Returns the collateral terms that a listing brings into force without changing them.</summary>
    public IEnumerable<SpecificationRow> GetListedTerms()
    {
        var modes = IsListing ? Comparison.Proposed.GetOpenModes(Index) : [];
        foreach (var mode in modes.ExceptBy(Comparison.NewModes.Select(mode => mode.Name), mode => mode.Name))
        {
            (BookTerm Term, double Value)[] terms =
            [
                (BookTerm.Ltv, mode.LoanToValue), (BookTerm.LiquidationThreshold, mode.Threshold),
                (BookTerm.LiquidationBonus, mode.Bonus),
            ];
            foreach (var (term, value) in terms)
            {
                var own = new BookSetting(term, Name);
                var setting = mode.Name == BookReserves.OwnTerms ? own : new BookSetting(term, null, mode.Name);
                if (Comparison.Changes.All(change => change.Setting != setting))
                {
                    var label = DisplayNames.FromIdentifier(own.Key) + Locate(mode);
                    yield return new SpecificationRow(label, "n/a", BookFigures.FormatTerm(value, Fraction.Info));
                }
            }
        }
    }

    /// <summary>Returns the tokens of debt at which the proposed terms earn today's revenue on today's deposits.
    /// </summary>
    /// <returns>Null if the revenue is unknown, 0 or unchanged, and infinity if no debt is enough.</returns>
    public double? FindBreakEvenDebt()
    {
        const int Bisections = 50;
        if (Compare(ReserveFigure.Revenue) is not { Differs: true, Current: > 0 and var target }
            || Proposed.Asset is not { Rates: { } curve, ReserveFactor: { } share })
        {
            return null;
        }

        bool Suffices(double utilisation) =>
            curve.At(utilisation)[0] * utilisation * Proposed.Supplied * Proposed.Asset.Price * share >= target;

        var enough = 1.0;
        var step = 1.0;
        for (var round = 0; round < Bisections; round++)
        {
            step /= 2;
            enough -= Suffices(enough - step) ? step : 0;
        }

        return Suffices(enough) ? enough * Proposed.Supplied : double.PositiveInfinity;
    }
}
