namespace ScenarioGrid.Models.Defences.Parts;

/// <summary>Parameters of <see cref="Responders"/>.</summary>
public sealed record ResponderParameters : PartParameters
{
    /// <summary>Working time from an alarm until enough guardians have signed, or until a vote is proposed.</summary>
    [DisplayName("reaction time")]
    [Bounds(0, 31_536_000), Uncertain("slower guardians", AdverseDirection.Higher)]
    [DelaysLosses]
    public Quantity<Second> Reaction { get; init; } = new(900);

    /// <summary>Time from the last decision to pause until operations resume.</summary>
    [DelaysLosses] [RiskTerm(Looser.Neither)]
    [Bounds(0, 31_536_000)] public Quantity<Second> Hold { get; init; } = new(14_400);

    /// <summary>
    /// Number of regions in which guardians work eight hours a day. Three regions cover the whole day.
    /// </summary>
    [Bounds(1, 3, IsInteger = true)] public Quantity<Count> Regions { get; init; } = new(3);

    /// <summary>Cost of one region: five people, 1M USD a year (assumed, not calibrated).</summary>
    [Bounds(0, 100)] public Quantity<UsdPerSecond> RegionCost { get; init; } = new(1e6 / Tick.SecondsPerYear);

    /// <summary>Cost of a pause to waiting users: 20,000 USD an hour (assumed, not calibrated).</summary>
    [Bounds(0, 1e6)] public Quantity<UsdPerSecond> PauseCost { get; init; } = new(20_000 / 3600.0);
}

/// <summary>Guardians who respond to alarms by pausing the protected protocols and later resuming them.</summary>
/// <remarks>
/// <code>
/// time from an alarm to a decision = reaction + decision time of the governance
/// end of the pause                 = time of the last decision + hold
/// cost per second                  = regions * regionCost + pauseCost while paused
/// </code>
/// <para>
/// Decisions are repeated while alarms continue. The working day starts at 8:00, and scenarios start at 0:00. A
/// governance vote continues outside working hours. The guard is the component that owns this part, and its targets are
/// the protocols that it pauses. The lenders under <c>freezes</c> are frozen for the same time, and stay frozen while a
/// further alarm awaits its decision. They accept no new supply and make no loans, but liquidations, repayments and
/// withdrawals continue.
/// </para>
/// </remarks>
[Slot(
    "freezes",
    "Lenders that an alarm freezes, so that they make no new loans against the token. Liquidations, repayments and "
    + "withdrawals continue, so a freeze does not protect against earlier loans.")]
[Slot(
    "governance",
    "Body that must decide on each response, and adds its decision time. Only that time passes. A capture of the "
    + "body neither blocks nor causes a pause.")]
[Slot(
    "targets",
    "Instances that an alarm pauses. Each stops as under the shock pause, for honest users too. A paused oracle "
    + "keeps its last price. The pause does not wait for a halted or congested chain.")]
public sealed class Responders(ResponderParameters p) : Part
{
    private const double DaySeconds = 86_400;
    private const double WorkdayStart = 28_800;
    private const double ShiftSeconds = 28_800;

    /// <summary>Seconds below which a remaining time is treated as rounding error.</summary>
    private const double Tolerance = 1e-6;

    private double _timeToReaction;
    private double _lookAhead;

    /// <summary>Time that a decision takes if it requires a governance vote.</summary>
    public Lane<Second> DecisionTime { get; } = Lane.Input<Second>("governance.decisionTime", fallback: 0);

    /// <summary>True from an alarm until the decision on it.</summary>
    public FlagLane IsDeciding { get; } = FlagLane.State();

    /// <summary>Time from the end of the tick until the pending decision.</summary>
    public Lane<Second> TimeToDecision { get; } = Lane.State<Second>();

    /// <summary>Time until the pause ends.</summary>
    public Lane<Second> PauseRemaining { get; } = Lane.State<Second>();

    /// <summary>Pause signal for each target. It is true while the target is paused.</summary>
    public FlagLaneList Halted { get; } = FlagLane.Pushes("targets.halted");

    /// <summary>Freeze signal for each lender. It is true while the lender is frozen.</summary>
    public FlagLaneList Frozen { get; } = FlagLane.Pushes("freezes.frozen");

    /// <summary>True while all of the guard's targets are paused, and its lenders are frozen.</summary>
    [DisplayName("share of time paused")] public FlagLane IsPaused { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>
    /// True if the scenario ends during a pause. The effects of resuming are then not simulated on that path.
    /// </summary>
    public FlagLane StillPaused { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Number of pauses started.</summary>
    [Bounds(0)] public Lane<Count> Pauses { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Cost of guardians and pauses.</summary>
    [DisplayName("cost of guardians and pauses")] [Bounds(0)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> GuardCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Computes when the guardians would have reacted to an alarm in this tick.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="alarmTime">Time of such an alarm, from the start of the scenario.</param>
    /// <param name="lookAhead">
    /// Time after the end of the tick at which the pause is evaluated. The result applies to the whole next tick. Half
    /// of that tick rounds the start of a pause to the nearest tick, and 0 rounds it up.
    /// </param>
    public void Begin(in Tick tick, double alarmTime, double lookAhead)
    {
        _timeToReaction = GetReactionEnd(alarmTime) - tick.End;
        _lookAhead = Math.Max(lookAhead - Tolerance, Tolerance);
    }

    /// <summary>Responds to alarms.</summary>
    public void Step(in Tick tick, int i, Mask alarm)
    {
        var wasPaused = IsPaused[i];
        var timeToDecision =
            Vec.Select(IsDeciding[i], TimeToDecision[i] - tick.Seconds, _timeToReaction + DecisionTime[i]);
        var isDeciding = IsDeciding[i] | alarm;
        var decides = isDeciding & (timeToDecision < _lookAhead);
        IsDeciding[i] = isDeciding & !decides;
        TimeToDecision[i] = Vec.Where(IsDeciding[i], timeToDecision);
        PauseRemaining[i] = Vec.Max(Vec.Select(decides, timeToDecision + p.Hold, PauseRemaining[i] - tick.Seconds), 0);

        // A pause that is shorter than a tick still interrupts the targets.
        var isPaused = (PauseRemaining[i] > _lookAhead) | (decides & (p.Hold > 0));
        IsPaused[i] = isPaused;
        StillPaused[i] = isPaused;
        Pauses[i] = (isPaused & !wasPaused).ToIndicator();
        GuardCost[i] = (p.Regions * p.RegionCost + Vec.Where(wasPaused, p.PauseCost)) * tick.Seconds;
        for (var target = 0; target < Halted.Count; target++)
        {
            Halted[target][i] = isPaused;
        }

        for (var lender = 0; lender < Frozen.Count; lender++)
        {
            Frozen[lender][i] = isPaused | (Frozen[lender][i] & IsDeciding[i]);
        }
    }

    /// <summary>Returns the time at which the guardians have worked for their reaction time since an alarm.</summary>
    private double GetReactionEnd(double alarmTime)
    {
        if (p.Reaction == 0)
        {
            return alarmTime;
        }

        var secondsPerDay = p.Regions * ShiftSeconds;
        var dayStart = WorkdayStart + Math.Floor((alarmTime - WorkdayStart) / DaySeconds) * DaySeconds;
        var work = Math.Min(alarmTime - dayStart, secondsPerDay) + p.Reaction;
        var days = Math.Ceiling(work / secondsPerDay) - 1;
        return dayStart + days * DaySeconds + (work - days * secondsPerDay);
    }
}
