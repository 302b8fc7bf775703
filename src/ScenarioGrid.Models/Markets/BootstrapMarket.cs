using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Recorded bars drawn in blocks: every path is a new history with the tails, the clustering and the
/// correlation of the record.</summary>
/// <remarks>
/// <para>Stationary block bootstrap, per path and bar, n bars in the series, l bars in a mean block:</para>
/// <code>
/// b' = b + 1, after the last bar the first        with probability 1 - 1/l
///    = uniform among all n                        otherwise; the same bar for all bootstrap markets of the scenario
///    = 1 + uniform among the match n bars nearest to b in realised volatility           likewise, with match below 1
/// x += scale v r(b') - v m - v^2 (ln mean exp(scale r) - m),   m = mean scale r
/// </code>
/// <para>The last two terms with centre on: then a bar drawn at random moves no mean, whatever the volatility dial v
/// says, but for the skewness of the record.</para>
/// <para>Ticks inside a bar as in replay-market. The price files of all bootstrap markets are joined on their dates,
/// so the markets keep their historical correlation. Built-in series have no dates and keep it only if they cover the
/// same crisis. Autocorrelation within a block is kept, so only blocks of one bar leave the expected price exactly
/// unchanged.</para>
/// <para>Blocks joined at random put a calm hour beside a wild one, so beyond a block the clustering of volatility is
/// lost. With match below 1 a block begins where the market had been about as wild as where the last one ended: the
/// realised volatility is that of the day before, over all bootstrap markets with equally many bars of one length. All
/// bars stay equally likely. Give these markets the same block and match, or they no longer draw the same bars.</para>
/// <para>Assumes that what happened is all that can happen: no bar is worse than the worst of the record, unless scale
/// makes it so.</para>
/// <para>Source: D. N. Politis and J. P. Romano, "The Stationary Bootstrap", Journal of the American Statistical
/// Association 89 (1994); match: E. Carlstein, K.-A. Do, P. Hall, T. Hesterberg and H. R. Kuensch, "Matched-block
/// bootstrap for dependent data", Bernoulli 4 (1998), with the realised volatility as what is matched.</para>
/// </remarks>
[Component("bootstrap-market", Family.Markets)]
public sealed class BootstrapMarket(BootstrapMarket.Parameters p) : Market(new(p.Market)), ISeriesReader
{
    // Shared by all bootstrap markets, which draw the same bars; two draws for each bar of a tick.
    private const int BarDraws = 8100;

    private double? _growth;
    private double _mean, _convexity;

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Multiple of every log-return.</summary>
        [Bounds(0, 10)] public Quantity<Number> Scale { get; init; } = new(1);

        /// <summary>Mean length of a block; longer keeps more of the clustering of volatility.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> Block { get; init; } = new(86_400);

        /// <summary>Share of the record, nearest in realised volatility to where a block ended, among which the next
        /// block begins; 1 is all of it.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Match { get; init; } = new(1);

        /// <summary>Takes the mean out of the record, so that a bar drawn at random leaves the expected price to the
        /// drift.</summary>
        public bool Centre { get; init; } = true;
    }

    /// <summary>The bars, and where in them a path is.</summary>
    public RecordedBars RecordedBars { get; } = new(p.Scale);

    /// <inheritdoc/>
    public PriceSeries Series
    {
        get => RecordedBars.Series;
        set => (RecordedBars.Series, _growth) = (value, null);
    }

    protected override void Start(in Tick tick, int i) => MarketPrice.Start(i, RecordedBars.Risk);

    protected override void Begin(in Tick tick)
    {
        MarketPrice.Begin(tick, RecordedBars.Risk);
        RecordedBars.Begin(tick, 0);
        if (p.Centre)
        {
            _growth ??= Series.LogGrowth(p.Scale);
            _mean = RecordedBars.PerTick(p.Scale * Series.Mean);
            _convexity = RecordedBars.PerTick(_growth.Value - p.Scale * Series.Mean);
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        for (var number = 0; number < RecordedBars.Due; number++)
        {
            RecordedBars.Enter(tick, i, number, NextBar(tick, i, RecordedBars.Bar[i], number));
        }

        var (x, v, z) = MarketPrice.Before(tick, i);
        MarketPrice.Publish(tick, i, x - v * (_mean + v * _convexity) + RecordedBars.Move(i, v, z), z);
        MarketPrice.VarianceNow[i] = MarketPrice.Variance[i];
    }

    private Vec NextBar(in Tick tick, int i, Vec bar, int number)
    {
        double count = Series.Count, leave = Math.Min(1, Series.BarSeconds / p.Block);
        var next = Vec.Select(bar + 1 < count, bar + 1, 0);
        var leaves = (bar < 0) | (tick.SharedUniform(BarDraws + 2 * number, i) < leave);
        return leaves.None ? next : Vec.Select(leaves, FirstBar(tick, i, bar, number), next);
    }

    /// <summary>The first bar of a block.</summary>
    private Vec FirstBar(in Tick tick, int i, Vec bar, int number)
    {
        double count = Series.Count;
        var uniform = tick.SharedUniform(BarDraws + 2 * number + 1, i);
        var anywhere = Vec.Floor(uniform * count);
        return p.Match >= 1
            ? anywhere
            : Vec.Select(bar < 0, anywhere,
                Series.Order.After(Vec.Max(bar, 0), uniform, (int)(0.5 * p.Match * count)));
    }
}
