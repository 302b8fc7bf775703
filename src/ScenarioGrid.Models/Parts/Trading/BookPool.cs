using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>
/// The working state of a hybrid venue's pool during a tick: its real reserves, and the virtual reserves that
/// concentrated liquidity adds. The pool either trades along its curve or posts discrete orders, which rest until it
/// refreshes them.
/// </summary>
public struct BookPool
{
    private const double CancellationTolerance = 1e-6, EmptyTolerance = 1e-12;

    public Vec Base;
    public Vec Quote;

    /// <summary>Virtual reserves, which concentrated liquidity adds to the real ones.</summary>
    public Vec BaseAdded;
    public Vec QuoteAdded;
    public Vec Gamma;
    public Vec PerGamma;

    /// <summary>Total reserves (real and virtual) when the orders were last placed.</summary>
    public Vec PlacedBase;
    public Vec PlacedQuote;

    /// <summary>Base reserve implied by the fills of the posted bids alone.</summary>
    public Vec BidAt;

    /// <summary>Quote reserve implied by the fills of the posted asks alone.</summary>
    public Vec AskAt;

    /// <summary>Relative price spacing of the posted orders, or 0 if the pool trades along its curve.</summary>
    public double Spacing;

    /// <summary>Number of posted orders on each side.</summary>
    public double Count;

    /// <summary>True if the pool refreshes its orders after every trade.</summary>
    public bool IsPrompt;

    /// <summary>
    /// Totals for the tick: taker volume, fees earned, loss to arbitrage at the market price, and profit from
    /// uncrossing against the book.
    /// </summary>
    public Vec Volume;
    public Vec Fees;
    public Vec Loss;
    public Vec UncrossProfit;

    /// <summary>False if the venue has no pool.</summary>
    public bool IsThere;

    /// <summary>The state of a venue that has no pool.</summary>
    public static BookPool None => new() { Gamma = 1.0, PerGamma = 1.0 };

    public readonly Vec X => Base + BaseAdded;

    public readonly Vec Y => Quote + QuoteAdded;

    public readonly Vec Product => X * Y;

    public readonly bool IsPosted => Spacing > 0;

    /// <summary>
    /// Marginal price before the fee. The pool buys at gamma times this price and sells at this price divided by gamma.
    /// </summary>
    public readonly Vec Price => Y / X;

    /// <summary>
    /// Returns the input reserve at which the output reserve is exhausted. It is infinite for a full-range pool.
    /// </summary>
    public readonly Vec Most(bool isBaseIn) => Product / (isBaseIn ? QuoteAdded : BaseAdded);

    /// <summary>
    /// Returns the input reserve at which the pool's best price, including the fee, equals the given price.
    /// </summary>
    public readonly Vec Target(bool isBaseIn, Vec price)
    {
        if (IsPosted)
        {
            return Orders(isBaseIn).TargetOf(isBaseIn ? price : 1 / price);
        }

        return Vec.Min(Vec.Sqrt(isBaseIn ? Gamma * Product / price : Gamma * Product * price), Most(isBaseIn));
    }

    /// <summary>Returns the input reserve after the trades so far.</summary>
    public readonly Vec At(bool isBaseIn)
    {
        if (IsPosted)
        {
            return isBaseIn ? BidAt : AskAt;
        }

        return isBaseIn ? X : Y;
    }

    /// <summary>Returns the posted bids if the input is base, otherwise the posted asks.</summary>
    public readonly PostedOrders Orders(bool isBaseIn)
    {
        var product = PlacedBase * PlacedQuote;
        var maxReserve = product / (isBaseIn ? QuoteAdded : BaseAdded);
        return new PostedOrders(isBaseIn ? PlacedBase : PlacedQuote, product, Gamma, maxReserve, Spacing, Count);
    }

    /// <summary>Returns the best bid and ask including the fee, even if a side has no liquidity left.</summary>
    public readonly (Vec Bid, Vec Ask) Prices() => IsPosted
        ? (Orders(isBaseIn: true).NextRate(BidAt), 1 / Orders(isBaseIn: false).NextRate(AskAt))
        : (Price * Gamma, Price * PerGamma);

    /// <summary>
    /// Returns the best bid and ask including the fee. An empty side has a bid of 0 or an infinite ask.
    /// </summary>
    public readonly (Vec Bid, Vec Ask) Best(Mask up)
    {
        var (bid, ask) = Prices();
        return (Vec.Where(up & (Quote > EmptyTolerance * Y), bid),
            Vec.Select(up & (Base > EmptyTolerance * X), ask, double.PositiveInfinity));
    }

    /// <summary>Starts the execution of an order against the book and this pool.</summary>
    public readonly HybridWalk Walk(Vec amount, bool isBaseIn)
    {
        if (IsPosted)
        {
            return new HybridWalk(amount, Orders(isBaseIn), At(isBaseIn), Gamma);
        }

        return new HybridWalk(amount, isBaseIn ? X : Y, isBaseIn ? Y : X, Gamma, IsThere ? Most(isBaseIn) : 0);
    }

    /// <summary>Returns the points of the curve that <see cref="DepthTo"/> needs.</summary>
    public readonly CurvePoints Curve(Vec spot, bool isBaseIn)
    {
        if (!IsThere)
        {
            return new CurvePoints(Vec.Zero, Vec.Zero, Vec.Zero);
        }

        var net = Gamma * Product;
        return new CurvePoints(isBaseIn ? X : Y, Vec.Sqrt(isBaseIn ? net / spot : net * spot), Most(isBaseIn));
    }

    /// <summary>
    /// Returns the input, including the fee, that moves the pool's best price to <paramref name="price"/>.
    /// <paramref name="root"/> is the square root of the ratio (at least 1) between that price and the spot price.
    /// </summary>
    public readonly Vec DepthTo(CurvePoints curve, bool isBaseIn, Vec price, double root)
    {
        var netInput = IsPosted
            ? Target(isBaseIn, price) - At(isBaseIn)
            : Vec.Min(curve.AtSpot * root, curve.AtExhaustion) - curve.Current;
        return Vec.Max(netInput, 0) * PerGamma;
    }

    /// <summary>Returns the output for an input that is net of the fee.</summary>
    public readonly Vec Output(bool isBaseIn, Vec net)
    {
        if (IsPosted)
        {
            return Orders(isBaseIn).Output(At(isBaseIn), net);
        }

        return net * (isBaseIn ? Y : X) / (At(isBaseIn) + net);
    }

    /// <summary>
    /// Returns the quote, net of the fee, that buys the given amount of base. It is infinite if the pool holds less
    /// than that.
    /// </summary>
    public readonly Vec Input(Vec size) => IsPosted
        ? Orders(isBaseIn: false).Input(AskAt, size)
        : Vec.Select(size < X, Y * size / (X - size), double.PositiveInfinity);

    /// <summary>Replaces all posted orders on the given paths.</summary>
    public void Place(Mask paths)
    {
        PlacedBase = Vec.Select(paths, X, PlacedBase);
        PlacedQuote = Vec.Select(paths, Y, PlacedQuote);
        BidAt = Vec.Select(paths, X, BidAt);
        AskAt = Vec.Select(paths, Y, AskAt);
    }

    /// <summary>Replaces the posted orders if the pool refreshes them after every trade.</summary>
    public void Renew(Mask up)
    {
        if (IsPrompt)
        {
            Place(up);
        }
    }

    /// <summary>Records how far the posted orders of one side have been filled.</summary>
    public void Fill(bool isBaseIn, Vec reserve)
    {
        BidAt = isBaseIn ? reserve : BidAt;
        AskAt = isBaseIn ? AskAt : reserve;
    }

    /// <summary>
    /// Swaps a net input for an output against up to <paramref name="size"/> base of the book at the given price.
    /// Returns the amount of base taken from the book's side.
    /// </summary>
    public Vec Uncross(bool isBaseIn, Vec net, Vec requestedOut, Vec price, Vec size, Vec fair, ref Flows flows)
    {
        var amountOut = Swap(isBaseIn, net, requestedOut);
        var gross = net * PerGamma;
        var moved = Vec.Min(isBaseIn ? gross : amountOut, size);
        UncrossProfit += isBaseIn ? amountOut - moved * price : moved * price - gross;
        Fees += (gross - net) * (isBaseIn ? fair : 1.0);
        Loss += isBaseIn ? amountOut - net * fair : amountOut * fair - net;
        flows.AddBase(isBaseIn ? net - moved : -amountOut);
        flows.AddQuote(isBaseIn ? -amountOut : net - moved * price);
        return moved;
    }

    /// <summary>Adds the input to the reserves and returns the output, which is capped at the real reserve.</summary>
    public Vec Swap(bool isBaseIn, Vec net, Vec requestedOut)
    {
        var amountOut = Vec.Min(requestedOut, isBaseIn ? Quote : Base);
        if (isBaseIn)
        {
            Quote = After(isBase: false, ref amountOut, X + net);
            Base += net;
        }
        else
        {
            Base = After(isBase: true, ref amountOut, Y + net);
            Quote += net;
        }

        return amountOut;
    }

    /// <summary>
    /// Returns the reserve that remains after paying out <paramref name="amountOut"/>, where <paramref name="other"/>
    /// is the new total reserve of the other asset. A full-range pool is never exhausted. If the subtraction loses its
    /// precision, the remainder and the payout are recomputed from the invariant.
    /// </summary>
    public readonly Vec After(bool isBase, ref Vec amountOut, Vec other)
    {
        Vec held = isBase ? Base : Quote, remainder = held - amountOut;
        var isFullRange = Vec.Equal(isBase ? BaseAdded : QuoteAdded, 0);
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
