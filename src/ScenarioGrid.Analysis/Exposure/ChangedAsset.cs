using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>An asset that a proposal affects, with the terms that change.</summary>
/// <param name="Comparison">The two books.</param>
/// <param name="Index">The index of the asset.</param>
/// <param name="Terms">The changed terms of the asset, and of the modes in which it is collateral.</param>
public sealed record ChangedAsset(BookComparison Comparison, int Index, IReadOnlySet<BookTerm> Terms)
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
