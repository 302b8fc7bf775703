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
/// latency      = batchInterval + (queue when the open batch closes + batch) / speed + wrapping time
/// cost         = provers * proverCost * h + proofs * gas of a verification * gas price
/// joint breaks = breakRate * (c + 2 * (1 - c) * (1 - exp(-(1 - c) * breakRate * repairTime)))
/// forgery cost = 2^(bits of security - bitsLost) * cost of an operation        summed over the proof systems
/// </code>
/// <para>
/// A break is a flaw that makes forgery free until the verifier is fixed. One system breaks at the rate breakRate, and
/// two systems are broken together at the rate of joint breaks.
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
[Slot("chain", "Chain on which the verification of proofs pays for gas.")]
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

    /// <summary>Time until the current break is fixed.</summary>
    public Lane<Second> RepairRemaining { get; } = Lane.State<Second>();

    /// <summary>Time needed to fix a break.</summary>
    public Lane<Second> RepairTime { get; } = Lane.Output<Second>(p.RepairTime);

    /// <summary>
    /// Gas to prove in this tick, at the rate that rollups submitted in the last one. It splits the cost between them.
    /// </summary>
    [Bounds(0)] public Lane<Gas> Load { get; } = Lane.Output<Gas>();

    /// <summary>Gas of closed batches that are not yet proven.</summary>
    [Bounds(0)] public Lane<Gas> Queue { get; } = Lane.Output<Gas>(0, Aggregation.Max);

    /// <summary>Time until the first transaction of the open batch is proven, capped at ten years.</summary>
    [Bounds(0, 10 * Tick.SecondsPerYear)]
    public Lane<Second> Latency { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Cost of machines and proofs in the tick.</summary>
    [Bounds(0)] public Lane<Usd> ProvingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Annual rate at which all proof systems are broken at the same time.</summary>
    [Bounds(0)] public Lane<PerYear> Breaks { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Cost of forging a proof.</summary>
    [Bounds(0)] public Lane<Usd> ForgeryCost { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    protected override void Start(in Tick tick, int i)
    {
        ForgeryCost[i] = ComputeForgeryCost(i);
        Breaks[i] = _jointBreakRate;
        Latency[i] = p.BatchInterval + Math.Max(_first.WrapSeconds, _second.WrapSeconds);
    }

    protected override void BeginTick(in Tick tick) =>
        _breakProbability = -LaneMath.Expm1(-_jointBreakRate * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        Load[i] = Vec.Max(Work[i], 0) * (tick.Seconds / tick.PreviousSeconds);
        var load = Load[i] * (_proofsPerBatch / tick.Seconds);
        var online = p.Provers * (1 - Vec.Clamp(ServersDown[i], 0, 1));
        var speed = Vec.Where(online > 0, p.ProverSpeed / (1 - p.ParallelShare + p.ParallelShare / online));
        var closedBatches = ProveBatches(i, load, speed, tick.Seconds);
        Latency[i] = TimeToProof(i, Vec.Max(speed, 1e-9), load);

        GasUsed[i] = closedBatches * (_first.Gas + _second.Gas);
        ProvingCost[i] = Gas.Compute(i, 1) * GasUsed[i] + p.ProverCost * p.Provers * tick.Seconds;

        var isBroken = tick.Uniform(BreakDraw, i) < _breakProbability;
        RepairRemaining[i] = Vec.Select(isBroken, p.RepairTime, Vec.Max(RepairRemaining[i] - tick.Seconds, 0));
        ForgeryCost[i] = Vec.Where(!isBroken & (RepairRemaining[i] <= 0), ComputeForgeryCost(i));
    }

    /// <summary>
    /// Advances the queue through the batches that close in the tick (Lindley's recursion), and returns their number.
    /// Load and speed are in gas per second.
    /// </summary>
    private Vec ProveBatches(int i, Vec load, Vec speed, double seconds)
    {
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
        return closed;
    }

    /// <summary>Returns the time from the opening of the current batch to its proof, at the current load.</summary>
    private Vec TimeToProof(int i, Vec speed, Vec load)
    {
        var wait = Vec.Max(p.BatchInterval - BatchAge[i], 0);
        var secondsPerGas = 1 / speed;
        var queueTime = Vec.Max(Queue[i] * secondsPerGas - wait, 0);
        var batchTime = (Batch[i] + load * wait) * secondsPerGas;
        var wrapTime = Math.Max(_first.WrapSeconds, _second.WrapSeconds);
        return Vec.Min(p.BatchInterval + queueTime + batchTime + wrapTime, 10 * Tick.SecondsPerYear);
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
