using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>A pool beside an order book while a tick is made: what it holds, and what concentrated liquidity adds to
/// that on the curve. It trades along its curve, or by single orders that stand until it places them anew.</summary>
public struct BookPool
{
    private const double Bare = 1e-6, Spent = 1e-12;

    public Vec Base;
    public Vec Quote;
    public Vec BaseAdded;
    public Vec QuoteAdded;
    public Vec Gamma;
    public Vec PerGamma;

    /// <summary>Reserves of the curve when the orders were placed.</summary>
    public Vec PlacedBase;
    public Vec PlacedQuote;

    /// <summary>Base reserve that the fills of the bids alone would leave, and quote reserve that those of the asks
    /// would.</summary>
    public Vec BidAt;
    public Vec AskAt;

    /// <summary>Distance of the orders' prices; 0 for a pool that trades along its curve.</summary>
    public double Spacing;

    /// <summary>Orders of a side.</summary>
    public double Count;

    /// <summary>True for a pool that places its orders anew after every trade.</summary>
    public bool IsPrompt;

    /// <summary>What takers traded with it in the tick, what it earned, what it lost to arbitrage at the market price,
    /// and what trades with the book brought.</summary>
    public Vec Volume;
    public Vec Fees;
    public Vec Loss;
    public Vec UncrossProfit;

    /// <summary>False for a book without a pool.</summary>
    public bool IsThere;

    /// <summary>No pool.</summary>
    public static BookPool None => new() { Gamma = 1.0, PerGamma = 1.0 };

    public readonly Vec X => Base + BaseAdded;

    public readonly Vec Y => Quote + QuoteAdded;

    public readonly Vec Product => X * Y;

    public readonly bool IsPosted => Spacing > 0;

    /// <summary>Price before the fee: it buys at gamma of that, and sells at it over gamma.</summary>
    public readonly Vec Price => Y / X;

    /// <summary>Input reserve at which the output is spent; without end for a pool over all prices.</summary>
    public readonly Vec Most(bool isBaseIn) => Product / (isBaseIn ? QuoteAdded : BaseAdded);

    /// <summary>Input reserve at which the best price, fee included, is this one.</summary>
    public readonly Vec Target(bool isBaseIn, Vec price) => IsPosted
        ? Orders(isBaseIn).TargetOf(isBaseIn ? price : 1 / price)
        : Vec.Min(Vec.Sqrt(isBaseIn ? Gamma * Product / price : Gamma * Product * price), Most(isBaseIn));

    /// <summary>Input reserve that trades have come to.</summary>
    public readonly Vec At(bool isBaseIn) =>
        isBaseIn ? IsPosted ? BidAt : X : IsPosted ? AskAt : Y;

    /// <summary>Orders that take base, or quote.</summary>
    public readonly PostedOrders Orders(bool isBaseIn)
    {
        var product = PlacedBase * PlacedQuote;
        var most = product / (isBaseIn ? QuoteAdded : BaseAdded);
        return new PostedOrders(isBaseIn ? PlacedBase : PlacedQuote, product, Gamma, most, Spacing, Count);
    }

    /// <summary>Best bid and ask, fee included, whether anything is left or not.</summary>
    public readonly (Vec Bid, Vec Ask) Prices() => IsPosted
        ? (Orders(isBaseIn: true).NextRate(BidAt), 1 / Orders(isBaseIn: false).NextRate(AskAt))
        : (Price * Gamma, Price * PerGamma);

    /// <summary>The same; 0 and infinity where nothing is left.</summary>
    public readonly (Vec Bid, Vec Ask) Best(Mask up)
    {
        var (bid, ask) = Prices();
        return (Vec.Where(up & (Quote > Spent * Y), bid),
            Vec.Select(up & (Base > Spent * X), ask, double.PositiveInfinity));
    }

    /// <summary>An order that walks down the book and this pool.</summary>
    public readonly HybridWalk Walk(Vec amount, bool isBaseIn) => IsPosted
        ? new HybridWalk(amount, Orders(isBaseIn), At(isBaseIn), Gamma)
        : new HybridWalk(amount, isBaseIn ? X : Y, isBaseIn ? Y : X, Gamma, IsThere ? Most(isBaseIn) : 0);

    /// <summary>Input reserve now, at which the best price is the spot, and at which the output is spent.</summary>
    public readonly (Vec Input, Vec Root, Vec Most) Curve(Vec spot, bool isBaseIn)
    {
        var net = Gamma * Product;
        return !IsThere ? (Vec.Zero, Vec.Zero, Vec.Zero)
            : (isBaseIn ? X : Y, Vec.Sqrt(isBaseIn ? net / spot : net * spot), Most(isBaseIn));
    }

    /// <summary>Input, fee included, until the best price is one that stands at a root over that of the spot.</summary>
    public readonly Vec DepthTo((Vec Input, Vec Root, Vec Most) curve, bool isBaseIn, Vec price, double root)
    {
        var reach = IsPosted
            ? Target(isBaseIn, price) - At(isBaseIn)
            : Vec.Min(curve.Root * root, curve.Most) - curve.Input;
        return Vec.Max(reach, 0) * PerGamma;
    }

    /// <summary>Output for net input.</summary>
    public readonly Vec Output(bool isBaseIn, Vec net) => IsPosted
        ? Orders(isBaseIn).Output(At(isBaseIn), net)
        : net * (isBaseIn ? Y : X) / (At(isBaseIn) + net);

    /// <summary>Net quote that buys so much base; without end where there is less.</summary>
    public readonly Vec Input(Vec size) => IsPosted
        ? Orders(isBaseIn: false).Input(AskAt, size)
        : Vec.Select(size < X, Y * size / (X - size), double.PositiveInfinity);

    /// <summary>Places all orders anew where told.</summary>
    public void Place(Mask here)
    {
        PlacedBase = Vec.Select(here, X, PlacedBase);
        PlacedQuote = Vec.Select(here, Y, PlacedQuote);
        BidAt = Vec.Select(here, X, BidAt);
        AskAt = Vec.Select(here, Y, AskAt);
    }

    /// <summary>Places the orders anew where nothing keeps the pool waiting.</summary>
    public void Renew(Mask up)
    {
        if (IsPrompt)
        {
            Place(up);
        }
    }

    /// <summary>Notes how far the orders of a side are filled.</summary>
    public void Fill(bool isBaseIn, Vec reserve)
    {
        BidAt = isBaseIn ? reserve : BidAt;
        AskAt = isBaseIn ? AskAt : reserve;
    }

    /// <summary>Trades with up to a size of the book at a price: takes so much net input for so much output; returns
    /// the base moved.</summary>
    public Vec Uncross(bool isBaseIn, Vec net, Vec wanted, Vec price, Vec size, Vec fair, ref Flows flows)
    {
        var given = Swap(isBaseIn, net, wanted);
        var gross = net * PerGamma;
        var moved = Vec.Min(isBaseIn ? gross : given, size);
        UncrossProfit += isBaseIn ? given - moved * price : moved * price - gross;
        Fees += (gross - net) * (isBaseIn ? fair : 1.0);
        Loss += isBaseIn ? given - net * fair : given * fair - net;
        flows.AddBase(isBaseIn ? net - moved : -given);
        flows.AddQuote(isBaseIn ? -given : net - moved * price);
        return moved;
    }

    /// <summary>Takes input and gives output; never more than there is.</summary>
    public Vec Swap(bool isBaseIn, Vec net, Vec wanted)
    {
        var given = Vec.Min(wanted, isBaseIn ? Quote : Base);
        if (isBaseIn)
        {
            Quote = After(isBase: false, ref given, X + net);
            Base += net;
        }
        else
        {
            Base = After(isBase: true, ref given, Y + net);
            Quote += net;
        }

        return given;
    }

    /// <summary>Reserve that is left when so much of it went out and the other came to so much. A pool over all prices
    /// is never spent: where the difference has no digits left, the curve tells what stays, and with it what was
    /// given.</summary>
    public readonly Vec After(bool isBase, ref Vec given, Vec other)
    {
        Vec held = isBase ? Base : Quote, rest = held - given;
        var isBare = (rest <= Bare * held) & (given > 0) & Vec.Equal(isBase ? BaseAdded : QuoteAdded, 0);
        if (isBare.Any)
        {
            rest = Vec.Select(isBare, Product / other, rest);
            given = Vec.Select(isBare, held - rest, given);
        }

        return rest;
    }
}
