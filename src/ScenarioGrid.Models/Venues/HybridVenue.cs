using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>An order book and an on-chain pool that fill one order together, each at the best marginal price.</summary>
/// <remarks>
/// <para>Per path and tick, the book as in the order-book venue, beside it a pool with reserves x and y, g = 1 - fee,
/// on the curve (x + a)(y + b) = k:</para>
/// <code>
/// capital    ammCapital of the liquidity is in the pool, the rest behind the makers' quotes
/// curve      concentration c &gt;= 1: a = (c - 1) x, b = (c - 1) y at the start, so depth near the start is c-fold and
///            the pool is spent at prices (1 - 1/c)^2 and (1 - 1/c)^-2 times the start; 1 is constant product
/// match      all orders across both, see HybridWalk; nothing is ever filled past a better price
/// outage     sequencer down: the makers' quotes are gone, the pool goes on (while the chain is up)
/// uncross    book against pool, to the protocol (the providers) or to searchers
/// arbitrage  to the band [g p', p'/g] around the market price where it pays for its gas
/// loss       ammLvr = what arbitrage and uncrossing took, at the market price, before fees
/// flight     x, y, a, b *= (multiple(t)/multiple(t-1))^ammFlight
/// </code>
/// <para>A pool that quotes orders (ammQuoting: orders) trades at those alone, ammOrders a side from where it stood
/// when it placed them, see <c>PostedOrders</c>. Until ammRefresh has passed, fills on one side do not
/// move the orders on the other, and nothing stands beyond the last; arbitrageurs take those that the market has
/// passed.</para>
/// <para>Fees go to the providers and do not stay in the pool, so k only moves by their flight (and rises in a
/// batch).</para>
/// <para>Source: see <see cref="OrderBook"/>; loss versus rebalancing: Milionis et al. (2022).</para>
/// </remarks>
[Component("hybrid-venue", Family.Venues)]
public sealed class HybridVenue : Venue
{
    private readonly Parameters _p;

    public HybridVenue(Parameters p)
        : base(new Exchange(isLadder: true))
    {
        _p = p;
        var depth = ConstantProduct.BuyDepth(0.5 * p.AmmCapital * p.Liquidity * p.Concentration);
        OrderBook = new OrderBook(p, Exchange, 1 - p.AmmCapital, depth);
    }

    /// <summary>Who gains from a trade between book and pool.</summary>
    public enum Gain
    {
        /// <summary>The protocol, which passes it on to the pool's providers.</summary>
        Protocol,

        /// <summary>Searchers.</summary>
        Searchers,
    }

    /// <summary>How the pool's liquidity meets orders.</summary>
    public enum Quoting
    {
        /// <summary>Along its curve.</summary>
        Curve,

        /// <summary>As single orders on the curve, which stand until the pool places them anew.</summary>
        Orders,
    }

    /// <summary>Parameters of book and pool.</summary>
    public sealed record Parameters : BookParameters
    {
        /// <summary>Share of the liquidity that is in the pool; the rest is behind the makers' quotes, 20 %.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> AmmCapital { get; init; } = new(0.2);

        /// <summary>Fee of the pool on its input, 5 bps.</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> AmmFee { get; init; } = new(0.0005);

        /// <summary>Depth of the pool near the starting price over that of a constant-product pool with the same
        /// capital.</summary>
        [Bounds(1, 1000)] public Quantity<Number> Concentration { get; init; } = new(1);

        /// <summary>How the pool's liquidity meets orders.</summary>
        public Quoting AmmQuoting { get; init; } = Quoting.Curve;

        /// <summary>Orders on each side of a pool that quotes orders (own choice).</summary>
        [Bounds(1, 1000, Whole = true)] public Quantity<Count> AmmOrders { get; init; } = new(32);

        /// <summary>Distance of their prices from one to the next, 10 bps (own choice).</summary>
        [Bounds(0.00001, 0.1)] public Quantity<Fraction> AmmSpacing { get; init; } = new(0.001);

        /// <summary>Time until the pool places its orders anew around where it stands; 0 is after every trade (own
        /// choice).</summary>
        [Bounds(0, 86_400)] public Quantity<Second> AmmRefresh { get; init; } = new(12);

        /// <summary>Power of the dial with which the pool's providers leave too; 0 is a pool that stays (own
        /// choice).</summary>
        [Bounds(0, 1)] public Quantity<Number> AmmFlight { get; init; } = new(0);

        /// <summary>Gas of one arbitrage trade, 120k (two-leg swap).</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> ArbitrageGas { get; init; } = new(120_000);

        /// <summary>Who gains from trades between book and pool.</summary>
        public Gain UncrossGain { get; init; } = Gain.Protocol;

        /// <inheritdoc/>
        public override IEnumerable<(string Parameter, string Message)> Check()
        {
            foreach (var fault in base.Check())
            {
                yield return fault;
            }

            if (AmmQuoting == Quoting.Orders && Mode == BookMode.Shape)
            {
                yield return ("ammQuoting", "ammQuoting is orders, which need levels beside them; set mode to levels");
            }
        }
    }

    /// <summary>The book.</summary>
    public OrderBook OrderBook { get; }

    /// <summary>What arbitrageurs pay.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Base reserve of the pool.</summary>
    [Bounds(0)] public Lane<Token> PoolBase { get; } = Lane.Output<Token>();

    /// <summary>Quote reserve of the pool.</summary>
    [Bounds(0)] public Lane<Usd> PoolQuote { get; } = Lane.Output<Usd>();

    /// <summary>Share of takers' matched volume so far that the pool filled.</summary>
    [Called("share filled by the pool")]
    [Bounds(0, 1)] [OnlyWith(nameof(Filled))] [OnlyWith(nameof(Filled), Row = 1)]
    public Lane<Fraction> AmmShare { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Loss of the pool to arbitrage and uncrossing, before fees, at the market price.</summary>
    [Called("loss of the pool to arbitrage")]
    public Lane<Usd> AmmLvr { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Fees of the pool's providers, and their gain from uncrossing.</summary>
    [Called("fees of the pool")]
    public Lane<Usd> AmmFees { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Fees of the pool's providers less their loss to arbitrage.</summary>
    [Called("profit of the pool")]
    public Lane<Usd> AmmProfit { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Gain from trades between book and pool, whoever has it.</summary>
    public Lane<Usd> UncrossProfit { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Volume that the pool, and that the book, filled so far.</summary>
    public Lane<Usd> Filled { get; } = Lane.State<Usd>(0, 2);

    /// <summary>What concentration adds to the base reserve.</summary>
    public Lane<Token> BaseAdded { get; } = Lane.State<Token>();

    /// <summary>What concentration adds to the quote reserve.</summary>
    public Lane<Usd> QuoteAdded { get; } = Lane.State<Usd>();

    /// <summary>Multiple of the dial that the pool stands at.</summary>
    public Lane<Number> Multiple { get; } = Lane.State<Number>(1);

    /// <summary>Base reserve of the curve at which the pool's orders were placed.</summary>
    public Lane<Token> PlacedBase { get; } = Lane.State<Token>();

    /// <summary>Quote reserve of the curve at which the pool's orders were placed.</summary>
    public Lane<Usd> PlacedQuote { get; } = Lane.State<Usd>();

    /// <summary>Base reserve that fills of the pool's bids alone would have come to.</summary>
    public Lane<Token> BidReserve { get; } = Lane.State<Token>();

    /// <summary>Quote reserve that fills of the pool's asks alone would have come to.</summary>
    public Lane<Usd> AskReserve { get; } = Lane.State<Usd>();

    protected override void Start(in Tick tick, int i)
    {
        PoolQuote[i] = 0.5 * _p.AmmCapital * _p.Liquidity;
        PoolBase[i] = PoolQuote[i] / Exchange.MarketPrice[i];
        BaseAdded[i] = (_p.Concentration - 1) * PoolBase[i];
        QuoteAdded[i] = (_p.Concentration - 1) * PoolQuote[i];
        PlacedBase[i] = 0;
        OrderBook.Start(i);
        OpenPool(tick, i);
        OrderBook.Publish(tick, i);
        ClosePool(i);
    }

    protected override void Begin(in Tick tick) => OrderBook.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        OrderBook.Open(i);
        OpenPool(tick, i);
        if (!OrderBook.Pool.IsThere)
        {
            OrderBook.Trade(tick, i);
        }
        else
        {
            OrderBook.Uncross(i);
            OrderBook.Trade(tick, i);
            OrderBook.Uncross(i);
            Leave(i);
            Arbitrage(i);
        }

        OrderBook.Close(tick, i);
        ClosePool(i);
    }

    /// <summary>Reads the pool, which places its orders anew where they are due.</summary>
    private void OpenPool(in Tick tick, int i)
    {
        ref var pool = ref OrderBook.Pool;
        pool = new BookPool
        {
            IsThere = _p.AmmCapital > 0, Base = PoolBase[i], Quote = PoolQuote[i], BaseAdded = BaseAdded[i],
            QuoteAdded = QuoteAdded[i], Gamma = 1 - _p.AmmFee, PerGamma = 1 / (1 - _p.AmmFee),
        };
        if (!pool.IsThere || _p.AmmQuoting == Quoting.Curve)
        {
            return;
        }

        (pool.PlacedBase, pool.PlacedQuote) = (PlacedBase[i], PlacedQuote[i]);
        (pool.BidAt, pool.AskAt) = (BidReserve[i], AskReserve[i]);
        (pool.Spacing, pool.Count, pool.IsPrompt) = (_p.AmmSpacing, _p.AmmOrders, _p.AmmRefresh == 0);
        var isFirst = pool.PlacedBase <= 0;
        var isDue = _p.AmmRefresh <= tick.Seconds
            || Math.Floor(tick.Start / _p.AmmRefresh) != Math.Floor(tick.StartBefore / _p.AmmRefresh);
        pool.Place(isDue ? OrderBook.IsUp | isFirst : isFirst);
    }

    /// <summary>Providers leave or come with the dial.</summary>
    private void Leave(int i)
    {
        if (_p.AmmFlight == 0)
        {
            return;
        }

        var wanted = Vec.Select(OrderBook.IsUp, Exchange.LiquidityWanted(i), Multiple[i]);
        var isSame = Vec.Equal(wanted, Multiple[i]);
        if (isSame.All)
        {
            return;
        }

        ref var pool = ref OrderBook.Pool;
        var factor = Vec.Select(isSame, 1, LaneMath.Pow(wanted / Multiple[i], _p.AmmFlight));
        OrderBook.Flows.AddBase(pool.Base * factor - pool.Base);
        OrderBook.Flows.AddQuote(pool.Quote * factor - pool.Quote);
        pool.Base *= factor;
        pool.Quote *= factor;
        pool.BaseAdded *= factor;
        pool.QuoteAdded *= factor;
        (BaseAdded[i], QuoteAdded[i], Multiple[i]) = (pool.BaseAdded, pool.QuoteAdded, wanted);
        pool.Place(!isSame);
    }

    /// <summary>Arbitrageurs bring the pool to the market price, or take those of its orders that the market has
    /// passed, where it pays for their gas.</summary>
    private void Arbitrage(int i)
    {
        ref var pool = ref OrderBook.Pool;
        var fair = Exchange.MarketPrice[i];
        var (bid, ask) = pool.Prices();
        var outside = OrderBook.IsUp & ((bid > fair) | (ask < fair));
        if (outside.None)
        {
            return;
        }

        Vec bidAt = pool.At(isBaseIn: true), askAt = pool.At(isBaseIn: false);
        var baseNet = Vec.Max(pool.Target(isBaseIn: true, fair) - bidAt, 0);
        var quoteNet = Vec.Max(pool.Target(isBaseIn: false, fair) - askAt, 0);
        var quoteOut = Vec.Min(pool.Output(isBaseIn: true, baseNet), pool.Quote);
        var baseOut = Vec.Min(pool.Output(isBaseIn: false, quoteNet), pool.Base);
        var loss = (baseOut - baseNet) * fair + (quoteOut - quoteNet);
        var fee = (baseNet * fair + quoteNet) * (pool.PerGamma - 1);
        var acts = outside & (loss - fee > GasBill.Of(i, _p.ArbitrageGas));
        var coins = pool.After(isBase: true, ref baseOut, pool.Y + quoteNet) + baseNet;
        var money = pool.After(isBase: false, ref quoteOut, pool.X + baseNet) + quoteNet;
        pool.Base = Vec.Select(acts, coins, pool.Base);
        pool.Quote = Vec.Select(acts, money, pool.Quote);
        pool.Fees += Vec.Where(acts, fee);
        pool.Loss += Vec.Where(acts, loss);
        pool.Fill(isBaseIn: true, bidAt + Vec.Where(acts, baseNet));
        pool.Fill(isBaseIn: false, askAt + Vec.Where(acts, quoteNet));
        pool.Renew(OrderBook.IsUp);
        ref var flows = ref OrderBook.Flows;
        flows.BaseIn += Vec.Where(acts, baseNet);
        flows.BaseOut += Vec.Where(acts, baseOut);
        flows.QuoteIn += Vec.Where(acts, quoteNet);
        flows.QuoteOut += Vec.Where(acts, quoteOut);
    }

    private void ClosePool(int i)
    {
        ref readonly var pool = ref OrderBook.Pool;
        if (pool.IsPosted)
        {
            (PlacedBase[i], PlacedQuote[i]) = (pool.PlacedBase, pool.PlacedQuote);
            (BidReserve[i], AskReserve[i]) = (pool.BidAt, pool.AskAt);
        }

        (PoolBase[i], PoolQuote[i]) = (pool.Base, pool.Quote);
        Filled[0, i] += pool.Volume;
        Filled[1, i] += OrderBook.Matched;
        var all = Filled[0, i] + Filled[1, i];
        AmmShare[i] = Vec.Where(all > 0, Filled[0, i] / all);
        UncrossProfit[i] = pool.UncrossProfit;
        AmmLvr[i] = pool.Loss;
        AmmFees[i] = _p.UncrossGain == Gain.Protocol ? pool.Fees + pool.UncrossProfit : pool.Fees;
        AmmProfit[i] = AmmFees[i] - pool.Loss;
    }
}
