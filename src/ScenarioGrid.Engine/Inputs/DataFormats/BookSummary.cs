using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The key figures of a book of positions. All but the number of rows describe the full book.</summary>
internal static class BookSummary
{
    /// <summary>Computes the figures, and a warning if the reduction error is too large.</summary>
    public static DataSummary Create(ReducedBook reduced)
    {
        var book = reduced.Book;
        var prices = book.GetPrices();
        var rows = book.Accounts.Select(row => (row.Count, Value: book.Evaluate(row, prices))).ToList();
        var borrowers = rows.FindAll(row => row.Value.Debt > 0);
        var liquidatable = rows.FindAll(row => row.Value.IsLiquidatable);
        var error = reduced.Error;
        DataFigure[] counts =
        [
            Integer("accounts", "accounts", rows.Sum(row => row.Count)),
            Integer("borrowers", "accounts with debt", borrowers.Sum(row => row.Count)),
            Integer("assets", "assets", book.Assets.Count),
        ];
        DataFigure[] totals =
        [
            Dollars("supplied", "supplied", rows.Sum(row => row.Value.Collateral)),
            Dollars("debt", "debt", rows.Sum(row => row.Value.Debt)),
            Share("largestShare", "share of all debt in the largest account", reduced.LargestShare),
            Share("topTenShare", "share of all debt in the ten largest accounts", reduced.TopTenShare),
        ];
        DataFigure[] risks =
        [
            Dollars("liquidatableDebt", "debt already liquidatable", liquidatable.Sum(row => row.Value.Debt)),
            Integer("liquidatableAccounts", "accounts already liquidatable", liquidatable.Sum(row => row.Count)),
            Dollars("debtAboveCollateral", "debt above collateral", rows.Sum(row => row.Value.DebtAboveCollateral)),
        ];
        DataFigure[] reduction =
        [
            Integer("rows", "simulated rows with debt", borrowers.Count),
            Share("liquidatableDebtError", "reduction error, liquidatable debt", error.LiquidatableDebt),
            Share("debtAboveCollateralError", "reduction error, debt above collateral", error.DebtAboveCollateral),
        ];
        return new DataSummary("book of positions", [.. counts, .. totals, .. risks, .. reduction])
        {
            Warnings = error.IsAcceptable ? [] : [DescribeError(error, borrowers.Count)],
        };
    }

    private static string DescribeError(ReductionError error, int rows)
    {
        static string Format(double share) => QuantityFormat.Text(QuantityFormat.Rounded(share, 3), Fraction.Info);
        var tolerance = ReductionError.Tolerance;
        var errors = $"{Format(error.LiquidatableDebt)} in liquidatable debt and "
            + $"{Format(error.DebtAboveCollateral)} in debt above collateral";
        var limits = $"{Format(tolerance.LiquidatableDebt)} and {Format(tolerance.DebtAboveCollateral)}";
        return FormattableString.Invariant(
            $"merging the accounts into {rows} rows causes errors of {errors} (tolerated: {limits}); raise 'rows'");
    }

    private static DataFigure Integer(string name, string label, int value) => new(name, label, value, Count.Info);

    private static DataFigure Dollars(string name, string label, double value) => new(name, label, value, Usd.Info);

    private static DataFigure Share(string name, string label, double value) => new(name, label, value, Fraction.Info);
}
