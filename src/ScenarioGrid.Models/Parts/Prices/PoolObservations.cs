namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>
/// The way in which an oracle averages a venue's prices. It is published so that attack models can plan a manipulation.
/// </summary>
public enum Averaging
{
    /// <summary>Mean of the price over a window.</summary>
    Arithmetic,

    /// <summary>Mean of the log price over a window.</summary>
    Geometric,

    /// <summary>Median of the prices in a window.</summary>
    Median,

    /// <summary>Exponential moving average of the log price. Its window is the time constant.</summary>
    ExponentialGeometric,

    /// <summary>Exponential moving average of the price. Its window is the time constant.</summary>
    ExponentialArithmetic,
}

/// <summary>Parameters of <see cref="PoolObservations"/>.</summary>
public sealed record PoolObservationParameters : PartParameters
{
    /// <summary>
    /// Maximum move of the recorded price per block, in price ticks of 1.0001. Uniswap v4's truncated oracle hook uses
    /// 9116. Use none for no limit.
    /// </summary>
    [Bounds(1, 100_000, AllowsNone = true)]
    public Quantity<Count> Truncation { get; init; } = new(Quantity.None);

    /// <summary>
    /// Mean time between touches, which are transactions that update the pool's oracle. Use 0 for a touch in every
    /// tick.
    /// </summary>
    [Bounds(0, 86_400)] public Quantity<Second> TouchInterval { get; init; } = new(0);

    /// <summary>
    /// Time without a touch after which the price counts as stale in staleTime and in service levels. The default is
    /// Liquity's 14,400 s. It does not stop any protocol. To reject old prices, set maxPriceAge on the lender or
    /// exchange.
    /// </summary>
    [Bounds(1, 2_592_000)] public Quantity<Second> StaleAge { get; init; } = new(14_400);

    /// <summary>Deviation |ln mean/spot| above which the price is frozen. Use none for no limit.</summary>
    [Bounds(0.0001, 10, AllowsNone = true)]
    public Quantity<Number> DeviationLimit { get; init; } = new(Quantity.None);
}

/// <summary>
/// The spot price observations that a pool records for an averaging oracle, and the oracle settings that attack models
/// read.
/// </summary>
/// <remarks>
/// <para>
/// A pool is touched when a transaction updates its oracle, which requires that the chain is up. The recorded log price
/// z changes only on a touch, and by no more than the limit that truncation sets. A tick lasts h seconds.
/// </para>
/// <code>
/// P(touch) = 1 - exp(-h / touchInterval)
/// z       += clamp(ln(spot / initial spot) - z, -limit, limit)
/// </code>
/// <para>
/// Source: Uniswap v2 and v3, where the first transaction (touch) in a block records the price, and the Uniswap v4
/// truncated oracle for the limit.
/// </para>
/// </remarks>
public sealed class PoolObservations(PoolObservationParameters p) : Part
{
    /// <summary>Natural logarithm of one price tick, 1.0001.</summary>
    public const double LogTick = 9.999500033330834e-5;

    private const double BlockSeconds = 12;

    private double _touchProbability;
    private double _maxPriceRatio;

    /// <summary>Spot price of the venue at the end of the previous tick.</summary>
    [ClosingValue] public Lane<UsdPerToken> VenueSpot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    /// <summary>Price of the venue's market, or 0 if it has none.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("venue/market.price", fallback: 0);

    /// <summary>True while the chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Recorded price relative to the initial spot price, as a log ratio or in price ticks.</summary>
    public Lane<Number> Recorded { get; } = Lane.State<Number>();

    /// <summary>Time since the pool was last touched.</summary>
    public Lane<Second> TimeSinceTouch { get; } = Lane.State<Second>();

    /// <summary>Initial spot price.</summary>
    public Lane<UsdPerToken> InitialSpot { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Window or time constant of the average, published for attack models.</summary>
    public Lane<Second> Window { get; } = Lane.Output<Second>();

    /// <summary>
    /// Type of average, published for attack models as the numeric value of an <see cref="Averaging"/>.
    /// </summary>
    [Bounds(0, 4)] public Lane<Count> Averaging { get; } = Lane.Output<Count>();

    /// <summary>
    /// Largest move of the recorded log price in a tick. Lanes must be finite, so 0 stands for no truncation. An actual
    /// truncation of 0 is not allowed.
    /// </summary>
    [Bounds(0)] public Lane<Number> MoveLimit { get; } = Lane.Output<Number>();

    /// <summary>
    /// Returns the largest move of the recorded price in one simulation tick, in price ticks of 1.0001. It may be
    /// infinite.
    /// </summary>
    public double MaxMoveInPriceTicks(in Tick tick) => p.Truncation * Math.Max(1, tick.Seconds / BlockSeconds);

    /// <summary>
    /// Returns the number of touched blocks per second while the chain is up. A block lasts 12 s, or one tick if that
    /// is shorter.
    /// </summary>
    public double TouchRate(in Tick tick)
    {
        var block = Math.Min(tick.Seconds, BlockSeconds);
        return TouchProbability(block) / block;
    }

    /// <summary>Returns the probability that the pool is touched within the given time.</summary>
    public double TouchProbability(double seconds) =>
        p.TouchInterval > 0 ? -LaneMath.Expm1(-seconds / p.TouchInterval) : 1;

    /// <summary>Stores the initial spot price and publishes the oracle's settings.</summary>
    public void Start(int i, double window, Averaging averaging, double moveLimit)
    {
        InitialSpot[i] = VenueSpot[i];
        Window[i] = window;
        Averaging[i] = (double)averaging;
        MoveLimit[i] = p.Truncation.IsNone ? 0 : moveLimit;
    }

    /// <summary>Computes the values that all paths share in this tick.</summary>
    public void Begin(in Tick tick)
    {
        _touchProbability = TouchProbability(tick.Seconds);
        _maxPriceRatio = LaneMath.Exp(p.DeviationLimit);
    }

    /// <summary>Draws and returns the paths on which the pool is touched in this tick.</summary>
    public Mask Touch(in Tick tick, int i)
    {
        var touched = ChainIsUp[i];
        if (_touchProbability < 1)
        {
            touched &= tick.Uniform(0, i) < _touchProbability;
        }

        TimeSinceTouch[i] = Vec.Select(touched, 0, TimeSinceTouch[i] + tick.Seconds);
        return touched;
    }

    /// <summary>
    /// Moves the recorded price towards the observed price, by at most the limit, on the touched paths.
    /// </summary>
    public Vec Record(int i, Vec observed, Mask touched, double limit)
    {
        Recorded[i] += Vec.Where(touched, Vec.Clamp(observed - Recorded[i], -limit, limit));
        return Recorded[i];
    }

    /// <summary>Returns the paths on which the chain is up.</summary>
    public Mask IsOpen(int i) => ChainIsUp[i];

    /// <summary>Returns the paths on which the pool was touched within staleAge.</summary>
    public Mask IsRecent(int i) => TimeSinceTouch[i] <= p.StaleAge;

    /// <summary>Returns the paths on which the average is within the deviation limit of the spot price.</summary>
    public Mask IsWithinDeviationLimit(int i, Vec mean) =>
        (mean <= VenueSpot[i] * _maxPriceRatio) & (mean * _maxPriceRatio >= VenueSpot[i]);

    /// <summary>Returns the market price, or the spot price if there is no market.</summary>
    public Vec ReferencePrice(int i) => Vec.Select(MarketPrice[i] > 0, MarketPrice[i], VenueSpot[i]);
}
