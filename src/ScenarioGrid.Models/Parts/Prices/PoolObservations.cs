using ScenarioGrid.Models.Parts.Time;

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
    [Bounds(1, 100_000, AllowsNone = true)] [RiskTerm(Looser.Neither)]
    public Quantity<Count> Truncation { get; init; } = new(Quantity.None);

    /// <summary>
    /// Mean time between touches, which are transactions that update the pool's oracle. Use 0 for a touch in every
    /// block.
    /// </summary>
    [DisplayName("time between oracle updates", Zero = "one block")] [DelaysNoLosses]
    [Bounds(0, 86_400)] public Quantity<Second> TouchInterval { get; init; } = new(0);

    /// <summary>
    /// Time without a touch after which the price counts as stale in staleTime and in service levels. The default is
    /// Liquity's 14,400 s. It does not stop any protocol. To reject old prices, set maxPriceAge on the lender or
    /// exchange.
    /// </summary>
    [NumericalSetting]
    [Bounds(1, 2_592_000)] public Quantity<Second> StaleAge { get; init; } = new(14_400);

    /// <summary>Deviation |ln mean/spot| above which the price is frozen. Use none for no limit.</summary>
    [Bounds(0.0001, 10, AllowsNone = true)] [RiskTerm(Looser.Neither)]
    public Quantity<Number> DeviationLimit { get; init; } = new(Quantity.None);
}

/// <summary>
/// The spot price observations that a pool records for an averaging oracle, and the oracle settings that attack models
/// read.
/// </summary>
/// <remarks>
/// <para>
/// A pool is touched when a transaction updates its oracle, which requires that the chain is up. The recorded log price
/// z changes only on a touch, and by no more than the limit that truncation sets. A tick is divided into substeps
/// of h seconds (<see cref="Time.Substeps"/>). Within a tick, a venue with arbitrage moves with its market and keeps
/// the distance from it that it had at the end of the previous tick.
/// </para>
/// <code>
/// P(touch) = 1 - exp(-h / touchInterval)
/// limit    = truncation * ln(1.0001) * number of touched blocks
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

    private const double MinBlockSeconds = 1e-3;

    private readonly double _maxPriceRatio = LaneMath.Exp(p.DeviationLimit);

    /// <summary>Spot price of the venue at the end of the previous tick.</summary>
    [ClosingValue] public Lane<UsdPerToken> VenueSpot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    /// <summary>Price of the venue's market, or 0 if it has none.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("venue/market.price", fallback: 0);

    /// <summary>True while the chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Time between the chain's blocks, or 12 s without a chain.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("chain.blockInterval?", Substeps.BaseSeconds);

    /// <summary>True while the venue trades.</summary>
    public FlagLane VenueIsUp { get; } = FlagLane.Input("venue.isUp", fallback: true);

    /// <summary>Negative if no arbitrageurs keep the venue near its market.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Input<Count>("venue.arbitrageLag?", fallback: 0);

    /// <summary>Path of the market price within a tick.</summary>
    public IntratickPath IntratickPath { get; } = new("venue/market");

    /// <summary>Initial price of the venue's market.</summary>
    public Lane<UsdPerToken> InitialMarketPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Recorded price relative to the initial spot price, as a log ratio or in price ticks.</summary>
    public Lane<Number> Recorded { get; } = Lane.State<Number>();

    /// <summary>Time since the pool was last touched while it was trading.</summary>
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
    /// Largest move of the recorded log price in a block. Lanes must be finite, so 0 stands for no truncation. An
    /// actual truncation of 0 is not allowed.
    /// </summary>
    [Bounds(0)] public Lane<Number> MoveLimit { get; } = Lane.Output<Number>();

    /// <summary>Substeps of the current tick, in which the oracle records prices.</summary>
    internal Substeps Substeps { get; } = new();

    /// <summary>Returns the time between blocks in seconds.</summary>
    public Vec BlockSeconds(int i) => Vec.Max(BlockInterval[i], MinBlockSeconds);

    /// <summary>Returns the number of touched blocks per second while the chain is up.</summary>
    public Vec TouchRate(int i)
    {
        var block = BlockSeconds(i);
        return (p.TouchInterval > 0 ? -LaneMath.Expm1(-block / p.TouchInterval) : 1) / block;
    }

    /// <summary>Returns the probability that the pool is touched within the given time.</summary>
    public double TouchProbability(double seconds) =>
        p.TouchInterval > 0 ? -LaneMath.Expm1(-seconds / p.TouchInterval) : 1;

    /// <summary>Returns the time in seconds that the record needs to follow a halving of the spot price.</summary>
    public double GetResponseTime(double blockSeconds) =>
        3 * p.TouchInterval + blockSeconds * (1 + LaneMath.Log(2) / (p.Truncation * LogTick));

    /// <summary>Stores the initial spot price and publishes the oracle's settings.</summary>
    public void Start(int i, double window, Averaging averaging)
    {
        InitialSpot[i] = VenueSpot[i];
        InitialMarketPrice[i] = MarketPrice[i];
        Window[i] = window;
        Averaging[i] = (double)averaging;
        MoveLimit[i] = p.Truncation.IsNone ? 0 : p.Truncation * LogTick;
    }

    /// <summary>Computes the values that all paths share in this tick.</summary>
    public void Begin(in Tick tick) => Substeps.Begin(tick);

    /// <summary>Returns the market's path in this tick, or no move where the venue does not follow it.</summary>
    public TickPath FollowMarket(in Tick tick, int i)
    {
        var hasMarket = (MarketPrice[i] > 0) & (InitialMarketPrice[i] > 0);
        var logPrice = LaneMath.Log(Vec.Select(hasMarket, MarketPrice[i] / InitialMarketPrice[i], 1));
        var path = IntratickPath.Advance(tick, i, logPrice);
        var follows = VenueIsUp[i] & (ArbitrageLag[i] >= 0);
        return path with { Rate = Vec.Where(follows, path.Rate), Jump = Vec.Where(follows, path.Jump) };
    }

    /// <summary>
    /// Returns the mean change of the log price from the end of the previous tick to the blocks of a substep. Each
    /// block records the closing price of the block before it.
    /// </summary>
    public Vec MoveSinceClose(in Tick tick, in TickPath path, in Substep step)
    {
        if (Substeps.Count == 1)
        {
            return 0;
        }

        var block = Math.Min(step.Seconds, Substeps.BaseSeconds);
        var offset = path.MeanOffset(step.Age + block, Math.Max(step.Seconds - block, 1e-9));
        return path.Rate * tick.Seconds + path.Jump + offset;
    }

    /// <summary>Draws and returns the paths on which the pool is touched in a substep.</summary>
    public Mask Touch(in Tick tick, int i, int substep)
    {
        var seconds = Substeps[substep].Seconds;
        var touched = ChainIsUp[i];
        if (p.TouchInterval > 0)
        {
            touched &= tick.Uniform(substep, i) < TouchProbability(seconds);
        }

        TimeSinceTouch[i] = Vec.Select(touched & VenueIsUp[i], 0, TimeSinceTouch[i] + seconds);
        return touched;
    }

    /// <summary>
    /// Moves the recorded price towards the observed price on the touched paths, as far as truncation allows in a
    /// substep. Returns the mean of the recorded price over the blocks of the substep.
    /// </summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="observed">Observed price, in the unit of <see cref="Recorded"/>.</param>
    /// <param name="touched">Paths on which the pool is touched.</param>
    /// <param name="limit">Largest move per block, in the same unit. It may be infinite.</param>
    /// <param name="seconds">Length of the substep.</param>
    public Vec Record(int i, Vec observed, Mask touched, double limit, double seconds)
    {
        if (p.Truncation.IsNone)
        {
            Recorded[i] = Vec.Select(touched, observed, Recorded[i]);
            return Recorded[i];
        }

        var blocks = TouchedBlocks(i, seconds);
        var move = Vec.Where(touched, Vec.Clamp(observed - Recorded[i], -limit * blocks, limit * blocks));
        Recorded[i] += move;
        var blocksShortOfEnd = Vec.Max(Vec.Abs(move) * (1 / limit) - 1, 0);
        return Recorded[i] - move * 0.5 * blocksShortOfEnd / blocks;
    }

    /// <summary>Returns the mean number of touched blocks in a time with at least one touch.</summary>
    public Vec TouchedBlocks(int i, double seconds) => p.TouchInterval > 0
        ? TouchRate(i) * (seconds / Math.Max(TouchProbability(seconds), 1e-300))
        : seconds / BlockSeconds(i);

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
