using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Records;

namespace ScenarioGrid.Models.Markets;

/// <summary>A market that moves by recorded bars, whichever bar comes next.</summary>
/// <param name="p">What all markets share.</param>
/// <param name="scale">Every return is multiplied by it.</param>
public abstract class SeriesMarket(MarketParameters p, double scale) : Market(p), ISeriesReader
{
    // Shared by all of them: what is recorded at one time touches high and low at one time.
    private const int FirstNodeDraw = 8007, SecondNodeDraw = 8008;

    private PriceSeries? _series;
    private (double Mean, double Convexity)? _barGrowth;

    /// <summary>Recorded prices; those of 12 March 2020 where none are given.</summary>
    public PriceSeries Series
    {
        get => _series ?? RecordedSeries.Default;
        set => (_series, _barGrowth) = (value, null);
    }

    /// <summary>Number of the bar that the path is in.</summary>
    public Lane<Count> Bar { get; } = Lane.State<Count>();

    /// <summary>Log of the price over that at the start of the bar.</summary>
    public Lane<Number> Inside { get; } = Lane.State<Number>();

    /// <summary>Log-return of the bar.</summary>
    public Lane<Number> BarReturn { get; } = Lane.State<Number>();

    /// <summary>Highest log of the price inside the bar.</summary>
    public Lane<Number> BarHigh { get; } = Lane.State<Number>();

    /// <summary>Lowest log of the price inside the bar.</summary>
    public Lane<Number> BarLow { get; } = Lane.State<Number>();

    /// <summary>Tick of the bar at which its first extreme is reached.</summary>
    public Lane<Count> FirstNode { get; } = Lane.State<Count>();

    /// <summary>Tick of the bar at which its second extreme is reached.</summary>
    public Lane<Count> SecondNode { get; } = Lane.State<Count>();

    protected override double OwnVariance => Squared(scale) * Series.MeanSquare * Tick.YearSeconds / Series.BarSeconds;

    /// <summary>Seconds from the start of the scenario to the first bar.</summary>
    protected virtual double Before => 0;

    /// <summary>Before the first bar.</summary>
    protected abstract void StartBars(in Tick tick);

    /// <summary>The bar that follows; a negative number for a bar in which nothing moves.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Vector of paths.</param>
    /// <param name="bar">The bar before.</param>
    /// <param name="number">Number of the bar within the tick, 0 where a bar is as long as a tick or longer.</param>
    protected abstract Vec NextBar(in Tick tick, int i, Vec bar, int number);

    /// <summary>What a bar adds to the log of the expected price, and is taken back: by its mean return, which grows
    /// with the volatility dial, and by convexity, which grows with its square. Asked for once a series.</summary>
    protected virtual (double Mean, double Convexity) GrowthOf(PriceSeries series) => default;

    public override void Start(in Tick tick)
    {
        base.Start(tick);
        StartBars(tick);
    }

    public override void Step(in Tick tick)
    {
        // A campaign has ticks that fit the bars; elsewhere the bars are stretched to the nearest whole number.
        var isLong = Series.BarSeconds >= tick.Seconds;
        var growth = _barGrowth ??= GrowthOf(Series);
        Walk(tick, isLong
            ? new Process(this, (int)Math.Round(Series.BarSeconds / tick.Seconds), 1, scale, growth)
            : new Process(this, 0, (int)Math.Round(tick.Seconds / Series.BarSeconds), scale, growth));
        Variance.Span.CopyTo(VarianceNow.Span);
    }

    private readonly struct Process(
        SeriesMarket market, int ticks, int bars, double scale, (double Mean, double Convexity) growth) : IPriceProcess
    {
        private readonly Vec _scale = scale;
        private readonly BarBridge _bridge = new(market.Series, Math.Max(ticks, 1));
        private readonly Vec _mean = growth.Mean * bars / Math.Max(ticks, 1);
        private readonly Vec _convexity = growth.Convexity * bars / Math.Max(ticks, 1);

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vec Move(in Tick tick, int i, Vec x, Vec multiple, Vec normal) =>
            x - multiple * (_mean + multiple * _convexity)
            + multiple * _scale * (ticks > 0 ? market.WithinBar(tick, i, _bridge, ticks, normal) : WholeBars(tick, i));

        private Vec WholeBars(in Tick tick, int i)
        {
            var sum = Vec.Zero;
            for (var number = 0; number < bars; number++)
            {
                sum += market.Enter(tick, i, number).Return;
            }

            return sum;
        }
    }

    private Vec WithinBar(in Tick tick, int i, in BarBridge bridge, int ticks, Vec normal)
    {
        var done = tick.Index - (int)Math.Ceiling(Before / tick.Seconds - 1e-9);
        if (done < 0)
        {
            return 0;
        }

        done %= ticks;
        if (done == 0)
        {
            var bar = Enter(tick, i, 0);
            (BarReturn[i], BarHigh[i], BarLow[i], Inside[i]) = (bar.Return, bar.High, bar.Low, Vec.Zero);
            (FirstNode[i], SecondNode[i]) = bridge.Nodes(
                tick.SharedUniform(FirstNodeDraw, i), tick.SharedUniform(SecondNodeDraw, i));
        }

        var before = Inside[i];
        var now = bridge.Next(before, done, new BarVec(BarReturn[i], BarHigh[i], BarLow[i]),
            (FirstNode[i], SecondNode[i]), normal);
        now = Vec.Where(Bar[i] >= 0, now);
        Inside[i] = now;
        return now - before;
    }

    private BarVec Enter(in Tick tick, int i, int number)
    {
        var bar = NextBar(tick, i, Bar[i], number);
        Bar[i] = bar;
        var isMoving = bar >= 0;
        var read = BarVec.Read(Series, Vec.Max(bar, 0));
        return new BarVec(
            Vec.Where(isMoving, read.Return), Vec.Where(isMoving, read.High), Vec.Where(isMoving, read.Low));
    }
}
