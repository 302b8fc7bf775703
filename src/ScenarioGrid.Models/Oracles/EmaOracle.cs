using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>An exponential moving average of a venue's price, as used by the oracle of a Curve pool.</summary>
/// <remarks>
/// <para>
/// A pool is touched when a transaction updates its oracle. The pool then records z, the log of its spot price relative
/// to the initial spot price P0. It uses the spot price at the end of the previous block. The parameter truncation
/// limits the move of z per block, in Uniswap price ticks (price steps of a factor of 1.0001). In a substep of h
/// seconds, the moving average e is updated as follows, for the arithmetic or the geometric mean:
/// </para>
/// <code>
/// weight           = 1 - 2^(-h / halfLife)
/// arithmetic e    += weight * (exp(z) - 1 - e)
/// arithmetic price = P0 * (1 + e)
/// geometric e     += weight * (z - e)
/// geometric price  = P0 * exp(e)
/// </code>
/// <para>
/// The price is valid while |ln(price / spot price)| is at most deviationLimit, an optional guard that Curve does not
/// have. It is updated while it is valid and the chain is up. It is fresh if, in addition, the pool was touched within
/// staleAge.
/// </para>
/// <para>
/// Unlike a windowed average, this average retains some weight on every past price and needs no observation buffer. If
/// the pool is not touched, the average converges to the last recorded price. The pool is touched in a substep with
/// probability 1 - exp(-h/touchInterval).
/// </para>
/// <para>Source: Curve, stableswap-ng and tricrypto-ng (price_oracle, ma_time; arithmetic, half-life 600 s,
/// unverified); Uniswap v4 truncated oracle for the limit.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   ema: {kind: ema-oracle, venue: pool, halfLife: 10m}
/// </code></example>
[Component("ema-oracle", Family.Oracles)]
[Protocol("Curve", Scope = "Models the moving average that a pool reports as its price.")]
[Slot(
    "chain",
    "Chain on which the oracle runs, and whose halts it shares. It records and publishes nothing during a halt, "
    + "and its price ages. Gas and congestion do not pass.")]
[Slot(
    "venue",
    "Venue whose spot price is averaged. Liquidations and manipulation at that venue move the oracle. While the "
    + "venue is closed, its last price is averaged and ages, but the oracle does not revert.")]
[MainParameters("halfLife", "mean", "touchInterval", "truncation", "deviationLimit", "maxHourlyChange")]
[MainMeasures("lag", "lagMax", "staleTime", "falseShare")]
public sealed class EmaOracle(EmaOracle.Parameters p) : Component
{
    private const double Ln2 = 0.6931471805599453;

    /// <summary>The quantity that is averaged.</summary>
    public enum Average
    {
        /// <summary>The price, as in Curve.</summary>
        Arithmetic,

        /// <summary>The log price.</summary>
        Geometric,
    }

    public sealed record Parameters : IAttackRoutes
    {
        /// <summary>Rules by which the pool records its price.</summary>
        public PoolObservationParameters Record { get; init; } = new();

        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Quantity that is averaged: the price (arithmetic) or the log price (geometric).</summary>
        public Average Mean { get; init; } = Average.Arithmetic;

        /// <summary>Half-life of the moving average. The default is Curve's 600 s (unverified).</summary>
        [DelaysNoLosses]
        [Bounds(1, 86_400)] public Quantity<Second> HalfLife { get; init; } = new(600);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) => ManipulationRoutes.List(self);
    }

    /// <summary>Price observations of the pool.</summary>
    public PoolObservations PoolObservations { get; } = new(p.Record);

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Moving average, relative to the initial price.</summary>
    public Lane<Number> Mean { get; } = Lane.State<Number>();

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) =>
        4 * p.HalfLife + PoolObservations.GetResponseTime(blockSeconds) + p.Answer.CatchUpTime;

    protected override void Start(in Tick tick, int i)
    {
        var averaging = p.Mean == Average.Geometric ? Averaging.ExponentialGeometric : Averaging.ExponentialArithmetic;
        PoolObservations.Start(i, p.HalfLife / Ln2, averaging);
        OracleAnswer.Price[i] = PoolObservations.VenueSpot[i];
    }

    protected override void BeginTick(in Tick tick) => PoolObservations.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var closing = LaneMath.Log(PoolObservations.VenueSpot[i] / PoolObservations.InitialSpot[i]);
        var path = PoolObservations.FollowMarket(tick, i);
        var moveLimit = p.Record.Truncation * PoolObservations.LogTick;
        var isGeometric = p.Mean == Average.Geometric;
        for (var index = 0; index < PoolObservations.Substeps.Count; index++)
        {
            var step = PoolObservations.Substeps[index];
            var touched = PoolObservations.Touch(tick, i, index);
            var observed = closing + PoolObservations.MoveSinceClose(tick, path, step);
            var recorded = PoolObservations.Record(i, observed, touched, moveLimit, step.Seconds);
            var sample = isGeometric ? recorded : LaneMath.Expm1(recorded);
            Mean[i] += -LaneMath.Expm1(-Ln2 * step.Seconds / p.HalfLife) * (sample - Mean[i]);
        }

        var mean = PoolObservations.InitialSpot[i] * (isGeometric ? LaneMath.Exp(Mean[i]) : 1 + Mean[i]);
        var isOpen = PoolObservations.IsOpen(i);
        var isNearSpot = PoolObservations.IsWithinDeviationLimit(i, mean);
        var status = new OracleStatus
        {
            Updates = isOpen & isNearSpot,
            IsFresh = isOpen & isNearSpot & PoolObservations.IsRecent(i),
            IsFrozen = isOpen & !isNearSpot,
            Reverts = !isNearSpot,
        };
        var age = PoolObservations.TimeSinceTouch[i];
        OracleAnswer.Publish(tick, i, mean, age, status, PoolObservations.ReferencePrice(i));
    }
}
