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
/// <para>
/// A tick can hold many blocks, between which the venue's depth recovers. A market order trades in the first block. An
/// order with a limit price takes the depth up to that price in every block until it is filled. A steady order is
/// spread evenly over the tick. The sender converts these to an <see cref="OrderSchedule"/>, because amounts can be
/// summed across senders and prices cannot. A limit price is a spot price, before the fee.
/// </para>
/// </remarks>
/// <param name="slot">Slot that names the venue or router.</param>
/// <param name="isOptional">True if the slot may be left out. Every input is then 0, and no order may be sent.</param>
public sealed class Orders<TInput>(string slot, bool isOptional = false) : Part
    where TInput : IUnit
{
    private static readonly bool IsSale = typeof(TInput) == typeof(Token);

    // The latency is 1 tick at a venue and 2 ticks at a router.
    private const double RouterLatencyCutoff = 1.5;

    /// <summary>Reserve of the input asset at the venue.</summary>
    public Lane<TInput> Reserve { get; } =
        Lane.Input<TInput>(slot + (IsSale ? ".reserveBase" : ".reserveQuote"), Fallback(isOptional));

    /// <summary>True if the venue's depth is given by its ladder, false if it is given by its reserves.</summary>
    public FlagLane HasLadder { get; } = FlagLane.Input(slot + ".hasLadder", isOptional ? false : null);

    /// <summary>Input, net of the fee, that moves the spot price to each point of the depth ladder.</summary>
    public Lane<TInput> Depths { get; } = Lane.Input<TInput>(
        slot + (IsSale ? ".sellDepths" : ".buyDepths"), Fallback(isOptional), rows: LiquidityLadder.ExtendedBins);

    /// <summary>Fee of the venue.</summary>
    public Lane<Fraction> Fee { get; } = Lane.Input<Fraction>(slot + ".fee", Fallback(isOptional));

    /// <summary>Spot price of the venue.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>(slot + ".spot", Fallback(isOptional));

    /// <summary>True while the venue trades.</summary>
    public FlagLane IsUp { get; } = FlagLane.Input(slot + ".isUp", isOptional ? false : null);

    /// <summary>Ticks until the venue shows the result of an order.</summary>
    public Lane<Count> Latency { get; } = Lane.Input<Count>(slot + ".latency", Fallback(isOptional));

    /// <summary>Fill ratio of the orders at the venue.</summary>
    public Lane<Fraction> Fill { get; } =
        Lane.Input<Fraction>(slot + (IsSale ? ".sellFill" : ".buyFill"), Fallback(isOptional));

    /// <summary>Average price of the filled orders.</summary>
    public Lane<UsdPerToken> AveragePrice { get; } =
        Lane.Input<UsdPerToken>(slot + (IsSale ? ".averageSellPrice" : ".averageBuyPrice"), Fallback(isOptional));

    /// <summary>Order sent in this tick.</summary>
    public Lane<TInput> Order { get; } = Lane.Push<TInput>(slot + (IsSale ? ".sell" : ".buy"));

    /// <summary>Part of the order that follows the first block as fast as its limit price allows.</summary>
    public Lane<TInput> Paced { get; } = Lane.Push<TInput>(slot + (IsSale ? ".sellPaced" : ".buyPaced"));

    /// <summary>Amount that the paced part would reach if it lasted until the end of the tick.</summary>
    public Lane<TInput> Pace { get; } = Lane.Push<TInput>(slot + (IsSale ? ".sellPace" : ".buyPace"));

    /// <summary>Part of the order that is spread evenly over the blocks after the first.</summary>
    public Lane<TInput> Steady { get; } = Lane.Push<TInput>(slot + (IsSale ? ".sellSteady" : ".buySteady"));

    /// <summary>Part of the steady order whose price impact the venue removes within the tick.</summary>
    public Lane<TInput> SteadyAbsorbed { get; } = Lane.State<TInput>();

    /// <summary>Time between two opportunities to trade at the venue.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>(slot + ".blockInterval", Fallback(isOptional));

    /// <summary>Time that the venue takes to restore its depth.</summary>
    public Lane<Second> RefillTime { get; } = Lane.Input<Second>(slot + ".refillTime", Fallback(isOptional));

    /// <summary>Input of earlier orders whose price impact remains.</summary>
    public Lane<TInput> Consumed { get; } =
        Lane.Input<TInput>(slot + (IsSale ? ".sellConsumed" : ".buyConsumed"), Fallback(isOptional));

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

    /// <summary>Sends a market order on the paths where the venue is up, and returns the amount sent.</summary>
    public Vec Send(int i, Vec order)
    {
        Order[i] = Vec.Where(IsUp[i], Vec.Max(order, 0));
        Open[i] += Order[i];
        SetSchedule(i, default);
        return Order[i];
    }

    /// <summary>
    /// Sends as much of an order as the venue can take within this tick and the limit price. Returns the amount sent.
    /// </summary>
    public Vec SendWithLimit(in Tick tick, int i, Vec order, Vec limitPrice)
    {
        var depth = DepthWithinTick(tick, i, limitPrice);
        var sent = Send(i, Vec.Min(order, depth.Total));
        SetLimit(tick, i, sent, depth);
        return sent;
    }

    /// <summary>Sends an order that is spread evenly over the tick, and returns the amount sent.</summary>
    public Vec SendSteadily(in Tick tick, int i, Vec order)
    {
        var sent = Send(i, order);
        SetSteady(tick, i, sent);
        return sent;
    }

    /// <summary>
    /// Sends an order that is spread evenly over the given seconds, at most the tick. Returns the amount sent.
    /// </summary>
    public Vec SendOver(in Tick tick, int i, Vec order, Vec seconds)
    {
        var sent = Send(i, order);
        var laterBlocks = GetRecovery(tick, i).LaterBlocks;
        var blocks = Vec.Max((1 + laterBlocks) * Vec.Min(seconds / tick.Seconds, 1), 1);
        SetLimit(tick, i, sent, new TickDepth(sent / blocks, sent / blocks * laterBlocks));
        return sent;
    }

    /// <summary>
    /// Gives the part <paramref name="amount"/> of <see cref="Order"/> a limit price. An amount above the depth within
    /// the tick is still sent, and moves the price beyond the limit in every block.
    /// </summary>
    public void SetLimit(in Tick tick, int i, Vec amount, Vec limitPrice) =>
        SetLimit(tick, i, amount, (amount > 0).Any ? DepthWithinTick(tick, i, limitPrice) : default);

    /// <summary>Limits the part <paramref name="amount"/> of <see cref="Order"/> to the given depth.</summary>
    public void SetLimit(in Tick tick, int i, Vec amount, TickDepth depth)
    {
        var recovery = GetRecovery(tick, i);
        var first = depth.First + Vec.Max(amount - depth.Total, 0) / recovery.Refills;
        Paced[i] = Vec.Where((recovery.LaterBlocks > 0) & (amount > 0), Vec.Max(amount - first, 0));
        Pace[i] = Vec.Where(Paced[i] > 0, Vec.Max(depth.Later, Paced[i]));
    }

    /// <summary>Spreads the part <paramref name="amount"/> of <see cref="Order"/> evenly over the tick.</summary>
    public void SetSteady(in Tick tick, int i, Vec amount)
    {
        var recovery = GetRecovery(tick, i);
        Steady[i] = amount * (recovery.LaterBlocks / (1 + recovery.LaterBlocks));
        SteadyAbsorbed[i] = amount * (1 - 1 / recovery.Refills);
    }

    /// <summary>Sets the timing of <see cref="Order"/>. The default schedule makes it a market order.</summary>
    public void SetSchedule(int i, in OrderSchedule schedule)
    {
        Paced[i] = schedule.Paced;
        Pace[i] = schedule.Pace;
        Steady[i] = schedule.Steady;
        SteadyAbsorbed[i] = schedule.Steady;
    }

    /// <summary>Returns the blocks of this tick and the recovery of the venue's depth between them.</summary>
    public Recovery GetRecovery(in Tick tick, int i) => Recovery.Create(tick.Seconds, BlockInterval[i], RefillTime[i]);

    /// <summary>Returns the number of times that the venue's depth can be taken in this tick, at least 1.</summary>
    public Vec Refills(in Tick tick, int i) => GetRecovery(tick, i).Refills;

    /// <summary>
    /// Returns the input, including the fee, that the venue can take in this tick without its spot price passing the
    /// limit price. It is also the input that holds the spot price at that price in every block.
    /// </summary>
    public TickDepth DepthWithinTick(in Tick tick, int i, Vec limitPrice)
    {
        const double MinPrice = 1e-30;
        var price = Vec.Clamp(limitPrice, MinPrice, 1 / MinPrice);
        var spot = Vec.Max(Spot[i], MinPrice);
        var root = Vec.Sqrt(IsSale ? spot / price : price / spot);

        // The depth is negative while the spot price is beyond the limit. The venue must recover that much first.
        var deficit = EquivalentReserve(i, LiquidityLadder.OnePercentIndex) * (root - 1) / (1 - Fee[i]);
        var depth = Vec.Select(root >= 1, InputToReach(i, price, root), deficit);
        var restored = (Refills(tick, i) - 1) * Vec.Max(depth + Consumed[i], 0);
        return new TickDepth(Vec.Max(depth, 0), Vec.Max(restored + Vec.Min(depth, 0), 0));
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

    /// <summary>Returns the furthest price that this tick's order reaches, divided by the spot price.</summary>
    public Vec PriceMove(int i)
    {
        var amountIn = Vec.Max(Order[i] - Paced[i] - SteadyAbsorbed[i], 0) * (1 - Fee[i]);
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

    /// <summary>Returns the ladder of a share of the venue's depth.</summary>
    public LiquidityLadder Ladder(int i, Span<Vec> memory, Vec depthShare)
    {
        var ladder = Ladder(i, memory);
        if ((depthShare < 1).Any)
        {
            ladder.Scale(depthShare);
        }

        return ladder;
    }

    private static double? Fallback(bool isOptional) => isOptional ? 0 : null;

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

/// <summary>The input that a venue can take within one tick and a limit price.</summary>
/// <param name="First">Input in the first block.</param>
/// <param name="Later">Input in all later blocks together.</param>
public readonly record struct TickDepth(Vec First, Vec Later)
{
    /// <summary>Input in the whole tick.</summary>
    public Vec Total => First + Later;
}
