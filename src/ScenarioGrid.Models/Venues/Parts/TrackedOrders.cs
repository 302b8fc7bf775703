namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>One maker order at the best price on each side of the book, with its queue position.</summary>
/// <remarks>
/// An order loses its position when the quoted prices move. Under price-time priority, it is filled after all orders
/// ahead of it. Otherwise it is filled pro rata with them.
/// </remarks>
public sealed class TrackedOrders(BookParameters p) : Part
{
    /// <summary>
    /// Share of the queue at the best price that is ahead of the tracked order, averaged over both sides.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> QueueAhead { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Filled value of the tracked orders.</summary>
    [Bounds(0)] public Lane<Usd> TrackedFills { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Size of the tracked order at the best ask (row 0) and of the queue ahead of it (row 1).</summary>
    public Lane<Token> TrackedAsk { get; } = Lane.State<Token>(0, 2);

    /// <summary>Size of the tracked order at the best bid (row 0) and of the queue ahead of it (row 1).</summary>
    public Lane<Token> TrackedBid { get; } = Lane.State<Token>(0, 2);

    /// <summary>
    /// Updates the tracked orders for one tick, given the market price, the paths on which the quoted prices are
    /// unchanged, and the change in size at the best price of each side in each of the tick's blocks.
    /// </summary>
    public void Update(int i, Vec price, Mask unchanged, TouchChange asks, TouchChange bids, Vec blocks)
    {
        var (askAhead, askFill) = Update(i, TrackedAsk, price, unchanged, asks.Before, asks.After);
        var (bidAhead, bidFill) = Update(i, TrackedBid, price, unchanged, bids.Before, bids.After);
        QueueAhead[i] = Vec.Clamp(0.5 * (askAhead + bidAhead), 0, 1);
        TrackedFills[i] = (askFill * asks.Price + bidFill * bids.Price) * blocks;
    }

    private (Vec Ahead, Vec Fill) Update(int i, Lane<Token> tracked, Vec price, Mask unchanged, Vec before, Vec after)
    {
        var size = tracked[0, i];
        var queue = tracked[1, i];

        // A new or repriced order joins the back of the queue.
        var joins = (size <= 0) | !unchanged;
        size = Vec.Min(Vec.Select(joins, p.TrackedSize / price, size), before);
        queue = Vec.Select(joins, before - size, Vec.Min(queue, before - size));
        var share = Vec.Where(before > 0, queue / before);
        var traded = Vec.Max(before - after, 0);
        var tradedShare = Vec.Where(before > 0, traded / before);
        var hasTimePriority = p.Matching == Matching.PriceTime;
        var fill = hasTimePriority ? Vec.Clamp(traded - queue, 0, size) : size * tradedShare;
        tracked[0, i] = size - fill;
        tracked[1, i] = hasTimePriority ? Vec.Max(queue - traded, 0) : queue * (1 - tradedShare);
        return (share, fill);
    }
}

/// <summary>The change in size at the best price of one side of the book during a tick.</summary>
/// <param name="Before">Base quoted at the best price before the tick's orders.</param>
/// <param name="After">Base quoted at the best price after the tick's orders.</param>
/// <param name="Price">The best quoted price.</param>
public readonly record struct TouchChange(Vec Before, Vec After, Vec Price);
