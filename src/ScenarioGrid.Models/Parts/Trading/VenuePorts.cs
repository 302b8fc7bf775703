using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>
/// The ports that every venue offers to routers, lenders, oracles and attackers: order inboxes, execution results and
/// depth.
/// </summary>
/// <remarks>
/// <para>
/// A venue publishes its liquidity as a depth ladder, which lists the order size that is needed for each of a fixed set
/// of price moves (see <see cref="LiquidityLadder"/>). Depths are net of the fee and are measured from the spot price
/// before the tick's orders. Liquidity is assumed to be constant between two points of the ladder. All senders get
/// the same fill ratio and the same average price (see <see cref="OrderFill"/>).
/// </para>
/// <para>
/// Traders who refill a venue redeem the tokens that they buy, which a robbed bridge no longer allows. A token
/// therefore lacks buyers until its market price has fallen to the value of its true backing. This affects all sellers.
/// </para>
/// <code>
/// lacks buyers  = bridge has a shortfall, and market price > 1.02 * value of the true backing
/// recovery time = max(usual refill time or half-life, 1 day)       while the token lacks buyers
/// </code>
/// <para>The margin of 2 % and the day are assumed.</para>
/// </remarks>
/// <param name="isLadder">
/// True if the depth ladder describes the venue's liquidity. False for a constant-product pool, which is described by
/// its reserves.
/// </param>
/// <param name="arbitrageLag">Ticks until arbitrageurs respond to an order, or -1 if there is no arbitrage.</param>
[Slot(
    "chain",
    "Chain on which the venue settles. Trading stops while it is halted, and its block time paces the refill. At a "
    + "pool, its gas price and any queue also hold back arbitrage. Its reorganisations and a theft from a rollup do "
    + "not reach the venue.")]
[Slot(
    "market",
    "Market of the token that is traded, which gives its price outside the venue. Its moves and depegs pass "
    + "through arbitrage or quotes, and a regime can thin the liquidity. Trades move the market only if it has a "
    + "price impact, as a long-tail token does.")]
public sealed class VenuePorts(bool isLadder, int arbitrageLag = 1) : Part
{
    /// <summary>Shortest time of recovery while the token lacks buyers (assumed).</summary>
    internal const double RecoveryWithoutBuyers = 86_400;

    /// <summary>Multiple of the value of its true backing up to which a token has buyers (assumed).</summary>
    private const double MaxPriceWithBuyers = 1.02;

    /// <summary>Backing above which a bridge has no shortfall.</summary>
    private const double SoundBacking = 0.999;

    private const double MinMultiple = 1e-6;
    private const double MaxMultiple = 1e6;
    private const double SecondsPerHour = 3600;

    private readonly bool _isLadder = isLadder;

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Share of par that a bridge's true shortfall leaves to the token, or 1 if no bridge backs it.</summary>
    public Lane<Fraction> TokenBacking { get; } = Lane.Input<Fraction>("market.dilutedBacking?", fallback: 1);

    /// <summary>Value of the token's true backing, or 0 if it is not pegged.</summary>
    public Lane<UsdPerToken> TokenFairPrice { get; } = Lane.Input<UsdPerToken>("market.fairPrice?", fallback: 0);

    /// <summary>Realised volatility of the market.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility");

    /// <summary>Liquidity multiplier of the current market regime.</summary>
    public Lane<Number> MarketLiquidity { get; } = Lane.Input<Number>("market.liquidityScale", fallback: 1);

    /// <summary>True while the settlement chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>
    /// Switch that halts trading. During a halt, no order is filled or settled and no liquidity enters or
    /// leaves a pool. The market makers of an order book still update their quotes.
    /// </summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Base to sell in this tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Inbox<Token>();

    /// <summary>Quote to spend on base in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Inbox<Usd>();

    /// <summary>Distribution of the orders over the blocks of the tick.</summary>
    public OrderTiming OrderTiming { get; } = new();

    /// <summary>Speed at which consumed depth is restored.</summary>
    public RefillPorts RefillPorts { get; } = new();

    /// <summary>Division of the depth among the senders.</summary>
    public ClaimPorts ClaimPorts { get; } = new();

    /// <summary>Time between the blocks of the settlement chain, or 0 without a chain.</summary>
    public Lane<Second> ChainBlockInterval { get; } = Lane.Input<Second>("chain.blockInterval", fallback: 0);

    /// <summary>Multiplier that shocks apply to the venue's liquidity, clamped to [1e-6, 1e6].</summary>
    [MarketCondition]
    public Lane<Number> LiquidityMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Base held in the pool and behind the asks of the order book.</summary>
    [Balance("base")] [Bounds(0)] public Lane<Token> ReserveBase { get; } = Lane.Output<Token>();

    /// <summary>Quote held in the pool and behind the bids of the order book.</summary>
    [Balance("usd")] [Bounds(0)] public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Price before fees. For a pool, this is the marginal price. For an order book, it is the mid price, or the market
    /// makers' reference price if one side is empty. Senders see it before the tick's orders, and measures after them.
    /// A venue that is being manipulated closes at the price of the manipulator's last trade.
    /// </summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Average price of this tick's sell orders, or the best bid after the fee if there were none.</summary>
    public Lane<UsdPerToken> AverageSellPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>
    /// Average price of this tick's buy orders, or the best ask including the fee if there were none.
    /// </summary>
    public Lane<UsdPerToken> AverageBuyPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>
    /// Fill ratio of this tick's sell orders, which is the same for every sender. It is 0 if there were no sell orders.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> SellFill { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// Fill ratio of this tick's buy orders, which is the same for every sender. It is 0 if there were no buy orders.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> BuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>Base sold by orders in this tick.</summary>
    [Bounds(0)] public Lane<Token> SoldBase { get; } = Lane.Output<Token>();

    /// <summary>Quote paid out to sell orders in this tick.</summary>
    [Bounds(0)] public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>();

    /// <summary>Quote spent by orders in this tick.</summary>
    [Bounds(0)] public Lane<Usd> SpentQuote { get; } = Lane.Output<Usd>();

    /// <summary>Base paid out to buy orders in this tick.</summary>
    [Bounds(0)] public Lane<Token> BoughtBase { get; } = Lane.Output<Token>();

    /// <summary>
    /// True while the venue accepts orders. It is false while trading is halted, the chain is down or a pool's circuit
    /// breaker has tripped. For an order book without a pool, it is also false while the sequencer is down.
    /// </summary>
    [DisplayName("share of time open")]
    public FlagLane IsUp { get; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Ticks until a sender in an earlier stage can read the result of its order.</summary>
    public Lane<Count> Latency { get; } = Lane.Output<Count>(1);

    /// <summary>
    /// Ticks until arbitrageurs respond to an order. It is 0 if they respond before the price is published, and -1 if
    /// there is no arbitrage.
    /// </summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Output<Count>(arbitrageLag);

    /// <summary>
    /// True if sellDepths and buyDepths describe the liquidity, and false if the reserves of a constant-product pool
    /// do.
    /// </summary>
    public FlagLane HasLadder { get; } = FlagLane.Output(isLadder);

    /// <summary>
    /// Base that can be sold, net of the fee, before the best price falls 10, 50, 100, 200 and 1000 bps below the spot
    /// price, and to 1/1.25, 1/2 and 1/10 of it. It is 0 for a constant-product pool.
    /// </summary>
    [Bounds(0)] public Lane<Token> SellDepths { get; } = Lane.Output<Token>(rows: LiquidityLadder.ExtendedBins);

    /// <summary>
    /// Quote that can be spent, net of the fee, before the best price rises 10, 50, 100, 200 and 1000 bps above the
    /// spot price, and to 1.25, 2 and 10 times it. It is 0 for a constant-product pool.
    /// </summary>
    [Bounds(0)] public Lane<Usd> BuyDepths { get; } = Lane.Output<Usd>(rows: LiquidityLadder.ExtendedBins);

    /// <summary>Base inflow, excluding amounts that pass directly from one trader to another.</summary>
    [Inflow("base")] public Lane<Token> BaseIn { get; } = Lane.Output<Token>();

    /// <summary>Base outflow, excluding amounts that pass directly from one trader to another.</summary>
    [Outflow("base")] public Lane<Token> BaseOut { get; } = Lane.Output<Token>();

    /// <summary>Quote inflow, excluding amounts that pass directly from one trader to another.</summary>
    [Inflow("usd")] public Lane<Usd> QuoteIn { get; } = Lane.Output<Usd>();

    /// <summary>Quote outflow, excluding amounts that pass directly from one trader to another.</summary>
    [Outflow("usd")] public Lane<Usd> QuoteOut { get; } = Lane.Output<Usd>();

    /// <summary>Net purchases by orders and noise traders, sent to markets that model price impact.</summary>
    public Lane<Usd> NetFlow { get; } = Lane.Push<Usd>("market.netFlow");

    /// <summary>Net purchases by orders alone, from which the market computes their lasting impact.</summary>
    public Lane<Usd> OrderFlow { get; } = Lane.Push<Usd>("market.orderFlow");

    /// <summary>Sales that lower the price by 1 % at the start. It sizes the impact on a long-tail token.</summary>
    public Lane<Usd> InitialDepth { get; } = Lane.Push<Usd>("market.initialDepth");

    /// <summary>
    /// Volume traded by orders, by noise traders and, at a pool, by arbitrageurs. A buy and a sell that are matched
    /// with each other both count.
    /// </summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> Volume { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Trading fees collected by the order book or the pool, including fees paid by arbitrageurs.</summary>
    [Bounds(0)] public Lane<Usd> Fees { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Largest shortfall of one tick's sales or purchases relative to the spot price before them, including the fee.
    /// It excludes the impact of earlier ticks, so a sale that spans several ticks can cost its sender more.
    /// </summary>
    [Bounds(0, 1)] [DefinedWhen(nameof(SoldBase))] [DefinedWhen(nameof(SpentQuote))]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Fraction> Slippage { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Sales that lower the price by 2 % at the start.</summary>
    [DisplayName("initial depth at 2 %")]
    [Bounds(0)] public Lane<Usd> InitialDepthAt2Percent { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Cumulative net sales or purchases by orders, at their peak, as a multiple of the initial depth at 2 %. Noise
    /// trades and arbitrage do not count.
    /// </summary>
    [DisplayName("net orders as a multiple of depth")]
    [Bounds(0)] public Lane<Number> FlowToDepth { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>
    /// Net sales or purchases by orders in the worst hour, as a multiple of the initial depth at 2 %. The hour is an
    /// exponential window. Aave's record for liquidations of WBTC is about 5.
    /// </summary>
    [DisplayName("net orders in the worst hour as a multiple of depth")]
    [Bounds(0)] public Lane<Number> HourlyFlowToDepth { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Net purchases by orders since the start.</summary>
    public Lane<Usd> TotalOrderFlow { get; } = Lane.State<Usd>();

    /// <summary>Net purchases by orders in an exponential window of one hour.</summary>
    public Lane<Usd> HourlyOrderFlow { get; } = Lane.State<Usd>();

    /// <summary>Flows while the venue quoted, with one row for each field of <see cref="Flows"/>.</summary>
    public Lane<Number> OpeningFlows { get; } = Lane.State<Number>(rows: 6);

    /// <summary>
    /// Keeps the flows of the quote until the step, because others still read the previous tick's published flows.
    /// </summary>
    public void SaveOpeningFlows(int i, in Flows flows)
    {
        OpeningFlows[0, i] = flows.BaseIn;
        OpeningFlows[1, i] = flows.BaseOut;
        OpeningFlows[2, i] = flows.QuoteIn;
        OpeningFlows[3, i] = flows.QuoteOut;
        OpeningFlows[4, i] = flows.Volume;
        OpeningFlows[5, i] = flows.Fees;
    }

    /// <summary>Reads the flows of this tick's quote, to which the step adds its own.</summary>
    public void LoadOpeningFlows(int i, out Flows flows)
    {
        flows.BaseIn = OpeningFlows[0, i];
        flows.BaseOut = OpeningFlows[1, i];
        flows.QuoteIn = OpeningFlows[2, i];
        flows.QuoteOut = OpeningFlows[3, i];
        flows.Volume = OpeningFlows[4, i];
        flows.Fees = OpeningFlows[5, i];
    }

    /// <summary>Returns the paths on which the chain is up and trading is not halted.</summary>
    public Mask IsOpen(int i) => ChainIsUp[i] & !Halted.IsOn(i);

    /// <summary>Returns the chain's time between blocks, or the given time if there is no chain.</summary>
    public Vec GetBlockInterval(int i, double withoutChain = RefillPorts.DefaultBlockInterval) =>
        Vec.Select(ChainBlockInterval[i] > 0, ChainBlockInterval[i], withoutChain);

    /// <summary>Returns the schedule of one side's orders on the paths where the venue trades.</summary>
    public OrderSchedule GetSchedule(int i, bool isSell, Mask canTrade, in Recovery recovery) =>
        OrderTiming.GetSchedule(i, isSell, Vec.Where(canTrade, isSell ? Sell[i] : Buy[i]), recovery);

    /// <summary>Returns the paths on which the token trades above the backing that a robbed bridge has left.</summary>
    public Mask LacksBuyers(int i) =>
        (TokenBacking[i] < SoundBacking) & (MarketPrice[i] > MaxPriceWithBuyers * TokenFairPrice[i]);

    /// <summary>Returns a refill time or a half-life, which is at least a day while the token lacks buyers.</summary>
    public Vec GetRecoveryTime(int i, Vec usual) =>
        Vec.Select(LacksBuyers(i), Vec.Max(usual, RecoveryWithoutBuyers), usual);

    /// <summary>Publishes the refill time of a venue whose depth recovers with a half-life.</summary>
    public void PublishHalfLife(int i, Vec halfLife)
    {
        RefillPorts.BlockInterval[i] = GetBlockInterval(i);
        RefillPorts.RefillTime[i] = Recovery.RefillTimeFor(halfLife, RefillPorts.BlockInterval[i]);
    }

    /// <summary>Sends the depth that the venue has published at the start to the market.</summary>
    public void PublishInitialDepth(int i)
    {
        InitialDepth[i] = GetDepth(LiquidityLadder.OnePercentIndex, 0.01, i);
        Condition.ServiceDepth[i] = InitialDepth[i];
        InitialDepthAt2Percent[i] = GetDepth(LiquidityLadder.TwoPercentIndex, 0.02, i);
    }

    private Vec GetDepth(int point, double move, int i) =>
        _isLadder ? SellDepths[point, i] * Spot[i] : ReserveQuote[i] * ConstantProduct.SellDepth(1, move);

    /// <summary>Publishes the tick's inflows, outflows, volume and fees.</summary>
    public void Publish(int i, in Flows flows)
    {
        Condition.IsOperating[i] = IsUp[i];
        Condition.ServiceDepth[i] = GetDepth(LiquidityLadder.OnePercentIndex, 0.01, i);
        BaseIn[i] = flows.BaseIn;
        BaseOut[i] = flows.BaseOut;
        QuoteIn[i] = flows.QuoteIn;
        QuoteOut[i] = flows.QuoteOut;
        Volume[i] = flows.Volume;
        Fees[i] = flows.Fees;
    }

    /// <summary>Compares the net orders with the initial depth. Call it once per tick, after they settle.</summary>
    public void MeasureOrderFlow(in Tick tick, int i)
    {
        var hours = tick.Seconds * (1 / SecondsPerHour);
        var flow = SpentQuote[i] - Proceeds[i];
        TotalOrderFlow[i] += flow;
        HourlyOrderFlow[i] = hours < 1 ? (1 - hours) * HourlyOrderFlow[i] + flow : flow / hours;
        if (FlowToDepth.IsRead || HourlyFlowToDepth.IsRead)
        {
            var perDepth = 1 / Vec.Max(InitialDepthAt2Percent[i], 1);
            FlowToDepth[i] = Vec.Abs(TotalOrderFlow[i]) * perDepth;
            HourlyFlowToDepth[i] = Vec.Abs(HourlyOrderFlow[i]) * perDepth;
        }
    }

    /// <summary>Adds trades that settle separately from the orders to the totals of this tick.</summary>
    public void AddTrades(int i, Fill sold, Fill bought)
    {
        OrderFlow[i] += bought.In - sold.Out;
        SoldBase[i] += sold.In;
        Proceeds[i] += sold.Out;
        SpentQuote[i] += bought.In;
        BoughtBase[i] += bought.Out;
    }

    /// <summary>Returns the combined liquidity multiplier of shocks and the market regime.</summary>
    public Vec TargetLiquidityMultiple(int i) =>
        Vec.Clamp(LiquidityMultiple[i] * MarketLiquidity[i], MinMultiple, MaxMultiple);

    /// <summary>
    /// Publishes the execution results of this tick's orders. <paramref name="best"/> holds the prices for the next
    /// seller and buyer. <paramref name="before"/> holds the spot prices before the sales and before the purchases.
    /// </summary>
    public void Settle(
        int i, in Fill sold, in Fill bought, in (Vec Bid, Vec Ask) best, in (Vec Sale, Vec Purchase) before)
    {
        if ((sold.In + sold.Out + bought.In + bought.Out > 0).None)
        {
            SettleWithoutOrders(i, best.Bid, best.Ask);
            return;
        }

        OrderFlow[i] = bought.In - sold.Out;
        SoldBase[i] = sold.In;
        Proceeds[i] = sold.Out;
        SpentQuote[i] = bought.In;
        BoughtBase[i] = bought.Out;
        SellFill[i] = OrderFill.Share(sold.In, Sell[i]);
        BuyFill[i] = OrderFill.Share(bought.In, Buy[i]);
        AverageSellPrice[i] = Vec.Select(sold.In > 0, sold.Out / sold.In, best.Bid);
        AverageBuyPrice[i] = Vec.Select(bought.Out > 0, bought.In / bought.Out, best.Ask);
        var sellSlippage = OrderFill.Shortfall(sold.In * before.Sale, sold.Out);
        Slippage[i] = Vec.Max(sellSlippage, OrderFill.Shortfall(bought.In, bought.Out * before.Purchase));
    }

    /// <summary>Publishes that no order was executed, and the prices for the next seller and buyer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void SettleWithoutOrders(int i, Vec bid, Vec ask)
    {
        OrderFlow[i] = 0;
        SoldBase[i] = 0;
        Proceeds[i] = 0;
        SpentQuote[i] = 0;
        BoughtBase[i] = 0;
        SellFill[i] = 0;
        BuyFill[i] = 0;
        Slippage[i] = 0;
        AverageSellPrice[i] = bid;
        AverageBuyPrice[i] = ask;
    }
}

/// <summary>The total input and output of a tick's sell orders or buy orders.</summary>
public readonly record struct Fill(Vec In, Vec Out)
{
    public static Fill operator +(Fill a, Fill b) => new(a.In + b.In, a.Out + b.Out);

    /// <summary>Returns the fill with an input that equals the order if it differs only by rounding error.</summary>
    public Fill RoundTo(Vec order) => this with { In = OrderSchedule.RoundFill(In, order) };

    /// <summary>Returns one sender's pro-rata share of the fill.</summary>
    public Fill ProRataShare(Vec own, Vec others)
    {
        var share = Vec.Where(own > 0, own / (own + others));
        return new Fill(In * share, Out * share);
    }
}
