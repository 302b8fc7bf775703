namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>How an oracle averages the prices of its venue, as it tells those who would move it.</summary>
public enum Averaging
{
    /// <summary>Mean of the price over a window.</summary>
    Arithmetic,

    /// <summary>Mean of ln price over a window.</summary>
    Geometric,

    /// <summary>Median of the prices of a window.</summary>
    Median,

    /// <summary>Exponential mean of ln price; its window is the time constant.</summary>
    ExponentialGeometric,

    /// <summary>Exponential mean of the price; its window is the time constant.</summary>
    ExponentialArithmetic,
}

/// <summary>Parameters of <see cref="PoolRecord"/>.</summary>
public sealed record PoolRecordParameters : PartParameters
{
    /// <summary>Maximum number of ticks of 1.0001 that the recorded price moves in a block (v4 hook: 9116); none is no
    /// limit.</summary>
    [Bounds(1, 100_000, AllowsNone = true)]
    public Quantity<Count> Truncation { get; init; } = new(Quantity.None);

    /// <summary>Mean time between two touches of the pool; 0 is a touch every tick.</summary>
    [Bounds(0, 86_400)] public Quantity<Second> TouchInterval { get; init; } = new(0);

    /// <summary>Time without a touch after which the price counts as stale in staleTime and in service levels,
    /// 14,400 s (Liquity). It stops no protocol: set maxPriceAge on the lender or exchange for that.</summary>
    [Bounds(1, 2_592_000)] public Quantity<Second> StaleAge { get; init; } = new(14_400);

    /// <summary>Distance |ln mean/spot| above which the price is frozen; none is no limit.</summary>
    [Bounds(0.0001, 10, AllowsNone = true)]
    public Quantity<Number> DeviationLimit { get; init; } = new(Quantity.None);
}

/// <summary>What a venue records of its spot for an oracle that averages it, and what that tells those who would move
/// it.</summary>
/// <remarks>
/// <code>
/// z(t)    = z(t-1) + clip(seen - z(t-1), +-limit)       where touched, else z(t-1);  seen = ln(spot/spot at the start)
/// touched = chain up, with probability 1 - exp(-h/touchInterval) in a tick of h seconds
/// </code>
/// <para>Source: Uniswap v2 and v3 (the first touch of a block records), Uniswap v4 truncated oracle (the
/// limit).</para>
/// </remarks>
public sealed class PoolRecord(PoolRecordParameters p) : Part
{
    /// <summary>ln of a tick, 1.0001.</summary>
    public const double LogTick = 9.999500033330834e-5;

    private const double BlockSeconds = 12;

    private double _chance, _deviation;

    /// <summary>Spot of the venue at the end of the last tick.</summary>
    public Lane<UsdPerToken> VenueSpot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    /// <summary>Price of the venue's market; 0 where it names none.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("venue/market.price", absent: 0);

    /// <summary>1 while the chain is up; 1 without a chain.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>Recorded ln spot/start, or ticks above that of the start.</summary>
    public Lane<Number> Recorded { get; } = Lane.State<Number>();

    /// <summary>Seconds since the pool was touched.</summary>
    public Lane<Second> Untouched { get; } = Lane.State<Second>();

    /// <summary>Spot at the start.</summary>
    public Lane<UsdPerToken> SpotStart { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Window or time constant of the mean, for those who attack it.</summary>
    public Lane<Second> Window { get; } = Lane.Output<Second>();

    /// <summary>How it averages, for those who attack it: the number of an <see cref="Averaging"/>.</summary>
    [Bounds(0, 4)] public Lane<Count> Averaging { get; } = Lane.Output<Count>();

    /// <summary>Largest move of the recorded log-price in a tick. Lanes are finite, so it is 0 where truncation is
    /// none; a truncation of 0 is rejected.</summary>
    [Bounds(0)] public Lane<Number> MoveLimit { get; } = Lane.Output<Number>();

    /// <summary>Ticks of 1.0001 that the record moves at most in a tick of the clock; may be infinite.</summary>
    public double LimitOf(in Tick tick) => p.Truncation * Math.Max(1, tick.Seconds / BlockSeconds);

    /// <summary>Blocks with a touch per second while the chain is up: blocks are of 12 s, or a tick where that is
    /// shorter.</summary>
    public double TouchRate(in Tick tick)
    {
        var block = Math.Min(tick.Seconds, BlockSeconds);
        return TouchChance(block) / block;
    }

    /// <summary>Probability that the pool is touched in some time.</summary>
    public double TouchChance(double seconds) =>
        p.TouchInterval > 0 ? -LaneMath.Expm1(-seconds / p.TouchInterval) : 1;

    /// <summary>Starts from the spot, and tells attackers what they need.</summary>
    public void Start(int i, double window, Averaging averaging, double moveLimit)
    {
        SpotStart[i] = VenueSpot[i];
        Window[i] = window;
        Averaging[i] = (double)averaging;
        MoveLimit[i] = p.Truncation.IsNone ? 0 : moveLimit;
    }

    /// <summary>Works out what is the same on every path.</summary>
    public void Begin(in Tick tick)
    {
        _chance = TouchChance(tick.Seconds);
        _deviation = LaneMath.Exp(p.DeviationLimit);
    }

    /// <summary>Where the pool is touched in this tick.</summary>
    public Mask Touch(in Tick tick, int i)
    {
        var touched = ChainIsUp[i] >= 0.5;
        if (_chance < 1)
        {
            touched &= tick.Uniform(0, i) < _chance;
        }

        Untouched[i] = Vec.Select(touched, 0, Untouched[i] + tick.Seconds);
        return touched;
    }

    /// <summary>Records what is seen where the pool is touched, within the limit.</summary>
    public Vec Record(int i, Vec seen, Mask touched, double limit)
    {
        Recorded[i] += Vec.Where(touched, Vec.Clamp(seen - Recorded[i], -limit, limit));
        return Recorded[i];
    }

    /// <summary>Returns the paths on which the chain is up.</summary>
    public Mask IsOpen(int i) => ChainIsUp[i] >= 0.5;

    /// <summary>Returns the paths on which the pool was touched within staleAge.</summary>
    public Mask IsRecent(int i) => Untouched[i] <= p.StaleAge;

    /// <summary>Where a mean is no further from the spot than the guard allows.</summary>
    public Mask IsNear(int i, Vec mean) => (mean <= VenueSpot[i] * _deviation) & (mean * _deviation >= VenueSpot[i]);

    /// <summary>The market's price; without a market the spot.</summary>
    public Vec Fair(int i) => Vec.Select(MarketPrice[i] > 0, MarketPrice[i], VenueSpot[i]);
}
