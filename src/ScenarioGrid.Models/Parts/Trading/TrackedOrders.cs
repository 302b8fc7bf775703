namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>One maker's order at the best price of each side, and its place in the queue.</summary>
/// <remarks>It loses its place when the makers' prices move. By price and time it is filled when all before it is, pro
/// rata with the others.</remarks>
public sealed class TrackedOrders(BookParameters p) : Part
{
    /// <summary>Share of the best price's queue that stands before the tracked orders, mean of both sides.</summary>
    [Bounds(0, 1)] public Lane<Fraction> QueueAhead { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Value of the tracked orders that was filled.</summary>
    [Bounds(0)] public Lane<Usd> TrackedFills { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Tracked order at the best ask, and what stands before it.</summary>
    public Lane<Token> TrackedAsk { get; } = Lane.State<Token>(0, 2);

    /// <summary>Tracked order at the best bid, and what stands before it.</summary>
    public Lane<Token> TrackedBid { get; } = Lane.State<Token>(0, 2);

    /// <summary>Follows a tick at a market price, by where the makers' prices stayed, and by what stood at the best
    /// price of each side before the tick's orders and after them.</summary>
    public void Follow(
        int i, Vec price, Mask stays, (Vec Before, Vec After, Vec Price) asks, (Vec Before, Vec After, Vec Price) bids)
    {
        var (askAhead, askFill) = Follow(i, TrackedAsk, price, stays, asks.Before, asks.After);
        var (bidAhead, bidFill) = Follow(i, TrackedBid, price, stays, bids.Before, bids.After);
        QueueAhead[i] = Vec.Clamp(0.5 * (askAhead + bidAhead), 0, 1);
        TrackedFills[i] = askFill * asks.Price + bidFill * bids.Price;
    }

    private (Vec Ahead, Vec Fill) Follow(int i, Lane<Token> tracked, Vec price, Mask stays, Vec before, Vec after)
    {
        Vec size = tracked[0, i], queue = tracked[1, i];

        // A new order, and one whose price has moved, joins at the back.
        var joins = (size <= 0) | !stays;
        size = Vec.Min(Vec.Select(joins, p.TrackedSize / price, size), before);
        queue = Vec.Select(joins, before - size, Vec.Min(queue, before - size));
        var share = Vec.Where(before > 0, queue / before);
        var traded = Vec.Max(before - after, 0);
        var part = Vec.Where(before > 0, traded / before);
        var isInTime = p.Matching == Matching.PriceTime;
        var fill = isInTime ? Vec.Clamp(traded - queue, 0, size) : size * part;
        tracked[0, i] = size - fill;
        tracked[1, i] = isInTime ? Vec.Max(queue - traded, 0) : queue * (1 - part);
        return (share, fill);
    }
}
