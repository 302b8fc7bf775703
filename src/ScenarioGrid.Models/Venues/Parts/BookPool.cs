using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>
/// The working state of a hybrid venue's pool during a tick: its real reserves, and the virtual reserves that
/// concentrated liquidity adds. The pool either trades along its curve or posts discrete orders, which rest until it
/// refreshes them. A hybrid venue is an order book combined with a pool, and a parameter named <c>fair</c> is the
/// market price.
/// </summary>
public struct BookPool
{
    private const double CancellationTolerance = 1e-6;
    private const double EmptyTolerance = 1e-12;

    /// <summary>Real reserve of the base token.</summary>
    public Vec Base;

    /// <summary>Real reserve of the quote token.</summary>
    public Vec Quote;

    /// <summary>Virtual base reserve, which concentrated liquidity adds to the real one.</summary>
    public Vec VirtualBase;

    /// <summary>Virtual quote reserve, which concentrated liquidity adds to the real one.</summary>
    public Vec VirtualQuote;

    /// <summary>Share of an input that remains after the fee.</summary>
    public Vec Gamma;

    /// <summary>Reciprocal of <see cref="Gamma"/>.</summary>
    public Vec InverseGamma;

    /// <summary>Total base reserve (real and virtual) when the orders were last placed.</summary>
    public Vec PlacedBase;

    /// <summary>Total quote reserve (real and virtual) when the orders were last placed.</summary>
    public Vec PlacedQuote;

    /// <summary>Base reserve implied by the fills of the posted bids alone.</summary>
    public Vec BidReserve;

    /// <summary>Quote reserve implied by the fills of the posted asks alone.</summary>
    public Vec AskReserve;

    /// <summary>Relative price spacing of the posted orders, or 0 if the pool trades along its curve.</summary>
    public double Spacing;

    /// <summary>Number of posted orders on each side.</summary>
    public double OrdersPerSide;

    /// <summary>True if the pool refreshes its orders after every trade.</summary>
    public bool RefreshesAfterEveryTrade;

    /// <summary>Taker volume in this tick.</summary>
    public Vec Volume;

    /// <summary>Fees earned in this tick.</summary>
    public Vec Fees;

    /// <summary>Loss to arbitrage in this tick, at the market price.</summary>
    public Vec Loss;

    /// <summary>
    /// Profit in this tick from uncrossing, which is trading against the book while their prices cross.
    /// </summary>
    public Vec UncrossProfit;

    /// <summary>False if the venue has no pool.</summary>
    public bool Exists;

    /// <summary>The state of a venue that has no pool.</summary>
    public static BookPool None => new() { Gamma = 1.0, InverseGamma = 1.0 };

    /// <summary>Total base reserve, real and virtual.</summary>
    public readonly Vec X => Base + VirtualBase;

    /// <summary>Total quote reserve, real and virtual.</summary>
    public readonly Vec Y => Quote + VirtualQuote;

    /// <summary>The invariant of the curve: the product of the total reserves.</summary>
    public readonly Vec Product => X * Y;

    public readonly bool PostsOrders => Spacing > 0;

    /// <summary>
    /// Marginal price before the fee. The pool buys at gamma times this price and sells at this price divided by gamma.
    /// </summary>
    public readonly Vec Price => Y / X;

    /// <summary>
    /// Returns the input reserve at which the output reserve is exhausted. It is infinite for a full-range pool.
    /// </summary>
    public readonly Vec MaxInputReserve(bool isBaseIn) => Product / (isBaseIn ? VirtualQuote : VirtualBase);

    /// <summary>
    /// Returns the input reserve at which the pool's best price, including the fee, equals the given price.
    /// </summary>
    public readonly Vec InputReserveAtPrice(bool isBaseIn, Vec price)
    {
        if (PostsOrders)
        {
            return Orders(isBaseIn).ReserveAtRate(isBaseIn ? price : 1 / price);
        }

        var reserve = Vec.Sqrt(isBaseIn ? Gamma * Product / price : Gamma * Product * price);
        return Vec.Min(reserve, MaxInputReserve(isBaseIn));
    }

    /// <summary>Returns the input reserve after the trades so far.</summary>
    public readonly Vec InputReserve(bool isBaseIn)
    {
        if (PostsOrders)
        {
            return isBaseIn ? BidReserve : AskReserve;
        }

        return isBaseIn ? X : Y;
    }

    /// <summary>Returns the posted bids if the input is base, otherwise the posted asks.</summary>
    public readonly PostedOrders Orders(bool isBaseIn)
    {
        var product = PlacedBase * PlacedQuote;
        var maxReserve = product / (isBaseIn ? VirtualQuote : VirtualBase);
        var placedReserve = isBaseIn ? PlacedBase : PlacedQuote;
        return new PostedOrders(placedReserve, product, Gamma, maxReserve, Spacing, OrdersPerSide);
    }

    /// <summary>Returns the best bid and ask including the fee, even if a side has no liquidity left.</summary>
    public readonly (Vec Bid, Vec Ask) Prices() => PostsOrders
        ? (Orders(isBaseIn: true).NextRate(BidReserve), 1 / Orders(isBaseIn: false).NextRate(AskReserve))
        : (Price * Gamma, Price * InverseGamma);

    /// <summary>
    /// Returns the best bid and ask including the fee. An empty side has a bid of 0 or an infinite ask.
    /// </summary>
    public readonly (Vec Bid, Vec Ask) BestAvailablePrices(Mask isUp)
    {
        var (bid, ask) = Prices();
        return (Vec.Where(isUp & (Quote > EmptyTolerance * Y), bid),
            Vec.Select(isUp & (Base > EmptyTolerance * X), ask, double.PositiveInfinity));
    }

    /// <summary>Starts the execution of an order against the book and this pool.</summary>
    public readonly HybridExecution BeginExecution(Vec amount, bool isBaseIn)
    {
        if (PostsOrders)
        {
            return new HybridExecution(amount, Orders(isBaseIn), InputReserve(isBaseIn), Gamma);
        }

        var maxReserve = Exists ? MaxInputReserve(isBaseIn) : 0;
        return new HybridExecution(amount, isBaseIn ? X : Y, isBaseIn ? Y : X, Gamma, maxReserve);
    }

    /// <summary>Returns the points of the curve that <see cref="DepthTo"/> needs.</summary>
    public readonly CurvePoints GetCurvePoints(Vec spot, bool isBaseIn)
    {
        if (!Exists)
        {
            return new CurvePoints(Vec.Zero, Vec.Zero, Vec.Zero);
        }

        var netProduct = Gamma * Product;
        var reserveAtSpot = Vec.Sqrt(isBaseIn ? netProduct / spot : netProduct * spot);
        return new CurvePoints(isBaseIn ? X : Y, reserveAtSpot, MaxInputReserve(isBaseIn));
    }

    /// <summary>
    /// Returns the input, including the fee, that moves the pool's best price to <paramref name="price"/>.
    /// <paramref name="root"/> is the square root of the ratio (at least 1) between that price and the spot price.
    /// </summary>
    public readonly Vec DepthTo(CurvePoints curve, bool isBaseIn, Vec price, double root)
    {
        var netInput = PostsOrders
            ? InputReserveAtPrice(isBaseIn, price) - InputReserve(isBaseIn)
            : Vec.Min(curve.AtSpot * root, curve.AtExhaustion) - curve.Current;
        return Vec.Max(netInput, 0) * InverseGamma;
    }

    /// <summary>Returns the output for an input that is net of the fee.</summary>
    public readonly Vec Output(bool isBaseIn, Vec net)
    {
        if (PostsOrders)
        {
            return Orders(isBaseIn).Output(InputReserve(isBaseIn), net);
        }

        return net * (isBaseIn ? Y : X) / (InputReserve(isBaseIn) + net);
    }

    /// <summary>
    /// Returns the quote, net of the fee, that buys the given amount of base. It is infinite if the pool holds less
    /// than that.
    /// </summary>
    public readonly Vec Input(Vec size) => PostsOrders
        ? Orders(isBaseIn: false).Input(AskReserve, size)
        : Vec.Select(size < X, Y * size / (X - size), double.PositiveInfinity);

    /// <summary>Replaces all posted orders on the given paths.</summary>
    public void PlaceOrders(Mask paths)
    {
        PlacedBase = Vec.Select(paths, X, PlacedBase);
        PlacedQuote = Vec.Select(paths, Y, PlacedQuote);
        BidReserve = Vec.Select(paths, X, BidReserve);
        AskReserve = Vec.Select(paths, Y, AskReserve);
    }

    /// <summary>Replaces the posted orders if the pool refreshes them after every trade.</summary>
    public void RefreshAfterTrade(Mask isUp)
    {
        if (RefreshesAfterEveryTrade)
        {
            PlaceOrders(isUp);
        }
    }

    /// <summary>Records how far the posted orders of one side have been filled.</summary>
    public void RecordFill(bool isBaseIn, Vec reserve)
    {
        BidReserve = isBaseIn ? reserve : BidReserve;
        AskReserve = isBaseIn ? AskReserve : reserve;
    }

    /// <summary>
    /// Swaps a net input for an output against up to <paramref name="size"/> base of the book at the given price.
    /// Returns the amount of base taken from the book's side.
    /// </summary>
    public Vec Uncross(bool isBaseIn, Vec net, Vec requestedOut, Vec price, Vec size, Vec fair, ref Flows flows)
    {
        var amountOut = Swap(isBaseIn, net, requestedOut);
        var gross = net * InverseGamma;
        var baseTraded = Vec.Min(isBaseIn ? gross : amountOut, size);
        UncrossProfit += isBaseIn ? amountOut - baseTraded * price : baseTraded * price - gross;
        Fees += (gross - net) * (isBaseIn ? fair : 1.0);
        Loss += isBaseIn ? amountOut - net * fair : amountOut * fair - net;
        flows.AddBase(isBaseIn ? net - baseTraded : -amountOut);
        flows.AddQuote(isBaseIn ? -amountOut : net - baseTraded * price);
        return baseTraded;
    }

    /// <summary>Adds the input to the reserves and returns the output, which is capped at the real reserve.</summary>
    public Vec Swap(bool isBaseIn, Vec net, Vec requestedOut)
    {
        var amountOut = Vec.Min(requestedOut, isBaseIn ? Quote : Base);
        if (isBaseIn)
        {
            Quote = ReserveAfterPayout(isBase: false, ref amountOut, X + net);
            Base += net;
        }
        else
        {
            Base = ReserveAfterPayout(isBase: true, ref amountOut, Y + net);
            Quote += net;
        }

        return amountOut;
    }

    /// <summary>
    /// Returns the reserve that remains after paying out <paramref name="amountOut"/>, where <paramref name="other"/>
    /// is the new total reserve of the other asset. A full-range pool is never exhausted. If the subtraction loses its
    /// precision, the remainder and the payout are recomputed from the invariant.
    /// </summary>
    public readonly Vec ReserveAfterPayout(bool isBase, ref Vec amountOut, Vec other)
    {
        Vec held = isBase ? Base : Quote;
        var remainder = held - amountOut;
        var isFullRange = Vec.Equal(isBase ? VirtualBase : VirtualQuote, 0);
        var losesPrecision = (remainder <= CancellationTolerance * held) & (amountOut > 0) & isFullRange;
        if (losesPrecision.Any)
        {
            remainder = Vec.Select(losesPrecision, Product / other, remainder);
            amountOut = Vec.Select(losesPrecision, held - remainder, amountOut);
        }

        return remainder;
    }

    /// <summary>Three values of the input reserve along the pool's curve.</summary>
    /// <param name="Current">The current reserve.</param>
    /// <param name="AtSpot">The reserve at which the pool's best price equals the venue's spot price.</param>
    /// <param name="AtExhaustion">The reserve at which the output reserve is exhausted.</param>
    public readonly record struct CurvePoints(Vec Current, Vec AtSpot, Vec AtExhaustion);
}
