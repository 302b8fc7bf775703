using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Time;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues.Parts;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// An order book combined with an on-chain pool. Each order is split between them so that every unit trades at the best
/// marginal price.
/// </summary>
/// <remarks>
/// <para>
/// The book works as in <c>order-book-venue</c>. The share ammCapital of the liquidity is in the pool, and the rest
/// backs the market makers' quotes. The pool has the real reserves x (base) and y (quote), and the virtual reserves a
/// and b. The concentration c multiplies its depth near the initial price. At c = 1, it is a constant-product pool.
/// </para>
/// <code>
/// (x + a) * (y + b) = k
/// initial a         = (c - 1) * x
/// initial b         = (c - 1) * y
/// lowest price      = initial price * (1 - 1/c)^2
/// highest price     = initial price / (1 - 1/c)^2
/// </code>
/// <para>
/// Orders execute across the book and the pool, best price first. While the sequencer is down, the book has no quotes,
/// but the pool keeps trading if the chain is up. When the prices of the book and the pool cross, the two trade with
/// each other. This is called uncrossing, and its profit goes to the pool's providers or to MEV searchers.
/// </para>
/// <para>
/// Arbitrageurs move the pool to within its fee of the market price if the profit covers the gas cost. When shocks or
/// regimes change the liquidity multiplier by some factor, x, y, a and b are multiplied by that factor to the power of
/// ammLiquidityElasticity. While a token trades above its backing after a theft from its bridge, arbitrageurs buy it
/// from the pool only with a half-life of a day (see <see cref="VenuePorts"/>).
/// </para>
/// <para>
/// With ammQuoting: orders, the pool trades only through posted orders (see <c>PostedOrders</c>). It posts ammOrders
/// orders on each side, starting from its price at that time. Until ammRefresh has elapsed, fills on one side do not
/// move the orders on the other side, and there is no liquidity beyond the last order. Arbitrageurs take the orders
/// that the market price has moved through.
/// </para>
/// <para>
/// Fees are paid to the providers and do not stay in the pool. So k changes only when providers add or remove
/// liquidity, or when a batch auction leaves a surplus in the pool.
/// </para>
/// <para>Source: see <see cref="OrderBook"/>; loss versus rebalancing: Milionis et al. (2022).</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   exchange: {kind: hybrid-venue, market: eth, liquidity: 50M USD,
///     ammCapital: 20 %}
/// </code></example>
[Component("hybrid-venue", Family.Venues)]
[Slot(
    "gateway",
    "Service through which market makers update their quotes. Its delay makes the quotes stale and wider. During "
    + "its outage, quotes that are taken are not replaced. Takers do not use it.")]
[Slot(
    "sequencer",
    "Operator of the order book, which matches no orders while it is down. Its quotes are then removed, but the "
    + "pool keeps trading. Only outages pass, and not delays or false data.")]
[MainParameters(
    "liquidity", "ammCapital", "ammFee", "ammQuoting", "concentration", "halfSpread", "takerFee", "makerLatency",
    "refillHalfLife", "withdrawalByDrawdown")]
[MainMeasures("slippage", "depth", "ammShare", "ammProfit")]
public sealed class HybridVenue : Venue
{
    private readonly Parameters _p;
    private double _shareBoughtWithoutBuyers;

    public HybridVenue(Parameters p)
        : base(new VenuePorts(isLadder: true))
    {
        _p = p;
        var depth = ConstantProduct.BuyDepth(0.5 * p.AmmCapital * p.Liquidity * p.Concentration);
        OrderBook = new OrderBook(p, VenuePorts, 1 - p.AmmCapital, depth);
    }

    /// <summary>The recipient of the profit from trades between the book and the pool.</summary>
    public enum UncrossBeneficiary
    {
        /// <summary>The protocol, which passes it on to the pool's providers.</summary>
        Protocol,

        /// <summary>MEV searchers.</summary>
        Searchers,
    }

    /// <summary>The way in which the pool offers its liquidity.</summary>
    public enum Quoting
    {
        /// <summary>Continuously along its curve.</summary>
        Curve,

        /// <summary>As discrete orders on the curve, which rest until the pool refreshes them.</summary>
        Orders,
    }

    /// <summary>Parameters of the order book and the pool.</summary>
    public sealed record Parameters : BookParameters
    {
        /// <summary>Share of the liquidity that is in the pool. The rest backs the market makers' quotes.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> AmmCapital { get; init; } = new(0.2);

        /// <summary>Fee that the pool charges on its input. The default is 5 bps.</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> AmmFee { get; init; } = new(0.0005);

        /// <summary>
        /// Depth of the pool near the initial price, as a multiple of the depth of a constant-product pool with the
        /// same capital.
        /// </summary>
        [Bounds(1, 1000)] public Quantity<Number> Concentration { get; init; } = new(1);

        /// <summary>Way in which the pool offers its liquidity: along its curve or as posted orders.</summary>
        public Quoting AmmQuoting { get; init; } = Quoting.Curve;

        /// <summary>Number of orders that the pool posts on each side (assumed, not calibrated).</summary>
        [Bounds(1, 1000, IsInteger = true)] public Quantity<Count> AmmOrders { get; init; } = new(32);

        /// <summary>
        /// Relative price spacing of the pool's posted orders. The default is 10 bps (assumed, not calibrated).
        /// </summary>
        [Bounds(0.00001, 0.1)] public Quantity<Fraction> AmmSpacing { get; init; } = new(0.001);

        /// <summary>
        /// Time between refreshes of the pool's posted orders around its current price. Use 0 to refresh after every
        /// trade (assumed, not calibrated).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 86_400)] public Quantity<Second> AmmRefresh { get; init; } = new(12);

        /// <summary>
        /// Exponent with which the pool's liquidity follows the liquidity multiplier of shocks and regimes. At 0, the
        /// pool's providers never withdraw (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Number> AmmLiquidityElasticity { get; init; } = new(0);

        /// <summary>Gas used by one arbitrage trade. The default is 120k, for a two-leg swap.</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> ArbitrageGas { get; init; } = new(120_000);

        /// <summary>Recipient of the profit from trades between the book and the pool.</summary>
        public UncrossBeneficiary UncrossBeneficiary { get; init; } = UncrossBeneficiary.Protocol;

        /// <inheritdoc/>
        public override IEnumerable<(string Parameter, string Message)> Check()
        {
            foreach (var error in base.Check())
            {
                yield return error;
            }

            if (AmmQuoting == Quoting.Orders && Mode == BookMode.Shape)
            {
                yield return ("ammQuoting", "ammQuoting is orders, which requires price levels; set mode to levels");
            }
        }
    }

    /// <summary>The order book.</summary>
    public OrderBook OrderBook { get; }

    /// <summary>Gas cost of arbitrage trades.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>Base reserve of the pool.</summary>
    [Bounds(0)] public Lane<Token> PoolBase { get; } = Lane.Output<Token>();

    /// <summary>Quote reserve of the pool.</summary>
    [Bounds(0)] public Lane<Usd> PoolQuote { get; } = Lane.Output<Usd>();

    /// <summary>Share of the takers' cumulative matched volume that the pool filled.</summary>
    [DisplayName("share filled by the pool")]
    [Bounds(0, 1)] [DefinedWhen(nameof(Filled))] [DefinedWhen(nameof(Filled), Row = 1)]
    public Lane<Fraction> AmmShare { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Loss of the pool to arbitrage and uncrossing, before fees, at the market price.</summary>
    [BorneBy("liquidity providers", "ammProfit")]
    [DisplayName("loss of the pool to arbitrage")]
    public Lane<Usd> AmmLvr { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Fees of the pool's providers, and their gain from uncrossing.</summary>
    [DisplayName("fees of the pool")]
    public Lane<Usd> AmmFees { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Fees of the pool's providers less their loss to arbitrage.</summary>
    [DisplayName("profit of the pool")]
    public Lane<Usd> AmmProfit { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Profit from trades between the book and the pool, regardless of its recipient.</summary>
    public Lane<Usd> UncrossProfit { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Cumulative volume filled by the pool (row 0) and by the book (row 1).</summary>
    public Lane<Usd> Filled { get; } = Lane.State<Usd>(0, 2);

    /// <summary>Fees that the pool has earned so far in this tick.</summary>
    public Lane<Usd> PoolFees { get; } = Lane.State<Usd>();

    /// <summary>Virtual base reserve that concentration adds.</summary>
    public Lane<Token> VirtualBase { get; } = Lane.State<Token>();

    /// <summary>Virtual quote reserve that concentration adds.</summary>
    public Lane<Usd> VirtualQuote { get; } = Lane.State<Usd>();

    /// <summary>Liquidity multiplier that has been applied to the pool so far.</summary>
    public Lane<Number> AppliedMultiple { get; } = Lane.State<Number>(1);

    /// <summary>Base reserve of the curve at which the pool's orders were placed.</summary>
    public Lane<Token> PlacedBase { get; } = Lane.State<Token>();

    /// <summary>Quote reserve of the curve at which the pool's orders were placed.</summary>
    public Lane<Usd> PlacedQuote { get; } = Lane.State<Usd>();

    /// <summary>
    /// Base reserve of the curve when the orders were placed, plus the base that the pool's bids have bought since. It
    /// determines the best remaining bid.
    /// </summary>
    public Lane<Token> BidReserve { get; } = Lane.State<Token>();

    /// <summary>
    /// Quote reserve of the curve when the orders were placed, plus the quote that the pool's asks have received since.
    /// It determines the best remaining ask.
    /// </summary>
    public Lane<Usd> AskReserve { get; } = Lane.State<Usd>();

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => OrderBook.GetTickLimits(blockSeconds);

    protected override void Start(in Tick tick, int i)
    {
        PoolQuote[i] = 0.5 * _p.AmmCapital * _p.Liquidity;
        PoolBase[i] = PoolQuote[i] / VenuePorts.MarketPrice[i];
        VirtualBase[i] = (_p.Concentration - 1) * PoolBase[i];
        VirtualQuote[i] = (_p.Concentration - 1) * PoolQuote[i];
        PlacedBase[i] = 0;
        OrderBook.Start(i);
        OpenPool(tick, i);
        OrderBook.Publish(tick, i);
        VenuePorts.PublishInitialDepth(i);
        ClosePool(i);
    }

    protected override void BeginTick(in Tick tick)
    {
        OrderBook.Begin(tick);
        _shareBoughtWithoutBuyers = 1 - Decay.Remaining(tick.Seconds, VenuePorts.RecoveryWithoutBuyers);
    }

    protected override void Quote(in Tick tick, int i)
    {
        OrderBook.Open(tick, i);
        OpenPool(tick, i);
        if (OrderBook.Pool.Exists)
        {
            OrderBook.Uncross(i);
            ScaleLiquidity(i);
            Arbitrage(i, _shareBoughtWithoutBuyers);
        }

        OrderBook.Quote(i);
        StorePool(i);
    }

    protected override void Step(in Tick tick, int i)
    {
        OrderBook.Resume(i);
        LoadPool(i);
        OrderBook.Pool.Fees = PoolFees[i];
        OrderBook.Pool.Loss = AmmLvr[i];
        OrderBook.Pool.UncrossProfit = UncrossProfit[i];
        OrderBook.Trade(tick, i);
        if (OrderBook.Pool.Exists)
        {
            OrderBook.Uncross(i);
            Arbitrage(i, shareBoughtWithoutBuyers: 0);
        }

        OrderBook.Close(tick, i);
        ClosePool(i);
    }

    /// <summary>Loads the pool's reserves and posted orders.</summary>
    private void LoadPool(int i)
    {
        ref var pool = ref OrderBook.Pool;
        pool = new BookPool
        {
            Exists = _p.AmmCapital > 0,
            Base = PoolBase[i],
            Quote = PoolQuote[i],
            VirtualBase = VirtualBase[i],
            VirtualQuote = VirtualQuote[i],
            Gamma = 1 - _p.AmmFee,
            InverseGamma = 1 / (1 - _p.AmmFee),
        };
        if (!pool.Exists || _p.AmmQuoting == Quoting.Curve)
        {
            return;
        }

        pool.PlacedBase = PlacedBase[i];
        pool.PlacedQuote = PlacedQuote[i];
        pool.BidReserve = BidReserve[i];
        pool.AskReserve = AskReserve[i];
        pool.Spacing = _p.AmmSpacing;
        pool.OrdersPerSide = _p.AmmOrders;
        pool.RefreshesAfterEveryTrade = _p.AmmRefresh == 0;
    }

    /// <summary>Loads the pool's state and refreshes its posted orders if they are due.</summary>
    private void OpenPool(in Tick tick, int i)
    {
        LoadPool(i);
        ref var pool = ref OrderBook.Pool;
        if (!pool.PostsOrders)
        {
            return;
        }

        var isFirstPlacement = pool.PlacedBase <= 0;
        var isDue = _p.AmmRefresh <= tick.Seconds
            || Math.Floor(tick.Start / _p.AmmRefresh) != Math.Floor(tick.PreviousStart / _p.AmmRefresh);
        pool.PlaceOrders(isDue ? OrderBook.IsUp | isFirstPlacement : isFirstPlacement);
    }

    /// <summary>Scales the pool's reserves when the liquidity multiplier changes.</summary>
    private void ScaleLiquidity(int i)
    {
        if (_p.AmmLiquidityElasticity == 0)
        {
            return;
        }

        var targetMultiple = Vec.Select(OrderBook.IsUp, VenuePorts.TargetLiquidityMultiple(i), AppliedMultiple[i]);
        var isSame = Vec.Equal(targetMultiple, AppliedMultiple[i]);
        if (isSame.All)
        {
            return;
        }

        ref var pool = ref OrderBook.Pool;
        var change = targetMultiple / AppliedMultiple[i];
        var factor = Vec.Select(isSame, 1, LaneMath.Pow(change, _p.AmmLiquidityElasticity));
        OrderBook.Flows.AddBase(pool.Base * factor - pool.Base);
        OrderBook.Flows.AddQuote(pool.Quote * factor - pool.Quote);
        pool.Base *= factor;
        pool.Quote *= factor;
        pool.VirtualBase *= factor;
        pool.VirtualQuote *= factor;
        VirtualBase[i] = pool.VirtualBase;
        VirtualQuote[i] = pool.VirtualQuote;
        AppliedMultiple[i] = targetMultiple;
        pool.PlaceOrders(!isSame);
    }

    /// <summary>
    /// Moves the pool to the market price, or takes the posted orders that the market price has moved through, if the
    /// profit covers the gas cost.
    /// </summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="shareBoughtWithoutBuyers">Share of a purchase that is made while the token lacks buyers.</param>
    private void Arbitrage(int i, double shareBoughtWithoutBuyers)
    {
        ref var pool = ref OrderBook.Pool;
        var fair = VenuePorts.MarketPrice[i];
        var (bid, ask) = pool.Prices();
        var isMispriced = OrderBook.IsUp & ((bid > fair) | (ask < fair));
        if (isMispriced.None)
        {
            return;
        }

        var bidReserve = pool.InputReserve(isBaseIn: true);
        var askReserve = pool.InputReserve(isBaseIn: false);
        var baseNet = Vec.Max(pool.InputReserveAtPrice(isBaseIn: true, fair) - bidReserve, 0);
        var quoteNet = Vec.Max(pool.InputReserveAtPrice(isBaseIn: false, fair) - askReserve, 0);
        var quoteOut = Vec.Min(pool.Output(isBaseIn: true, baseNet), pool.Quote);
        var baseOut = Vec.Min(pool.Output(isBaseIn: false, quoteNet), pool.Base);
        var loss = (baseOut - baseNet) * fair + (quoteOut - quoteNet);
        var fee = (baseNet * fair + quoteNet) * (pool.InverseGamma - 1);
        var acts = isMispriced & (loss - fee > GasCost.Compute(i, _p.ArbitrageGas));
        var isSlowed = VenuePorts.LacksBuyers(i) & (quoteNet > 0);
        if (isSlowed.Any)
        {
            // The whole trade has been compared with the gas cost, so that the refill does not depend on the tick.
            quoteNet *= Vec.Select(isSlowed, shareBoughtWithoutBuyers, 1);
            baseOut = Vec.Min(pool.Output(isBaseIn: false, quoteNet), pool.Base);
            loss = (baseOut - baseNet) * fair + (quoteOut - quoteNet);
            fee = (baseNet * fair + quoteNet) * (pool.InverseGamma - 1);
            acts &= baseNet + quoteNet > 0;
        }

        var newBase = pool.ReserveAfterPayout(isBase: true, ref baseOut, pool.Y + quoteNet) + baseNet;
        var newQuote = pool.ReserveAfterPayout(isBase: false, ref quoteOut, pool.X + baseNet) + quoteNet;
        pool.Base = Vec.Select(acts, newBase, pool.Base);
        pool.Quote = Vec.Select(acts, newQuote, pool.Quote);
        pool.Fees += Vec.Where(acts, fee);
        pool.Loss += Vec.Where(acts, loss);
        pool.RecordFill(isBaseIn: true, bidReserve + Vec.Where(acts, baseNet));
        pool.RecordFill(isBaseIn: false, askReserve + Vec.Where(acts, quoteNet));
        pool.RefreshAfterTrade(OrderBook.IsUp);
        ref var flows = ref OrderBook.Flows;
        flows.BaseIn += Vec.Where(acts, baseNet);
        flows.BaseOut += Vec.Where(acts, baseOut);
        flows.QuoteIn += Vec.Where(acts, quoteNet);
        flows.QuoteOut += Vec.Where(acts, quoteOut);
    }

    private void StorePool(int i)
    {
        ref readonly var pool = ref OrderBook.Pool;
        if (pool.PostsOrders)
        {
            PlacedBase[i] = pool.PlacedBase;
            PlacedQuote[i] = pool.PlacedQuote;
            BidReserve[i] = pool.BidReserve;
            AskReserve[i] = pool.AskReserve;
        }

        PoolBase[i] = pool.Base;
        PoolQuote[i] = pool.Quote;
        PoolFees[i] = pool.Fees;
        AmmLvr[i] = pool.Loss;
        UncrossProfit[i] = pool.UncrossProfit;
    }

    private void ClosePool(int i)
    {
        StorePool(i);
        ref readonly var pool = ref OrderBook.Pool;
        Filled[0, i] += pool.Volume;
        Filled[1, i] += OrderBook.Matched;
        var totalFilled = Filled[0, i] + Filled[1, i];
        AmmShare[i] = Vec.Where(totalFilled > 0, Filled[0, i] / totalFilled);
        AmmFees[i] = _p.UncrossBeneficiary == UncrossBeneficiary.Protocol ? pool.Fees + pool.UncrossProfit : pool.Fees;
        AmmProfit[i] = AmmFees[i] - pool.Loss;
    }
}
