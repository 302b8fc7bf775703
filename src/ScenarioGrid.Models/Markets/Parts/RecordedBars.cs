using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets.Parts;

/// <summary>
/// A price path driven by historical bars (open, high, low and close), in the order in which the caller selects them.
/// Ticks may start and end anywhere within a bar.
/// </summary>
/// <param name="scale">Multiplier applied to every return.</param>
public sealed class RecordedBars(double scale) : Part
{
    // All markets share these draws, so that simultaneous bars reach their highs and lows at the same times.
    private const int FirstNodeDraw = 8007;
    private const int SecondNodeDraw = 8008;

    private PriceSeries? _series;
    private IntrabarBrownianBridge _bridge;
    private double _finishedShare;
    private double _currentShare;

    // Log return and variance of the bars that have ended in this tick, for the vector of paths being advanced.
    private Vec _finishedReturn;
    private Vec _finishedVariance;

    /// <summary>Historical prices. The default is the series of 12 March 2020.</summary>
    public PriceSeries Series
    {
        get => _series ?? RecordedSeries.Default;
        set => _series = value;
    }

    /// <summary>Index of the path's current bar. The price does not move while it is negative.</summary>
    public Lane<Count> Bar { get; } = Lane.State<Count>(-1);

    /// <summary>Log return since the start of the current bar.</summary>
    public Lane<Number> IntrabarReturn { get; } = Lane.State<Number>();

    /// <summary>Log return of the current bar.</summary>
    public Lane<Number> BarReturn { get; } = Lane.State<Number>();

    /// <summary>High of the current bar, as a log return since its start.</summary>
    public Lane<Number> BarHigh { get; } = Lane.State<Number>();

    /// <summary>Low of the current bar, as a log return since its start.</summary>
    public Lane<Number> BarLow { get; } = Lane.State<Number>();

    /// <summary>Share of the bar after which its first extreme is reached.</summary>
    public Lane<Fraction> FirstNode { get; } = Lane.State<Fraction>();

    /// <summary>Share of the bar after which its second extreme is reached.</summary>
    public Lane<Fraction> SecondNode { get; } = Lane.State<Fraction>();

    /// <summary>Number of extremes of the current bar that the price has reached.</summary>
    public Lane<Count> ExtremesReached { get; } = Lane.State<Count>();

    /// <summary>Risk figures of the price process that the bars define.</summary>
    public ProcessRisk Risk => new(scale * scale * Series.MeanSquare * Tick.SecondsPerYear / Series.BarSeconds);

    /// <summary>
    /// Shortest time in seconds over which returns reflect the volatility of the moment. Between closing prices, the
    /// path has the average volatility of the series.
    /// </summary>
    public double Resolution => Series.HasRange ? 0 : Series.BarSeconds;

    /// <summary>Number of bars that start in this tick.</summary>
    public int BarsDue { get; private set; }

    /// <summary>
    /// Locates the tick within the bars. <paramref name="delaySeconds"/> is the time in seconds from the start of the
    /// scenario to the first bar.
    /// </summary>
    public void Begin(in Tick tick, double delaySeconds)
    {
        var start = ToBars(tick.Start - delaySeconds);
        var end = ToBars(tick.End - delaySeconds);
        BarsDue = (int)(Math.Ceiling(end) - Math.Ceiling(start));
        var currentBar = Math.Ceiling(end) - 1;
        var from = Math.Max(start - currentBar, 0);
        _finishedShare = Math.Ceiling(start) - start;
        _currentShare = end - currentBar - from;
        _bridge = new IntrabarBrownianBridge(Series, from, end - currentBar, tick.NextSeconds / Series.BarSeconds);
    }

    /// <summary>
    /// Ends the current bar and starts another. <paramref name="number"/> is its zero-based position among the bars
    /// that start in this tick.
    /// </summary>
    public void StartBar(in Tick tick, int i, int number, Vec bar)
    {
        _finishedReturn += BarReturn[i] - IntrabarReturn[i];
        _finishedVariance += Variance(i, number == 0 ? _finishedShare : 1);
        Bar[i] = bar;
        var prices = BarVec.Read(Series, Vec.Max(bar, 0));
        var moves = bar >= 0;
        BarReturn[i] = Vec.Where(moves, prices.Return);
        BarHigh[i] = Vec.Where(moves, prices.High);
        BarLow[i] = Vec.Where(moves, prices.Low);
        IntrabarReturn[i] = Vec.Zero;
        ExtremesReached[i] = Vec.Zero;
        if (number == BarsDue - 1 && _currentShare < 1)
        {
            var first = tick.SharedUniform(FirstNodeDraw, i);
            var second = tick.SharedUniform(SecondNodeDraw, i);
            FirstNode[i] = Vec.Min(first, second);
            SecondNode[i] = Vec.Max(first, second);
        }
    }

    /// <summary>
    /// Returns the tick's log return and the way in which the price moved. Start the bars that are due first.
    /// </summary>
    public (Vec LogReturn, PriceMotion Motion) Move(in Tick tick, int i, Vec volatilityMultiple, Vec normal)
    {
        var logReturn = _finishedReturn;
        var variance = _finishedVariance;
        _finishedReturn = 0;
        _finishedVariance = 0;
        if (_currentShare > 0)
        {
            var before = IntrabarReturn[i];
            var next = _bridge.Next(before, GetBar(i), (FirstNode[i], SecondNode[i]), ref ExtremesReached[i], normal);
            IntrabarReturn[i] = Vec.Where(Bar[i] >= 0, next);
            logReturn += IntrabarReturn[i] - before;
            variance += Variance(i, _currentShare);
        }

        var factor = volatilityMultiple * scale;
        return (factor * logReturn, new PriceMotion(factor * factor * variance * (1 / tick.Years)));
    }

    private BarVec GetBar(int i) => new(BarReturn[i], BarHigh[i], BarLow[i]);

    /// <summary>Returns the variance of the log price over a share of the current bar.</summary>
    private Vec Variance(int i, double share) => share >= 1 && !Series.HasRange
        ? BarReturn[i] * BarReturn[i]
        : Vec.Where(Bar[i] >= 0, share * _bridge.Variance(GetBar(i)));

    /// <summary>Converts a time to bars, without the rounding error that would move it across a boundary.</summary>
    private double ToBars(double seconds)
    {
        var bars = Math.Max(seconds, 0) / Series.BarSeconds;
        var whole = Math.Round(bars);
        return Math.Abs(bars - whole) < 1e-9 + 1e-14 * bars ? whole : bars;
    }
}
