using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Parameters shared by all pools. Each kind of pool adds the parameters of its curve.</summary>
public abstract record PoolParameters : PartParameters
{
    /// <summary>Initial value of both reserves together, at the market price.</summary>
    [Bounds(1e3, 1e11), Uncertain("thinner pools", AdverseDirection.Lower)]
    public Quantity<Usd> Liquidity { get; init; } = new(1e8);

    /// <summary>
    /// Trading fee. The default is 30 bps (Uniswap v2 and v3), or 4 bps for a stableswap pool (Curve).
    /// </summary>
    [Sourced("Uniswap and Curve")]
    [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.003);

    /// <summary>
    /// Extra fee per unit of volatility over a 12 s block (annual volatility times the square root of 12 s in years).
    /// Use 0 for a fixed fee.
    /// </summary>
    [Bounds(0, 1000)] public Quantity<Number> FeeVolatilitySensitivity { get; init; } = new(0);

    /// <summary>Cap on the volatility-dependent fee. It never reduces the fee below the base fee.</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0, 0.5)] public Quantity<Fraction> MaxFee { get; init; } = new(0.05);

    /// <summary>Whether arbitrageurs move the spot price towards the market price.</summary>
    public bool Arbitrage { get; init; } = true;

    /// <summary>Timing of the arbitrageurs' response to a tick's orders.</summary>
    public ArbitrageTiming ArbitrageTiming { get; init; } = ArbitrageTiming.WithinTick;

    /// <summary>
    /// Time that arbitrageurs take to restore the depth that orders have consumed. After each block they remove the
    /// share block time / refillTime of the remaining price impact. Any time up to one block means full recovery in one
    /// block. The default is fitted to 25 moves of at least 1 % in one pool, where smaller moves took 4 to 6 minutes.
    /// For a long-tail token, the default is 9 minutes.
    /// </summary>
    [DelaysNoLosses]
    [Sourced("Uniswap v3 WBTC/WETH, 2021 to 2023", IsEstimate = true), Plausible(20, 150)]
    [ClassDefault(AssetClass.LongTail, 540, 350, 1900, "Uniswap v2 pools, 2021")]
    [DisplayName("refill time", Zero = "one block")]
    [Bounds(0, 86_400), Uncertain("thinner pools", AdverseDirection.Higher, Severe = 300)]
    public Quantity<Second> RefillTime { get; init; } = new(60);

    /// <summary>Gas used by one arbitrage trade. The default is 120k, for a two-leg swap.</summary>
    [Bounds(0, 1e7)] public Quantity<Gas> ArbitrageGas { get; init; } = new(120_000);

    /// <summary>
    /// Annual volume of noise traders at calm volatility, divided by the initial liquidity. The defaults let liquidity
    /// providers break even: 0.15 per day for a constant-product pool, and 0.37 per day for concentrated liquidity
    /// with the default range.
    /// </summary>
    [Bounds(0, 36_500)] public Quantity<PerYear> Turnover { get; init; } = new(0.15 * 365);

    /// <summary>
    /// Largest share of a reserve that the buy or sell orders of one block may withdraw. Use 1 for no limit.
    /// </summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0.001, 1)] public Quantity<Fraction> OutflowLimitPerBlock { get; init; } = new(1);

    /// <summary>Noise traders who trade at the pool.</summary>
    public NoiseTraderParameters Users { get; init; } = new() { CalmVolatility = new(CalmVolatility.Ether) };

    /// <summary>Liquidity providers who own the pool.</summary>
    public ProviderParameters Providers { get; init; } = new();

    /// <summary>Circuit breaker that can halt the pool.</summary>
    public CircuitBreakerParameters Breaker { get; init; } = new();

    /// <summary>Ticks until arbitrageurs respond to an order, or -1 if there is no arbitrage.</summary>
    internal int ArbitrageLag => (Arbitrage, ArbitrageTiming) switch
    {
        (false, _) => -1,
        (true, ArbitrageTiming.WithinTick) => 0,
        _ => 1,
    };
}

/// <summary>The timing of the arbitrageurs' response to a tick's orders.</summary>
public enum ArbitrageTiming
{
    /// <summary>In the same tick, after the orders.</summary>
    WithinTick,

    /// <summary>At the start of the next tick, before its orders.</summary>
    NextTick,
}

/// <summary>
/// The trading logic of a pool with any bonding curve. Providers add and remove liquidity, orders and noise traders
/// trade, and arbitrageurs who pay for gas move the pool's price towards the market price.
/// </summary>
/// <remarks>
/// <para>The fee rises with volatility, and is kept between the parameters fee and maxFee:</para>
/// <code>
/// fee(t) = fee + feeVolatilitySensitivity * volatility * sqrt(12 s in years)
/// </code>
/// <para>
/// The pool quotes before senders place their orders. Providers add or remove liquidity, and arbitrageurs move the spot
/// price to within the fee of this tick's market price, if the profit exceeds the gas cost. On a congested sequencer,
/// they trade once per queueing delay.
/// </para>
/// <para>
/// Then sell orders and buy orders execute block by block (see <see cref="OrderSchedule"/>). In each block, a side
/// withdraws at most outflowLimitPerBlock of the reserve. The noise traders' buys and sells are netted at the spot
/// price, and only the remainder moves the price. Their trades shrink in proportion when the depth falls below its
/// initial value. A manipulator trades last (see <see cref="ClosingSwap"/>). Finally, the circuit breaker checks the
/// new spot price.
/// </para>
/// <para>
/// Arbitrageurs remove the orders' price impact over refillTime (see <see cref="PoolImpact"/>). By default, they start
/// in the block of the orders. With <c>next-tick</c>, they start in the next tick, so that the closing price that an
/// oracle records includes the whole impact. This needs ticks of one block while such orders are placed.
/// </para>
/// <para>
/// A tick of many blocks stands for many small arbitrage trades, which pay more in fees than a single large one. The
/// difference is added to the fees and the volume (see <see cref="ArbitrageFees"/>). In a steady trend, these trades
/// are valued at the market prices of their blocks, so n blocks cost providers 1 / n of the profit of a single trade.
/// </para>
/// <para>
/// Source: Milionis, Moallemi, Roughgarden and Zhang, "Automated market making and loss-versus-rebalancing" (2022). The
/// order flow and liquidity models are specific to ScenarioGrid, with volume proportional to volatility.
/// </para>
/// </remarks>
/// <param name="p">Parameters of the pool.</param>
/// <param name="ports">Ports of the venue.</param>
/// <param name="report">Extra measures, which all pools but the constant-product pool have.</param>
[SkipLocalsInit]
public sealed class LiquidityPool(PoolParameters p, VenuePorts ports, PoolReport? report = null) : Part
{
    // The JIT compiler stops inlining after some hundred vector operations, and then calls every further operator.
    // The methods that are marked as not inlined therefore divide a step into pieces below that limit.
    private static readonly double SqrtBlockYears = Math.Sqrt(12 / Tick.SecondsPerYear);

    private readonly double _maxFee = Math.Max(p.Fee, p.MaxFee);
    private Flows _flows;
    private Vec _loss;

    /// <summary>Gas cost of arbitrage trades.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>Queueing delay on the chain that a higher gas bid cannot shorten, or 0 without a chain.</summary>
    public Lane<Second> QueueTime { get; } = Lane.Input<Second>("chain.queueTime", fallback: 0);

    /// <summary>Time that arbitrageurs have spent in the chain's queue.</summary>
    public Lane<Second> TimeInQueue { get; } = Lane.State<Second>();

    /// <summary>Price impact of orders that arbitrageurs have not yet removed.</summary>
    public PoolImpact PoolImpact { get; } = new(p, ports);

    /// <summary>Random part of the recent moves of the market price.</summary>
    public PriceRoughness PriceRoughness { get; } = new();

    /// <summary>Noise traders who trade only at this pool.</summary>
    public NoiseTraders NoiseTraders { get; } = new(p.Users);

    /// <summary>Swap with which a manipulator sets the closing price.</summary>
    public ClosingSwap ClosingSwap { get; } = new();

    /// <summary>Liquidity providers who own the reserves.</summary>
    public LiquidityProviders LiquidityProviders { get; } = new(p.Providers);

    /// <summary>Circuit breaker that can halt trading.</summary>
    public CircuitBreaker CircuitBreaker { get; } = new(p.Breaker);

    /// <summary>Fee on the input in this tick.</summary>
    [Bounds(0, 0.5)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// Loss of the pool to arbitrageurs, valued at the market price and excluding the fees that they pay.
    /// </summary>
    [BorneBy("liquidity providers", "lpReturn", "impermanentLoss")]
    public Lane<Usd> LossVersusRebalancing { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Share of the value of holding the initial reserves that providers lose, at the market price and excluding fees.
    /// </summary>
    [Peak]
    [Bounds(0, 1)] public Lane<Fraction> ImpermanentLoss { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Absolute log deviation |ln spot/market| at the end of each tick, averaged over time.</summary>
    [Bounds(0)] public Lane<Number> Mispricing { get; } = Lane.Output<Number>(0, Aggregation.Mean);

    /// <summary>Largest absolute log deviation |ln spot/market| at the end of a tick.</summary>
    [Bounds(0)] public Lane<Number> MispricingMax { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Value of both reserves at the pool's own price, on which the yield of its fees is quoted.</summary>
    public Lane<Usd> SpotValue { get; } = Lane.State<Usd>();

    /// <summary>Total value locked: the value of both reserves at the market price.</summary>
    [DisplayName("value locked")]
    [Bounds(0)] public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Returns the limits on the length of a tick.</summary>
    public IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (p.ArbitrageLag == 1)
        {
            const string Reason = "arbitrageTiming is next-tick, so the price impact of an order lasts a whole tick";
            yield return new TickLimit(blockSeconds, Reason) { AppliesOnlyUnderStress = true };
        }

        if (CircuitBreaker.GetTickLimit(blockSeconds) is { } limit)
        {
            yield return limit;
        }
    }

    /// <summary>Returns the time in which arbitrageurs remove 95 % of a price impact, plus one trading halt.</summary>
    public double GetResponseTime() => (p.Arbitrage ? 3 * p.RefillTime : 0) + CircuitBreaker.ResponseTime;

    /// <summary>Opens the pool at the market price.</summary>
    public void Start<TCurve>(int i, TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        var price = ports.MarketPrice[i];
        Fee[i] = p.Fee;
        LiquidityProviders.Start(i, p.Turnover * p.Fee);
        CircuitBreaker.Start(i, price);
        PoolImpact.PublishRefillTime(i, QueueTime[i]);
        _flows = default;
        _loss = 0;
        Publish(i, ref curve);
        curve.PublishLadder(i);
        ports.PublishInitialDepth(i);
        ports.AverageSellPrice[i] = price * (1 - p.Fee);
        ports.AverageBuyPrice[i] = price / (1 - p.Fee);
    }

    /// <summary>
    /// Computes the values that all paths share in this tick. <paramref name="quote"/> is the quote reserve of a
    /// constant-product pool with the same initial depth.
    /// </summary>
    public void Begin(in Tick tick, double quote)
    {
        NoiseTraders.Begin(tick, quote, 0.5 * p.Turnover * p.Liquidity * tick.Years);
        LiquidityProviders.Begin(tick);
        CircuitBreaker.Begin(tick);
    }

    /// <summary>Lets arbitrageurs move the pool to this tick's market price, and publishes its depth.</summary>
    public void Quote<TCurve>(in Tick tick, int i, TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        curve.Gamma = 1 - UpdateFee(i);
        var canTrade = ports.IsOpen(i) & CircuitBreaker.AllowsTrading(i);
        ports.IsUp[i] = canTrade;
        PoolImpact.PublishRefillTime(i, QueueTime[i]);
        _flows = default;
        _loss = 0;
        var lossRate = LiquidityProviders.RespondToYield ? curve.LossRate(ports.MarketVolatility[i]) : 0;
        Scale(ref curve, LiquidityProviders.Growth(tick, i, canTrade, ports.TargetLiquidityMultiple(i), lossRate));
        var reservesBefore = (curve.Base, curve.Quote);
        var hasLeftQueue = TimeInQueue[i] + tick.Seconds >= QueueTime[i];
        TimeInQueue[i] = Vec.Where(!hasLeftQueue, TimeInQueue[i] + tick.Seconds);
        Vec trendCost = 0;
        if (p.Arbitrage)
        {
            var profit = Arbitrage(i, ref curve, canTrade & hasLeftQueue);
            if ((profit > 0).Any)
            {
                trendCost = GetTrendCost(tick, i, curve.Base - reservesBefore.Base, profit);
                _loss -= trendCost;
                AddFeesOfBlocks(tick, i, ref curve, profit - trendCost);
            }

            PriceRoughness.Observe(tick, i, ports.MarketPrice[i]);
        }

        Store(i, ref curve);
        curve.PublishLadder(i);
        ports.SaveOpeningFlows(i, _flows);
        report?.Open(ports, i, reservesBefore, trendCost + (TCurve.KeepsFees ? 0 : _flows.Fees));
    }

    /// <summary>Executes the tick's orders and noise trades on the curve that <see cref="Quote"/> left.</summary>
    public void Step<TCurve>(in Tick tick, int i, TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        curve.Gamma = 1 - UpdateFee(i);
        var isOpen = ports.IsOpen(i);
        var canTrade = ports.IsUp[i];
        var hasLeftQueue = TimeInQueue[i] <= 0;
        ports.LoadOpeningFlows(i, out _flows);
        _loss = LossVersusRebalancing[i];
        var openingFees = _flows.Fees;
        if (LiquidityProviders.LiquidityFlow.IsDriven)
        {
            MoveLiquidity(i, ref curve, canTrade);
        }

        var baseAmount = curve.Base;
        var quote = curve.Quote;
        var net = Vec.Zero;
        if ((ports.Sell[i] + ports.Buy[i] > 0).Any)
        {
            net = ExecuteOrders(tick, i, ref curve, canTrade);
        }
        else
        {
            var spot = curve.Spot;
            ports.SettleWithoutOrders(i, spot * curve.Gamma, spot / curve.Gamma);
        }

        net += ExecuteNoiseTrades(tick, i, ref curve, canTrade);
        var hasManipulator = ClosingSwap.ClosingMove.IsDriven;
        var swap = hasManipulator ? ExecuteClosingSwap(tick, i, ref curve, canTrade) : default;
        ports.NetFlow[i] = net + (swap.Bought.In - swap.Sold.Out);
        PoolImpact.Recover(tick, i, canTrade);
        if (p.ArbitrageLag == 0)
        {
            Arbitrage(i, ref curve, canTrade & hasLeftQueue);
        }

        Publish(i, ref curve);
        report?.Publish(ports, i, (baseAmount, quote), TCurve.KeepsFees ? 0 : _flows.Fees - openingFees);
        if (hasManipulator)
        {
            PublishClosingSwap(i, swap);
        }

        ports.MeasureOrderFlow(tick, i);
        LiquidityProviders.RecordFees(i, _flows.Fees, SpotValue[i]);
        CircuitBreaker.Observe(tick, i, ports.Spot[i], ports.MarketPrice[i], isOpen);
    }

    private Vec UpdateFee(int i) =>
        Fee[i] = Vec.Min(p.Fee + p.FeeVolatilitySensitivity * SqrtBlockYears * ports.MarketVolatility[i], _maxFee);

    /// <summary>Adds or removes the liquidity that other components move.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void MoveLiquidity<TCurve>(int i, ref TCurve curve, Mask canTrade)
        where TCurve : struct, IPoolCurve
    {
        if (Vec.Equal(LiquidityProviders.LiquidityFlow[i], 0).All)
        {
            LiquidityProviders.LiquidityMoved[i] = 0;
            return;
        }

        var value = curve.Base * curve.Spot + curve.Quote;
        Scale(ref curve, 1 + LiquidityProviders.ApplyExternalFlow(i, canTrade, value, p.Liquidity) / value);
    }

    private void Scale<TCurve>(ref TCurve curve, Vec factor)
        where TCurve : struct, IPoolCurve
    {
        var baseAmount = curve.Base;
        var quote = curve.Quote;
        curve.Scale(factor);
        _flows.AddBase(curve.Base - baseAmount);
        _flows.AddQuote(curve.Quote - quote);
    }

    /// <summary>
    /// Executes the orders of other components. Returns the quote they spent less the quote they received.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Vec ExecuteOrders<TCurve>(in Tick tick, int i, ref TCurve curve, Mask canTrade)
        where TCurve : struct, IPoolCurve
    {
        var spotBeforeSales = curve.Spot;
        var recovery = PoolImpact.GetRecovery(tick, i);
        var sales = ports.GetSchedule(i, isSell: true, canTrade, recovery);
        var purchases = ports.GetSchedule(i, isSell: false, canTrade, recovery);
        var blockShare = GetBlockShare(tick, i);
        var sold = ExecuteFirstBlock(i, ref curve, isSell: true, sales.First, blockShare);
        var spotBeforePurchases = curve.Spot;
        var bought = ExecuteFirstBlock(i, ref curve, isSell: false, purchases.First, blockShare);
        sales = sales.AfterFirstBlock(sold.In, recovery);
        purchases = purchases.AfterFirstBlock(bought.In, recovery);
        var later = ExecuteLaterBlocks(i, ref curve, recovery, sales, purchases);
        sold = (sold + later.Sold).RoundTo(ports.Sell[i]);
        bought = (bought + later.Bought).RoundTo(ports.Buy[i]);

        var bestPrices = (spotBeforeSales * curve.Gamma, spotBeforePurchases / curve.Gamma);
        ports.Settle(i, sold, bought, bestPrices, (spotBeforeSales, spotBeforePurchases));
        return bought.In - sold.Out;
    }

    /// <summary>Executes a manipulator's swap. It trades last, so it sets the closing price.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private ClosingFills ExecuteClosingSwap<TCurve>(
        in Tick tick, int i, ref TCurve curve, Mask canTrade)
        where TCurve : struct, IPoolCurve
    {
        var trades = canTrade & (Vec.Abs(ClosingSwap.ClosingMove[i]) > 0);
        if (trades.None)
        {
            ClosingSwap.Publish(i, default, default);
            return default;
        }

        var blockShare = GetBlockShare(tick, i);
        ClosingSwap.ClosingOrder order = default;
        Fill sold = default;
        Fill bought = default;

        // The outflow limit applies to the whole block, so it must not be granted to several swaps.
        var swaps = p.OutflowLimitPerBlock < 1 ? 1 : TCurve.SwapsPerPush;
        for (var swap = 1; swap <= swaps; swap++)
        {
            order = ClosingSwap.CreateOrder(i, curve, ports.MarketPrice[i], trades, share: (double)swap / swaps);
            var baseIn = Vec.Min(order.BaseIn, ClosingSwap.ClosingSell[i] - sold.In);
            var quoteIn = Vec.Min(order.QuoteIn, ClosingSwap.ClosingBuy[i] - bought.In);
            sold += ExecuteFirstBlock(i, ref curve, isSell: true, baseIn, blockShare);
            bought += ExecuteFirstBlock(i, ref curve, isSell: false, quoteIn, blockShare);
        }

        ClosingSwap.Publish(i, sold, bought);
        return new(sold, bought, TCurve.HasGaps ? order.GetPriceInGap(curve.Spot, sold, bought) : 0);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void PublishClosingSwap(int i, in ClosingFills swap)
    {
        ports.AddTrades(i, swap.Sold, swap.Bought);
        if ((swap.PriceInGap > 0).Any && p.ArbitrageLag != 0)
        {
            ports.Spot[i] = Vec.Select(swap.PriceInGap > 0, swap.PriceInGap, ports.Spot[i]);
            MeasureMispricing(i);
        }
    }

    /// <summary>
    /// Returns the multiple of the outflow limit that applies to a tick's first block. It is below 1 in a part of a
    /// block, and above 1 if all blocks trade as one.
    /// </summary>
    private Vec GetBlockShare(in Tick tick, int i)
    {
        var blocks = tick.Seconds / ports.RefillPorts.BlockInterval[i];
        return p.Arbitrage ? Vec.Min(blocks, 1) : blocks;
    }

    /// <summary>Executes one side's orders of the first block, within a multiple of the outflow limit.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Fill ExecuteFirstBlock<TCurve>(int i, ref TCurve curve, bool isSell, Vec order, Vec blockShare)
        where TCurve : struct, IPoolCurve
    {
        double share = p.OutflowLimitPerBlock;
        var limit = isSell ? curve.SellLimit(1) : curve.BuyLimit(1);
        if (share < 1)
        {
            limit = Vec.Min(limit, blockShare * (isSell ? curve.SellLimit(share) : curve.BuyLimit(share)));
        }

        var amountIn = Vec.Where(order > 0, Vec.Min(limit, order));
        var fill = new Fill(amountIn, isSell ? SellBase(ref curve, amountIn) : BuyBase(ref curve, amountIn));
        PoolImpact.Add(i, isSell, fill);
        return fill;
    }

    /// <summary>Executes the orders of the later blocks. Steady sales and purchases offset each other.</summary>
    private (Fill Sold, Fill Bought) ExecuteLaterBlocks<TCurve>(
        int i, ref TCurve curve, in Recovery recovery, OrderSchedule sales, OrderSchedule purchases)
        where TCurve : struct, IPoolCurve
    {
        if ((sales.Later + purchases.Later > 0).None)
        {
            return default;
        }

        var spot = curve.Spot;
        double share = p.OutflowLimitPerBlock;
        var maxCrossed = share < 1 ? share * curve.Quote * recovery.LaterBlocks : purchases.Steady;
        var crossed = Vec.Min(Vec.Min(sales.Steady * spot, purchases.Steady), maxCrossed);
        var crossedBase = crossed / spot;
        Cross(ref curve, crossed);
        sales = sales with { Steady = Vec.Max(sales.Steady - crossedBase, 0) };
        purchases = purchases with { Steady = purchases.Steady - crossed };
        var sold = ExecuteLaterBlocks(i, ref curve, recovery, isSell: true, sales);
        var bought = ExecuteLaterBlocks(i, ref curve, recovery, isSell: false, purchases);
        sold += new Fill(crossedBase, crossed * curve.Gamma);
        return (sold, bought + new Fill(crossed, crossedBase * curve.Gamma));
    }

    /// <summary>
    /// Executes one side's orders of the later blocks. The pool keeps the input whose price impact remains.
    /// Arbitrageurs take the rest out again, and both they and the senders pay the fee on it.
    /// </summary>
    private Fill ExecuteLaterBlocks<TCurve>(
        int i, ref TCurve curve, in Recovery recovery, bool isSell, in OrderSchedule schedule)
        where TCurve : struct, IPoolCurve
    {
        if ((schedule.Later > 0).None)
        {
            return default;
        }

        var (fill, kept) = PoolImpact.PriceLaterBlocks(i, curve, recovery, isSell, schedule);
        var paid = isSell ? SellBase(ref curve, kept) : BuyBase(ref curve, kept);
        var passed = new Fill(fill.In - kept, Vec.Where(fill.In > kept, fill.Out - paid));
        var market = ports.MarketPrice[i];
        var value = Vec.Max(isSell ? passed.Out / curve.Gamma : passed.In, 0);
        Cross(ref curve, value);
        var netInput = passed.In * curve.Gamma;
        _loss += isSell ? netInput * market - passed.Out : netInput - passed.Out * market;
        return fill;
    }

    /// <summary>
    /// Executes the noise traders' trades. Returns the quote they spent less the quote they received.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Vec ExecuteNoiseTrades<TCurve>(in Tick tick, int i, ref TCurve curve, Mask canTrade)
        where TCurve : struct, IPoolCurve
    {
        var trades = NoiseTraders.DrawOrders(tick, i, canTrade, ports.MarketVolatility[i], out var buy, out var sell);
        if ((trades > 0).None)
        {
            return 0;
        }

        var depth = Vec.Min(curve.RelativeDepth(), 1);
        buy *= depth;
        sell *= depth;
        var crossed = Vec.Min(buy, sell);
        Cross(ref curve, crossed);
        var spent = buy - crossed;
        spent = TCurve.IsBounded ? Vec.Min(spent, curve.BuyLimit(1)) : spent;
        BuyBase(ref curve, spent);
        var sold = curve.ToBase(sell - crossed);
        sold = TCurve.IsBounded ? Vec.Min(sold, curve.SellLimit(1)) : sold;
        return spent - SellBase(ref curve, sold);
    }

    /// <summary>Sells base into the pool and returns the quote paid out.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec SellBase<TCurve>(ref TCurve curve, Vec sold)
        where TCurve : struct, IPoolCurve
    {
        var (paid, fee) = curve.Sell(sold);
        _flows.BaseIn += sold;
        _flows.BaseOut += TCurve.KeepsFees ? 0 : (1 - curve.Gamma) * sold;
        _flows.QuoteOut += paid;
        _flows.Volume += paid;
        _flows.Fees += fee;
        return paid;
    }

    /// <summary>Spends quote on base and returns the base paid out.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec BuyBase<TCurve>(ref TCurve curve, Vec spent)
        where TCurve : struct, IPoolCurve
    {
        var (paid, fee) = curve.Buy(spent);
        _flows.BaseOut += paid;
        _flows.QuoteIn += spent;
        _flows.QuoteOut += TCurve.KeepsFees ? 0 : fee;
        _flows.Volume += spent;
        _flows.Fees += fee;
        return paid;
    }

    /// <summary>Matches a buy and a sell of equal value at the spot price. Both pay the fee.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Cross<TCurve>(ref TCurve curve, Vec value)
        where TCurve : struct, IPoolCurve
    {
        var fee = (1 - curve.Gamma) * value;
        var baseAmount = curve.ToBase(value);
        var baseFee = (1 - curve.Gamma) * baseAmount;
        _flows.BaseIn += baseAmount;
        _flows.QuoteIn += value;
        _flows.BaseOut += TCurve.KeepsFees ? baseAmount - baseFee : baseAmount;
        _flows.QuoteOut += TCurve.KeepsFees ? value - fee : value;
        _flows.Volume += 2 * value;
        _flows.Fees += 2 * fee;
        if (TCurve.KeepsFees)
        {
            curve.AddFees(baseFee, fee);
        }
    }

    /// <summary>
    /// Adds the fees that arbitrageurs would have paid in the blocks of a long tick, given the profit of one trade.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void AddFeesOfBlocks<TCurve>(in Tick tick, int i, ref TCurve curve, Vec profit)
        where TCurve : struct, IPoolCurve
    {
        var fee = 1 - curve.Gamma;
        var block = ports.RefillPorts.BlockInterval[i];
        var sigma = ports.MarketVolatility[i];
        var roughness = PriceRoughness.RoughnessVariance[i];
        var applies = (profit > 0) & (fee > 0) & (sigma > 0) & (roughness > 0) & (tick.Seconds > block);
        if (applies.None)
        {
            return;
        }

        var convexity = curve.LossRate(1) * (curve.Base * curve.Spot + curve.Quote);
        var trading = new ArbitrageFees(fee, sigma, convexity, GasCost.Compute(i, p.ArbitrageGas));
        var missing = trading.ComputeMissing(profit, roughness, tick.Seconds, block);
        Cross(ref curve, Vec.Where(applies & (convexity > 0), missing / (2 * fee)));
    }

    /// <summary>
    /// Returns the part of an arbitrage profit that is only due to valuing a steady trend at the tick's last price.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec GetTrendCost(in Tick tick, int i, Vec baseBought, Vec profit)
    {
        var block = ports.RefillPorts.BlockInterval[i];
        var applies = (profit > 0) & (tick.Seconds > block);
        if (applies.None)
        {
            return 0;
        }

        var move = PriceRoughness.GetSteadyMove(tick, i, ports.MarketPrice[i]);
        return Vec.Where(applies, Vec.Clamp(-0.5 * move * baseBought, 0, profit) * (1 - block / tick.Seconds));
    }

    /// <summary>Executes the arbitrage trade and returns its profit before gas.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec Arbitrage<TCurve>(int i, ref TCurve curve, Mask canTrade)
        where TCurve : struct, IPoolCurve
    {
        var fair = PoolImpact.GetArbitrageTarget(i, curve);
        var isMispriced = canTrade & curve.IsOutsideFeeBand(fair);
        return isMispriced.Any ? ExecuteArbitrage(i, ref curve, isMispriced, fair) : 0;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private Vec ExecuteArbitrage<TCurve>(int i, ref TCurve curve, Mask isMispriced, Vec fair)
        where TCurve : struct, IPoolCurve
    {
        var best = curve.ArbitrageTo(fair);
        var acts = isMispriced & (best.Profit > GasCost.Compute(i, p.ArbitrageGas));
        if (acts.None)
        {
            return 0;
        }

        var trade = best.Where(acts);
        var fees = curve.Apply(trade, acts, fair);
        var paidOutFeeShare = TCurve.KeepsFees ? 0 : 1 - curve.Gamma;
        _flows.BaseIn += trade.BaseIn;
        _flows.BaseOut = _flows.BaseOut + trade.BaseOut + paidOutFeeShare * trade.BaseIn;
        _flows.QuoteIn += trade.QuoteIn;
        _flows.QuoteOut = _flows.QuoteOut + trade.QuoteOut + paidOutFeeShare * trade.QuoteIn;
        _flows.Volume += trade.QuoteIn + trade.QuoteOut;
        _flows.Fees += fees;
        _loss += trade.Profit + fees + (trade.BaseOut - trade.BaseIn) * (ports.MarketPrice[i] - fair);
        return trade.Profit;
    }

    private void Store<TCurve>(int i, ref TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        ports.ReserveBase[i] = curve.Base;
        ports.ReserveQuote[i] = curve.Quote;
        ports.Spot[i] = curve.Spot;
        LossVersusRebalancing[i] = _loss;
        curve.Store(i);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Publish<TCurve>(int i, ref TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        var market = ports.MarketPrice[i];
        Store(i, ref curve);
        ports.Publish(i, _flows);
        curve.Publish(i, market);
        Tvl[i] = curve.Base * market + curve.Quote;

        // A pool that is arbitraged after its orders closes where it opened, so the costly ladder is still valid.
        if (p.ArbitrageLag != 0)
        {
            curve.PublishLadder(i);
        }

        MeasureMispricing(i);
    }

    private void MeasureMispricing(int i)
    {
        if (Mispricing.IsRead || MispricingMax.IsRead)
        {
            Mispricing[i] = Vec.Abs(LaneMath.Log(ports.Spot[i] / ports.MarketPrice[i]));
            MispricingMax[i] = Mispricing[i];
        }
    }

    /// <summary>The fills of a manipulator's swap, and the price that it leaves in a gap in liquidity, or 0.</summary>
    private readonly record struct ClosingFills(Fill Sold, Fill Bought, Vec PriceInGap);
}
