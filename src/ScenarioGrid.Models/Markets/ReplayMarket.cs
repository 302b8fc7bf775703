using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets.Parts;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset that replays historical bars in order, with random movement within each bar.
/// </summary>
/// <remarks>
/// <para>
/// Each path replays the bars (open, high, low and close) of the series in order. The price is constant before the time
/// begin and after the last bar. In between, the log price x changes as follows in each tick, where v is the volatility
/// multiplier of shocks:
/// </para>
/// <code>
/// x += scale * v * historical log return during the tick
/// </code>
/// <para>
/// Ticks within a bar follow a Brownian bridge that ends at the bar's close. The bridge touches the high and the low at
/// random times, starting with whichever is nearer to the open. Its standard deviation is estimated from the range as
/// (high - low) / sqrt(4 * ln(2)). The market's normal draws drive the bridge, so replayed markets have the campaign's
/// correlation within bars.
/// </para>
/// <para>
/// The price files of all replay markets are joined on their dates, so the markets move together as they did
/// historically. Scale multiplies every log return and preserves the shape of the path. For example, 1.5 makes a fall
/// in the log price 50 % larger.
/// </para>
/// <para>Source: M. Parkinson, "The Extreme Value Method for Estimating the Variance of the Rate of Return", Journal of
/// Business 53 (1980).</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: replay-market, series: may-2021, spot: 3375 USD}
/// </code></example>
[Component("replay-market", Family.Markets)]
[ReplaysPrices(RandomIf = "startAt")]
[MainParameters("spot", "startAt", "begin", "scale")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class ReplayMarket(ReplayMarket.Parameters p)
    : Market(new(p.Market with { LastingShare = new(0) })), ISeriesReader
{
    // All replay markets share this random stream, so series that cover the same period start at the same bar.
    private const int StartDraw = 8009;

    // NextBar maps a negative index b to -1 - b. For this value that is beyond any series, so the replay stays ended.
    private const double Ended = -1e9;

    /// <summary>The bar at which a replay starts.</summary>
    public enum StartPosition
    {
        /// <summary>At the first bar, on every path.</summary>
        First,

        /// <summary>
        /// At a random bar on each path, chosen uniformly among those that leave enough data. All replay markets with
        /// the same number of bars start at the same one.
        /// </summary>
        Random,
    }

    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Factor applied to every historical log return. It preserves the shape of the path.</summary>
        [Plausible(1, 1)]
        [Bounds(0, 10)] public Quantity<Number> Scale { get; init; } = new(1);

        /// <summary>Time from the start of the scenario to the first bar. The price is constant until then.</summary>
        [DelaysNoLosses]
        [Bounds(0, 315_360_000)] public Quantity<Second> Begin { get; init; } = new(0);

        /// <summary>Bar at which the replay starts: the first one or a random one.</summary>
        public StartPosition StartAt { get; init; } = StartPosition.First;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Reason)> GetOverridden() =>
            [("lastingShare", "recorded prices already contain the impact of the sales at the time")];
    }

    /// <summary>The historical bars and each path's position in them.</summary>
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

        // A series is usually replayed for its crisis, whose volatility must not count as calm.
        MarketPrice.NormalVolatility[i] = Vec.Min(MarketPrice.NormalVolatility[i], CalmVolatility.Ether);
        var needed = Math.Ceiling(Math.Max(0, tick.Horizon - p.Begin) / Series.BarSeconds);
        var startCount = p.StartAt == StartPosition.Random ? Math.Max(1, Series.Count - needed + 1) : 1;

        // Store the starting bar b as -1 - b. A negative index keeps the price constant until NextBar decodes it.
        RecordedBars.Bar[i] = -1.0 - Vec.Floor(tick.SharedUniform(StartDraw, i) * startCount);
    }

    protected override void BeginTick(in Tick tick)
    {
        MarketPrice.Begin(tick, RecordedBars.Risk, RecordedBars.Resolution);
        RecordedBars.Begin(tick, p.Begin);
    }

    protected override void Step(in Tick tick, int i)
    {
        for (var number = 0; number < RecordedBars.BarsDue; number++)
        {
            RecordedBars.StartBar(tick, i, number, NextBar(RecordedBars.Bar[i]));
        }

        var (logPrice, multiple, normal) = MarketPrice.BeginStep(tick, i);
        var (logReturn, motion) = RecordedBars.Move(tick, i, multiple, normal);
        MarketPrice.Publish(tick, i, logPrice + logReturn, normal, motion);
        MarketPrice.CurrentVariance[i] = MarketPrice.Variance[i];
    }

    private Vec NextBar(Vec bar)
    {
        var next = Vec.Select(bar < 0, -1.0 - bar, bar + 1);
        return Vec.Select(next < (double)Series.Count, next, Ended);
    }
}
