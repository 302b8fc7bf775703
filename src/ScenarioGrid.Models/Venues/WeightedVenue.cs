using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A weighted pool: one coin makes up more of it than the other, so that its holders stay exposed to that
/// coin and lose less to arbitrageurs, at less depth.</summary>
/// <remarks>
/// <para>The curve, reserves x (base, weight w) and y (quote, weight 1 - w), g = 1 - fee(t); the fee stays in the
/// reserves. Users, providers, arbitrageurs, fee and breaker are those of <c>constant-product-venue</c>:</para>
/// <code>
/// x^w y^(1-w) = k       spot = y w / (x (1 - w))       value = y / (1 - w)       loss rate = w (1-w) volatility^2/2
/// out(a)  = y (1 - (x / (x + g a))^(w/(1-w)))           arbitrage: m = the price reached over the spot,
///                                                       x m^(w-1), y m^w
/// depth   = x ((1 - u)^(w-1) - 1) base down by u,       y ((1 + u)^w - 1) quote up by u
/// </code>
/// <para>Source: Martinelli and Mushegian, "Balancer" (2019); Evans (2020).</para>
/// </remarks>
[Component("weighted-venue", Family.Venues)]
public sealed class WeightedVenue : Venue
{
    private readonly double _weight, _power, _taken, _valueStart, _quoteStart;
    private readonly double[] _sellDepths, _buyDepths;

    public WeightedVenue(Parameters p)
        : base(new Exchange(isLadder: true, p.ArbitrageLag))
    {
        LiquidityPool = new LiquidityPool(p, Exchange, PoolReport);
        (_weight, _valueStart) = (p.WeightBase, p.Liquidity);
        _power = _weight / (1 - _weight);
        _sellDepths = Moved(_weight - 1, LiquidityLadder.SellPrices);
        _buyDepths = Moved(_weight, LiquidityLadder.BuyPrices);
        _taken = -LaneMath.Expm1(_weight * LaneMath.Log1p(-ConstantProduct.DepthMove));
        var depth = (1 - _weight) * p.Liquidity * _buyDepths[LiquidityLadder.Percent];
        _quoteStart = depth / ConstantProduct.BuyDepth(1);

        static double[] Moved(double power, ReadOnlySpan<double> prices) =>
            [.. prices.ToArray().Select(multiple => LaneMath.Expm1(power * LaneMath.Log(multiple)))];
    }

    /// <inheritdoc cref="PoolParameters"/>
    public sealed record Parameters : PoolParameters
    {
        /// <summary>Share of the base in the value of the pool (Balancer's 80/20 pools).</summary>
        [Bounds(0.01, 0.99)] public Quantity<Fraction> WeightBase { get; init; } = new(0.8);
    }

    /// <summary>What trades with the curve.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>What its providers earn, and what it leaves unfilled.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>Spot at the start.</summary>
    public Lane<UsdPerToken> SpotStart { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i)
    {
        SpotStart[i] = Exchange.MarketPrice[i];
        Exchange.ReserveBase[i] = _weight * _valueStart / SpotStart[i];
        Exchange.ReserveQuote[i] = (1 - _weight) * _valueStart;
        LiquidityPool.Start(i, new Weighted(this, i));
    }

    protected override void Begin(in Tick tick) => LiquidityPool.Begin(tick, _quoteStart);

    protected override void Step(in Tick tick, int i) => LiquidityPool.Step(tick, i, new Weighted(this, i));

    private struct Weighted(WeightedVenue own, int i) : IPoolCurve
    {
        /// <summary>Share of the first reserves that no trade takes: a reserve of exactly 0 has no price.</summary>
        private const double Least = 1e-12;

        private readonly Vec _leastBase = Least * own._weight * own._valueStart / own.SpotStart[i];
        private readonly double _leastQuote = Least * ((1 - own._weight) * own._valueStart);
        private Reserves _held = new(own.Exchange.ReserveBase[i], own.Exchange.ReserveQuote[i]);

        public Vec Gamma { get; set; }

        public readonly Vec Base => _held.Base;

        public readonly Vec Quote => _held.Quote;

        public readonly Vec Spot => WeightedPool.Spot(Base, Quote, own._weight);

        public readonly Vec Coins(Vec value) => value / Spot;

        public readonly Vec Depth() => Quote / ((1 - own._weight) * own._valueStart);

        public readonly Vec LossRate(Vec sigma) => WeightedPool.LossRate(sigma, own._weight);

        public void Scale(Vec factor) => _held.Scale(factor);

        public readonly Vec SellLimit(double share) =>
            WeightedPool.In(share * Quote, Base, Quote, own._power, Gamma);

        public readonly Vec BuyLimit(double share) =>
            WeightedPool.In(share * Base, Quote, Base, 1 / own._power, Gamma);

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var fee = (1 - Gamma) * sold * Spot;
            var most = Vec.Max(Quote - _leastQuote, 0);
            var taken = Vec.Min(WeightedPool.Out(sold, Base, Quote, own._power, Gamma), most);

            // What stays is lost in the rounding of a large reserve, so it is held by itself.
            (_held.Base, _held.Quote) = (Base + sold, Vec.Max(Quote - taken, Vec.Min(Quote, _leastQuote)));
            return (taken, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var most = Vec.Max(Base - _leastBase, 0);
            var bought = Vec.Min(WeightedPool.Out(spent, Quote, Base, 1 / own._power, Gamma), most);
            (_held.Base, _held.Quote) = (Vec.Max(Base - bought, Vec.Min(Base, _leastBase)), Quote + spent);
            return (bought, (1 - Gamma) * spent);
        }

        public void Add(Vec baseFee, Vec quoteFee) => _held.Add(baseFee, quoteFee);

        public readonly Mask IsOutside(Vec fair) => Arbitrage.Pays(Spot, Gamma, fair);

        public readonly Arbitrage ArbitrageTo(Vec fair) =>
            WeightedPool.ArbitrageTo(Base, Quote, own._weight, Gamma, fair);

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair) => _held.Apply(trade, Gamma, fair);

        public readonly void Publish(int i, Vec market)
        {
            own.LiquidityPool.Tvl[i] = Quote / (1 - own._weight);
            own.PoolReport.Depth100[i] = Quote * own._taken;
            var loss = WeightedPool.ImpermanentLoss(Spot / own.SpotStart[i], own._weight);
            own.LiquidityPool.ImpermanentLoss[i] = Vec.Min(loss, 0);
            for (var move = 0; move < LiquidityLadder.Points; move++)
            {
                own.Exchange.SellDepths[move, i] = Base * own._sellDepths[move];
                own.Exchange.BuyDepths[move, i] = Quote * own._buyDepths[move];
            }
        }
    }
}
