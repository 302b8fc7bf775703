using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The swap of a manipulator, which is the last trade of a tick and so sets the closing price.</summary>
/// <remarks>
/// The swap has a price limit, as in Uniswap v3. The pool takes only the input that reaches that limit, and returns
/// the rest. Where concentrated liquidity has ended, the price goes on to the limit at no cost.
/// </remarks>
public sealed class ClosingSwap : Part
{
    /// <summary>Share of the required input that may be missing because of rounding errors.</summary>
    private const double Tolerance = 1e-9;

    /// <summary>True for every pool. A manipulator sends ordinary orders to other venues.</summary>
    public FlagLane HasClosingSwap { get; } = FlagLane.Output(true);

    /// <summary>Log of the price limit divided by the market price, or 0 without a swap.</summary>
    public Lane<Number> ClosingMove { get; } = Lane.Inbox<Number>();

    /// <summary>Most base that a swap may sell.</summary>
    public Lane<Token> ClosingSell { get; } = Lane.Inbox<Token>();

    /// <summary>Most quote that a swap may spend.</summary>
    public Lane<Usd> ClosingBuy { get; } = Lane.Inbox<Usd>();

    /// <summary>Share of closingSell that the pool took.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ClosingSellFill { get; } = Lane.Output<Fraction>();

    /// <summary>Share of closingBuy that the pool took.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ClosingBuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>Average price of the swap, or 1 if nothing was traded.</summary>
    public Lane<UsdPerToken> ClosingPrice { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Returns the swap, with the input including the fee that takes a curve to its limit.</summary>
    /// <remarks>With a share below 1, the limit lies at that share of the log distance.</remarks>
    internal ClosingOrder CreateOrder<TCurve>(int i, TCurve curve, Vec marketPrice, Mask trades, double share)
        where TCurve : struct, IPoolCurve
    {
        var isSale = trades & (ClosingMove[i] < 0);
        var isPurchase = trades & (ClosingMove[i] > 0);
        var limit = marketPrice * PoolShape.ToPrice(share * ClosingMove[i]);

        // Arbitrage stops one fee short of the fair price.
        var trade = curve.ArbitrageTo(Vec.Select(isSale, limit * curve.Gamma, limit / curve.Gamma));
        var baseIn = Vec.Where(isSale & (trade.BaseIn > 0), Vec.Min(trade.BaseIn, curve.SellLimit(1)));
        var quoteIn = Vec.Where(isPurchase & (trade.QuoteIn > 0), Vec.Min(trade.QuoteIn, curve.BuyLimit(1)));
        return new ClosingOrder(limit, isSale, isPurchase, baseIn, quoteIn);
    }

    /// <summary>Publishes the result of the swap.</summary>
    internal void Publish(int i, Fill sold, Fill bought)
    {
        ClosingSellFill[i] = Vec.Where(sold.In > 0, OrderFill.Share(sold.In, ClosingSell[i]));
        ClosingBuyFill[i] = Vec.Where(bought.In > 0, OrderFill.Share(bought.In, ClosingBuy[i]));
        var tokens = sold.In + bought.Out;
        var quote = sold.Out + bought.In;
        ClosingPrice[i] = Vec.Select((tokens > 0) & (quote > 0), quote / tokens, 1);
    }

    /// <summary>A swap with its price limit, and the base or the quote that takes the pool there.</summary>
    internal readonly record struct ClosingOrder(Vec Limit, Mask IsSale, Mask IsPurchase, Vec BaseIn, Vec QuoteIn)
    {
        /// <summary>Returns the limit where the fills reach it across a gap in liquidity, and 0 elsewhere.</summary>
        public Vec GetPriceInGap(Vec spot, Fill sold, Fill bought)
        {
            var falls = IsSale & (Limit < spot) & (sold.In >= (1 - Tolerance) * BaseIn);
            var rises = IsPurchase & (Limit > spot) & (bought.In >= (1 - Tolerance) * QuoteIn);
            return Vec.Where(falls | rises, Limit);
        }
    }
}
