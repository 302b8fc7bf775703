using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Bridges;

/// <summary>
/// Bridge that pays transfers from a liquidity pool once their deposits are confirmed. The pool is repaid when the
/// transfers settle.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h seconds. Z is standard normal and is drawn once per burstInterval. The
/// time s is the settlement time plus the source chain's finality delay. Transfers are paid evenly over the tick, so
/// the share k of them is still in transit at its end.
/// </para>
/// <code>
/// due      = queue + outflow h exp(burst Z - burst^2 / 2) + value that other instances send
/// k        = (1 - exp(-h / s)) s / h                         1 while no block becomes final
/// settled  = in transit k h / s + paid (1 - k)               0 while no block becomes final
/// paid     = min(due, (liquid + settled) / (1 - fee))        0 while paused, or while no deposit is confirmed
/// lost     = in transit, with probability 1 - exp(-failureRate h), and the bridge pauses
/// queue'   = due - paid,   in transit' = in transit + paid - settled - lost
/// liquid'  = liquid + settled - paid (1 - fee) - reorg loss  paid for deposits that a reorg removed
/// </code>
/// <para>
/// A queue is served at the rate (liquid + in transit) / s.
/// Nothing is locked, because users receive native tokens on the destination chain.
/// Providers are assumed not to add or withdraw liquidity, and to rebalance the pool at no cost.
/// </para>
/// <para>Sources: Across (providers are repaid after two hours). The equations are derived for this model.</para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   bridge: {kind: liquidity-network-bridge, chain: ethereum,
///     liquidity: 20M USD, settlementTime: 2h}
/// </code></example>
[Component("liquidity-network-bridge", Family.Bridges)]
[Protocol("Across", Scope = "Generic model of providers who pay first and are repaid later.")]
[Slot("chain", "Source chain, whose finality, halts and reorganisations affect transfers. Its gas price does not.")]
[NeedsSlot("confirmations", "chain", "no reorg could remove a deposit", OffValue = ConfirmationParameters.UntilFinal)]
[MainParameters(
    "liquidity", "settlementTime", "outflow", "fee", "confirmations", "burst", "failureRate", "pauseTime",
    "capitalCost")]
[MainMeasures("stolen", "expectedLoss", "delay", "runningCost")]
public sealed class LiquidityNetworkBridge(LiquidityNetworkBridge.Parameters p) : Component
{
    private const int DemandDraw = 0;
    private const int FailureDraw = 1;

    private const int WholeIntervalsDraw = 2;

    private double _failureProbability;

    public sealed record Parameters : IAttackRoutes, IExactFigures
    {
        /// <summary>Confirmation rule for deposits on the source chain.</summary>
        public ConfirmationParameters Confirmations { get; init; } = new();

        /// <summary>Initial liquidity of the providers on the destination chain.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> Liquidity { get; init; } = new(20e6);

        /// <summary>Mean value of transfer requests per second (assumed, not calibrated).</summary>
        [Bounds(0, 1e9), Uncertain("more traffic", AdverseDirection.Higher)]
        public Quantity<UsdPerSecond> Outflow { get; init; } = new(50);

        /// <summary>
        /// Standard deviation of the log of the transfer demand in one burstInterval (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 3)] public Quantity<Number> Burst { get; init; } = new(0.5);

        /// <summary>Time for which the level of transfer demand stays the same (assumed).</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> BurstInterval { get; init; } = new(3600);

        /// <summary>
        /// Mean time until a provider is repaid, in addition to the source chain's finality delay. That is 16 minutes
        /// without a chain.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(1, 5_184_000)] public Quantity<Second> SettlementTime { get; init; } = new(7200);

        /// <summary>Share of a transfer that the providers keep.</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0005);

        /// <summary>
        /// Settlement failures per year, each of which loses all value in transit (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1000)] public Quantity<PerYear> FailureRate { get; init; } = new(0.01);

        /// <summary>Duration of the pause after a failure, or none if it never ends.</summary>
        [DelaysLosses(FollowsAttack = true, AffectsOnlyService = true)] [RiskTerm(Looser.Neither)]
        [Bounds(0, 31_536_000, AllowsNone = true)] public Quantity<Second> PauseTime { get; init; } = new(259_200);

        /// <summary>Annual cost of capital for the pool and for waiting transfers (assumed, not calibrated).</summary>
        [DisplayName("cost of capital")]
        [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            InitialRoutes.List<LiquidityNetworkBridge>(self, started => started.ListRoutes(self));

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            [ExactFigure.ForAnnualLoss(() => GetRoutes(self))];
    }

    /// <summary>Deposits on the source chain.</summary>
    public Confirmations Confirmations { get; } = new(p.Confirmations);

    /// <summary>Transfers of other instances.</summary>
    public Senders Senders { get; } = new(initialClaims: 0, initialBacking: 1);

    /// <summary>Delays of transfers, and their cost.</summary>
    public Waits Waits { get; } = new(p.CapitalCost, ownValue: 0);

    /// <summary>The waits of all requests, weighted by their value.</summary>
    public MeanWait MeanWait { get; } = new();

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Funds lost to settlement failures.</summary>
    public StolenFunds StolenFunds { get; } = new();

    /// <summary>Thefts from the source chain, which take the same share of the deposits in transit.</summary>
    public InheritedLoss InheritedLoss { get; } = new("chain");

    /// <summary>The claim on an insurer for the providers' losses.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>True while the source chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Switch with which a shock or a guardian pauses the bridge.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Multiplier on transfer demand, used to model a run on the bridge.</summary>
    public Lane<Number> OutflowMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Liquidity available for payouts on the destination chain.</summary>
    [PaidFrom("liquid", "queue")]
    [Reserve] [Balance("usd")] [Bounds(0)] public Lane<Usd> Liquid { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Transfers paid out for which the providers are not paid back yet.</summary>
    [Balance("usd")] [Bounds(0)] public Lane<Usd> InTransit { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Deposits on the source chain for the transfers paid out in the tick.</summary>
    [Inflow("usd")] public Lane<Usd> Deposited { get; } = Lane.State<Usd>();

    /// <summary>Money paid out or lost in the tick.</summary>
    [Outflow("usd")] public Lane<Usd> Outgoing { get; } = Lane.State<Usd>();

    /// <summary>Transfer demand in the current burst interval, as a multiple of its mean.</summary>
    public Lane<Number> DemandLevel { get; } = Lane.State<Number>(1);

    /// <summary>Time until the pause ends.</summary>
    public Lane<Second> PauseRemaining { get; } = Lane.State<Second>();

    /// <summary>Value that waits for liquidity or for the end of a stoppage.</summary>
    [CensoredWhen(Closure.Flag)]
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Mean time until a dollar is paid out, including confirmations, stoppages and queueing.</summary>
    [CensoredWhen(Closure.Flag)]
    [MeanOver(MeanWait.Weight, Total = MeanWait.Total)]
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Longest delay of a transfer, including the foreseeable wait beyond the horizon.</summary>
    [DisplayName("longest delay")]
    [CensoredWhen(Closure.Flag)]
    [Bounds(0)] public Lane<Second> DelayMax { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>Backing of the transferred tokens. It is always 1, because native tokens need no backing.</summary>
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1);

    /// <summary>
    /// Expected value lost to settlement failures, counted at their rate, and to reorgs, counted as simulated. It
    /// already includes the stolen value and the reorg loss, so do not add them.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Capital cost of the pool.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Cumulative capital cost of transfers that are queued or await confirmation.</summary>
    [DisplayName("cost of waiting capital")]
    [CensoredWhen(Closure.Flag)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> LivenessCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Liquidity.Value;

    protected override void Start(in Tick tick, int i)
    {
        Liquid[i] = p.Liquidity;
        Confirmations.Observe(i, chainIsUp: true);
    }

    protected override void BeginTick(in Tick tick) =>
        _failureProbability = -LaneMath.Expm1(-p.FailureRate * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        var isSettling = Confirmations.Observe(i, ChainIsUp[i]);
        var isOpen = (PauseRemaining[i] <= 0) & !Halted.IsOn(i) & ChainIsUp[i] & !Confirmations.IsStalled(i);
        Condition.IsOperating[i] = isOpen;
        var sent = Senders.Admit(i, room: double.PositiveInfinity);
        var demand = p.Outflow * Vec.Max(OutflowMultiple[i], 0) * DrawDemandSeconds(tick, i) + sent;
        var due = Queue[i] + demand;

        var settlements = tick.Seconds / (p.SettlementTime + Confirmations.ChainFinality[i]);
        var settledShare = Vec.Where(isSettling, -LaneMath.Expm1(-settlements));
        var unsettledShare = Vec.Select(isSettling, settledShare / settlements, 1);
        var settled = InTransit[i] * settledShare;
        var maxPaid = (Liquid[i] + settled) / Vec.Max(unsettledShare - p.Fee, 1e-9);
        var paid = Vec.Where(isOpen, Vec.Min(due, maxPaid));
        Queue[i] = due - paid;
        settled += paid * (1 - unsettledShare);

        var inTransit = Vec.Max(InTransit[i] + paid - settled, 0);
        var fails = tick.Uniform(FailureDraw, i) < _failureProbability;
        var lostAtSource = InheritedLoss.Step(i) * inTransit;
        var lost = Vec.Select(fails, inTransit, lostAtSource);
        InTransit[i] = inTransit - lost;
        StolenFunds.Add(i, lost);
        var left = Vec.Max(Liquid[i] + settled - paid * (1 - p.Fee), 0);
        var reorgLoss = Confirmations.ApplyReorg(i, isOpen, left);
        Liquid[i] = left - reorgLoss;
        InsuranceCover.Claim(i, StolenFunds.Stolen[i] + Confirmations.ReorgLoss[i]);

        Deposited[i] = paid;
        Outgoing[i] = paid * (1 - p.Fee) + lost + reorgLoss;
        PublishWaits(tick, i, demand, isOpen, isSettling);
        Senders.Release(i, sent, (demand, Queue[i]), payoutRatio: 1 - p.Fee, Confirmations.GetUsualTime(i));
        PauseRemaining[i] = Condition.Pause(p.PauseTime, fails, Vec.Max(PauseRemaining[i] - tick.Seconds, 0), i);
        ExpectedLoss[i] = inTransit * _failureProbability + reorgLoss + lostAtSource;
        RunningCost[i] = (Liquid[i] + InTransit[i]) * (p.CapitalCost * tick.Years);
    }

    private void PublishWaits(in Tick tick, int i, Vec requested, Mask isOpen, Mask isSettling)
    {
        var pool = Liquid[i] + InTransit[i];
        var turnover = pool / (p.SettlementTime + Confirmations.UsualFinality[i]);
        var service = new Waits.Service(Liquid[i], Vec.Select(isSettling, pool, Liquid[i]), turnover)
        {
            TransitTime = Confirmations.GetUsualTime(i),
            IsStopped = !isOpen | (!isSettling & (Queue[i] > 0)),
            Pause = PauseRemaining[i],
        };
        var hold = Confirmations.GetHold(tick, i, service.IsStopped, requested);
        var waits = Waits.Step(tick, i, new Waits.Demand(requested, requested, Queue[i]), service, hold);
        Delay[i] = waits.Delay;
        Condition.ServiceDelay[i] = waits.Delay;
        MeanWait.Record(tick, i, requested, waits.Foreseen, waits.HeldUp, waits.Delay);
        DelayMax[i] = waits.LongestDelay;
        LivenessCost[i] += waits.Cost;
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self)
    {
        // Little's law gives the mean value in transit.
        var inTransit = Math.Min(p.Outflow * (p.SettlementTime + Confirmations.ChainFinality[0][0]), p.Liquidity);
        var settlement = new AttackRoute("settlement", "a failed settlement", inTransit, p.FailureRate.Value)
        {
            Note = "Only the value in transit is counted. Bugs and upgrades of the providers' pool are not modelled.",
        };
        return [settlement, .. Confirmations.GetRoutes(self, p.Liquidity)];
    }

    /// <summary>Returns the integral of the demand level over the tick, and draws any new levels.</summary>
    private Vec DrawDemandSeconds(in Tick tick, int i)
    {
        var first = Math.Ceiling(tick.Start / p.BurstInterval - 1e-9);
        var last = Math.Ceiling(tick.End / p.BurstInterval - 1e-9) - 1;
        if (last < first)
        {
            return DemandLevel[i] * tick.Seconds;
        }

        var seconds = DemandLevel[i] * Math.Max(first * p.BurstInterval - tick.Start, 0);
        var variance = p.Burst * p.Burst;
        if (last > first)
        {
            // The mean of several levels is taken as lognormal with the same mean and variance (Fenton-Wilkinson).
            var meanVariance = LaneMath.Log(1 + LaneMath.Expm1(variance) / (last - first));
            seconds += Lognormal(tick.Normal(WholeIntervalsDraw, i), meanVariance) * ((last - first) * p.BurstInterval);
        }

        DemandLevel[i] = Lognormal(tick.Normal(DemandDraw, i), variance);
        return seconds + DemandLevel[i] * (tick.End - last * p.BurstInterval);
    }

    /// <summary>Returns a lognormal variate with mean 1, given a standard normal one and the log's variance.</summary>
    private static Vec Lognormal(Vec normal, double variance) =>
        LaneMath.Exp(Math.Sqrt(variance) * normal - 0.5 * variance);
}
