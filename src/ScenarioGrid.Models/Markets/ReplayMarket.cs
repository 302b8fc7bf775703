using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>The recorded price of an asset, played again bar by bar, with the movement inside the bars drawn
/// anew.</summary>
/// <remarks>
/// <para>Per path, bars b = start, start + 1, ... of the series, r the log-return of a bar:</para>
/// <code>
/// x += scale v (part of r that falls into the tick)     v: volatility dial; see below for ticks inside a bar
/// start = 0, or uniform among those with enough bars left for the scenario (startAt: random)
/// before begin and after the last bar the price stands still
/// </code>
/// <para>Ticks inside a bar follow a Brownian bridge that touches the bar's high and low at random ticks, the nearer to
/// the open first, and ends at its close; its deviation is that of the range, (high - low)/sqrt(4 ln 2). The normal of
/// the bridge is the market's factor, so replayed markets keep the campaign's correlation inside the bars.</para>
/// <para>The price files of all replay markets are joined on their dates, so the markets move together as they did.
/// Scale multiplies every return: the shape of the fall is kept, 1.5 is half as bad again in the log.</para>
/// <para>Source: M. Parkinson, "The Extreme Value Method for Estimating the Variance of the Rate of Return", Journal of
/// Business 53 (1980).</para>
/// </remarks>
[Component("replay-market", Family.Markets)]
public sealed class ReplayMarket(ReplayMarket.Parameters p) : Market(new(p.Market)), ISeriesReader
{
    // Shared by all of them: series of the same hours start at one bar.
    private const int StartDraw = 8009;

    // Minus one minus it is beyond every series, so that an ended replay stays ended.
    private const double Ended = -1e9;

    /// <summary>Where the replay starts.</summary>
    public enum Place
    {
        /// <summary>At the first bar, on every path.</summary>
        First,

        /// <summary>At a bar of each path's own, uniform among those with enough bars left; the same one for all
        /// replayed markets with as many bars.</summary>
        Random,
    }

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Multiple of every log-return; the shape is kept.</summary>
        [Bounds(0, 10)] public Quantity<Number> Scale { get; init; } = new(1);

        /// <summary>Time from the start of the scenario to the first bar; until then the price stands still.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> Begin { get; init; } = new(0);

        /// <summary>At which bar the replay starts.</summary>
        public Place StartAt { get; init; } = Place.First;
    }

    /// <summary>The bars, and where in them a path is.</summary>
    public RecordedBars RecordedBars { get; } = new(p.Scale);

    /// <inheritdoc/>
    public PriceSeries Series
    {
        get => RecordedBars.Series;
        set => RecordedBars.Series = value;
    }

    protected override void Start(in Tick tick, int i)
    {
        MarketPrice.Start(i, RecordedBars.Risk);
        var needed = Math.Ceiling(Math.Max(0, tick.Count * tick.Seconds - p.Begin) / Series.BarSeconds);
        var places = p.StartAt == Place.Random ? Math.Max(1, Series.Count - needed + 1) : 1;

        // The number before the first bar, as one that does not move; the replay counts up from there.
        RecordedBars.Bar[i] = -1.0 - Vec.Floor(tick.SharedUniform(StartDraw, i) * places);
    }

    protected override void Begin(in Tick tick)
    {
        MarketPrice.Begin(tick, RecordedBars.Risk);
        RecordedBars.Begin(tick, p.Begin);
    }

    protected override void Step(in Tick tick, int i)
    {
        for (var number = 0; number < RecordedBars.Due; number++)
        {
            RecordedBars.Enter(tick, i, number, NextBar(tick, i, RecordedBars.Bar[i], number));
        }

        var (x, v, z) = MarketPrice.Before(tick, i);
        MarketPrice.Publish(tick, i, x + RecordedBars.Move(i, v, z), z);
        MarketPrice.VarianceNow[i] = MarketPrice.Variance[i];
    }

    private Vec NextBar(in Tick tick, int i, Vec bar, int number)
    {
        if (tick.Start + number * Series.BarSeconds < p.Begin)
        {
            return bar;
        }

        var next = Vec.Select(bar < 0, -1.0 - bar, bar + 1);
        return Vec.Select(next < (double)Series.Count, next, Ended);
    }
}
