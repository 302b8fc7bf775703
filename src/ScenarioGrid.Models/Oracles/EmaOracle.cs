using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>Exponential moving average of a venue's price, the oracle of a Curve pool.</summary>
/// <remarks>
/// <para>Per path, with the venue's spot s at the end of the last tick, P0 the spot at the start, and a the weight of a
/// tick of h seconds:</para>
/// <code>
/// z(t)  = z(t-1) + clip(ln(s/P0) - z(t-1), +-truncation * ln 1.0001 a block of 12 s)   where touched, else z(t-1)
/// a     = 1 - 2^(-h/halfLife)                               time constant halfLife / ln 2
/// e(t)  = e(t-1) + a (f - e(t-1))                           f = z (geometric) or exp(z) - 1 (arithmetic)
/// price = P0 exp(e) or P0 (1 + e)                           while the chain is up and valid, else as it was
/// valid = |ln price/s| at most deviationLimit (an optional guard that Curve does not have)
/// fresh = valid, chain up, and touched within staleAge
/// </code>
/// <para>Unlike a window, the average never forgets a price, and has no ring that could be too short. An untouched pool
/// lets it drift to the last price. A tick touches the pool with probability 1 - exp(-h/touchInterval).</para>
/// <para>Source: Curve, stableswap-ng and tricrypto-ng (price_oracle, ma_time; arithmetic, half-life 600 s,
/// unverified); Uniswap v4 truncated oracle for the limit.</para>
/// </remarks>
[Component("ema-oracle", Family.Oracles)]
public sealed class EmaOracle(EmaOracle.Parameters p) : Component
{
    private const double Ln2 = 0.6931471805599453;

    private double _limit, _weight;

    /// <summary>What is averaged.</summary>
    public enum Average
    {
        /// <summary>The price, as Curve does.</summary>
        Arithmetic,

        /// <summary>ln price.</summary>
        Geometric,
    }

    public sealed record Parameters
    {
        /// <summary>What the pool records.</summary>
        public PoolRecordParameters Record { get; init; } = new();

        /// <summary>What counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>What is averaged.</summary>
        public Average Mean { get; init; } = Average.Arithmetic;

        /// <summary>Time in which a price loses half of its weight, 600 s (Curve, unverified).</summary>
        [Bounds(1, 86_400)] public Quantity<Second> HalfLife { get; init; } = new(600);
    }

    /// <summary>What the pool records.</summary>
    public PoolRecord PoolRecord { get; } = new(p.Record);

    /// <summary>What it answers.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>The average, relative to the start.</summary>
    public Lane<Number> Mean { get; } = Lane.State<Number>();

    protected override void Start(in Tick tick, int i)
    {
        var averaging = p.Mean == Average.Geometric ? Averaging.ExponentialGeometric : Averaging.ExponentialArithmetic;
        PoolRecord.Start(i, p.HalfLife / Ln2, averaging, MoveLimit(tick));
        OracleAnswer.Price[i] = PoolRecord.VenueSpot[i];
    }

    protected override void Begin(in Tick tick)
    {
        PoolRecord.Begin(tick);
        _limit = MoveLimit(tick);
        _weight = -LaneMath.Expm1(-Ln2 * tick.Seconds / p.HalfLife);
    }

    protected override void Step(in Tick tick, int i)
    {
        var touched = PoolRecord.Touch(tick, i);
        var seen = LaneMath.Log(PoolRecord.VenueSpot[i] / PoolRecord.SpotStart[i]);
        var z = PoolRecord.Record(i, seen, touched, _limit);
        var f = p.Mean == Average.Geometric ? z : LaneMath.Expm1(z);
        Mean[i] += _weight * (f - Mean[i]);
        var mean = PoolRecord.SpotStart[i] * (p.Mean == Average.Geometric ? LaneMath.Exp(Mean[i]) : 1 + Mean[i]);
        var isOpen = PoolRecord.IsOpen(i);
        var isNear = PoolRecord.IsNear(i, mean);
        var status = new OracleStatus
        {
            Updates = isOpen & isNear,
            IsFresh = isOpen & isNear & PoolRecord.IsRecent(i),
            IsFrozen = isOpen & !isNear,
            Reverts = !isNear,
        };
        OracleAnswer.Publish(tick, i, mean, PoolRecord.Untouched[i], status, PoolRecord.Fair(i));
    }

    /// <summary>Returns the largest move of the recorded log-price in a tick; infinite without truncation.</summary>
    private double MoveLimit(in Tick tick) =>
        p.Record.Truncation * PoolRecord.LogTick * Math.Max(1, tick.Seconds / 12);
}
