using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A stableswap pool of coins that should be worth the same: deep at the peg, and empty of the better coins
/// soon after the peg is lost.</summary>
/// <remarks>
/// <para>Coins x (base, taken at par) and y (the n - 1 others together), g = 1 - fee(t). The fee is on what is paid out
/// and stays in the reserves. Users, providers, arbitrageurs, fee and breaker are those of
/// <c>constant-product-venue</c>:</para>
/// <code>
/// nA (x + y) + D = nA D + D_P                    D by Newton's steps,  D_P = D^(n+1) / (n x (n y/(n-1))^(n-1))
/// spot       = par * (nA + D_P/x) / (nA + D_P (n-1)/y)          par = peg * price of the quote coin
/// loss rate  = volatility^2/2 * price^2 |dx/dprice| / value
/// depeg gain = |dprice/dshare| along the curve,  share = x/(x + y)
/// ema(t)     = ema(t-1)^a spot(t-1)^(1-a)             a = 2^(-h / emaHalfLife), in quote coins
/// </code>
/// <para>The others are sound coins at par with each other. Arbitrageurs keep them balanced, and so an order is paid
/// out of all of them alike: whoever wants a single one of them in a hurry gets less than is told here.</para>
/// <para>With a <c>quoteMarket</c> the quote is a coin of its own: its holding is told in US dollars and revalued each
/// tick, which the ledger books as <c>revalued</c>. The pool starts at the market price, balanced where that is the
/// peg. An invariant that does not converge is not a number, and the cell fails with path and tick.</para>
/// <para>Source: Egorov, "StableSwap" (2019); curve-contract @574f4402, tests/simulation.py; moving average as in
/// stableswap-ng, half-life unverified.</para>
/// </remarks>
[Component("stableswap-venue", Family.Venues)]
public sealed class StableswapVenue : Venue
{
    private readonly double _ann, _peg, _halfLife, _valueStart, _quoteStart;
    private readonly int _coins;
    private double _kept;

    public StableswapVenue(Parameters p)
        : base(new Exchange(isLadder: true, p.ArbitrageLag))
    {
        LiquidityPool = new LiquidityPool(p, Exchange, PoolReport);
        (_coins, _valueStart) = ((int)p.Coins, p.Liquidity);
        (_ann, _peg, _halfLife) = (_coins * p.Amplification, p.Peg, p.EmaHalfLife);
        var up = At(1 + ConstantProduct.DepthMove).Others[0] - (_coins - 1.0) / _coins;
        _quoteStart = p.Liquidity * up / ConstantProduct.BuyDepth(1);
    }

    public sealed record Parameters : PoolParameters
    {
        public Parameters() => (Fee, Users, Providers) = (
            new(0.0004), new() { CalmVolatility = new(0.02) }, new() { Hurdle = new(0.02) });

        /// <summary>A as Curve stores it (A n^(n-1)): how far from balance the price stays near the peg. stETH 50,
        /// 3pool 2000 (unverified).</summary>
        [Bounds(1, 1e6)] public Quantity<Number> Amplification { get; init; } = new(100);

        /// <summary>Coins of the pool: the one of its market, and sound ones at par with each other. stETH 2, 3pool
        /// 3.</summary>
        [Bounds(2, 8, Whole = true)] public Quantity<Count> Coins { get; init; } = new(2);

        /// <summary>Quote coins that a base coin is worth when the pool is balanced; 0 is the ratio of the market
        /// prices at the start.</summary>
        [Bounds(0, 1e6)] public Quantity<Number> Peg { get; init; } = new(0);

        /// <summary>Half-life of the moving average that oracles may read, 600 s (unverified).</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> EmaHalfLife { get; init; } = new(600);
    }

    /// <summary>What trades with the curve.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>What its providers earn, and what it leaves unfilled.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>Price of the quote coin; 1 without a market of its own, when it is the US dollar.</summary>
    public Lane<UsdPerToken> QuotePrice { get; } = Lane.Input<UsdPerToken>("quoteMarket.price", absent: 1);

    /// <summary>Moving average of the spot in quote coins up to the last tick, at the price of that coin.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Ema { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>The invariant D: value of the pool if all coins were at par.</summary>
    [Bounds(0)] public Lane<Usd> Invariant { get; } = Lane.Output<Usd>(1, Over.Final);

    /// <summary>Largest share of the base in the pool, at par: above that of one coin, which is a half of two, the
    /// market wants to be rid of it.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Imbalance { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Fall of the price, as a share of the peg, per rise of the base's share in the pool: from 1 on, those
    /// who leave push the price down by more than they shift the pool.</summary>
    [Bounds(0)] public Lane<Number> DepegGain { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Gain or loss of the quote held as its price moved.</summary>
    [Enters("usd")] public Lane<Usd> Revalued { get; } = Lane.State<Usd>();

    /// <summary>Quote coins a base coin is worth at balance.</summary>
    public Lane<Number> PegRatio { get; } = Lane.State<Number>(1);

    /// <summary>Price of the quote coin that the reserves are told at.</summary>
    public Lane<UsdPerToken> QuotePriceLast { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Log of the moving average, in quote coins.</summary>
    public Lane<Number> LogEma { get; } = Lane.State<Number>();

    /// <summary>Log of the spot at the end of the tick, in quote coins.</summary>
    public Lane<Number> LogSpot { get; } = Lane.State<Number>();

    /// <summary>Base at par over the invariant at the start.</summary>
    public Lane<Number> BaseStart { get; } = Lane.State<Number>(0.5);

    /// <summary>Quote over the invariant at the start.</summary>
    public Lane<Number> ShareStart { get; } = Lane.State<Number>(0.5);

    protected override void Start(in Tick tick, int i)
    {
        Vec market = Exchange.MarketPrice[i], ratio = market / QuotePrice[i];
        PegRatio[i] = _peg > 0 ? _peg : ratio;
        var par = PegRatio[i] * QuotePrice[i];
        (BaseStart[i], ShareStart[i]) = At(market / par);
        Invariant[i] = _valueStart / (BaseStart[i] * market / par + ShareStart[i]);
        Exchange.ReserveBase[i] = BaseStart[i] * Invariant[i] / par;
        Exchange.ReserveQuote[i] = ShareStart[i] * Invariant[i];
        QuotePriceLast[i] = QuotePrice[i];
        LogSpot[i] = LogEma[i] = LaneMath.Log(ratio);
        Ema[i] = market;
        if (_coins == 2)
        {
            LiquidityPool.Start(i, new Stable<StablePair>(this, i));
        }
        else
        {
            LiquidityPool.Start(i, new Stable<StableBasket>(this, i));
        }
    }

    protected override void Begin(in Tick tick)
    {
        LiquidityPool.Begin(tick, _quoteStart);
        _kept = LaneMath.Exp(-LaneMath.Log(2) * tick.Seconds / _halfLife);
    }

    protected override void Step(in Tick tick, int i)
    {
        Revalue(i);
        if (_coins == 2)
        {
            LiquidityPool.Step(tick, i, new Stable<StablePair>(this, i));
        }
        else
        {
            LiquidityPool.Step(tick, i, new Stable<StableBasket>(this, i));
        }

        LogEma[i] = _kept * LogEma[i] + (1 - _kept) * LogSpot[i];
        LogSpot[i] = LaneMath.Log(Exchange.Spot[i] / QuotePrice[i]);
        Ema[i] = LaneMath.Exp(LogEma[i]) * QuotePrice[i];
    }

    /// <summary>The quote held is told at the new price of its coin.</summary>
    private void Revalue(int i)
    {
        var factor = QuotePrice[i] / QuotePriceLast[i];
        var now = Exchange.ReserveQuote[i] * factor;
        Revalued[i] = now - Exchange.ReserveQuote[i];
        Exchange.ReserveQuote[i] = now;
        Invariant[i] *= factor;
        QuotePriceLast[i] = QuotePrice[i];
    }

    /// <summary>Balances over D where the base has a price at par.</summary>
    private (Vec First, Vec Others) At(Vec price)
    {
        Vec ratio = 1;
        return _coins == 2
            ? StablePair.Of(_ann, _coins).At(price, ref ratio)
            : StableBasket.Of(_ann, _coins).At(price, ref ratio);
    }

    private struct Stable<TCurve>(StableswapVenue own, int i) : IPoolCurve
        where TCurve : struct, IStableCurve<TCurve>
    {
        private readonly TCurve _curve = TCurve.Of(own._ann, own._coins);
        private readonly Vec _par = own.PegRatio[i] * own.QuotePrice[i];
        private Vec _d = own.Invariant[i];

        public Vec Gamma { get; set; }

        public Vec Base { get; private set; } = own.Exchange.ReserveBase[i];

        public Vec Quote { get; private set; } = own.Exchange.ReserveQuote[i];

        public readonly Vec Spot => _par * _curve.Price(Base * _par, Quote, _d);

        public readonly Vec Coins(Vec value) => value / Spot;

        public readonly Vec Depth() => (Base * Spot + Quote) / own._valueStart;

        public readonly Vec LossRate(Vec sigma)
        {
            Vec x = Base * _par / _d, y = Quote / _d, price = _curve.Price(x, y, 1);
            return 0.5 * sigma * sigma * price * _curve.Elasticity(x, y) / (price * x + y);
        }

        public void Scale(Vec factor) => (Base, Quote, _d) = (Base * factor, Quote * factor, _d * factor);

        public readonly Vec SellLimit(double share) => share >= 1
            ? double.PositiveInfinity
            : Vec.Max(_curve.First(Quote * (1 - share), _d) / _par - Base, 0);

        public readonly Vec BuyLimit(double share) => share >= 1
            ? double.PositiveInfinity
            : Vec.Max(_curve.Others(Base * (_par * (1 - share)), _d) - Quote, 0);

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var (gross, left) = _curve.Sell(sold * _par, Base * _par, Quote, _d);
            gross = Vec.Min(Vec.Where(sold > 0, gross), Quote);
            var fee = (1 - Gamma) * gross;
            Base += sold;
            Quote = Vec.Select(sold > 0, left + fee, Quote);
            Solve(sold > 0);
            return (gross - fee, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            Vec held = Base * _par, spot = Spot;
            var (gross, left) = _curve.Buy(spent, held, Quote, _d);
            gross = Vec.Min(Vec.Where(spent > 0, gross), held) / _par;
            var fee = (1 - Gamma) * gross;
            Base = Vec.Select(spent > 0, left / _par + fee, Base);
            Quote += spent;
            Solve(spent > 0);
            return (gross - fee, fee * spot);
        }

        public void Add(Vec baseFee, Vec quoteFee)
        {
            Base += baseFee;
            Quote += quoteFee;
            Solve((baseFee + quoteFee) > 0);
        }

        public readonly Mask IsOutside(Vec fair) => Arbitrage.Pays(Spot, Gamma, fair);

        public readonly Arbitrage ArbitrageTo(Vec fair)
        {
            var isUp = Gamma * fair > Spot;
            Vec ratio = 1;
            var (first, second) = _curve.At(Vec.Select(isUp, Gamma * fair, fair / Gamma) / _par, ref ratio);
            Vec coins = first * _d / _par - Base, quote = second * _d - Quote;
            var quoteIn = Vec.Where(isUp, Vec.Max(quote, 0));
            var baseIn = Vec.Where(!isUp, Vec.Max(coins, 0));
            var baseOut = Vec.Where(isUp, Vec.Max(-coins, 0) * Gamma);
            var quoteOut = Vec.Where(!isUp, Vec.Max(-quote, 0) * Gamma);
            return Arbitrage.At(fair, quoteIn, baseOut, baseIn, quoteOut);
        }

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair)
        {
            Base += trade.BaseIn - trade.BaseOut;
            Quote += trade.QuoteIn - trade.QuoteOut;
            Solve(acts);
            return (1 - Gamma) / Gamma * (trade.QuoteOut + trade.BaseOut * fair);
        }

        public readonly void Publish(int i, Vec market)
        {
            Vec held = Base * _par, x = held / _d, y = Quote / _d, price = _curve.Price(x, y, 1);
            var value = price * x + y;
            var hold = price * own.BaseStart[i] + own.ShareStart[i];
            own.Invariant[i] = _d;
            own.LiquidityPool.Tvl[i] = value * _d;
            own.LiquidityPool.ImpermanentLoss[i] = Vec.Clamp(value / hold - 1, -1.0, 0);
            own.Imbalance[i] = held / (held + Quote);
            own.DepegGain[i] = _curve.PricePerShare(x, y, price);
            Vec ratio = 1, ratioUp = 1;
            for (var move = 0; move < LiquidityLadder.Points; move++)
            {
                var (down, less) = _curve.At(price * LiquidityLadder.SellPrices[move], ref ratio);
                var (_, up) = _curve.At(price * LiquidityLadder.BuyPrices[move], ref ratioUp);
                own.Exchange.SellDepths[move, i] = Vec.Max(down - x, 0) * _d / _par;
                own.Exchange.BuyDepths[move, i] = Vec.Max(up - y, 0) * _d;
                if (move == LiquidityLadder.Percent)
                {
                    own.PoolReport.Depth100[i] = Vec.Max(y - less, 0) * _d;
                }
            }
        }

        private void Solve(Mask changed)
        {
            if (changed.Any)
            {
                _d = Vec.Select(changed, _curve.Invariant(Base * _par, Quote, _d), _d);
            }
        }
    }
}
