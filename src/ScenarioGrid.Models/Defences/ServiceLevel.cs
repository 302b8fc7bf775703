namespace ScenarioGrid.Models.Defences;

/// <summary>
/// Resilience measures of a system: its service level during a shock, its recovery time, and how far a failure spreads.
/// </summary>
/// <remarks>
/// <para>
/// Each monitored instance, called a part of the system here, has a service level between 0 and 1. It is the lowest of
/// the values that the part states as its condition. Initial values are those after the first tick, unless the depth
/// was greater before it:
/// </para>
/// <code>
/// timeliness    = (initial delay + toleratedDelay) / delay
/// chains        0 while halted; timeliness of inclusion and finality
/// rollups       the same; 1 - share stolen
/// bridges       0 while paused or stopped; backing; timeliness
/// lenders       0 while closed, or while withdrawals are blocked; 1 - haircut
/// exchanges     0 while closed; 1 - haircut
/// treasuries    0 while paused, or while expenses are unpaid; 1 - share stolen
/// tokens        price / par; backing
/// oracles       0 while the price is stale or wrong
/// venues        0 while closed; depth / (depthNeeded * initial depth), also for a router or a route
/// hosts         0 while down or compromised
/// services      share of requests answered; timeliness
/// </code>
/// <para>
/// A lender or an exchange is closed while it is paused, its chain is halted, or it rejects the price of any of its
/// oracles. A freeze of new loans does not count, because users can still repay and withdraw. Neither does a rollup's
/// queue of withdrawals, so limit its withdrawalDelay separately.
/// </para>
/// <para>
/// The system's service level is that of its weakest part. An outage starts when it falls below fullService, and ends
/// once it has been back at fullService for the time hold. A part has failed once its level is below failure.
/// </para>
/// <para>
/// Overlapping shocks count as one outage, because a recovery shorter than hold is ignored. An outage that has not
/// ended by the end of the scenario has an infinite recovery time, so a system that is still down cannot pass a limit
/// on recovery time.
/// </para>
/// <para>
/// Source: Bruneau et al., "A framework to quantitatively assess and enhance the seismic resilience of communities",
/// Earthquake Spectra 19 (2003), for the depth, area and duration of an outage. The definition of service for each part
/// is specific to this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   resilience: {kind: service-level, parts: [feed, pool], fullService: 95 %,
///     failure: 50 %}
/// </code></example>
[Component("service-level", Family.Defences)]
[RequiresAnySlot("parts")]
[Slot("parts", "Instances whose pauses, halts, delays, depth and solvency count. Their fees do not.")]
[MainParameters("fullService", "failure", "hold", "toleratedDelay", "depthNeeded")]
[MainMeasures("level", "recoveryTime", "degradedTime", "hasFailed")]
public sealed class ServiceLevel(ServiceLevel.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Service level at or above which the system counts as recovered.</summary>
        [NumericalSetting]
        [Bounds(0.01, 1)] public Quantity<Fraction> FullService { get; init; } = new(0.95);

        /// <summary>Time for which the service level must stay at or above fullService to end an outage.</summary>
        [NumericalSetting]
        [Bounds(0, 31_536_000)] public Quantity<Second> Hold { get; init; } = new(3600);

        /// <summary>Share of its initial depth that a venue needs for full service (assumed, not calibrated).</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> DepthNeeded { get; init; } = new(0.5);

        /// <summary>
        /// Additional delay, beyond the initial one, that a transfer may have and still count as on time (assumed, not
        /// calibrated).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> ToleratedDelay { get; init; } = new(3600);

        /// <summary>Service level below which a part has failed.</summary>
        [NumericalSetting]
        [Bounds(0, 1)] public Quantity<Fraction> Failure { get; init; } = new(0.5);
    }

    /// <summary>True while a part is neither paused nor stopped.</summary>
    public FlagLaneList IsOperating { get; } = FlagLane.Inputs("parts.isOperating");

    /// <summary>True once a part has begun a pause that never ends.</summary>
    public FlagLaneList IsClosed { get; } = FlagLane.Inputs("parts.isClosed");

    /// <summary>Share of its users' requests that a part can serve.</summary>
    public LaneList<Fraction> ServedShare { get; } = Lane.Inputs<Fraction>("parts.servedShare");

    /// <summary>Share of its users' claims that a part still holds.</summary>
    public LaneList<Fraction> HeldShare { get; } = Lane.Inputs<Fraction>("parts.heldShare");

    /// <summary>Time until a request made now is complete and final.</summary>
    public LaneList<Second> Delay { get; } = Lane.Inputs<Second>("parts.serviceDelay");

    /// <summary>Value that can be sold within 1 % of the price.</summary>
    public LaneList<Usd> Depth { get; } = Lane.Inputs<Usd>("parts.serviceDepth");

    /// <summary>True if any part is closed, so that the outage never ends.</summary>
    public FlagLane HasClosedPart { get; } = FlagLane.State();

    /// <summary>Larger of the depths of each part before and after the first tick.</summary>
    public LaneList<Usd> InitialDepth { get; } = Lane.Outputs<Usd>("parts", Aggregation.None);

    /// <summary>Delay of each part after the first tick.</summary>
    public LaneList<Second> InitialDelay { get; } = Lane.Outputs<Second>("parts", Aggregation.None);

    /// <summary>Service level of each part. The measure is its mean over time.</summary>
    [DisplayName("service")] [Bounds(0, 1)]
    public LaneList<Fraction> PartLevel { get; } = Lane.Outputs<Fraction>("parts", Aggregation.Mean);

    /// <summary>True once a part has failed. Its mean is the probability of failure.</summary>
    [DisplayName("a failure", IsEvent = true)]
    public FlagLaneList HasFailed { get; } = FlagLane.Outputs("parts", Aggregation.Final);

    /// <summary>
    /// Service level of the system, which is that of its weakest part. The measure is its minimum over time.
    /// </summary>
    [DisplayName("lowest service level")] [Bounds(0, 1)]
    public Lane<Fraction> Level { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>
    /// Lost service, expressed as the equivalent time of a full outage. One hour at half service counts as half an
    /// hour.
    /// </summary>
    [DisplayName("service lost")] [Bounds(0)]
    [CensoredWhen(nameof(HasClosedPart))]
    public Lane<Second> Lost { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>Time below full service.</summary>
    [DisplayName("time below full service")] [Bounds(0)]
    [CensoredWhen(nameof(HasClosedPart))]
    public Lane<Second> DegradedTime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>
    /// Time from the start of the longest outage to a lasting recovery, or infinity if service has not recovered by the
    /// end of the run. It is 0 if there was no outage.
    /// </summary>
    [DisplayName("time until service is back")] [CensoredWhen(nameof(IsDegraded))] [Bounds(0)]
    public Lane<Second> RecoveryTime { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>
    /// True during an outage. Its mean at the end of the run is the probability that service has not recovered.
    /// </summary>
    [DisplayName("service that is not back", IsEvent = true)]
    public FlagLane IsDegraded { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Number of parts that have failed.</summary>
    [Bounds(0)] public Lane<Count> Failures { get; } = Lane.Output<Count>(0, Aggregation.Final);

    /// <summary>Share of the other parts that failed together with or after the first one.</summary>
    [DisplayName("spread of a failure")] [DefinedWhen(nameof(Failures))] [Bounds(0, 1)]
    public Lane<Fraction> Spread { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Time since the current outage started.</summary>
    public Lane<Second> OutageTime { get; } = Lane.State<Second>();

    /// <summary>Time since service was last below full.</summary>
    public Lane<Second> FullTime { get; } = Lane.State<Second>();

    /// <summary>Duration of the longest outage that has ended.</summary>
    public Lane<Second> LongestOutage { get; } = Lane.State<Second>();

    protected override void Start(in Tick tick, int i)
    {
        for (var part = 0; part < PartLevel.Count; part++)
        {
            InitialDepth[part][i] = Depth[part][i];
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        Vec minLevel = 1;
        Vec failures = 0;
        for (var part = 0; part < PartLevel.Count; part++)
        {
            var level = Vec.Where(!IsClosed[part][i], ComputePartLevel(tick, part, i));
            PartLevel[part][i] = level;
            HasClosedPart[i] |= IsClosed[part][i];
            minLevel = Vec.Min(minLevel, level);
            HasFailed[part][i] |= level < p.Failure;
            failures += HasFailed[part][i].ToIndicator();
        }

        Level[i] = minLevel;
        Failures[i] = failures;
        Spread[i] = Vec.Max(failures - 1, 0) / Math.Max(PartLevel.Count - 1, 1);

        var isFull = minLevel >= p.FullService;
        Lost[i] = (1 - minLevel) * tick.Seconds;
        DegradedTime[i] = Vec.Where(!isFull, tick.Seconds);
        OutageTime[i] = Vec.Where(!isFull | (OutageTime[i] > 0), OutageTime[i] + tick.Seconds);
        FullTime[i] = Vec.Where(isFull, FullTime[i] + tick.Seconds);
        var hasRecovered = isFull & (FullTime[i] >= p.Hold);
        LongestOutage[i] = Vec.Select(
            hasRecovered, Vec.Max(LongestOutage[i], OutageTime[i] - FullTime[i]), LongestOutage[i]);
        OutageTime[i] = Vec.Where(!hasRecovered, OutageTime[i]);
        IsDegraded[i] = OutageTime[i] > 0;
        RecoveryTime[i] = Vec.Max(LongestOutage[i], OutageTime[i]);
    }

    private Vec ComputePartLevel(in Tick tick, int part, int i)
    {
        var depth = Depth[part][i];
        var wait = Delay[part][i];
        if (tick.IsFirst)
        {
            InitialDepth[part][i] = Vec.Max(InitialDepth[part][i], depth);
            InitialDelay[part][i] = wait;
        }

        var needed = p.DepthNeeded * InitialDepth[part][i];
        var availability = Vec.Where(IsOperating[part][i], ServedShare[part][i]);
        var liquidity = Vec.Select(depth < needed, depth / needed, 1);
        var timeliness = Vec.Min((InitialDelay[part][i] + p.ToleratedDelay) / Vec.Max(wait, 1), 1);
        return Vec.Clamp(Vec.Min(Vec.Min(availability, HeldShare[part][i]), Vec.Min(liquidity, timeliness)), 0, 1);
    }
}
