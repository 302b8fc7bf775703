using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Bonds;

/// <summary>
/// Liquidity pool that trades principal tokens against their yield-bearing asset on the curve used by Notional and
/// Pendle.
/// </summary>
/// <remarks>
/// <para>
/// The curve is <see cref="NotionalCurve"/> with T years to maturity. It ends where principal tokens make up 96 % of
/// the pool or trade at face value. Noise traders, liquidity providers, arbitrageurs and the circuit breaker work as in
/// <c>constant-product-venue</c>:
/// </para>
/// <code>
/// fee on a trade      = 1 - (1 - fee)^T, because the parameter fee is annual
/// protocol's part     = reserveShare * fee on a trade
/// next quote reserve  = quote reserve * asset value / previous asset value
/// </code>
/// <para>
/// The rest of the fee stays in the pool. The asset value reflects the asset's yield, price and slashings. The depth
/// for a relative price fall u is the size of a single sale whose average price is sqrt(1 - u) times the spot price. A
/// constant-product pool gives this average price for a sale that lowers its spot price by u.
/// </para>
/// <para>
/// To enter a real pool, set principalShare and scalarRoot from the state of its contract. During the last day before
/// maturity and afterwards, the curve uses a time to maturity of one day (assumed).
/// </para>
/// <para>Source: Pendle V2, AMM white paper and MarketMathCore.sol @e8c2cca4.</para>
/// </remarks>
/// <example><code>
/// instances:
///   pt: {kind: principal-token-market}
///   pool: {kind: principal-token-venue, market: pt, liquidity: 50M USD,
///     maxYield: 30 %/yr}
/// </code></example>
[Component("principal-token-venue", Family.Venues)]
[Protocol("Pendle", "Notional", Scope = "Models the pool in which principal tokens trade.")]
[DefiningMechanism("a pool that charges a fee and follows the market through arbitrage", "arbitrage", "fee")]
[MainParameters(
    "liquidity", "principalShare", "scalarRoot", "maxYield", "fee", "reserveShare", "refillTime", "turnover",
    "arbitrage")]
[MainMeasures("slippage", "impliedYield", "unfilled", "lpReturn")]
public sealed class PrincipalTokenVenue : Venue
{
    private const double YearsPerDay = 86_400 / Tick.SecondsPerYear;

    /// <summary>
    /// Remaining capacity, as a share of the pool's tokens, below which the pool counts as full and reports no depth.
    /// </summary>
    private const double MinCapacityShare = 1e-3;

    private readonly Parameters _p;

    public PrincipalTokenVenue(Parameters p)
        : base(new VenuePorts(isLadder: true, p.ArbitrageLag))
    {
        _p = p;
        LiquidityPool = new LiquidityPool(p, VenuePorts, PoolReport);
    }

    /// <inheritdoc cref="PoolParameters"/>
    public sealed record Parameters : PoolParameters, IConstrainedParameters
    {
        /// <summary>
        /// Sets a fee of 0.1 % per year to maturity. Liquidity providers also earn the asset's yield and require no
        /// additional return.
        /// </summary>
        public Parameters()
        {
            Fee = new(0.001);
            Providers = new() { Hurdle = new(0) };
        }

        /// <summary>
        /// Yield at which principal tokens make up 90 % of a pool that starts half full. Above it, little of the asset
        /// remains to sell them for.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.001, 10)] public Quantity<PerYear> MaxYield { get; init; } = new(0.3);

        /// <summary>Share of the fee that goes to the protocol instead of the pool (Pendle).</summary>
        [Sourced("Pendle")]
        [Bounds(0, 1)] public Quantity<Fraction> ReserveShare { get; init; } = new(0.8);

        /// <summary>
        /// Initial share of principal tokens in the pool, by face value. In Pendle, it is totalPt divided by the sum of
        /// totalPt and the value of totalSy in the asset.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.01, 0.96)] public Quantity<Fraction> PrincipalShare { get; init; } = new(0.5);

        /// <summary>
        /// Flatness of the curve, which is Pendle's scalarRoot divided by 1e18. With none, it follows from maxYield.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.1, 1e4, AllowsNone = true)] public Quantity<Number> ScalarRoot { get; init; } = new(Quantity.None);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Reason)> GetOverridden() =>
            ScalarRoot.IsNone ? [] : [("maxYield", "scalarRoot sets the slope of the curve")];
    }

    /// <summary>Trading and liquidity provision on the curve.</summary>
    public LiquidityPool LiquidityPool { get; }

    /// <summary>Measures of liquidity providers' returns and of unfilled orders.</summary>
    public PoolReport PoolReport { get; } = new();

    /// <summary>Time to maturity of the principal tokens.</summary>
    public Lane<Second> TimeLeft { get; } = Lane.Input<Second>("market.timeLeft");

    /// <summary>Redemption value of a principal token if it matured now. It is the curve's unit of account.</summary>
    public Lane<UsdPerToken> FaceValue { get; } = Lane.Input<UsdPerToken>("market.faceValue");

    /// <summary>Value of the asset in the pool, including accrued yield.</summary>
    public Lane<UsdPerToken> AssetValue { get; } = Lane.Input<UsdPerToken>("market.assetValue");

    /// <summary>Value of the asset in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousAssetValue { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>
    /// Parameter that sets the slope of the curve, called scalarRoot by Pendle. Higher values make the curve flatter.
    /// </summary>
    public Lane<Number> ScalarRoot { get; } = Lane.State<Number>(1);

    /// <summary>Principal tokens that liquidity providers would hold if there had been no trades.</summary>
    public Lane<Token> HeldBase { get; } = Lane.State<Token>();

    /// <summary>Value of the asset that liquidity providers would hold if there had been no trades.</summary>
    public Lane<Usd> HeldQuote { get; } = Lane.State<Usd>();

    /// <summary>Continuously compounded yield to maturity implied by the pool's price.</summary>
    [Bounds(0)] public Lane<PerYear> ImpliedYield { get; } = Lane.Output<PerYear>(0, Aggregation.Max);

    /// <summary>Change in the value of the pool's asset holdings in this tick.</summary>
    public Lane<Usd> AssetRevaluation { get; } = Lane.State<Usd>();

    /// <summary>Fees that the pool paid to the protocol in this tick.</summary>
    public Lane<Usd> ProtocolFees { get; } = Lane.State<Usd>();

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidityPool.GetResponseTime();

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [new(blockSeconds, "its curve depends on the size of each trade") { AppliesOnlyUnderStress = true }];

    protected override void Start(in Tick tick, int i)
    {
        var years = Years(i);
        var discountFactor = Vec.Min(VenuePorts.MarketPrice[i] / FaceValue[i], 1);
        PreviousAssetValue[i] = AssetValue[i];
        AssetRevaluation[i] = 0;
        ImpliedYield[i] = -LaneMath.Log(discountFactor) / years;
        var highestRate = LaneMath.Exp(_p.MaxYield * years);
        ScalarRoot[i] = _p.ScalarRoot.IsNone
            ? NotionalCurve.ComputeScalarRoot(1 / discountFactor, highestRate, years)
            : _p.ScalarRoot.Value;
        var principalPerAsset = _p.PrincipalShare / (1 - _p.PrincipalShare);
        HeldQuote[i] = _p.Liquidity / (1 + principalPerAsset * discountFactor);
        HeldBase[i] = principalPerAsset * HeldQuote[i] / FaceValue[i];
        VenuePorts.ReserveQuote[i] = HeldQuote[i];
        VenuePorts.ReserveBase[i] = HeldBase[i];
        LiquidityPool.Start(i, new Curve(this, i) { Gamma = 1 - _p.Fee });
    }

    protected override void BeginTick(in Tick tick) => LiquidityPool.Begin(tick, 0.5 * _p.Liquidity);

    protected override void Quote(in Tick tick, int i)
    {
        var growth = AssetValue[i] / PreviousAssetValue[i];
        AssetRevaluation[i] = VenuePorts.ReserveQuote[i] * (growth - 1);
        PreviousAssetValue[i] = AssetValue[i];
        HeldQuote[i] = HeldQuote[i] * growth;
        VenuePorts.ReserveQuote[i] += AssetRevaluation[i];
        ProtocolFees[i] = 0;
        LiquidityPool.Quote(tick, i, new Curve(this, i));
    }

    protected override void Step(in Tick tick, int i) => LiquidityPool.Step(tick, i, new Curve(this, i));

    private Vec Years(int i) => Vec.Max(TimeLeft[i] / Tick.SecondsPerYear, YearsPerDay);

    private struct Curve(PrincipalTokenVenue venue, int i) : IPoolCurve
    {
        private readonly Vec _years = venue.Years(i);
        private readonly Vec _faceValue = venue.FaceValue[i];
        private NotionalCurve _curve = new(
            venue.VenuePorts.ReserveBase[i],
            venue.VenuePorts.ReserveQuote[i] / venue.FaceValue[i],
            venue.ImpliedYield[i],
            venue.Years(i),
            venue.ScalarRoot[i]);

        private Vec _gamma = 1;
        private Vec _protocolFees = 0;

        public static bool IsBounded => true;

        /// <summary>
        /// One minus the fee. The setter takes the annual value and scales it to the time to maturity.
        /// </summary>
        public Vec Gamma
        {
            readonly get => _gamma;
            set => _gamma = LaneMath.Exp(LaneMath.Log(value) * _years);
        }

        public readonly Vec Base => _curve.Tokens;

        public readonly Vec Quote => _curve.Asset * _faceValue;

        public readonly Vec Spot => _faceValue / _curve.ExchangeRate;

        /// <summary>Number of tokens that can be bought before the marginal price reaches face value.</summary>
        private readonly Vec Buyable => Vec.Max(-_curve.SoldAt(1 / _gamma), 0);

        public readonly Vec ToBase(Vec value) => value / Spot;

        public readonly Vec RelativeDepth() => (Base * Spot + Quote) / venue._p.Liquidity;

        public readonly Vec LossRate(Vec sigma)
        {
            var tokens = _curve.Tokens;
            var asset = _curve.Asset;
            return 0.5 * sigma * sigma * venue.ScalarRoot[i] / _years * tokens * asset
                / ((tokens + asset) * (tokens / _curve.ExchangeRate + asset));
        }

        public void Scale(Vec factor)
        {
            _curve.Add(_curve.Tokens * (factor - 1), _curve.Asset * (factor - 1));
            venue.HeldBase[i] *= factor;
            venue.HeldQuote[i] *= factor;
        }

        public readonly Vec SellLimit(double share) =>
            Vec.Max(Vec.Min(_curve.SoldAt(double.MaxValue), share * _curve.Asset * _curve.ExchangeRate), 0);

        public readonly Vec BuyLimit(double share)
        {
            var maxTokens = Vec.Min(Buyable, share * Base);
            return maxTokens / _curve.ExchangeRateFor(-maxTokens) * _faceValue / _gamma;
        }

        public (Vec Out, Vec Fee) Sell(Vec sold)
        {
            var value = sold / _curve.ExchangeRateFor(sold) * _faceValue;
            return (_gamma * value, Trade(sold, _gamma * value, (1 - _gamma) * value));
        }

        public (Vec Out, Vec Fee) Buy(Vec spent)
        {
            var bought = _curve.BoughtFor(_gamma * spent / _faceValue, Buyable);
            Trade(-bought, -spent, (1 - _gamma) * spent);
            return (bought, (1 - _gamma) * spent);
        }

        public void AddFees(Vec baseFee, Vec quoteFee) => _curve.Add(baseFee, quoteFee / _faceValue);

        public readonly Mask IsOutsideFeeBand(Vec fair) =>
            Arbitrage.IsProfitable(Spot, _gamma, Vec.Min(fair, _faceValue));

        /// <summary>
        /// Returns the arbitrage that moves the pool to a fair price, executed in small trades over many blocks.
        /// </summary>
        public readonly Arbitrage ArbitrageTo(Vec fair)
        {
            var isSale = fair < Spot;
            var targetExchangeRate =
                Vec.Select(isSale, _gamma * _faceValue / fair, Vec.Max(_faceValue / fair, 1) / _gamma);
            var (sold, price) = _curve.MoveTo(targetExchangeRate);
            var tokensIn = Vec.Where(isSale, Vec.Max(sold, 0));
            var tokensOut = Vec.Where(!isSale, Vec.Max(-sold, 0));
            var quoteIn = tokensOut * price * _faceValue / _gamma;
            var quoteOut = tokensIn * price * _faceValue * _gamma;
            return Arbitrage.Create(fair, quoteIn, tokensOut, tokensIn, quoteOut);
        }

        public Vec Apply(in Arbitrage trade, Mask acts, Vec fair)
        {
            var fee = (1 - _gamma) * (trade.QuoteIn + trade.QuoteOut / _gamma);
            return Trade(trade.BaseIn - trade.BaseOut, trade.QuoteOut - trade.QuoteIn, fee);
        }

        public readonly void Store(int i)
        {
            venue.ImpliedYield[i] = _curve.Rate;
            venue.LiquidityPool.Fee[i] = 1 - _gamma;
            venue.ProtocolFees[i] += _protocolFees;
        }

        public readonly void Publish(int i, Vec market)
        {
            venue.LiquidityPool.SpotValue[i] = Base * Spot + Quote;
            var held = venue.HeldBase[i] * market + venue.HeldQuote[i];
            venue.LiquidityPool.ImpermanentLoss[i] = Vec.Clamp(1 - (Base * market + Quote) / held, 0, 1);

            // Record the flows that are not trades: the change in the asset's value and the protocol's fees.
            venue.VenuePorts.QuoteIn[i] += Vec.Max(venue.AssetRevaluation[i], 0);
            venue.VenuePorts.QuoteOut[i] += Vec.Max(-venue.AssetRevaluation[i], 0) + venue.ProtocolFees[i];
        }

        public readonly void PublishLadder(int i)
        {
            var isFull = _curve.SoldAt(double.MaxValue) < MinCapacityShare * Base;
            for (var move = 0; move < LiquidityLadder.ExtendedBins; move++)
            {
                var sold = Vec.Max(_curve.SoldAt(_curve.ExchangeRate * LiquidityLadder.SellRoots[move]), 0);
                venue.VenuePorts.SellDepths[move, i] = Vec.Where(!isFull, sold);
                var soldAtHigherPrice = _curve.SoldAt(_curve.ExchangeRate / LiquidityLadder.BuyRoots[move]);
                var bought = Vec.Min(Vec.Max(-soldAtHigherPrice, 0), Buyable);
                venue.VenuePorts.BuyDepths[move, i] = bought / _curve.ExchangeRateFor(-bought) * _faceValue;
            }

            venue.PoolReport.Depth100[i] = venue.VenuePorts.SellDepths[LiquidityLadder.OnePercentIndex, i]
                * Spot / LiquidityLadder.SellRoots[LiquidityLadder.OnePercentIndex];
        }

        /// <summary>
        /// Applies a trade to the curve, removes the protocol's part of the fee, and returns the whole fee.
        /// </summary>
        private Vec Trade(Vec sold, Vec paid, Vec fee)
        {
            var protocolFee = venue._p.ReserveShare * fee;
            _protocolFees += protocolFee;
            _curve.Trade(sold, (paid + protocolFee) / _faceValue);
            return fee;
        }
    }
}
