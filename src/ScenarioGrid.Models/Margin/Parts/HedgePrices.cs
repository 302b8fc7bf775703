using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>A hedge on one side of a venue. Amounts are in tokens and include the orders of other senders.</summary>
/// <param name="Tokens">Size of the hedge.</param>
/// <param name="Earlier">Other orders on that side in the first block. They displace the later slices.</param>
/// <param name="Blocks">Number of blocks over which it is spread. It is below 1 if the tick is part of a block.</param>
internal readonly record struct Hedge(Vec Tokens, Vec Earlier, Vec Blocks);

/// <summary>The average prices, after the fee, at which a venue's ladder fills hedges.</summary>
/// <remarks>
/// <para>
/// A hedge trades the slice q in each of c blocks, and the venue restores the share s of its consumed depth after each
/// block (see <see cref="Recovery"/>). C is the depth consumed now. The mean slice starts at the distance d from the
/// top of the present ladder:
/// </para>
/// <code>
/// k = (1 - (1 - s)^c) / (s * c)
/// d = earlier orders * (k - 1 / c) + (q * (1 - s) / s - C) * (1 - k)
/// </code>
/// <para>
/// Depth that returns during the hedge is spread evenly between the spot price and the market price. Tokens beyond all
/// depth cost their whole market price: a seller receives nothing for them, and a buyer pays twice that price. No
/// purchase costs more than that on average.
/// </para>
/// </remarks>
/// <param name="Recovery">Recovery of the venue's depth.</param>
/// <param name="MarketPrice">Market price of a token.</param>
internal readonly record struct HedgePrices(Recovery Recovery, Vec MarketPrice)
{
    private const double MaxPriceRatio = 2;

    /// <summary>Share of the asks that cannot be bought. It keeps prices finite.</summary>
    private const double MinRemainingShare = 1e-6;

    /// <summary>Smallest slice as a share of its distance on the ladder. It limits rounding errors.</summary>
    private const double MinSliceShare = 1e-6;

    private const double MinSpot = 1e-12;

    /// <summary>Returns the average proceeds per token of a sale of more than 0 tokens.</summary>
    public Vec GetSalePrice(Orders<Token> sales, in Hedge hedge, int i)
    {
        var feeFactor = 1 - sales.Fee[i];
        var spot = Vec.Max(sales.Spot[i], MinSpot);
        var (start, end) = LocateSlice(hedge, sales.Consumed[i]);
        var bids = sales.Ladder(i, stackalloc Vec[LiquidityLadder.ExtendedMemorySize]);
        var onLadder = bids.AmountOut(feeFactor * end) - bids.AmountOut(feeFactor * start);
        var restored = feeFactor * GetRestoredValue(start, end, sales.Consumed[i], spot);
        return (onLadder + restored) / (end - start) * (sales.ValuationPrice(i, MarketPrice) / spot);
    }

    /// <summary>Returns the average cost per token of a purchase of more than 0 tokens.</summary>
    public Vec GetPurchasePrice(Orders<Usd> purchases, in Hedge hedge, int i)
    {
        var spot = Vec.Max(purchases.Spot[i], MinSpot);
        var consumed = purchases.Consumed[i] / spot;
        var (start, end) = LocateSlice(hedge, consumed);
        var asks = purchases.Ladder(i, stackalloc Vec[LiquidityLadder.ExtendedMemorySize]);
        var offered = asks.GetMaxOutput() * (1 - MinRemainingShare);
        var onLadder = asks.AmountIn(Vec.Clamp(end, 0, offered)) - asks.AmountIn(Vec.Clamp(start, 0, offered));
        var filledCost = (onLadder + GetRestoredValue(start, end, consumed, spot)) / (1 - purchases.Fee[i]);
        var maxPrice = MaxPriceRatio * MarketPrice;
        var unfilled = Vec.Max(end - Vec.Max(start, offered), 0);
        var cost = filledCost * (purchases.ValuationPrice(i, MarketPrice) / spot) + unfilled * maxPrice;
        return Vec.Min(cost / (end - start), maxPrice);
    }

    /// <summary>Returns the distances from the top of the ladder between which the mean slice trades.</summary>
    private (Vec Start, Vec End) LocateSlice(in Hedge hedge, Vec consumed)
    {
        var slice = hedge.Tokens / hedge.Blocks;
        var blocks = Vec.Max(hedge.Blocks, 1);
        var share = Recovery.Share;
        var remaining = Vec.Select(blocks > 1, Recovery.RestoredAfter(blocks) / (share * blocks), 1);
        var ownImpact = slice * (1 - remaining) * (1 - share) / share;
        var earlierImpact = hedge.Earlier * Vec.Max(remaining - 1 / blocks, 0);
        var start = earlierImpact + ownImpact - Vec.Max(consumed, 0) * (1 - remaining);
        return (start, start + Vec.Max(slice, MinSliceShare * Vec.Abs(start)));
    }

    /// <summary>Returns the value, before the fee, of the part of a slice that trades in restored depth.</summary>
    private Vec GetRestoredValue(Vec start, Vec end, Vec consumed, Vec spot)
    {
        var restoredEnd = Vec.Min(end, 0);
        var restoredShare = -0.5 * (start + restoredEnd) / consumed;
        var meanPrice = spot + (MarketPrice - spot) * restoredShare;
        return Vec.Where((start < 0) & (consumed > 0), (restoredEnd - start) * meanPrice);
    }
}
