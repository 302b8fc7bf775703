using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>Venues as a router knows them: as they are, or as they were when it last asked.</summary>
public sealed class VenueQuotes(RoutingParameters p) : Part
{
    /// <summary>Most venues that can be compared.</summary>
    public const int VenuesMax = 16;

    private const int Bins = LiquidityLadder.Bins, QuotesPerVenue = 1 + 2 * Bins;

    private bool _refreshes;

    /// <summary>Base reserve of each venue.</summary>
    public LaneList<Token> Base { get; } = Lane.Inputs<Token>("venues.reserveBase");

    /// <summary>Quote reserve of each venue.</summary>
    public LaneList<Usd> Quote { get; } = Lane.Inputs<Usd>("venues.reserveQuote");

    /// <summary>Fee of each venue.</summary>
    public LaneList<Fraction> Fee { get; } = Lane.Inputs<Fraction>("venues.fee");

    /// <summary>1 for each venue that trades.</summary>
    public LaneList<Fraction> IsUp { get; } = Lane.Inputs<Fraction>("venues.isUp");

    /// <summary>Marginal price of each venue.</summary>
    public LaneList<UsdPerToken> Spot { get; } = Lane.Inputs<UsdPerToken>("venues.spot");

    /// <summary>1 for each venue that is told by its ladder, 0 for constant product.</summary>
    public LaneList<Number> Curve { get; } = Lane.Inputs<Number>("venues.curve");

    /// <summary>Base, net of fee, that lowers the price of each ladder venue to the points of the long
    /// ladder.</summary>
    public LaneList<Token> SellDepths { get; } = Lane.Inputs<Token>("venues.sellDepths", rows: LiquidityLadder.Points);

    /// <summary>Quote, net of fee, that raises the price of each ladder venue as far.</summary>
    public LaneList<Usd> BuyDepths { get; } = Lane.Inputs<Usd>("venues.buyDepths", rows: LiquidityLadder.Points);

    /// <summary>Market price of each venue.</summary>
    public LaneList<UsdPerToken> Market { get; } = Lane.Inputs<UsdPerToken>("venues/market.price");

    /// <summary>Share of bids that the chain of each venue includes.</summary>
    public LaneList<Fraction> Inclusion { get; } = Lane.Inputs<Fraction>("venues/chain.inclusion", absent: 1);

    /// <summary>Base reserves at the last refresh of the quotes.</summary>
    public Lane<Token> QuotedBase { get; } = Lane.State<Token>(rows: p.QuoteInterval > 0 ? VenuesMax : 1);

    /// <summary>Quote reserves at the last refresh of the quotes.</summary>
    public Lane<Usd> QuotedQuote { get; } = Lane.State<Usd>(rows: p.QuoteInterval > 0 ? VenuesMax : 1);

    /// <summary>Spot and depths of ladder venues at the last refresh of the quotes.</summary>
    public Lane<Number> QuotedLadder { get; } =
        Lane.State<Number>(rows: p.QuoteInterval > 0 ? VenuesMax * QuotesPerVenue : 1);

    /// <summary>Number of venues.</summary>
    public int Count => Base.Count;

    /// <summary>True when a venue is a ladder on any path: then there is something to read of it.</summary>
    public bool HasLadders { get; private set; }

    /// <summary>True when the quotes are those of now.</summary>
    public bool IsFresh { get; private set; }

    public void Begin(in Tick tick)
    {
        IsFresh = p.QuoteInterval <= tick.Seconds;
        _refreshes = p.QuoteInterval > 0 && (IsFresh || tick.Index == 0 || tick.Ends(p.QuoteInterval));
        var largest = Vec.Zero;
        for (var v = 0; v < Count; v++)
        {
            for (var i = 0; i < tick.Vectors; i++)
            {
                largest = Vec.Max(largest, Curve[v][i]);
            }
        }

        HasLadders = (largest >= 0.5).Any;
    }

    /// <summary>Asks the venues anew when it is time.</summary>
    public void Refresh(int i)
    {
        for (var v = 0; _refreshes && v < Count; v++)
        {
            QuotedBase[v, i] = Base[v][i];
            QuotedQuote[v, i] = Quote[v][i];
            var isLadder = Curve[v][i] >= 0.5;
            if (HasLadders && isLadder.Any)
            {
                RefreshLadder(v, i, isLadder);
            }
        }
    }

    /// <summary>Tells a split what the venues pay: by the latest quotes, those of now, or by the last that were asked
    /// for.</summary>
    public void Tell(in OptimalSplit split, int i, bool isSell, bool isLatest)
    {
        for (var v = 0; v < split.Venues; v++)
        {
            var x = isLatest ? Base[v][i] : QuotedBase[v, i];
            var y = isLatest ? Quote[v][i] : QuotedQuote[v, i];
            var usable = IsUp[v][i] >= 0.5;
            split.Set(v, isSell ? x : y, isSell ? y : x, 1 - Fee[v][i], usable);
            var isLadder = Curve[v][i] >= 0.5;
            if (HasLadders && isLadder.Any)
            {
                TellLadder(split, v, i, isSell, isLatest, isLadder & usable);
            }

            if (!p.Capacity.IsNone)
            {
                var most = p.Capacity * Vec.Clamp(Inclusion[v][i], 0, 1);
                split.SetLimit(v, isSell ? most / Vec.Max(Spot[v][i], 1e-12) : most);
            }
        }
    }

    /// <summary>Value of all reserves at a price.</summary>
    public Vec Value(int i, Vec price)
    {
        var value = Vec.Zero;
        for (var v = 0; v < Count; v++)
        {
            value += Quote[v][i] + Base[v][i] * price;
        }

        return value;
    }

    /// <summary>One side of a venue that is told by its ladder.</summary>
    public LiquidityLadder Ladder(Span<Vec> memory, int v, int i, bool isSell, bool isLatest = true)
    {
        var first = v * QuotesPerVenue;
        var spot = isLatest ? Spot[v][i] : QuotedLadder[first, i];
        Lane depths = !isLatest ? QuotedLadder : isSell ? SellDepths[v] : BuyDepths[v];
        var row = isLatest ? 0 : first + (isSell ? 1 : 1 + Bins);
        return new LiquidityLadder(memory, isSell, Vec.Max(spot, 1e-12), depths, i, row);
    }

    private void TellLadder(in OptimalSplit split, int v, int i, bool isSell, bool isLatest, Mask isUsed)
    {
        var ladder = Ladder(stackalloc Vec[LiquidityLadder.MemorySize], v, i, isSell, isLatest);
        split.SetLadder(v, ladder, 1 - Fee[v][i], isUsed);
    }

    /// <summary>Paths on which the venue is no ladder keep what they had: what a path knows is its own.</summary>
    private void RefreshLadder(int v, int i, Mask isLadder)
    {
        var first = v * QuotesPerVenue;
        QuotedLadder[first, i] = Vec.Select(isLadder, Spot[v][i], QuotedLadder[first, i]);
        for (var bin = 0; bin < Bins; bin++)
        {
            QuotedLadder[first + 1 + bin, i] =
                Vec.Select(isLadder, SellDepths[v][bin, i], QuotedLadder[first + 1 + bin, i]);
            QuotedLadder[first + 1 + Bins + bin, i] =
                Vec.Select(isLadder, BuyDepths[v][bin, i], QuotedLadder[first + 1 + Bins + bin, i]);
        }
    }
}
