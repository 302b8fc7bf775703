using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>Recorded bars that move a price, in the order in which they are entered.</summary>
/// <param name="scale">Every return is multiplied by it.</param>
public sealed class RecordedBars(double scale) : Part
{
    // Shared by all of them: what is recorded at one time touches high and low at one time.
    private const int FirstNodeDraw = 8007, SecondNodeDraw = 8008;

    private PriceSeries? _series;
    private BarBridge _bridge;
    private int _ticks, _bars, _done;
    private bool _isLong;

    /// <summary>Recorded prices; those of 12 March 2020 where none are given.</summary>
    public PriceSeries Series
    {
        get => _series ?? RecordedSeries.Default;
        set => _series = value;
    }

    /// <summary>Number of the bar that the path is in; below 0 nothing moves.</summary>
    public Lane<Count> Bar { get; } = Lane.State<Count>(-1);

    /// <summary>Log of the price over that at the start of the bar.</summary>
    public Lane<Number> Inside { get; } = Lane.State<Number>();

    /// <summary>Log-return of the bar, or of all bars of the tick.</summary>
    public Lane<Number> BarReturn { get; } = Lane.State<Number>();

    /// <summary>Highest log of the price inside the bar.</summary>
    public Lane<Number> BarHigh { get; } = Lane.State<Number>();

    /// <summary>Lowest log of the price inside the bar.</summary>
    public Lane<Number> BarLow { get; } = Lane.State<Number>();

    /// <summary>Tick of the bar at which its first extreme is reached.</summary>
    public Lane<Count> FirstNode { get; } = Lane.State<Count>();

    /// <summary>Tick of the bar at which its second extreme is reached.</summary>
    public Lane<Count> SecondNode { get; } = Lane.State<Count>();

    /// <summary>What the bars do to a price.</summary>
    public OwnRisk Risk => new(scale * scale * Series.MeanSquare * Tick.YearSeconds / Series.BarSeconds);

    /// <summary>Bars that are to be entered in the tick.</summary>
    public int Due => !_isLong ? _bars : _done == 0 ? 1 : 0;

    /// <summary>The part of a number per bar that falls into a tick.</summary>
    public double PerTick(double perBar) => perBar * _bars / _ticks;

    /// <summary>Tells the time, and the seconds from the start of the scenario to the first bar.</summary>
    public void Begin(in Tick tick, double before)
    {
        // A campaign has ticks that fit the bars; elsewhere the bars are stretched to the nearest whole number.
        _isLong = Series.BarSeconds >= tick.Seconds;
        _ticks = _isLong ? (int)Math.Round(Series.BarSeconds / tick.Seconds) : 1;
        _bars = _isLong ? 1 : (int)Math.Round(tick.Seconds / Series.BarSeconds);
        _bridge = new BarBridge(Series, _ticks);
        var done = tick.Index - (int)Math.Ceiling(before / tick.Seconds - 1e-9);
        _done = done < 0 ? -1 : done % _ticks;
    }

    /// <summary>Enters a bar, as that of a number among those that are due.</summary>
    public void Enter(in Tick tick, int i, int number, Vec bar)
    {
        Bar[i] = bar;
        var (read, moves) = (BarVec.Read(Series, Vec.Max(bar, 0)), bar >= 0);
        BarReturn[i] = (number > 0 ? BarReturn[i] : 0) + Vec.Where(moves, read.Return);
        if (_isLong)
        {
            (BarHigh[i], BarLow[i], Inside[i]) = (Vec.Where(moves, read.High), Vec.Where(moves, read.Low), Vec.Zero);
            (FirstNode[i], SecondNode[i]) = _bridge.Nodes(
                tick.SharedUniform(FirstNodeDraw, i), tick.SharedUniform(SecondNodeDraw, i));
        }
    }

    /// <summary>What the bars add to the log of the price in the tick, at the volatility dial v.</summary>
    public Vec Move(int i, Vec v, Vec z) => v * scale * (!_isLong ? BarReturn[i] : _done < 0 ? 0 : WithinBar(i, z));

    private Vec WithinBar(int i, Vec normal)
    {
        var before = Inside[i];
        Inside[i] = Vec.Where(Bar[i] >= 0, _bridge.Next(
            before, _done, new BarVec(BarReturn[i], BarHigh[i], BarLow[i]), (FirstNode[i], SecondNode[i]), normal));
        return Inside[i] - before;
    }
}
