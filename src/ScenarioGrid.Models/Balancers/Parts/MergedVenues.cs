using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Balancers.Parts;

/// <summary>An aggregate view of several venues, which shows the liquidity available to the next order.</summary>
/// <remarks>
/// Reserves are summed. A venue other than a constant-product pool publishes a depth ladder, which lists the input that
/// moves its price by each of a fixed set of distances. These ladders are summed around the mean spot price. If the
/// policy sends each order to one venue regardless of price, only the next venue in turn is shown.
/// </remarks>
public sealed class MergedVenues(VenueQuotes venues, RoutingPolicy policy) : Part
{
    private const int Bins = LiquidityLadder.Bins;
    private const int Points = LiquidityLadder.ExtendedBins;

    /// <summary>
    /// Market price against which dispersion is measured. If it is absent, each venue's own market price is used.
    /// </summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", fallback: 0);

    /// <summary>
    /// Base reserves available to the next order, summed over the venues that are up (or over all venues if none is
    /// up).
    /// </summary>
    public Lane<Token> ReserveBase { get; } = Lane.Output<Token>();

    /// <summary>Quote reserves available to the next order.</summary>
    public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>();

    /// <summary>Mean fee, weighted by quote reserves.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// True if any venue has a depth ladder, in which case the merged ladder describes the router's liquidity.
    /// </summary>
    public FlagLane HasLadder { get; } = FlagLane.Output();

    /// <summary>
    /// Base, net of the fee, that lowers the spot price of all venues by 10, 50, 100, 200 and 1000 bps, and to 1/1.25,
    /// 1/2 and 1/10 of its value. It is 0 if no venue has a ladder.
    /// </summary>
    [Bounds(0)] public Lane<Token> SellDepths { get; } = Lane.Output<Token>(rows: Points);

    /// <summary>
    /// Quote, net of the fee, that raises the spot price of all venues to each point of the depth ladder. It is 0 if no
    /// venue has a ladder.
    /// </summary>
    [Bounds(0)] public Lane<Usd> BuyDepths { get; } = Lane.Output<Usd>(rows: Points);

    /// <summary>
    /// Quote reserves divided by base reserves. If any venue has a ladder, it is the depth-weighted mean spot price.
    /// </summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>
    /// Largest absolute log deviation |ln spot/reference| of any venue. The reference is the router's market price or,
    /// without one, the venue's own market price.
    /// </summary>
    [Bounds(0)] public Lane<Number> Dispersion { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Ticks until arbitrageurs respond to an order.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Output<Count>(1);

    /// <summary>Ticks until a sender in an earlier stage can read the result of its order.</summary>
    public Lane<Count> Latency { get; } = Lane.Output<Count>(2);

    /// <summary>Speed at which the venues restore their depth, averaged with the weights of their depth.</summary>
    public RefillPorts RefillPorts { get; } = new();

    /// <summary>Division of the depth among the senders.</summary>
    public ClaimPorts ClaimPorts { get; } = new();

    /// <summary>Publishes the aggregate values. Returns the paths on which no venue is up.</summary>
    public Mask Publish(int i, bool hasLadders)
    {
        Mask allDown = true;
        for (var v = 0; v < venues.Count; v++)
        {
            allDown &= !venues.IsUp[v][i];
        }

        var reach = FindReach(i, allDown);
        Vec totalBase = 0;
        Vec totalQuote = 0;
        Vec fees = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            var isEligible = IsEligible(v, i, reach);
            var quote = Vec.Where(isEligible, venues.Quote[v][i]);
            totalBase += Vec.Where(isEligible, venues.Base[v][i]);
            totalQuote += quote;
            fees += quote * venues.Fee[v][i];
        }

        // The reserves are 0 until the venues have started, so use the market price, at which they will start.
        var price = Vec.Select(totalBase > 0, totalQuote / totalBase, venues.Market[0][i]);

        // Pools that sellers have emptied still have a price, at the end of their range.
        price = Vec.Select((totalBase > 0) & (totalQuote <= 0), venues.Spot[0][i], price);
        ReserveBase[i] = totalBase;
        ReserveQuote[i] = totalQuote;
        Fee[i] = Vec.Where(totalQuote > 0, fees / totalQuote);
        Spot[i] = price;
        if (hasLadders || HasLadder[i].Any)
        {
            PublishLadder(i, reach);
        }

        PublishRefill(i, reach);
        return allDown;
    }

    /// <summary>Returns the input that moves the price of all venues by a share of the spot price.</summary>
    public Vec InputWithin(int i, bool isSell, double move)
    {
        if (move >= 1)
        {
            return double.PositiveInfinity;
        }

        var root = 1 / Math.Sqrt(1 - move);
        var input = (isSell ? ReserveBase[i] : ReserveQuote[i]) * (root - 1);
        if (HasLadder[i].None)
        {
            return input;
        }

        Span<Vec> memory = stackalloc Vec[LiquidityLadder.MemorySize];
        var ladder = new LiquidityLadder(memory, isSell, Spot[i], isSell ? SellDepths : BuyDepths, i);
        return Vec.Select(HasLadder[i], ladder.InputUntil(ladder.Knots[0] * root), input);
    }

    /// <summary>Spreads a claim over the venues that the next order can reach, in proportion to their depth.</summary>
    public void Claim(int i, bool isSell, Vec amount)
    {
        if (Vec.Equal(amount, 0).All)
        {
            for (var v = 0; v < venues.Count; v++)
            {
                venues.GetClaim(v, isSell)[i] = 0;
            }

            return;
        }

        var reach = FindReach(i, allDown: false);
        var totalDepth = Vec.Zero;
        for (var v = 0; v < venues.Count; v++)
        {
            totalDepth += GetReachableDepth(v, i, isSell, reach);
        }

        var claimPerDepth = Vec.Where(totalDepth > 0, amount / totalDepth);
        for (var v = 0; v < venues.Count; v++)
        {
            venues.GetClaim(v, isSell)[i] = claimPerDepth * GetReachableDepth(v, i, isSell, reach);
        }
    }

    /// <summary>Returns the router's share of the merged depth on one side.</summary>
    public Vec GetShare(int i, bool isSell)
    {
        var claimed = Vec.Zero;
        var granted = Vec.Zero;
        for (var v = 0; v < venues.Count; v++)
        {
            var claim = venues.GetClaim(v, isSell)[i];
            claimed += claim;
            granted += (claim > 0).Any ? claim * venues.GetShare(v, i, isSell) : claim;
        }

        return ClaimPorts.GetShare(granted, claimed);
    }

    private Vec GetReachableDepth(int v, int i, bool isSell, in Reach reach) =>
        Vec.Where(IsEligible(v, i, reach), venues.GetDepth(v, i, isSell));

    private void PublishRefill(int i, in Reach reach)
    {
        Vec weights = 0;
        Vec interval = RefillPorts.Never;
        Vec refillRate = 0;
        Vec sold = 0;
        Vec spent = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            var counts = IsEligible(v, i, reach) & (venues.BlockInterval[v][i] > 0) & (venues.RefillTime[v][i] > 0);
            var ladderDepth = venues.SellDepths[v][LiquidityLadder.OnePercentIndex, i];
            var poolDepth = venues.Base[v][i] * ConstantProduct.SellDepth(1);
            var depth = Vec.Select(venues.HasLadder[v][i], ladderDepth, poolDepth);
            weights += Vec.Where(counts, depth);
            interval = Vec.Select(counts, Vec.Min(interval, venues.BlockInterval[v][i]), interval);
            refillRate += Vec.Where(counts, depth / venues.RefillTime[v][i]);
            sold += Vec.Where(counts, venues.SellConsumed[v][i] / venues.RefillTime[v][i]);
            spent += Vec.Where(counts, venues.BuyConsumed[v][i] / venues.RefillTime[v][i]);
        }

        // Consumed depth is weighted so that it recovers at the same total rate as at the venues.
        var refillTime = Vec.Select(refillRate > 0, weights / refillRate, RefillPorts.Never);
        RefillPorts.BlockInterval[i] = Vec.Select(weights > 0, interval, RefillPorts.DefaultBlockInterval);
        RefillPorts.RefillTime[i] = refillTime;
        RefillPorts.SellConsumed[i] = Vec.Where(refillRate > 0, sold * refillTime);
        RefillPorts.BuyConsumed[i] = Vec.Where(refillRate > 0, spent * refillTime);
    }

    /// <summary>Publishes the largest deviation of a venue from the market price.</summary>
    public void PublishDispersion(int i, bool hasLadders)
    {
        var market = MarketPrice[i];
        var widest = Vec.Zero;
        for (var v = 0; v < venues.Count; v++)
        {
            var reference = Vec.Select(market > 0, market, venues.Market[v][i]);
            var referenceValue = venues.Base[v][i] * reference;
            var spotValue = venues.Quote[v][i];
            if (hasLadders)
            {
                var isLadder = venues.HasLadder[v][i];
                referenceValue = Vec.Select(isLadder, reference, referenceValue);
                spotValue = Vec.Select(isLadder, venues.Spot[v][i], spotValue);
            }

            var ratio = Vec.Max(spotValue / referenceValue, referenceValue / spotValue);
            widest = Vec.Max(widest, Vec.Where(referenceValue > 0, ratio));
        }

        Dispersion[i] = LaneMath.Log(Vec.Max(widest, 1));
    }

    /// <summary>Finds the venues that the next order can reach.</summary>
    private Reach FindReach(int i, Mask allDown)
    {
        if (!policy.IgnoresPrices)
        {
            return new Reach(allDown, NextVenue: -1.0);
        }

        Vec upCount = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            upCount += venues.IsUp[v][i].ToIndicator();
        }

        var turn = policy.Turn[i];
        turn -= upCount * Vec.Floor(turn / Vec.Max(upCount, 1));
        Vec next = -1.0;
        for (var v = 0; v < venues.Count; v++)
        {
            var up = venues.IsUp[v][i];
            next = Vec.Select(up & Vec.Equal(turn, 0), v, next);
            turn -= up.ToIndicator();
        }

        return new Reach(allDown, next);
    }

    /// <summary>
    /// Returns the paths on which the next order can reach a venue. The venue must be up and, under a policy that
    /// ignores prices, next in turn. If no venue is up, all venues count.
    /// </summary>
    private Mask IsEligible(int venue, int i, in Reach reach) =>
        reach.AllDown | (policy.IgnoresPrices ? Vec.Equal(reach.NextVenue, venue) : venues.IsUp[venue][i]);

    /// <summary>Merges the ladders and constant-product pools around their mean spot price.</summary>
    private void PublishLadder(int i, in Reach reach)
    {
        Mask anyLadder = false;
        Vec weights = 0;
        Vec weightedSpots = 0;
        for (var v = 0; v < venues.Count; v++)
        {
            var isEligible = IsEligible(v, i, reach);
            var isLadder = venues.HasLadder[v][i];
            anyLadder |= isEligible & isLadder;
            var poolDepth = venues.Quote[v][i] * ConstantProduct.SellDepth(1);
            var spot = venues.Spot[v][i];
            var depth = venues.SellDepths[v][LiquidityLadder.OnePercentIndex, i] * spot;
            var weight = Vec.Where(isEligible, Vec.Select(isLadder, depth, poolDepth));
            weights += weight;
            weightedSpots += weight * spot;
        }

        var price = Vec.Select(anyLadder & (weights > 0), weightedSpots / weights, Spot[i]);
        Spot[i] = price;
        HasLadder[i] = anyLadder;
        Span<Vec> depths = stackalloc Vec[2 * Points];
        depths.Clear();
        for (var v = 0; v < venues.Count; v++)
        {
            var isEligible = anyLadder & IsEligible(v, i, reach);
            AddDepths(depths[..Points], v, i, isEligible, price, isSell: true);
            AddDepths(depths[Points..], v, i, isEligible, price, isSell: false);
        }

        Vec maxSellDepth = 0;
        Vec maxBuyDepth = 0;
        for (var point = 0; point < Points; point++)
        {
            maxSellDepth = Vec.Max(depths[point], maxSellDepth);
            maxBuyDepth = Vec.Max(depths[Points + point], maxBuyDepth);
            SellDepths[point, i] = maxSellDepth;
            BuyDepths[point, i] = maxBuyDepth;
        }
    }

    private void AddDepths(Span<Vec> depths, int v, int i, Mask isEligible, Vec price, bool isSell)
    {
        Span<Vec> memory = stackalloc Vec[LiquidityLadder.MemorySize];
        var isLadder = venues.HasLadder[v][i];
        var ladder = venues.Ladder(memory, v, i, isSell);
        var start = isSell ? 1 / Vec.Sqrt(price) : Vec.Sqrt(price);
        var baseReserve = venues.Base[v][i];
        var quoteReserve = venues.Quote[v][i];
        Vec input = isSell ? baseReserve : quoteReserve;
        Vec output = isSell ? quoteReserve : baseReserve;
        var roots = isSell ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        Lane venueDepths = isSell ? venues.SellDepths[v] : venues.BuyDepths[v];
        for (var point = 0; point < Points; point++)
        {
            // At the outer ladder points, the differences between the venues' spot prices are negligible.
            var targetRoot = start * roots[point];
            var poolDepth = Vec.Max(Vec.Sqrt(input * output) * targetRoot - input, 0);
            var ladderDepth = point < Bins ? ladder.InputUntil(targetRoot) : venueDepths[point, i];
            depths[point] += Vec.Where(isEligible, Vec.Select(isLadder, ladderDepth, poolDepth));
        }
    }

    /// <param name="AllDown">The paths on which every venue counts, because none is up.</param>
    /// <param name="NextVenue">The index of the venue whose turn it is, or -1 if there is none.</param>
    private readonly record struct Reach(Mask AllDown, Vec NextVenue);
}
