using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Options;

/// <summary>
/// Arbitrageur that trades against an options venue whenever a quote differs from fair value by more than the trading
/// cost. It measures the cost of a wrong pricing model or a stale volatility surface.
/// </summary>
/// <remarks>
/// <para>P is the market price of the underlying, and dt the interval between checks of the quotes:</para>
/// <code>
/// quote         = Black-76 price at the oracle price, on the venue's volatility surface
/// fair value    = expected payoff under the market's price process, computed by <see cref="HestonOption"/>
/// makers' loss  = (|quote - fair value| / P - fee) * depth * dt
/// profit        = makers' loss - gas cost. A quote is traded only if this is positive.
/// </code>
/// <para>
/// The venue quotes puts below the price and calls above it, out to two standard deviations of a calm market, for two
/// constant times to expiry. Profit is recorded at the time of the trade as an expected value, which does not depend on
/// hedging. The arbitrageur expects variance added by a shock to fade at the same rate as the market makers do. Hedging
/// and market makers that learn from the order flow are not modelled.
/// </para>
/// <para>
/// The price process is that of the market, which must be a <c>gbm-market</c>, a <c>merton-jump-market</c>, a
/// <c>heston-market</c> or a <c>bates-market</c>, without systemic jumps.
/// </para>
/// <para>
/// Sources: D. Bates, "Jumps and stochastic volatility" (1996). The trading rule is derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   surface: {kind: volatility-surface, market: eth}
///   trader: {kind: volatility-arbitrageur, market: eth, oracle: feed,
///     surface: surface, depth: 2M USD/d, fee: 3 bps}
/// </code></example>
[Component("volatility-arbitrageur", Family.Options)]
[SameInstance("market", "oracle/market")]
[Slot(
    "chain",
    "Chain on which trades pay for gas. They stop while it is halted. Congestion raises their gas price, but does "
    + "not delay them.")]
[Slot(
    "market",
    "Market of the options' underlying asset. Its price and variance give the fair value, including volatility "
    + "shocks. The trades do not move it.")]
[Slot(
    "oracle",
    "Oracle by which the contracts value the underlying asset. Quotes use its price, so its lag and errors add to "
    + "the mispricing. It must price the same market. Trades stop while it reverts or is older than maxPriceAge.")]
[Slot(
    "surface",
    "Published volatilities against which the arbitrageur trades. Trades continue while the surface is paused. "
    + "Their cost is reported here as makersLoss, and is not charged to a vault, an exchange or a market maker.")]
[SameInstance("surface/market", "market")]
[MainParameters("depth", "fee", "interval", "tenor", "tradeGas", "maxPriceAge")]
[MainMeasures("profit", "makersLoss", "mispricing", "trades")]
public sealed class VolatilityArbitrageur(VolatilityArbitrageur.Parameters p) : Component, IModelReader
{
    private const int Expiries = 2;
    private const int Strikes = 5;

    /// <summary>Lower bound of the annual diffusion variance used for valuation, which keeps its cost finite.</summary>
    private const double MinVariance = 1e-6;

    /// <summary>Lower bound of a stochastic variance for valuation, as a share of its long-run level.</summary>
    private const double MinVarianceShare = 0.01;

    /// <summary>Upper bound of the reported volatility error.</summary>
    private const double MaxVolatilityError = 100;

    // A component that is not wired to a market values options as in the default gbm-market.
    private Expiry[] _expiries = CreateExpiries(p, PriceProcess.WithConstantVolatility(CalmVolatility.Ether));
    private string? _marketError;
    private double _checks;

    public sealed record Parameters
    {
        /// <summary>Validity check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Time to the nearer expiry. The second expiry is four times as long.</summary>
        [DelaysNoLosses]
        [Bounds(3600, 7_884_000)] public Quantity<Second> Tenor { get; init; } = new(7 * 86_400);

        /// <summary>Time between checks of the quotes.</summary>
        [DelaysLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(3600);

        /// <summary>
        /// Notional value that market makers offer per quote and unit of time (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> Depth { get; init; } = new(2e6 / 86_400);

        /// <summary>Trading fee as a share of the notional value (Derive: 3 basis points).</summary>
        [Sourced("Derive")]
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0003);

        /// <summary>Gas used per trade (assumed, not calibrated).</summary>
        [Bounds(0, 10e6)] public Quantity<Gas> TradeGas { get; init; } = new(300_000);
    }

    /// <summary>Implied volatility smile that the venue quotes.</summary>
    public Smile Smile { get; } = new();

    /// <summary>Gas cost of trades.</summary>
    public GasCost GasCost { get; } = new();

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck, acceptsMarket: true);

    /// <summary>Price of the underlying that the venue uses for its quotes.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Market price of the underlying.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Variance per year of the market, jumps included.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("market.currentVariance");

    /// <summary>Volatility multiplier applied by shocks.</summary>
    public Lane<Number> MarketStress { get; } = Lane.Input<Number>("market.volatilityStress");

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Pause switch. While it is on, the venue does not trade.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Expected profit of the arbitrageur's trades in this tick, net of gas.</summary>
    [Bounds(0)] public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Expected loss of the market makers to the arbitrageur, net of fees received.</summary>
    [BorneBy("market makers", "profit")]
    [Loss(IsRunningCost = true)] [DisplayName("loss of makers to takers")]
    [Bounds(0)] public Lane<Usd> MakersLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Largest difference between a quote and the option's fair value, as a share of the price of the underlying.
    /// </summary>
    [Bounds(0)] public Lane<Fraction> Mispricing { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Largest difference between a quoted volatility and the volatility implied by the option's fair value.
    /// </summary>
    [Bounds(0, MaxVolatilityError)]
    public Lane<Volatility> VolatilityError { get; } = Lane.Output<Volatility>(0, Aggregation.Max);

    /// <summary>Number of quotes traded.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Count> Trades { get; } = Lane.Output<Count>(0, Aggregation.Total);

    Lane IModelReader.ModelSource => MarketVariance;

    void IModelReader.ReadModel(Component source)
    {
        _expiries = source is IHasPriceProcess market ? CreateExpiries(p, market.Process) : _expiries;
        _marketError = source switch
        {
            not IHasPriceProcess => "options cannot be valued under the price process of its market; use a "
                + "gbm-market, a merton-jump-market, a heston-market or a bates-market",
            Market { MarketPrice.SystemicVariance: > 0 } => "options cannot be valued with systemic jumps; remove "
                + "the market's systemicIntensity, and give it jumps of its own with jumpIntensity",
            _ => null,
        };
    }

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => _marketError is null ? [] : [_marketError];

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Depth * horizon;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [new(p.Interval, "it looks for stale quotes once per interval")];

    protected override void BeginTick(in Tick tick) => _checks = tick.CountIntervals(p.Interval);

    protected override void Step(in Tick tick, int i)
    {
        Profit[i] = 0;
        MakersLoss[i] = 0;
        Mispricing[i] = 0;
        VolatilityError[i] = 0;
        Trades[i] = 0;
        PriceCheck.Update(tick, i);
        if (_checks == 0)
        {
            return;
        }

        var isOpen = PriceCheck.IsAccepted(i) & ChainIsUp[i] & !Halted.IsOn(i);
        Vec size = p.Depth * p.Interval;
        var gas = GasCost.Compute(i, p.TradeGas);
        for (var e = 0; e < Expiries; e++)
        {
            var slice = Smile.At(i, _expiries[e].Years, Volatilities.Published);
            var variance = Variance(i, _expiries[e]);
            for (var k = 0; k < Strikes; k++)
            {
                var mispricing = ComputeMispricing(i, _expiries[e], k, slice, variance);
                var grossProfit = (mispricing - p.Fee) * size;
                var isTraded = isOpen & (grossProfit > gas);
                Mispricing[i] = Vec.Max(Mispricing[i], mispricing);
                MakersLoss[i] += Vec.Where(isTraded, _checks * grossProfit);
                Profit[i] += Vec.Where(isTraded, _checks * (grossProfit - gas));
                Trades[i] += Vec.Where(isTraded, _checks);
            }
        }
    }

    private static Expiry[] CreateExpiries(Parameters p, PriceProcess process) =>
        [new(process, p.Tenor), new(process, 4 * p.Tenor)];

    /// <summary>Returns the difference between a quote and the option's fair value, as a share of the price.</summary>
    private Vec ComputeMispricing(int i, Expiry expiry, int strikeIndex, SmileSlice slice, Vec variance)
    {
        var price = MarketPrice[i];
        var strike = price * expiry.Strike[strikeIndex];
        Vec callPutSign = strikeIndex * 2 < Strikes ? -1 : 1; // A put below the price, and a call above it.
        var logMoneyness = LaneMath.Log(OraclePrice[i] / strike);
        var stdDev = Vec.Sqrt(slice.Variance(-logMoneyness));
        var quote = Black76.Price(OraclePrice[i], strike, logMoneyness, stdDev, callPutSign, out _);
        var fairValue = expiry.Option.Price(price, strike, variance, callPutSign);

        // An option whose value is zero within rounding has no implied volatility, so it counts as no error.
        var fairStdDev = ImpliedVolatility.ComputeStdDev(fairValue, price, strike, callPutSign);
        var error = Vec.Min(Vec.Abs(fairStdDev - stdDev) / expiry.SqrtYears, MaxVolatilityError);
        VolatilityError[i] = Vec.Max(Vec.Where(fairValue > 1e-9 * price, error), VolatilityError[i]);
        return Vec.Abs(quote - fairValue) / price;
    }

    /// <summary>
    /// Returns the annual diffusion variance, including the increment that adds as much total variance by expiry as the
    /// fading shock does.
    /// </summary>
    private Vec Variance(int i, Expiry expiry)
    {
        var totalVariance = MarketVariance[i];
        var stress = MarketStress[i];
        var shockVariance = totalVariance * (stress * stress - 1);
        var added = Ssvi.AtTheMoney(
            currentVariance: 0, longRunVariance: 0, reversionSpeed: 1, shockVariance, Smile.Fading[i], expiry.Years);
        return Vec.Max(totalVariance - expiry.JumpVariance + added / expiry.EffectiveYears, expiry.LowestVariance);
    }

    /// <summary>Time-independent data for the quotes of one time to expiry.</summary>
    private sealed class Expiry
    {
        public Expiry(PriceProcess process, double seconds)
        {
            var diffusion = process.Variance with { Mean = Math.Max(process.Variance.Mean, MinVariance) };
            Years = seconds / Tick.SecondsPerYear;
            SqrtYears = Math.Sqrt(Years);
            EffectiveYears = -LaneMath.Expm1(-diffusion.Speed * Years) / diffusion.Speed;
            JumpVariance = process.JumpVariance;
            LowestVariance = Math.Max(MinVarianceShare * diffusion.Mean, MinVariance);
            var stdDev = Math.Sqrt((diffusion.Mean + JumpVariance) * Years);
            Strike = [.. Enumerable.Range(0, Strikes).Select(k => LaneMath.Exp((k - Strikes / 2) * stdDev))];
            Option = new HestonOption(Years, diffusion, process.JumpIntensity, process.Jumps, LowestVariance);
        }

        /// <summary>Annual variance that is due to jumps.</summary>
        public double JumpVariance { get; }

        /// <summary>Lowest annual diffusion variance at which options are valued.</summary>
        public double LowestVariance { get; }

        public double Years { get; }

        /// <summary>Square root of the time to expiry in years.</summary>
        public double SqrtYears { get; }

        /// <summary>
        /// Effective duration of a mean-reverting change in variance: (1 - exp(-meanReversion * Years)) /
        /// meanReversion.
        /// </summary>
        public double EffectiveYears { get; }

        /// <summary>Strikes as multiples of the price.</summary>
        public double[] Strike { get; }

        public HestonOption Option { get; }
    }
}
