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
/// unrefuted at the end of the window, its claim leaves within the outflow limits until the bridge pauses. The
/// equations apply per path and tick
/// of h years.
/// </para>
/// <code>
/// delay         = finality of the source chain + window + time in the queue
/// expected loss = h * fraudRate * share attempted * success probability * claimShare * A
///                 + h * annual losses to bugs, hostile upgrades and false data
///                 + losses to the scenario's attacks, shocks and censorship + reorg losses
/// </code>
/// <para>
/// One honest watcher is enough, if it is online and its transaction is included in time. An attacker wins by censoring
/// the chain for a whole window, or by exhausting the defenders' bonds. A bug bypasses the window, and drains the
/// bridge for detectionTime plus responseTime. A council only owns the contracts, and freezes no claim.
/// </para>
/// <para>
/// The watchers run on the bridge's hosts. The success probability includes an outage that is under way when a message
/// is sent and outlasts its window. The share attempted ignores that, so attackers do not wait for an outage.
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
[Slot("chain", "Chain that carries deposits and challenges. Its halts, finality and congestion affect both.")]
[NeedsFirstHost]
[DefiningMechanism(
    "the challenge of false claims",
    "window", "watchers", "watcherPresence", "detectionTime", "disputeErrorProbability")]
[MainParameters(
    "tvl", "window", "watchers", "bond", "challengeBond", "watcherPresence", "detectionTime", "fraudRate", "limit",
    "dailyLimit")]
[MainMeasures("stolen", "expectedLoss", "delay", "runningCost")]
[HasOneOwner]
[LimiterSizesStated]
[LocksAnotherAsset]
public sealed class OptimisticBridge(OptimisticBridge.Parameters p) : Component, ICoverRecipient
{
    private const int ClaimDraw = 0;
    private const int ArrivalDraw = 6;

    public sealed record Parameters : IAttackRoutes, IExactFigures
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

        /// <summary>Time from the detection of a theft until the pause (unverified).</summary>
        [DelaysLosses(FollowsAttack = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> ResponseTime { get; init; } = new(600);

        /// <summary>
        /// Cost of one watcher. 0.003 USD per second is 100,000 USD a year (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 100)] public Quantity<UsdPerSecond> WatcherCost { get; init; } = new(0.003);

        internal DetectionParameters Detection =>
            new() { DetectionTime = Disputes.DetectionTime, ResponseTime = ResponseTime };

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            InitialRoutes.List<OptimisticBridge>(self, started => started.ListRoutes(self));

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            [.. UpgradeOwner.GetFigures(self, this), Escrow.CreateFalseDataLoss(Detection)];
    }

    /// <summary>Disputes over messages in the challenge window.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, p.Escrow.CapitalCost);

    /// <summary>Locked value and transfers.</summary>
    public Escrow Escrow { get; } = new(p.Escrow, p.Detection);

    /// <summary>Theft through bugs and upgrades, and the total stolen.</summary>
    public Theft Theft { get; } = new(p.Detection, p.Escrow.Owner);

    /// <summary>Time until a message is accepted.</summary>
    public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(p.Disputes.Window);

    /// <summary>
    /// Expected value lost to thefts and reorgs. Random events are counted at their rates, and the scenario's attacks
    /// and shocks as simulated. It already includes the stolen value and the reorg loss, so do not add them.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => Escrow.GetExposure(loss, horizon);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        Escrow.WithdrawalDemand.GetTickLimits();

    /// <inheritdoc/>
    public void SettleCover(in Tick tick, int i) => Escrow.SettleCover(tick, i);

    protected override void Start(in Tick tick, int i)
    {
        Escrow.Start(tick, i);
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
        var persistence = Escrow.Hosting.GetPersistence(i, p.Disputes.Window);
        Disputes.ObserveHosts(i, !Escrow.Hosting.IsUp(i), persistence);
        Disputes.Open(tick, i, draws.Uniform0, maxTheft, forgeryCost: 0);
        Disputes.StepGriefing(i, draws.Uniform1, Vec.Where(isOpen, tick.Seconds));
        var wins = Disputes.SimulateDispute(tick, i, isOpen);
        Escrow.AcceptFalseMessages(i, wins, Disputes.IsOutsideFraudProbability[i], Disputes.Claim[i]);
        Escrow.AcceptFromNodes(i, isOpen);
        Escrow.Drain(tick, i, Theft, isOpen);

        Escrow.Transfer(tick, i, ArrivalDraw, !Disputes.IsGriefed[i] & Escrow.Hosting.Agrees(i), p.Disputes.Window);
        Disputes.Publish(i);
        Escrow.Publish(tick, i, Theft.StolenFunds.Stolen[i], isHidden: Theft.IsDraining[i]);
        Escrow.RunningCost[i] += p.Disputes.Watchers * p.WatcherCost * tick.Seconds;
        var fraudRate = Disputes.GetFraudRate(maxTheft, Escrow.Hosting.GetDownShare(i) * persistence);
        var lossRate = fraudRate * p.Disputes.ClaimShare + Escrow.Hosting.DeceptionRate(i);
        ExpectedLoss[i] = maxTheft * lossRate * tick.Years + Escrow.GetExpectedLoss(tick, i, Theft);
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self)
    {
        var maxTheft = Escrow.MaxTheft(0)[0];
        var outageProbability = Escrow.Hosting.GetDownShare(0) * Escrow.Hosting.GetPersistence(0, p.Disputes.Window);
        return
        [
            .. Escrow.Hosting.GetRoutes(self, maxTheft),
            .. Escrow.GetRoutes(self, Theft),
            .. Theft.UpgradeOwner.GetRoutes(self, p.Escrow.Tvl),
            .. DisputeRoutes.List(self, p.Disputes, maxTheft, Disputes.GetFraudRate(maxTheft, outageProbability)[0]),
        ];
    }
}
