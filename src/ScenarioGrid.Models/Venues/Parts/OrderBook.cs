using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>
/// A limit order book in which orders and noise traders trade with market makers and, optionally, with a pool.
/// </summary>
/// <remarks>
/// <para>
/// Each tick has four steps, and senders see the book after the second. Arbitrageurs snipe a stale quote by taking it
/// before its maker can update it.
/// </para>
/// <code>
/// open      market makers update depth and quotes (see MarketMakers); stale quotes are sniped, and consumed depth is
///           replenished (see BookSide)
/// uncross   the book trades against the pool until best bid &lt;= pool's ask and best ask >= pool's bid
/// trade     buy and sell orders are netted at the mid price, and the remainder executes against the book and the pool
///           (see HybridExecution); noise traders then trade in the same way
/// publish   the remaining depth is published, and the matches are sent to the chain (see BookSettlement)
/// </code>
/// <para>
/// A batch auction fills all orders of a tick, including those of noise traders, at the marginal price.
/// Stale quotes are not sniped in a batch auction, because the snipers outbid each other.
/// </para>
/// <para>
/// In a tick of many blocks, the first block's orders execute as above and the later blocks' orders against the depth
/// that recovers between them (see <see cref="LaterBookTrades"/>). The sniping and the noise trades of one sample block
/// count once for each block. The noise traders' volume, fees and net purchases are those of the whole tick.
/// </para>
/// <para>
/// A match that fails to settle still consumes the quote. The pool is on the chain, so its fills settle immediately.
/// </para>
/// <para>
/// While a token trades above its backing after a theft from its bridge, consumed depth returns with a half-life of at
/// least a day (see <see cref="VenuePorts"/>). Beside a pool, all orders of a tick then trade as if in one block.
/// </para>
/// <para>Sources: Vertex (off-chain book beside an on-chain pool); Budish, Cramton and Shim (2015) for sniping and
/// batches; dYdX v4 for off-chain matching.</para>
/// </remarks>
public sealed class OrderBook : Part
{
    private const int SettlementDraw = 1;
    private const int SampleBlockDraw = 2;
    private const double MaxCapitalPerDepth = 1e6;
    private const double MinRefillSpeed = 1e-12;
    private const double RoundingTolerance = 1e-13;

    /// <summary>Depth at 100 bps of a constant-product pool, divided by its quote reserve: sqrt(1.01) - 1.</summary>
    private const double CalmDepthPerReserve = 0.0049875621120890;

    private readonly BookParameters _p;
    private readonly VenuePorts _ports;
    private readonly double _capitalPerSide;
    private readonly double _bookDepth;
    private readonly double _poolDepth;
    private readonly double _calmDepth;
    private readonly double _shareAfterFee;
    private double _seconds;
    private Vec _fair;
    private Vec _manipulatedPrice;
    private Vec _repeats = 1;
    private Vec _noiseBlocks = 1;
    private Mask _chainUp;
    private Mask _bookUp;

    /// <summary>
    /// Creates a book whose market makers hold the share <paramref name="capital"/> of the liquidity.
    /// <paramref name="poolDepth"/> is the depth of the accompanying pool at 100 bps.
    /// </summary>
    public OrderBook(BookParameters p, VenuePorts ports, double capital, double poolDepth = 0)
    {
        _p = p;
        _ports = ports;
        _poolDepth = poolDepth;
        _shareAfterFee = 1 - p.TakerFee;
        Asks = new BookSide<Ask>(p);
        Bids = new BookSide<Bid>(p);
        NoiseTraders = new NoiseTraders(p.Users);
        MarketMakers = new MarketMakers(p);
        BookSettlement = new BookSettlement(p);
        BookQuotes = new BookQuotes(p);
        _capitalPerSide = 0.5 * capital * p.Liquidity;
        _bookDepth = _capitalPerSide * Bids.DepthShareWithin(0.01);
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

    /// <summary>On-chain settlement of the matches.</summary>
    public BookSettlement BookSettlement { get; }

    /// <summary>Ports for a manipulator of the price.</summary>
    public BookQuotes BookQuotes { get; }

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
    /// Capital of the pool and the market makers, even while they withdraw their quotes, divided by the mean depth of
    /// both sides together at 100 bps. It is capped at one million.
    /// </summary>
    [Bounds(0, 1.000001e6)] [MeanOver(nameof(TwoSidedDepth), IsLevel = true)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Number> CapitalPerDepth { get; } = Lane.Output<Number>(0, Aggregation.Mean);

    /// <summary>Time during which the venue has no bid or no ask.</summary>
    [Bounds(0)] public Lane<Second> TimeWithoutQuotes { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>
    /// Number of orders that the book or the pool filled at a worse price than the other was still offering. It must be
    /// 0.
    /// </summary>
    [Bounds(0, 0)] public Lane<Count> TradeThroughs { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>
    /// Loss of the market makers to arbitrageurs who take their stale quotes, at every jump and once in each block or
    /// shorter tick.
    /// </summary>
    [BorneBy("market makers")]
    [DisplayName("loss of market makers")]
    [Bounds(0)] public Lane<Usd> MakerLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Gain of the market makers on their trades with takers, valued at the market price. It can be negative after a
    /// price move.
    /// </summary>
    public Lane<Usd> MakerRevenue { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Time over which the next quote replenishes the book, or 0 before the first tick.</summary>
    public Lane<Second> TimeSinceRefill { get; } = Lane.State<Second>();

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

    /// <summary>Returns the limits on the length of a tick.</summary>
    public IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (_p.Matching == Matching.Batch)
        {
            yield return new TickLimit(blockSeconds, "it holds one batch auction per tick");
        }

        const string Reason = "its market makers withdraw and their quotes are sniped block by block when prices fall";
        yield return new TickLimit(blockSeconds, Reason) { AppliesOnlyUnderStress = true };
    }

    /// <summary>Fills the book with quotes around the market price.</summary>
    public void Start(int i)
    {
        _fair = _ports.MarketPrice[i];
        _chainUp = _fair > 0;
        _bookUp = _chainUp;
        Clear(i);
        MarketMakers.Start(i, _fair, _ports.MarketVolatility[i]);
        Asks.Start(i, _capitalPerSide, _fair);
        Bids.Start(i, _capitalPerSide, _fair);
        SetTopPrices(_fair, _p.HalfSpread);
        _ports.PublishHalfLife(i, _p.RefillHalfLife.Value);
        PublishQuotes(i);
    }

    public void Begin(in Tick tick)
    {
        _seconds = tick.Seconds;
        NoiseTraders.Begin(tick, _calmDepth / CalmDepthPerReserve, 0.5 * _p.Turnover * _p.Liquidity * tick.Years);
        MarketMakers.Begin(tick);
    }

    /// <summary>Updates the target depth, replenishes the book, snipes stale quotes and places new quotes.</summary>
    public void Open(in Tick tick, int i)
    {
        ReadInputs(i);
        var sequencerIsUp = SequencerIsUp[i];
        Clear(i);
        var sigma = _ports.MarketVolatility[i];
        var relativeVolatility = NoiseTraders.CalmVolatility.GetRelative(i, sigma);
        var multiple = MarketMakers.UpdateDepth(i, _fair, relativeVolatility, _ports.TargetLiquidityMultiple(i));
        var stalePrice = MarketMakers.StalePrice(tick, i, _fair);
        var jumpLoss = GetJumpLoss(i);
        Asks.TargetSize = _capitalPerSide * multiple / _fair;
        Bids.TargetSize = Asks.TargetSize;

        // When market makers withdraw, they both show less depth and replenish it more slowly.
        var halfLife = GetHalfLife(i);
        var elapsed = Vec.Select(TimeSinceRefill[i] > 0, TimeSinceRefill[i], _seconds);
        var replenishment = Asks.ReplenishmentFactor(-LaneMath.Log(2) * elapsed / halfLife);
        _ports.PublishHalfLife(i, halfLife);
        TimeSinceRefill[i] = _seconds;
        var askBaseChange = Asks.Refill(i, sequencerIsUp, replenishment);
        Bids.KeepConsumedShare(i, _ports.LacksBuyers(i));
        var bids = Bids.Refill(i, sequencerIsUp, replenishment);
        var halfSpread = MarketMakers.QuotedHalfSpread[i];
        Vec sniped = 0;
        if (_p.Matching != Matching.Batch)
        {
            var asks = Asks.Snipe(i, _bookUp, stalePrice * (1 + halfSpread), _fair, _shareAfterFee);
            (sniped, var loss) = Bids.Snipe(i, _bookUp, stalePrice * (1 - halfSpread), _fair, _shareAfterFee);
            Flows.BaseOut = asks.Taken;
            var blocks = Vec.Max(_seconds / _ports.RefillPorts.BlockInterval[i], 1);
            MakerLoss[i] = Vec.Select(jumpLoss > 0, jumpLoss, (asks.Loss + loss) * blocks);
        }

        MarketMakers.UpdateQuotes(i, _fair, sigma);
        SetTopPrices(MarketMakers.Anchor[i], MarketMakers.QuotedHalfSpread[i]);

        // Sniped bids leave the book at their stale price. All other bids are revalued at their new price.
        Flows.AddBase(askBaseChange);
        var paid = sniped * stalePrice * (1 - halfSpread);
        Flows.AddQuote((bids - sniped) * Bids.TopPrice + paid - BidValue[i]);
        Flows.QuoteOut += paid;
    }

    /// <summary>Publishes the prices and depth before the tick's orders, and keeps the flows so far.</summary>
    public void Quote(int i)
    {
        PublishDepth(i);
        PublishRefill(i);
        PublishQuotes(i);
        _ports.SaveOpeningFlows(i, Flows);
    }

    /// <summary>Restores the working state that <see cref="Quote"/> left for the given vector of paths.</summary>
    public void Resume(int i)
    {
        ReadInputs(i);
        _ports.LoadOpeningFlows(i, out Flows);
        Matched = 0;
        _ports.NetFlow[i] = 0;
        Asks.TargetSize = _capitalPerSide * MarketMakers.DepthMultiple[i] / _fair;
        Bids.TargetSize = Asks.TargetSize;
        SetTopPrices(MarketMakers.Anchor[i], MarketMakers.QuotedHalfSpread[i]);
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
        var draws = tick.Words(SettlementDraw, i);
        var failureProbability = BookSettlement.FailureProbability(_ports.MarketVolatility[i]);
        var isBatch = _p.Matching == Matching.Batch;
        var recovery = isBatch ? new Recovery(0, 1) : _ports.RefillPorts.GetRecovery(tick, i);
        _noiseBlocks = 1 + recovery.LaterBlocks;
        if (Pool.Exists)
        {
            // Later blocks would trade with a pool that arbitrageurs have restored.
            recovery = recovery with { LaterBlocks = Vec.Where(!_ports.LacksBuyers(i), recovery.LaterBlocks) };
        }

        var settlement = new SettlementOutcome(failureProbability, draws.Uniform0);
        Execute(i, isBatch ? DrawNoiseOrders(tick, i) : default, recovery, settlement);
        Pool.RefreshAfterTrade(IsUp);
        if (isBatch)
        {
            return;
        }

        ExecuteNoiseTrades(tick, i, draws.Uniform1 < failureProbability);
    }

    /// <summary>Publishes the prices, reserves and depth at the end of the tick.</summary>
    public void Publish(in Tick tick, int i)
    {
        var (bid, ask) = PublishDepth(i);
        var spot = _ports.Spot[i];
        Fee[i] = _p.TakerFee;
        TimeWithoutQuotes[i] = Vec.Select((bid > 0) & (ask < double.PositiveInfinity), 0, tick.Seconds);
        Depth100[i] = _ports.SellDepths[LiquidityLadder.OnePercentIndex, i] * spot;
        Depth[i] = Depth100[i];
        var makersCapital = 2 * _capitalPerSide * Vec.Max(MarketMakers.DepthMultiple[i], 1);
        var capital = makersCapital + Pool.Base * spot + Pool.Quote;
        var twoSidedDepth = Depth[i] + _ports.BuyDepths[LiquidityLadder.OnePercentIndex, i];
        TwoSidedDepth[i] = Vec.Max(twoSidedDepth, capital / MaxCapitalPerDepth);
        CapitalPerDepth[i] = Vec.Where(capital > 0, capital / TwoSidedDepth[i]);
        _ports.Publish(i, Flows);
        _ports.MeasureOrderFlow(tick, i);
    }

    /// <summary>Sends the tick's matches to the chain and publishes the results.</summary>
    public void Close(in Tick tick, int i)
    {
        BookSettlement.Settle(tick, i, _chainUp, Matched, _noiseBlocks, _ports.RefillPorts.BlockInterval[i]);
        Publish(tick, i);
        _ports.Spot[i] = Vec.Select(_manipulatedPrice > 0, _manipulatedPrice, _ports.Spot[i]);
    }

    /// <summary>Returns the market makers' loss on the quotes that a jump in this tick passes through.</summary>
    private Vec GetJumpLoss(int i)
    {
        var (hasJump, stalePrice) = MarketMakers.FindJump(_fair);
        if (hasJump.None)
        {
            return 0;
        }

        var halfSpread = MarketMakers.QuotedHalfSpread[i];
        var askLoss = Asks.GetStaleLoss(i, stalePrice * (1 + halfSpread), _fair, _shareAfterFee);
        var bidLoss = Bids.GetStaleLoss(i, stalePrice * (1 - halfSpread), _fair, _shareAfterFee);
        return Vec.Where(hasJump & _bookUp, askLoss + bidLoss);
    }

    private void ReadInputs(int i)
    {
        _fair = _ports.MarketPrice[i];
        _chainUp = _ports.IsOpen(i);
        _bookUp = _chainUp & SequencerIsUp[i];
    }

    /// <summary>Publishes the spot price, reserves and depth ladders. Returns the best bid and ask.</summary>
    private (Vec Bid, Vec Ask) PublishDepth(int i)
    {
        var (bid, ask) = BestPrices(i);
        var spot = MidPrice(bid, ask);
        _ports.Spot[i] = spot;
        _ports.IsUp[i] = IsUp;
        BidValue[i] = Bids.Publish(i, _bookUp, spot, Pool, _ports.SellDepths);
        _ports.ReserveQuote[i] = BidValue[i] + Pool.Quote;
        _ports.ReserveBase[i] = Asks.Publish(i, _bookUp, spot, Pool, _ports.BuyDepths) + Pool.Base;
        return (bid, ask);
    }

    /// <summary>Publishes the quotes, unless a pool that is arbitraged within the tick holds the price.</summary>
    private void PublishQuotes(int i)
    {
        if (_poolDepth <= 0)
        {
            BookQuotes.Publish(i, Bids, Asks);
        }
    }

    /// <summary>Returns the price that a manipulator sets after its order, or 0 without a manipulator.</summary>
    private Vec GetManipulatedPrice(int i)
    {
        var isManipulated = _bookUp & BookQuotes.IsManipulated(i);
        if (isManipulated.None)
        {
            return 0;
        }

        var (bid, ask) = BestPrices(i);
        return Vec.Where(isManipulated, BookQuotes.GetManipulatedPrice(i, _fair, bid, ask));
    }

    private Vec GetHalfLife(int i)
    {
        var speed = Vec.Where(MarketMakers.GatewayIsUp[i], MarketMakers.DepthMultiple[i]);
        return _ports.GetRecoveryTime(i, _p.RefillHalfLife / Vec.Clamp(speed, MinRefillSpeed, 1));
    }

    /// <summary>Returns the depth of the book at 100 bps before any trades.</summary>
    private Vec GetShownDepth(int i) => Vec.Where(_bookUp, _bookDepth * MarketMakers.DepthMultiple[i]);

    /// <summary>Returns the share of the book's consumed depth that is replenished after each block.</summary>
    private Vec GetReplenishedShare(int i)
    {
        var interval = _ports.RefillPorts.BlockInterval[i];
        return Vec.Min(interval / Recovery.RefillTimeFor(GetHalfLife(i), interval), 1);
    }

    /// <summary>Publishes the refill time of the book together with the pool.</summary>
    /// <remarks>The pool recovers in one block, or as slowly as the book while the token lacks buyers.</remarks>
    private void PublishRefill(int i)
    {
        var refill = _ports.RefillPorts;
        var bookShare = refill.BlockInterval[i] / refill.RefillTime[i];
        var share = bookShare;
        if (Pool.Exists)
        {
            var shown = GetShownDepth(i);
            var combinedShare = (bookShare * shown + _poolDepth) / (shown + _poolDepth);
            share = Vec.Select(_ports.LacksBuyers(i), bookShare, combinedShare);
            refill.RefillTime[i] = refill.BlockInterval[i] / share;
        }

        var weight = Vec.Where(_bookUp, bookShare / share);
        refill.SellConsumed[i] = weight * Bids.GetConsumed(i);
        refill.BuyConsumed[i] = weight * Asks.GetConsumed(i) * Asks.TopPrice;
    }

    private void Clear(int i)
    {
        Flows = default;
        Matched = 0;
        TradeThroughs[i] = 0;
        MakerLoss[i] = 0;
        MakerRevenue[i] = 0;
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
        var trades = NoiseTraders.DrawOrders(tick, i, IsUp, _ports.MarketVolatility[i], out var buy, out var sell);
        if ((trades > 0).None)
        {
            return default;
        }

        return CreateNoiseOrders(i, buy, sell);
    }

    private NoiseOrders CreateNoiseOrders(int i, Vec buy, Vec sell)
    {
        // Noise traders scale their orders down when the book is thinner than in calm markets.
        var shown = GetShownDepth(i) + _poolDepth;
        var depth = Vec.Min(shown * (1 / _calmDepth), 1);
        var (bid, ask) = BestPrices(i);
        var mid = MidPrice(bid, ask);
        return new NoiseOrders(depth * sell / mid, depth * buy, mid);
    }

    /// <summary>Executes the noise trades of one block, which stands for all blocks of the tick.</summary>
    private void ExecuteNoiseTrades(in Tick tick, int i, Mask fails)
    {
        var isSampled = _noiseBlocks > 1;
        var (buy, sell) = isSampled.None ? default : NoiseTraders.DrawBlock(
            tick.Words(SampleBlockDraw, i), i, IsUp & isSampled, _ports.MarketVolatility[i], _noiseBlocks);
        var total = DrawNoiseOrders(tick, i);
        var block = total;
        if (isSampled.Any)
        {
            var sample = CreateNoiseOrders(i, buy, sell);
            block = new NoiseOrders(
                Vec.Select(isSampled, sample.Sell, total.Sell), Vec.Select(isSampled, sample.Buy, total.Buy),
                sample.Mid);
        }

        var before = Flows;
        var netFlowBefore = _ports.NetFlow[i];
        if ((block.Sell + block.Buy > 0).Any)
        {
            _repeats = _noiseBlocks;
            NetAndMatch(i, block.Sell, block.Buy, block.Mid, fails);
            Pool.RefreshAfterTrade(IsUp);
            _repeats = 1;
        }

        var sold = total.Sell * total.Mid;
        Flows.Volume = Vec.Select(isSampled, before.Volume + (total.Buy + sold), Flows.Volume);
        Flows.Fees = Vec.Select(isSampled, before.Fees + _p.TakerFee * (total.Buy + sold), Flows.Fees);
        _ports.NetFlow[i] = Vec.Select(isSampled, netFlowBefore + (total.Buy - sold), _ports.NetFlow[i]);
    }

    /// <summary>Executes the orders of other components, together with any noise orders in the same batch.</summary>
    private void Execute(int i, NoiseOrders noise, in Recovery recovery, SettlementOutcome settlement)
    {
        var sales = _ports.GetSchedule(i, isSell: true, IsUp, recovery);
        var purchases = _ports.GetSchedule(i, isSell: false, IsUp, recovery);
        var openingPool = Pool;
        var sell = sales.First;
        var buy = purchases.First;
        var (bid, ask) = BestPrices(i);
        var mid = MidPrice(bid, ask);
        Fill sold = default;
        Fill bought = default;
        if ((sell + buy + noise.Sell + noise.Buy > 0).Any)
        {
            (sold, bought) = NetAndMatch(i, sell + noise.Sell, buy + noise.Buy, mid, settlement.FailsIn(1));
            sold = sold.ProRataShare(sell, noise.Sell);
            bought = bought.ProRataShare(buy, noise.Buy);
        }

        _manipulatedPrice = GetManipulatedPrice(i);
        sales = sales.AfterFirstBlock(sold.In, recovery);
        purchases = purchases.AfterFirstBlock(bought.In, recovery);
        if ((sales.Later + purchases.Later > 0).Any)
        {
            var bookRecovery = recovery with { Share = GetReplenishedShare(i) };
            var poolShare = Pool.Exists ? _poolDepth / (bookRecovery.Share * GetShownDepth(i) + _poolDepth) : 0;
            var later = new LaterBookTrades(this, _ports, i, bookRecovery, _shareAfterFee, settlement)
            {
                OpeningPool = openingPool,
                PoolShare = poolShare,
            };
            var fills = later.Execute(sales, purchases);
            sold = (sold + fills.Sold).RoundTo(_ports.Sell[i]);
            bought = (bought + fills.Bought).RoundTo(_ports.Buy[i]);
        }

        bid = Vec.Select(bid > 0, bid, mid) * _shareAfterFee;
        ask = Vec.Select(ask < double.PositiveInfinity, ask, mid) / _shareAfterFee;
        _ports.Settle(i, sold, bought, (bid, ask), (mid, mid));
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
        var (sellLeft, quoteOut) = Match(i, restSell, isSell: true, fails, out var lastBid);
        var (buyLeft, baseOut) = Match(i, restBuy, isSell: false, fails, out var lastAsk);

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
        Flows.Fees += (1 - _shareAfterFee) * (sold * mid + spent);
        Flows.Volume += sold * mid + spent;
        _ports.NetFlow[i] += spent - sold * mid;
        return (new Fill(sold, crossedQuote + quoteOut), new Fill(spent, crossedBase + baseOut));
    }

    /// <summary>
    /// Returns the filled part of an order. A fill ratio within rounding error of 0 or 1 is treated as exactly 0 or 1.
    /// </summary>
    private static Vec FilledAmount(Vec order, Vec net, Vec unfilled)
    {
        var share = 1 - unfilled / net;
        return Vec.Where(share > RoundingTolerance, Vec.Select(share > 1 - RoundingTolerance, order, order * share));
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

        var execution = Pool.BeginExecution(amount, isSell);
        if (isSell)
        {
            Bids.Execute(ref execution, Pool, i);
        }
        else
        {
            Asks.Execute(ref execution, Pool, i);
        }

        if (Pool.Exists)
        {
            execution.FillRemainderOnCurve();
            Pool.RecordFill(isSell, execution.ReserveIn);
        }

        marginal = execution.MarginalRate;
        return RecordExecution(i, execution, isSell, fails);
    }

    /// <summary>Records the flows of an executed order. Returns the unfilled input and the taker's output.</summary>
    private Fill RecordExecution(int i, in HybridExecution execution, bool isSell, Mask fails)
    {
        var curvePaid = execution.CurveOut;
        var bookPaid = execution.BookOut;
        if (_p.Matching == Matching.Batch)
        {
            // The pool keeps the difference between its curve's output and the output at the clearing price.
            curvePaid = Vec.Min(execution.CurveIn * execution.MarginalRate, curvePaid);
            bookPaid = Vec.Min(execution.BookIn * execution.MarginalRate, bookPaid);
        }

        curvePaid = Pool.Swap(isSell, execution.CurveNet, curvePaid);
        TradeThroughs[i] += execution.TradedThrough.ToIndicator();
        var fee = execution.CurveIn - execution.CurveNet;
        var settled = Vec.Select(fails, 0, execution.BookIn);
        bookPaid = Vec.Select(fails, 0, bookPaid);
        if (isSell)
        {
            Flows.BaseIn += execution.CurveNet;
            Flows.QuoteOut += curvePaid + execution.BookOut;
        }
        else
        {
            Flows.QuoteIn += execution.CurveNet;
            Flows.BaseOut += curvePaid + execution.BookOut;
        }

        Pool.Fees += _repeats * (isSell ? fee * _fair : fee);
        Pool.Volume += _repeats * (isSell ? curvePaid : execution.CurveIn);
        Matched += _repeats * (isSell ? bookPaid : settled);
        MakerRevenue[i] += _repeats * (isSell ? settled * _fair - bookPaid : settled - bookPaid * _fair);
        return new Fill(execution.Remaining + (execution.BookIn - settled), curvePaid + bookPaid);
    }

    /// <summary>The noise traders' orders in one tick, before the fee.</summary>
    /// <param name="Sell">Base to sell.</param>
    /// <param name="Buy">Quote to spend.</param>
    /// <param name="Mid">Mid price when the orders were placed.</param>
    private readonly record struct NoiseOrders(Vec Sell, Vec Buy, Vec Mid);
}
