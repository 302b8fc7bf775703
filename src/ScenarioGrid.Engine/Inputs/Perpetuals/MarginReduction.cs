using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The assignment of an exchange's accounts to rows, by the reduction of a lender's book.</summary>
/// <remarks>
/// <para>
/// A position with the value V and the mean maintenance margin rate m becomes balances in its price factor. The account
/// then has the same equity, and is liquidatable at the same prices:
/// </para>
/// <code>
/// long    a deposit of V with the threshold 1 - m, and a debt of V dollars
/// short   a debt of (1 + m) * V, a deposit of m * V that backs nothing, and a deposit of V dollars
/// tokens  a deposit of one more asset, without a haircut
/// equity  a deposit of dollars for the rest
/// </code>
/// </remarks>
internal static class MarginReduction
{
    /// <summary>The smallest number of rows.</summary>
    public const int MinRows = ReducedBook.MinRows;

    /// <summary>The largest number of rows. The time of auto-deleveraging grows with its square.</summary>
    public const int MaxRows = 1000;

    /// <summary>The maintenance margin by which accounts are grouped if the book has no tiers (assumed).</summary>
    private const double DefaultMaintenance = 0.03;

    /// <summary>The threshold of a deposit that counts as equity, but not towards the liquidation limit.</summary>
    private const double NegligibleThreshold = 1e-12;

    /// <summary>The price factor of the collateral token. No market's factor can have this name.</summary>
    private const string CollateralFactor = "/collateral";

    /// <summary>Returns the book with a row for each account, and the error that merging them causes.</summary>
    public static (MarginBook Book, ReductionError Error) Apply(MarginBook book)
    {
        if (book.Accounts.Count <= book.MaxRows)
        {
            return (book with { RowOfAccount = [] }, default);
        }

        var (rows, error) = ReducedBook.AssignRows(ToLoans(book), book.MaxRows);
        return (book with { RowOfAccount = rows }, error);
    }

    /// <summary>Returns the first number of rows, from the lenders' default on, whose error is acceptable.</summary>
    public static int ChooseRows(MarginBook book)
    {
        int[] candidates = [ReducedBook.DefaultRows, 192, 256, 384, 512];
        return candidates.FirstOrDefault(
            rows => Apply(book with { MaxRows = rows }).Error.IsAcceptable, candidates[^1]);
    }

    /// <summary>Returns the equivalent book of a lender. Its assets are the price factors, each at 1 USD.</summary>
    internal static PositionBook ToLoans(MarginBook book)
    {
        List<string> factors = [BookAsset.DollarFactor, .. book.Markets.Select(market => market.Factor).Distinct()];
        int[] assetOfMarket = [.. book.Markets.Select(market => factors.IndexOf(market.Factor))];
        if (book.HasTokenCollateral)
        {
            factors.Add(CollateralFactor);
        }

        BookAccount Convert(MarginAccount account)
        {
            var holdings = new List<Holding>();
            var deposit = Math.Max(account.Equity - account.TokenCollateral, 0);
            var debt = Math.Max(account.TokenCollateral - account.Equity, 0);
            if (account.TokenCollateral > 0)
            {
                holdings.Add(new Holding(factors.Count - 1, account.TokenCollateral, 0, Threshold: null, Bonus: null));
            }

            foreach (var position in account.Positions)
            {
                var asset = assetOfMarket[position.Market];
                var value = book.GetValue(position);
                var market = book.Markets[position.Market];
                var margin = book.HasTiers ? market.GetMaintenanceMargin(value) : DefaultMaintenance * value;
                holdings.Add(position.IsLong
                    ? new Holding(asset, value, Borrowed: 0, Threshold: 1 - margin / value, Bonus: null)
                    : new Holding(asset, margin, value + margin, NegligibleThreshold, Bonus: null));
                deposit += position.IsLong ? 0 : value;
                debt += position.IsLong ? value : 0;
            }

            return new BookAccount("", [new Holding(0, deposit, debt, Threshold: null, Bonus: null), .. holdings]);
        }

        var assets = factors.Select(factor => new BookAsset(factor, Price: 1, Threshold: 1, Bonus: 0, factor));
        return new PositionBook([.. assets], [.. book.Accounts.Select(Convert)]);
    }
}
