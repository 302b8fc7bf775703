using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Bridge whose messages count unless a watcher disputes them within a window.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds:</para>
/// <code>
/// false message   of claimShare of all in reach of the limits, at most fraudRate a year, where it pays;
///                 see the disputes
/// stolen          when it stands at the end of the window; the bridge then pauses
/// delay           finality of the source chain + window + queue
/// expected loss = fraudRate h tempted odds x claimShare x reach
///                 + what the scenario's attacks, shocks and censorship take + deposits undone
/// </code>
/// <para>Shapes: every lane is [paths]. One honest watcher who is awake, and whose transaction is included in time, is
/// enough: no key can take anything, and whoever censors the chain for a window can.</para>
/// <para>Sources: Nomad and Across (windows of 30 minutes and two hours); the rest as the parts.</para>
/// </remarks>
[Component("optimistic-bridge", Family.Bridges)]
public sealed class OptimisticBridge(OptimisticBridge.Parameters p) : Component
{
    private const int ClaimDraw = 0, ArrivalDraw = 6;

    public sealed record Parameters
    {
        /// <summary>Who disputes what, and for how long.</summary>
        public DisputesParameters Disputes { get; init; } = new()
        {
            Window = new(1800), Moves = new(1), ClockExtension = new(0), StallTime = new(0), Watchers = new(3),
            Bond = new(100_000), ChallengeBond = new(100_000),
        };

        /// <summary>What is locked, and what moves.</summary>
        public EscrowParameters Escrow { get; init; } = new();

        /// <summary>What a watcher costs; 0.003 USD a second are 100,000 USD a year (own assumption).</summary>
        [Bounds(0, 100)] public Quantity<UsdPerSecond> WatcherCost { get; init; } = new(0.003);
    }

    /// <summary>Messages that wait to be disputed.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, p.Escrow.CapitalCost);

    /// <summary>What is locked, and what moves.</summary>
    public Escrow Escrow { get; } = new(p.Escrow);

    /// <summary>What false messages took.</summary>
    public Loot Loot { get; } = new();

    /// <summary>Time until a message counts.</summary>
    public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(p.Disputes.Window);

    /// <summary>Value lost to thefts and undone deposits. Random ones count at their rates, and the
    /// scenario's attacks and shocks as simulated. Do not add stolen or undone to it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i) => Escrow.Start(i);

    protected override void Begin(in Tick tick)
    {
        Escrow.Begin(tick);
        Disputes.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = Escrow.Open(tick, i) & (Escrow.ChainIsUp[i] >= 0.5);
        var draws = tick.Words(ClaimDraw, i);
        var reach = Escrow.Reach(tick, i);
        Disputes.Open(tick, i, draws.Uniform0, reach, forgery: 0);
        Disputes.Grief(i, draws.Uniform1, Vec.Where(isOpen, tick.Seconds));
        var stolen = Escrow.Rob(tick, i, Disputes.Play(tick, i, isOpen), Disputes.Claim[i]);
        Loot.Add(i, stolen);
        Escrow.ScenarioLoss[i] += Vec.Where(Disputes.IsOutsideOdds[i] > 0, stolen);
        Loot.Add(i, Escrow.Deceive(tick, i, isOpen));

        Escrow.Transfer(tick, i, ArrivalDraw, !(Disputes.IsGriefed[i] > 0) & Escrow.Hosting.Agrees(i));
        Disputes.Publish(i);
        Escrow.Publish(tick, i, p.Disputes.Window, Loot.Stolen[i]);
        Escrow.RunningCost[i] += p.Disputes.Watchers * p.WatcherCost * tick.Seconds;
        var frauds = Disputes.Tempted(reach, 0) * (p.Disputes.FraudRate * Disputes.Odds * p.Disputes.ClaimShare);
        ExpectedLoss[i] = reach * (frauds + Escrow.Hosting.Deceptions(i)) * tick.Years + Escrow.ScenarioLoss[i];
    }
}
