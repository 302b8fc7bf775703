using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets.Parts;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Reference price of one asset, resampled from historical bars by a block bootstrap. Each path is a new history with
/// the tails, volatility clustering and correlations of the data.
/// </summary>
/// <remarks>
/// <para>
/// This is the stationary block bootstrap. After each bar, a new block starts with probability (length of a bar) /
/// block, at a random bar that all bootstrap markets share. Otherwise the next bar of the series follows, and the first
/// bar follows the last. A bar with the log return r changes the log price x as follows, where v is the volatility
/// multiplier of shocks and the means are over all bars:
/// </para>
/// <code>
/// m  = mean(scale * r)
/// x += v * scale * r - v * m - v^2 * (ln(mean(exp(scale * r))) - m)
/// </code>
/// <para>
/// The last two terms apply only when centre is on. They ensure that a randomly drawn bar leaves the expected price
/// unchanged for any volatility multiplier v, apart from an effect of the skewness of the data.
/// </para>
/// <para>
/// Ticks within a bar are generated as in replay-market. The price files of all bootstrap markets are joined on their
/// dates, so the markets keep their historical correlation. Built-in series have no dates, and keep their correlation
/// only if they cover the same crisis. Autocorrelation within a block is preserved, so only blocks of one bar leave the
/// expected price exactly unchanged.
/// </para>
/// <para>
/// Joining blocks at random can put a calm hour next to a turbulent one, so volatility clustering is lost beyond one
/// block. With match below 1, each block starts at a bar whose realised volatility is similar to that at the end of the
/// previous block. Realised volatility is measured over the preceding day, across all bootstrap markets with the same
/// number and length of bars. All bars remain equally likely. Give these markets the same block and match, or they will
/// not draw the same bars.
/// </para>
/// <para>
/// The model assumes that the data contain every possible move. No bar is worse than the worst historical bar, unless
/// scale amplifies it.
/// </para>
/// <para>Source: D. N. Politis and J. P. Romano, "The Stationary Bootstrap", Journal of the American Statistical
/// Association 89 (1994); match: E. Carlstein, K.-A. Do, P. Hall, T. Hesterberg and H. R. Kuensch, "Matched-block
/// bootstrap for dependent data", Bernoulli 4 (1998), here matched on realised volatility.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: bootstrap-market, series: may-2021, spot: 2000 USD, block: 4h}
/// </code></example>
[Component("bootstrap-market", Family.Markets)]
[MainParameters("spot", "block", "scale", "centre", "match", "drift")]
[MainMeasures("price", "drawdown", "volatility")]
public sealed class BootstrapMarket(BootstrapMarket.Parameters p) : Market(new(p.Market)), ISeriesReader
{
    // All bootstrap markets share these random streams, so they draw the same bars. Each bar of a tick uses two.
    private const int BarDraws = 8100;

    private double? _growth;
    private double _mean;
    private double _convexity;

    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Factor applied to every historical log return.</summary>
        [Plausible(1, 1)]
        [Bounds(0, 10)] public Quantity<Number> Scale { get; init; } = new(1);

        /// <summary>Mean length of a block. Longer blocks preserve more volatility clustering.</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> Block { get; init; } = new(86_400);

        /// <summary>
        /// Share of the historical bars from which the next block may start, chosen as those nearest in realised
        /// volatility to the end of the previous block. A value of 1 allows all bars.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> Match { get; init; } = new(1);

        /// <summary>
        /// Whether to remove the mean return from the data, so that only the drift changes the expected price.
        /// </summary>
        public bool Centre { get; init; } = true;
    }

    /// <summary>The historical bars and each path's position in them.</summary>
    public RecordedBars RecordedBars { get; } = new(p.Scale);

    /// <inheritdoc/>
    public PriceSeries Series
    {
        get => RecordedBars.Series;
        set
        {
            RecordedBars.Series = value;
            _growth = null;
        }
    }

    protected override void Start(in Tick tick, int i) => MarketPrice.Start(i, RecordedBars.Risk);

    protected override void BeginTick(in Tick tick)
    {
        MarketPrice.Begin(tick, RecordedBars.Risk, RecordedBars.Resolution);
        RecordedBars.Begin(tick, delaySeconds: 0);
        if (p.Centre)
        {
            _growth ??= Series.LogGrowth(p.Scale);
            var bars = tick.Seconds / Series.BarSeconds;
            _mean = bars * p.Scale * Series.Mean;
            _convexity = bars * (_growth.Value - p.Scale * Series.Mean);
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        for (var number = 0; number < RecordedBars.BarsDue; number++)
        {
            RecordedBars.StartBar(tick, i, number, NextBar(tick, i, RecordedBars.Bar[i], number));
        }

        var (logPrice, multiple, normal) = MarketPrice.BeginStep(tick, i);
        var centring = multiple * (_mean + multiple * _convexity);
        var (logReturn, motion) = RecordedBars.Move(tick, i, multiple, normal);
        MarketPrice.Publish(tick, i, logPrice - centring + logReturn, normal, motion);
        MarketPrice.CurrentVariance[i] = MarketPrice.Variance[i];
    }

    private Vec NextBar(in Tick tick, int i, Vec bar, int number)
    {
        double count = Series.Count;
        var restartProbability = Math.Min(1, Series.BarSeconds / p.Block);
        var next = Vec.Select(bar + 1 < count, bar + 1, 0);
        var restarts = (bar < 0) | (tick.SharedUniform(BarDraws + 2 * number, i) < restartProbability);
        return restarts.None ? next : Vec.Select(restarts, FirstBar(tick, i, bar, number), next);
    }

    /// <summary>
    /// Draws the first bar of a new block. <paramref name="bar"/> is the previous bar, negative at the start, and
    /// <paramref name="number"/> counts the bars that begin in this tick.
    /// </summary>
    private Vec FirstBar(in Tick tick, int i, Vec bar, int number)
    {
        double count = Series.Count;
        var uniform = tick.SharedUniform(BarDraws + 2 * number + 1, i);
        var anyBar = Vec.Floor(uniform * count);
        if (p.Match >= 1)
        {
            return anyBar;
        }

        var maxRankDistance = (int)(0.5 * p.Match * count);
        var similarBar = Series.VolatilityRanking.DrawNextBar(Vec.Max(bar, 0), uniform, maxRankDistance);
        return Vec.Select(bar < 0, anyBar, similarBar);
    }
}
