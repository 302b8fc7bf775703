using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Bonds;

/// <summary>A pool of principal tokens and the yield-bearing asset that they come from, on the curve of Notional and
/// Pendle.</summary>
/// <remarks>
/// <para>The curve is that of <see cref="NotionalCurve"/>, T years before maturity; it ends where tokens are 96 % of
/// the pool, or cost what they pay. Users, providers, arbitrageurs and breaker are those of
/// <c>constant-product-venue</c>:</para>
/// <code>
/// 1 - fee(t) = (1 - fee)^T                          fee is that of a year: a part of the rate, and not of the price
/// left       = reserveShare fee                     goes to the protocol, the rest stays in the pool
/// quote     *= asset value(t) / asset value(t-1)    its yield, its price and slashings
/// depth      = tokens sold in one trade that brings sqrt(1 - u) of the spot for each, as a constant product does that
///              is as deep down to a fall by u
/// </code>
/// <para>At the start half of the pool by face value are tokens. From a day before maturity on the curve is that of a
/// day (own choice).</para>
/// <para>Source: Pendle V2, AMM white paper and MarketMathCore.sol @e8c2cca4.</para>
/// </remarks>
[Component("principal-token-venue", Family.Venues)]
public sealed class PrincipalTokenVenue : Venue
{
    private const double DayYears = 86_400 / Tick.YearSeconds;

    /// <summary>Share of its tokens below which what a pool still takes is no depth: it is full.</summary>
    private const double RoomLeast = 1e-3;

    private readonly Parameters _p;

    public PrincipalTokenVenue(Parameters p)
        : base(new Exchange(isLadder: true, p.ArbitrageLag)) =>
        (_p, LiquidityPool) = (p, new LiquidityPool(p, Exchange, PoolReport));

    /// <inheritdoc cref="PoolParameters"/>
    public sealed record Parameters : PoolParameters
    {
        /// <summary>A fee of 0.1 % for a year to maturity; providers earn the yield of the asset besides, and ask for
        /// no more.</summary>
        public Parameters() => (Fee, Providers) = (new(0.001), new() { Hurdle = new(0) });

        /// <summary>Yield at which tokens make up 90 % of the pool: beyond it there is little left to sell them
        /// for.</summary>
        [Bounds(0.001, 10)] public Quantity<PerYear> YieldMax { get; init; } = new(0.3);

        /// <summary>Share of the fee that leaves the pool (Pendle).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> ReserveShare { get; init; } = new(0.8);
    }

    /// <summary>What trades with the curve.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>What its providers earn, and what it leaves unfilled.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>Time until the tokens pay.</summary>
    public Lane<Second> TimeLeft { get; } = Lane.Input<Second>("market.timeLeft");

    /// <summary>What they would be paid now: the unit of the curve.</summary>
    public Lane<UsdPerToken> FaceValue { get; } = Lane.Input<UsdPerToken>("market.faceValue");

    /// <summary>Value of the asset in the pool, with its yield.</summary>
    public Lane<UsdPerToken> AssetValue { get; } = Lane.Input<UsdPerToken>("market.assetValue");

    /// <summary>That value at the last tick.</summary>
    public Lane<UsdPerToken> AssetSeen { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>How flat the curve is.</summary>
    public Lane<Number> ScalarRoot { get; } = Lane.State<Number>(1);

    /// <summary>Tokens that providers would have if nobody had traded.</summary>
    public Lane<Token> HeldBase { get; } = Lane.State<Token>();

    /// <summary>What they would have of the asset.</summary>
    public Lane<Usd> HeldQuote { get; } = Lane.State<Usd>();

    /// <summary>Yield to maturity at which the pool stands, continuous.</summary>
    [Bounds(0)] public Lane<PerYear> ImpliedYield { get; } = Lane.Output<PerYear>(0, Over.Max);

    /// <summary>What the asset held has gained in value in the tick.</summary>
    public Lane<Usd> Grown { get; } = Lane.State<Usd>();

    protected override void Start(in Tick tick, int i)
    {
        var (years, worth) = (Years(i), Vec.Min(Exchange.MarketPrice[i] / FaceValue[i], 1));
        (AssetSeen[i], Grown[i]) = (AssetValue[i], 0);
        ImpliedYield[i] = -LaneMath.Log(worth) / years;
        ScalarRoot[i] = NotionalCurve.RootFor(1 / worth, LaneMath.Exp(_p.YieldMax * years), years);
        Exchange.ReserveQuote[i] = HeldQuote[i] = _p.Liquidity / (1 + worth);
        Exchange.ReserveBase[i] = HeldBase[i] = Exchange.ReserveQuote[i] / FaceValue[i];
        LiquidityPool.Start(i, new Curve(this, i) { Gamma = 1 - _p.Fee });
    }

    protected override void Begin(in Tick tick) => LiquidityPool.Begin(tick, 0.5 * _p.Liquidity);

    protected override void Step(in Tick tick, int i)
    {
        var growth = AssetValue[i] / AssetSeen[i];
        Grown[i] = Exchange.ReserveQuote[i] * (growth - 1);
        (AssetSeen[i], HeldQuote[i]) = (AssetValue[i], HeldQuote[i] * growth);
        Exchange.ReserveQuote[i] += Grown[i];
        LiquidityPool.Step(tick, i, new Curve(this, i));
    }

    private Vec Years(int i) => Vec.Max(TimeLeft[i] / Tick.YearSeconds, DayYears);

    private struct Curve(PrincipalTokenVenue own, int i) : IPoolCurve
    {
        private readonly Vec _years = own.Years(i), _face = own.FaceValue[i];
        private NotionalCurve _curve = new(own.Exchange.ReserveBase[i], own.Exchange.ReserveQuote[i] / own.FaceValue[i],
            own.ImpliedYield[i], own.Years(i), own.ScalarRoot[i]);

        private Vec _gamma = 1, _left = 0;

        public static bool IsBounded => true;

        /// <summary>Set as that of a year.</summary>
        public Vec Gamma
        {
            readonly get => _gamma;
            set => _gamma = LaneMath.Exp(LaneMath.Log(value) * _years);
        }

        public readonly Vec Base => _curve.Tokens;

        public readonly Vec Quote => _curve.Asset * _face;

        public readonly Vec Spot => _face / _curve.Exchange;

        /// <summary>Tokens at which the next one would cost what it pays.</summary>
        private readonly Vec Buyable => Vec.Max(-_curve.SoldAt(1 / _gamma), 0);

        public readonly Vec Coins(Vec value) => value / Spot;

        public readonly Vec Depth() => (Base * Spot + Quote) / own._p.Liquidity;

        public readonly Vec LossRate(Vec sigma)
        {
            var (tokens, asset) = (_curve.Tokens, _curve.Asset);
            return 0.5 * sigma * sigma * own.ScalarRoot[i] / _years * tokens * asset
                / ((tokens + asset) * (tokens / _curve.Exchange + asset));
        }

        public void Scale(Vec factor)
        {
            _curve.Add(_curve.Tokens * (factor - 1), _curve.Asset * (factor - 1));
            own.HeldBase[i] *= factor;
            own.HeldQuote[i] *= factor;
        }

        public readonly Vec SellLimit(double share) =>
            Vec.Max(Vec.Min(_curve.SoldAt(double.MaxValue), share * _curve.Asset * _curve.Exchange), 0);

        public readonly Vec BuyLimit(double share)
        {
            var most = Vec.Min(Buyable, share * Base);
            return most / _curve.ExchangeFor(-most) * _face / _gamma;
        }

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var worth = sold / _curve.ExchangeFor(sold) * _face;
            return (_gamma * worth, Trade(sold, _gamma * worth, (1 - _gamma) * worth));
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var bought = _curve.BoughtFor(_gamma * spent / _face, Buyable);
            Trade(-bought, -spent, (1 - _gamma) * spent);
            return (bought, (1 - _gamma) * spent);
        }

        public void Add(Vec baseFee, Vec quoteFee) => _curve.Add(baseFee, quoteFee / _face);

        public readonly Mask IsOutside(Vec fair) => Arbitrage.Pays(Spot, _gamma, Vec.Min(fair, _face));

        /// <summary>Arbitrageurs trade little by little, in many blocks.</summary>
        public readonly Arbitrage ArbitrageTo(Vec fair)
        {
            var isSale = fair < Spot;
            var edge = Vec.Select(isSale, _gamma * _face / fair, Vec.Max(_face / fair, 1) / _gamma);
            var (sold, price) = _curve.MoveTo(edge);
            Vec came = Vec.Where(isSale, Vec.Max(sold, 0)), went = Vec.Where(!isSale, Vec.Max(-sold, 0));
            return Arbitrage.At(fair, went * price * _face / _gamma, went, came, came * price * _face * _gamma);
        }

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair)
        {
            var fee = (1 - _gamma) * (trade.QuoteIn + trade.QuoteOut / _gamma);
            return Trade(trade.BaseIn - trade.BaseOut, trade.QuoteOut - trade.QuoteIn, fee);
        }

        public readonly void Publish(int i, Vec market)
        {
            own.ImpliedYield[i] = _curve.Rate;
            own.LiquidityPool.Fee[i] = 1 - _gamma;
            own.LiquidityPool.Tvl[i] = Base * Spot + Quote;
            var held = own.HeldBase[i] * market + own.HeldQuote[i];
            own.LiquidityPool.ImpermanentLoss[i] = Vec.Clamp((Base * market + Quote) / held - 1, -1.0, 0);

            // What passed without a trade: the asset gained or lost value, and a part of the fees left.
            own.Exchange.QuoteIn[i] += Vec.Max(own.Grown[i], 0);
            own.Exchange.QuoteOut[i] += Vec.Max(-own.Grown[i], 0) + _left;
            var isFull = _curve.SoldAt(double.MaxValue) < RoomLeast * Base;
            for (var move = 0; move < LiquidityLadder.Points; move++)
            {
                var sold = Vec.Max(_curve.SoldAt(_curve.Exchange * LiquidityLadder.SellRoots[move]), 0);
                own.Exchange.SellDepths[move, i] = Vec.Where(!isFull, sold);
                var bought = Vec.Min(
                    Vec.Max(-_curve.SoldAt(_curve.Exchange / LiquidityLadder.BuyRoots[move]), 0), Buyable);
                own.Exchange.BuyDepths[move, i] = bought / _curve.ExchangeFor(-bought) * _face;
            }

            own.PoolReport.Depth100[i] = own.Exchange.SellDepths[LiquidityLadder.Percent, i]
                * Spot / LiquidityLadder.SellRoots[LiquidityLadder.Percent];
        }

        private Vec Trade(Vec sold, Vec paid, Vec fee)
        {
            var left = own._p.ReserveShare * fee;
            _left += left;
            _curve.Trade(sold, (paid + left) / _face);
            return fee;
        }
    }
}
