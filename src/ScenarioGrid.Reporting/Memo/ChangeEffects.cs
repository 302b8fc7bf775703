using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The sentences of a <see cref="ChangeSummary"/>.</summary>
internal static class ChangeEffects
{
    private const int MaxEffects = 3;

    /// <summary>Returns the main effects. Debt that becomes liquidatable comes first.</summary>
    public static IReadOnlyList<string> Describe(BookComparison comparison, IReadOnlyList<ChangedAsset> assets)
    {
        // Each asset states its main effect before any states a second one.
        var ofAssets = assets.OrderByDescending(GetAddedCredit).SelectMany(asset => Describe(asset).Index())
            .OrderBy(effect => effect.Index).Select(effect => effect.Item);
        var ofModes = ExactBlocks.GetDebtCaps(comparison).Select(DescribeDebtRoom);
        var effects = ofModes.Concat(ofAssets).Take(MaxEffects).ToList();
        if (assets.Any(asset => !asset.IsListing && (asset.ChangesCollateral || asset.ChangesBorrowing)))
        {
            var isMain = comparison.ForcedLiquidations.Debt > 0 || comparison.Changes.All(ReachesLoans);
            effects.Insert(isMain ? 0 : effects.Count, DescribeLiquidations(comparison));
        }

        return effects.Count > 0 ? effects : ["No exact figure changes."];
    }

    private static double GetAddedCredit(ChangedAsset asset) =>
        asset.Compare(ReserveFigure.OpenCredit) is { Differs: true } credit
            ? Math.Max(credit.Proposed - credit.Current ?? 0, 0)
            : 0;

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

    private static string DescribeDebtRoom((BookMode Current, BookMode Proposed) mode) =>
        $"New loans in mode {mode.Current.Name} can reach "
        + $"{Contrast(BookReserves.GetDebtRoom(mode.Current), BookReserves.GetDebtRoom(mode.Proposed), Usd.Info)}.";

    private static IEnumerable<string> Describe(ChangedAsset asset)
    {
        var name = asset.Name;
        var credit = asset.Compare(ReserveFigure.OpenCredit);
        List<(ReserveFigure Figure, string Opening)> effects = [];
        if (asset.ChangesCollateral)
        {
            effects.Add((ReserveFigure.OpenCredit, $"New {name} could borrow"));
        }

        if (asset.ChangesBorrowing)
        {
            var lendable = asset.Compare(ReserveFigure.Lendable);
            var lacksCash = lendable.Proposed < asset.Compare(ReserveFigure.BorrowRoom).Proposed;
            var loans = lacksCash ? $"Today's cash limits new loans of {name} to" : $"New loans of {name} can reach";
            effects.Add((ReserveFigure.Lendable, loans));
            if (lacksCash || !lendable.Differs)
            {
                effects.Add((ReserveFigure.BorrowRoom, $"With enough cash, new loans of {name} could reach"));
            }
        }

        if (!credit.Differs)
        {
            effects.Add((ReserveFigure.SupplyRoom, $"New deposits of {name} can reach"));
            effects.Add((ReserveFigure.MaxLtv, $"The highest LTV of {name} becomes"));
        }

        effects.Add(asset.Compare(ReserveFigure.BorrowRate).Differs
            ? (ReserveFigure.BorrowRate, $"At today's utilisation, {name} borrowers pay")
            : (ReserveFigure.MaxBorrowRate, $"At full utilisation, {name} borrowers pay"));
        effects.Add((ReserveFigure.Revenue, $"Annual revenue from {name} becomes"));
        if (DescribeOtherLtv(asset) is { } otherLtv)
        {
            yield return otherLtv;
        }

        foreach (var (figure, opening) in effects)
        {
            if (asset.Compare(figure) is { Differs: true, Current: { } current, Proposed: { } proposed } row)
            {
                yield return $"{opening} {Contrast(current, proposed, figure.GetUnit(row.Asset))}.";
            }
        }

        if (asset.FindBreakEvenDebt() is { } debt)
        {
            yield return DescribeBreakEven(asset.Current, debt);
        }

        if (asset.ChangesCredit && credit is { Differs: false, Proposed: > 0 and var open })
        {
            var mode = OpenLoan.Find(asset.Comparison.Proposed, asset.Proposed)[0].Mode;
            var reason = asset.Has(BookTerm.Ltv) && mode.Name != BookReserves.OwnTerms
                ? $", because mode {mode.Name} lends at {Figures.Format(mode.LoanToValue, Fraction.Info)}"
                : "";
            yield return $"New {name} could borrow {Contrast(open, open, Usd.Info)}{reason}.";
        }

        if (asset.ChangesLiquidation && asset.Compare(ReserveFigure.DebtBacked).Current is > 0 and var backed)
        {
            yield return $"{name} backs {Figures.FormatDollars(backed)} of debt.";
        }
    }

    /// <summary>Describes the change of an LTV other than the highest, or returns null.</summary>
    private static string? DescribeOtherLtv(ChangedAsset asset)
    {
        var comparison = asset.Comparison;
        if (asset.Compare(ReserveFigure.MaxLtv).Differs
            || comparison.FindChangedLtvs(asset.Index).FirstOrDefault() is not { } debt)
        {
            return null;
        }

        var current = comparison.Current.GetMaxLtv(asset.Index, debt.Index);
        var proposed = comparison.Proposed.GetMaxLtv(asset.Index, debt.Index);
        return $"The LTV of new {debt.Asset.Name} loans against {asset.Name} becomes "
            + $"{Contrast(current, proposed, Fraction.Info)}.";
    }

    private static string DescribeBreakEven(Reserve reserve, double debt)
    {
        if (debt is Quantity.None)
        {
            return $"Revenue from {reserve.Asset.Name} stays below today's even if all deposits are lent.";
        }

        var amount = BookFigures.Format(debt, BookSetting.GetTokenUnit(reserve.Asset));
        var growth = Figures.Format(QuantityFormat.Rounded(Math.Abs(debt / reserve.Borrowed - 1), 2), Fraction.Info);
        var side = debt > reserve.Borrowed ? "above" : "below";
        return $"With today's deposits, revenue breaks even at a debt of {amount}, {growth} {side} today's.";
    }

    /// <summary>Returns, for example, "116M USD, up from 0.93M".</summary>
    private static string Contrast(double current, double proposed, UnitInfo unit)
    {
        const string Unlimited = "an unlimited amount";
        var (before, after) = BookFigures.FormatPair(current, proposed, unit);
        var direction = proposed > current ? "up" : "down";
        return (current, proposed) switch
        {
            (Quantity.None, Quantity.None) => $"{Unlimited}, as today",
            (Quantity.None, _) => $"{after}, down from {Unlimited}",
            (_, Quantity.None) => $"{Unlimited}, up from {before}",
            _ when before == after => $"{after}, as today",
            (_, 0) => $"{after}, down from {before}",
            _ => $"{after}, {direction} from {BookFigures.RemoveSymbol(before, unit)}",
        };
    }
}
