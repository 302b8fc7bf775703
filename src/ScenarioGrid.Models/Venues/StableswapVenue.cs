using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// A stableswap pool of pegged coins. It is very deep at the peg, but is quickly drained of the healthy coins after a
/// depeg.
/// </summary>
/// <remarks>
/// <para>
/// The pool has n coins and the amplification A. Its balances are x (the base coin, valued at par) and y (the other n -
/// 1 coins together). The first equation defines the invariant D and is solved by Newton's method. P is its product
/// term. The loss rate is the annual loss to arbitrageurs as a share of the pool's value. The moving average ema is in
/// quote coins, and a block lasts h seconds.
/// </para>
/// <code>
/// n * A * (x + y) + D = n * A * D + P
/// P             = D^(n+1) / (n * x * (n * y / (n-1))^(n-1))
/// par           = peg * price of the quote coin
/// spot          = par * (n * A + P / x) / (n * A + P * (n-1) / y)
/// loss rate     = volatility^2 / 2 * price^2 * |dx / dprice| / value of the pool
/// imbalance     = x / (x + y)
/// decay         = 2^(-h / emaHalfLife)
/// ema(t)        = ema(t-1)^decay * spot(t-1)^(1 - decay)
/// </code>
/// <para>
/// The fee is charged on the output and stays in the reserves. Noise traders, providers, arbitrageurs, the fee and the
/// circuit breaker work as in <c>constant-product-venue</c>.
/// </para>
/// <para>
/// The other coins are assumed to hold their peg to each other. Arbitrageurs keep them balanced, so an order is paid
/// from all of them equally. A large, immediate swap into just one of them would receive less than this model reports.
/// </para>
/// <para>
/// With a <c>quoteMarket</c>, the quote is a separate coin. Its reserve is reported in US dollars and revalued every
/// tick, and the conservation check records the change as <c>revalued</c>. The pool starts at the market price, and is
/// balanced if that price equals the peg. If the invariant does not converge, it becomes NaN and the configuration
/// fails with an error that names the path and tick.
/// </para>
/// <para>
/// Source: Egorov, "StableSwap" (2019); curve-contract @574f4402, tests/simulation.py. The moving average follows
/// stableswap-ng, but its half-life is unverified.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   usdc: {kind: peg-market}
///   pool: {kind: stableswap-venue, market: usdc, liquidity: 100M USD,
///     amplification: 100, fee: 4 bps}
/// </code></example>
[Component("stableswap-venue", Family.Venues)]
[Protocol("Curve", Scope = "Follows the StableSwap invariant. Cryptoswap pools and crvUSD are not modelled.")]
[Slot(
    "quoteMarket",
    "Market of the token in which prices are quoted. Its depeg revalues the quote reserve. Sellers receive that "
    + "token's dollar value without selling it, unless they use a venue-route. Without it, the quote is the dollar.",
    IsMarket = true)]
[DefiningMechanism("a pool that charges a fee and follows the market through arbitrage", "arbitrage", "fee")]
[MainParameters(
    "liquidity", "amplification", "fee", "coins", "peg", "refillTime", "emaHalfLife", "turnover", "arbitrage",
    "liquiditySpeed")]
[MainMeasures("slippage", "imbalance", "impermanentLoss", "fees")]
public sealed class StableswapVenue : Venue
{
    private readonly double _scaledAmplification;
    private readonly double _peg;
    private readonly double _emaLogDecayPerSecond;
    private readonly double _initialValue;
    private readonly double _initialQuote;
    private readonly int _coins;
    private double _emaDecay;

    public StableswapVenue(Parameters p)
        : base(new VenuePorts(isLadder: true, p.ArbitrageLag))
    {
        LiquidityPool = new LiquidityPool(p, VenuePorts, PoolReport);
        _coins = (int)p.Coins;
        _initialValue = p.Liquidity;
        _scaledAmplification = _coins * p.Amplification;
        Shape = _coins == 2
            ? new StableShape<StablePair>(_scaledAmplification, _coins)
            : new StableShape<StableBasket>(_scaledAmplification, _coins);
        _peg = p.Peg;
        _emaLogDecayPerSecond = -LaneMath.Log(2) / p.EmaHalfLife;
        var depthShare = BalancesAt(1 + ConstantProduct.DepthMove).Others[0] - (_coins - 1.0) / _coins;
        _initialQuote = p.Liquidity * depthShare / ConstantProduct.BuyDepth(1);
    }

    public sealed record Parameters : PoolParameters
    {
        public Parameters()
        {
            Fee = new(0.0004);
            Users = new() { CalmVolatility = new(0.02) };
            Providers = new() { Hurdle = new(0.02) };
        }

        /// <summary>
        /// Amplification coefficient A as Curve stores it (A n^(n-1)). A higher value keeps the price near the peg at
        /// larger imbalances. The stETH pool uses 50 and 3pool uses 2000 (unverified).
        /// </summary>
        [Bounds(1, 1e6)] public Quantity<Number> Amplification { get; init; } = new(100);

        /// <summary>
        /// Number of coins in the pool: the base coin, plus healthy coins that trade at par with each other. The stETH
        /// pool has 2 and 3pool has 3.
        /// </summary>
        [Bounds(2, 8, IsInteger = true)] public Quantity<Count> Coins { get; init; } = new(2);

        /// <summary>
        /// Price of the base coin in quote coins when the pool is balanced. Use 0 for the ratio of the initial market
        /// prices.
        /// </summary>
        [DisplayName("peg", Zero = "initial price")]
        [Bounds(0, 1e6)] public Quantity<Number> Peg { get; init; } = new(0);

        /// <summary>
        /// Half-life of the pool's moving average price, which oracles can read. The default is 600 s (unverified).
        /// </summary>
        [DelaysLosses(Multiple = 4)]
        [Bounds(1, 2_592_000)] public Quantity<Second> EmaHalfLife { get; init; } = new(600);
    }

    /// <summary>Trading logic of the pool.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>Measures of depth, the providers' return and unfilled orders.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>
    /// Price of the quote coin. Without a quote market, the quote is the US dollar and the price is 1.
    /// </summary>
    public Lane<UsdPerToken> QuotePrice { get; } = Lane.Input<UsdPerToken>("quoteMarket.price", fallback: 1);

    /// <summary>
    /// Moving average of the spot price in quote coins up to the previous block, converted to dollars at the quote
    /// coin's current price.
    /// </summary>
    [Bounds(0)] public Lane<UsdPerToken> Ema { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>The invariant D, which is the pool's value if all coins were at par.</summary>
    [Bounds(0)] public Lane<Usd> Invariant { get; } = Lane.State<Usd>(1);

    /// <summary>
    /// Largest share of the base coin in the pool, valued at par. A share above 1/n (one half in a two-coin pool)
    /// indicates selling pressure on the base coin.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> Imbalance { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Gain or loss on the quote reserve from changes in the quote coin's price.</summary>
    [Inflow("usd")] public Lane<Usd> Revalued { get; } = Lane.State<Usd>();

    /// <summary>Price of the base coin in quote coins when the pool is balanced.</summary>
    public Lane<Number> PegRatio { get; } = Lane.State<Number>(1);

    /// <summary>Price of the quote coin at which the reserves are currently valued.</summary>
    public Lane<UsdPerToken> PreviousQuotePrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Log of the moving average, in quote coins.</summary>
    public Lane<Number> LogEma { get; } = Lane.State<Number>();

    /// <summary>Log of the spot price at the end of the tick, in quote coins.</summary>
    public Lane<Number> LogSpot { get; } = Lane.State<Number>();

    /// <summary>Initial base reserve at par, divided by the invariant.</summary>
    public Lane<Number> InitialBaseShare { get; } = Lane.State<Number>(0.5);

    /// <summary>Initial quote reserve, divided by the invariant.</summary>
    public Lane<Number> InitialQuoteShare { get; } = Lane.State<Number>(0.5);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        LiquidityPool.GetTickLimits(blockSeconds);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidityPool.GetResponseTime();

    protected override void Start(in Tick tick, int i)
    {
        var market = VenuePorts.MarketPrice[i];
        var ratio = market / QuotePrice[i];
        PegRatio[i] = _peg > 0 ? _peg : ratio;
        var par = PegRatio[i] * QuotePrice[i];
        (InitialBaseShare[i], InitialQuoteShare[i]) = BalancesAt(market / par);
        Invariant[i] = _initialValue / (InitialBaseShare[i] * market / par + InitialQuoteShare[i]);
        VenuePorts.ReserveBase[i] = InitialBaseShare[i] * Invariant[i] / par;
        VenuePorts.ReserveQuote[i] = InitialQuoteShare[i] * Invariant[i];
        PreviousQuotePrice[i] = QuotePrice[i];
        LogSpot[i] = LaneMath.Log(ratio);
        LogEma[i] = LogSpot[i];
        Ema[i] = market;
        if (_coins == 2)
        {
            LiquidityPool.Start(i, new StableswapCurve<StablePair>(this, i));
        }
        else
        {
            LiquidityPool.Start(i, new StableswapCurve<StableBasket>(this, i));
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        LiquidityPool.Begin(tick, _initialQuote);
        _emaDecay = LaneMath.Exp(tick.Seconds * _emaLogDecayPerSecond);
    }

    protected override void Quote(in Tick tick, int i)
    {
        Revalue(i);
        if (_coins == 2)
        {
            LiquidityPool.Quote(tick, i, new StableswapCurve<StablePair>(this, i));
        }
        else
        {
            LiquidityPool.Quote(tick, i, new StableswapCurve<StableBasket>(this, i));
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        if (_coins == 2)
        {
            LiquidityPool.Step(tick, i, new StableswapCurve<StablePair>(this, i));
        }
        else
        {
            LiquidityPool.Step(tick, i, new StableswapCurve<StableBasket>(this, i));
        }

        // The average lags by one block, so only the first block of a tick adds the previous tick's price.
        var logSpot = LaneMath.Log(VenuePorts.Spot[i] / QuotePrice[i]);
        var laterSeconds = Vec.Max(tick.Seconds - VenuePorts.RefillPorts.BlockInterval[i], 0);
        var laterDecay = LaneMath.Exp(laterSeconds * _emaLogDecayPerSecond);
        LogEma[i] = _emaDecay * LogEma[i] + (laterDecay - _emaDecay) * LogSpot[i] + (1 - laterDecay) * logSpot;
        LogSpot[i] = logSpot;
        Ema[i] = LaneMath.Exp(LogEma[i]) * QuotePrice[i];
    }

    /// <summary>Revalues the quote reserve at the quote coin's new price.</summary>
    private void Revalue(int i)
    {
        var factor = QuotePrice[i] / PreviousQuotePrice[i];
        var revaluedQuote = VenuePorts.ReserveQuote[i] * factor;
        Revalued[i] = revaluedQuote - VenuePorts.ReserveQuote[i];
        VenuePorts.ReserveQuote[i] = revaluedQuote;
        Invariant[i] *= factor;
        PreviousQuotePrice[i] = QuotePrice[i];
    }

    /// <summary>
    /// Returns the balances, divided by D, at which the base coin has the given price relative to par.
    /// </summary>
    private (Vec First, Vec Others) BalancesAt(Vec price)
    {
        Vec ratio = 1;
        return _coins == 2
            ? StablePair.Create(_scaledAmplification, _coins).BalancesAtPrice(price, ref ratio)
            : StableBasket.Create(_scaledAmplification, _coins).BalancesAtPrice(price, ref ratio);
    }

    private struct StableswapCurve<TCurve>(StableswapVenue venue, int i) : IPoolCurve
        where TCurve : struct, IStableCurve<TCurve>
    {
        private readonly TCurve _curve = TCurve.Create(venue._scaledAmplification, venue._coins);
        private readonly Vec _par = venue.PegRatio[i] * venue.QuotePrice[i];
        private Vec _invariant = venue.Invariant[i];

        public static int SwapsPerPush => 4;

        public Vec Gamma { get; set; }

        public Vec Base { get; private set; } = venue.VenuePorts.ReserveBase[i];

        public Vec Quote { get; private set; } = venue.VenuePorts.ReserveQuote[i];

        public readonly Vec Spot => _par * _curve.Price(Base * _par, Quote, _invariant);

        public readonly Vec ToBase(Vec value) => value / Spot;

        public readonly Vec RelativeDepth() => (Base * Spot + Quote) / venue._initialValue;

        public readonly Vec LossRate(Vec sigma)
        {
            var x = Base * _par / _invariant;
            var y = Quote / _invariant;
            var price = _curve.Price(x, y, 1);
            return 0.5 * sigma * sigma * price * _curve.Elasticity(x, y) / (price * x + y);
        }

        public void Scale(Vec factor)
        {
            Base = Base * factor;
            Quote = Quote * factor;
            _invariant = _invariant * factor;
        }

        public readonly Vec SellLimit(double share) => share >= 1
            ? double.PositiveInfinity
            : Vec.Max(_curve.FirstBalance(Quote * (1 - share), _invariant) / _par - Base, 0);

        public readonly Vec BuyLimit(double share) => share >= 1
            ? double.PositiveInfinity
            : Vec.Max(_curve.OtherBalances(Base * (_par * (1 - share)), _invariant) - Quote, 0);

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var (gross, remaining) = _curve.Sell(sold * _par, Base * _par, Quote, _invariant);
            gross = Vec.Min(Vec.Where(sold > 0, gross), Quote);
            var fee = (1 - Gamma) * gross;
            Base += sold;
            Quote = Vec.Select(sold > 0, remaining + fee, Quote);
            UpdateInvariant(sold > 0);
            return (gross - fee, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var baseAtPar = Base * _par;
            var spot = Spot;
            var (gross, remaining) = _curve.Buy(spent, baseAtPar, Quote, _invariant);
            gross = Vec.Min(Vec.Where(spent > 0, gross), baseAtPar) / _par;
            var fee = (1 - Gamma) * gross;
            Base = Vec.Select(spent > 0, remaining / _par + fee, Base);
            Quote += spent;
            UpdateInvariant(spent > 0);
            return (gross - fee, fee * spot);
        }

        public void AddFees(Vec baseFee, Vec quoteFee)
        {
            Base += baseFee;
            Quote += quoteFee;
            UpdateInvariant((baseFee + quoteFee) > 0);
        }

        public readonly Mask IsOutsideFeeBand(Vec fair) => Arbitrage.IsProfitable(Spot, Gamma, fair);

        public readonly Arbitrage ArbitrageTo(Vec fair)
        {
            var raisesPrice = Gamma * fair > Spot;
            Vec ratio = 1;
            var targetPrice = Vec.Select(raisesPrice, Gamma * fair, fair / Gamma);
            var (baseShare, quoteShare) = _curve.BalancesAtPrice(targetPrice / _par, ref ratio);
            var baseChange = baseShare * _invariant / _par - Base;
            var quoteChange = quoteShare * _invariant - Quote;
            var quoteIn = Vec.Where(raisesPrice, Vec.Max(quoteChange, 0));
            var baseIn = Vec.Where(!raisesPrice, Vec.Max(baseChange, 0));
            var baseOut = Vec.Where(raisesPrice, Vec.Max(-baseChange, 0) * Gamma);
            var quoteOut = Vec.Where(!raisesPrice, Vec.Max(-quoteChange, 0) * Gamma);
            return Arbitrage.Create(fair, quoteIn, baseOut, baseIn, quoteOut);
        }

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair)
        {
            Base += trade.BaseIn - trade.BaseOut;
            Quote += trade.QuoteIn - trade.QuoteOut;
            UpdateInvariant(acts);
            return (1 - Gamma) / Gamma * (trade.QuoteOut + trade.BaseOut * fair);
        }

        public readonly void Store(int i) => venue.Invariant[i] = _invariant;

        public readonly void Publish(int i, Vec market)
        {
            var baseAtPar = Base * _par;
            var x = baseAtPar / _invariant;
            var y = Quote / _invariant;
            venue.LiquidityPool.SpotValue[i] = (_curve.Price(x, y, 1) * x + y) * _invariant;
            var price = market / _par;
            var value = price * x + y;
            var buyAndHoldValue = price * venue.InitialBaseShare[i] + venue.InitialQuoteShare[i];
            venue.LiquidityPool.ImpermanentLoss[i] = Vec.Clamp(1 - value / buyAndHoldValue, 0, 1);
            venue.Imbalance[i] = baseAtPar / (baseAtPar + Quote);
        }

        public readonly void PublishLadder(int i)
        {
            venue.PoolReport.CurveAnchor[i] = _par;
            venue.PoolReport.CurveScale[i] = _invariant;
            var x = Base * _par / _invariant;
            var y = Quote / _invariant;
            var price = _curve.Price(x, y, 1);

            // Each search for the balances starts from the ratio of the balances that the previous one found.
            Vec ratioBelow = 1;
            Vec ratioAbove = 1;
            for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
            {
                var priceBelow = price * LiquidityLadder.SellPrices[point];
                var priceAbove = price * LiquidityLadder.BuyPrices[point];
                var (baseBelow, quoteBelow, quoteAbove) =
                    _curve.RungAt(priceBelow, priceAbove, ref ratioBelow, ref ratioAbove);
                venue.VenuePorts.SellDepths[point, i] = Vec.Max(baseBelow - x, 0) * _invariant / _par;
                venue.VenuePorts.BuyDepths[point, i] = Vec.Max(quoteAbove - y, 0) * _invariant;
                if (point == LiquidityLadder.OnePercentIndex)
                {
                    venue.PoolReport.Depth100[i] = Vec.Max(y - quoteBelow, 0) * _invariant;
                }
            }
        }

        private void UpdateInvariant(Mask changed)
        {
            if (changed.Any)
            {
                _invariant = Vec.Select(changed, _curve.Invariant(Base * _par, Quote, _invariant), _invariant);
            }
        }
    }
}
