using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The exact figures of a lender's full book.</summary>
public static class LenderFigures
{
    /// <summary>Returns each <see cref="ReserveFigure"/> of each asset, and the debt liquidatable at once.</summary>
    /// <param name="stated">The book as its files state it, or null if the borrowers are synthetic.</param>
    /// <param name="getConfigured">Returns the book under the terms of the configuration.</param>
    public static IEnumerable<ExactFigure> List(PositionBook? stated, Func<PositionBook?> getConfigured)
    {
        if (stated is null)
        {
            yield break;
        }

        var configured = new Lazy<PositionBook?>(getConfigured);
        foreach (var figure in ReserveFigure.All)
        {
            foreach (var asset in stated.Assets)
            {
                yield return Create(figure, asset, stated, configured);
            }
        }

        yield return new ExactFigure(
            "liquidatableAtOnce", "debt liquidatable at once", Usd.Info,
            "The debt that is liquidatable under the configuration's terms, but not under those of the files.",
            () => configured.Value is { } book ? ForcedLiquidations.Compute(stated.Unmerge(), book).Debt : null)
        {
            Low = 0,
        };
    }

    private static ExactFigure Create(
        ReserveFigure figure, BookAsset asset, PositionBook stated, Lazy<PositionBook?> configured)
    {
        double? Compute()
        {
            var reserves = configured.Value is { } book ? BookReserves.Get(book) : null;
            return reserves is null ? null : figure.Compute(reserves, reserves[asset.Name]);
        }

        var label = $"{figure.Label} ({asset.Name})";
        var name = $"{figure.Name}.{asset.Name}";
        var exact = new ExactFigure(name, label, figure.GetUnit(asset), figure.Definition, Compute)
        {
            Low = 0,
            High = figure == ReserveFigure.MaxLtv ? 1 : double.PositiveInfinity,
            Remedy = "add the totals, caps, rates or depth that it needs to the file of assets",
            UnboundedRemedy = GetUnboundedRemedy(figure),
            Goal = figure.Goal,
        };
        return figure != ReserveFigure.FailureLoss ? exact : exact with
        {
            Label = $"loss if {asset.Name} fails",
            IsExemptFromWildcard = MajorAssets.Contains(asset) || !MayBackLoans(stated, asset),
            Caveat = "Faults in code, keys, oracles",
            FailedAsset = asset.Name,
        };
    }

    /// <summary>Returns true if an asset is collateral in the files, or the campaign sets one of its terms.</summary>
    private static bool MayBackLoans(PositionBook book, BookAsset asset) =>
        book.IsCollateral(book.IndexOfAsset(asset.Name))
        || book.NamedKeys.Any(key => $"{key}.".Contains($".{asset.Name}.", StringComparison.Ordinal));

    private static string? GetUnboundedRemedy(ReserveFigure figure)
    {
        ReserveFigure[] boundByCash = [ReserveFigure.Lendable, ReserveFigure.OpenCredit, ReserveFigure.FailureLoss];
        return boundByCash.Contains(figure)
            ? "set a borrow cap, or state the lent asset's cash and, for Morpho, the column 'reallocatable'"
            : null;
    }
}
