using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>
/// Market makers who follow the market price with a delay, widen their spread when volatility rises, and withdraw depth
/// when the price falls.
/// </summary>
/// <remarks>
/// <para>
/// A tick lasts h seconds. D is the depth as a multiple of the calm depth, and m is the liquidity multiplier of shocks
/// and regimes. Drawdown is measured from the 24-hour high. The rate is withdrawalRate while depth falls and returnRate
/// while it rises. The anchor is the price around which market makers quote, and L is makerLatency plus the delay of
/// the gateway. The gap is ln(market price / anchor) before the quotes are updated.
/// </para>
/// <code>
/// excess        = max(volatility / calmVolatility - 1, 0)
/// withdrawal    = withdrawalByVolatility * excess + withdrawalByDrawdown * drawdown
/// target        = min(-withdrawal, ln(m)) + max(ln(m), 0)
/// ln(D)         = target + (ln(previous D) - target) * exp(-rate * h)
/// anchor        = market price * exp(-gap * exp(-h / L))
/// stale price   = market price * exp(-gap * min(sqrt(L / h * (1 - exp(-2 * h / L))), 1))
/// mean move     = volatility * sqrt(L in years) * sqrt(2 / pi)
/// quoted spread = 2 * max(halfSpread * (1 + spreadSensitivity * excess), mean move)
/// </code>
/// <para>
/// Quotes that have not yet been updated are centred on the stale price. If L is at most a tick, its mean distance
/// from the market price is the mean move. A jump takes no time, so it meets the old quotes in full unless L is 0.
/// Market makers are assumed to replace at once the further quotes that they lose in this way. In a clear trend, the
/// stale price is the market price of L ago.
/// </para>
/// <para>
/// While the gateway is down, its delay is the age of the outage, and market makers replace no quotes that are taken.
/// </para>
/// <para>
/// The fee is not added to the half-spread, because market makers do not pay it. Takers of stale quotes do pay it,
/// which already makes small moves unprofitable to exploit.
/// </para>
/// <para>
/// Depth near the mid price fell by 18 % (Coinbase), 25 % (Binance) and 57 % (Kraken) during the collapse of FTX, and
/// by about 98 % at the worst moment of 10 October 2025 (Kaiko). The equations are specific to ScenarioGrid, and are
/// not fitted to these events. For a real book, give its depth to an <c>aggregator-venue</c>.
/// </para>
/// </remarks>
public sealed class MarketMakers(BookParameters p) : Part
{
    private const double HighPeriodSeconds = 10_800;
    private const double MaxHalfSpread = 0.25;

    /// <summary>Floor that keeps the quoted sizes from underflowing, which would break their accounting.</summary>
    private const double MinDepthMultiple = 1e-100;

    /// <summary>Standard deviations beyond which a move counts as a trend if the next tick continues it.</summary>
    private const double MinTrendDeviations = 3;

    private double _fallingDecay;
    private double _risingDecay;
    private QuoteLag _baseLag;
    private QuoteLag _lag;
    private Vec _gap;
    private Vec _jump;
    private Vec _excessVolatility;

    /// <summary>Time that quote updates take to pass through the gateway.</summary>
    public Lane<Second> GatewayDelay { get; } = Lane.Input<Second>("gateway.delay", fallback: 0);

    /// <summary>True while the gateway passes on quotes.</summary>
    public FlagLane GatewayIsUp { get; } = FlagLane.Input("gateway.isUp", fallback: true);

    /// <summary>Path of the market price within a tick.</summary>
    public IntratickPath IntratickPath { get; } = new("market");

    /// <summary>Half-spread that market makers quote.</summary>
    [Bounds(0, 0.25)] public Lane<Fraction> QuotedHalfSpread { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Depth that market makers aim to show, as a multiple of the calm depth, minimum over time.</summary>
    [Bounds(0)] public Lane<Number> DepthMultiple { get; } = Lane.Output<Number>(1, Aggregation.Min);

    /// <summary>Reference price around which market makers quote.</summary>
    public Lane<UsdPerToken> Anchor { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Log of the depth multiple.</summary>
    public Lane<Number> LogDepth { get; } = Lane.State<Number>();

    /// <summary>Highest price in each of the last eight three-hour periods.</summary>
    public RingBuffer<UsdPerToken> Highs { get; } = new(8, 1);

    public void Start(int i, Vec price, Vec volatility)
    {
        var meanMove = StaleQuote.MeanMove(volatility, p.MakerLatency);
        QuotedHalfSpread[i] = Vec.Clamp(meanMove, p.HalfSpread, MaxHalfSpread);
        IntratickPath.PreviousLogPrice[i] = LaneMath.Log(price);
        Anchor[i] = price;
        Highs.Fill(i, price);
    }

    public void Begin(in Tick tick)
    {
        _baseLag = QuoteLag.Create(p.MakerLatency, tick.Seconds);
        _fallingDecay = LaneMath.Exp(-p.WithdrawalRate * tick.Years);
        _risingDecay = LaneMath.Exp(-p.ReturnRate * tick.Years);
        Highs.Begin(tick, HighPeriodSeconds);
    }

    /// <summary>
    /// Updates the market makers' depth from the market price, its volatility relative to the calm one, and the
    /// liquidity multiplier of shocks and regimes. Returns the depth as a multiple of the calm depth.
    /// </summary>
    public Vec UpdateDepth(int i, Vec price, Vec relativeVolatility, Vec liquidityMultiple)
    {
        _excessVolatility = Vec.Max(relativeVolatility - 1, 0);
        var drawdown = 1 - price / UpdateHigh(i, price);
        var target = TargetLogDepth(_excessVolatility, drawdown, p.WithdrawalByVolatility, p.WithdrawalByDrawdown);
        if (!Vec.Equal(liquidityMultiple, 1).All)
        {
            // Shocks and regimes describe the same withdrawal that the market makers model themselves, so only the
            // larger of the two applies. The logarithm is skipped when the multiplier is 1, because it would be 0.
            var logMultiple = LaneMath.Log(liquidityMultiple);
            target = Vec.Min(target, logMultiple) + Vec.Max(logMultiple, 0);
        }

        LogDepth[i] = LogDepthAfter(LogDepth[i], target, _fallingDecay, _risingDecay);
        return DepthMultiple[i] = Vec.Max(LaneMath.Exp(LogDepth[i]), MinDepthMultiple);
    }

    /// <summary>
    /// Returns the target log depth, given the excess volatility (volatility / calm volatility - 1) and the drawdown.
    /// </summary>
    public static Vec TargetLogDepth(Vec excess, Vec drawdown, double byVolatility, double byDrawdown) =>
        -byVolatility * excess - byDrawdown * drawdown;

    /// <summary>
    /// Returns the log depth after one tick, given the decay factors per tick for falling and rising depth.
    /// </summary>
    public static Vec LogDepthAfter(Vec logDepth, Vec target, double fallingDecay, double risingDecay)
    {
        var gap = logDepth - target;
        return target + gap * Vec.Select(gap > 0, fallingDecay, risingDecay);
    }

    /// <summary>Returns the price around which the stale quotes are centred. Call it once per tick.</summary>
    public Vec StalePrice(in Tick tick, int i, Vec price)
    {
        var delay = GatewayDelay[i];
        _gap = LaneMath.Log(price / Anchor[i]);
        _lag = (delay > 0).Any ? QuoteLag.Create(p.MakerLatency + delay, tick.Seconds) : _baseLag;
        var previousRate = IntratickPath.PreviousRate[i];
        var path = IntratickPath.Advance(tick, i, LaneMath.Log(price));
        _jump = Vec.Where(_lag.Seconds > 0, path.Jump);

        var isClear = Vec.Abs(previousRate) * Math.Sqrt(tick.Seconds) > MinTrendDeviations * path.Volatility;
        var trend = Vec.Where(isClear, Vec.Clamp(path.Rate, Vec.Min(previousRate, 0), Vec.Max(previousRate, 0)));
        var randomGap = _gap - trend * tick.Seconds / (1 - _lag.Residual);
        return price * LaneMath.Exp(-randomGap * _lag.Lag - trend * _lag.Seconds);
    }

    /// <summary>Returns the paths on which a jump meets stale quotes, and the centre of these quotes.</summary>
    public (Mask HasJump, Vec StalePrice) FindJump(Vec price)
    {
        var hasJump = !Vec.Equal(_jump, 0);
        return (hasJump, hasJump.Any ? price * LaneMath.Exp((_jump - _gap) * _lag.Lag - _jump) : price);
    }

    /// <summary>Updates the quotes.</summary>
    public void UpdateQuotes(int i, Vec price, Vec volatility)
    {
        Anchor[i] = (_lag.Residual > 0).Any ? price * LaneMath.Exp(-_gap * _lag.Residual) : price;
        var meanMove = StaleQuote.MeanMove(volatility, _lag.Seconds);
        var widened = Vec.Max(p.HalfSpread * (1 + p.SpreadSensitivity * _excessVolatility), meanMove);
        QuotedHalfSpread[i] = Vec.Min(widened, MaxHalfSpread);
    }

    /// <summary>Records the price and returns the 24-hour high.</summary>
    private Vec UpdateHigh(int i, Vec price)
    {
        Highs.Open(i, 0);
        var high = Vec.Max(Highs[0, i], price);
        Highs[0, i] = high;
        for (var row = 0; row < Highs.Count; row++)
        {
            high = Vec.Max(high, Highs.Slots[row, i]);
        }

        return high;
    }

    /// <summary>The lag of the market makers' quotes behind the market price.</summary>
    /// <param name="Seconds">Time needed to update the quotes.</param>
    /// <param name="Lag">Share of a tick's price move by which the quotes lag during the tick.</param>
    /// <param name="Residual">Share of the move that the quotes still lag at the end of the tick.</param>
    private readonly record struct QuoteLag(Vec Seconds, Vec Lag, Vec Residual)
    {
        public static QuoteLag Create(Vec seconds, double tickSeconds)
        {
            var latencyInTicks = seconds / tickSeconds;
            var residual = Vec.Where(latencyInTicks > 0, LaneMath.Exp(-1.0 / latencyInTicks));
            var lag = Vec.Min(Vec.Sqrt(latencyInTicks * (1 - residual * residual)), 1);
            return new QuoteLag(seconds, lag, residual);
        }
    }
}
