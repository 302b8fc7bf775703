using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>An exponential moving average of a venue's price, as used by the oracle of a Curve pool.</summary>
/// <remarks>
/// <para>
/// Let s be the venue's spot price at the end of the previous tick, P0 the initial spot price, and a the weight of a
/// tick of h seconds. A pool is touched when a transaction updates its oracle:
/// </para>
/// <code>
/// z(t)  = z(t-1) + clip(ln(s/P0) - z(t-1), +-truncation * ln 1.0001 per 12 s block)   if touched, else z(t-1)
/// a     = 1 - 2^(-h/halfLife)                               time constant halfLife / ln 2
/// e(t)  = e(t-1) + a (f - e(t-1))                           f = z (geometric) or exp(z) - 1 (arithmetic)
/// price = P0 exp(e) or P0 (1 + e)                           while the chain is up and valid, else unchanged
/// valid = |ln price/s| at most deviationLimit (an optional guard that Curve does not have)
/// fresh = valid, chain up, and touched within staleAge
/// </code>
/// <para>
/// Unlike a windowed average, this average retains some weight on every past price and needs no observation buffer. If
/// the pool is not touched, the average converges to the last recorded price. The pool is touched in a tick with
/// probability 1 - exp(-h/touchInterval).
/// </para>
/// <para>Source: Curve, stableswap-ng and tricrypto-ng (price_oracle, ma_time; arithmetic, half-life 600 s,
/// unverified); Uniswap v4 truncated oracle for the limit.</para>
/// </remarks>
[Component("ema-oracle", Family.Oracles)]
public sealed class EmaOracle(EmaOracle.Parameters p) : Component
{
    private const double Ln2 = 0.6931471805599453;

    private double _limit;
    private double _weight;

    /// <summary>The quantity that is averaged.</summary>
    public enum Average
    {
        /// <summary>The price, as in Curve.</summary>
        Arithmetic,

        /// <summary>The log price.</summary>
        Geometric,
    }

    public sealed record Parameters
    {
        /// <summary>Rules by which the pool records its price.</summary>
        public PoolObservationParameters Record { get; init; } = new();

        /// <summary>Definition of a false price.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Quantity that is averaged: the price (arithmetic) or the log price (geometric).</summary>
        public Average Mean { get; init; } = Average.Arithmetic;

        /// <summary>Half-life of the moving average. The default is Curve's 600 s (unverified).</summary>
        [Bounds(1, 86_400)] public Quantity<Second> HalfLife { get; init; } = new(600);
    }

    /// <summary>Price observations of the pool.</summary>
    public PoolObservations PoolObservations { get; } = new(p.Record);

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Moving average, relative to the initial price.</summary>
    public Lane<Number> Mean { get; } = Lane.State<Number>();

    protected override void Start(in Tick tick, int i)
    {
        var averaging = p.Mean == Average.Geometric ? Averaging.ExponentialGeometric : Averaging.ExponentialArithmetic;
        PoolObservations.Start(i, p.HalfLife / Ln2, averaging, MoveLimit(tick));
        OracleAnswer.Price[i] = PoolObservations.VenueSpot[i];
    }

    protected override void BeginTick(in Tick tick)
    {
        PoolObservations.Begin(tick);
        _limit = MoveLimit(tick);
        _weight = -LaneMath.Expm1(-Ln2 * tick.Seconds / p.HalfLife);
    }

    protected override void Step(in Tick tick, int i)
    {
        var touched = PoolObservations.Touch(tick, i);
        var observed = LaneMath.Log(PoolObservations.VenueSpot[i] / PoolObservations.InitialSpot[i]);
        var z = PoolObservations.Record(i, observed, touched, _limit);
        var f = p.Mean == Average.Geometric ? z : LaneMath.Expm1(z);
        Mean[i] += _weight * (f - Mean[i]);
        var mean =
            PoolObservations.InitialSpot[i] * (p.Mean == Average.Geometric ? LaneMath.Exp(Mean[i]) : 1 + Mean[i]);
        var isOpen = PoolObservations.IsOpen(i);
        var isNear = PoolObservations.IsWithinDeviationLimit(i, mean);
        var status = new OracleStatus
        {
            Updates = isOpen & isNear,
            IsFresh = isOpen & isNear & PoolObservations.IsRecent(i),
            IsFrozen = isOpen & !isNear,
            Reverts = !isNear,
        };
        OracleAnswer.Publish(
            tick, i, mean, PoolObservations.TimeSinceTouch[i], status, PoolObservations.ReferencePrice(i));
    }

    /// <summary>
    /// Returns the largest move of the recorded log price in a tick. It is infinite without truncation.
    /// </summary>
    private double MoveLimit(in Tick tick) =>
        p.Record.Truncation * PoolObservations.LogTick * Math.Max(1, tick.Seconds / 12);
}
