using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Bridges;

/// <summary>
/// Deposit processing of an exchange or lender, which credits deposits after a number of confirmations and up to a
/// daily limit.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h seconds. Here z is the number of confirmations, L the deposit limit, q
/// the attacker's share of blocks, R the block reward, d the block interval and m the mean depth of an accidental
/// reorg. P is the probability that the attacker's branch catches up from z blocks behind. It is 1 if the reorg is
/// certain, and 0 for final blocks. T is the mean duration, in honest blocks, of an attack with 1.5 times the honest
/// hash power.
/// </para>
/// <code>
/// allowance     = min(L, remaining allowance + L * h / day)
/// credited      = min(queue + deposits, allowance)         0 during a pause or a halt of the chain
/// effort        = z * R * q / (1 - q) * (1 - P)            hash power for z blocks, net of rewards on success
/// theft rate    = doubleSpends * P / (1 + (effort / (P * L))^4)
/// undetected    = exp(-z * d / detectionTime)              probability that a fork is still unnoticed
/// accident rate = accidents * exp(-z / m) * undetected
/// expectedLoss  = h * L * theft rate * probability that no earlier random theft has paused deposits
///                 + h * L * accident rate * accidentalDoubleSpendShare
///                 + losses to the scenario's attacks and shocks, as simulated on the path
/// securedValue  = 1.5 * T * R                              cost of that attack
/// </code>
/// <para>
/// A reorg of at least z blocks loses the value that attackers double spent, and deposits are then paused. An
/// undetected accidental reorg of that depth loses accidentalDoubleSpendShare * L, because some users spend on both
/// branches. Random double spends occur at the theft rate. Each takes L and pauses honest deposits, but does not
/// forestall the scenario's attacks.
/// </para>
/// <para>
/// Deposits are open at the start. A horizon shorter than pauseTime therefore has more thefts per year than the
/// long-run rate, theft rate / (1 + theft rate * pauseTime). See <see cref="RepeatedThefts"/>.
/// </para>
/// <para>
/// A double spend is assumed to use the whole limit. Credited funds can be withdrawn immediately, and honest deposits
/// that a reorg removes are resubmitted. P and effort overstate the attacker's strength, because the attacker is
/// assumed to keep mining for as long as needed at no further cost.
/// </para>
/// <para>Sources: <see cref="BlockRace"/>. Effort is compared with gain in the same way as for key thefts.</para>
/// </remarks>
/// <example><code>
/// instances:
///   bitcoin: {kind: proof-of-work-chain}
///   deposits: {kind: exchange-deposits, chain: bitcoin,
///     confirmations: 6 blocks, depositLimit: 10M USD}
/// </code></example>
[Component("exchange-deposits", Family.Bridges)]
[Slot("chain", "Chain on which deposits arrive. Its halts and delays hold them up, and its reorgs can reverse them.")]
[DefiningMechanism("the crediting of a limited amount after confirmations", "confirmations", "depositLimit")]
[MainParameters(
    "confirmations", "depositLimit", "inflow", "depositSize", "doubleSpends", "detectionTime", "pauseTime",
    "capitalCost")]
[MainMeasures("stolen", "expectedLoss", "delay", "waitingCost")]
public sealed class ExchangeDeposits(ExchangeDeposits.Parameters p) : Component
{
    private const int DepositDraw = 0;
    private const int NoticeDraw = 1;
    private const int TheftDraw = 2;

    private const double DaySeconds = 86_400;

    /// <summary>Hash power of a majority attacker, as a multiple of the honest hash power.</summary>
    private const double MajorityHashRatio = 1.5;

    private readonly int _depth = (int)p.Confirmations;

    /// <summary>Expected number of blocks that a majority attacker must mine.</summary>
    private readonly double _majorityAttackBlocks =
        MajorityHashRatio * BlockRace.MajorityAttackDuration(MajorityHashRatio, (int)p.Confirmations);

    public sealed record Parameters : IAttackRoutes
    {
        /// <summary>Number of blocks, including the deposit's own, after which a deposit is credited.</summary>
        [RiskTerm(Looser.Lower)] [DelaysNoLosses]
        [Bounds(1, 1000, IsInteger = true)] public Quantity<Block> Confirmations { get; init; } = new(6);

        /// <summary>Maximum value credited at once. The allowance refills over one day.</summary>
        [RiskTerm(Looser.Higher, IsBound = true)]
        [Bounds(1, 1e12)] public Quantity<Usd> DepositLimit { get; init; } = new(10e6);

        /// <summary>
        /// Mean value deposited per second. 100 USD per second is 8.6M USD a day (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e9), Uncertain("more traffic", AdverseDirection.Higher)]
        public Quantity<UsdPerSecond> Inflow { get; init; } = new(100);

        /// <summary>Value of one deposit (assumed, not calibrated).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> DepositSize { get; init; } = new(100_000);

        /// <summary>
        /// Double spends attempted per year when they are clearly profitable, including retries after a failure
        /// (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e6), Uncertain("more double spenders", AdverseDirection.Higher)]
        public Quantity<PerYear> DoubleSpends { get; init; } = new(365);

        /// <summary>
        /// Share of the limit that is double spent during an undetected accidental fork (assumed; in March 2013 one
        /// user did so as a demonstration).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> AccidentalDoubleSpendShare { get; init; } = new(0.1);

        /// <summary>
        /// Mean time until the exchange detects a fork and suspends deposits (assumed; BIP 50 describes the response as
        /// very quick).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> DetectionTime { get; init; } = new(3600);

        /// <summary>Duration of the pause after a theft, or none if it never ends (assumed).</summary>
        [DelaysLosses(FollowsAttack = true, AffectsOnlyService = true)] [RiskTerm(Looser.Neither)]
        [Bounds(0, 315_360_000, AllowsNone = true)] public Quantity<Second> PauseTime { get; init; } = new(604_800);

        /// <summary>Annual cost of capital for waiting deposits (assumed, not calibrated).</summary>
        [DisplayName("cost of capital")]
        [Bounds(0, 10)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.1);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            InitialRoutes.List<ExchangeDeposits>(self, started => [started.CreateRoute()]);
    }

    /// <summary>Expected number of random double spends, given the pause after each.</summary>
    public RepeatedThefts RepeatedThefts { get; } = new(Closure.GetSeconds(p.PauseTime));

    /// <summary>Delays of deposits, and their cost. The mean queue of a tick includes half of each new one.</summary>
    public Waits Waits { get; } = new(p.CapitalCost, 0.5 * p.DepositSize);

    /// <summary>The waits of all requests, weighted by their value.</summary>
    public MeanWait MeanWait { get; } = new();

    /// <summary>The claim on an insurer for reversed deposits.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Time between blocks.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("chain.blockInterval");

    /// <summary>Time until a transaction is in a block.</summary>
    public Lane<Second> ChainDelay { get; } = Lane.Input<Second>("chain.delay");

    /// <summary>Number of blocks reorganised in the tick.</summary>
    public Lane<Block> ReorgDepth { get; } = Lane.Input<Block>("chain.reorgDepth");

    /// <summary>Blocks that are not final.</summary>
    public Lane<Block> UnfinalisedBlocks { get; } = Lane.Input<Block>("chain.unfinalisedBlocks");

    /// <summary>Share of all blocks that an attacker can produce.</summary>
    public Lane<Fraction> AttackerBlockShare { get; } = Lane.Input<Fraction>("chain.attackerBlockShare");

    /// <summary>Number of blocks that the attacker can reorganise with certainty.</summary>
    public Lane<Block> CertainReorgDepth { get; } = Lane.Input<Block>("chain.certainReorgDepth");

    /// <summary>Reward for producing a block.</summary>
    public Lane<Usd> BlockReward { get; } = Lane.Input<Usd>("chain.blockReward");

    /// <summary>Accidental reorgs per year.</summary>
    public Lane<PerYear> Accidents { get; } = Lane.Input<PerYear>("chain.accidents");

    /// <summary>Mean depth of an accidental reorg.</summary>
    public Lane<Block> AccidentBlocks { get; } = Lane.Input<Block>("chain.accidentBlocks");

    /// <summary>True in a tick in which a reorg is purely accidental.</summary>
    public FlagLane IsAccident { get; } = FlagLane.Input("chain.isAccident");

    /// <summary>Value of deposits that have been spent elsewhere on the branch that replaces them.</summary>
    public Lane<Usd> DoubleSpent { get; } = Lane.Inbox<Usd>();

    /// <summary>Switch that pauses the exchange. While it is on, no deposits are credited.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Value that can be credited now.</summary>
    public Lane<Usd> Room { get; } = Lane.State<Usd>(p.DepositLimit);

    /// <summary>Time until deposits resume after one of the scenario's attacks.</summary>
    public Lane<Second> PauseRemaining { get; } = Lane.State<Second>();

    /// <summary>Time until deposits resume after a random double spend.</summary>
    public Lane<Second> RandomPauseRemaining { get; } = Lane.State<Second>();

    /// <summary>Time until a transaction was in a block when the chain last ran.</summary>
    public Lane<Second> InclusionTime { get; } = Lane.State<Second>();

    /// <summary>Deposits made in the tick.</summary>
    public Lane<Count> Deposits { get; } = Lane.State<Count>();

    /// <summary>Blocks after which a deposit is credited.</summary>
    public Lane<Block> Depth { get; } = Lane.Output<Block>(p.Confirmations);

    /// <summary>Maximum value that a double spend can steal.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>(p.DepositLimit);

    /// <summary>Probability that a double spend succeeds.</summary>
    [DisplayName("probability that a double spend succeeds")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> DoubleSpendProbability { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Expected value lost to double spends and reorgs. Random events are counted at their rates, and the scenario's
    /// attacks and shocks as simulated. It already includes the stolen value and the reorg loss, so do not add them.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Expected cost of reversing a credited deposit with 1.5 times the honest hash power, valued at the block reward.
    /// Smaller deposits are not worth that cost.
    /// </summary>
    [Bounds(0)] public Lane<Usd> SecuredValue { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Value of deposits that are waiting because of the limit, a pause or a halt.</summary>
    [CensoredWhen(Closure.Flag)]
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Time until a deposit is credited.</summary>
    [DisplayName("time until a deposit is credited")]
    [CensoredWhen(Closure.Flag)]
    [MeanOver(MeanWait.Weight, Total = MeanWait.Total)]
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Capital cost of deposits that are queued or await confirmation.</summary>
    [CensoredWhen(Closure.Flag)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> WaitingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value taken by double spends.</summary>
    [BorneBy("the exchange", "expectedLoss", "linked.unpaid", "isExploited", "linked.victimLoss")] [Cumulative]
    [Loss] [DisplayName("value lost to double spends")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>True in the tick of a double spend.</summary>
    public FlagLane IsDraining { get; } = FlagLane.Output();

    /// <summary>True once a double spend has succeeded.</summary>
    [DisplayName("a double spend", IsEvent = true)]
    public FlagLane IsExploited { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Value of deposits that were double spent during an accidental fork.</summary>
    [BorneBy("the exchange", "expectedLoss", "linked.unpaid")] [Cumulative]
    [Loss] [DisplayName("deposits lost to accidental reorgs")] [Bounds(0)]
    public Lane<Usd> ReorgLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.DepositLimit.Value;

    protected override void Start(in Tick tick, int i) => InclusionTime[i] = ChainDelay[i];

    protected override void Step(in Tick tick, int i)
    {
        var scenarioLoss = ApplyReorg(tick, i);
        var isOpen = (PauseRemaining[i] <= 0) & !Halted.IsOn(i);
        Prize[i] = Vec.Where(isOpen, p.DepositLimit);
        var theftsPerSecond = EstimateRisk(tick, i, isOpen & ChainIsUp[i]);
        ExpectedLoss[i] += scenarioLoss;
        DrawTheft(tick, i, Vec.Where(RandomPauseRemaining[i] <= 0, theftsPerSecond));
        InsuranceCover.Claim(i, Stolen[i] + ReorgLoss[i]);
        Condition.IsOperating[i] = isOpen & ChainIsUp[i] & (RandomPauseRemaining[i] <= 0);
        Credit(tick, i, Condition.IsOperating[i]);
        PauseRemaining[i] = Vec.Max(PauseRemaining[i] - tick.Seconds, 0);
        RandomPauseRemaining[i] = Vec.Max(RandomPauseRemaining[i] - tick.Seconds, 0);
    }

    private void DrawTheft(in Tick tick, int i, Vec theftsPerSecond)
    {
        if ((theftsPerSecond > 0).None)
        {
            return;
        }

        var succeeds = tick.Uniform(TheftDraw, i) < -LaneMath.Expm1(-theftsPerSecond * tick.Seconds);
        IsDraining[i] |= succeeds;
        IsExploited[i] |= succeeds;
        Stolen[i] += Vec.Where(succeeds, p.DepositLimit);
        RandomPauseRemaining[i] = Condition.Pause(p.PauseTime, succeeds, RandomPauseRemaining[i], i);
    }

    private void Credit(in Tick tick, int i, Mask isOpen)
    {
        Deposits[i] = Counts.Poisson(p.Inflow * tick.Seconds / p.DepositSize, tick.Uniform(DepositDraw, i));
        var deposited = Deposits[i] * p.DepositSize;

        // A full allowance does not refill until the tick's first deposit arrives.
        var rate = p.DepositLimit / DaySeconds;
        var refill = rate * tick.Seconds;
        var earlyRefill = refill / (Deposits[i] + 1);
        var room = Vec.Min(Room[i] + earlyRefill, p.DepositLimit + Queue[i]) + (refill - earlyRefill);
        Queue[i] += deposited;
        var credited = Vec.Where(isOpen, Vec.Min(Queue[i], room));
        Queue[i] -= credited;
        Room[i] = Vec.Min(room - credited, p.DepositLimit);

        InclusionTime[i] = Vec.Select(ChainIsUp[i], ChainDelay[i], InclusionTime[i]);
        var service = new Waits.Service(Room[i], p.DepositLimit, rate)
        {
            TransitTime = InclusionTime[i] + (_depth - 1) * BlockInterval[i],
            IsStopped = !isOpen,
            Pause = Vec.Max(PauseRemaining[i], RandomPauseRemaining[i]),
        };
        var waits = Waits.Step(tick, i, new Waits.Demand(deposited, deposited, Queue[i]), service);
        Delay[i] = waits.Delay;
        Condition.ServiceDelay[i] = waits.Delay;
        MeanWait.Record(tick, i, deposited, waits.Foreseen, waits.HeldUp, waits.Delay);
        WaitingCost[i] = waits.Cost;
    }

    /// <summary>Records the losses from a reorg that removes credited deposits.</summary>
    /// <returns>The part of the loss that the scenario's attacks and shocks caused.</returns>
    private Vec ApplyReorg(in Tick tick, int i)
    {
        IsDraining[i] = false;
        var isDeep = ReorgDepth[i] >= _depth;
        if (isDeep.None)
        {
            return 0;
        }

        var stolen = Vec.Where(isDeep, Vec.Min(DoubleSpent[i], Prize[i]));
        IsDraining[i] = stolen > 0;
        IsExploited[i] |= IsDraining[i];
        Stolen[i] += stolen;
        PauseRemaining[i] = Condition.Pause(p.PauseTime, stolen > 0, PauseRemaining[i], i);

        var isUndetected = tick.Uniform(NoticeDraw, i) < UndetectedProbability(i);
        var isMissed = isDeep & (Prize[i] > 0) & (DoubleSpent[i] <= 0) & isUndetected;
        var reorgLoss = Vec.Where(isMissed, p.AccidentalDoubleSpendShare * p.DepositLimit);
        ReorgLoss[i] += reorgLoss;
        return stolen + Vec.Where(!IsAccident[i], reorgLoss);
    }

    /// <summary>Returns the probability that a fork is still undetected when its deposits are credited.</summary>
    private Vec UndetectedProbability(int i) => LaneMath.Exp(BlockInterval[i] * (-_depth / p.DetectionTime));

    /// <summary>Computes the expected loss and the cost of a majority attack.</summary>
    /// <returns>The rate of random double spends per second.</returns>
    private Vec EstimateRisk(in Tick tick, int i, Mask isOpen)
    {
        var isReversible = UnfinalisedBlocks[i] > _depth;
        var (probability, theftRate) = EstimateThefts(i);
        DoubleSpendProbability[i] = probability;
        var theftsPerSecond = Vec.Where(isOpen & isReversible, theftRate / Tick.SecondsPerYear);
        var thefts = RepeatedThefts.Advance(tick, i, theftsPerSecond);
        var accidentRate = Accidents[i] * LaneMath.Exp(-_depth / AccidentBlocks[i]) * UndetectedProbability(i);
        var reorgLoss = accidentRate * (p.AccidentalDoubleSpendShare * p.DepositLimit);
        ExpectedLoss[i] = thefts * p.DepositLimit + Vec.Where(isOpen & isReversible, reorgLoss) * tick.Years;
        SecuredValue[i] = BlockReward[i] * _majorityAttackBlocks;
        return theftsPerSecond;
    }

    /// <summary>Returns the probability that a double spend succeeds, and the annual rate of those that do.</summary>
    private (Vec Probability, Vec Rate) EstimateThefts(int i)
    {
        var share = Vec.Min(AttackerBlockShare[i], MajorityHashRatio / (1 + MajorityHashRatio));
        var isCertain = CertainReorgDepth[i] >= _depth;
        var catchUpProbability = Vec.Select(isCertain, 1, BlockRace.SuccessProbability(share, _depth));
        var probability = Vec.Where(UnfinalisedBlocks[i] > _depth, catchUpProbability);
        var effort = share / (1 - share) * BlockReward[i] * (1 - probability) * _depth;
        var attempted = LogitAttackChoice.Share(effort, probability * p.DepositLimit);
        return (probability, p.DoubleSpends * attempted * probability);
    }

    private AttackRoute CreateRoute()
    {
        var (probability, rate) = EstimateThefts(0);
        var needs = FormattableString.Invariant($"a reorganisation of depth {_depth}");
        return new AttackRoute("double spend", needs, p.DepositLimit, probability[0] > 0 ? rate[0] : 0);
    }
}
