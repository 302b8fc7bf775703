using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>Several venues as one: what the next order meets.</summary>
/// <remarks>Reserves add up, and so do ladders around their mean spot; a policy that sends all to one venue without
/// looking shows that one.</remarks>
public sealed class MergedVenues(VenueQuotes venues, RoutingPolicy policy) : Part
{
    private const int Bins = LiquidityLadder.Bins, Points = LiquidityLadder.Points;

    /// <summary>Market price that dispersion is measured against; each venue's own where left out.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", absent: 0);

    /// <summary>Base reserves that the next order meets: of the venues that are up (of all where none is).</summary>
    public Lane<Token> ReserveBase { get; } = Lane.Output<Token>();

    /// <summary>Quote reserves that the next order meets.</summary>
    public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>();

    /// <summary>Mean fee, weighted by quote reserves.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>1 where a venue is a ladder: then the depths below tell what the router takes.</summary>
    [Bounds(0, 1)] public Lane<Number> Curve { get; } = Lane.Output<Number>();

    /// <summary>Base, net of fee, that lowers the spot by 10, 50, 100, 200 and 1000 bps and to 1/1.25, 1/2 and 1/10,
    /// all venues together; 0 without ladders.</summary>
    [Bounds(0)] public Lane<Token> SellDepths { get; } = Lane.Output<Token>(rows: Points);

    /// <summary>Quote, net of fee, that raises the spot as far, all venues together; 0 without ladders.</summary>
    [Bounds(0)] public Lane<Usd> BuyDepths { get; } = Lane.Output<Usd>(rows: Points);

    /// <summary>Quote reserves over base reserves; over ladders the mean spot, weighted by depth.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Largest distance |ln spot/reference| of a venue; the reference is the market, else all venues
    /// together.</summary>
    public Lane<Number> Dispersion { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Ticks until arbitrageurs answer an order.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Output<Count>(1);

    /// <summary>Ticks until a sender of an earlier stage can read the result of its order.</summary>
    public Lane<Count> Latency { get; } = Lane.Output<Count>(2);

    /// <summary>Adds them up; returns the paths on which none is up.</summary>
    public Mask Publish(int i, bool hasLadders)
    {
        var some = Vec.Zero;
        for (var v = 0; v < venues.Count; v++)
        {
            some = Vec.Max(some, venues.IsUp[v][i]);
        }

        var none = some < 0.5;
        Vec x = 0, y = 0, fees = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            var counts = Counts(v, i, none);
            var quote = Vec.Where(counts, venues.Quote[v][i]);
            x += Vec.Where(counts, venues.Base[v][i]);
            y += quote;
            fees += quote * venues.Fee[v][i];
        }

        // Before the first venue has started there is nothing to divide: the market is where it will stand.
        var price = Vec.Select(x > 0, y / x, venues.Market[0][i]);
        ReserveBase[i] = x;
        ReserveQuote[i] = y;
        Fee[i] = Vec.Where(y > 0, fees / y);
        Spot[i] = price;
        if (hasLadders || (Curve[i] > 0).Any)
        {
            PublishLadder(i, none);
        }

        Disperse(i, hasLadders);
        return none;
    }

    private void Disperse(int i, bool hasLadders)
    {
        var market = MarketPrice[i];
        var widest = Vec.Zero;
        for (var v = 0; v < venues.Count; v++)
        {
            var reference = Vec.Select(market > 0, market, venues.Market[v][i]);
            Vec at = venues.Base[v][i] * reference, spotValue = venues.Quote[v][i];
            if (hasLadders)
            {
                var isLadder = venues.Curve[v][i] >= 0.5;
                at = Vec.Select(isLadder, reference, at);
                spotValue = Vec.Select(isLadder, venues.Spot[v][i], spotValue);
            }

            widest = Vec.Max(widest, Vec.Where(at > 0, Vec.Max(spotValue / at, at / spotValue)));
        }

        Dispersion[i] = LaneMath.Log(Vec.Max(widest, 1));
    }

    /// <summary>Paths on which the next order may get to a venue: where it is up (or none is), and its turn under the
    /// policies that send all to one venue without looking.</summary>
    private Mask Counts(int venue, int i, Mask none)
    {
        var up = venues.IsUp[venue][i] >= 0.5;
        if (!policy.IsBlind)
        {
            return none | up;
        }

        Vec before = 0, all = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            var one = (venues.IsUp[v][i] >= 0.5).AsOne();
            before += v < venue ? one : 0;
            all += one;
        }

        var turn = policy.Turn[i];
        turn -= all * Vec.Floor(turn / Vec.Max(all, 1));
        return none | (up & Vec.Equal(before, turn));
    }

    /// <summary>The ladders and pools together, around their mean spot.</summary>
    private void PublishLadder(int i, Mask none)
    {
        Vec any = 0, weights = 0, sum = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            var counts = Counts(v, i, none);
            var isLadder = venues.Curve[v][i] >= 0.5;
            any = Vec.Max(any, Vec.Where(counts, isLadder.AsOne()));
            var pool = venues.Quote[v][i] * ConstantProduct.SellDepth(1);
            var at = venues.Spot[v][i];
            var depth = venues.SellDepths[v][LiquidityLadder.Percent, i] * at;
            var weight = Vec.Where(counts, Vec.Select(isLadder, depth, pool));
            weights += weight;
            sum += weight * at;
        }

        var isCurved = any > 0;
        var price = Vec.Select(isCurved & (weights > 0), sum / weights, Spot[i]);
        Spot[i] = price;
        Curve[i] = any;
        Span<Vec> depths = stackalloc Vec[2 * Points];
        depths.Clear();
        for (var v = 0; v < venues.Count; v++)
        {
            var counts = isCurved & Counts(v, i, none);
            AddDepths(depths[..Points], v, i, counts, price, isSell: true);
            AddDepths(depths[Points..], v, i, counts, price, isSell: false);
        }

        Vec soldMost = 0, boughtMost = 0;
        for (var point = 0; point < Points; point++)
        {
            SellDepths[point, i] = soldMost = Vec.Max(depths[point], soldMost);
            BuyDepths[point, i] = boughtMost = Vec.Max(depths[Points + point], boughtMost);
        }
    }

    private void AddDepths(Span<Vec> depths, int v, int i, Mask counts, Vec price, bool isSell)
    {
        Span<Vec> memory = stackalloc Vec[LiquidityLadder.MemorySize];
        var isLadder = venues.Curve[v][i] >= 0.5;
        var ladder = venues.Ladder(memory, v, i, isSell);
        var start = isSell ? 1 / Vec.Sqrt(price) : Vec.Sqrt(price);
        Vec x = venues.Base[v][i], y = venues.Quote[v][i];
        Vec input = isSell ? x : y, output = isSell ? y : x;
        var roots = isSell ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        Lane far = isSell ? venues.SellDepths[v] : venues.BuyDepths[v];
        for (var knot = 0; knot < Points; knot++)
        {
            // Seen from the points far out, the spots of all venues lie together.
            var u = start * roots[knot];
            var pool = Vec.Max(Vec.Sqrt(input * output) * u - input, 0);
            var own = knot < Bins ? ladder.InputUntil(u) : far[knot, i];
            depths[knot] += Vec.Where(counts, Vec.Select(isLadder, own, pool));
        }
    }
}
