using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Oracles;

/// <summary>Time-weighted average or median price of a venue, from an accumulator and a ring of observations.</summary>
/// <remarks>
/// <para>Per path, with the venue's spot s at the end of the last tick (the first touch of a block records the last
/// price of the block before), P0 the spot at the start, and now = the end of this tick:</para>
/// <code>
/// z(t)    = z(t-1) + clip(ln(s/P0) - z(t-1), +-truncation * ln 1.0001 a block of 12 s)     where touched, else z(t-1)
/// f(t)    = z (geometric) or exp(z) - 1 (arithmetic)
/// A(now)  = A(now - h) + f h                       stored on a grid of times, one every cadence seconds
/// mean    = (A(now) - A(now - window)) / window    linear between two times of the grid
/// price   = P0 exp(mean) or P0 (1 + mean)          while the chain is up and valid, else as it was
/// median  = that of z at the last n times of the grid, n = 2 floor(window / (2 cadence)) + 1
/// whole   = wholeTicks records floor(ln s / ln 1.0001) and rounds the mean tick down, as Uniswap v3 does
/// valid   = buffer at least as old as the window, fewer touches in the window than the pool keeps observations
///           (cardinality), |mean/last mean - 1| at most breakLimit, |ln mean/s| at most deviationLimit; the last two
///           are optional guards that Uniswap does not have: a price that they reject counts as frozen
/// fresh   = valid, chain up, and touched within staleAge
/// </code>
/// <para>Before the start the venue stood at P0. A tick touches the pool with probability 1 - exp(-h/touchInterval). An
/// observation is written in every touched block.</para>
/// <para>Sources: Uniswap v2 (arithmetic) and v3 (geometric, ticks, cardinality) oracles; the limit of 9116 ticks a
/// block is that of the truncated oracle (Uniswap v4 hook); the median: own choice.</para>
/// </remarks>
[Component("twap-oracle", Family.Oracles)]
public sealed class TwapOracle(TwapOracle.Parameters p) : Component
{
    private const int RowsMax = 4096, MedianRowsMax = 513;

    private double _cadence, _limit, _touches, _lastGrid;
    private double _window, _oldest, _share, _unseen;
    private int _age;
    private bool _isOldEnough;

    /// <summary>What is averaged.</summary>
    public enum Average
    {
        /// <summary>ln price, as in Uniswap v3.</summary>
        Geometric,

        /// <summary>The price, as in Uniswap v2.</summary>
        Arithmetic,

        /// <summary>The median of the prices on the grid of times.</summary>
        Median,
    }

    public sealed record Parameters : IChecked
    {
        /// <summary>What the pool records.</summary>
        public PoolRecordParameters Record { get; init; } = new();

        /// <summary>What counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>What is averaged.</summary>
        public Average Mean { get; init; } = Average.Geometric;

        /// <summary>Time that is averaged over, 30 min (Euler).</summary>
        [Bounds(1, 604_800)] public Quantity<Second> Window { get; init; } = new(1800);

        /// <summary>Time between two observations kept in the ring; the window where that is shorter.</summary>
        [Bounds(1, 86_400)] public Quantity<Second> Cadence { get; init; } = new(60);

        /// <summary>Age of the ring of observations at the start.</summary>
        [Bounds(0, 86_400)] public Quantity<Second> BufferAge { get; init; } = new(86_400);

        /// <summary>Records whole ticks of 1.0001 and rounds the mean tick down (Uniswap v3).</summary>
        public bool WholeTicks { get; init; }

        /// <summary>Observations that the pool keeps, one for each block with a touch; 65,535 is the most of
        /// v3.</summary>
        [Bounds(1, 65_535, Whole = true)] public Quantity<Count> Cardinality { get; init; } = new(65_535);

        /// <summary>Relative change of the mean in one tick at which the oracle reverts (Liquity's feed: 50 %); none is
        /// no limit, as in Uniswap.</summary>
        [Bounds(0.0001, 10, AllowsNone = true)]
        public Quantity<Fraction> BreakLimit { get; init; } = new(Quantity.None);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (WholeTicks && Mean == Average.Arithmetic)
            {
                yield return ("wholeTicks", "is true, but an arithmetic mean has no ticks; choose another mean");
            }

            if (Mean == Average.Median && SamplesOf(this) > MedianRowsMax)
            {
                yield return ("cadence", FormattableString.Invariant(
                    $"is {Cadence.Value} s, which takes the median of {SamplesOf(this)} prices in {Window.Value} s; ")
                    + FormattableString.Invariant(
                        $"at most {MedianRowsMax} are kept, so it must be ")
                    + FormattableString.Invariant($"{Window / (MedianRowsMax - 1)} s or more"));
            }
            else if (RowsOf(this) > RowsMax)
            {
                yield return ("cadence", FormattableString.Invariant(
                    $"is {Cadence.Value} s, which keeps {RowsOf(this)} observations in a window of {Window.Value} s; ")
                    + FormattableString.Invariant(
                        $"at most {RowsMax} are kept, so it must be {Window / (RowsMax - 2)} s or more"));
            }
        }
    }

    /// <summary>What the pool records.</summary>
    public PoolRecord PoolRecord { get; } = new(p.Record);

    /// <summary>What it answers.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Accumulator at the times of the grid, relative to the start; for a median the recorded
    /// prices.</summary>
    public Ring<Number> Observed { get; } = new(p.Mean == Average.Median ? SamplesOf(p) : RowsOf(p));

    /// <summary>The prices of a median in rising order.</summary>
    public Lane<Number> Sorted { get; } = Lane.State<Number>(rows: p.Mean == Average.Median ? SamplesOf(p) : 1);

    /// <summary>Blocks with a touch up to the times of the grid, where the cardinality can matter.</summary>
    public Ring<Number> Touched { get; } = new(CountsTouches(p) ? RowsOf(p) : 1);

    /// <summary>Blocks with a touch so far.</summary>
    public Lane<Count> Touches { get; } = Lane.State<Count>();

    /// <summary>Accumulator at the end of the last tick.</summary>
    public Lane<Number> Cumulative { get; } = Lane.State<Number>();

    /// <summary>Mean of the last tick, fresh or not.</summary>
    public Lane<UsdPerToken> LastMean { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Tick of the spot at the start.</summary>
    public Lane<Number> TickStart { get; } = Lane.State<Number>();

    protected override void Start(in Tick tick, int i)
    {
        var limit = PoolRecord.LimitOf(tick);
        PoolRecord.Start(i, p.Window, AveragingOf(p), (p.WholeTicks ? Math.Floor(limit) : limit) * PoolRecord.LogTick);
        OracleAnswer.Price[i] = LastMean[i] = PoolRecord.VenueSpot[i];
        TickStart[i] = p.WholeTicks ? Vec.Floor(LaneMath.Log(PoolRecord.SpotStart[i]) / PoolRecord.LogTick) : 0;
    }

    protected override void Begin(in Tick tick)
    {
        PoolRecord.Begin(tick);
        _limit = p.WholeTicks
            ? Math.Floor(PoolRecord.LimitOf(tick))
            : p.Record.Truncation * PoolRecord.LogTick * Math.Max(1, tick.Seconds / 12);
        var rate = PoolRecord.TouchRate(tick);
        _touches = rate * tick.Seconds / Math.Max(PoolRecord.TouchChance(tick.Seconds), 1e-300) / tick.Seconds;

        // Times of the grid that end in this tick, and those round the beginning of the window.
        var now = (tick.Index + 1) * tick.Seconds;
        _cadence = CadenceOf(p);
        _lastGrid = Math.Floor(now / _cadence);
        Observed.Begin(Math.Floor(tick.Start / _cadence), _lastGrid);
        Touched.Begin(Math.Floor(tick.Start / _cadence), _lastGrid);
        _isOldEnough = p.BufferAge + now >= p.Window;
        _window = Math.Min(p.Window, p.BufferAge + now);
        _oldest = Math.Max(now - _window, 0);
        var grid = Math.Floor(_oldest / _cadence);
        (_age, _share) = ((int)(_lastGrid - grid), _oldest / _cadence - grid);
        _unseen = rate * (_window - (now - _oldest));
    }

    protected override void Step(in Tick tick, int i)
    {
        Record(tick, i);
        var mean = MeanOf(i);
        var coversWindow = (Vec)(_isOldEnough ? 1 : 0) > 0;
        if (Touched.Count > 1)
        {
            coversWindow &= Touches[i] - Then(Touched, i) + _unseen < p.Cardinality - 0.5;
        }

        var breakFactor = 1 + p.BreakLimit;
        var sound = (mean <= LastMean[i] * breakFactor) & (mean >= LastMean[i] * (2 - breakFactor))
            & PoolRecord.IsNear(i, mean);
        LastMean[i] = mean;
        var isOpen = PoolRecord.IsOpen(i);
        var isValid = coversWindow & sound;
        var status = new OracleStatus
        {
            Updates = isOpen & isValid,
            IsFresh = isOpen & isValid & PoolRecord.IsRecent(i),
            IsFrozen = isOpen & coversWindow & !sound,
            Reverts = !isValid,
        };
        OracleAnswer.Publish(tick, i, mean, PoolRecord.Untouched[i], status, PoolRecord.Fair(i));
    }

    private void Record(in Tick tick, int i)
    {
        var touched = PoolRecord.Touch(tick, i);
        var seen = p.WholeTicks
            ? Vec.Floor(LaneMath.Log(PoolRecord.VenueSpot[i]) / PoolRecord.LogTick) - TickStart[i]
            : LaneMath.Log(PoolRecord.VenueSpot[i] / PoolRecord.SpotStart[i]);
        var z = PoolRecord.Record(i, seen, touched, _limit);
        if (Touched.Count > 1)
        {
            Accumulate(tick, i, Touched, ref Touches[i], Vec.Where(touched, _touches));
        }

        if (p.Mean == Average.Median)
        {
            Sort(i, z);
            return;
        }

        Accumulate(tick, i, Observed, ref Cumulative[i], p.Mean == Average.Geometric ? z : LaneMath.Expm1(z));
    }

    /// <summary>Adds a tick to a sum, and notes what it was at the times of the grid that the tick passes.</summary>
    private void Accumulate(in Tick tick, int i, Ring<Number> ring, ref Vec sum, Vec perSecond)
    {
        for (var age = 0; age < ring.Opened; age++)
        {
            ring[age, i] = sum + perSecond * ((_lastGrid - age) * _cadence - tick.Start);
        }

        sum += perSecond * tick.Seconds;
    }

    /// <summary>Puts the recorded price in the place of the oldest ones, in one pass through the order.</summary>
    private void Sort(int i, Vec z)
    {
        var rows = Sorted.Rows;
        for (var age = Observed.Opened - 1; age >= 0; age--)
        {
            ref var place = ref Observed[age, i];
            var old = place;
            place = z;
            if (Vec.Equal(old, z).All)
            {
                continue;
            }

            // Without the old price every later one moves down; from there the new one is carried up to its place.
            var carried = z;
            var gone = default(Mask);
            for (var j = 0; j < rows; j++)
            {
                var here = Sorted[j, i];
                gone |= Vec.Equal(here, old);
                var next = j + 1 < rows ? Sorted[j + 1, i] : double.PositiveInfinity;
                var kept = Vec.Select(gone, next, here);
                Sorted[j, i] = Vec.Min(kept, carried);
                carried = Vec.Max(kept, carried);
            }
        }
    }

    /// <summary>Mean or median over the window.</summary>
    private Vec MeanOf(int i)
    {
        var f = Sorted[Sorted.Rows / 2, i];
        if (p.Mean != Average.Median)
        {
            f = (Cumulative[i] - Then(Observed, i)) * (1 / _window);
        }

        // Sums of whole ticks are whole but for the last bits of the seconds.
        return p.WholeTicks ? LaneMath.Exp((TickStart[i] + Vec.Floor(f + 1e-9)) * PoolRecord.LogTick)
            : PoolRecord.SpotStart[i] * (p.Mean == Average.Arithmetic ? 1 + f : LaneMath.Exp(f));
    }

    /// <summary>What a ring held when the window began, linear between two times of the grid; 0 before the
    /// start.</summary>
    private Vec Then(Ring<Number> ring, int i) =>
        _oldest > 0 ? ring[_age, i] + _share * (ring[_age - 1, i] - ring[_age, i]) : 0;

    /// <summary>Ring rows: the grid times from one before the window up to now.</summary>
    private static int RowsOf(Parameters p) => (int)Math.Ceiling(p.Window / CadenceOf(p)) + 2;

    /// <summary>Prices of a median: an odd number, so that one of them is it.</summary>
    private static int SamplesOf(Parameters p) => 2 * (int)Math.Floor(0.5 * p.Window / CadenceOf(p)) + 1;

    /// <summary>Whether more blocks than the cardinality may fall into the window: four a second is the most.</summary>
    private static bool CountsTouches(Parameters p) => p.Cardinality <= 4 * p.Window;

    private static double CadenceOf(Parameters p) => Math.Min(p.Cadence, p.Window);

    private static Averaging AveragingOf(Parameters p) => p.Mean switch
    {
        Average.Geometric => Averaging.Geometric,
        Average.Arithmetic => Averaging.Arithmetic,
        _ => Averaging.Median,
    };
}
