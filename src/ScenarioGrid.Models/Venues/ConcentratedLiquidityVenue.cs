using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// A concentrated-liquidity pool, which is deep within the providers' price ranges and has little or no liquidity
/// outside them.
/// </summary>
/// <remarks>
/// <para>
/// Liquidity L is distributed over bins of the log price k = ln(price / anchor), where the anchor is the price on which
/// the providers centre their ranges. M is the pool's value at the anchor. The weights a and b put the share tailShare
/// of that value into full-range liquidity and the rest into the shape. A trade within a bin moves s = sqrt(price /
/// anchor) to s'. A larger trade is summed over the bins that it crosses. The loss rate is the annual loss to
/// arbitrageurs as a share of the pool's value.
/// </para>
/// <code>
/// L(k)           = M * (a * shape(k) + b)            for |k| &lt; 88.7, as in Uniswap
/// uniform shape  = 1                                 for |k| &lt; range, else 0
/// bell shape     = exp(-k^2 / (2 * range^2))         for |k| &lt; 3 * range, else 0
/// base paid out  = L / anchor * (1/s - 1/s')
/// quote taken in = L * (s' - s)
/// loss rate      = volatility^2 / 4 * L * s / value of the pool
/// </code>
/// <para>
/// With <c>ticks</c>, L(k) is that of a real pool, and its price in the file becomes the anchor. The pool opens at the
/// market price with the dollar value that it has in the file. If the quote token is not the dollar, the slot
/// quoteMarket gives its price, and the anchor and the quote reserve move with it.
/// </para>
/// <para>
/// When |ln(market price / anchor)| exceeds recentreAt, providers move all liquidity to the market price. They pay
/// recentreCost on the amount swapped, plus the cost of recentreGas. Noise traders, providers, arbitrageurs, the fee
/// and the circuit breaker work as in <c>constant-product-venue</c>.
/// </para>
/// <para>
/// Fees are paid out to the providers immediately. At either end of the liquidity, the venue is exhausted. It fills as
/// much of an order as it can (reported in <c>soldBase</c> and <c>spentQuote</c>), and noise traders stop trading. A
/// manipulator's swap takes the price on to its limit at no cost. Impermanent loss is measured at the market price
/// against holding the initial assets, and includes the cost of recentring.
/// </para>
/// <para>
/// Source: Uniswap v3-core @d8b1c635. The recentring model is specific to ScenarioGrid. The default shape is fitted to
/// the WBTC/WETH 0.3 % pool of Uniswap v3 on 24 April 2026. At equal value, its depth is 0.77 to 1.30 times that pool's
/// for falls of 1 to 50 %, and 1.4 to 2.7 times for rises of 1 to 25 %. Other pools can differ by more, so give ticks.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: concentrated-liquidity-venue, market: eth,
///     liquidity: 100M USD, fee: 5 bps, range: 0.25}
/// </code></example>
[Component("concentrated-liquidity-venue", Family.Venues)]
[Protocol("Uniswap v3", Scope = "Models a pool whose liquidity is grouped into price bins.")]
[Protocol("Uniswap v4", Scope = "Approximation by a v3 pool. Hooks are not modelled.")]
[Slot(
    "quoteMarket",
    "Market of the token in which prices are quoted. Its depeg revalues the quote reserve. Sellers receive that "
    + "token's dollar value without selling it, unless they use a venue-route. Without it, the quote is the dollar.",
    IsMarket = true)]
[DefiningMechanism("a pool that charges a fee and follows the market through arbitrage", "arbitrage", "fee")]
[MainParameters(
    "liquidity", "fee", "range", "shape", "tailShare", "refillTime", "recentreAt", "recentreCost", "turnover",
    "arbitrage")]
[MainMeasures("slippage", "fees", "impermanentLoss", "lossVersusRebalancing", "inRange")]
public sealed class ConcentratedLiquidityVenue : Venue
{
    /// <summary>Number of standard deviations at which the bell shape is truncated.</summary>
    private const double BellEnd = 3;

    /// <summary>Largest accepted ratio between the prices of the market and of a file of ticks (assumed).</summary>
    private const double MaxPriceRatio = 3;

    private readonly Parameters _p;
    private readonly LiquidityGrid _grid;
    private readonly double _baseAtAnchor;
    private readonly double _quoteAtAnchor;
    private readonly double _depthAtAnchor;
    private readonly double _initialQuote;
    private readonly double _recentreRatio;

    public ConcentratedLiquidityVenue(Parameters p)
        : base(new VenuePorts(isLadder: true, p.ArbitrageLag))
    {
        LiquidityPool = new LiquidityPool(p, VenuePorts, PoolReport);
        _p = p;
        _grid = p.Ticks is { } ticks ? CreateGrid(ticks) : CreateGrid(p);
        Shape = new GridShape(_grid);
        _recentreRatio = LaneMath.Exp(p.RecentreAt);
        _baseAtAnchor = _grid.BaseAt(1)[0];
        _quoteAtAnchor = _grid.QuoteAt(1)[0];
        _depthAtAnchor = _grid.DepthAt(1)[0];
        var depth = _grid.QuoteAt(Math.Min(Math.Sqrt(1 + ConstantProduct.DepthMove), _grid.High))[0] - _quoteAtAnchor;
        _initialQuote = p.Liquidity * depth / ConstantProduct.BuyDepth(1);
    }

    /// <summary>The distribution of the concentrated liquidity around the anchor price.</summary>
    public enum LiquidityShape
    {
        /// <summary>The same depth at all prices of the range.</summary>
        Uniform,

        /// <summary>A normal density that peaks at the anchor price.</summary>
        Bell,
    }

    public sealed record Parameters : PoolParameters, IDataDependentParameters
    {
        private const double MaxTurnover = 36_500;

        public Parameters() => Turnover = new(134);

        /// <summary>Initialised ticks of a real pool, which replace the shape.</summary>
        public PoolTicks? Ticks { get; init; }

        /// <summary>Distribution of the concentrated liquidity around the anchor price.</summary>
        public LiquidityShape Shape { get; init; } = LiquidityShape.Uniform;

        /// <summary>
        /// Half-width of the uniform range, or standard deviation of the bell shape, in log price. The default is
        /// fitted to the WBTC/WETH 0.3 % pool of Uniswap v3.
        /// </summary>
        [Sourced("Uniswap v3 WBTC/WETH pool", IsEstimate = true)]
        [Bounds(0.0005, 3)] public Quantity<Number> Range { get; init; } = new(0.75);

        /// <summary>Share of the pool's value that is full-range liquidity (fitted together with range).</summary>
        [Sourced("Uniswap v3 WBTC/WETH pool", IsEstimate = true)]
        [Bounds(0, 1)] public Quantity<Fraction> TailShare { get; init; } = new(0.1);

        /// <summary>Number of bins into which the range is divided.</summary>
        [NumericalSetting]
        [Bounds(2, 128, IsInteger = true)] public Quantity<Count> Bins { get; init; } = new(32);

        /// <summary>
        /// Log distance between the market price and the anchor at which providers recentre their ranges. Use none to
        /// disable recentring.
        /// </summary>
        [Bounds(0.0001, 10, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Number> RecentreAt { get; init; } = new(Quantity.None);

        /// <summary>
        /// Fee and slippage on the amount that providers swap to recentre their ranges (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> RecentreCost { get; init; } = new(0.001);

        /// <summary>
        /// Total gas that providers use to recentre their ranges. The default assumes 50 positions of 400k gas each.
        /// </summary>
        [Bounds(0, 1e9)] public Quantity<Gas> RecentreGas { get; init; } = new(20_000_000);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            foreach (var name in (string[])["shape", "range", "tailShare", "bins"])
            {
                changes.Exclude(name, "the file under ticks gives the distribution of the liquidity");
            }

            changes.SetDefault("liquidity", Ticks!.Value);

            // As for the default shape, providers break even at the default fee and calm volatility.
            var volatility = Users.CalmVolatility.IsNone ? CalmVolatility.Ether : Users.CalmVolatility.Value;
            var lossRate = 0.25 * volatility * volatility * Ticks.CurrentLiquidity / Ticks.Value;
            changes.SetDefault("turnover", Math.Min(Math.Round((lossRate + Providers.Hurdle) / Fee), MaxTurnover));
        }
    }

    /// <summary>Trading logic of the pool.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>Measures of depth, the providers' return and unfilled orders.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>
    /// True while the price is at an end of the liquidity and one reserve is exhausted. Its mean is the share of time
    /// in this state.
    /// </summary>
    public FlagLane Exhausted { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>
    /// Liquidity at the current price divided by liquidity at the anchor, averaged over time. It is 0 at an end of the
    /// liquidity.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> InRange { get; } = Lane.Output<Fraction>(1, Aggregation.Mean);

    /// <summary>Cost to the providers of recentring their ranges.</summary>
    [Bounds(0)] public Lane<Usd> RecentreSpent { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Number of times that providers recentred their ranges.</summary>
    [Bounds(0, 1)] public Lane<Count> Recentred { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Net base that providers bought to recentre their ranges.</summary>
    [Inflow("base")] public Lane<Token> RecentredBase { get; } = Lane.State<Token>();

    /// <summary>Net quote that providers received when recentring their ranges.</summary>
    [Inflow("usd")] public Lane<Usd> RecentredQuote { get; } = Lane.State<Usd>();

    /// <summary>
    /// Price of the quote token. Only its changes matter. Without a quote market, it keeps its dollar value.
    /// </summary>
    public Lane<UsdPerToken> QuotePrice { get; } = Lane.Input<UsdPerToken>("quoteMarket.price", fallback: 1);

    /// <summary>Price of the quote token at which the reserves are currently valued.</summary>
    public Lane<UsdPerToken> PreviousQuotePrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Gain or loss on the quote reserve from changes in the quote token's price.</summary>
    [Inflow("usd")] public Lane<Usd> Revalued { get; } = Lane.State<Usd>();

    /// <summary>Square root of the ratio of the price to the anchor.</summary>
    public Lane<Number> SqrtPriceRatio { get; } = Lane.State<Number>(1);

    /// <summary>Value of the current liquidity if the price were at the anchor.</summary>
    public Lane<Usd> Scale { get; } = Lane.State<Usd>(1);

    /// <summary>Price on which the ranges are centred.</summary>
    public Lane<UsdPerToken> Anchor { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Market price in the previous tick, towards which arbitrageurs have moved the pool.</summary>
    public Lane<UsdPerToken> PreviousMarketPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>
    /// Initial value of the buy-and-hold portfolio that is the benchmark for impermanent loss, scaled by later deposits
    /// and withdrawals.
    /// </summary>
    public Lane<Usd> HoldScale { get; } = Lane.State<Usd>(1);

    /// <summary>Initial market price, converted at the current price of the quote token.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidityPool.GetResponseTime();

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart()
    {
        // A wrong base token or quote price gives a wrong value, which matters unless the campaign sets the liquidity.
        var market = VenuePorts.MarketPrice.Span[0];
        if (_p.Ticks is { BasePrice: { } price } ticks && _p.Liquidity.Value == ticks.Value
            && Math.Max(price / market, market / price) > MaxPriceRatio)
        {
            yield return FormattableString.Invariant(
                $"the ticks price the base token at {price:G6} USD, but its market starts at {market:G6} USD; ")
                + "set the market's spot to the pool's price, or check base, the decimals and quotePrice, or set "
                + "liquidity to use only the shape of this pool";
        }
    }

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (_p.RecentreAt.IsNone)
        {
            return LiquidityPool.GetTickLimits(blockSeconds);
        }

        // The price overshoots the threshold by 0.58 standard deviations of a tick, which makes recentring rarer by
        // twice the relative overshoot. At a tenth of the threshold, that is about 10 %.
        var stdDevs = 0.1 * _p.RecentreAt / LiquidityPool.NoiseTraders.CalmVolatility.GetScale(0)[0];
        var longest = Math.Max(stdDevs * stdDevs * Tick.SecondsPerYear, blockSeconds);
        var limit = new TickLimit(longest, "providers check once per tick whether the price has passed recentreAt");
        return [.. LiquidityPool.GetTickLimits(blockSeconds), limit];
    }

    protected override void Start(in Tick tick, int i)
    {
        var price = VenuePorts.MarketPrice[i];
        Scale[i] = _p.Liquidity;
        HoldScale[i] = _p.Liquidity;
        Anchor[i] = price;
        InitialPrice[i] = price;
        PreviousMarketPrice[i] = price;
        PreviousQuotePrice[i] = QuotePrice[i];
        VenuePorts.ReserveBase[i] = _baseAtAnchor * _p.Liquidity / price;
        VenuePorts.ReserveQuote[i] = _quoteAtAnchor * _p.Liquidity;
        LiquidityPool.Start(i, new ConcentratedCurve(this, i));
    }

    protected override void BeginTick(in Tick tick) => LiquidityPool.Begin(tick, _initialQuote);

    protected override void Quote(in Tick tick, int i)
    {
        Revalue(i);
        if (!_p.RecentreAt.IsNone)
        {
            Recentre(i);
            PreviousMarketPrice[i] = VenuePorts.MarketPrice[i];
        }

        LiquidityPool.Quote(tick, i, new ConcentratedCurve(this, i));
    }

    protected override void Step(in Tick tick, int i) => LiquidityPool.Step(tick, i, new ConcentratedCurve(this, i));

    /// <summary>Converts all amounts that are fixed in the quote token to dollars at its new price.</summary>
    private void Revalue(int i)
    {
        var factor = QuotePrice[i] / PreviousQuotePrice[i];
        var quote = VenuePorts.ReserveQuote[i] * factor;
        Revalued[i] = quote - VenuePorts.ReserveQuote[i];
        VenuePorts.ReserveQuote[i] = quote;
        Anchor[i] *= factor;
        Scale[i] *= factor;
        HoldScale[i] *= factor;
        InitialPrice[i] *= factor;
        PreviousMarketPrice[i] *= factor;
        PreviousQuotePrice[i] = QuotePrice[i];
    }

    /// <summary>
    /// Recentres all liquidity on the market price if the anchor was too far from it at the end of the previous tick,
    /// after arbitrage.
    /// </summary>
    private void Recentre(int i)
    {
        ref var baseAmount = ref VenuePorts.ReserveBase[i];
        ref var quote = ref VenuePorts.ReserveQuote[i];
        var price = PreviousMarketPrice[i];
        var value = baseAmount * price + quote;
        var exchanged = Vec.Abs(_baseAtAnchor * value - baseAmount * price);
        var cost = _p.RecentreCost * exchanged + LiquidityPool.GasCost.Compute(i, _p.RecentreGas);
        var isTooFar = (price > _recentreRatio * Anchor[i]) | (price * _recentreRatio < Anchor[i]);
        var canTrade = VenuePorts.IsOpen(i) & LiquidityPool.CircuitBreaker.AllowsTrading(i);
        var recentres = isTooFar & (cost < 0.5 * value) & canTrade;
        var remaining = value - cost;
        Vec baseNew = Vec.Select(recentres, _baseAtAnchor * remaining / price, baseAmount);
        Vec quoteNew = Vec.Select(recentres, _quoteAtAnchor * remaining, quote);
        RecentredBase[i] = baseNew - baseAmount;
        RecentredQuote[i] = quoteNew - quote;
        baseAmount = baseNew;
        quote = quoteNew;
        SqrtPriceRatio[i] = Vec.Select(recentres, 1, SqrtPriceRatio[i]);
        Scale[i] = Vec.Select(recentres, remaining, Scale[i]);
        Anchor[i] = Vec.Select(recentres, price, Anchor[i]);
        Recentred[i] = recentres.ToIndicator();
        RecentreSpent[i] = Vec.Where(recentres, cost);
    }

    /// <summary>Creates the bins of a real pool, normalised to a value of 1 at an anchor price of 1.</summary>
    private static LiquidityGrid CreateGrid(PoolTicks ticks) =>
        new(ticks.Edges, [.. ticks.Liquidity.ToArray().Select(liquidity => liquidity / ticks.Value)]);

    /// <summary>Creates the liquidity bins, normalised to a value of 1 at an anchor price of 1.</summary>
    private static LiquidityGrid CreateGrid(Parameters p)
    {
        var bins = (int)p.Bins;
        var end = p.Shape == LiquidityShape.Bell ? BellEnd * p.Range : p.Range;
        var edges = new double[bins + 3];
        var shape = new double[bins + 2];
        var fullRange = new double[bins + 2];
        edges[0] = LaneMath.Exp(-0.5 * PoolShape.MaxLogPrice);
        edges[^1] = LaneMath.Exp(0.5 * PoolShape.MaxLogPrice);
        Array.Fill(fullRange, 1);
        var width = 2 * end / bins;
        for (var j = 0; j <= bins; j++)
        {
            edges[j + 1] = LaneMath.Exp(0.5 * (j * width - end));
            var scaled = (j * width - end + 0.5 * width) / p.Range;
            if (j < bins)
            {
                shape[j + 1] = p.Shape == LiquidityShape.Bell ? LaneMath.Exp(-0.5 * scaled * scaled) : 1;
            }
        }

        var shapeWeight = (1 - p.TailShare) / ValueAtAnchor(edges, shape);
        var tailWeight = p.TailShare / ValueAtAnchor(edges, fullRange);
        return new LiquidityGrid(edges, [.. shape.Select(s => shapeWeight * s + tailWeight)]);
    }

    private static double ValueAtAnchor(double[] edges, double[] depths)
    {
        var grid = new LiquidityGrid(edges, depths);
        return grid.BaseAt(1)[0] + grid.QuoteAt(1)[0];
    }

    private struct ConcentratedCurve(ConcentratedLiquidityVenue venue, int i) : IPoolCurve
    {
        private readonly LiquidityGrid _grid = venue._grid;
        private readonly Vec _anchor = venue.Anchor[i];
        private Vec _sqrtRatio = venue.SqrtPriceRatio[i];
        private Vec _scale = venue.Scale[i];
        private Vec _holdScale = venue.HoldScale[i];
        private Vec _sqrtRatioAfterArbitrage;

        public static bool KeepsFees => false;

        public static bool IsBounded => true;

        public static bool HasGaps => true;

        public Vec Gamma { get; set; }

        public Vec Base { get; private set; } = venue.VenuePorts.ReserveBase[i];

        public Vec Quote { get; private set; } = venue.VenuePorts.ReserveQuote[i];

        public readonly Vec Spot => _sqrtRatio * _sqrtRatio * _anchor;

        /// <summary>Amount of base per unit of the normalised grid.</summary>
        private readonly Vec Unit => _scale / _anchor;

        private readonly Mask IsInside => (_sqrtRatio > _grid.Low) & (_sqrtRatio < _grid.High);

        public readonly Vec ToBase(Vec value) => value / Spot;

        public readonly Vec RelativeDepth() => InRange() * _scale / venue._p.Liquidity;

        public readonly Vec LossRate(Vec sigma)
        {
            var depth = Vec.Where(IsInside, _grid.DepthAt(_sqrtRatio));
            return 0.25 * sigma * sigma * depth * _sqrtRatio * _scale / (Base * Spot + Quote);
        }

        public void Scale(Vec factor)
        {
            Base = Base * factor;
            Quote = Quote * factor;
            _scale = _scale * factor;
            _holdScale = _holdScale * factor;
        }

        public readonly Vec SellLimit(double share) => share >= 1
            ? Vec.Max(_grid.MaxBase - Base / Unit, 0) * Unit / Gamma
            : InputFor(isBase: false, share * _grid.QuoteAt(_sqrtRatio)) * Unit / Gamma;

        public readonly Vec BuyLimit(double share) => share >= 1
            ? Vec.Max(_grid.MaxQuote - Quote / _scale, 0) * _scale / Gamma
            : InputFor(isBase: true, share * _grid.BaseAt(_sqrtRatio)) * _scale / Gamma;

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var fee = (1 - Gamma) * sold * Spot;
            var swap = _grid.SellBase(_sqrtRatio, Gamma * sold / Unit);
            var quoteOut = Vec.Min(swap.Out * _scale, Quote);
            _sqrtRatio = swap.Root;
            Base += Gamma * sold;
            Quote -= quoteOut;
            return (quoteOut, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var swap = _grid.BuyBase(_sqrtRatio, Gamma * spent / _scale);
            var bought = Vec.Min(swap.Out * Unit, Base);
            _sqrtRatio = swap.Root;
            Base -= bought;
            Quote += Gamma * spent;
            return (bought, (1 - Gamma) * spent);
        }

        public readonly void AddFees(Vec baseFee, Vec quoteFee)
        {
            // Fees do not enter the reserves.
        }

        public readonly Mask IsOutsideFeeBand(Vec fair) => Arbitrage.IsProfitable(Spot, Gamma, fair);

        public Arbitrage ArbitrageTo(Vec fair)
        {
            var raisesPrice = Gamma * fair > Spot;
            var targetPrice = Vec.Select(raisesPrice, Gamma * fair, fair / Gamma);
            var swap = _grid.SwapToPrice(_sqrtRatio, Vec.Sqrt(targetPrice / _anchor));
            _sqrtRatioAfterArbitrage = swap.Root;
            var quoteIn = Vec.Where(raisesPrice, swap.Taken * _scale / Gamma);
            var baseOut = Vec.Where(raisesPrice, swap.Out * Unit);
            var baseIn = Vec.Where(!raisesPrice, swap.Taken * Unit / Gamma);
            var quoteOut = Vec.Where(!raisesPrice, swap.Out * _scale);
            baseOut = Vec.Min(baseOut, Base);
            quoteOut = Vec.Min(quoteOut, Quote);
            return Arbitrage.Create(fair, quoteIn, baseOut, baseIn, quoteOut);
        }

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair)
        {
            Base += Gamma * trade.BaseIn - trade.BaseOut;
            Quote += Gamma * trade.QuoteIn - trade.QuoteOut;
            _sqrtRatio = Vec.Select(acts, _sqrtRatioAfterArbitrage, _sqrtRatio);
            return (1 - Gamma) * (trade.QuoteIn + trade.BaseIn * fair);
        }

        public readonly void Store(int i)
        {
            venue.SqrtPriceRatio[i] = _sqrtRatio;
            venue.Scale[i] = _scale;
            venue.HoldScale[i] = _holdScale;
        }

        public readonly void Publish(int i, Vec market)
        {
            venue.LiquidityPool.SpotValue[i] = Base * Spot + Quote;
            venue.Exhausted[i] = !IsInside;
            venue.InRange[i] = InRange();
            var baseValue = venue._baseAtAnchor * market / venue.InitialPrice[i];
            var buyAndHoldValue = _holdScale * (baseValue + venue._quoteAtAnchor);
            venue.LiquidityPool.ImpermanentLoss[i] = Vec.Clamp(1 - (Base * market + Quote) / buyAndHoldValue, 0, 1);
        }

        /// <summary>Returns the input that buys an output of base or quote, in units of the normalised grid.</summary>
        private readonly Vec InputFor(bool isBase, Vec output) =>
            _grid.SwapExactOutput(isBase, _sqrtRatio, output).Taken;

        /// <summary>
        /// Publishes the amounts that can be traded before the price has moved by each of a fixed set of distances (see
        /// <see cref="LiquidityLadder"/>).
        /// </summary>
        public readonly void PublishLadder(int i)
        {
            venue.PoolReport.CurveAnchor[i] = _anchor;
            venue.PoolReport.CurveScale[i] = _scale;
            var baseAmount = _grid.BaseAt(_sqrtRatio);
            var quote = _grid.QuoteAt(_sqrtRatio);
            for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
            {
                var down = Vec.Max(_sqrtRatio * Math.Sqrt(LiquidityLadder.SellPrices[point]), _grid.Low);
                var up = Vec.Min(_sqrtRatio * Math.Sqrt(LiquidityLadder.BuyPrices[point]), _grid.High);
                venue.VenuePorts.SellDepths[point, i] = Vec.Max(_grid.BaseAt(down) - baseAmount, 0) * Unit;
                venue.VenuePorts.BuyDepths[point, i] = Vec.Max(_grid.QuoteAt(up) - quote, 0) * _scale;
                if (point == LiquidityLadder.OnePercentIndex)
                {
                    venue.PoolReport.Depth100[i] = Vec.Max(quote - _grid.QuoteAt(down), 0) * _scale;
                }
            }
        }

        private readonly Vec InRange() =>
            Vec.Where(IsInside, Vec.Min(_grid.DepthAt(_sqrtRatio) / venue._depthAtAnchor, 1));
    }
}
