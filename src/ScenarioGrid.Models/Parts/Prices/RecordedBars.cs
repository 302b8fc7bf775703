using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>
/// A price path driven by historical bars (open, high, low and close), in the order in which the caller selects them.
/// </summary>
/// <param name="scale">Multiplier applied to every return.</param>
public sealed class RecordedBars(double scale) : Part
{
    // All markets share these draws, so that simultaneous bars reach their highs and lows at the same times.
    private const int FirstNodeDraw = 8007;
    private const int SecondNodeDraw = 8008;

    private PriceSeries? _series;
    private IntrabarBrownianBridge _bridge;
    private int _ticksPerBar;
    private int _barsPerTick;
    private int _tickInBar;
    private bool _barSpansTicks;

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

    /// <summary>Log return of the current bar, or of all bars in the tick.</summary>
    public Lane<Number> BarReturn { get; } = Lane.State<Number>();

    /// <summary>High of the current bar, as a log return since its start.</summary>
    public Lane<Number> BarHigh { get; } = Lane.State<Number>();

    /// <summary>Low of the current bar, as a log return since its start.</summary>
    public Lane<Number> BarLow { get; } = Lane.State<Number>();

    /// <summary>Tick of the bar at which its first extreme is reached.</summary>
    public Lane<Count> FirstNode { get; } = Lane.State<Count>();

    /// <summary>Tick of the bar at which its second extreme is reached.</summary>
    public Lane<Count> SecondNode { get; } = Lane.State<Count>();

    /// <summary>Risk figures of the price process that the bars define.</summary>
    public ProcessRisk Risk => new(scale * scale * Series.MeanSquare * Tick.SecondsPerYear / Series.BarSeconds);

    /// <summary>Number of bars that start in this tick.</summary>
    public int BarsDue
    {
        get
        {
            if (!_barSpansTicks)
            {
                return _barsPerTick;
            }

            return _tickInBar == 0 ? 1 : 0;
        }
    }

    /// <summary>Converts an amount per bar to an amount per tick.</summary>
    public double PerTick(double perBar) => perBar * _barsPerTick / _ticksPerBar;

    /// <summary>
    /// Locates the tick within the bars. <paramref name="delaySeconds"/> is the time in seconds from the start of the
    /// scenario to the first bar.
    /// </summary>
    public void Begin(in Tick tick, double delaySeconds)
    {
        // In a campaign, ticks and bars divide evenly. Otherwise the ratio is rounded to the nearest integer.
        _barSpansTicks = Series.BarSeconds >= tick.Seconds;
        _ticksPerBar = _barSpansTicks ? (int)Math.Round(Series.BarSeconds / tick.Seconds) : 1;
        _barsPerTick = _barSpansTicks ? 1 : (int)Math.Round(tick.Seconds / Series.BarSeconds);
        _bridge = new IntrabarBrownianBridge(Series, _ticksPerBar);
        var elapsedTicks = tick.Index - (int)Math.Ceiling(delaySeconds / tick.Seconds - 1e-9);
        _tickInBar = elapsedTicks < 0 ? -1 : elapsedTicks % _ticksPerBar;
    }

    /// <summary>
    /// Starts a bar. <paramref name="number"/> is its zero-based position among the bars that start in this tick.
    /// </summary>
    public void StartBar(in Tick tick, int i, int number, Vec bar)
    {
        Bar[i] = bar;
        var prices = BarVec.Read(Series, Vec.Max(bar, 0));
        var moves = bar >= 0;
        BarReturn[i] = (number > 0 ? BarReturn[i] : 0) + Vec.Where(moves, prices.Return);
        if (_barSpansTicks)
        {
            BarHigh[i] = Vec.Where(moves, prices.High);
            BarLow[i] = Vec.Where(moves, prices.Low);
            IntrabarReturn[i] = Vec.Zero;
            (FirstNode[i], SecondNode[i]) = _bridge.DrawNodes(
                tick.SharedUniform(FirstNodeDraw, i), tick.SharedUniform(SecondNodeDraw, i));
        }
    }

    /// <summary>Returns the tick's log return, given the volatility multiplier and the normal draw.</summary>
    public Vec Move(int i, Vec volatilityMultiple, Vec normal)
    {
        if (!_barSpansTicks)
        {
            return volatilityMultiple * scale * BarReturn[i];
        }

        return volatilityMultiple * scale * (_tickInBar < 0 ? 0 : WithinBar(i, normal));
    }

    private Vec WithinBar(int i, Vec normal)
    {
        var before = IntrabarReturn[i];
        var bar = new BarVec(BarReturn[i], BarHigh[i], BarLow[i]);
        var next = _bridge.Next(before, _tickInBar, bar, (FirstNode[i], SecondNode[i]), normal);
        IntrabarReturn[i] = Vec.Where(Bar[i] >= 0, next);
        return IntrabarReturn[i] - before;
    }
}
