using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Parameters of noise traders (uninformed users).</summary>
public sealed record NoiseTraderParameters : PartParameters
{
    /// <summary>Median size of a noise trade (assumed, not calibrated).</summary>
    [Bounds(1, 1e7)] public Quantity<Usd> TradeSize { get; init; } = new(1000);

    /// <summary>Elasticity of the number of trades with respect to volatility.</summary>
    [Bounds(0, 3)] public Quantity<Number> VolumeElasticity { get; init; } = new(1);

    /// <summary>
    /// Branching ratio of the self-exciting order flow: the mean number of further trades that each trade triggers. Use
    /// 0 for no self-excitation. A typical value is 0.6.
    /// </summary>
    [Plausible(0, 0.6)]
    [Bounds(0, 0.95)] public Quantity<Number> Excitation { get; init; } = new(0);

    /// <summary>Mean delay between a trade and the trades that it triggers (assumed, not calibrated).</summary>
    [DelaysNoLosses]
    [Bounds(1, 86_400)] public Quantity<Second> ExcitationTime { get; init; } = new(60);

    /// <summary>
    /// Amplitude of the daily cycle in activity, relative to the mean. Activity peaks at the busiest time and is lowest
    /// 12 hours later.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> IntradayAmplitude { get; init; } = new(0);

    /// <summary>
    /// Busiest time of day. Scenarios start at 0:00. The default is 16:00, when both Europe and America are active
    /// (assumed, not calibrated).
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 86_400)] public Quantity<Second> BusiestTime { get; init; } = new(57_600);

    /// <summary>
    /// Volatility of a calm day, at which volume is normal and market makers quote their normal spread and depth. With
    /// none, it is the market's own long-run volatility. Pools default to the volatility for which their default
    /// turnover was chosen: 93 % per year (ETH, hourly data, 2020 to 2023), or 2 % for a pegged pair.
    /// </summary>
    [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)] [RiskTerm(Looser.Neither)]
    [Bounds(0.01, 10, AllowsNone = true)]
    public Quantity<Volatility> CalmVolatility { get; init; } = new(Quantity.None);
}

/// <summary>
/// Noise traders, who place a Poisson number of log-normal buys and sells (see <see cref="NoiseTraderFlow"/>). Their
/// activity rises with volatility, at busy times of day and after other trades.
/// </summary>
/// <remarks>
/// <para>
/// The equations give the mean number of trades per side in a tick of h seconds. N is that number on a calm day, E is
/// the branching ratio and T is the mean delay of triggered trades. X is the excess trade rate of both sides, and X' is
/// its value in the next tick. The seasonal factor is averaged over the tick.
/// </para>
/// <code>
/// season    = 1 + intradayAmplitude * cos(2 * pi * (time of day - busiestTime) / 24 hours)
/// base      = N * (1 - E) * season * (volatility / calmVolatility)^volumeElasticity
/// triggered = X * T * (1 - exp(-h / T)) / 2
/// mean      = base + triggered
/// X'        = X * exp(-h / T) + E / T * trades of both sides
/// </code>
/// <para>
/// The long-run mean is N for any E and amplitude. Trades that are triggered in one tick arrive in later ticks. Trade
/// sizes are log-normal with a log standard deviation of 1.5, capped at 5 % of the depth at 100 bps. The total of each
/// side is drawn from a log-normal distribution with the mean and variance of the capped trades.
/// </para>
/// <para>Source: A. G. Hawkes, "Spectra of some self-exciting and mutually exciting point processes", Biometrika 58
/// (1971), with an exponential kernel.</para>
/// </remarks>
public sealed class NoiseTraders(NoiseTraderParameters p) : Part
{
    private const int Draw = 0;
    private const double TwoPi = 6.283185307179586;
    private const double DaySeconds = 86_400;

    private double _cachedValue = -1;
    private double _seconds;
    private double _baseActivity;
    private double _triggeredPerExcess;
    private double _decay;
    private double _excessPerTrade;
    private NoiseTraderFlow _flow;

    /// <summary>Volatility at which the activity is normal.</summary>
    public CalmVolatility CalmVolatility { get; } = new(p.CalmVolatility);

    /// <summary>Trades per second in excess of the base rate.</summary>
    public Lane<Number> ExcessRate { get; } = Lane.State<Number>();

    /// <summary>
    /// Sets the mean value of each side's trades in this tick. <paramref name="quote"/> is the quote reserve of a
    /// constant-product pool with the venue's calm depth, which determines the cap on trade sizes.
    /// </summary>
    public void Begin(in Tick tick, double quote, double value)
    {
        if (value != _cachedValue)
        {
            // The size distribution is expensive to compute, and changes only with the length of the tick.
            _cachedValue = value;
            _flow = new NoiseTraderFlow(quote, p.TradeSize, value);
        }

        if (tick.Seconds != _seconds)
        {
            _seconds = tick.Seconds;
            _decay = LaneMath.Exp(-tick.Seconds / p.ExcitationTime);
            _triggeredPerExcess = p.ExcitationTime * (1 - _decay);
            _excessPerTrade = p.Excitation / p.ExcitationTime;
        }

        _baseActivity = (1 - p.Excitation) * SeasonalFactor(tick);
    }

    /// <summary>
    /// Draws the quote value to buy and sell at calm depth, and returns the number of trades.
    /// <paramref name="sellImbalance"/> is the share by which sells exceed the mean and buys fall short of it.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public Vec DrawOrders(
        in Tick tick, int i, Mask open, Vec volatility, out Vec buy, out Vec sell, Vec sellImbalance = default)
    {
        buy = 0;
        sell = 0;
        if (_flow.IsOff)
        {
            return 0;
        }

        var relative = CalmVolatility.GetRelative(i, volatility);
        var mean = Vec.Where(open, MeanTradeCount(_flow.Trades, relative, ExcessRate[i]));
        var meanBuys = mean * (1 - sellImbalance);
        var meanSells = mean * (1 + sellImbalance);
        var trades = _flow.Draw(tick.Words(Draw, i), meanBuys, meanSells, out buy, out sell);
        ExcessRate[i] = NextExcessRate(ExcessRate[i], trades);
        return trades;
    }

    /// <summary>
    /// Draws the quote value to buy and sell in one of the blocks of this tick, independently of the tick's totals.
    /// Call it before <see cref="DrawOrders"/>, which advances the self-excitation.
    /// </summary>
    public (Vec Buy, Vec Sell) DrawBlock(in RandomWords words, int i, Mask open, Vec volatility, Vec blocks)
    {
        if (_flow.IsOff || open.None)
        {
            return default;
        }

        var relative = CalmVolatility.GetRelative(i, volatility);
        var mean = Vec.Where(open, MeanTradeCount(_flow.Trades, relative, ExcessRate[i]) / blocks);
        _flow.Draw(words, mean, mean, out var buy, out var sell);
        return (buy, sell);
    }

    /// <summary>
    /// Returns the mean number of trades per side, given that number on a calm day, the volatility relative to that
    /// day's and the excess trade rate.
    /// </summary>
    public Vec MeanTradeCount(double trades, Vec relative, Vec excess)
    {
        var activity = p.VolumeElasticity == 1 ? relative : LaneMath.Pow(relative, p.VolumeElasticity);
        return trades * _baseActivity * activity + 0.5 * excess * _triggeredPerExcess;
    }

    /// <summary>Returns the excess trade rate after a tick with the given number of trades on both sides.</summary>
    public Vec NextExcessRate(Vec excess, Vec trades) => excess * _decay + _excessPerTrade * trades;

    private double SeasonalFactor(in Tick tick)
    {
        if (p.IntradayAmplitude == 0)
        {
            return 1;
        }

        const double PerSecond = TwoPi / DaySeconds;
        var begin = PerSecond * (tick.Start - p.BusiestTime);
        var length = PerSecond * tick.Seconds;
        return 1 + p.IntradayAmplitude * (Trigonometry.Sin(begin + length) - Trigonometry.Sin(begin)) / length;
    }
}
