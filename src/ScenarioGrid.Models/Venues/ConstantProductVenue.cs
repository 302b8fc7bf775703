using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A constant-product pool with noise traders, liquidity providers and arbitrageurs who pay for gas.</summary>
/// <remarks>
/// <para>
/// The reserves are x (base) and y (quote). Their product k changes only through fees, which stay in the reserves, and
/// when liquidity is added or removed. The loss rate is the annual loss to arbitrageurs as a share of the pool's value.
/// </para>
/// <code>
/// x * y      = k
/// spot price = y / x
/// value      = 2 * y
/// loss rate  = volatility^2 / 8
/// </code>
/// <para>Source: Uniswap v2-core.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD,
///     fee: 30 bps}
/// </code></example>
[Component("constant-product-venue", Family.Venues)]
[Protocol("Uniswap v2", "SushiSwap", Scope = "Follows the swap formula of a constant-product pool.")]
[DefiningMechanism("a pool that charges a fee and follows the market through arbitrage", "arbitrage", "fee")]
[MainParameters(
    "liquidity", "fee", "refillTime", "arbitrage", "turnover", "tradeSize", "hurdle", "liquiditySpeed",
    "breakerThreshold", "outflowLimitPerBlock")]
[MainMeasures("slippage", "fees", "impermanentLoss", "lossVersusRebalancing")]
[SkipLocalsInit]
public sealed class ConstantProductVenue : Venue
{
    private readonly double _initialQuote;

    public ConstantProductVenue(Parameters p)
        : base(new VenuePorts(isLadder: false, p.ArbitrageLag))
    {
        _initialQuote = 0.5 * p.Liquidity;
        LiquidityPool = new LiquidityPool(p, VenuePorts);
    }

    /// <inheritdoc cref="PoolParameters"/>
    public sealed record Parameters : PoolParameters;

    /// <summary>Trading logic of the pool.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>Quote that sellers can receive before the spot price falls by 100 bps, minimum over time.</summary>
    [Bounds(0)] [Reserve] public Lane<Usd> Depth { get; } = Lane.Output<Usd>(0, Aggregation.Min);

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
        VenuePorts.ReserveBase[i] = _initialQuote / InitialSpot[i];
        VenuePorts.ReserveQuote[i] = _initialQuote;
        LiquidityPool.Start(i, new ConstantProductCurve(this, i));
    }

    protected override void BeginTick(in Tick tick) => LiquidityPool.Begin(tick, _initialQuote);

    protected override void Quote(in Tick tick, int i) =>
        LiquidityPool.Quote(tick, i, new ConstantProductCurve(this, i));

    protected override void Step(in Tick tick, int i) => LiquidityPool.Step(tick, i, new ConstantProductCurve(this, i));

    private struct ConstantProductCurve(ConstantProductVenue venue, int i) : IPoolCurve
    {
        private Reserves _reserves = new(venue.VenuePorts.ReserveBase[i], venue.VenuePorts.ReserveQuote[i]);

        public Vec Gamma { get; set; }

        public readonly Vec Base => _reserves.Base;

        public readonly Vec Quote => _reserves.Quote;

        public readonly Vec Spot => Quote / Base;

        public readonly Vec ToBase(Vec value) => value * Base / Quote;

        public readonly Vec RelativeDepth() => Quote / venue._initialQuote;

        public readonly Vec LossRate(Vec sigma) => 0.125 * sigma * sigma;

        public void Scale(Vec factor) => _reserves.Scale(factor);

        // Withdrawing a share of one reserve takes an input of share / (1 - share) / Gamma times the other.
        public readonly Vec SellLimit(double share) => share / (1 - share) / Gamma * Base;

        public readonly Vec BuyLimit(double share) => share / (1 - share) / Gamma * Quote;

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var fee = (1 - Gamma) * sold * Spot;
            var amountOut = ConstantProduct.AmountOut(sold, Base, Quote, Gamma);
            _reserves.Quote = RemainingReserve(Quote, amountOut, Base, sold);
            _reserves.Base = Base + sold;
            return (amountOut, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var bought = ConstantProduct.AmountOut(spent, Quote, Base, Gamma);
            _reserves.Base = RemainingReserve(Base, bought, Quote, spent);
            _reserves.Quote = Quote + spent;
            return (bought, (1 - Gamma) * spent);
        }

        public void AddFees(Vec baseFee, Vec quoteFee) => _reserves.Add(baseFee, quoteFee);

        public readonly Mask IsOutsideFeeBand(Vec fair)
        {
            var baseValue = fair * Base;
            var quoteValue = Quote;
            return (Gamma * baseValue > quoteValue) | (baseValue < Gamma * quoteValue);
        }

        public readonly Arbitrage ArbitrageTo(Vec fair) => ConstantProduct.ArbitrageTo(Base, Quote, Gamma, fair);

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair) => _reserves.Apply(trade, Gamma, fair);

        public readonly void Store(int i)
        {
            // The reserves are the whole state.
        }

        public readonly void Publish(int i, Vec market)
        {
            venue.LiquidityPool.SpotValue[i] = 2 * Quote;
            venue.Depth[i] = Quote * ConstantProduct.SellDepth(1);
            if (venue.LiquidityPool.ImpermanentLoss.IsRead)
            {
                var initial = venue.InitialSpot[i];
                var loss = ConstantProduct.ImpermanentLoss(Quote / Base / initial, market / initial);
                venue.LiquidityPool.ImpermanentLoss[i] = Vec.Max(loss, 0);
            }
        }

        public readonly void PublishLadder(int i)
        {
            // The reserves describe the depth.
        }

        /// <summary>
        /// Returns the reserve that remains after a trade. It is floored at half of the amount implied by the curve, so
        /// that rounding cannot empty it.
        /// </summary>
        private static Vec RemainingReserve(Vec reserve, Vec amountOut, Vec other, Vec input) =>
            Vec.Max(reserve - amountOut, 0.5 * reserve * (other / (other + input)));
    }
}
