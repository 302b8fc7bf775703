using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The position of one account at the prices of the book.</summary>
/// <param name="Id">The account's identifier.</param>
/// <param name="Value">Its collateral, liquidation limit and debt.</param>
/// <param name="MainCollateral">The asset of which it supplies the largest value, or null if it supplies none.</param>
/// <param name="MainDebt">The asset of which it owes the largest value.</param>
/// <param name="LiquidationMove">The common move of all volatile assets at which its health factor is 1. It is 0 if the
/// account is already liquidatable, and null if no such move makes it liquidatable.</param>
public sealed record AccountExposure(
    string Id, AccountValue Value, string? MainCollateral, string MainDebt, double? LiquidationMove)
{
    /// <summary>The smallest move of a single asset at which the health factor is 1, or null if there is none or the
    /// account is already liquidatable.</summary>
    public AssetMove? NearestMove { get; init; }

    /// <summary>Describes an account that has debt.</summary>
    internal static AccountExposure Compute(PositionBook book, BookAccount account)
    {
        var prices = book.GetPrices();
        var value = book.Evaluate(account, prices);
        var collateral = account.Holdings.MaxBy(holding => holding.Supplied * prices[holding.Asset]);
        var debt = account.Holdings.MaxBy(holding => holding.Borrowed * prices[holding.Asset]);
        var common = value.IsLiquidatable
            ? 0
            : SolveMove(book, account, asset => asset.Factor != BookAsset.DollarFactor);
        return new AccountExposure(
            account.Id, value, value.Collateral > 0 ? book.Assets[collateral.Asset].Name : null,
            book.Assets[debt.Asset].Name, common)
        {
            NearestMove = value.IsLiquidatable ? null : FindNearestMove(book, account),
        };
    }

    private static AssetMove? FindNearestMove(PositionBook book, BookAccount account) => account.Holdings
        .Select(holding => book.Assets[holding.Asset].Name)
        .Select(name => SolveMove(book, account, asset => asset.Name == name) is { } move
            ? new AssetMove(name, move)
            : null)
        .OfType<AssetMove>()
        .MinBy(candidate => Math.Abs(candidate.Move));

    /// <summary>Solves <c>fixed + (1 + move) * moving = 0</c>, where each term is a liquidation limit minus a debt.
    /// </summary>
    private static double? SolveMove(PositionBook book, BookAccount account, Func<BookAsset, bool> moves)
    {
        double ComputeMargin(bool isMoving)
        {
            var prices = book.Assets.Select(asset => moves(asset) == isMoving ? asset.Price : 0);
            var value = book.Evaluate(account, [.. prices]);
            return value.LiquidationLimit - value.Debt;
        }

        var priceRatio = -ComputeMargin(isMoving: false) / ComputeMargin(isMoving: true);
        return priceRatio > 0 && double.IsFinite(priceRatio) ? priceRatio - 1 : null;
    }
}
