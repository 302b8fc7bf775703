using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Bridge that accepts a message unless a watcher disputes it within a challenge window.</summary>
/// <remarks>
/// <para>
/// A fraudulent message claims claimShare of the value A that the outflow limits allow. At most fraudRate such messages
/// are sent per year, depending on how profitable they are (see <see cref="Disputes"/>). If a message is
/// unrefuted at the end of the window, its claim is stolen and the bridge pauses. The equations apply per path and tick
/// of h years.
/// </para>
/// <code>
/// delay         = finality of the source chain + window + time in the queue
/// expected loss = h * fraudRate * share attempted * success probability * claimShare * A
///                 + losses to the scenario's attacks, shocks and censorship + reorg losses
/// </code>
/// <para>
/// One honest watcher is enough, if it is online and its transaction is included in time. No key can steal the funds,
/// but an attacker who censors the chain for a whole window can.
/// </para>
/// <para>Sources: Nomad and Across (windows of 30 minutes and two hours). See the parts for the rest.</para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   bridge: {kind: optimistic-bridge, chain: ethereum, tvl: 300M USD,
///     window: 30m, watchers: 3}
/// </code></example>
[Component("optimistic-bridge", Family.Bridges)]
[Protocol("Nomad", Scope = "Generic model of a challenge window with watchers.")]
[Slot("chain", "Chain that carries the deposits and the challenges of claims.")]
[MainParameters(
    "tvl", "window", "watchers", "bond", "challengeBond", "availability", "detectionTime", "fraudRate", "limit",
    "dailyLimit")]
[MainMeasures("stolen", "expectedLoss", "delay", "runningCost")]
[LimiterSizesStated]
[LocksAnotherAsset]
public sealed class OptimisticBridge(OptimisticBridge.Parameters p) : Component
{
    private const int ClaimDraw = 0;
    private const int ArrivalDraw = 6;

    public sealed record Parameters
    {
        /// <summary>Challenge window, watchers and bonds.</summary>
        public DisputesParameters Disputes { get; init; } = new()
        {
            Window = new(1800),
            Moves = new(1),
            ClockExtension = new(0),
            StallTime = new(0),
            Watchers = new(3),
            Bond = new(100_000),
            ChallengeBond = new(100_000),
        };

        /// <summary>Locked value and transfers.</summary>
        public EscrowParameters Escrow { get; init; } = new();

        /// <summary>
        /// Cost of one watcher. 0.003 USD per second is 100,000 USD a year (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 100)] public Quantity<UsdPerSecond> WatcherCost { get; init; } = new(0.003);
    }

    /// <summary>Disputes over messages in the challenge window.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, p.Escrow.CapitalCost);

    /// <summary>Locked value and transfers.</summary>
    public Escrow Escrow { get; } = new(p.Escrow);

    /// <summary>Funds stolen through fraudulent messages.</summary>
    public StolenFunds StolenFunds { get; } = new();

    /// <summary>Time until a message is accepted.</summary>
    public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(p.Disputes.Window);

    /// <summary>
    /// Expected value lost to thefts and reorgs. Random events are counted at their rates, and the scenario's attacks
    /// and shocks as simulated. It already includes the stolen value and the reorg loss, so do not add them.
    /// </summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => Escrow.GetExposure(loss, horizon);

    protected override void Start(in Tick tick, int i)
    {
        Escrow.Start(i);
        Disputes.Claimable[i] = Escrow.MaxTheft(i);
    }

    protected override void BeginTick(in Tick tick)
    {
        Escrow.Begin(tick);
        Disputes.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = Escrow.Open(tick, i) & Escrow.ChainIsUp[i];
        var draws = tick.Words(ClaimDraw, i);
        var maxTheft = Escrow.MaxTheft(i);
        Disputes.Open(tick, i, draws.Uniform0, maxTheft, forgeryCost: 0);
        Disputes.StepGriefing(i, draws.Uniform1, Vec.Where(isOpen, tick.Seconds));
        var stolen = Escrow.Steal(i, Disputes.SimulateDispute(tick, i, isOpen), Disputes.Claim[i]);
        StolenFunds.Add(i, stolen);
        Escrow.ScenarioLoss[i] += Vec.Where(Disputes.IsOutsideFraudProbability[i], stolen);
        StolenFunds.Add(i, Escrow.StealViaCompromisedNodes(i, isOpen));

        Escrow.Transfer(tick, i, ArrivalDraw, !Disputes.IsGriefed[i] & Escrow.Hosting.Agrees(i));
        Disputes.Publish(i);
        Escrow.Publish(tick, i, p.Disputes.Window, StolenFunds.Stolen[i]);
        Escrow.RunningCost[i] += p.Disputes.Watchers * p.WatcherCost * tick.Seconds;
        var maxLossRate = p.Disputes.FraudRate * Disputes.EstimatedFraudProbability * p.Disputes.ClaimShare;
        var fraudLossRate = Disputes.AttackerShare(maxTheft, 0) * maxLossRate;
        var lossRate = fraudLossRate + Escrow.Hosting.DeceptionRate(i);
        ExpectedLoss[i] = maxTheft * lossRate * tick.Years + Escrow.ScenarioLoss[i];
    }
}
