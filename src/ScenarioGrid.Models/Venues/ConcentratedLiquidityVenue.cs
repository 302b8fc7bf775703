using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A pool whose providers chose ranges of prices: deep within them, nothing beyond.</summary>
/// <remarks>
/// <para>Depth L over bins in the log-price k around an anchor, s = sqrt(price / anchor), scale M, g = 1 - fee(t).
/// Users, providers, arbitrageurs, fee and breaker are those of <c>constant-product-venue</c>:</para>
/// <code>
/// L(k)      = M (a shape(k) + b)    shape 1 for |k| &lt; range (uniform), exp(-k^2/(2 range^2)) for |k| &lt; 3 range
///             (bell); b for |k| &lt; 14; a and b such that M is the value at the anchor, tailShare of it in b
/// base     = L/anchor (1/s - 1/s')      quote = L (s' - s)      over the bins, by sums over those beyond
/// loss rate = volatility^2/4 L s / value
/// recentre  where |ln(market/anchor)| > recentreAt the providers move all to the market price: they pay recentreCost
///           of what they must exchange, and the gas of recentreGas
/// </code>
/// <para>Providers take their fees out at once. At an end of the liquidity the venue is exhausted: it takes what it can
/// use of an order and leaves the rest (<c>soldBase</c> and <c>spentQuote</c> tell what was taken), its price stays at
/// that end, and users stay away. Impermanent loss is against holding the first coins, at the market price, and holds
/// the cost of moving ranges.</para>
/// <para>Source: Uniswap v3-core @d8b1c635; moving ranges: own model.</para>
/// </remarks>
[Component("concentrated-liquidity-venue", Family.Venues)]
public sealed class ConcentratedLiquidityVenue : Venue
{
    /// <summary>Log-price at which the liquidity over all prices ends: a millionth and a million times the anchor.
    /// </summary>
    private const double TailEnd = 14;

    /// <summary>Standard deviations at which the bell is cut.</summary>
    private const double BellEnd = 3;

    private readonly Parameters _p;
    private readonly LiquidityGrid _grid;
    private readonly double _baseAtAnchor, _quoteAtAnchor, _depthAtAnchor, _quoteStart, _far;

    public ConcentratedLiquidityVenue(Parameters p)
        : base(new Exchange(isLadder: true, p.ArbitrageLag))
    {
        LiquidityPool = new LiquidityPool(p, Exchange, PoolReport);
        _p = p;
        _grid = Grid(p);
        _far = LaneMath.Exp(p.RecentreAt);
        (_baseAtAnchor, _quoteAtAnchor) = (_grid.BaseAt(1)[0], _grid.QuoteAt(1)[0]);
        _depthAtAnchor = _grid.DepthAt(1)[0];
        var depth = _grid.QuoteAt(Math.Min(Math.Sqrt(1 + ConstantProduct.DepthMove), _grid.High))[0] - _quoteAtAnchor;
        _quoteStart = p.Liquidity * depth / ConstantProduct.BuyDepth(1);
    }

    /// <summary>How the main part of the liquidity lies around the anchor.</summary>
    public enum Form
    {
        /// <summary>The same depth at all prices of the range.</summary>
        Uniform,

        /// <summary>Most at the anchor, less away from it, as a normal density.</summary>
        Bell,
    }

    public sealed record Parameters : PoolParameters
    {
        public Parameters() => Turnover = new(365);

        /// <summary>How the main part of the liquidity lies around the anchor.</summary>
        public Form Shape { get; init; } = Form.Uniform;

        /// <summary>Log-distance from the anchor to an end of the uniform range; standard deviation of the bell (own
        /// choice).</summary>
        [Bounds(0.0005, 3)] public Quantity<Number> Range { get; init; } = new(0.2);

        /// <summary>Share of the value that lies over all prices (own choice).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> TailShare { get; init; } = new(0.1);

        /// <summary>Bins that the range is cut into.</summary>
        [Bounds(2, 128, Whole = true)] public Quantity<Count> Bins { get; init; } = new(32);

        /// <summary>Log-distance of the market from the anchor at which providers move their ranges; with none they
        /// never do.</summary>
        [Bounds(0.0001, 10, AllowsNone = true)]
        public Quantity<Number> RecentreAt { get; init; } = new(Quantity.None);

        /// <summary>Share lost of what providers exchange to move their ranges: fee and slippage (own
        /// choice).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> RecentreCost { get; init; } = new(0.001);

        /// <summary>Gas that all providers together use to move their ranges, 50 positions of 400k (own choice).
        /// </summary>
        [Bounds(0, 1e9)] public Quantity<Gas> RecentreGas { get; init; } = new(20_000_000);
    }

    /// <summary>What trades with the curve.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>What its providers earn, and what it leaves unfilled.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>1 while the price is at an end of the liquidity and one side is used up; mean over time.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Exhausted { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Depth at the price over that at the anchor, 0 at an end of the liquidity; mean over time.</summary>
    [Bounds(0, 1)] public Lane<Fraction> InRange { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>What moving ranges cost the providers.</summary>
    [Bounds(0)] public Lane<Usd> RecentreSpent { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Times that providers moved their ranges.</summary>
    [Bounds(0, 1)] public Lane<Count> Recentred { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Base that providers bought, net of what they sold, to move their ranges.</summary>
    [Enters("base")] public Lane<Token> RecentredBase { get; } = Lane.State<Token>();

    /// <summary>Quote that they were paid, net of what they paid.</summary>
    [Enters("usd")] public Lane<Usd> RecentredQuote { get; } = Lane.State<Usd>();

    /// <summary>Root of the price over the anchor.</summary>
    public Lane<Number> Root { get; } = Lane.State<Number>(1);

    /// <summary>Value that the same liquidity has at the anchor.</summary>
    public Lane<Usd> Scale { get; } = Lane.State<Usd>(1);

    /// <summary>Price that the ranges lie around.</summary>
    public Lane<UsdPerToken> Anchor { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Market price of the last tick, to which arbitrageurs have brought the pool.</summary>
    public Lane<UsdPerToken> MarketBefore { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Value at the start of the coins that the providers would hold without the pool.</summary>
    public Lane<Usd> HoldScale { get; } = Lane.State<Usd>(1);

    /// <summary>Market price at the start.</summary>
    public Lane<UsdPerToken> PriceStart { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i)
    {
        var price = Exchange.MarketPrice[i];
        Scale[i] = HoldScale[i] = _p.Liquidity;
        Anchor[i] = PriceStart[i] = MarketBefore[i] = price;
        Exchange.ReserveBase[i] = _baseAtAnchor * _p.Liquidity / price;
        Exchange.ReserveQuote[i] = _quoteAtAnchor * _p.Liquidity;
        LiquidityPool.Start(i, new Concentrated(this, i));
    }

    protected override void Begin(in Tick tick) => LiquidityPool.Begin(tick, _quoteStart);

    protected override void Step(in Tick tick, int i)
    {
        if (!_p.RecentreAt.IsNone)
        {
            MoveRanges(i);
            MarketBefore[i] = Exchange.MarketPrice[i];
        }

        LiquidityPool.Step(tick, i, new Concentrated(this, i));
    }

    /// <summary>Providers who were too far from the market at the end of the last tick, after the arbitrage, moved all
    /// their liquidity to it.</summary>
    private void MoveRanges(int i)
    {
        ref Vec coins = ref Exchange.ReserveBase[i], quote = ref Exchange.ReserveQuote[i];
        Vec price = MarketBefore[i], value = coins * price + quote;
        var exchanged = Vec.Abs(_baseAtAnchor * value - coins * price);
        var cost = _p.RecentreCost * exchanged + LiquidityPool.GasBill.Of(i, _p.RecentreGas);
        var acts = ((price > _far * Anchor[i]) | (price * _far < Anchor[i])) & (cost < 0.5 * value)
            & Exchange.IsOpen(i) & LiquidityPool.Breaker.IsOpen(i);
        var left = value - cost;
        Vec baseNew = Vec.Select(acts, _baseAtAnchor * left / price, coins);
        Vec quoteNew = Vec.Select(acts, _quoteAtAnchor * left, quote);
        (RecentredBase[i], RecentredQuote[i]) = (baseNew - coins, quoteNew - quote);
        (coins, quote) = (baseNew, quoteNew);
        Root[i] = Vec.Select(acts, 1, Root[i]);
        Scale[i] = Vec.Select(acts, left, Scale[i]);
        Anchor[i] = Vec.Select(acts, price, Anchor[i]);
        Recentred[i] = acts.AsOne();
        RecentreSpent[i] = Vec.Where(acts, cost);
    }

    /// <summary>The bins, of value 1 at the anchor 1.</summary>
    private static LiquidityGrid Grid(Parameters p)
    {
        var bins = (int)p.Bins;
        var end = p.Shape == Form.Bell ? BellEnd * p.Range : p.Range;
        double[] edges = new double[bins + 3], shape = new double[bins + 2], all = new double[bins + 2];
        (edges[0], edges[^1]) = (LaneMath.Exp(-0.5 * TailEnd), LaneMath.Exp(0.5 * TailEnd));
        Array.Fill(all, 1);
        var width = 2 * end / bins;
        for (var j = 0; j <= bins; j++)
        {
            edges[j + 1] = LaneMath.Exp(0.5 * (j * width - end));
            var scaled = (j * width - end + 0.5 * width) / p.Range;
            if (j < bins)
            {
                shape[j + 1] = p.Shape == Form.Bell ? LaneMath.Exp(-0.5 * scaled * scaled) : 1;
            }
        }

        double main = (1 - p.TailShare) / Value(edges, shape), tail = p.TailShare / Value(edges, all);
        return new LiquidityGrid(edges, [.. shape.Select(s => main * s + tail)]);
    }

    private static double Value(double[] edges, double[] depths)
    {
        var grid = new LiquidityGrid(edges, depths);
        return grid.BaseAt(1)[0] + grid.QuoteAt(1)[0];
    }

    private struct Concentrated(ConcentratedLiquidityVenue own, int i) : IPoolCurve
    {
        private readonly LiquidityGrid _grid = own._grid;
        private readonly Vec _anchor = own.Anchor[i];
        private Vec _root = own.Root[i], _scale = own.Scale[i], _hold = own.HoldScale[i], _rootAfter;

        public static bool KeepsFees => false;

        public static bool IsBounded => true;

        public Vec Gamma { get; set; }

        public Vec Base { get; private set; } = own.Exchange.ReserveBase[i];

        public Vec Quote { get; private set; } = own.Exchange.ReserveQuote[i];

        public readonly Vec Spot => _root * _root * _anchor;

        /// <summary>Base per unit of the grid's.</summary>
        private readonly Vec Unit => _scale / _anchor;

        private readonly Mask IsInside => (_root > _grid.Low) & (_root < _grid.High);

        public readonly Vec Coins(Vec value) => value / Spot;

        public readonly Vec Depth() => InRange() * _scale / own._p.Liquidity;

        public readonly Vec LossRate(Vec sigma)
        {
            var depth = Vec.Where(IsInside, _grid.DepthAt(_root));
            return 0.25 * sigma * sigma * depth * _root * _scale / (Base * Spot + Quote);
        }

        public void Scale(Vec factor)
        {
            (Base, Quote) = (Base * factor, Quote * factor);
            (_scale, _hold) = (_scale * factor, _hold * factor);
        }

        public readonly Vec SellLimit(double share) => share >= 1
            ? Vec.Max(_grid.BaseMax - Base / Unit, 0) * Unit / Gamma
            : _grid.Take(isBase: false, _root, share * _grid.QuoteAt(_root)).Taken * Unit / Gamma;

        public readonly Vec BuyLimit(double share) => share >= 1
            ? Vec.Max(_grid.QuoteMax - Quote / _scale, 0) * _scale / Gamma
            : _grid.Take(isBase: true, _root, share * _grid.BaseAt(_root)).Taken * _scale / Gamma;

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var fee = (1 - Gamma) * sold * Spot;
            var swap = _grid.SellBase(_root, Gamma * sold / Unit);
            var taken = Vec.Min(swap.Out * _scale, Quote);
            _root = swap.Root;
            Base += Gamma * sold;
            Quote -= taken;
            return (taken, fee);
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var swap = _grid.BuyBase(_root, Gamma * spent / _scale);
            var bought = Vec.Min(swap.Out * Unit, Base);
            _root = swap.Root;
            Base -= bought;
            Quote += Gamma * spent;
            return (bought, (1 - Gamma) * spent);
        }

        public readonly void Add(Vec baseFee, Vec quoteFee)
        {
            // Fees do not enter the reserves.
        }

        public readonly Mask IsOutside(Vec fair) => Arbitrage.Pays(Spot, Gamma, fair);

        public Arbitrage ArbitrageTo(Vec fair)
        {
            var isUp = Gamma * fair > Spot;
            var swap = _grid.To(_root, Vec.Sqrt(Vec.Select(isUp, Gamma * fair, fair / Gamma) / _anchor));
            _rootAfter = swap.Root;
            Vec quoteIn = Vec.Where(isUp, swap.Taken * _scale / Gamma), baseOut = Vec.Where(isUp, swap.Out * Unit);
            Vec baseIn = Vec.Where(!isUp, swap.Taken * Unit / Gamma), quoteOut = Vec.Where(!isUp, swap.Out * _scale);
            (baseOut, quoteOut) = (Vec.Min(baseOut, Base), Vec.Min(quoteOut, Quote));
            return Arbitrage.At(fair, quoteIn, baseOut, baseIn, quoteOut);
        }

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair)
        {
            Base += Gamma * trade.BaseIn - trade.BaseOut;
            Quote += Gamma * trade.QuoteIn - trade.QuoteOut;
            _root = Vec.Select(acts, _rootAfter, _root);
            return (1 - Gamma) * (trade.QuoteIn + trade.BaseIn * fair);
        }

        public readonly void Publish(int i, Vec market)
        {
            own.Root[i] = _root;
            own.Scale[i] = _scale;
            own.HoldScale[i] = _hold;
            own.LiquidityPool.Tvl[i] = Base * Spot + Quote;
            own.Exhausted[i] = (!IsInside).AsOne();
            own.InRange[i] = InRange();
            var held = _hold * (own._baseAtAnchor * market / own.PriceStart[i] + own._quoteAtAnchor);
            own.LiquidityPool.ImpermanentLoss[i] = Vec.Clamp((Base * market + Quote) / held - 1, -1.0, 0);
            PublishLadder(i);
        }

        private readonly void PublishLadder(int i)
        {
            Vec coins = _grid.BaseAt(_root), quote = _grid.QuoteAt(_root);
            for (var move = 0; move < LiquidityLadder.Points; move++)
            {
                var down = Vec.Max(_root * Math.Sqrt(LiquidityLadder.SellPrices[move]), _grid.Low);
                var up = Vec.Min(_root * Math.Sqrt(LiquidityLadder.BuyPrices[move]), _grid.High);
                own.Exchange.SellDepths[move, i] = Vec.Max(_grid.BaseAt(down) - coins, 0) * Unit;
                own.Exchange.BuyDepths[move, i] = Vec.Max(_grid.QuoteAt(up) - quote, 0) * _scale;
                if (move == LiquidityLadder.Percent)
                {
                    own.PoolReport.Depth100[i] = Vec.Max(quote - _grid.QuoteAt(down), 0) * _scale;
                }
            }
        }

        private readonly Vec InRange() =>
            Vec.Where(IsInside, Vec.Min(_grid.DepthAt(_root) / own._depthAtAnchor, 1));
    }
}
