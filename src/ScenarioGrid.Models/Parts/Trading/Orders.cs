using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>One sender's orders at a venue or router: either tokens to sell or dollars to spend.</summary>
/// <remarks>
/// <para>
/// A venue reports the result of an order in the next tick and returns the unfilled part. A router reports one tick
/// later and retries the unfilled part, which therefore stays open.
/// </para>
/// <para>
/// A venue describes its liquidity either by the reserves of a constant-product pool or by a depth ladder. The ladder
/// lists the input that moves the spot price by each of a fixed set of distances (see <see cref="LiquidityLadder"/>).
/// </para>
/// </remarks>
/// <param name="slot">Slot that names the venue or router.</param>
public sealed class Orders<TInput>(string slot) : Part
    where TInput : IUnit
{
    private static readonly bool IsSale = typeof(TInput) == typeof(Token);

    // The latency is 1 tick at a venue and 2 ticks at a router.
    private const double RouterLatencyCutoff = 1.5;
    /// <summary>Reserve of the input asset at the venue.</summary>
    public Lane<TInput> Reserve { get; } = Lane.Input<TInput>(slot + (IsSale ? ".reserveBase" : ".reserveQuote"));

    /// <summary>True if the venue's depth is given by its ladder, false if it is given by its reserves.</summary>
    public FlagLane HasLadder { get; } = FlagLane.Input(slot + ".hasLadder");

    /// <summary>Input, net of the fee, that moves the spot price to each point of the depth ladder.</summary>
    public Lane<TInput> Depths { get; } =
        Lane.Input<TInput>(slot + (IsSale ? ".sellDepths" : ".buyDepths"), rows: LiquidityLadder.ExtendedBins);

    /// <summary>Fee of the venue.</summary>
    public Lane<Fraction> Fee { get; } = Lane.Input<Fraction>(slot + ".fee");

    /// <summary>Spot price of the venue.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>(slot + ".spot");

    /// <summary>True while the venue trades.</summary>
    public FlagLane IsUp { get; } = FlagLane.Input(slot + ".isUp");

    /// <summary>Ticks until the venue shows the result of an order.</summary>
    public Lane<Count> Latency { get; } = Lane.Input<Count>(slot + ".latency");

    /// <summary>Fill ratio of the orders at the venue.</summary>
    public Lane<Fraction> Fill { get; } = Lane.Input<Fraction>(slot + (IsSale ? ".sellFill" : ".buyFill"));

    /// <summary>Average price of the filled orders.</summary>
    public Lane<UsdPerToken> AveragePrice { get; } =
        Lane.Input<UsdPerToken>(slot + (IsSale ? ".averageSellPrice" : ".averageBuyPrice"));

    /// <summary>Order sent in this tick.</summary>
    public Lane<TInput> Order { get; } = Lane.Push<TInput>(slot + (IsSale ? ".sell" : ".buy"));

    /// <summary>Orders that have not been settled.</summary>
    public Lane<TInput> Open { get; } = Lane.State<TInput>();

    /// <summary>
    /// Returns the paths on which the spot price is stale, because the venue is down or has no liquidity at any price.
    /// </summary>
    public Mask IsSpotStale(int i) =>
        !IsUp[i] | (HasLadder[i] & (Depths[LiquidityLadder.ExtendedBins - 1, i] <= 0));

    /// <summary>
    /// Returns the price at which to value a token. This is the spot price or, while that is stale, the market price if
    /// it is positive.
    /// </summary>
    public Vec ValuationPrice(int i, Vec market) => Vec.Select(IsSpotStale(i) & (market > 0), market, Spot[i]);

    /// <summary>Returns the open orders whose results the venue has reported.</summary>
    public Vec Due(int i) => Vec.Max(Open[i] - Vec.Where(IsRouter(i), Order[i]), 0);

    /// <summary>Settles the orders whose results the venue has reported.</summary>
    public OrderSettlement Settle(int i)
    {
        var (amountIn, amountOut) = Filled(i, Due(i));
        var unfilled = Open[i] - amountIn;
        Open[i] = Vec.Where(IsRouter(i), unfilled);
        return new OrderSettlement(amountIn, amountOut, unfilled - Open[i]);
    }

    /// <summary>Returns the filled input and the output of an order whose result the venue has reported.</summary>
    public (Vec AmountIn, Vec AmountOut) Filled(int i, Vec order) =>
        OrderFill.Compute(IsSale, order, Fill[i], AveragePrice[i]);

    /// <summary>Sends an order on the paths where the venue is up.</summary>
    public Vec Send(int i, Vec order)
    {
        Order[i] = Vec.Where(IsUp[i], Vec.Max(order, 0));
        Open[i] += Order[i];
        return Order[i];
    }

    /// <summary>
    /// Returns the input, including the fee, that moves the spot price to <paramref name="price"/>.
    /// <paramref name="root"/> is the square root of the ratio (above 1) between the two prices.
    /// </summary>
    public Vec InputToReach(int i, Vec price, Vec root)
    {
        var poolInput = Reserve[i] * (root - 1);
        var isLadder = HasLadder[i];
        var netInput = isLadder.None ? poolInput : Vec.Select(isLadder, InputToReachOnLadder(i, price), poolInput);
        return netInput / (1 - Fee[i]);
    }

    /// <summary>
    /// Returns the venue's reserve or, for a venue with a ladder, the reserve of a constant-product pool with the same
    /// depth at the given ladder point.
    /// </summary>
    public Vec EquivalentReserve(int i, int point)
    {
        var hasLadder = HasLadder[i];
        if (hasLadder.None)
        {
            return Reserve[i];
        }

        var roots = IsSale ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        return Vec.Select(hasLadder, Depths[point, i] * (1 / (roots[point] - 1)), Reserve[i]);
    }

    /// <summary>
    /// Returns the cost of this tick's order as a share of its value: the fee plus half of its price impact.
    /// </summary>
    public Vec RelativeCost(int i) => Vec.Where(Order[i] > 0, Fee[i] + 0.5 * Vec.Abs(1 - PriceMove(i)));

    /// <summary>Returns the price after this tick's order, divided by the spot price.</summary>
    public Vec PriceMove(int i)
    {
        var amountIn = Order[i] * (1 - Fee[i]);
        var root = IsSale ? Reserve[i] / (Reserve[i] + amountIn) : (Reserve[i] + amountIn) / Reserve[i];
        var isLadder = HasLadder[i];
        return isLadder.None ? root * root : Vec.Select(isLadder, PriceOnLadder(i, amountIn) / Spot[i], root * root);
    }

    /// <summary>
    /// Returns the venue's depth ladder. For a constant-product pool, the ladder is computed from its reserves.
    /// </summary>
    public LiquidityLadder Ladder(int i, Span<Vec> memory)
    {
        Span<Vec> depths = stackalloc Vec[LiquidityLadder.ExtendedBins];
        var roots = IsSale ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        var isLadder = HasLadder[i];
        for (var point = 0; point < depths.Length; point++)
        {
            depths[point] = Vec.Select(isLadder, Depths[point, i], Reserve[i] * (roots[point] - 1));
        }

        return new LiquidityLadder(memory, IsSale, Vec.Max(Spot[i], 1e-12), depths);
    }

    private Mask IsRouter(int i) => Latency[i] >= RouterLatencyCutoff;
    private Vec InputToReachOnLadder(int i, Vec price) =>
        new LiquidityLadder(stackalloc Vec[LiquidityLadder.ExtendedMemorySize], IsSale, Spot[i], Depths, i)
            .InputUntilPrice(price);

    private Vec PriceOnLadder(int i, Vec amountIn) =>
        new LiquidityLadder(stackalloc Vec[LiquidityLadder.ExtendedMemorySize], IsSale, Spot[i], Depths, i)
            .PriceAfter(amountIn);
}

/// <summary>The result of settling a sender's orders.</summary>
/// <param name="AmountIn">Input that the venue took.</param>
/// <param name="AmountOut">Output that the venue paid for it.</param>
/// <param name="Refund">Unfilled input that the venue returned.</param>
public readonly record struct OrderSettlement(Vec AmountIn, Vec AmountOut, Vec Refund);
