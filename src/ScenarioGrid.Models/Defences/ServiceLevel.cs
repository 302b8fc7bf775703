namespace ScenarioGrid.Models.Defences;

/// <summary>How much service a system still gives while it is struck, how long it takes to be back, and how far a
/// failure spreads.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds, for each part of the system; 0 marks its value after the first tick:</para>
/// <code>
/// part    = min(is up, price is fresh and accurate, share answered, backing, 1 - haircut,
///               depth / (depthNeeded depth0),  (wait0 + patience) / wait)     of what it tells, and at most 1
/// q       = least part                                                        the service level
/// lost    = sum (1 - q) h                                                     the area above the curve of q
/// a loss begins where q &lt; fullService, and has ended when q &gt;= fullService has lasted for hold
/// spread  = (parts that fell below failure - 1) / (parts - 1)                 once one has
/// </code>
/// <para>Shapes: every lane is [paths]. Shocks that overlap make one loss: what comes back between them for less than
/// hold is not back. A loss that has not ended with the scenario is endless, so that no limit is kept by a system that
/// is still down.</para>
/// <para>Source: Bruneau et al., "A framework to quantitatively assess and enhance the seismic resilience of
/// communities", Earthquake Spectra 19 (2003): depth, area and time of a loss; what counts as service of each part is
/// an own choice.</para>
/// </remarks>
[Component("service-level", Family.Defences)]
[Needs("parts")]
public sealed class ServiceLevel(ServiceLevel.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Service level from which on the system counts as back.</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> FullService { get; init; } = new(0.95);

        /// <summary>How long it must stay there.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Hold { get; init; } = new(3600);

        /// <summary>Share of its depth at the start that a venue needs to serve in full (own assumption).</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> DepthNeeded { get; init; } = new(0.5);

        /// <summary>How much longer than at the start a transfer may take and still be in time (own
        /// assumption).</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> Patience { get; init; } = new(3600);

        /// <summary>Service level below which a part has failed.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Failure { get; init; } = new(0.5);
    }

    /// <summary>1 while a chain makes blocks, a venue takes orders, or a host answers.</summary>
    public LaneList<Fraction> IsUp { get; } = Lane.Inputs<Fraction>("parts.isUp?", absent: 1);

    /// <summary>1 while the price of an oracle is up to date.</summary>
    public LaneList<Fraction> IsFresh { get; } = Lane.Inputs<Fraction>("parts.isFresh?", absent: 1);

    /// <summary>0 while the price of an oracle stays further than its falseLimit from the market, else 1.</summary>
    public LaneList<Fraction> IsAccurate { get; } = Lane.Inputs<Fraction>("parts.isAccurate?", absent: 1);

    /// <summary>Share of requests that are answered.</summary>
    public LaneList<Fraction> Availability { get; } = Lane.Inputs<Fraction>("parts.availability?", absent: 1);

    /// <summary>What is held for each dollar of claims.</summary>
    public LaneList<Fraction> Backing { get; } = Lane.Inputs<Fraction>("parts.backing?", absent: 1);

    /// <summary>Share that those whose money it is have lost.</summary>
    public LaneList<Fraction> Haircut { get; } = Lane.Inputs<Fraction>("parts.haircut?", absent: 0);

    /// <summary>Time until what is asked for now is done.</summary>
    public LaneList<Second> Delay { get; } = Lane.Inputs<Second>("parts.delay?", absent: 0);

    /// <summary>Time until that is final.</summary>
    public LaneList<Second> FinalityDelay { get; } = Lane.Inputs<Second>("parts.finalityDelay?", absent: 0);

    /// <summary>Value that can be sold within 1 %, as most venues tell it.</summary>
    public LaneList<Usd> Depth100 { get; } = Lane.Inputs<Usd>("parts.depth100?", absent: 0);

    /// <summary>The same, as others do.</summary>
    public LaneList<Usd> Depth { get; } = Lane.Inputs<Usd>("parts.depth?", absent: 0);

    /// <summary>Depth of each part after the first tick.</summary>
    public LaneList<Usd> DepthStart { get; } = Lane.Outputs<Usd>("parts", Over.None);

    /// <summary>Time that each part took then.</summary>
    public LaneList<Second> WaitStart { get; } = Lane.Outputs<Second>("parts", Over.None);

    /// <summary>Service level of each part; its mean over time as a measure.</summary>
    [Called("service")] [Bounds(0, 1)]
    public LaneList<Fraction> PartLevel { get; } = Lane.Outputs<Fraction>("parts", Over.Mean);

    /// <summary>1 from the tick on in which a part fails: its mean is the chance of that.</summary>
    [Called("a failure", IsEvent = true)] [Bounds(0, 1)]
    public LaneList<Fraction> HasFailed { get; } = Lane.Outputs<Fraction>("parts", Over.Final);

    /// <summary>Service level of the system, that of its weakest part; the lowest as a measure.</summary>
    [Called("lowest service level")] [Bounds(0, 1)]
    public Lane<Fraction> Level { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Service lost, in time without any: an hour at half the service is half an hour.</summary>
    [Called("service lost")] [Bounds(0)]
    public Lane<Second> Lost { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Time below full service.</summary>
    [Called("time below full service")] [Bounds(0)]
    public Lane<Second> LowTime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Time from the beginning of the longest loss until service was back to stay; 0 where nothing was lost,
    /// infinite where it is not back at the end.</summary>
    [Called("time until service is back")] [EndlessWith(nameof(IsLow))] [Bounds(0)]
    public Lane<Second> RecoveryTime { get; } = Lane.Output<Second>(0, Over.Final);

    /// <summary>1 while a loss lasts: at the end its mean is the chance that service is not back.</summary>
    [Called("service that is not back", IsEvent = true)] [Bounds(0, 1)]
    public Lane<Fraction> IsLow { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Parts that have failed.</summary>
    [Bounds(0)] public Lane<Count> Failures { get; } = Lane.Output<Count>(0, Over.Final);

    /// <summary>Share of the other parts that failed with the first or after it.</summary>
    [Called("spread of a failure")] [OnlyWith(nameof(Failures))] [Bounds(0, 1)]
    public Lane<Fraction> Spread { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Time since the loss began that lasts.</summary>
    public Lane<Second> LossTime { get; } = Lane.State<Second>();

    /// <summary>Time since service was last below full.</summary>
    public Lane<Second> FullTime { get; } = Lane.State<Second>();

    /// <summary>Longest loss that has ended.</summary>
    public Lane<Second> LongestLoss { get; } = Lane.State<Second>();

    protected override void Step(in Tick tick, int i)
    {
        Vec least = 1, failures = 0;
        for (var part = 0; part < PartLevel.Count; part++)
        {
            var level = PartLevel[part][i] = LevelOf(tick, part, i);
            least = Vec.Min(least, level);
            HasFailed[part][i] = Vec.Select(level < p.Failure, 1, HasFailed[part][i]);
            failures += HasFailed[part][i];
        }

        Level[i] = least;
        Failures[i] = failures;
        Spread[i] = Vec.Max(failures - 1, 0) / Math.Max(PartLevel.Count - 1, 1);

        var isFull = least >= p.FullService;
        Lost[i] = (1 - least) * tick.Seconds;
        LowTime[i] = Vec.Where(!isFull, tick.Seconds);
        LossTime[i] = Vec.Where(!isFull | (LossTime[i] > 0), LossTime[i] + tick.Seconds);
        FullTime[i] = Vec.Where(isFull, FullTime[i] + tick.Seconds);
        var isBack = isFull & (FullTime[i] >= p.Hold);
        LongestLoss[i] = Vec.Select(isBack, Vec.Max(LongestLoss[i], LossTime[i] - FullTime[i]), LongestLoss[i]);
        LossTime[i] = Vec.Where(!isBack, LossTime[i]);
        IsLow[i] = (LossTime[i] > 0).AsOne();
        RecoveryTime[i] = Vec.Max(LongestLoss[i], LossTime[i]);
    }

    private Vec LevelOf(in Tick tick, int part, int i)
    {
        Vec depth = Depth100[part][i] + Depth[part][i], wait = Delay[part][i] + FinalityDelay[part][i];
        if (tick.Index == 0)
        {
            (DepthStart[part][i], WaitStart[part][i]) = (depth, wait);
        }

        var needed = p.DepthNeeded * DepthStart[part][i];
        var hasGoodPrice = Vec.Min(IsFresh[part][i], IsAccurate[part][i]);
        var isOpen = Vec.Min(IsUp[part][i], Vec.Min(hasGoodPrice, Availability[part][i]));
        var isSolvent = Vec.Min(Backing[part][i], 1 - Haircut[part][i]);
        var isDeep = Vec.Select(depth < needed, depth / needed, 1);
        var isInTime = Vec.Min((WaitStart[part][i] + p.Patience) / Vec.Max(wait, 1), 1);
        return Vec.Clamp(Vec.Min(Vec.Min(isOpen, isSolvent), Vec.Min(isDeep, isInTime)), 0, 1);
    }
}
