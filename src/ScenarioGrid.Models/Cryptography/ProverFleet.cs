using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Cryptography;

/// <summary>Machines that prove the blocks of rollups, batch by batch, and post the proofs.</summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h seconds. N provers are online, f is parallelShare and c is
/// breakCorrelation. A batch is closed every batchInterval, and a second proof system doubles its work. Wrapping is the
/// final compression of a proof for verification on chain.
/// </para>
/// <code>
/// speed        = proverSpeed / ((1 - f) + f / N)
/// queue        = gas of closed batches, which rises whenever a batch closes and falls at that speed
/// latency      = batchInterval + (queue when the open batch closes + batch) / speed of all provers + wrapping time
/// cost         = provers * proverCost * h + finished proofs * gas of a verification * gas price
/// joint breaks = breakRate * (c + 2 * (1 - c) * (1 - exp(-(1 - c) * breakRate * repairTime)))
/// forgery cost = 2^(bits of security - bitsLost) * cost of an operation        summed over the proof systems
/// </code>
/// <para>
/// A break is a flaw that makes forgery free until the verifier is fixed. One system breaks at the rate breakRate, and
/// two systems are broken together at the rate of joint breaks.
/// </para>
/// <para>
/// The end of an outage is not known in advance. From its start until its backlog is proven, the latency is therefore
/// at least that of the oldest unproven batch.
/// </para>
/// <para>
/// The latency is that of the first transaction in a batch, which waits longest. All machines work together on one
/// batch at a time. A shock that removes bits of security affects both systems if they rely on the same cryptographic
/// assumption, such as the same elliptic curve.
/// </para>
/// <para>
/// Sources: Amdahl's law; a block of 25M gas in 10.3 s by 160 graphics cards (SP1 Hypercube, 2025; the number of cards
/// unverified); the catalogue of proof systems. The break rates are assumed, not calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   provers: {kind: prover-fleet, proofs: groth, provers: 300,
///     batchInterval: 10m}
/// </code></example>
[Component("prover-fleet", Family.Cryptography)]
[Slot(
    "chain",
    "Chain on which the verification of proofs pays for gas. That gas adds to the chain's demand. While it is "
    + "halted, the withdrawals of a rollup or a bridge that uses these provers wait. Congestion does not delay them.")]
[DefiningMechanism("the proof system", "proofs")]
[MainParameters(
    "proofs", "provers", "batchInterval", "secondProof", "proverSpeed", "proverCost", "parallelShare", "breakRate",
    "breakCorrelation", "repairTime")]
[MainMeasures("latency", "provingCost", "queue", "breaks")]
public sealed class ProverFleet(ProverFleet.Parameters p) : Component
{
    private const int BreakDraw = 0;

    private readonly ProofScheme _first = ProofScheme.From(p.Proofs);
    private readonly ProofScheme _second = ProofScheme.From(p.SecondProof);
    private readonly double _jointBreakRate = JointBreakRate(p);
    private readonly double _proofsPerBatch = p.SecondProof == ProofSystem.None ? 1 : 2;
    private readonly double _fullSpeed = p.ProverSpeed / (1 - p.ParallelShare + p.ParallelShare / p.Provers);
    private double _breakProbability;

    public sealed record Parameters
    {
        /// <summary>Number of proving machines.</summary>
        [Bounds(1, 1e6, IsInteger = true)] public Quantity<Count> Provers { get; init; } = new(300);

        /// <summary>Gas of a rollup that one machine proves in a second.</summary>
        [Bounds(1, 1e9)] public Quantity<Gas> ProverSpeed { get; init; } = new(15_000);

        /// <summary>Share of the proving work that can be parallelised (assumed, not calibrated).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> ParallelShare { get; init; } = new(0.9995);

        /// <summary>Cost of a machine: 0.5 USD an hour (assumed, not calibrated).</summary>
        [Bounds(0, 1)] public Quantity<UsdPerSecond> ProverCost { get; init; } = new(0.5 / 3600);

        /// <summary>Time between batches, each of which takes one proof.</summary>
        [DelaysLosses(FollowsAttack = true)]
        [Bounds(1, 604_800)] public Quantity<Second> BatchInterval { get; init; } = new(600);

        /// <summary>Proof system used for blocks.</summary>
        public ProofSystem Proofs { get; init; } = ProofSystem.Groth;

        /// <summary>Second, independently implemented proof system that every batch also requires.</summary>
        public ProofSystem SecondProof { get; init; } = ProofSystem.None;

        /// <summary>
        /// Soundness breaks per year, each of which allows false statements to be proven (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1000), Uncertain("more broken proofs", AdverseDirection.Higher)]
        public Quantity<PerYear> BreakRate { get; init; } = new(0.1);

        /// <summary>Share of breaks that also affect the second system (assumed, not calibrated).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> BreakCorrelation { get; init; } = new(0.05);

        /// <summary>Time from a break until a fixed verifier is ready (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(0, 31_536_000)] public Quantity<Second> RepairTime { get; init; } = new(86_400);
    }

    /// <summary>Price of gas on the chain that verifies.</summary>
    public GasCost Gas { get; } = new();

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>True while the chain that verifies the proofs produces blocks.</summary>
    public FlagLane ChainIsOperating { get; } = FlagLane.Input("chain.isOperating", fallback: true);

    /// <summary>Gas that rollups executed in the last tick.</summary>
    public Lane<Gas> Work { get; } = Lane.Inbox<Gas>();

    /// <summary>Share of the machines that is down.</summary>
    public Lane<Fraction> ServersDown { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Bits of security that the first system has lost.</summary>
    [StartsLoss] public Lane<Number> BitsLost { get; } = Lane.StressInput<Number>(0);

    /// <summary>Gas used to verify proofs, which adds to the chain's demand.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>Time since a batch was closed.</summary>
    public Lane<Second> BatchAge { get; } = Lane.State<Second>();

    /// <summary>Work of the batch that is open.</summary>
    public Lane<Gas> Batch { get; } = Lane.State<Gas>();

    /// <summary>Number of closed batches that are not yet proven.</summary>
    public Lane<Count> QueuedBatches { get; } = Lane.State<Count>();

    /// <summary>Work that has accumulated because the load exceeded the speed.</summary>
    public Lane<Gas> Backlog { get; } = Lane.State<Gas>();

    /// <summary>Age of the oldest work in the backlog.</summary>
    public Lane<Second> BacklogAge { get; } = Lane.State<Second>();

    /// <summary>True from the start of an outage until its backlog is proven.</summary>
    public FlagLane IsDisrupted { get; } = FlagLane.State();

    /// <summary>Time between batches.</summary>
    public Lane<Second> ProofInterval { get; } = Lane.Output<Second>(p.BatchInterval);

    /// <summary>Time from the closing of the oldest unproven batch to its proof.</summary>
    [Bounds(0)] public Lane<Second> ProofAge { get; } = Lane.Output<Second>();

    /// <summary>Time until the current break is fixed.</summary>
    public Lane<Second> RepairRemaining { get; } = Lane.State<Second>();

    /// <summary>Time needed to fix a break.</summary>
    public Lane<Second> RepairTime { get; } = Lane.Output<Second>(p.RepairTime);

    /// <summary>
    /// Gas to prove in this tick, at the rate that rollups submitted in the last one. It splits the cost between them.
    /// </summary>
    [Bounds(0)] public Lane<Gas> Load { get; } = Lane.Output<Gas>();

    /// <summary>Gas of closed batches that are not yet proven.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Gas> Queue { get; } = Lane.Output<Gas>(0, Aggregation.Max);

    /// <summary>
    /// Time until the first transaction of a batch is proven. An outage counts for as long as it has lasted.
    /// </summary>
    [Bounds(0)] public Lane<Second> Latency { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Cost of all machines, online or not, and of verifying the finished proofs.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> ProvingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Annual rate at which all proof systems are broken at the same time.</summary>
    [Bounds(0)] public Lane<PerYear> Breaks { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Cost of forging a proof.</summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> ForgeryCost { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    private double WrapSeconds => Math.Max(_first.WrapSeconds, _second.WrapSeconds);

    protected override void Start(in Tick tick, int i)
    {
        ForgeryCost[i] = ComputeForgeryCost(i);
        Breaks[i] = _jointBreakRate;
        Latency[i] = p.BatchInterval + WrapSeconds;
    }

    protected override void BeginTick(in Tick tick) =>
        _breakProbability = -LaneMath.Expm1(-_jointBreakRate * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        Load[i] = Vec.Max(Work[i], 0) * (tick.Seconds / tick.PreviousSeconds);
        var load = Load[i] * (_proofsPerBatch / tick.Seconds);
        var online = p.Provers * (1 - Vec.Clamp(ServersDown[i], 0, 1));
        var speed = Vec.Where(online > 0, p.ProverSpeed / (1 - p.ParallelShare + p.ParallelShare / online));
        var provenBatches = ProveBatches(i, load, speed, tick.Seconds);
        UpdateProofAge(i, load, speed, tick.Seconds);
        IsDisrupted[i] = (ServersDown[i] > 0) | (IsDisrupted[i] & (Backlog[i] > 0));
        Latency[i] = p.BatchInterval + Vec.Max(TimeToProof(i, load), Vec.Where(IsDisrupted[i], ProofAge[i]));

        Condition.IsOperating[i] = ChainIsOperating[i] & (online > 0);
        Condition.ServiceDelay[i] = Latency[i];
        GasUsed[i] = provenBatches * (_first.Gas + _second.Gas);
        ProvingCost[i] = Gas.Compute(i, 1) * GasUsed[i] + p.ProverCost * p.Provers * tick.Seconds;

        var isBroken = tick.Uniform(BreakDraw, i) < _breakProbability;
        RepairRemaining[i] = Vec.Select(isBroken, p.RepairTime, Vec.Max(RepairRemaining[i] - tick.Seconds, 0));
        ForgeryCost[i] = Vec.Where(!isBroken & (RepairRemaining[i] <= 0), ComputeForgeryCost(i));
    }

    /// <summary>
    /// Advances the queue through the batches that close in the tick (Lindley's recursion), and returns the number of
    /// batches proven. Load and speed are in gas per second.
    /// </summary>
    private Vec ProveBatches(int i, Vec load, Vec speed, double seconds)
    {
        var work = Queue[i] + Batch[i] + load * seconds;
        var timeToFirst = Vec.Max(p.BatchInterval - BatchAge[i], 0);
        var closed = Vec.Floor((BatchAge[i] + seconds) / p.BatchInterval + 1e-9);
        var closes = closed > 0;
        var batch = load * p.BatchInterval;
        var capacity = speed * p.BatchInterval;
        var afterFirst = Vec.Max(Queue[i] - speed * timeToFirst, 0) + Batch[i] + load * timeToFirst;
        var afterSecond = Vec.Max(afterFirst - capacity, 0) + batch;
        var afterLater = Vec.Max(afterSecond + (closed - 2) * (batch - capacity), batch);
        var afterLast = Vec.Select(closed > 1, afterLater, afterFirst);

        BatchAge[i] = Vec.Max(BatchAge[i] + seconds - closed * p.BatchInterval, 0);
        Queue[i] = Vec.Max(Vec.Select(closes, afterLast - speed * BatchAge[i], Queue[i] - speed * seconds), 0);
        Batch[i] = Vec.Select(closes, load * BatchAge[i], Batch[i] + load * seconds);

        var batches = QueuedBatches[i] + closed;
        QueuedBatches[i] = batches * Vec.Min(Queue[i] / Vec.Max(work - Batch[i], 1e-9), 1);
        return batches - QueuedBatches[i];
    }

    /// <summary>Ages the backlog, which is taken as evenly spread over its ages.</summary>
    private void UpdateProofAge(int i, Vec load, Vec speed, double seconds)
    {
        var work = Backlog[i] + load * seconds;
        var unprovenShare = Vec.Max(1 - speed * seconds / Vec.Max(work, 1e-9), 0);
        Backlog[i] = work * unprovenShare;
        BacklogAge[i] = (BacklogAge[i] + seconds) * unprovenShare;

        // The machines online work on a batch for up to one interval, and all machines do the rest.
        var onlineShare = Vec.Where(speed > 0, Vec.Min(load / Vec.Max(speed, 1e-9), 1));
        var batchTime = (onlineShare + Vec.Max(load - speed * onlineShare, 0) * (1 / _fullSpeed)) * p.BatchInterval;
        ProofAge[i] = BacklogAge[i] + batchTime + WrapSeconds;
    }

    /// <summary>Returns the time from the closing of the open batch to its proof, if all machines work.</summary>
    private Vec TimeToProof(int i, Vec load)
    {
        var wait = Vec.Max(p.BatchInterval - BatchAge[i], 0);
        var queue = Vec.Max(Queue[i] - wait * _fullSpeed, 0);
        return (queue + Batch[i] + load * wait) * (1 / _fullSpeed) + WrapSeconds;
    }

    private Vec ComputeForgeryCost(int i)
    {
        var cost = _first.ForgeryUsd(BitsLost[i]);
        if (p.SecondProof == ProofSystem.None)
        {
            return cost;
        }

        return cost + _second.ForgeryUsd(_second.Assumption == _first.Assumption ? BitsLost[i] : 0);
    }

    /// <summary>Computes the annual rate at which all proof systems are broken at the same time.</summary>
    private static double JointBreakRate(Parameters p)
    {
        if (p.SecondProof == ProofSystem.None)
        {
            return p.BreakRate;
        }

        var independentRate = (1 - p.BreakCorrelation) * p.BreakRate;
        var overlapProbability = -LaneMath.Expm1(-independentRate * p.RepairTime / Tick.SecondsPerYear);
        return p.BreakRate * p.BreakCorrelation + 2 * independentRate * overlapProbability;
    }
}
