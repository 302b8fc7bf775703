using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Balancers.Parts;

/// <summary>A router's view of its venues: either their current state or their quotes at the last refresh.</summary>
/// <remarks>
/// A venue describes its liquidity either by the reserves of a constant-product pool or by a depth ladder. The ladder
/// lists the input that moves the price by each of a fixed set of distances (see <see cref="LiquidityLadder"/>).
/// </remarks>
public sealed class VenueQuotes : Part
{
    /// <summary>Maximum number of venues.</summary>
    public const int MaxVenues = 1024;

    private const int Bins = LiquidityLadder.Bins;

    // Each venue has a row of QuotedLadder for its spot price, followed by its sell depths and its buy depths.
    private const int QuotesPerVenue = 1 + 2 * Bins;

    private readonly RoutingParameters _p;
    private bool _refreshes;
    private double _seconds;

    public VenueQuotes(RoutingParameters p)
    {
        _p = p;
        var keepsQuotes = p.QuoteInterval > 0;
        QuotedBase = keepsQuotes ? Lane.StateTable<Token>(Base) : Lane.State<Token>();
        QuotedQuote = keepsQuotes ? Lane.StateTable<Usd>(Base) : Lane.State<Usd>();
        QuotedLadder = keepsQuotes ? Lane.StateTable<Number>(Base, QuotesPerVenue) : Lane.State<Number>();
    }

    /// <summary>Base reserve of each venue.</summary>
    public LaneList<Token> Base { get; } = Lane.Inputs<Token>("venues.reserveBase");

    /// <summary>Quote reserve of each venue.</summary>
    public LaneList<Usd> Quote { get; } = Lane.Inputs<Usd>("venues.reserveQuote");

    /// <summary>Fee of each venue.</summary>
    public LaneList<Fraction> Fee { get; } = Lane.Inputs<Fraction>("venues.fee");

    /// <summary>True for each venue that is trading.</summary>
    public FlagLaneList IsUp { get; } = FlagLane.Inputs("venues.isUp");

    /// <summary>Marginal price of each venue.</summary>
    public LaneList<UsdPerToken> Spot { get; } = Lane.Inputs<UsdPerToken>("venues.spot");

    /// <summary>True for each venue whose depth is given by a ladder, false for a constant-product pool.</summary>
    public FlagLaneList HasLadder { get; } = FlagLane.Inputs("venues.hasLadder");

    /// <summary>Base, net of the fee, that lowers each venue's price to each point of its depth ladder.</summary>
    public LaneList<Token> SellDepths { get; } =
        Lane.Inputs<Token>("venues.sellDepths", rows: LiquidityLadder.ExtendedBins);

    /// <summary>Quote, net of the fee, that raises each venue's price to each point of its depth ladder.</summary>
    public LaneList<Usd> BuyDepths { get; } = Lane.Inputs<Usd>("venues.buyDepths", rows: LiquidityLadder.ExtendedBins);

    /// <summary>Market price of each venue.</summary>
    public LaneList<UsdPerToken> Market { get; } = Lane.Inputs<UsdPerToken>("venues/market.price");

    /// <summary>Share of transactions that the chain of each venue includes.</summary>
    public LaneList<Fraction> Inclusion { get; } = Lane.Inputs<Fraction>("venues/chain.inclusion", fallback: 1);

    /// <summary>Time between two opportunities to trade at each venue.</summary>
    public LaneList<Second> BlockInterval { get; } = Lane.Inputs<Second>("venues.blockInterval");

    /// <summary>Time that each venue takes to restore its depth.</summary>
    public LaneList<Second> RefillTime { get; } = Lane.Inputs<Second>("venues.refillTime");

    /// <summary>Base of earlier sales whose price impact remains at each venue.</summary>
    public LaneList<Token> SellConsumed { get; } = Lane.Inputs<Token>("venues.sellConsumed");

    /// <summary>Quote of earlier purchases whose price impact remains at each venue.</summary>
    public LaneList<Usd> BuyConsumed { get; } = Lane.Inputs<Usd>("venues.buyConsumed");

    /// <summary>Base for which the router claims depth at each venue.</summary>
    public LaneList<Token> SellClaim { get; } = Lane.Pushes<Token>("venues.sellClaim?");

    /// <summary>Quote for which the router claims depth at each venue.</summary>
    public LaneList<Usd> BuyClaim { get; } = Lane.Pushes<Usd>("venues.buyClaim?");

    /// <summary>Total of sellers' claims at each venue.</summary>
    public LaneList<Token> TotalSellClaim { get; } = Lane.Inputs<Token>("venues.totalSellClaim?", fallback: 0);

    /// <summary>Total of buyers' claims at each venue.</summary>
    public LaneList<Usd> TotalBuyClaim { get; } = Lane.Inputs<Usd>("venues.totalBuyClaim?", fallback: 0);

    /// <summary>Base reserves at the last refresh of the quotes.</summary>
    public Lane<Token> QuotedBase { get; }

    /// <summary>Quote reserves at the last refresh of the quotes.</summary>
    public Lane<Usd> QuotedQuote { get; }

    /// <summary>Spot prices and depth ladders at the last refresh of the quotes.</summary>
    public Lane<Number> QuotedLadder { get; }

    /// <summary>Number of venues.</summary>
    public int Count => Base.Count;

    /// <summary>True if any venue has a depth ladder on any path.</summary>
    public bool HasLadders { get; private set; }

    /// <summary>True if the quotes are refreshed in every tick.</summary>
    public bool IsFresh { get; private set; }

    public void Begin(in Tick tick)
    {
        _seconds = tick.Seconds;
        IsFresh = _p.QuoteInterval <= tick.Seconds;
        _refreshes = _p.QuoteInterval > 0 && (IsFresh || tick.Index == 0 || tick.CompletesInterval(_p.QuoteInterval));
        Mask hasLadder = false;
        for (var v = 0; v < Count; v++)
        {
            for (var i = 0; i < tick.Vectors; i++)
            {
                hasLadder |= HasLadder[v][i];
            }
        }

        HasLadders = hasLadder.Any;
    }

    /// <summary>Refreshes the quotes if a refresh is due.</summary>
    public void Refresh(int i)
    {
        for (var v = 0; _refreshes && v < Count; v++)
        {
            QuotedBase[v, i] = Base[v][i];
            QuotedQuote[v, i] = Quote[v][i];
            var isLadder = HasLadder[v][i];
            if (HasLadders && isLadder.Any)
            {
                RefreshLadder(v, i, isLadder);
            }
        }
    }

    /// <summary>
    /// Loads the venues into a split. It uses their current state if <paramref name="isLatest"/> is true, and the
    /// quotes of the last refresh otherwise. Each depth is multiplied by the number of times that the order takes it,
    /// and by the router's share of it.
    /// </summary>
    public void LoadInto(in OptimalSplit split, int i, bool isSell, bool isLatest, in DepthUse use)
    {
        Span<Vec> memory = stackalloc Vec[LiquidityLadder.MemorySize];
        for (var v = 0; v < split.Venues; v++)
        {
            var recovery = GetRecovery(v, i);
            var multiple = use.GetMultiple(recovery) * GetShare(v, i, isSell);
            var baseReserve = multiple * (isLatest ? Base[v][i] : QuotedBase[v, i]);
            var quoteReserve = multiple * (isLatest ? Quote[v][i] : QuotedQuote[v, i]);
            var (reserveIn, reserveOut) = isSell ? (baseReserve, quoteReserve) : (quoteReserve, baseReserve);
            var usable = IsUp[v][i];
            split.Set(v, reserveIn, reserveOut, 1 - Fee[v][i], usable);
            var isLadder = HasLadder[v][i];
            if (HasLadders && isLadder.Any)
            {
                var ladder = Ladder(memory, v, i, isSell, isLatest);
                ladder.Scale(multiple);
                split.SetLadder(v, ladder, 1 - Fee[v][i], isLadder & usable);
            }

            if (!_p.CapacityPerBlock.IsNone)
            {
                var blocks = Vec.Select(BlockInterval[v][i] > 0, _seconds / BlockInterval[v][i], 1);
                var maxValue = _p.CapacityPerBlock * blocks * Vec.Clamp(Inclusion[v][i], 0, 1);
                split.SetLimit(v, isSell ? maxValue / Vec.Max(Spot[v][i], 1e-12) : maxValue);
            }
        }
    }

    /// <summary>Returns the router's claim on one side of a venue.</summary>
    public Lane GetClaim(int v, bool isSell) => isSell ? SellClaim[v] : BuyClaim[v];

    /// <summary>Returns the router's share of the depth on one side of a venue.</summary>
    public Vec GetShare(int v, int i, bool isSell) => isSell
        ? ClaimPorts.GetShare(SellClaim[v][i], TotalSellClaim[v][i])
        : ClaimPorts.GetShare(BuyClaim[v][i], TotalBuyClaim[v][i]);

    /// <summary>Returns the input, net of the fee, that moves a venue's price by 10 %.</summary>
    public Vec GetDepth(int v, int i, bool isSell)
    {
        const int Point = Bins - 1;
        var roots = isSell ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        var reserve = isSell ? Base[v][i] : Quote[v][i];
        var ladderDepth = isSell ? SellDepths[v][Point, i] : BuyDepths[v][Point, i];
        return Vec.Select(HasLadder[v][i], ladderDepth, reserve * (roots[Point] - 1));
    }

    /// <summary>Returns the recovery of a venue's depth in this tick.</summary>
    public Recovery GetRecovery(int v, int i) => Recovery.Create(_seconds, BlockInterval[v][i], RefillTime[v][i]);

    /// <summary>Returns the value of all reserves at the given price.</summary>
    public Vec TotalValue(int i, Vec price)
    {
        var value = Vec.Zero;
        for (var v = 0; v < Count; v++)
        {
            value += Quote[v][i] + Base[v][i] * price;
        }

        return value;
    }

    /// <summary>Returns the depth ladder for one side of a venue.</summary>
    public LiquidityLadder Ladder(Span<Vec> memory, int v, int i, bool isSell, bool isLatest = true)
    {
        if (isLatest)
        {
            Lane depths = isSell ? SellDepths[v] : BuyDepths[v];
            return new LiquidityLadder(memory, isSell, Vec.Max(Spot[v][i], 1e-12), depths, i, 0);
        }

        var spotRow = v * QuotesPerVenue;
        var row = spotRow + (isSell ? 1 : 1 + Bins);
        return new LiquidityLadder(memory, isSell, Vec.Max(QuotedLadder[spotRow, i], 1e-12), QuotedLadder, i, row);
    }

    /// <summary>
    /// Stores a venue's ladder. Paths without a ladder keep their old values, so that paths stay independent.
    /// </summary>
    private void RefreshLadder(int v, int i, Mask isLadder)
    {
        var spotRow = v * QuotesPerVenue;
        QuotedLadder[spotRow, i] = Vec.Select(isLadder, Spot[v][i], QuotedLadder[spotRow, i]);
        for (var bin = 0; bin < Bins; bin++)
        {
            var sellRow = spotRow + 1 + bin;
            var buyRow = sellRow + Bins;
            QuotedLadder[sellRow, i] = Vec.Select(isLadder, SellDepths[v][bin, i], QuotedLadder[sellRow, i]);
            QuotedLadder[buyRow, i] = Vec.Select(isLadder, BuyDepths[v][bin, i], QuotedLadder[buyRow, i]);
        }
    }
}
