using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// The time-weighted average price (TWAP) or median price of a venue, computed from a price accumulator and a ring
/// buffer of observations.
/// </summary>
/// <remarks>
/// <para>
/// A pool is touched when a transaction updates its oracle. The first touch in a block records the closing price of the
/// previous block as z, the log of the spot price relative to the initial spot price P0. The parameter truncation
/// limits the move of z per block, in Uniswap price ticks (price steps of a factor of 1.0001). In a substep of h
/// seconds, the accumulator A grows as shown below. It is sampled every cadence seconds and interpolated linearly
/// between samples.
/// </para>
/// <code>
/// geometric A     += z * h
/// arithmetic A    += (exp(z) - 1) * h
/// mean             = (A(now) - A(now - window)) / window
/// geometric price  = P0 * exp(mean)
/// arithmetic price = P0 * (1 + mean)
/// median price     = P0 * exp(median of the last n samples of z)
/// n                = 2 * floor(window / (2 * cadence)) + 1
/// </code>
/// <para>
/// The price is valid if the buffer is at least as old as the window, the window has fewer touches than the
/// cardinality, and the price passes two optional guards that Uniswap does not have. One is breakLimit, on its change
/// in one block. The other is deviationLimit, on its distance from the spot price. A price that a guard
/// rejects counts as frozen. The price is updated while it is valid and the chain is up. It is fresh if, in addition,
/// the pool was touched within staleAge.
/// </para>
/// <para>
/// The price before the start of the scenario is taken to be P0. Every block with a touch writes one observation. The
/// pool is touched in a substep with probability 1 - exp(-h / touchInterval).
/// </para>
/// <para>
/// With a cadence of one block, the price equals that of Uniswap v2, or that of v3 if wholeTicks is true. A longer
/// cadence is inexact while a short spike leaves the window: by up to 3 % for two blocks at three times the price, with
/// the default cadence and a window of 10 minutes.
/// </para>
/// <para>
/// Sources: the oracles of Uniswap v2 (arithmetic) and v3 (geometric, price ticks, cardinality). The limit of 9116
/// price ticks per block comes from the truncated oracle (a Uniswap v4 hook). The median is specific to ScenarioGrid.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   twap: {kind: twap-oracle, venue: pool, window: 30m, mean: geometric}
/// </code></example>
[Component("twap-oracle", Family.Oracles)]
[Protocol(
    "Uniswap v2", "Uniswap v3", Scope = "Follows the pool's oracle. The mean is arithmetic in v2 and geometric in v3.")]
[Slot(
    "chain",
    "Chain on which the oracle runs, and whose halts it shares. It records and publishes nothing during a halt, "
    + "and its price ages. Gas and congestion do not pass.")]
[Slot(
    "venue",
    "Venue whose spot price is averaged. Liquidations and manipulation at that venue move the oracle. While the "
    + "venue is closed, its last price is averaged and ages, but the oracle does not revert.")]
[MainParameters(
    "window", "mean", "cardinality", "truncation", "touchInterval", "deviationLimit", "breakLimit", "maxHourlyChange",
    "cadence", "bufferAge")]
[MainMeasures("lag", "lagMax", "staleTime", "falseShare")]
public sealed class TwapOracle(TwapOracle.Parameters p) : Component
{
    private const int MaxRows = 4096;
    private const int MaxMedianRows = 513;
    private const double MinSamplesPerMean = 10;

    private readonly double _cadence = EffectiveCadence(p);

    private double _lastSample;
    private double _window;
    private double _windowStart;
    private double _interpolationWeight;
    private int _startSampleAge;

    /// <summary>The type of average.</summary>
    public enum Average
    {
        /// <summary>The mean of the log price, as in Uniswap v3.</summary>
        Geometric,

        /// <summary>The mean of the price, as in Uniswap v2.</summary>
        Arithmetic,

        /// <summary>The median of the sampled prices.</summary>
        Median,
    }

    public sealed record Parameters : IConstrainedParameters, IAttackRoutes
    {
        /// <summary>Rules by which the pool records its price.</summary>
        public PoolObservationParameters Record { get; init; } = new();

        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Type of average.</summary>
        public Average Mean { get; init; } = Average.Geometric;

        /// <summary>Averaging window. The default is 30 min, as in Euler.</summary>
        [Sourced("Euler")] [DelaysNoLosses]
        [Bounds(1, 604_800)] public Quantity<Second> Window { get; init; } = new(1800);

        /// <summary>
        /// Time between the samples stored in the ring buffer. It is capped at the window. For a mean, it is also
        /// capped at a tenth of the window or 12 s, whichever is longer.
        /// </summary>
        [DelaysLosses]
        [Bounds(1, 86_400)] public Quantity<Second> Cadence { get; init; } = new(60);

        /// <summary>Age of the observation buffer at the start of the scenario.</summary>
        [DelaysNoLosses]
        [Bounds(0, 86_400)] public Quantity<Second> BufferAge { get; init; } = new(86_400);

        /// <summary>
        /// Whether prices are recorded as whole price ticks (price steps of a factor of 1.0001) and their mean is
        /// rounded down, as in Uniswap v3.
        /// </summary>
        public bool WholeTicks { get; init; }

        /// <summary>
        /// Number of observations that the pool stores, one for each block in which it is touched. The maximum in
        /// Uniswap v3 is 65,535.
        /// </summary>
        [Sourced("Uniswap v3")]
        [Bounds(1, 65_535, IsInteger = true)] public Quantity<Count> Cardinality { get; init; } = new(65_535);

        /// <summary>
        /// Relative change of the average in one block above which the oracle reverts. Liquity's feed uses 50 %. Use
        /// none for no limit, as in Uniswap.
        /// </summary>
        [Bounds(0.0001, 10, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Fraction> BreakLimit { get; init; } = new(Quantity.None);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (WholeTicks && Mean == Average.Arithmetic)
            {
                yield return ("wholeTicks", "is true, but an arithmetic mean has no ticks; choose another mean");
            }

            if (Mean == Average.Median && SampleCount(this) > MaxMedianRows)
            {
                yield return ("cadence", FormattableString.Invariant(
                    $"is {Cadence.Value} s, which takes the median of {SampleCount(this)} prices in {Window.Value} s; ")
                    + FormattableString.Invariant(
                        $"at most {MaxMedianRows} are kept, so it must be ")
                    + FormattableString.Invariant($"{Window / (MaxMedianRows - 1)} s or more"));
            }
            else if (RowCount(this) > MaxRows)
            {
                var rows = RowCount(this);
                yield return ("cadence", FormattableString.Invariant(
                    $"is {Cadence.Value} s, which keeps {rows} observations in a window of {Window.Value} s; ")
                    + FormattableString.Invariant(
                        $"at most {MaxRows} are kept, so it must be {Window / (MaxRows - 2)} s or more"));
            }
        }

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) => ManipulationRoutes.List(self);
    }

    /// <summary>Price observations of the pool.</summary>
    public PoolObservations PoolObservations { get; } = new(p.Record);

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>
    /// Price accumulator at each sampling time, relative to the start. For a median, it holds the recorded prices
    /// instead.
    /// </summary>
    public RingBuffer<Number> Observed { get; } = new(p.Mean == Average.Median ? SampleCount(p) : RowCount(p));

    /// <summary>Sampled prices in ascending order, for the median.</summary>
    public Lane<Number> Sorted { get; } = Lane.State<Number>(rows: p.Mean == Average.Median ? SampleCount(p) : 1);

    /// <summary>
    /// Cumulative number of touched blocks at each sampling time. It is stored only if the cardinality can be exceeded.
    /// </summary>
    public RingBuffer<Number> Touched { get; } = new(CountsTouches(p) ? RowCount(p) : 1);

    /// <summary>Number of touched blocks so far.</summary>
    public Lane<Count> Touches { get; } = Lane.State<Count>();

    /// <summary>Price accumulator at the end of the previous tick.</summary>
    public Lane<Number> Cumulative { get; } = Lane.State<Number>();

    /// <summary>Average computed in the previous substep, whether or not it was published.</summary>
    public Lane<UsdPerToken> LastMean { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Price tick of the initial spot price.</summary>
    public Lane<Number> InitialPriceTick { get; } = Lane.State<Number>();

    /// <summary>Largest move of the recorded price per block, in price ticks. It may be infinite.</summary>
    private double MaxMoveInPriceTicks => p.WholeTicks ? Math.Floor(p.Record.Truncation) : p.Record.Truncation;

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) =>
        p.Window + PoolObservations.GetResponseTime(blockSeconds) + p.Answer.CatchUpTime;

    protected override void Start(in Tick tick, int i)
    {
        PoolObservations.Start(i, p.Window, GetAveraging(p));
        PoolObservations.MoveLimit[i] = p.Record.Truncation.IsNone ? 0 : MaxMoveInPriceTicks * PoolObservations.LogTick;
        LastMean[i] = PoolObservations.VenueSpot[i];
        OracleAnswer.Price[i] = LastMean[i];
        InitialPriceTick[i] = p.WholeTicks
            ? Vec.Floor(LaneMath.Log(PoolObservations.InitialSpot[i]) / PoolObservations.LogTick)
            : 0;
    }

    protected override void BeginTick(in Tick tick) => PoolObservations.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var substeps = PoolObservations.Substeps;
        var path = PoolObservations.FollowMarket(tick, i);
        var origin = p.WholeTicks ? 1 : PoolObservations.InitialSpot[i];
        var closing = LaneMath.Log(PoolObservations.VenueSpot[i] / origin);
        var start = tick.Start;
        for (var index = 0; index < substeps.Count; index++)
        {
            var step = substeps[index];
            AdvanceTo(start, tick.End - step.Age);
            var touched = PoolObservations.Touch(tick, i, index);
            Record(i, closing + PoolObservations.MoveSinceClose(tick, path, step), touched, start, step.Seconds);
            start = tick.End - step.Age;
            if (index == substeps.Count - 2)
            {
                LastMean[i] = ComputeAverage(i);
            }
        }

        PublishAnswer(tick, i, substeps[substeps.Count - 1].Seconds);
    }

    /// <summary>Finds the sampling times in a substep, and the two that bracket the start of the window.</summary>
    private void AdvanceTo(double start, double now)
    {
        _lastSample = Math.Floor(now / _cadence);
        Observed.Begin(Math.Floor(start / _cadence), _lastSample);
        Touched.Begin(Math.Floor(start / _cadence), _lastSample);
        _window = Math.Min(p.Window, p.BufferAge + now);
        _windowStart = Math.Max(now - _window, 0);
        var startSample = Math.Floor(_windowStart / _cadence);
        _startSampleAge = (int)(_lastSample - startSample);
        _interpolationWeight = _windowStart / _cadence - startSample;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void PublishAnswer(in Tick tick, int i, double secondsSinceLastMean)
    {
        var mean = ComputeAverage(i);
        Mask coversWindow = p.BufferAge + tick.End >= p.Window;
        if (Touched.Count > 1)
        {
            var touchesBeforeStart = PoolObservations.TouchRate(i) * (_window - (tick.End - _windowStart));
            coversWindow &= Touches[i] - AtWindowStart(Touched, i) + touchesBeforeStart < p.Cardinality - 0.5;
        }

        // A mean changes gradually, whereas a median changes in steps.
        var blocks = p.Mean == Average.Median ? 1 : secondsSinceLastMean / PoolObservations.BlockSeconds(i);
        var passesGuards = (Vec.Abs(mean - LastMean[i]) <= p.BreakLimit * blocks * LastMean[i])
            & PoolObservations.IsWithinDeviationLimit(i, mean);
        LastMean[i] = mean;
        var isOpen = PoolObservations.IsOpen(i);
        var isValid = coversWindow & passesGuards;
        var status = new OracleStatus
        {
            Updates = isOpen & isValid,
            IsFresh = isOpen & isValid & PoolObservations.IsRecent(i),
            IsFrozen = isOpen & coversWindow & !passesGuards,
            Reverts = !isValid,
        };
        var age = PoolObservations.TimeSinceTouch[i];
        OracleAnswer.Publish(tick, i, mean, age, status, PoolObservations.ReferencePrice(i));
    }

    /// <summary>Records the log of the spot price in a substep, which is given by its start and its length.</summary>
    private void Record(int i, Vec logSpot, Mask touched, double start, double seconds)
    {
        var observed = p.WholeTicks ? Vec.Floor(logSpot / PoolObservations.LogTick) - InitialPriceTick[i] : logSpot;
        var moveLimit = MaxMoveInPriceTicks * (p.WholeTicks ? 1 : PoolObservations.LogTick);
        var recorded = PoolObservations.Record(i, observed, touched, moveLimit, seconds);
        if (Touched.Count > 1)
        {
            var touchRate = Vec.Where(touched, PoolObservations.TouchedBlocks(i, seconds) / seconds);
            Touches[i] = Accumulate(i, Touched, Touches[i], touchRate, start, seconds);
        }

        if (p.Mean == Average.Median)
        {
            UpdateSortedSamples(i, recorded);
            return;
        }

        var sample = p.Mean == Average.Geometric ? recorded : LaneMath.Expm1(recorded);
        Cumulative[i] = Accumulate(i, Observed, Cumulative[i], sample, start, seconds);
    }

    /// <summary>Stores an accumulator at each sampling time in a substep, and returns its new value.</summary>
    private Vec Accumulate(int i, RingBuffer<Number> ring, Vec sum, Vec perSecond, double start, double seconds)
    {
        for (var age = 0; age < ring.OpenedCount; age++)
        {
            ring[age, i] = sum + perSecond * ((_lastSample - age) * _cadence - start);
        }

        return sum + perSecond * seconds;
    }

    /// <summary>
    /// Replaces the oldest samples with the recorded price, updating the sorted list in one pass per sample.
    /// </summary>
    private void UpdateSortedSamples(int i, Vec recorded)
    {
        var rows = Sorted.Rows;
        for (var age = Observed.OpenedCount - 1; age >= 0; age--)
        {
            ref var sample = ref Observed[age, i];
            var old = sample;
            sample = recorded;
            if (Vec.Equal(old, recorded).All)
            {
                continue;
            }

            // Entries after the removed price shift down by one, while the new price is carried up to its position.
            var carried = recorded;
            var isRemoved = default(Mask);
            for (var j = 0; j < rows; j++)
            {
                var current = Sorted[j, i];
                isRemoved |= Vec.Equal(current, old);
                var next = j + 1 < rows ? Sorted[j + 1, i] : double.PositiveInfinity;
                var kept = Vec.Select(isRemoved, next, current);
                Sorted[j, i] = Vec.Min(kept, carried);
                carried = Vec.Max(kept, carried);
            }
        }
    }

    /// <summary>Returns the mean or median price over the window.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Vec ComputeAverage(int i)
    {
        var average = Sorted[Sorted.Rows / 2, i];
        if (p.Mean != Average.Median)
        {
            average = (Cumulative[i] - AtWindowStart(Observed, i)) * (1 / _window);
        }

        if (p.WholeTicks)
        {
            // The tolerance keeps rounding errors in the elapsed time from lowering an integer mean by a price tick.
            return LaneMath.Exp((InitialPriceTick[i] + Vec.Floor(average + 1e-9)) * PoolObservations.LogTick);
        }

        return PoolObservations.InitialSpot[i] * (p.Mean == Average.Arithmetic ? 1 + average : LaneMath.Exp(average));
    }

    /// <summary>
    /// Returns an accumulator's value at the start of the window, interpolated linearly between samples. It is 0 before
    /// the start of the scenario.
    /// </summary>
    private Vec AtWindowStart(RingBuffer<Number> ring, int i) => _windowStart > 0
        ? ring[_startSampleAge, i] + _interpolationWeight * (ring[_startSampleAge - 1, i] - ring[_startSampleAge, i])
        : 0;

    /// <summary>Returns the ring buffer size that covers the window, with one extra sample before it.</summary>
    private static int RowCount(Parameters p) => (int)Math.Ceiling(p.Window / EffectiveCadence(p)) + 2;

    /// <summary>
    /// Returns the number of samples for a median. It is odd, so that the median is one of the samples.
    /// </summary>
    private static int SampleCount(Parameters p) => 2 * (int)Math.Floor(0.5 * p.Window / EffectiveCadence(p)) + 1;

    /// <summary>
    /// Returns true if the window can hold more blocks than the cardinality, assuming at most four blocks per second.
    /// </summary>
    private static bool CountsTouches(Parameters p) => p.Cardinality <= 4 * p.Window;

    /// <summary>Returns the time between samples. Interpolation hides up to cadence / (4 * window) of a move.</summary>
    private static double EffectiveCadence(Parameters p)
    {
        var cadence = Math.Min(p.Cadence, p.Window);
        var maxForMean = Math.Max(p.Window / MinSamplesPerMean, Substeps.BaseSeconds);
        return p.Mean == Average.Median ? cadence : Math.Min(cadence, maxForMean);
    }

    private static Averaging GetAveraging(Parameters p) => p.Mean switch
    {
        Average.Geometric => Averaging.Geometric,
        Average.Arithmetic => Averaging.Arithmetic,
        _ => Averaging.Median,
    };
}
