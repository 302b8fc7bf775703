namespace ScenarioGrid.Models.Parts.Response;

/// <summary>Parameters of <see cref="Responders"/>.</summary>
public sealed record ResponderParameters : PartParameters
{
    /// <summary>Time at work from the alarm until enough guardians have signed, or a vote is proposed.</summary>
    [Bounds(0, 31_536_000), Chance("slower guardians", Worse.Higher)]
    public Quantity<Second> Reaction { get; init; } = new(900);

    /// <summary>Time from the last decision until all goes on.</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> Hold { get; init; } = new(14_400);

    /// <summary>Regions in which guardians work, eight hours a day each: three are there day and night.</summary>
    [Bounds(1, 3, Whole = true)] public Quantity<Count> Regions { get; init; } = new(3);

    /// <summary>What a region costs: five people, 1M USD a year (own assumption).</summary>
    [Bounds(0, 100)] public Quantity<UsdPerSecond> RegionCost { get; init; } = new(1e6 / Tick.YearSeconds);

    /// <summary>What a pause costs those who wait: 20,000 USD an hour (own assumption).</summary>
    [Bounds(0, 1e6)] public Quantity<UsdPerSecond> PauseCost { get; init; } = new(20_000 / 3600.0);
}

/// <summary>People who answer alarms: they pause what they watch over, and let it go on again.</summary>
/// <remarks>
/// <code>
/// decided = reaction after an alarm, and as long as the governance takes; again as long as alarms come
/// paused  = until hold after the last decision
/// cost    = (regions regionCost + paused pauseCost) h
/// </code>
/// <para>Their day begins at 8:00, and scenarios begin at 0:00; a decision that is left to a vote goes on at night.
/// </para>
/// </remarks>
public sealed class Responders(ResponderParameters p) : Part
{
    private const double Day = 86_400, Opens = 28_800, Shift = 28_800;

    private double _atWork;

    /// <summary>Time that a decision takes where it is left to a vote.</summary>
    public Lane<Second> DecisionTime { get; } = Lane.Input<Second>("governance.decisionTime", absent: 0);

    /// <summary>Time since an alarm that nobody has answered yet.</summary>
    public Lane<Second> Waited { get; } = Lane.State<Second>();

    /// <summary>Time until the pause ends.</summary>
    public Lane<Second> HoldLeft { get; } = Lane.State<Second>();

    /// <summary>1 for each that is paused.</summary>
    public LaneList<Fraction> Halted { get; } = Lane.Pushes<Fraction>("targets.halted");

    /// <summary>1 while all that the guard watches over is paused.</summary>
    [Called("share of time paused")] [Bounds(0, 1)]
    public Lane<Fraction> IsPaused { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>1 where the scenario ends in a pause: what happens when all goes on is not seen there.</summary>
    [Bounds(0, 1)] public Lane<Fraction> StillPaused { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Pauses begun.</summary>
    [Bounds(0)] public Lane<Count> Pauses { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>What guardians and pauses cost.</summary>
    [Called("cost of guardians and pauses")] [Bounds(0)]
    public Lane<Usd> GuardCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Counts the time of the tick in which somebody is at work.</summary>
    public void Begin(in Tick tick)
    {
        // An alarm at night is not forgotten, though nobody begins with it.
        _atWork = p.Regions == 3 ? tick.Seconds
            : Math.Max(Worked(tick.Start + tick.Seconds) - Worked(tick.Start), 1e-3);
    }

    /// <summary>Answers alarms.</summary>
    public void Step(in Tick tick, int i, Mask alarm)
    {
        var wasPaused = HoldLeft[i] > 0;
        var passed = Vec.Select(Waited[i] >= p.Reaction, tick.Seconds, _atWork);
        Waited[i] = Vec.Where(alarm | (Waited[i] > 0), Waited[i] + passed);
        var decides = Waited[i] > p.Reaction + DecisionTime[i];
        Waited[i] = Vec.Where(!decides, Waited[i]);
        HoldLeft[i] = Vec.Select(decides, p.Hold, Vec.Max(HoldLeft[i] - tick.Seconds, 0));

        var isPaused = HoldLeft[i] > 0;
        IsPaused[i] = StillPaused[i] = isPaused.AsOne();
        Pauses[i] = (isPaused & !wasPaused).AsOne();
        GuardCost[i] = (p.Regions * p.RegionCost + IsPaused[i] * p.PauseCost) * tick.Seconds;
        for (var target = 0; target < Halted.Count; target++)
        {
            Halted[target][i] = IsPaused[i];
        }
    }

    /// <summary>Seconds in which somebody was at work until a time.</summary>
    private double Worked(double time)
    {
        var hours = p.Regions * Shift;
        var days = Math.Floor((time - Opens) / Day);
        return days * hours + Math.Min(time - Opens - days * Day, hours);
    }
}
