namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What pools of every curve have in common; a kind adds its curve.</summary>
public abstract record PoolParameters : PartParameters
{
    /// <summary>Value of both reserves together at the start, at the market price.</summary>
    [Bounds(1e3, 1e11), Chance("thinner pools", Worse.Lower)]
    public Quantity<Usd> Liquidity { get; init; } = new(1e8);

    /// <summary>Fee of a trade: 30 bps (Uniswap v2, v3), 4 bps on stableswap (Curve).</summary>
    [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.003);

    /// <summary>Added fee per unit of volatility times the square root of a 12 s block in years; 0 is a fixed
    /// fee.</summary>
    [Bounds(0, 1000)] public Quantity<Number> FeeVolatilityGain { get; init; } = new(0);

    /// <summary>Highest fee the volatility can raise it to; the fee itself where that is higher.</summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> FeeMax { get; init; } = new(0.05);

    /// <summary>Arbitrageurs pull the spot to the market price.</summary>
    public bool Arbitrage { get; init; } = true;

    /// <summary>When arbitrageurs answer the orders of a tick.</summary>
    public Timing ArbitrageTiming { get; init; } = Timing.WithinTick;

    /// <summary>Gas of one arbitrage trade, 120k (two-leg swap).</summary>
    [Bounds(0, 1e7)] public Quantity<Gas> ArbitrageGas { get; init; } = new(120_000);

    /// <summary>Uninformed volume per year over the starting liquidity, at calm volatility; what pays for itself:
    /// 0.15 a day on a constant product, 1 a day on the default range of concentrated liquidity.</summary>
    [Bounds(0, 36_500)] public Quantity<PerYear> Turnover { get; init; } = new(0.15 * 365);

    /// <summary>Largest share of a reserve that the orders of one tick and side may take; 1 is no limit.</summary>
    [Bounds(0.001, 1)] public Quantity<Fraction> OutflowLimit { get; init; } = new(1);

    /// <summary>Who trades at the pool.</summary>
    public UserParameters Users { get; init; } = new();

    /// <summary>Who owns it.</summary>
    public ProviderParameters Providers { get; init; } = new();

    /// <summary>What halts it.</summary>
    public BreakerParameters Breaker { get; init; } = new();

    /// <summary>Ticks until arbitrageurs answer an order, or -1.</summary>
    internal int ArbitrageLag => !Arbitrage ? -1 : ArbitrageTiming == Timing.WithinTick ? 0 : 1;
}

/// <summary>When arbitrageurs answer the orders of a tick.</summary>
public enum Timing
{
    /// <summary>In the same tick, after the orders.</summary>
    WithinTick,

    /// <summary>At the top of the next tick, before its orders.</summary>
    NextTick,
}

/// <summary>A pool on any curve while others trade with it: its providers come and go, orders and users trade, and
/// arbitrageurs who pay for gas bring its price to the market's.</summary>
/// <remarks>
/// <code>
/// fee(t)        clip(fee + feeVolatilityGain * volatility * sqrt(12 s in years), fee, feeMax)
/// 1 liquidity   of the providers, and what others move
/// 2 orders      base for sale first, then quote to spend; each takes at most outflowLimit of the holding
/// 3 users       what matches is crossed at the spot, only the rest moves the price; trades shrink with the depth when
///               it falls below that of the start
/// 4 arbitrage   to the band [g spot, spot/g] around the market price, when it earns more than its gas; behind a
///               full sequencer once in the time that its line takes
/// 5 breaker
/// </code>
/// <para>Within a tick arbitrageurs answer the orders of that tick, as fits ticks longer than a block. Where a tick is
/// one block, <c>next-tick</c> lets them come first in the next one: the price that an oracle reads then shows the
/// orders.</para>
/// <para>Source: Milionis, Moallemi, Roughgarden and Zhang, "Automated market making and loss-versus-rebalancing"
/// (2022); order flow and liquidity: own model, volume in proportion to volatility.</para>
/// </remarks>
/// <param name="p">Parameters of the pool.</param>
/// <param name="exchange">Where others find it.</param>
/// <param name="report">What pools add whose reserves do not tell their depth.</param>
public sealed class LiquidityPool(PoolParameters p, Exchange exchange, PoolReport? report = null) : Part
{
    private static readonly double BlockRoot = Math.Sqrt(12 / Tick.YearSeconds);

    private readonly double _feeTop = Math.Max(p.Fee, p.FeeMax);
    private Flows _flows;
    private Vec _loss;

    /// <summary>What arbitrageurs pay.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Wait on the chain that no bid shortens; 0 without a chain.</summary>
    public Lane<Second> QueueTime { get; } = Lane.Input<Second>("chain.queueTime", absent: 0);

    /// <summary>Time for which arbitrageurs have stood in that line.</summary>
    public Lane<Second> Queued { get; } = Lane.State<Second>();

    /// <summary>Who trades here and nowhere else.</summary>
    public Users Users { get; } = new(p.Users);

    /// <summary>Who owns the reserves.</summary>
    public LiquidityProviders LiquidityProviders { get; } = new(p.Providers);

    /// <summary>What halts trading.</summary>
    public Breaker Breaker { get; } = new(p.Breaker);

    /// <summary>Fee on the input in this tick.</summary>
    [Bounds(0, 0.5)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>Loss of the pool to arbitrageurs before their fees, at the market price.</summary>
    public Lane<Usd> LossVersusRebalancing { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Loss against holding the first reserves, fees aside.</summary>
    [Bounds(-1, 0)] public Lane<Fraction> ImpermanentLoss { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Distance |ln spot/market| at the end of the tick, mean over time.</summary>
    public Lane<Number> Mispricing { get; } = Lane.Output<Number>(0, Over.Mean);

    /// <summary>Largest distance |ln spot/market| at the end of a tick.</summary>
    public Lane<Number> MispricingMax { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Value of both reserves at the spot.</summary>
    [Called("value locked")]
    public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Opens the pool at the market price.</summary>
    public void Start<TCurve>(int i, TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        var price = exchange.MarketPrice[i];
        Fee[i] = p.Fee;
        LiquidityProviders.Start(i, p.Turnover * p.Fee);
        Breaker.Start(i, price);
        _flows = default;
        _loss = 0;
        Publish(i, ref curve);
        exchange.AverageSellPrice[i] = price * (1 - p.Fee);
        exchange.AverageBuyPrice[i] = price / (1 - p.Fee);
    }

    /// <summary>Works out what is the same on all paths of a tick, from the quote of a constant product as deep as the
    /// pool at its start.</summary>
    public void Begin(in Tick tick, double quote)
    {
        Users.Begin(tick, quote, 0.5 * p.Turnover * p.Liquidity * tick.Years);
        LiquidityProviders.Begin(tick);
        Breaker.Begin(tick);
    }

    /// <summary>A tick of the pool on its curve.</summary>
    public void Step<TCurve>(in Tick tick, int i, TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        Fee[i] = Vec.Min(p.Fee + p.FeeVolatilityGain * BlockRoot * exchange.MarketVolatility[i], _feeTop);
        curve.Gamma = 1 - Fee[i];
        var isUp = exchange.IsOpen(i);
        var up = isUp & Breaker.IsOpen(i);
        exchange.IsUp[i] = up.AsOne();
        _flows = default;
        _loss = 0;
        MoveLiquidity(tick, i, ref curve, up);
        Vec coins = curve.Base, quote = curve.Quote;
        var isServed = Queued[i] + tick.Seconds >= QueueTime[i];
        Queued[i] = Vec.Where(!isServed, Queued[i] + tick.Seconds);
        if (p.ArbitrageLag == 1)
        {
            Arbitrage(i, ref curve, up & isServed);
        }

        var net = Execute(i, ref curve, up);
        exchange.NetFlow[i] = net + Trade(tick, i, ref curve, up);
        if (p.ArbitrageLag == 0)
        {
            Arbitrage(i, ref curve, up & isServed);
        }

        Publish(i, ref curve);
        report?.Publish(exchange, i, (coins, quote), TCurve.KeepsFees ? 0 : _flows.Fees);
        LiquidityProviders.Earn(i, _flows.Fees, Tvl[i]);
        Breaker.Watch(tick, i, exchange.Spot[i], exchange.MarketPrice[i], isUp);
    }

    private void MoveLiquidity<TCurve>(in Tick tick, int i, ref TCurve curve, Mask up)
        where TCurve : struct, IPoolCurve
    {
        var loss = LiquidityProviders.Choose ? curve.LossRate(exchange.MarketVolatility[i]) : 0;
        Scale(ref curve, LiquidityProviders.Growth(tick, i, up, exchange.LiquidityWanted(i), loss));
        if (Vec.Equal(LiquidityProviders.LiquidityFlow[i], 0).All)
        {
            LiquidityProviders.LiquidityMoved[i] = 0;
            return;
        }

        var value = curve.Base * curve.Spot + curve.Quote;
        Scale(ref curve, 1 + LiquidityProviders.Moved(i, up, value, p.Liquidity) / value);
    }

    private void Scale<TCurve>(ref TCurve curve, Vec factor)
        where TCurve : struct, IPoolCurve
    {
        Vec coins = curve.Base, quote = curve.Quote;
        curve.Scale(factor);
        _flows.AddBase(curve.Base - coins);
        _flows.AddQuote(curve.Quote - quote);
    }

    /// <summary>Executes the orders of others; returns the quote they spent less the quote they took.</summary>
    private Vec Execute<TCurve>(int i, ref TCurve curve, Mask up)
        where TCurve : struct, IPoolCurve
    {
        Vec sell = exchange.Sell[i], buy = exchange.Buy[i], before = curve.Spot, between = before;
        Fill sold = default, bought = default;
        if ((sell + buy > 0).Any)
        {
            var most = Vec.Where(up, Vec.Min(curve.SellLimit(p.OutflowLimit), sell));
            sold = new Fill(most, SellBase(ref curve, most));
            most = Vec.Where(up, Vec.Min(curve.BuyLimit(p.OutflowLimit), buy));
            between = curve.Spot;
            bought = new Fill(most, BuyBase(ref curve, most));
        }

        exchange.Settle(i, sold, bought, (before * curve.Gamma, between / curve.Gamma), (before, between));
        return bought.In - sold.Out;
    }

    /// <summary>Users' trades of the tick; returns the quote they spent less the quote they took.</summary>
    private Vec Trade<TCurve>(in Tick tick, int i, ref TCurve curve, Mask up)
        where TCurve : struct, IPoolCurve
    {
        if ((Users.Ask(tick, i, up, exchange.MarketVolatility[i], out var buy, out var sell) > 0).None)
        {
            return 0;
        }

        var depth = Vec.Min(curve.Depth(), 1);
        buy *= depth;
        sell *= depth;
        var crossed = Vec.Min(buy, sell);
        Cross(ref curve, crossed);
        var spent = buy - crossed;
        spent = TCurve.IsBounded ? Vec.Min(spent, curve.BuyLimit(1)) : spent;
        BuyBase(ref curve, spent);
        var sold = curve.Coins(sell - crossed);
        sold = TCurve.IsBounded ? Vec.Min(sold, curve.SellLimit(1)) : sold;
        return spent - SellBase(ref curve, sold);
    }

    /// <summary>Sells base into the pool; returns the quote paid out.</summary>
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

    /// <summary>Spends quote on base; returns the base paid out.</summary>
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

    /// <summary>A buy and a sell of the same value at the spot: each pays its fee.</summary>
    private void Cross<TCurve>(ref TCurve curve, Vec value)
        where TCurve : struct, IPoolCurve
    {
        Vec fee = (1 - curve.Gamma) * value, coins = curve.Coins(value), baseFee = (1 - curve.Gamma) * coins;
        _flows.BaseIn += coins;
        _flows.QuoteIn += value;
        _flows.BaseOut += TCurve.KeepsFees ? coins - baseFee : coins;
        _flows.QuoteOut += TCurve.KeepsFees ? value - fee : value;
        _flows.Volume += 2 * value;
        _flows.Fees += 2 * fee;
        if (TCurve.KeepsFees)
        {
            curve.Add(baseFee, fee);
        }
    }

    private void Arbitrage<TCurve>(int i, ref TCurve curve, Mask up)
        where TCurve : struct, IPoolCurve
    {
        var fair = exchange.MarketPrice[i];
        var outside = up & curve.IsOutside(fair);
        if (outside.None)
        {
            return;
        }

        var best = curve.ArbitrageTo(fair);
        var acts = outside & (best.Profit > GasBill.Of(i, p.ArbitrageGas));
        if (acts.None)
        {
            return;
        }

        var trade = best.Where(acts);
        var fees = curve.Apply(trade, acts, fair);
        var leaves = TCurve.KeepsFees ? 0 : 1 - curve.Gamma;
        _flows.BaseIn += trade.BaseIn;
        _flows.BaseOut = _flows.BaseOut + trade.BaseOut + leaves * trade.BaseIn;
        _flows.QuoteIn += trade.QuoteIn;
        _flows.QuoteOut = _flows.QuoteOut + trade.QuoteOut + leaves * trade.QuoteIn;
        _flows.Volume += trade.QuoteIn + trade.QuoteOut;
        _flows.Fees += fees;
        _loss += trade.Profit + fees;
    }

    private void Publish<TCurve>(int i, ref TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        var market = exchange.MarketPrice[i];
        exchange.ReserveBase[i] = curve.Base;
        exchange.ReserveQuote[i] = curve.Quote;
        exchange.Spot[i] = curve.Spot;
        exchange.Publish(i, _flows);
        LossVersusRebalancing[i] = _loss;
        curve.Publish(i, market);
        Mispricing[i] = MispricingMax[i] = Vec.Abs(LaneMath.Log(exchange.Spot[i] / market));
    }
}

/// <summary>What pools add whose reserves do not tell their depth: what their providers earn, and what they leave
/// unfilled.</summary>
public sealed class PoolReport : Part
{
    /// <summary>Quote that sellers can take before the spot is down by 100 bps, smallest of any tick.</summary>
    [Called("depth within 1 %")]
    [Reserve] [Bounds(0)] public Lane<Usd> Depth100 { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Return of the providers beyond holding the same coins and trading them at the market price: what
    /// trades of users, orders and arbitrageurs left, over the value of the pool.</summary>
    [Called("return of liquidity providers")]
    public Lane<Fraction> LpReturn { get; } = Lane.Output<Fraction>(0, Over.Total);

    /// <summary>Largest value of orders in one tick that the pool did not take.</summary>
    [Bounds(0)] public Lane<Usd> Unfilled { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Tells of a tick that began, but for liquidity moved, with these holdings.</summary>
    public void Publish(Exchange exchange, int i, (Vec Base, Vec Quote) before, Vec feesPaid)
    {
        var market = exchange.MarketPrice[i];
        var gain = (exchange.ReserveBase[i] - before.Base) * market + (exchange.ReserveQuote[i] - before.Quote)
            + feesPaid;
        LpReturn[i] = gain / (before.Base * market + before.Quote);
        Unfilled[i] = (exchange.Sell[i] - exchange.SoldBase[i]) * market + (exchange.Buy[i] - exchange.SpentQuote[i]);
    }
}
