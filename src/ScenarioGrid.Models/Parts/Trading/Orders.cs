using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Orders of one sender at a venue or through a router: tokens to sell, or dollars to spend.</summary>
/// <remarks>
/// <code>
/// due     = open - last order        behind a router, whose results come a tick later; else open
/// given   = due fill,                got = given at the average price
/// open'   = open - given + order     behind a router, which keeps trying; a venue sends the rest back
/// reach   = what moves the spot to a price / (1 - fee)
/// </code>
/// </remarks>
/// <param name="slot">Slot that names the venue or router.</param>
public sealed class Orders<TGiven>(string slot) : Part
    where TGiven : IUnit
{
    private static readonly bool IsSale = typeof(TGiven) == typeof(Token);

    /// <summary>What the venue holds of what is given.</summary>
    public Lane<TGiven> Reserve { get; } = Lane.Input<TGiven>(slot + (IsSale ? ".reserveBase" : ".reserveQuote"));

    /// <summary>1 where the venue tells its depth by a ladder and not by its reserves.</summary>
    public Lane<Number> Curve { get; } = Lane.Input<Number>(slot + ".curve");

    /// <summary>What moves the spot to the points of the long ladder, the fee aside.</summary>
    public Lane<TGiven> Depths { get; } =
        Lane.Input<TGiven>(slot + (IsSale ? ".sellDepths" : ".buyDepths"), rows: LiquidityLadder.Points);

    /// <summary>Fee of the venue.</summary>
    public Lane<Fraction> Fee { get; } = Lane.Input<Fraction>(slot + ".fee");

    /// <summary>Spot of the venue.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>(slot + ".spot");

    /// <summary>1 while the venue trades.</summary>
    public Lane<Fraction> IsUp { get; } = Lane.Input<Fraction>(slot + ".isUp");

    /// <summary>Ticks until the venue shows the result of an order.</summary>
    public Lane<Count> Latency { get; } = Lane.Input<Count>(slot + ".latency");

    /// <summary>Share that the venue took of what it was offered.</summary>
    public Lane<Fraction> Fill { get; } = Lane.Input<Fraction>(slot + (IsSale ? ".sellFill" : ".buyFill"));

    /// <summary>Average price of what it took.</summary>
    public Lane<UsdPerToken> AveragePrice { get; } =
        Lane.Input<UsdPerToken>(slot + (IsSale ? ".averageSellPrice" : ".averageBuyPrice"));

    /// <summary>Order of the tick.</summary>
    public Lane<TGiven> Order { get; } = Lane.Push<TGiven>(slot + (IsSale ? ".sell" : ".buy"));

    /// <summary>Orders that are not settled.</summary>
    public Lane<TGiven> Open { get; } = Lane.State<TGiven>();

    /// <summary>Where the spot stands still and says nothing: the venue is down, or takes nothing more at any
    /// price.</summary>
    public Mask IsStuck(int i) => (IsUp[i] < 0.5) | ((Curve[i] >= 0.5) & (Depths[LiquidityLadder.Points - 1, i] <= 0));

    /// <summary>What a token is worth here: the spot, or the market price, where it is above 0, while the spot is
    /// stuck.</summary>
    public Vec Value(int i, Vec market) => Vec.Select(IsStuck(i) & (market > 0), market, Spot[i]);

    /// <summary>Orders that the venue has tried and told of.</summary>
    public Vec Due(int i) => Vec.Max(Open[i] - Vec.Where(Latency[i] >= 1.5, Order[i]), 0);

    /// <summary>Takes what the venue tells: what it took, what that brought, and what it sent back.</summary>
    public (Vec Given, Vec Got, Vec Back) Settle(int i)
    {
        var (given, got) = Filled(i, Due(i));
        var left = Open[i] - given;
        Open[i] = Vec.Where(Latency[i] >= 1.5, left);
        return (given, got, left - Open[i]);
    }

    /// <summary>What the venue took of an order that it tells of, and what that brought.</summary>
    public (Vec Given, Vec Got) Filled(int i, Vec order) => OrderFill.Of(IsSale, order, Fill[i], AveragePrice[i]);

    /// <summary>Sends an order, where the venue is up.</summary>
    public Vec Send(int i, Vec order)
    {
        Order[i] = Vec.Where(IsUp[i] >= 0.5, Vec.Max(order, 0));
        Open[i] += Order[i];
        return Order[i];
    }

    /// <summary>What moves the spot to a price, the fee included; the root is that of the multiple, above 1, between
    /// the two.</summary>
    public Vec Reach(int i, Vec price, Vec root)
    {
        var (pool, isLadder) = (Reserve[i] * (root - 1), Curve[i] >= 0.5);
        return (isLadder.None ? pool : Vec.Select(isLadder, ReachByLadder(i, price), pool)) / (1 - Fee[i]);
    }

    /// <summary>Reserve of the venue, or of a constant product that is as deep to a point of its ladder.</summary>
    public Vec Pool(int i, int point)
    {
        var hasLadder = Curve[i] >= 0.5;
        return hasLadder.None ? Reserve[i] : Vec.Select(hasLadder,
            Depths[point, i] * (1 / ((IsSale ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots)[point] - 1)),
            Reserve[i]);
    }

    /// <summary>Share of its value that the order of the tick costs: the fee, and half of what it moves the
    /// price.</summary>
    public Vec Cost(int i) => Vec.Where(Order[i] > 0, Fee[i] + 0.5 * Vec.Abs(1 - PriceMove(i)));

    /// <summary>Price after the order of the tick, over the spot.</summary>
    public Vec PriceMove(int i)
    {
        var given = Order[i] * (1 - Fee[i]);
        var root = IsSale ? Reserve[i] / (Reserve[i] + given) : (Reserve[i] + given) / Reserve[i];
        var isLadder = Curve[i] >= 0.5;
        return isLadder.None ? root * root : Vec.Select(isLadder, PriceOnLadder(i, given) / Spot[i], root * root);
    }

    /// <summary>What the venue takes, as a long ladder: a constant product gives it back by its reserves.</summary>
    public LiquidityLadder Ladder(int i, Span<Vec> memory)
    {
        Span<Vec> depths = stackalloc Vec[LiquidityLadder.Points];
        var roots = IsSale ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        var isLadder = Curve[i] >= 0.5;
        for (var point = 0; point < depths.Length; point++)
        {
            depths[point] = Vec.Select(isLadder, Depths[point, i], Reserve[i] * (roots[point] - 1));
        }

        return new LiquidityLadder(memory, IsSale, Vec.Max(Spot[i], 1e-12), depths);
    }

    private Vec ReachByLadder(int i, Vec price) =>
        new LiquidityLadder(stackalloc Vec[LiquidityLadder.LongMemorySize], IsSale, Spot[i], Depths, i).Until(price);

    private Vec PriceOnLadder(int i, Vec given) =>
        new LiquidityLadder(stackalloc Vec[LiquidityLadder.LongMemorySize], IsSale, Spot[i], Depths, i)
            .PriceAfter(given);
}
