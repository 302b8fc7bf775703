using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>
/// A limit order book in which orders and noise traders trade with market makers and, optionally, with a pool.
/// </summary>
/// <remarks>
/// <para>Per path and tick of h seconds:</para>
/// <code>
/// open      market makers update depth and quotes (see MarketMakers); stale quotes are sniped, and consumed depth is
///           replenished (see BookSide)
/// uncross   the book trades against the pool until best bid &lt;= pool's ask and best ask >= pool's bid
/// trade     buy and sell orders are netted at the mid price, and the remainder executes against the book and the pool
///           (see HybridWalk); noise traders then trade in the same way
/// publish   the remaining depth is published, and the matches are sent to the chain (see BookSettlement)
/// </code>
/// <para>
/// Price-time and pro-rata matching give takers the same prices and differ only in the makers' queue priority (see
/// TrackedOrders). A batch auction fills all orders of a tick, including those of noise traders, at the marginal price.
/// Stale quotes are not sniped in a batch auction, because the snipers outbid each other.
/// </para>
/// <para>
/// A match that fails to settle still consumes the quote. The pool is on the chain, so its fills settle immediately.
/// </para>
/// <para>Sources: Vertex (off-chain book beside an on-chain pool); Budish, Cramton and Shim (2015) for sniping and
/// batches; dYdX v4 for off-chain matching.</para>
/// </remarks>
public sealed class OrderBook : Part
{
    private const int SettlementDraw = 1;
    private const double MaxCapitalPerDepth = 1e6;
    private const double Rounding = 1e-13;

    /// <summary>Depth at 100 bps of a constant-product pool, divided by its quote reserve: sqrt(1.01) - 1.</summary>
    private const double CalmDepthPerReserve = 0.0049875621120890;

    private readonly BookParameters _p;
    private readonly VenuePorts _exchange;
    private readonly double _perSide;
    private readonly double _bookDepth;
    private readonly double _poolDepth;
    private readonly double _calmDepth;
    private readonly double _shareAfterFee;
    private double _refillLogDecay;
    private Vec _fair;
    private Vec _askTouch;
    private Vec _bidTouch;
    private Mask _chainUp;
    private Mask _bookUp;
    private Mask _pricesUnchanged;

    /// <summary>
    /// Creates a book whose market makers hold the share <paramref name="capital"/> of the liquidity.
    /// <paramref name="poolDepth"/> is the depth of the accompanying pool at 100 bps.
    /// </summary>
    public OrderBook(BookParameters p, VenuePorts exchange, double capital, double poolDepth = 0)
    {
        _p = p;
        _exchange = exchange;
        _poolDepth = poolDepth;
        _shareAfterFee = 1 - p.TakerFee;
        Asks = new BookSide<Ask>(p);
        Bids = new BookSide<Bid>(p);
        NoiseTraders = new NoiseTraders(p.Users);
        MarketMakers = new MarketMakers(p);
        TrackedOrders = new TrackedOrders(p);
        EffectiveSpreads = new EffectiveSpreads(p);
        BookSettlement = new BookSettlement(p);
        _perSide = 0.5 * capital * p.Liquidity;
        _bookDepth = _perSide * Bids.DepthShareWithin(0.01);
        _calmDepth = Math.Max(_bookDepth + poolDepth, 1e-6 * p.Liquidity);
    }

    /// <summary>The sell side of the book.</summary>
    public BookSide<Ask> Asks { get; }

    /// <summary>The buy side of the book.</summary>
    public BookSide<Bid> Bids { get; }

    /// <summary>Noise traders who trade only at this venue.</summary>
    public NoiseTraders NoiseTraders { get; }

    /// <summary>Market makers who supply the quotes.</summary>
    public MarketMakers MarketMakers { get; }

    /// <summary>Maker orders whose queue position is tracked.</summary>
    public TrackedOrders TrackedOrders { get; }

    /// <summary>Effective spreads paid by takers.</summary>
    public EffectiveSpreads EffectiveSpreads { get; }

    /// <summary>On-chain settlement of the matches.</summary>
    public BookSettlement BookSettlement { get; }

    /// <summary>True while the sequencer that runs the book is up. Always true without a sequencer.</summary>
    public FlagLane SequencerIsUp { get; } = FlagLane.Input("sequencer.isUp", fallback: true);

    /// <summary>Fee that the venue charges on a taker's input.</summary>
    [Bounds(0, 0.01)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// Quote that sellers can receive before the best bid is 100 bps below the spot price, averaged over time.
    /// </summary>
    [DisplayName("depth within 1 %")]
    [Bounds(0)] public Lane<Usd> Depth100 { get; } = Lane.Output<Usd>(0, Aggregation.Mean);

    /// <summary>
    /// Quote that sellers can receive before the best bid is 100 bps below the spot price, minimum over time.
    /// </summary>
    [Reserve] [Bounds(0)] public Lane<Usd> Depth { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Combined depth of both sides at 100 bps, floored at one millionth of the capital.</summary>
    public Lane<Usd> TwoSidedDepth { get; } = Lane.State<Usd>();

    /// <summary>
    /// Capital in the book and the pool, divided by the combined depth of both sides at 100 bps. It is capped at one
    /// million.
    /// </summary>
    [Bounds(0, 1.000001e6)] [MeanOver(nameof(TwoSidedDepth))]
    public Lane<Number> CapitalPerDepth { get; } = Lane.Output<Number>(0, Aggregation.Mean);

    /// <summary>Time during which the venue has no bid or no ask.</summary>
    [Bounds(0)] public Lane<Second> TimeWithoutQuotes { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>
    /// Number of orders that the book or the pool filled at a worse price than the other was still offering. It must be
    /// 0.
    /// </summary>
    [Bounds(0, 0)] public Lane<Count> TradeThroughs { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Loss of the market makers to arbitrageurs who take their stale quotes.</summary>
    [DisplayName("loss of market makers")]
    [Bounds(0)] public Lane<Usd> MakerLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Gain of the market makers on their trades with takers, valued at the market price. It can be negative after a
    /// price move.
    /// </summary>
    public Lane<Usd> MakerRevenue { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Quote committed to the bids.</summary>
    public Lane<Usd> BidValue { get; } = Lane.State<Usd>();

    /// <summary>Paths on which the venue accepts orders. A pool keeps trading while the sequencer is down.</summary>
    internal Mask IsUp => Pool.Exists ? _chainUp : _bookUp;

    /// <summary>Working state of the pool in the current tick.</summary>
    internal BookPool Pool = BookPool.None;

    /// <summary>Combined flows of the book and the pool in the current tick.</summary>
    internal Flows Flows;

    /// <summary>Value that takers matched in the book in the current tick.</summary>
    internal Vec Matched;

    /// <summary>Fills the book with quotes around the market price.</summary>
    public void Start(int i)
    {
        _fair = _exchange.MarketPrice[i];
        _chainUp = _bookUp = _fair > 0;
        Clear(i);
        MarketMakers.Start(i, _fair);
        Asks.Start(i, _perSide, _fair);
        Bids.Start(i, _perSide, _fair);
        SetTopPrices(_fair, _p.HalfSpread);
    }

    public void Begin(in Tick tick)
    {
        _refillLogDecay = -LaneMath.Log(2) * tick.Seconds / _p.RefillHalfLife;
        NoiseTraders.Begin(tick, _calmDepth / CalmDepthPerReserve, 0.5 * _p.Turnover * _p.Liquidity * tick.Years);
        MarketMakers.Begin(tick);
        BookSettlement.Begin(tick);
    }

    /// <summary>Updates the target depth, replenishes the book, snipes stale quotes and places new quotes.</summary>
    public void Open(int i)
    {
        _fair = _exchange.MarketPrice[i];
        _chainUp = _exchange.IsOpen(i);
        var sequencer = SequencerIsUp[i];
        _bookUp = _chainUp & sequencer;
        Clear(i);
        var sigma = _exchange.MarketVolatility[i];
        var multiple = MarketMakers.UpdateDepth(i, _fair, sigma, _exchange.TargetLiquidityMultiple(i));
        var stalePrice = MarketMakers.StalePrice(i, _fair);
        Asks.TargetSize = Bids.TargetSize = _perSide * multiple / _fair;

        // When market makers withdraw, they both show less depth and replenish it more slowly.
        var replenishment = Asks.ReplenishmentFactor(_refillLogDecay * Vec.Min(multiple, 1));
        var askBaseChange = Asks.Refill(i, sequencer, replenishment);
        var bids = Bids.Refill(i, sequencer, replenishment);
        var halfSpread = MarketMakers.QuotedHalfSpread[i];
        Vec sniped = 0;
        if (_p.Matching != Matching.Batch)
        {
            var asks = Asks.Snipe(i, _bookUp, stalePrice * (1 + halfSpread), _fair, _shareAfterFee);
            (sniped, var loss) = Bids.Snipe(i, _bookUp, stalePrice * (1 - halfSpread), _fair, _shareAfterFee);
            Flows.BaseOut = asks.Taken;
            MakerLoss[i] = asks.Loss + loss;
        }

        _pricesUnchanged = MarketMakers.UpdateQuotes(i, _fair, sigma);
        SetTopPrices(MarketMakers.Anchor[i], MarketMakers.QuotedHalfSpread[i]);

        // Sniped bids leave the book at their stale price. All other bids are revalued at their new price.
        Flows.AddBase(askBaseChange);
        var paid = sniped * stalePrice * (1 - halfSpread);
        Flows.AddQuote((bids - sniped) * Bids.TopPrice + paid - BidValue[i]);
        Flows.QuoteOut += paid;
    }

    /// <summary>Trades the book against the pool for as long as their prices cross.</summary>
    public void Uncross(int i)
    {
        var (bid, ask) = Pool.Prices();
        Asks.Uncross(ref Pool, i, _bookUp & (bid > Asks.TopPrice), _fair, ref Flows);
        Bids.Uncross(ref Pool, i, _bookUp & (ask < Bids.TopPrice), _fair, ref Flows);
        Pool.RefreshAfterTrade(IsUp);
    }

    /// <summary>
    /// Executes the orders of other components and then those of noise traders. A batch auction executes both together.
    /// </summary>
    public void Trade(in Tick tick, int i)
    {
        _askTouch = Asks.SizeAtTouch(i);
        _bidTouch = Bids.SizeAtTouch(i);
        var words = tick.Words(SettlementDraw, i);
        var failure = BookSettlement.FailureProbability(_exchange.MarketVolatility[i]);
        var isBatch = _p.Matching == Matching.Batch;
        Execute(i, isBatch ? DrawNoiseOrders(tick, i) : default, words.Uniform0 < failure);
        Pool.RefreshAfterTrade(IsUp);
        if (!isBatch && DrawNoiseOrders(tick, i) is var users && (users.Sell + users.Buy > 0).Any)
        {
            NetAndMatch(i, users.Sell, users.Buy, users.Mid, words.Uniform1 < failure);
            Pool.RefreshAfterTrade(IsUp);
        }
    }

    /// <summary>Publishes the prices, reserves and depth at the end of the tick.</summary>
    public void Publish(in Tick tick, int i)
    {
        var (bid, ask) = BestPrices(i);
        var spot = MidPrice(bid, ask);
        _exchange.Spot[i] = spot;
        _exchange.IsUp[i] = IsUp;
        Fee[i] = _p.TakerFee;
        TimeWithoutQuotes[i] = Vec.Select((bid > 0) & (ask < double.PositiveInfinity), 0, tick.Seconds);
        BidValue[i] = Bids.Publish(i, _bookUp, spot, Pool, _exchange.SellDepths);
        _exchange.ReserveQuote[i] = BidValue[i] + Pool.Quote;
        _exchange.ReserveBase[i] = Asks.Publish(i, _bookUp, spot, Pool, _exchange.BuyDepths) + Pool.Base;
        Depth100[i] = Depth[i] = _exchange.SellDepths[LiquidityLadder.OnePercentIndex, i] * spot;
        var capital = _exchange.ReserveBase[i] * spot + _exchange.ReserveQuote[i];
        var both = Depth[i] + _exchange.BuyDepths[LiquidityLadder.OnePercentIndex, i];
        TwoSidedDepth[i] = Vec.Max(both, capital / MaxCapitalPerDepth);
        CapitalPerDepth[i] = Vec.Where(capital > 0, capital / TwoSidedDepth[i]);
        _exchange.Publish(i, Flows);
    }

    /// <summary>
    /// Updates the tracked maker orders, sends the tick's matches to the chain and publishes the results.
    /// </summary>
    public void Close(in Tick tick, int i)
    {
        var asks = new TouchChange(_askTouch, Asks.SizeAtTouch(i), Asks.TopPrice);
        var bids = new TouchChange(_bidTouch, Bids.SizeAtTouch(i), Bids.TopPrice);
        TrackedOrders.Update(i, _fair, _pricesUnchanged, asks, bids);
        BookSettlement.Settle(i, _chainUp, Matched);
        Publish(tick, i);
    }

    private void Clear(int i)
    {
        Flows = default;
        Matched = 0;
        _exchange.NetFlow[i] = TradeThroughs[i] = MakerLoss[i] = MakerRevenue[i] = 0;
        BookSettlement.FailedSettlements[i] = 0;
    }

    private void SetTopPrices(Vec anchor, Vec halfSpread)
    {
        Bids.TopPrice = anchor * (1 - halfSpread);
        Asks.TopPrice = anchor * (1 + halfSpread);
    }

    /// <summary>
    /// Returns the best bid and ask across the book and the pool. An empty side has a bid of 0 or an infinite ask.
    /// </summary>
    private (Vec Bid, Vec Ask) BestPrices(int i)
    {
        var bid = Bids.BestAvailablePrice(i, _bookUp);
        var ask = Asks.BestAvailablePrice(i, _bookUp);
        if (!Pool.Exists)
        {
            return (bid, ask);
        }

        var pool = Pool.BestAvailablePrices(IsUp);
        return (Vec.Max(bid, pool.Bid), Vec.Min(ask, pool.Ask));
    }

    private Vec MidPrice(Vec bid, Vec ask) => Vec.Select(
        (bid > 0) & (ask < double.PositiveInfinity), 0.5 * (bid + ask), 0.5 * (Bids.TopPrice + Asks.TopPrice));

    /// <summary>Draws the noise traders' orders for this tick.</summary>
    private NoiseOrders DrawNoiseOrders(in Tick tick, int i)
    {
        if ((NoiseTraders.DrawOrders(tick, i, IsUp, _exchange.MarketVolatility[i], out var buy, out var sell) > 0).None)
        {
            return default;
        }

        // Noise traders scale their orders down when the book is thinner than in calm markets.
        var shown = Vec.Where(_bookUp, _bookDepth * MarketMakers.DepthMultiple[i]) + _poolDepth;
        var depth = Vec.Min(shown * (1 / _calmDepth), 1);
        var (bid, ask) = BestPrices(i);
        var mid = MidPrice(bid, ask);
        return new NoiseOrders(depth * sell / mid, depth * buy, mid);
    }

    /// <summary>Executes the orders of other components, together with any noise orders in the same batch.</summary>
    private void Execute(int i, NoiseOrders users, Mask fails)
    {
        var sell = Vec.Where(IsUp, _exchange.Sell[i]);
        var buy = Vec.Where(IsUp, _exchange.Buy[i]);
        var (bid, ask) = BestPrices(i);
        var mid = MidPrice(bid, ask);
        Fill sold = default;
        Fill bought = default;
        if ((sell + buy + users.Sell + users.Buy > 0).Any)
        {
            (sold, bought) = NetAndMatch(i, sell + users.Sell, buy + users.Buy, mid, fails);
            sold = sold.ProRataShare(sell, users.Sell);
            bought = bought.ProRataShare(buy, users.Buy);
        }

        bid = Vec.Select(bid > 0, bid, mid) * _shareAfterFee;
        ask = Vec.Select(ask < double.PositiveInfinity, ask, mid) / _shareAfterFee;
        MarketMakers.PublishLoopGain(i, _exchange.Settle(i, sold, bought, (bid, ask), (mid, mid)));
    }

    /// <summary>
    /// Nets a buy against a sell and matches the remainder. Both amounts include the venue's fee. The netted part
    /// trades at the mid price. In a batch auction it trades at the clearing price, and any unfilled part of the
    /// smaller side is returned.
    /// </summary>
    private (Fill Sold, Fill Bought) NetAndMatch(int i, Vec sell, Vec buy, Vec mid, Mask fails)
    {
        var sellNet = sell * _shareAfterFee;
        var buyNet = buy * _shareAfterFee;
        var crossed = Vec.Min(sellNet * mid, buyNet);
        var restSell = Vec.Where(sellNet * mid > crossed, sellNet - crossed / mid);
        var restBuy = Vec.Where(buyNet > crossed, buyNet - crossed);
        var (sellLeft, quoteOut) = Match(i, restSell, true, fails, out var lastBid);
        var (buyLeft, baseOut) = Match(i, restBuy, false, fails, out var lastAsk);

        var crossedBase = crossed / mid;
        var crossedQuote = crossed;
        if (_p.Matching == Matching.Batch)
        {
            var price = Vec.Select(quoteOut > 0, lastBid, Vec.Select(baseOut > 0, 1 / lastAsk, mid));
            crossedBase = crossed / Vec.Max(mid, price);
            crossedQuote = crossedBase * price;
            sellLeft += crossed / mid - crossedBase;
            buyLeft += crossed - crossedQuote;
        }

        var sold = FilledAmount(sell, sellNet, sellLeft);
        var spent = FilledAmount(buy, buyNet, buyLeft);
        Vec walkedSell = Vec.Where(quoteOut > 0, sold * mid - crossed / _shareAfterFee);
        Vec walkedBuy = Vec.Where(baseOut > 0, spent - crossed / _shareAfterFee);
        EffectiveSpreads.Add(i, walkedSell, walkedSell - quoteOut);
        EffectiveSpreads.Add(i, walkedBuy, walkedBuy - baseOut * mid);
        Flows.Fees += (1 - _shareAfterFee) * (sold * mid + spent);
        Flows.Volume += sold * mid + spent;
        _exchange.NetFlow[i] += spent - sold * mid;
        return (new Fill(sold, crossedQuote + quoteOut), new Fill(spent, crossedBase + baseOut));
    }

    /// <summary>
    /// Returns the filled part of an order. A fill ratio within rounding error of 0 or 1 is treated as exactly 0 or 1.
    /// </summary>
    private static Vec FilledAmount(Vec order, Vec net, Vec left)
    {
        var share = 1 - left / net;
        return Vec.Where(share > Rounding, Vec.Select(share > 1 - Rounding, order, order * share));
    }

    /// <summary>
    /// Executes an order against the book and the pool. Returns the unfilled input and the output, and sets
    /// <paramref name="marginal"/> to the output for the last unit of input.
    /// </summary>
    private Fill Match(int i, Vec amount, bool isSell, Mask fails, out Vec marginal)
    {
        marginal = 0;
        if ((amount > 0).None)
        {
            return new Fill(amount, Vec.Zero);
        }

        var walk = Pool.BeginWalk(amount, isSell);
        if (isSell)
        {
            Bids.Walk(ref walk, Pool, i);
        }
        else
        {
            Asks.Walk(ref walk, Pool, i);
        }

        if (Pool.Exists)
        {
            walk.FillRemainderOnCurve();
            Pool.RecordFill(isSell, walk.ReserveIn);
        }

        marginal = walk.MarginalRate;
        return RecordWalk(i, walk, isSell, fails);
    }

    /// <summary>Records the flows of an executed order. Returns the unfilled input and the taker's output.</summary>
    private Fill RecordWalk(int i, in HybridExecution walk, bool isSell, Mask fails)
    {
        var curvePaid = walk.CurveOut;
        var bookPaid = walk.BookOut;
        if (_p.Matching == Matching.Batch)
        {
            // The pool keeps the difference between its curve's output and the output at the clearing price.
            curvePaid = Vec.Min(walk.CurveIn * walk.MarginalRate, curvePaid);
            bookPaid = Vec.Min(walk.BookIn * walk.MarginalRate, bookPaid);
        }

        curvePaid = Pool.Swap(isSell, walk.CurveNet, curvePaid);
        TradeThroughs[i] += walk.TradedThrough.ToIndicator();
        var fee = walk.CurveIn - walk.CurveNet;
        var settled = Vec.Select(fails, 0, walk.BookIn);
        bookPaid = Vec.Select(fails, 0, bookPaid);
        if (isSell)
        {
            Flows.BaseIn += walk.CurveNet;
            Flows.QuoteOut += curvePaid + walk.BookOut;
        }
        else
        {
            Flows.QuoteIn += walk.CurveNet;
            Flows.BaseOut += curvePaid + walk.BookOut;
        }

        Pool.Fees += isSell ? fee * _fair : fee;
        Pool.Volume += isSell ? curvePaid : walk.CurveIn;
        Matched += isSell ? bookPaid : settled;
        MakerRevenue[i] += isSell ? settled * _fair - bookPaid : settled - bookPaid * _fair;
        BookSettlement.FailedSettlements[i] += Vec.Where(fails, isSell ? walk.BookOut : walk.BookIn);
        return new Fill(walk.Remaining + (walk.BookIn - settled), curvePaid + bookPaid);
    }

    /// <summary>The noise traders' orders in one tick, before the fee.</summary>
    /// <param name="Sell">Base to sell.</param>
    /// <param name="Buy">Quote to spend.</param>
    /// <param name="Mid">Mid price when the orders were placed.</param>
    private readonly record struct NoiseOrders(Vec Sell, Vec Buy, Vec Mid);
}
