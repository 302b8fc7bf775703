using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="ContractBugs"/>.</summary>
public sealed record BugParameters : PartParameters
{
    /// <summary>
    /// Exploited bugs in the contracts per year. Bridges and rollups listed on L2BEAT had three in 320 years. Stolen
    /// keys, compromised hosts and broken proof systems have their own rates.
    /// </summary>
    [DisplayName("rate of exploited bugs")] [Sourced(TheftRecord.Source, IsEstimate = true)]
    [Plausible(TheftRecord.MinBugRate, TheftRecord.MaxBugRate)]
    [Bounds(0, 1000), Uncertain("more bugs", AdverseDirection.Higher)]
    public Quantity<PerYear> BugRate { get; init; } = new(TheftRecord.BugRate);
}

/// <summary>Bugs that let an attacker withdraw without any verification.</summary>
/// <remarks>
/// <code>
/// a bug is found at the rate bugRate or by a shock, and stays open until its theft is stopped
/// </code>
/// </remarks>
public sealed class ContractBugs(BugParameters p) : Part
{
    /// <summary>Name of the port <see cref="Exploits"/>.</summary>
    internal const string StressInput = "exploits";

    private const int ClockDraw = 50;

    /// <summary>Number of bugs that the shocks have exploited so far. Each rise is one exploit.</summary>
    [StartsLoss] public Lane<Count> Exploits { get; } = Lane.StressInput<Count>(0);

    /// <summary>Value of <see cref="Exploits"/> in the previous tick.</summary>
    public Lane<Count> PreviousExploits { get; } = Lane.State<Count>();

    /// <summary>Clock of the bugs that are found at random.</summary>
    public HazardClock BugClock { get; } = new();

    /// <summary>True while a bug that was found at random is open.</summary>
    public FlagLane HasRandomBug { get; } = FlagLane.State();

    /// <summary>True while the bug of a shock is open.</summary>
    public FlagLane HasStagedBug { get; } = FlagLane.State();

    /// <summary>Draws the time of the first bug.</summary>
    public void Start(in Tick tick, int i) => BugClock.Start(tick, i, ClockDraw);

    /// <summary>Adds the bugs of one tick, and returns the access that all open bugs give.</summary>
    public Intrusion Step(in Tick tick, int i)
    {
        Vec years = tick.Years;
        HasRandomBug[i] |= BugClock.NextEvent(tick, i, ClockDraw, p.BugRate, ref years, out _);
        HasStagedBug[i] |= Exploits[i] > PreviousExploits[i];
        PreviousExploits[i] = Exploits[i];
        var isOpen = HasRandomBug[i] | HasStagedBug[i];
        return new Intrusion(isOpen, isOpen, HasStagedBug[i]);
    }

    /// <summary>Closes the bugs on the given paths.</summary>
    public void Fix(int i, Mask where)
    {
        HasRandomBug[i] &= !where;
        HasStagedBug[i] &= !where;
    }

    internal AttackRoute GetRoute(IWiredInstance self, double takes) =>
        new("bug", "a bug in the contracts", takes, p.BugRate.Value)
        {
            RateRange = p.BugRate == TheftRecord.BugRate ? (TheftRecord.MinBugRate, TheftRecord.MaxBugRate) : null,
        };
}
