using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>The way in which a feed combines the prices of its venues.</summary>
public enum VenueAverage
{
    /// <summary>The mean, in which each venue is weighted by its depth within 1 % of its price.</summary>
    DepthWeighted,

    /// <summary>The median, in which all venues count equally. Of two middle prices, it takes their mean.</summary>
    Median,
}

/// <summary>Parameters of <see cref="FeedVenues"/>.</summary>
public sealed record FeedVenueParameters : PartParameters
{
    /// <summary>Way in which the prices of the venues are combined.</summary>
    public VenueAverage VenueAverage { get; init; } = VenueAverage.DepthWeighted;

    /// <summary>
    /// Weight of the reference market beside the venues. It stands for sources that no attacker can move.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> MarketWeight { get; init; } = new(0);

    /// <summary>True if the venues together can move the observed price.</summary>
    internal bool FollowsVenues => VenueAverage == VenueAverage.Median ? MarketWeight <= 0.5 : MarketWeight < 1;
}

/// <summary>The venues whose prices the nodes of a feed observe, beside or instead of the reference market.</summary>
/// <remarks>
/// <code>
/// premium of a venue = its closing price in the previous tick / market price in that tick
/// weight of a venue  = (1 - marketWeight) * its share of the depth, or of the number, of the venues that are up
/// observed price     = market price * weighted mean or weighted median of the premiums
/// </code>
/// <para>
/// The reference market has the premium 1. An attacker pushes the n thinnest venues to the same price. Its trades are
/// simulated on the curve of the first venue in the list and scaled by the relative depth of the n venues, so the feed
/// takes the first venue's price for each of them. The relative depth of a venue is its smallest ratio to the first
/// venue's depth at any distance. This is exact for venues of the same shape, and otherwise favours the attacker. The
/// weights do not change during a push.
/// </para>
/// </remarks>
public sealed class FeedVenues(FeedVenueParameters p) : Part
{
    /// <summary>Largest number of venues.</summary>
    public const int MaxCount = 8;

    private const double WeightTolerance = 1e-9;
    private const double MinDepth = 1e-9;

    /// <summary>Bound on a premium and on a relative depth, which keeps them positive and finite.</summary>
    private const double MaxRatio = 1e12;

    /// <summary>Closing prices of the venues in the previous tick.</summary>
    [ClosingValue]
    public LaneList<UsdPerToken> VenueSpot { get; } = Lane.Inputs<UsdPerToken>("venues.spot", fallback: 0);

    /// <summary>True while a venue trades.</summary>
    public FlagLaneList VenueIsUp { get; } = FlagLane.Inputs("venues.isUp", fallback: true);

    /// <summary>Ticks until arbitrageurs respond to an order at a venue. It is negative without arbitrage.</summary>
    public LaneList<Count> VenueArbitrageLag { get; } = Lane.Inputs<Count>("venues.arbitrageLag", fallback: 0);

    /// <summary>Token reserves of the venues.</summary>
    public LaneList<Token> VenueReserveBase { get; } = Lane.Inputs<Token>("venues.reserveBase", fallback: 0);

    /// <summary>Quote reserves of the venues.</summary>
    public LaneList<Usd> VenueReserveQuote { get; } = Lane.Inputs<Usd>("venues.reserveQuote", fallback: 0);

    /// <summary>True if a venue's depth is given by its ladder, false if it is given by its reserves.</summary>
    public FlagLaneList VenueHasLadder { get; } = FlagLane.Inputs("venues.hasLadder", fallback: false);

    /// <summary>Quote that raises a venue's price to each point of the depth ladder.</summary>
    public LaneList<Usd> VenueBuyDepths { get; } =
        Lane.Inputs<Usd>("venues.buyDepths", fallback: 0, rows: LiquidityLadder.ExtendedBins);

    /// <summary>Number of the thinnest venues that attackers are pushing.</summary>
    public Lane<Count> PushedVenues { get; } = Lane.Inbox<Count>();

    /// <summary>Market price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousMarketPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Quote reserve of a constant-product pool with the same depth within 1 % as each venue.</summary>
    public Lane<Usd> VenueDepth { get; } = Lane.State<Usd>(rows: MaxCount);

    /// <summary>Number of venues that the feed reads.</summary>
    [Bounds(0, MaxCount)] public Lane<Count> VenueCount { get; } = Lane.Output<Count>();

    /// <summary>Share of a move of the n thinnest venues that the observed price follows, in row n - 1.</summary>
    [Bounds(0, 1)] public Lane<Fraction> PushWeight { get; } = Lane.Output<Fraction>(rows: MaxCount);

    /// <summary>Depth of the n thinnest venues relative to the first venue in the list, in row n - 1.</summary>
    [Bounds(0)] public Lane<Number> PushDepth { get; } = Lane.Output<Number>(rows: MaxCount);

    /// <summary>Number of venues.</summary>
    public int Count => VenueSpot.Count;

    /// <summary>Returns a message for each parameter that is set although there are no venues.</summary>
    public IEnumerable<string> CheckStart()
    {
        if (Count == 0 && (p.MarketWeight > 0 || p.VenueAverage != VenueAverage.DepthWeighted))
        {
            yield return "marketWeight and venueAverage have no effect without venues; list venues or remove them";
        }
    }

    /// <summary>Sets the initial state.</summary>
    public void Start(int i, Vec marketPrice)
    {
        PreviousMarketPrice[i] = marketPrice;
        VenueCount[i] = Count;
        if (Count > 0)
        {
            // Attack routes are priced before the first tick, and need the weights of the venues.
            Observe(i, marketPrice, out _);
        }
    }

    /// <summary>Returns the price that the nodes observe in this tick.</summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="marketPrice">Price of the reference market.</param>
    /// <param name="hasSource">Receives the paths on which any source has a price.</param>
    public Vec Observe(int i, Vec marketPrice, out Mask hasSource)
    {
        var isPushed = PushedVenues[i] > 0;
        for (var venue = 0; venue < Count; venue++)
        {
            var depth = GetEquivalentReserve(i, venue, LiquidityLadder.OnePercentIndex, marketPrice);
            VenueDepth[venue, i] = Vec.Select(isPushed, Vec.Max(VenueDepth[venue, i], MinDepth), depth);
        }

        // The last element stands for the reference market.
        Span<Vec> weights = stackalloc Vec[Count + 1];
        Span<Vec> premiums = stackalloc Vec[Count + 1];
        Span<Vec> ranks = stackalloc Vec[Count];
        hasSource = SetWeights(i, weights) | (p.MarketWeight > 0);
        var firstPremium = GetPremium(i, 0, marketPrice);
        for (var venue = 0; venue < Count; venue++)
        {
            ranks[venue] = GetRank(i, venue);
            var ownPremium = venue == 0 ? Vec.Select(isPushed, 1, firstPremium) : GetPremium(i, venue, marketPrice);
            premiums[venue] = Vec.Select(ranks[venue] < PushedVenues[i], firstPremium, ownPremium);
        }

        premiums[Count] = 1;
        PublishPushes(i, marketPrice, weights, ranks);
        PreviousMarketPrice[i] = marketPrice;
        var isMedian = p.VenueAverage == VenueAverage.Median;
        return marketPrice * (isMedian ? GetMedian(premiums, weights) : GetMean(premiums, weights));
    }

    private static Vec GetMean(ReadOnlySpan<Vec> values, ReadOnlySpan<Vec> weights)
    {
        Vec sum = 0;
        for (var item = 0; item < values.Length; item++)
        {
            sum += weights[item] * values[item];
        }

        return sum;
    }

    private static Vec GetMedian(ReadOnlySpan<Vec> values, ReadOnlySpan<Vec> weights)
    {
        Vec lower = MaxRatio;
        Vec upper = MaxRatio;
        foreach (var value in values)
        {
            Vec weightUpToValue = 0;
            for (var item = 0; item < values.Length; item++)
            {
                weightUpToValue += Vec.Where(values[item] <= value, weights[item]);
            }

            lower = Vec.Select(weightUpToValue > 0.5 - WeightTolerance, Vec.Min(lower, value), lower);
            upper = Vec.Select(weightUpToValue > 0.5 + WeightTolerance, Vec.Min(upper, value), upper);
        }

        return 0.5 * (lower + upper);
    }

    /// <summary>Sets weights that add up to 1, and returns the paths on which a venue is up.</summary>
    private Mask SetWeights(int i, Span<Vec> weights)
    {
        Vec total = 0;
        for (var venue = 0; venue < Count; venue++)
        {
            var size = p.VenueAverage == VenueAverage.Median ? 1 : VenueDepth[venue, i];
            weights[venue] = Vec.Where(VenueIsUp[venue][i], size);
            total += weights[venue];
        }

        var hasVenue = total > 0;
        for (var venue = 0; venue < Count; venue++)
        {
            weights[venue] = Vec.Where(hasVenue, (1 - p.MarketWeight) * weights[venue] / total);
        }

        weights[Count] = Vec.Select(hasVenue, p.MarketWeight.Value, 1);
        return hasVenue;
    }

    /// <summary>Returns the ratio of a venue's price to the market price.</summary>
    private Vec GetPremium(int i, int venue, Vec marketPrice)
    {
        // Arbitrage makes a venue follow this tick's move of the market.
        var reference = Vec.Select(VenueArbitrageLag[venue][i] < 0, marketPrice, PreviousMarketPrice[i]);
        var spot = VenueSpot[venue][i];
        return Vec.Select(spot > 0, Vec.Clamp(spot / reference, 1 / MaxRatio, MaxRatio), 1);
    }

    /// <summary>Returns the number of thinner venues that are up. A venue that is down ranks last.</summary>
    private Vec GetRank(int i, int venue)
    {
        Vec rank = 0;
        for (var other = 0; other < Count; other++)
        {
            var isThinner = other < venue
                ? VenueDepth[other, i] <= VenueDepth[venue, i]
                : VenueDepth[other, i] < VenueDepth[venue, i];
            rank += (isThinner & VenueIsUp[other][i]).ToIndicator();
        }

        return Vec.Select(VenueIsUp[venue][i], rank, MaxCount);
    }

    /// <summary>Returns the quote reserve of a constant-product pool with a venue's depth at a ladder point.</summary>
    private Vec GetEquivalentReserve(int i, int venue, int point, Vec marketPrice)
    {
        var pool = Vec.Sqrt(VenueReserveBase[venue][i] * VenueReserveQuote[venue][i] * marketPrice);
        var ladder = VenueBuyDepths[venue][point, i] * (1 / (LiquidityLadder.BuyRoots[point] - 1));
        return Vec.Max(Vec.Select(VenueHasLadder[venue][i], ladder, pool), MinDepth);
    }

    private Vec GetRelativeDepth(int i, int venue, Vec marketPrice)
    {
        Vec ratio = MaxRatio;
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            var first = GetEquivalentReserve(i, 0, point, marketPrice);
            ratio = Vec.Min(ratio, GetEquivalentReserve(i, venue, point, marketPrice) / first);
        }

        return ratio;
    }

    /// <summary>Publishes the effect and the depth of a push of each number of venues.</summary>
    private void PublishPushes(int i, Vec marketPrice, ReadOnlySpan<Vec> weights, ReadOnlySpan<Vec> ranks)
    {
        Span<Vec> depths = stackalloc Vec[Count];
        for (var venue = 0; venue < Count; venue++)
        {
            depths[venue] = venue == 0 ? 1 : GetRelativeDepth(i, venue, marketPrice);
        }

        for (var row = 0; row < Count; row++)
        {
            Vec weight = 0;
            Vec depth = 0;
            for (var venue = 0; venue < Count; venue++)
            {
                weight += Vec.Where(ranks[venue] <= row, weights[venue]);
                depth += Vec.Where(ranks[venue] <= row, depths[venue]);
            }

            if (p.VenueAverage == VenueAverage.Median)
            {
                var hasHalf = weight > 0.5 - WeightTolerance;
                weight = Vec.Select(weight > 0.5 + WeightTolerance, 1, Vec.Where(hasHalf, 0.5));
            }

            PushWeight[row, i] = Vec.Min(weight, 1);
            PushDepth[row, i] = depth;
        }
    }
}
