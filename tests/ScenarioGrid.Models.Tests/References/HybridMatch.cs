using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>A price level of an order book.</summary>
/// <param name="Price">Price in quote per base, positive.</param>
/// <param name="Size">Resting amount of the base asset, at least 0.</param>
public readonly record struct BookLevel(double Price, double Size);

/// <summary>The fill of an order that is split between an order book and a liquidity curve.</summary>
/// <param name="Curve">Base amount filled by the curve.</param>
/// <param name="Book">Base amount filled by the book.</param>
/// <param name="Value">Quote paid by a buyer or received by a seller, including the curve's fee.</param>
/// <param name="Marginal">Price of the last unit including the curve's fee, or 0 if nothing was filled.</param>
public readonly record struct HybridFill(double Curve, double Book, double Value, double Marginal);

/// <summary>The result of an arbitrage between the book and the curve.</summary>
/// <param name="Base">Base amount traded.</param>
/// <param name="Profit">Profit in the quote asset.</param>
public readonly record struct HybridArbitrage(double Base, double Profit);

/// <summary>
/// A scalar reference implementation that fills an order across a book and a curve at the best marginal price.
/// </summary>
/// <remarks>
/// <para>
/// The order visits the levels of the book, best price first. It trades with the curve until the curve's marginal price
/// reaches the level, and then with the level. After the last level, it trades the remainder with the curve.
/// </para>
/// <para>
/// The supply of both the book and the curve rises with the price, so this split is the cheapest. Both end at the same
/// marginal price (the Karush-Kuhn-Tucker conditions). At equal prices, the book level is filled first.
/// </para>
/// <para>
/// Source: derived for this library from convexity, and tested against a brute-force search.
/// <see cref="HybridExecution"/> is the vectorised implementation that venues use.
/// </para>
/// </remarks>
public static class HybridMatch
{
    /// <summary>Buys the base asset.</summary>
    /// <param name="amount">Base amount to buy.</param>
    /// <param name="curve">Liquidity curve. The trade changes its price.</param>
    /// <param name="asks">Ask levels, lowest price first.</param>
    public static HybridFill Buy(double amount, LiquidityCurve curve, ReadOnlySpan<BookLevel> asks) =>
        Walk(true, amount, curve, asks);

    /// <summary>Sells the base asset.</summary>
    /// <param name="amount">Base amount to sell.</param>
    /// <param name="curve">Liquidity curve. The trade changes its price.</param>
    /// <param name="bids">Bid levels, highest price first.</param>
    public static HybridFill Sell(double amount, LiquidityCurve curve, ReadOnlySpan<BookLevel> bids) =>
        Walk(false, amount, curve, bids);

    /// <summary>Buys from the curve and sells to the bids until the curve asks no less than the best bid.</summary>
    public static HybridArbitrage UncrossBids(LiquidityCurve curve, ReadOnlySpan<BookLevel> bids) =>
        Uncross(true, curve, bids);

    /// <summary>Buys from the asks and sells to the curve until the curve bids no more than the best ask.</summary>
    public static HybridArbitrage UncrossAsks(LiquidityCurve curve, ReadOnlySpan<BookLevel> asks) =>
        Uncross(false, curve, asks);

    private static HybridFill Walk(bool isBuy, double amount, LiquidityCurve curve, ReadOnlySpan<BookLevel> levels)
    {
        ArgumentNullException.ThrowIfNull(curve);
        var remaining = amount;
        double byCurve = 0;
        double byBook = 0;
        double value = 0;
        double marginal = 0;
        var unlimited = new BookLevel(isBuy ? double.PositiveInfinity : 0, 0);
        for (var j = 0; j <= levels.Length && remaining > 0; j++)
        {
            var level = j < levels.Length ? levels[j] : unlimited;
            var (moved, quote) = curve.Trade(isBuy, level.Price, remaining);
            remaining -= moved;
            byCurve += moved;
            value += quote;
            var curvePrice = isBuy ? curve.Ask : curve.Bid;
            marginal = moved > 0 ? curvePrice : marginal;
            var fill = Math.Min(remaining, level.Size);
            remaining -= fill;
            byBook += fill;
            value += fill > 0 ? fill * level.Price : 0;
            marginal = fill > 0 ? level.Price : marginal;
        }

        return new HybridFill(byCurve, byBook, value, marginal);
    }

    /// <summary>
    /// Trades with the curve against each level, until the curve's price reaches the level or the level is exhausted.
    /// </summary>
    private static HybridArbitrage Uncross(bool isBuy, LiquidityCurve curve, ReadOnlySpan<BookLevel> levels)
    {
        ArgumentNullException.ThrowIfNull(curve);
        double total = 0;
        double profit = 0;
        foreach (var level in levels)
        {
            var (moved, quote) = curve.Trade(isBuy, level.Price, level.Size);
            total += moved;
            profit += isBuy ? moved * level.Price - quote : quote - moved * level.Price;
        }

        return new HybridArbitrage(total, profit);
    }
}
