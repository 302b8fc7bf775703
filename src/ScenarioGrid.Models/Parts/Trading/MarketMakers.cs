using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Makers who follow the market late, quote further apart when it moves, and less when it falls.</summary>
/// <remarks>
/// <para>Market price p, its high of the last 24 hours, volatility s over calm volatility s0, R the log-move of
/// p:</para>
/// <code>
/// depth       ln D* = min(-withdrawalByVolatility (s/s0 - 1)+ - withdrawalByDrawdown drawdown, ln multiple)
///             a multiple above 1 adds
///             ln D  = ln D* + (ln D before - ln D*) exp(-rate h),  withdrawalRate downwards, returnRate upwards
/// anchor      ln anchor = ln p - (ln p/anchor) exp(-h/l)          l: their latency and their gateway's delay
/// stale       quotes stand behind by R sqrt(l/h (1 - exp(-h/l))) (plus what is left of older moves), so that the mean
///             is s sqrt(l) sqrt(2/pi) for l far below h
/// half-spread max(h0 (1 + a (s/s0 - 1)+), loss of a stale quote)
/// </code>
/// <para>The fee is not added to the half-spread: makers pay none, and whoever takes a stale quote pays it, so that it
/// already keeps small moves from being taken.</para>
/// <para>Depth near the mid fell by 18 % (Coinbase), 25 % (Binance) and 57 % (Kraken) at the fall of FTX and by about
/// 98 % at the worst moment of 10 October 2025 (Kaiko). Source of the law: own model.</para>
/// </remarks>
public sealed class MarketMakers(BookParameters p) : Part
{
    private const double HighSeconds = 10_800, HalfSpreadMost = 0.25;

    private double _seconds, _keptFalling, _keptRising;
    private Lateness _usual, _late;
    private Vec _gap, _excess;

    /// <summary>Time that new quotes take on their way through a gateway.</summary>
    public Lane<Second> GatewayDelay { get; } = Lane.Input<Second>("gateway.delay", absent: 0);

    /// <summary>What the market takes over of a move that venues make.</summary>
    public Lane<Fraction> OnChainShare { get; } = Lane.Input<Fraction>("market.onChainShare");

    /// <summary>Share of a fall that comes back because makers withdraw from it and sales cost more: withdrawal by
    /// drawdown, times what sellers lose, times what the market takes over.</summary>
    [Bounds(0)] public Lane<Number> FlightGain { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Half-spread that makers quote.</summary>
    [Bounds(0, 0.25)] public Lane<Fraction> QuotedHalfSpread { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Depth of the book as a multiple of calm depth, as makers want it; smallest of any tick.</summary>
    [Bounds(0)] public Lane<Number> DepthMultiple { get; } = Lane.Output<Number>(1, Over.Min);

    /// <summary>The makers' view of the price.</summary>
    public Lane<UsdPerToken> Anchor { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Log of the depth multiple.</summary>
    public Lane<Number> LogDepth { get; } = Lane.State<Number>();

    /// <summary>Highs of the last eight stretches of three hours.</summary>
    public Ring<UsdPerToken> Highs { get; } = new(8, 1);

    public void Start(int i, Vec price)
    {
        Anchor[i] = price;
        Highs.Fill(i, price);
    }

    public void Begin(in Tick tick)
    {
        _seconds = tick.Seconds;
        _usual = Lateness.Of(p.MakerLatency, tick.Seconds);
        _keptFalling = LaneMath.Exp(-p.WithdrawalRate * tick.Years);
        _keptRising = LaneMath.Exp(-p.ReturnRate * tick.Years);
        Highs.Begin(tick, HighSeconds);
    }

    /// <summary>Moves the depth that makers want, by the market price, its volatility and the multiple that shocks and
    /// regime leave; returns it as a multiple of calm depth.</summary>
    public Vec Depth(int i, Vec price, Vec sigma, Vec dial)
    {
        _excess = Vec.Max(sigma / p.Users.CalmVolatility - 1, 0);
        var drawdown = 1 - price / High(i, price);
        var wanted = LogDepthWanted(_excess, drawdown, p.WithdrawalByVolatility, p.WithdrawalByDrawdown);
        if (!Vec.Equal(dial, 1).All)
        {
            // Shocks and regimes tell of the flight that makers are in by themselves: the larger one counts. The log of
            // 1 is 0: no shock and no regime, no log.
            var told = LaneMath.Log(dial);
            wanted = Vec.Min(wanted, told) + Vec.Max(told, 0);
        }

        LogDepth[i] = LogDepthAfter(LogDepth[i], wanted, _keptFalling, _keptRising);
        return DepthMultiple[i] = LaneMath.Exp(LogDepth[i]);
    }

    /// <summary>Log of the depth wanted, by volatility over calm volatility less 1, and fall from the high.</summary>
    public static Vec LogDepthWanted(Vec excess, Vec drawdown, double bySigma, double byDrawdown) =>
        -bySigma * excess - byDrawdown * drawdown;

    /// <summary>Log of the depth after a tick, by exp(-rate h) of the rates downwards and upwards.</summary>
    public static Vec LogDepthAfter(Vec log, Vec wanted, double keptFalling, double keptRising)
    {
        var gap = log - wanted;
        return wanted + gap * Vec.Select(gap > 0, keptFalling, keptRising);
    }

    /// <summary>Price around which the quotes stand that are late.</summary>
    public Vec Behind(int i, Vec price)
    {
        var delay = GatewayDelay[i];
        _gap = LaneMath.Log(price / Anchor[i]);
        _late = (delay > 0).Any ? Lateness.Of(p.MakerLatency + delay, _seconds) : _usual;
        return price * LaneMath.Exp(-_gap * _late.Lag);
    }

    /// <summary>Quotes anew; tells where the prices stayed, and with them the queues.</summary>
    public Mask Quote(int i, Vec price, Vec sigma)
    {
        var before = Anchor[i];
        Anchor[i] = (_late.Kept > 0).Any ? price * LaneMath.Exp(-_gap * _late.Kept) : price;
        var widened = Vec.Max(
            p.HalfSpread * (1 + p.SpreadGain * _excess), StaleQuote.MeanMove(sigma, _late.Seconds));
        QuotedHalfSpread[i] = Vec.Min(widened, HalfSpreadMost);
        return Vec.Abs(Anchor[i] - before) < 0.5 * p.TickSize * before;
    }

    /// <summary>Tells what a fall adds to itself where sellers lose such a share.</summary>
    public void Flee(int i, Vec lost) => FlightGain[i] = p.WithdrawalByDrawdown * OnChainShare[i] * lost;

    /// <summary>High of the last 24 hours, this price among them.</summary>
    private Vec High(int i, Vec price)
    {
        Highs.Open(i, 0);
        var high = Highs[0, i] = Vec.Max(Highs[0, i], price);
        for (var row = 0; row < Highs.Count; row++)
        {
            high = Vec.Max(high, Highs.Slots[row, i]);
        }

        return high;
    }

    /// <summary>How far makers are behind the market.</summary>
    /// <param name="Seconds">Time until they have changed their quotes.</param>
    /// <param name="Lag">Share of a tick's move by which their quotes are behind in it.</param>
    /// <param name="Kept">Share of it that is left at its end.</param>
    private readonly record struct Lateness(Vec Seconds, Vec Lag, Vec Kept)
    {
        public static Lateness Of(Vec seconds, double tick)
        {
            var late = seconds / tick;
            var kept = Vec.Where(late > 0, LaneMath.Exp(-1.0 / late));
            return new Lateness(seconds, Vec.Sqrt(late * (1 - kept)), kept);
        }
    }
}
