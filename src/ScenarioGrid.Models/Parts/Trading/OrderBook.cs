using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>An order book where orders and users trade with makers, and with a pool where one stands beside
/// it.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds:</para>
/// <code>
/// open      makers move depth and quotes, see MarketMakers; stale ones are sniped; gaps are filled, see BookSide
/// uncross   book against pool, until best bid &lt;= pool's ask and best ask >= pool's bid
/// trade     orders: buys and sells cross at the mid, the rest walks down book and pool (see HybridWalk);
///           users: the same
/// publish   what is left; the matches go to the chain, see BookSettlement
/// </code>
/// <para>Matching: price-time and pro-rata give takers the same prices and makers another place (see TrackedOrders). A
/// batch fills all orders of a tick, users' too, at the price at which the last of them finds a quote, and stale quotes
/// are not taken, as snipers outbid each other.</para>
/// <para>A failed match has used up the quote. The pool's part settles at once, as it is on the chain.</para>
/// <para>Sources: Vertex (off-chain book beside an on-chain pool); Budish, Cramton and Shim (2015) for sniping and
/// batches; dYdX v4 for off-chain matching.</para>
/// </remarks>
public sealed class OrderBook : Part
{
    private const int SettlementDraw = 1;
    private const double CapitalPerDepthMost = 1e6, Rounding = 1e-13;

    /// <summary>Depth at 100 bps of a constant-product pool over its quote reserve, sqrt(1.01) - 1.</summary>
    private const double CalmDepthPerReserve = 0.0049875621120890;

    private readonly BookParameters _p;
    private readonly Exchange _exchange;
    private readonly double _perSide, _bookDepth, _poolDepth, _calmDepth, _kept;
    private double _pace;
    private Vec _fair, _askTouch, _bidTouch;
    private Mask _chain, _bookUp, _stays;

    /// <summary>A book whose makers have a share of the liquidity as their capital, beside a pool of some depth at 100
    /// bps.</summary>
    public OrderBook(BookParameters p, Exchange exchange, double capital, double poolDepth = 0)
    {
        (_p, _exchange, _poolDepth, _kept) = (p, exchange, poolDepth, 1 - p.TakerFee);
        (Asks, Bids) = (new BookSide<Ask>(p), new BookSide<Bid>(p));
        Users = new Users(p.Users);
        MarketMakers = new MarketMakers(p);
        TrackedOrders = new TrackedOrders(p);
        SpreadsPaid = new SpreadsPaid(p);
        BookSettlement = new BookSettlement(p);
        _perSide = 0.5 * capital * p.Liquidity;
        _bookDepth = _perSide * Bids.Within(0.01);
        _calmDepth = Math.Max(_bookDepth + poolDepth, 1e-6 * p.Liquidity);
    }

    /// <summary>What is for sale.</summary>
    public BookSide<Ask> Asks { get; }

    /// <summary>What is wanted.</summary>
    public BookSide<Bid> Bids { get; }

    /// <summary>Who trades here and nowhere else.</summary>
    public Users Users { get; }

    /// <summary>Who quotes.</summary>
    public MarketMakers MarketMakers { get; }

    /// <summary>Makers whose place in the queue is followed.</summary>
    public TrackedOrders TrackedOrders { get; }

    /// <summary>What takers paid.</summary>
    public SpreadsPaid SpreadsPaid { get; }

    /// <summary>What becomes of matches.</summary>
    public BookSettlement BookSettlement { get; }

    /// <summary>1 while the sequencer that keeps the book is up; 1 without one.</summary>
    public Lane<Fraction> SequencerIsUp { get; } = Lane.Input<Fraction>("sequencer.isUp", absent: 1);

    /// <summary>Fee of the venue on what a taker gives.</summary>
    [Bounds(0, 0.01)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>Quote that sellers can take before the best bid is 100 bps below the spot, mean over time.</summary>
    [Called("depth within 1 %")]
    [Bounds(0)] public Lane<Usd> Depth100 { get; } = Lane.Output<Usd>(0, Over.Mean);

    /// <summary>The same, smallest of any tick.</summary>
    [Reserve] [Bounds(0)] public Lane<Usd> Depth { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Depth at 100 bps of both sides, at least a millionth of the capital.</summary>
    public Lane<Usd> BothDepths { get; } = Lane.State<Usd>();

    /// <summary>Capital behind quotes and in the pool over the depth at 100 bps of both sides; at most a
    /// million.</summary>
    [Bounds(0, 1.000001e6)] [MeanOver(nameof(BothDepths))]
    public Lane<Number> CapitalPerDepth { get; } = Lane.Output<Number>(0, Over.Mean);

    /// <summary>Time in which a taker finds no bid or no ask.</summary>
    [Bounds(0)] public Lane<Second> TimeWithoutQuotes { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Orders filled by one leg at a worse price than the other still offered: must be 0.</summary>
    [Bounds(0, 0)] public Lane<Count> TradeThroughs { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Loss of the makers to those who take their stale quotes.</summary>
    [Called("loss of market makers")]
    [Bounds(0)] public Lane<Usd> MakerLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Gain of the makers on what takers trade with them, at the market price; below 0 when it has
    /// moved.</summary>
    public Lane<Usd> MakerRevenue { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Quote behind the bids.</summary>
    public Lane<Usd> BidValue { get; } = Lane.State<Usd>();

    /// <summary>Paths on which the venue takes orders: a pool goes on without the sequencer.</summary>
    internal Mask IsUp => Pool.IsThere ? _chain : _bookUp;

    /// <summary>While a tick is made: the pool beside the book, what went in and out of both, and what takers traded
    /// with the book.</summary>
    internal BookPool Pool = BookPool.None;
    internal Flows Flows;
    internal Vec Matched;

    /// <summary>Makers fill the book at the market price.</summary>
    public void Start(int i)
    {
        _fair = _exchange.MarketPrice[i];
        _chain = _bookUp = _fair > 0;
        Clear(i);
        MarketMakers.Start(i, _fair);
        Asks.Start(i, _perSide, _fair);
        Bids.Start(i, _perSide, _fair);
        Place(_fair, _p.HalfSpread);
    }

    public void Begin(in Tick tick)
    {
        _pace = -LaneMath.Log(2) * tick.Seconds / _p.RefillHalfLife;
        Users.Begin(tick, _calmDepth / CalmDepthPerReserve, 0.5 * _p.Turnover * _p.Liquidity * tick.Years);
        MarketMakers.Begin(tick);
        BookSettlement.Begin(tick);
    }

    /// <summary>Depth, refill, sniping and new quotes.</summary>
    public void Open(int i)
    {
        _fair = _exchange.MarketPrice[i];
        _chain = _exchange.IsOpen(i);
        var sequencer = SequencerIsUp[i] >= 0.5;
        _bookUp = _chain & sequencer;
        Clear(i);
        var sigma = _exchange.MarketVolatility[i];
        var multiple = MarketMakers.Depth(i, _fair, sigma, _exchange.LiquidityWanted(i));
        var behind = MarketMakers.Behind(i, _fair);
        Asks.Shown = Bids.Shown = _perSide * multiple / _fair;

        // What makers rest wanes with the depth they want, and comes back at a pace that wanes with it too.
        var healing = Asks.Healing(_pace * Vec.Min(multiple, 1));
        Vec coins = Asks.Refill(i, sequencer, healing), bids = Bids.Refill(i, sequencer, healing);
        Vec half = MarketMakers.QuotedHalfSpread[i], sniped = 0;
        if (_p.Matching != Matching.Batch)
        {
            var asks = Asks.Snipe(i, _bookUp, behind * (1 + half), _fair, _kept);
            (sniped, var loss) = Bids.Snipe(i, _bookUp, behind * (1 - half), _fair, _kept);
            Flows.BaseOut = asks.Taken;
            MakerLoss[i] = asks.Loss + loss;
        }

        _stays = MarketMakers.Quote(i, _fair, sigma);
        Place(MarketMakers.Anchor[i], MarketMakers.QuotedHalfSpread[i]);

        // Sniped bids left at their old price; all others are worth their new one from here on.
        Flows.AddBase(coins);
        var paid = sniped * behind * (1 - half);
        Flows.AddQuote((bids - sniped) * Bids.Top + paid - BidValue[i]);
        Flows.QuoteOut += paid;
    }

    /// <summary>Trades between book and pool while one bids more than the other asks.</summary>
    public void Uncross(int i)
    {
        var (bid, ask) = Pool.Prices();
        Asks.Uncross(ref Pool, i, _bookUp & (bid > Asks.Top), _fair, ref Flows);
        Bids.Uncross(ref Pool, i, _bookUp & (ask < Bids.Top), _fair, ref Flows);
        Pool.Renew(IsUp);
    }

    /// <summary>Executes the orders of others, and then users'; in a batch both together.</summary>
    public void Trade(in Tick tick, int i)
    {
        (_askTouch, _bidTouch) = (Asks.Touch(i), Bids.Touch(i));
        var words = tick.Words(SettlementDraw, i);
        var failure = BookSettlement.Failure(_exchange.MarketVolatility[i]);
        var isBatch = _p.Matching == Matching.Batch;
        Execute(i, isBatch ? Ask(tick, i) : default, words.Uniform0 < failure);
        Pool.Renew(IsUp);
        if (!isBatch && Ask(tick, i) is var users && (users.Sell + users.Buy > 0).Any)
        {
            Process(i, users.Sell, users.Buy, users.Mid, words.Uniform1 < failure);
            Pool.Renew(IsUp);
        }
    }

    /// <summary>Tells what the tick has left.</summary>
    public void Publish(in Tick tick, int i)
    {
        var (bid, ask) = Best(i);
        var spot = Middle(bid, ask);
        _exchange.Spot[i] = spot;
        _exchange.IsUp[i] = IsUp.AsOne();
        Fee[i] = _p.TakerFee;
        TimeWithoutQuotes[i] = Vec.Select((bid > 0) & (ask < double.PositiveInfinity), 0, tick.Seconds);
        BidValue[i] = Bids.Publish(i, _bookUp, spot, Pool, _exchange.SellDepths);
        _exchange.ReserveQuote[i] = BidValue[i] + Pool.Quote;
        _exchange.ReserveBase[i] = Asks.Publish(i, _bookUp, spot, Pool, _exchange.BuyDepths) + Pool.Base;
        Depth100[i] = Depth[i] = _exchange.SellDepths[LiquidityLadder.Percent, i] * spot;
        var capital = _exchange.ReserveBase[i] * spot + _exchange.ReserveQuote[i];
        var both = Depth[i] + _exchange.BuyDepths[LiquidityLadder.Percent, i];
        BothDepths[i] = Vec.Max(both, capital / CapitalPerDepthMost);
        CapitalPerDepth[i] = Vec.Where(capital > 0, capital / BothDepths[i]);
        _exchange.Publish(i, Flows);
    }

    /// <summary>Follows the makers' orders through the tick, sends its matches to the chain, and publishes.</summary>
    public void Close(in Tick tick, int i)
    {
        TrackedOrders.Follow(
            i, _fair, _stays, (_askTouch, Asks.Touch(i), Asks.Top), (_bidTouch, Bids.Touch(i), Bids.Top));
        BookSettlement.Settle(i, _chain, Matched);
        Publish(tick, i);
    }

    private void Clear(int i)
    {
        (Flows, Matched) = (default, 0);
        _exchange.NetFlow[i] = TradeThroughs[i] = MakerLoss[i] = MakerRevenue[i] = 0;
        BookSettlement.FailedSettlements[i] = 0;
    }

    private void Place(Vec anchor, Vec half) => (Bids.Top, Asks.Top) = (anchor * (1 - half), anchor * (1 + half));

    /// <summary>Best bid and ask of book and pool; 0 and infinity where there is none.</summary>
    private (Vec Bid, Vec Ask) Best(int i)
    {
        Vec bid = Bids.Best(i, _bookUp), ask = Asks.Best(i, _bookUp);
        if (!Pool.IsThere)
        {
            return (bid, ask);
        }

        var pool = Pool.Best(IsUp);
        return (Vec.Max(bid, pool.Bid), Vec.Min(ask, pool.Ask));
    }

    private Vec Middle(Vec bid, Vec ask) => Vec.Select(
        (bid > 0) & (ask < double.PositiveInfinity), 0.5 * (bid + ask), 0.5 * (Bids.Top + Asks.Top));

    /// <summary>What users want to trade in the tick, before the fee, and the mid that they see.</summary>
    private (Vec Sell, Vec Buy, Vec Mid) Ask(in Tick tick, int i)
    {
        if ((Users.Ask(tick, i, IsUp, _exchange.MarketVolatility[i], out var buy, out var sell) > 0).None)
        {
            return default;
        }

        // Users split what a thin book would not take.
        var shown = Vec.Where(_bookUp, _bookDepth * MarketMakers.DepthMultiple[i]) + _poolDepth;
        var depth = Vec.Min(shown * (1 / _calmDepth), 1);
        var (bid, ask) = Best(i);
        var mid = Middle(bid, ask);
        return (depth * sell / mid, depth * buy, mid);
    }

    /// <summary>Executes the orders of others, and those of users that share a batch with them.</summary>
    private void Execute(int i, (Vec Sell, Vec Buy, Vec Mid) users, Mask fails)
    {
        Vec sell = Vec.Where(IsUp, _exchange.Sell[i]), buy = Vec.Where(IsUp, _exchange.Buy[i]);
        var (bid, ask) = Best(i);
        var mid = Middle(bid, ask);
        Fill sold = default, bought = default;
        if ((sell + buy + users.Sell + users.Buy > 0).Any)
        {
            (sold, bought) = Process(i, sell + users.Sell, buy + users.Buy, mid, fails);
            (sold, bought) = (sold.Of(sell, users.Sell), bought.Of(buy, users.Buy));
        }

        bid = Vec.Select(bid > 0, bid, mid) * _kept;
        ask = Vec.Select(ask < double.PositiveInfinity, ask, mid) / _kept;
        MarketMakers.Flee(i, _exchange.Settle(i, sold, bought, (bid, ask), (mid, mid)));
    }

    /// <summary>Crosses a buy and a sell and matches the rest; both are gross of the venue's fee. What crosses does so
    /// at the mid, in a batch at the price of the rest: what that leaves of the smaller side goes back.</summary>
    private (Fill Sold, Fill Bought) Process(int i, Vec sell, Vec buy, Vec mid, Mask fails)
    {
        Vec sellNet = sell * _kept, buyNet = buy * _kept;
        var crossed = Vec.Min(sellNet * mid, buyNet);
        var restSell = Vec.Where(sellNet * mid > crossed, sellNet - crossed / mid);
        var restBuy = Vec.Where(buyNet > crossed, buyNet - crossed);
        var (sellLeft, quoteOut) = Match(i, restSell, true, fails, out var lastBid);
        var (buyLeft, baseOut) = Match(i, restBuy, false, fails, out var lastAsk);

        Vec crossedBase = crossed / mid, crossedQuote = crossed;
        if (_p.Matching == Matching.Batch)
        {
            var price = Vec.Select(quoteOut > 0, lastBid, Vec.Select(baseOut > 0, 1 / lastAsk, mid));
            crossedBase = crossed / Vec.Max(mid, price);
            crossedQuote = crossedBase * price;
            sellLeft += crossed / mid - crossedBase;
            buyLeft += crossed - crossedQuote;
        }

        Vec sold = Taken(sell, sellNet, sellLeft), spent = Taken(buy, buyNet, buyLeft);
        Vec walkedSell = Vec.Where(quoteOut > 0, sold * mid - crossed / _kept);
        Vec walkedBuy = Vec.Where(baseOut > 0, spent - crossed / _kept);
        SpreadsPaid.Add(i, walkedSell, walkedSell - quoteOut);
        SpreadsPaid.Add(i, walkedBuy, walkedBuy - baseOut * mid);
        Flows.Fees += (1 - _kept) * (sold * mid + spent);
        Flows.Volume += sold * mid + spent;
        _exchange.NetFlow[i] += spent - sold * mid;
        return (new Fill(sold, crossedQuote + quoteOut), new Fill(spent, crossedBase + baseOut));
    }

    /// <summary>What of an order was filled: all or nothing to the last bit, where rounding is all that is
    /// left.</summary>
    private static Vec Taken(Vec order, Vec net, Vec left)
    {
        var share = 1 - left / net;
        return Vec.Where(share > Rounding, Vec.Select(share > 1 - Rounding, order, order * share));
    }

    /// <summary>Walks an order down book and pool; returns what is left of it and what it got, and what the last of it
    /// got for one.</summary>
    private Fill Match(int i, Vec amount, bool isSell, Mask fails, out Vec marginal)
    {
        marginal = 0;
        if ((amount > 0).None)
        {
            return new Fill(amount, Vec.Zero);
        }

        var walk = Pool.Walk(amount, isSell);
        if (isSell)
        {
            Bids.Walk(ref walk, Pool, i);
        }
        else
        {
            Asks.Walk(ref walk, Pool, i);
        }

        if (Pool.IsThere)
        {
            walk.Rest();
            Pool.Fill(isSell, walk.ReserveIn);
        }

        marginal = walk.Marginal;
        return Account(i, walk, isSell, fails);
    }

    /// <summary>Books a walk; returns what is left of the order and what the taker gets.</summary>
    private Fill Account(int i, in HybridWalk walk, bool isSell, Mask fails)
    {
        Vec curvePaid = walk.CurveOut, bookPaid = walk.BookOut;
        if (_p.Matching == Matching.Batch)
        {
            // What a batch keeps back from the curve's side stays in the pool.
            curvePaid = Vec.Min(walk.CurveIn * walk.Marginal, curvePaid);
            bookPaid = Vec.Min(walk.BookIn * walk.Marginal, bookPaid);
        }

        curvePaid = Pool.Swap(isSell, walk.CurveNet, curvePaid);
        TradeThroughs[i] += walk.TradedThrough.AsOne();
        Vec fee = walk.CurveIn - walk.CurveNet, settled = Vec.Select(fails, 0, walk.BookIn);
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
        return new Fill(walk.Left + (walk.BookIn - settled), curvePaid + bookPaid);
    }
}
