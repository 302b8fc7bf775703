using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// A weighted pool, in which one coin has a larger share of the value than the other. Providers keep more exposure to
/// that coin and lose less to arbitrageurs, but the pool is less deep.
/// </summary>
/// <remarks>
/// <para>
/// The reserves are x (base, weight w) and y (quote, weight 1 - w). Fees stay in the reserves. Noise traders,
/// providers, arbitrageurs, the fee and the circuit breaker work as in <c>constant-product-venue</c>. The loss rate is
/// the annual loss to arbitrageurs as a share of the pool's value. x' and y' are the reserves after trades have
/// multiplied the spot price by m.
/// </para>
/// <code>
/// x^w * y^(1-w)  = constant
/// spot price     = y * w / (x * (1 - w))
/// value          = y / (1 - w)
/// loss rate      = w * (1 - w) * volatility^2 / 2
/// quote paid out = y * (1 - (x / (x + (1 - fee) * base sold))^(w / (1-w)))
/// x'             = x * m^(w-1)
/// y'             = y * m^w
/// </code>
/// <para>Source: Martinelli and Mushegian, "Balancer" (2019); Evans (2020).</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: weighted-venue, market: eth, liquidity: 100M USD,
///     weightBase: 80 %, fee: 30 bps}
/// </code></example>
[Component("weighted-venue", Family.Venues)]
[Protocol("Balancer", Scope = "Models a weighted pool of two coins.")]
[DefiningMechanism("a pool that charges a fee and follows the market through arbitrage", "arbitrage", "fee")]
[MainParameters(
    "liquidity", "weightBase", "fee", "refillTime", "arbitrage", "turnover", "tradeSize", "hurdle", "liquiditySpeed",
    "breakerThreshold")]
[MainMeasures("slippage", "fees", "impermanentLoss", "lossVersusRebalancing")]
public sealed class WeightedVenue : Venue
{
    private readonly double _weight;
    private readonly double _weightRatio;
    private readonly double _depthShare;
    private readonly double _initialValue;
    private readonly double _initialQuote;
    private readonly double[] _sellDepths;
    private readonly double[] _buyDepths;

    public WeightedVenue(Parameters p)
        : base(new VenuePorts(isLadder: true, p.ArbitrageLag))
    {
        LiquidityPool = new LiquidityPool(p, VenuePorts, PoolReport);
        _weight = p.WeightBase;
        Shape = new WeightedShape(_weight);
        _initialValue = p.Liquidity;
        _weightRatio = _weight / (1 - _weight);
        _sellDepths = RelativeDepths(_weight - 1, LiquidityLadder.SellPrices);
        _buyDepths = RelativeDepths(_weight, LiquidityLadder.BuyPrices);
        _depthShare = -LaneMath.Expm1(_weight * LaneMath.Log1p(-ConstantProduct.DepthMove));
        var depth = (1 - _weight) * p.Liquidity * _buyDepths[LiquidityLadder.OnePercentIndex];
        _initialQuote = depth / ConstantProduct.BuyDepth(1);

        static double[] RelativeDepths(double power, ReadOnlySpan<double> prices) =>
            [.. prices.ToArray().Select(multiple => LaneMath.Expm1(power * LaneMath.Log(multiple)))];
    }

    /// <inheritdoc cref="PoolParameters"/>
    public sealed record Parameters : PoolParameters
    {
        /// <summary>Weight of the base coin in the pool's value. The default matches Balancer's 80/20 pools.</summary>
        [Sourced("Balancer")]
        [Bounds(0.01, 0.99)] public Quantity<Fraction> WeightBase { get; init; } = new(0.8);
    }

    /// <summary>Trading logic of the pool.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>Measures of depth, the providers' return and unfilled orders.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>Initial spot price.</summary>
    public Lane<UsdPerToken> InitialSpot { get; } = Lane.State<UsdPerToken>(1);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        LiquidityPool.GetTickLimits(blockSeconds);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidityPool.GetResponseTime();

    protected override void Start(in Tick tick, int i)
    {
        InitialSpot[i] = VenuePorts.MarketPrice[i];
        VenuePorts.ReserveBase[i] = _weight * _initialValue / InitialSpot[i];
        VenuePorts.ReserveQuote[i] = (1 - _weight) * _initialValue;
        LiquidityPool.Start(i, new WeightedCurve(this, i));
    }

    protected override void BeginTick(in Tick tick) => LiquidityPool.Begin(tick, _initialQuote);

    protected override void Quote(in Tick tick, int i) => LiquidityPool.Quote(tick, i, new WeightedCurve(this, i));

    protected override void Step(in Tick tick, int i) => LiquidityPool.Step(tick, i, new WeightedCurve(this, i));

    private struct WeightedCurve(WeightedVenue venue, int i) : IPoolCurve
    {
        /// <summary>
        /// Share of the initial reserves that no trade can withdraw, because the price is undefined at a reserve of 0.
        /// </summary>
        private const double MinReserveShare = 1e-12;

        private readonly Vec _minBase = MinReserveShare * venue._weight * venue._initialValue / venue.InitialSpot[i];
        private readonly double _minQuote = MinReserveShare * ((1 - venue._weight) * venue._initialValue);
        private Reserves _reserves = new(venue.VenuePorts.ReserveBase[i], venue.VenuePorts.ReserveQuote[i]);

        public Vec Gamma { get; set; }

        public readonly Vec Base => _reserves.Base;

        public readonly Vec Quote => _reserves.Quote;

        public readonly Vec Spot => WeightedPool.Spot(Base, Quote, venue._weight);

        public readonly Vec ToBase(Vec value) => value / Spot;

        public readonly Vec RelativeDepth() => Quote / ((1 - venue._weight) * venue._initialValue);

        public readonly Vec LossRate(Vec sigma) => WeightedPool.LossRate(sigma, venue._weight);

        public void Scale(Vec factor) => _reserves.Scale(factor);

        public readonly Vec SellLimit(double share) =>
            WeightedPool.AmountIn(share * Quote, Base, Quote, venue._weightRatio, Gamma);

        public readonly Vec BuyLimit(double share) =>
            WeightedPool.AmountIn(share * Base, Quote, Base, 1 / venue._weightRatio, Gamma);

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var fee = (1 - Gamma) * sold * Spot;
            var maxOut = Vec.Max(Quote - _minQuote, 0);
            var quoteOut = Vec.Min(WeightedPool.AmountOut(sold, Base, Quote, venue._weightRatio, Gamma), maxOut);

            // The minimum would be lost in rounding when subtracted from a large reserve, so it is enforced separately.
            _reserves.Base = Base + sold;
            _reserves.Quote = Vec.Max(Quote - quoteOut, Vec.Min(Quote, _minQuote));
            return (quoteOut, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var maxOut = Vec.Max(Base - _minBase, 0);
            var bought = Vec.Min(WeightedPool.AmountOut(spent, Quote, Base, 1 / venue._weightRatio, Gamma), maxOut);
            _reserves.Base = Vec.Max(Base - bought, Vec.Min(Base, _minBase));
            _reserves.Quote = Quote + spent;
            return (bought, (1 - Gamma) * spent);
        }

        public void AddFees(Vec baseFee, Vec quoteFee) => _reserves.Add(baseFee, quoteFee);

        public readonly Mask IsOutsideFeeBand(Vec fair) => Arbitrage.IsProfitable(Spot, Gamma, fair);

        public readonly Arbitrage ArbitrageTo(Vec fair) =>
            WeightedPool.ArbitrageTo(Base, Quote, venue._weight, Gamma, fair);

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair) => _reserves.Apply(trade, Gamma, fair);

        public readonly void Store(int i)
        {
            // The reserves are the whole state.
        }

        public readonly void Publish(int i, Vec market)
        {
            venue.LiquidityPool.SpotValue[i] = Quote / (1 - venue._weight);
            venue.PoolReport.Depth100[i] = Quote * venue._depthShare;
            var initial = venue.InitialSpot[i];
            var loss = WeightedPool.ImpermanentLoss(Spot / initial, market / initial, venue._weight);
            venue.LiquidityPool.ImpermanentLoss[i] = Vec.Max(loss, 0);
        }

        public readonly void PublishLadder(int i)
        {
            venue.PoolReport.CurveAnchor[i] = Spot;
            venue.PoolReport.CurveScale[i] = Quote / (1 - venue._weight);
            for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
            {
                venue.VenuePorts.SellDepths[point, i] = Base * venue._sellDepths[point];
                venue.VenuePorts.BuyDepths[point, i] = Quote * venue._buyDepths[point];
            }
        }
    }
}
