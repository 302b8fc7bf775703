using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Which side of an order book: a type, so that no loop over its levels has to ask.</summary>
public interface IBookSide
{
    /// <summary>True for the asks, whose prices rise from level to level.</summary>
    static abstract bool IsAsk { get; }
}

/// <summary>What is for sale.</summary>
public readonly struct Ask : IBookSide
{
    public static bool IsAsk => true;
}

/// <summary>What is wanted.</summary>
public readonly struct Bid : IBookSide
{
    public static bool IsAsk => false;
}

/// <summary>The quotes of one side of an order book, level by level or as a shape.</summary>
/// <remarks>
/// <code>
/// levels  q(j) += (1 - exp(-ln 2/refillHalfLife D h)) (calm q(j) D - q(j))         calm q(j) = w(j) N
/// shape   E *= exp(-ln 2/refillHalfLife min(D, 1) h)        E += base traded or sniped
///         base up to the distance d from the best price quoted: N min(d/R, 1)^b - E       R: where the last level ends
/// </code>
/// <para>N is the base that the side would show had nothing been traded, D its multiple of calm depth. A shape keeps,
/// instead of q(j), the base E that it has lost; D takes hold of N at once, and all of N counts as lost while the
/// sequencer is down.</para>
/// <para>Source: Obizhaeva and Wang (2013) for resilience.</para>
/// </remarks>
public sealed class BookSide<TSide>(BookParameters p) : Part
    where TSide : struct, IBookSide
{
    private const double Spent = 1e-12;

    private readonly QuoteGrid _grid = new(p, IsAsk);
    private readonly DepthShape? _shape = p.Mode == BookMode.Shape ? new(p.Reach, p.DepthPower, IsAsk) : null;

    /// <summary>Base at each level, best first; of the whole side where the book is a shape.</summary>
    public Lane<Token> Sizes { get; } = Lane.State<Token>(0, p.Mode == BookMode.Shape ? 1 : (int)p.Levels);

    /// <summary>Base that trades took from a shape, or gave to it, and makers have not put right.</summary>
    [Bounds(0)] public Lane<Token> Impact { get; } = Lane.State<Token>();

    /// <summary>Best price that makers quote, whether anything is left there or not.</summary>
    public Vec Top { get; set; }

    /// <summary>Base that the side would show had nothing been traded.</summary>
    public Vec Shown { get; set; }

    private static bool IsAsk => TSide.IsAsk;

    /// <summary>Share of the depth within a distance of the best price.</summary>
    public double Within(double distance) => _shape?.Within(distance) ?? _grid.Within(distance);

    /// <summary>Fills the side with the base that a value buys at a price.</summary>
    public void Start(int i, double value, Vec price)
    {
        (Shown, Impact[i]) = (value / price, 0);
        for (var j = 0; j < Sizes.Rows; j++)
        {
            Sizes[j, i] = (_shape is null ? _grid.Weight[j] : 1) * value / price;
        }
    }

    /// <summary>What part of a gap heals, or for a shape stays, at a pace over a tick.</summary>
    public Vec Healing(Vec pace) => _shape is null ? -LaneMath.Expm1(pace) : LaneMath.Exp(pace);

    /// <summary>Makers fill gaps, and show what they want; returns the change of base of the asks, and the value of the
    /// bids in units of the best price.</summary>
    public Vec Refill(int i, Mask sequencer, Vec healing)
    {
        if (_shape is not null)
        {
            var before = Sizes[i];
            Impact[i] = Vec.Select(sequencer, Vec.Min(healing * Impact[i], Shown), Shown);
            Sizes[i] = Shown - Impact[i];
            return IsAsk ? Sizes[i] - before : new ShapedSide(_shape, 1, Shown, Sizes[i]).Value;
        }

        // All quotes go while the sequencer is down.
        Vec weight = Vec.Select(sequencer, healing, 1), target = Vec.Where(sequencer, Shown), sum = 0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            ref var size = ref Sizes[j, i];
            var moved = weight * (_grid.Weight[j] * target - size);
            size += moved;
            sum += IsAsk ? moved : size * _grid.Factor[j];
        }

        return sum;
    }

    /// <summary>Where the book is up, takes the quotes from a stale top on that the fair price has passed, for takers
    /// whose fee leaves them the share kept.</summary>
    /// <returns>Base taken from asks, or the bids taken in units of the best price; and what the makers lost.</returns>
    public (Vec Taken, Vec Loss) Snipe(int i, Mask up, Vec top, Vec fair, double kept)
    {
        if (_shape is not null)
        {
            return SnipeShape(i, up, new ShapedSide(_shape, top, Shown, Sizes[i]), fair, kept);
        }

        Vec taken = 0, loss = 0;
        for (var j = 0; j < _grid.Levels; j++)
        {
            var price = top * _grid.Factor[j];
            var passed = up & (IsAsk ? price < fair * kept : price * kept > fair);
            if (passed.None)
            {
                break;
            }

            var size = Vec.Where(passed, Sizes[j, i]);
            Sizes[j, i] -= size;
            taken += IsAsk ? size : size * _grid.Factor[j];
            loss += size * (IsAsk ? fair - price : price - fair);
        }

        return (taken, loss);
    }

    /// <summary>An order walks down the side and the pool beside it.</summary>
    public void Walk(ref HybridWalk walk, in BookPool pool, int i)
    {
        if (_shape is not null)
        {
            Use(i, walk.Shape(Shaped(i)));
            return;
        }

        var orders = pool.IsPosted ? pool.Orders(!IsAsk) : default;
        var perTop = 1 / Top;
        var root = Vec.Sqrt(pool.Gamma * pool.Product * (IsAsk ? Top : perTop));
        for (var j = 0; j < _grid.Levels && (walk.Left > 0).Any; j++)
        {
            ref var size = ref Sizes[j, i];
            Vec price = Top * _grid.Factor[j], capacity = IsAsk ? size * price : size;
            var rate = !IsAsk ? price : pool.IsPosted ? 1 / price : perTop * _grid.Inverse[j];
            var target = pool.IsPosted
                ? orders.TargetOf(rate) : root * (IsAsk ? _grid.Root[j] : _grid.InverseRoot[j]);
            var fill = walk.Level(target, rate, capacity);
            size = Vec.Where(fill < capacity, Vec.Max(size - (IsAsk ? fill * rate : fill), 0));
        }
    }

    /// <summary>Trades with the pool while one bids more than the other asks.</summary>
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

        var orders = pool.IsPosted ? pool.Orders(IsAsk) : default;
        Vec most = pool.Most(IsAsk), root = Vec.Sqrt(pool.Gamma * pool.Product * (IsAsk ? 1 / Top : Top));
        for (var j = 0; j < _grid.Levels; j++)
        {
            // The level gives the pool's input, and asks for the pool's output what its price says.
            Vec price = Top * _grid.Factor[j], at = pool.At(IsAsk);
            var target = pool.IsPosted
                ? orders.TargetOf(IsAsk ? price : 1 / price)
                : Vec.Min(root * (IsAsk ? _grid.InverseRoot[j] : _grid.Root[j]), most);
            var room = Vec.Where(crossed, Vec.Max(target - at, 0));
            if ((room > 0).None)
            {
                break;
            }

            ref var size = ref Sizes[j, i];
            var net = Vec.Min(room, IsAsk ? pool.Gamma * size : pool.Input(size));
            size -= pool.Uncross(IsAsk, net, pool.Output(IsAsk, net), price, size, fair, ref flows);
            pool.Fill(IsAsk, at + net);
        }
    }

    /// <summary>Best price at which anything is left; 0 for bids and infinity for asks where nothing is.</summary>
    public Vec Best(int i, Mask up)
    {
        Vec best = IsAsk ? double.PositiveInfinity : 0;
        if (_shape is not null)
        {
            var side = Shaped(i);
            return Vec.Select(up & (side.Base > Spent * Shown), side.PriceAt(side.From), best);
        }

        for (var j = 0; j < _grid.Levels && up.Any; j++)
        {
            var here = up & (Sizes[j, i] > 0);
            best = Vec.Select(here, Top * _grid.Factor[j], best);
            up &= !here;
        }

        return best;
    }

    /// <summary>What stands at the best price quoted: the first level, or a shape's part before the second.</summary>
    public Vec Touch(int i) =>
        _shape is null ? Sizes[i] : Vec.Max(_grid.Weight[0] * Shown - Impact[i], 0);

    /// <summary>Tells the depth of side and pool up to each point of the ladder; returns the base of the asks, or the
    /// value of the bids.</summary>
    public Vec Publish(int i, Mask up, Vec spot, in BookPool pool, Lane depths)
    {
        var prices = IsAsk ? LiquidityLadder.BuyPrices : LiquidityLadder.SellPrices;
        var roots = IsAsk ? LiquidityLadder.BuyRoots : LiquidityLadder.SellRoots;
        var side = _shape is null ? default : Shaped(i);
        var curve = pool.Curve(spot, !IsAsk);
        Vec within = 0, sum = 0, end = spot / Top;
        var level = 0;
        for (var knot = 0; knot < LiquidityLadder.Points; knot++)
        {
            var ofPool = pool.DepthTo(curve, !IsAsk, spot * prices[knot], roots[knot]);
            if (_shape is not null)
            {
                var to = side.At(spot * prices[knot]);
                depths[knot, i] = Vec.Where(up, IsAsk ? side.ValueTo(to) : side.BaseTo(to)) + ofPool;
                continue;
            }

            // Levels that every path counts are added for good; the few that only some count, for this knot.
            var limit = end * prices[knot];
            for (; level < _grid.Levels && Counts(level, limit).All; level++)
            {
                Add(level, i, 1, ref within, ref sum);
            }

            Vec here = within, unused = 0;
            for (var j = level; j < _grid.Levels && Counts(j, limit) is { Any: true } counts; j++)
            {
                Add(j, i, counts.AsOne(), ref here, ref unused);
            }

            depths[knot, i] = Vec.Where(up, IsAsk ? here * Top : here) + ofPool;
        }

        for (; _shape is null && level < _grid.Levels; level++)
        {
            Add(level, i, 1, ref within, ref sum);
        }

        return _shape is null ? IsAsk ? sum : sum * Top : IsAsk ? side.Base : side.Value;
    }

    private ShapedSide Shaped(int i) => new(_shape!, Top, Shown, Sizes[i]);

    /// <summary>Books base that a shape traded.</summary>
    private void Use(int i, Vec traded)
    {
        Sizes[i] = Vec.Max(Sizes[i] - traded, 0);
        Impact[i] = Vec.Select(traded > 0, Shown - Sizes[i], Impact[i]);
    }

    private (Vec Taken, Vec Loss) SnipeShape(int i, Mask up, in ShapedSide side, Vec fair, double kept)
    {
        var end = side.At(fair * (IsAsk ? kept : 1 / kept));
        var taken = Vec.Where(up, side.BaseTo(end));
        if ((taken > 0).None)
        {
            return (0, 0);
        }

        var value = Vec.Where(up, side.ValueTo(end));
        Use(i, taken);
        return IsAsk
            ? (taken, Vec.Max(taken * fair - value, 0)) : (value / side.Top, Vec.Max(value - taken * fair, 0));
    }

    /// <summary>Trades with the pool up to the price at which they meet.</summary>
    private void UncrossShape(ref BookPool pool, int i, Mask crossed, Vec fair, ref Flows flows)
    {
        var side = Shaped(i);
        Vec low = side.From, high = 1, most = pool.Most(IsAsk), net = pool.Gamma * pool.Product;
        for (var n = 0; n < 60; n++)
        {
            // Asks feed the pool until it bids no more than they ask; bids empty it until it asks no less.
            var middle = 0.5 * (low + high);
            Vec price = side.PriceAt(middle), size = side.BaseTo(middle);
            var meets = IsAsk
                ? Vec.Fma(pool.Gamma, size, pool.X) >= Vec.Min(Vec.Sqrt(net / price), most)
                : (pool.X - size) * Vec.Min(Vec.Sqrt(net * price), most) <= pool.Product;
            high = Vec.Select(meets, middle, high);
            low = Vec.Select(meets, low, middle);
        }

        Vec end = side.PriceAt(high), moved = side.BaseTo(high);
        var target = Vec.Min(Vec.Sqrt(IsAsk ? net / end : net * end), most);
        var room = Vec.Where(crossed, Vec.Max(target - pool.At(IsAsk), 0));
        var taken = Vec.Min(room, IsAsk ? pool.Gamma * moved : pool.Input(moved));
        var given = pool.Output(IsAsk, taken);
        Use(i, pool.Uncross(IsAsk, taken, given, side.MeanPrice(high), moved, fair, ref flows));
    }

    private Mask Counts(int level, Vec limit) =>
        IsAsk ? _grid.Factor[level] <= limit : _grid.Factor[level] >= limit;

    /// <summary>Adds a level to the depth (bids in base, asks in quote) and to the total (the other way round), both
    /// in units of the best price.</summary>
    private void Add(int level, int i, Vec share, ref Vec depth, ref Vec total)
    {
        var size = share * Sizes[level, i];
        var value = size * _grid.Factor[level];
        depth += IsAsk ? value : size;
        total += IsAsk ? size : value;
    }
}
