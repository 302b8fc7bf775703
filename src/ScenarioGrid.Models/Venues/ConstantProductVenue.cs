using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A constant-product pool with users, liquidity providers and arbitrageurs who pay for gas.</summary>
/// <remarks>
/// <para>The curve, reserves x (base) and y (quote), g = 1 - fee(t); the fee stays in the reserves:</para>
/// <code>
/// x y = k       spot = y/x       loss rate = volatility^2/8       value = 2 y
/// </code>
/// <para>Source: Uniswap v2-core.</para>
/// </remarks>
[Component("constant-product-venue", Family.Venues)]
public sealed class ConstantProductVenue : Venue
{
    private readonly double _quoteStart;

    public ConstantProductVenue(Parameters p)
        : base(new Exchange(isLadder: false, p.ArbitrageLag))
    {
        _quoteStart = 0.5 * p.Liquidity;
        LiquidityPool = new LiquidityPool(p, Exchange);
    }

    /// <inheritdoc cref="PoolParameters"/>
    public sealed record Parameters : PoolParameters;

    /// <summary>What trades with the curve.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>Quote that sellers can take before the spot is down by 100 bps, smallest of any tick.</summary>
    [Reserve] public Lane<Usd> Depth { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Spot at the start.</summary>
    public Lane<UsdPerToken> SpotStart { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i)
    {
        SpotStart[i] = Exchange.MarketPrice[i];
        Exchange.ReserveBase[i] = _quoteStart / SpotStart[i];
        Exchange.ReserveQuote[i] = _quoteStart;
        LiquidityPool.Start(i, new Product(this, i));
    }

    protected override void Begin(in Tick tick) => LiquidityPool.Begin(tick, _quoteStart);

    protected override void Step(in Tick tick, int i) => LiquidityPool.Step(tick, i, new Product(this, i));

    private struct Product(ConstantProductVenue own, int i) : IPoolCurve
    {
        private Reserves _held = new(own.Exchange.ReserveBase[i], own.Exchange.ReserveQuote[i]);

        public Vec Gamma { get; set; }

        public readonly Vec Base => _held.Base;

        public readonly Vec Quote => _held.Quote;

        public readonly Vec Spot => Quote / Base;

        public readonly Vec Coins(Vec value) => value * Base / Quote;

        public readonly Vec Depth() => Quote / own._quoteStart;

        public readonly Vec LossRate(Vec sigma) => 0.125 * sigma * sigma;

        public void Scale(Vec factor) => _held.Scale(factor);

        // An input of x c / (g (1 - c)) takes the share c of the other reserve.
        public readonly Vec SellLimit(double share) => share / (1 - share) / Gamma * Base;

        public readonly Vec BuyLimit(double share) => share / (1 - share) / Gamma * Quote;

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var fee = (1 - Gamma) * sold * Spot;
            var taken = ConstantProduct.Out(sold, Base, Quote, Gamma);
            (_held.Base, _held.Quote) = (Base + sold, Left(Quote, taken, Base, sold));
            return (taken, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var bought = ConstantProduct.Out(spent, Quote, Base, Gamma);
            (_held.Base, _held.Quote) = (Left(Base, bought, Quote, spent), Quote + spent);
            return (bought, (1 - Gamma) * spent);
        }

        public void Add(Vec baseFee, Vec quoteFee) => _held.Add(baseFee, quoteFee);

        public readonly Mask IsOutside(Vec fair)
        {
            Vec wanted = fair * Base, asked = Quote;
            return (Gamma * wanted > asked) | (wanted < Gamma * asked);
        }

        public readonly Arbitrage ArbitrageTo(Vec fair) => ConstantProduct.ArbitrageTo(Base, Quote, Gamma, fair);

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair) => _held.Apply(trade, Gamma, fair);

        public readonly void Publish(int i, Vec market)
        {
            own.LiquidityPool.Tvl[i] = 2 * Quote;
            own.Depth[i] = Quote * ConstantProduct.SellDepth(1);
            own.LiquidityPool.ImpermanentLoss[i] = Vec.Min(
                ConstantProduct.ImpermanentLoss(Quote / Base / own.SpotStart[i]), 0);
        }

        /// <summary>What a trade leaves of a reserve: where rounding would take the last of it, half of what the curve
        /// leaves.</summary>
        private static Vec Left(Vec reserve, Vec taken, Vec other, Vec input) =>
            Vec.Max(reserve - taken, 0.5 * reserve * (other / (other + input)));
    }
}
