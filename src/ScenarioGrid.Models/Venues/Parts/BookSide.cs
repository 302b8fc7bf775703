using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>
/// A marker for one side of an order book. Using a type avoids a run-time branch in the loops over price levels.
/// </summary>
public interface IBookSide
{
    /// <summary>True for the asks, whose prices rise from level to level.</summary>
    static abstract bool IsAsk { get; }
}

/// <summary>The sell side of an order book.</summary>
public readonly struct Ask : IBookSide
{
    public static bool IsAsk => true;
}

/// <summary>The buy side of an order book.</summary>
public readonly struct Bid : IBookSide
{
    public static bool IsAsk => false;
}

/// <summary>The quotes on one side of an order book, stored as discrete levels or as a continuous shape.</summary>
/// <remarks>
/// <para>
/// N is the amount of base that the side would show without any trades, and D is N as a multiple of its calm value. A
/// tick lasts h seconds. With discrete levels, level j has the size q(j) and the share w(j) of the target. A shape
/// stores the consumed base E instead, and ends at the relative distance R from the best price.
/// </para>
/// <code>
/// decay = exp(-ln(2) * min(D, 1) * h / refillHalfLife)
/// q(j) += (1 - decay) * (w(j) * N - q(j))
/// E     = decay * E + base traded in this tick
/// base of a shape within the distance d = N * min(d / R, 1)^depthPower - E
/// </code>
/// <para>
/// A change in D applies to N immediately. While the sequencer is down, all of N counts as consumed. A parameter named
/// <c>fair</c> is the market price. While a token lacks buyers after a theft, E of the bids keeps its share of N, so a
/// falling price brings no new bids.
/// </para>
/// <para>Source: Obizhaeva and Wang (2013) for resilience.</para>
/// </remarks>
public sealed class BookSide<TSide>(BookParameters p) : Part
    where TSide : struct, IBookSide
{
    private const double EmptyTolerance = 1e-12;
    private const int BisectionSteps = 60;

    private readonly QuoteGrid _grid = new(p, IsAsk);
    private readonly DepthShape? _shape = p.Mode == BookMode.Shape ? new(p.PriceRange, p.DepthPower, IsAsk) : null;

    /// <summary>Base quoted at each level, best level first. A shape has a single value for the whole side.</summary>
    public Lane<Token> Sizes { get; } = Lane.State<Token>(0, p.Mode == BookMode.Shape ? 1 : (int)p.Levels);

    /// <summary>Base that trades have consumed from a shape and that market makers have not yet replenished.</summary>
    [Bounds(0)] public Lane<Token> ConsumedDepth { get; } = Lane.State<Token>();

    /// <summary>Best price that market makers quote, even if no size is left at that price.</summary>
    public Vec TopPrice { get; set; }

    /// <summary>Base that the side would show without any trades.</summary>
    public Vec TargetSize { get; set; }

    private static bool IsAsk => TSide.IsAsk;

    /// <summary>Returns the share of the depth that lies within a relative distance of the best price.</summary>
    public double DepthShareWithin(double distance) => _shape?.Within(distance) ?? _grid.DepthShareWithin(distance);

    /// <summary>Fills the side with base worth the given value at the given price.</summary>
    public void Start(int i, double value, Vec price)
    {
        TargetSize = value / price;
        ConsumedDepth[i] = 0;
        for (var j = 0; j < Sizes.Rows; j++)
        {
            Sizes[j, i] = (_shape is null ? _grid.Weight[j] : 1) * value / price;
        }
    }

    /// <summary>
    /// Returns the share of the consumed depth that is replenished in one tick. For a shape, it returns the share that
    /// remains consumed.
    /// </summary>
    public Vec ReplenishmentFactor(Vec logDecay) => _shape is null ? -LaneMath.Expm1(logDecay) : LaneMath.Exp(logDecay);

    /// <summary>Scales the consumed depth of a shape with its new target size, on the given paths.</summary>
    public void KeepConsumedShare(int i, Mask paths)
    {
        if (_shape is not null && paths.Any)
        {
            var consumed = ConsumedDepth[i];
            var share = consumed / (Sizes[i] + consumed);
            ConsumedDepth[i] = Vec.Select(paths & (consumed > 0), share * TargetSize, consumed);
        }
    }

    /// <summary>
    /// Moves the quoted sizes towards the market makers' target. For the asks, it returns the change in base. For the
    /// bids, it returns their total value in units of the best price.
    /// </summary>
    public Vec Refill(int i, Mask sequencerIsUp, Vec replenishment)
    {
        if (_shape is not null)
        {
            var before = Sizes[i];
            var stillConsumed = Vec.Min(replenishment * ConsumedDepth[i], TargetSize);
            ConsumedDepth[i] = Vec.Select(sequencerIsUp, stillConsumed, TargetSize);
            Sizes[i] = TargetSize - ConsumedDepth[i];
            return IsAsk ? Sizes[i] - before : new ShapedSide(_shape, 1, TargetSize, Sizes[i]).Value;
        }

        // All quotes are removed while the sequencer is down.
        var weight = Vec.Select(sequencerIsUp, replenishment, 1);
        var target = Vec.Where(sequencerIsUp, TargetSize);
        Vec sum = 0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            ref var size = ref Sizes[j, i];
            var moved = weight * (_grid.Weight[j] * target - size);
            size += moved;
            sum += IsAsk ? moved : size * _grid.Factor[j];
        }

        return sum;
    }

    /// <summary>Returns the base that is quoted at all levels together.</summary>
    public Vec GetShown(int i)
    {
        Vec shown = 0;
        for (var j = 0; j < Sizes.Rows; j++)
        {
            shown += Sizes[j, i];
        }

        return shown;
    }

    /// <summary>Returns the base that trades have consumed and market makers have not yet replenished.</summary>
    public Vec GetConsumed(int i) => Vec.Max(TargetSize - GetShown(i), 0);

    /// <summary>Returns the input that consumes the whole side if no trades have consumed any of it.</summary>
    public Vec GetFullCapacity()
    {
        if (!IsAsk)
        {
            return TargetSize;
        }

        if (_shape is not null)
        {
            return new ShapedSide(_shape, TopPrice, TargetSize, TargetSize).Value;
        }

        var meanFactor = 0.0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            meanFactor += _grid.Weight[j] * _grid.Factor[j];
        }

        return TargetSize * TopPrice * meanFactor;
    }

    /// <summary>Returns the output in each block of a run, given the share that is replenished per block.</summary>
    public Vec GetOutput(in BlockRun run, Vec share)
    {
        if (_shape is not null)
        {
            return GetFullOutput(run.ConsumedBefore + run.Slice) - GetFullOutput(run.ConsumedBefore);
        }

        // Every consumed level regains the same share, so the slice first takes these new quotes and then goes deeper.
        var reached = Vec.Where(share < 1, run.ConsumedBefore / (1 - share));
        var depth = Vec.Min(reached, run.Slice / share);
        var newQuotes = GetFullOutput(depth);
        return share * newQuotes + (GetFullOutput(depth + Vec.Max(run.Slice - share * depth, 0)) - newQuotes);
    }

    /// <summary>
    /// Replenishes a share of the consumed depth within a tick. Returns the added base of the asks, or the added value
    /// of the bids.
    /// </summary>
    public Vec Replenish(int i, Vec share)
    {
        if (_shape is not null)
        {
            var before = IsAsk ? Sizes[i] : GetShape(i).Value;
            ConsumedDepth[i] *= 1 - share;
            Sizes[i] = Vec.Select(share > 0, TargetSize - ConsumedDepth[i], Sizes[i]);
            return (IsAsk ? Sizes[i] : GetShape(i).Value) - before;
        }

        Vec added = 0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            var moved = share * (_grid.Weight[j] * TargetSize - Sizes[j, i]);
            Sizes[j, i] += moved;
            added += IsAsk ? moved : moved * _grid.Factor[j];
        }

        return IsAsk ? added : added * TopPrice;
    }

    /// <summary>
    /// Removes the stale quotes that arbitrageurs can take at a profit, on paths where the book is up. The stale quotes
    /// start at <paramref name="top"/>, and takers keep the share <paramref name="shareAfterFee"/> after the fee.
    /// </summary>
    /// <returns>
    /// The amount taken (base for the asks, value in units of the best price for the bids) and the market makers' loss.
    /// </returns>
    public (Vec Taken, Vec Loss) Snipe(int i, Mask isUp, Vec top, Vec fair, double shareAfterFee)
    {
        if (_shape is not null)
        {
            return SnipeShape(i, isUp, new ShapedSide(_shape, top, TargetSize, Sizes[i]), fair, shareAfterFee);
        }

        Vec taken = 0;
        Vec loss = 0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            var price = top * _grid.Factor[j];
            var isProfitable = isUp & (IsAsk ? price < fair * shareAfterFee : price * shareAfterFee > fair);
            if (isProfitable.None)
            {
                break;
            }

            var size = Vec.Where(isProfitable, Sizes[j, i]);
            Sizes[j, i] -= size;
            taken += IsAsk ? size : size * _grid.Factor[j];
            loss += size * (IsAsk ? fair - price : price - fair);
        }

        return (taken, loss);
    }

    /// <summary>Returns the loss of <see cref="Snipe"/> on the previous tick's quotes, and leaves them there.</summary>
    public Vec GetStaleLoss(int i, Vec top, Vec fair, double shareAfterFee)
    {
        var limit = IsAsk ? fair * shareAfterFee : fair / shareAfterFee;
        if (_shape is not null)
        {
            var side = new ShapedSide(_shape, top, Sizes[i] + ConsumedDepth[i], Sizes[i]);
            var end = side.DistanceAt(limit);
            return Vec.Abs(side.ValueTo(end) - side.BaseTo(end) * fair);
        }

        Vec loss = 0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            loss += Vec.Where(IsWithinLimit(j, limit / top), Sizes[j, i] * Vec.Abs(top * _grid.Factor[j] - fair));
        }

        return loss;
    }

    /// <summary>Executes an order against this side and the pool, best price first.</summary>
    public void Execute(ref HybridExecution execution, in BookPool pool, int i)
    {
        if (_shape is not null)
        {
            Consume(i, execution.FillShapedSide(GetShape(i)));
            return;
        }

        var orders = pool.PostsOrders ? pool.Orders(!IsAsk) : default;
        var inverseTop = 1 / TopPrice;
        var root = Vec.Sqrt(pool.Gamma * pool.Product * (IsAsk ? TopPrice : inverseTop));
        for (var j = 0; j < _grid.Levels && (execution.Remaining > 0).Any; j++)
        {
            ref var size = ref Sizes[j, i];
            var price = TopPrice * _grid.Factor[j];
            Vec capacity = IsAsk ? size * price : size;
            var rate = OutputPerInput(j, price, inverseTop, pool.PostsOrders);
            var levelRoot = IsAsk ? _grid.Root[j] : _grid.InverseRoot[j];
            var target = pool.PostsOrders ? orders.ReserveAtRate(rate) : root * levelRoot;
            var fill = execution.FillLevel(target, rate, capacity);
            size = Vec.Where(fill < capacity, Vec.Max(size - (IsAsk ? fill * rate : fill), 0));
        }
    }

    /// <summary>Trades this side against the pool for as long as their prices cross.</summary>
    public void Uncross(ref BookPool pool, int i, Mask crossed, Vec fair, ref Flows flows)
    {
        if (crossed.None)
        {
            return;
        }

        if (_shape is not null)
        {
            UncrossShape(ref pool, i, crossed, fair, ref flows);
            return;
        }

        var orders = pool.PostsOrders ? pool.Orders(IsAsk) : default;
        var maxReserve = pool.MaxInputReserve(IsAsk);
        Vec root = Vec.Sqrt(pool.Gamma * pool.Product * (IsAsk ? 1 / TopPrice : TopPrice));
        for (var j = 0; j < _grid.Levels; j++)
        {
            // The level supplies the pool's input and receives the pool's output at the level's price.
            var price = TopPrice * _grid.Factor[j];
            var inputReserve = pool.InputReserve(IsAsk);
            var rate = IsAsk ? price : 1 / price;
            var levelRoot = IsAsk ? _grid.InverseRoot[j] : _grid.Root[j];
            var target = pool.PostsOrders ? orders.ReserveAtRate(rate) : Vec.Min(root * levelRoot, maxReserve);
            var maxInput = Vec.Where(crossed, Vec.Max(target - inputReserve, 0));
            if ((maxInput > 0).None)
            {
                break;
            }

            ref var size = ref Sizes[j, i];
            var net = Vec.Min(maxInput, IsAsk ? pool.Gamma * size : pool.Input(size));
            size -= pool.Uncross(IsAsk, net, pool.Output(IsAsk, net), price, size, fair, ref flows);
            pool.RecordFill(IsAsk, inputReserve + net);

            // A rounding error of the pool's output must not remain as the best quote, far from the pool's price.
            size = Vec.Where((maxInput <= 0) | (size > EmptyTolerance * pool.X), size);
        }
    }

    /// <summary>
    /// Returns the best price that has size left. An empty side returns 0 for bids and infinity for asks.
    /// </summary>
    public Vec BestAvailablePrice(int i, Mask isUp)
    {
        Vec best = IsAsk ? double.PositiveInfinity : 0;
        if (_shape is not null)
        {
            var side = GetShape(i);
            return Vec.Select(isUp & (side.Base > EmptyTolerance * TargetSize), side.PriceAt(side.From), best);
        }

        for (var j = 0; j < _grid.Levels && isUp.Any; j++)
        {
            var hasSize = isUp & (Sizes[j, i] > 0);
            best = Vec.Select(hasSize, TopPrice * _grid.Factor[j], best);
            isUp &= !hasSize;
        }

        return best;
    }

    /// <summary>
    /// Writes the combined depth of this side and the pool at each of the price distances of
    /// <see cref="LiquidityLadder"/>. Returns the total base of the asks or the total value of the bids.
    /// </summary>
    public Vec Publish(int i, Mask isUp, Vec spot, in BookPool pool, Lane depths)
    {
        var prices = IsAsk ? LiquidityLadder.BuyPrices : LiquidityLadder.SellPrices;
        var roots = IsAsk ? LiquidityLadder.BuyRoots : LiquidityLadder.SellRoots;
        var side = _shape is null ? default : GetShape(i);
        var curve = pool.GetCurvePoints(spot, !IsAsk);
        Vec runningDepth = 0;
        Vec sum = 0;
        var end = spot / TopPrice;
        var level = 0;
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            var poolDepth = pool.DepthTo(curve, !IsAsk, spot * prices[point], roots[point]);
            if (_shape is not null)
            {
                var to = side.DistanceAt(spot * prices[point]);
                depths[point, i] = Vec.Where(isUp, IsAsk ? side.ValueTo(to) : side.BaseTo(to)) + poolDepth;
                continue;
            }

            // Levels in range on every path join the running total. Levels in range on only some paths are added for
            // this price distance alone.
            var limit = end * prices[point];
            for (; level < _grid.Levels && IsWithinLimit(level, limit).All; level++)
            {
                Add(level, i, 1, ref runningDepth, ref sum);
            }

            var depthAtPoint = runningDepth;
            Vec unused = 0;
            for (var j = level; j < _grid.Levels && IsWithinLimit(j, limit) is { Any: true } inRange; j++)
            {
                Add(j, i, inRange.ToIndicator(), ref depthAtPoint, ref unused);
            }

            depths[point, i] = Vec.Where(isUp, IsAsk ? depthAtPoint * TopPrice : depthAtPoint) + poolDepth;
        }

        if (_shape is not null)
        {
            return IsAsk ? side.Base : side.Value;
        }

        for (; level < _grid.Levels; level++)
        {
            Add(level, i, 1, ref runningDepth, ref sum);
        }

        return IsAsk ? sum : sum * TopPrice;
    }

    /// <summary>Returns the output that a taker receives per unit of input at a level.</summary>
    private Vec OutputPerInput(int level, Vec price, Vec inverseTop, bool poolPostsOrders)
    {
        if (!IsAsk)
        {
            return price;
        }

        return poolPostsOrders ? 1 / price : inverseTop * _grid.Inverse[level];
    }

    /// <summary>Returns the output for an input if no trades have consumed any depth.</summary>
    private Vec GetFullOutput(Vec input)
    {
        if (_shape is not null)
        {
            var execution = BookPool.None.BeginExecution(input, !IsAsk);
            execution.FillShapedSide(new ShapedSide(_shape, TopPrice, TargetSize, TargetSize));
            return execution.BookOut;
        }

        Vec output = 0;
        for (var j = 0; j < _grid.Levels && (input > 0).Any; j++)
        {
            var price = TopPrice * _grid.Factor[j];
            var fill = Vec.Min(input, _grid.Weight[j] * TargetSize * (IsAsk ? price : 1));
            output += IsAsk ? fill / price : fill * price;
            input -= fill;
        }

        return output;
    }

    private ShapedSide GetShape(int i) => new(_shape!, TopPrice, TargetSize, Sizes[i]);

    /// <summary>Removes traded base from a shape.</summary>
    private void Consume(int i, Vec traded)
    {
        Sizes[i] = Vec.Max(Sizes[i] - traded, 0);
        ConsumedDepth[i] = Vec.Select(traded > 0, TargetSize - Sizes[i], ConsumedDepth[i]);
    }

    private (Vec Taken, Vec Loss) SnipeShape(int i, Mask isUp, in ShapedSide side, Vec fair, double shareAfterFee)
    {
        var end = side.DistanceAt(fair * (IsAsk ? shareAfterFee : 1 / shareAfterFee));
        var taken = Vec.Where(isUp, side.BaseTo(end));
        if ((taken > 0).None)
        {
            return (0, 0);
        }

        var value = Vec.Where(isUp, side.ValueTo(end));
        Consume(i, taken);
        return IsAsk
            ? (taken, Vec.Max(taken * fair - value, 0))
            : (value / side.Top, Vec.Max(value - taken * fair, 0));
    }

    /// <summary>
    /// Trades a shape against the pool up to the price at which they meet, which is found by bisection.
    /// </summary>
    private void UncrossShape(ref BookPool pool, int i, Mask crossed, Vec fair, ref Flows flows)
    {
        var side = GetShape(i);
        var low = side.From;
        Vec high = 1;
        var maxReserve = pool.MaxInputReserve(IsAsk);
        var netProduct = pool.Gamma * pool.Product;
        for (var step = 0; step < BisectionSteps; step++)
        {
            // Asks sell to the pool until its bid falls to their price. Bids buy from the pool until its ask rises to
            // their price.
            var middle = 0.5 * (low + high);
            var price = side.PriceAt(middle);
            var size = side.BaseTo(middle);
            var meets = IsAsk
                ? Vec.Fma(pool.Gamma, size, pool.X) >= Vec.Min(Vec.Sqrt(netProduct / price), maxReserve)
                : (pool.X - size) * Vec.Min(Vec.Sqrt(netProduct * price), maxReserve) <= pool.Product;
            high = Vec.Select(meets, middle, high);
            low = Vec.Select(meets, low, middle);
        }

        var end = side.PriceAt(high);
        var baseTraded = side.BaseTo(high);
        var target = Vec.Min(Vec.Sqrt(IsAsk ? netProduct / end : netProduct * end), maxReserve);
        var maxInput = Vec.Where(crossed, Vec.Max(target - pool.InputReserve(IsAsk), 0));
        var poolInput = Vec.Min(maxInput, IsAsk ? pool.Gamma * baseTraded : pool.Input(baseTraded));
        var poolOutput = pool.Output(IsAsk, poolInput);
        Consume(i, pool.Uncross(IsAsk, poolInput, poolOutput, side.MeanPrice(high), baseTraded, fair, ref flows));
    }

    private Mask IsWithinLimit(int level, Vec limit) =>
        IsAsk ? _grid.Factor[level] <= limit : _grid.Factor[level] >= limit;

    /// <summary>
    /// Adds a level to the depth (base for bids, quote for asks) and to the total (quote for bids, base for asks).
    /// Quote amounts are in units of the best price.
    /// </summary>
    private void Add(int level, int i, Vec share, ref Vec depth, ref Vec total)
    {
        var size = share * Sizes[level, i];
        var value = size * _grid.Factor[level];
        depth += IsAsk ? value : size;
        total += IsAsk ? size : value;
    }
}
