using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Cryptography;

/// <summary>Machines that prove the blocks of rollups, batch by batch, and post the proofs.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; N provers online, f = parallel share, I = batch interval, W = gas that rollups
/// executed:</para>
/// <code>
/// speed      = one prover's / ((1 - f) + f / N)                        a second proof doubles the work
/// queue'     = queue + batch closed - speed h                          a batch is closed every I
/// latency    = time to the next close + what is left of the queue then / speed + its own batch / speed + wrapping
/// cost       = provers price h + proofs (gas of a verification) gasPrice
/// break      at rate breakRate: false proofs cost nothing until it is mended;  two systems break together with
///              breakRate (correlation + 2 (1 - correlation) (1 - exp(-(1 - correlation) breakRate repair)))
/// forgery    = 2^(bits - bits lost) x cost of an operation, summed over the systems
/// </code>
/// <para>Shapes: every lane is [paths]. The fleet works on one batch at a time, all machines together. A shock that
/// takes bits strikes both systems where they rest on the same curve.</para>
/// <para>Sources: Amdahl's law; a block of 25M gas in 10.3 s by 160 graphics cards (SP1 Hypercube, 2025; the number of
/// cards unverified); proof systems as catalogued; breaks: own assumption.</para>
/// </remarks>
[Component("prover-fleet", Family.Cryptography)]
public sealed class ProverFleet(ProverFleet.Parameters p) : Component
{
    private const int BreakDraw = 0;

    private readonly ProofScheme _first = ProofScheme.Of(p.Proofs), _second = ProofScheme.Of(p.SecondProof);
    private readonly double _breaks = BreaksOf(p), _efforts = p.SecondProof == ProofSystem.None ? 1 : 2;
    private double _breakChance;

    public sealed record Parameters
    {
        /// <summary>Machines.</summary>
        [Bounds(1, 1e6, Whole = true)] public Quantity<Count> Provers { get; init; } = new(300);

        /// <summary>Gas of a rollup that one machine proves in a second.</summary>
        [Bounds(1, 1e9)] public Quantity<Gas> ProverSpeed { get; init; } = new(15_000);

        /// <summary>Share of the work that more machines make shorter (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> ParallelShare { get; init; } = new(0.9995);

        /// <summary>Cost of a machine: 0.5 USD an hour (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<UsdPerSecond> ProverCost { get; init; } = new(0.5 / 3600);

        /// <summary>Time between batches, each of which takes one proof.</summary>
        [Bounds(1, 604_800)] public Quantity<Second> BatchInterval { get; init; } = new(600);

        /// <summary>How blocks are proven.</summary>
        public ProofSystem Proofs { get; init; } = ProofSystem.Groth;

        /// <summary>A second proof that every batch needs, by other software.</summary>
        public ProofSystem SecondProof { get; init; } = ProofSystem.None;

        /// <summary>Times per year that somebody finds how to prove what is false (own assumption).</summary>
        [Bounds(0, 1000), Chance("more broken proofs", Worse.Higher)]
        public Quantity<PerYear> BreakRate { get; init; } = new(0.1);

        /// <summary>Share of the breaks that strike a second system, too (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> BreakCorrelation { get; init; } = new(0.05);

        /// <summary>Time from a break until a mended verifier is ready (own assumption).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> RepairTime { get; init; } = new(86_400);
    }

    /// <summary>Price of gas on the chain that verifies.</summary>
    public GasBill Gas { get; } = new();

    /// <summary>Gas that rollups executed in the last tick.</summary>
    public Lane<Gas> Work { get; } = Lane.Inbox<Gas>();

    /// <summary>Share of the machines that is down.</summary>
    public Lane<Fraction> ServersDown { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Bits of security that the first system has lost.</summary>
    public Lane<Number> BitsLost { get; } = Lane.Dial<Number>(0);

    /// <summary>Gas of the verifications, bid for on the chain.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>Time since a batch was closed.</summary>
    public Lane<Second> BatchAge { get; } = Lane.State<Second>();

    /// <summary>Work of the batch that is open.</summary>
    public Lane<Gas> Batch { get; } = Lane.State<Gas>();

    /// <summary>Time until a break is mended.</summary>
    public Lane<Second> Mending { get; } = Lane.State<Second>();

    /// <summary>Time that mending takes.</summary>
    public Lane<Second> MendingTime { get; } = Lane.Output<Second>(p.RepairTime);

    /// <summary>Gas that all rollups had to be proven in the last tick, for the share that each pays.</summary>
    [Bounds(0)] public Lane<Gas> Load { get; } = Lane.Output<Gas>();

    /// <summary>Closed batches that are not proven.</summary>
    [Bounds(0)] public Lane<Gas> Queue { get; } = Lane.Output<Gas>(0, Over.Max);

    /// <summary>Time until what is done now is proven, ten years at most.</summary>
    [Bounds(0, 10 * Tick.YearSeconds)] public Lane<Second> Latency { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>Cost of machines and proofs in the tick.</summary>
    [Bounds(0)] public Lane<Usd> ProvingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Breaks of the proofs per year, all systems at once.</summary>
    [Bounds(0)] public Lane<PerYear> Breaks { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>What a false proof costs.</summary>
    [Bounds(0)] public Lane<Usd> ForgeryCost { get; } = Lane.Output<Usd>(0, Over.Min);

    protected override void Start(in Tick tick, int i)
    {
        ForgeryCost[i] = Forgery(i);
        Breaks[i] = _breaks;
        Latency[i] = p.BatchInterval + Math.Max(_first.WrapSeconds, _second.WrapSeconds);
    }

    protected override void Begin(in Tick tick) => _breakChance = -LaneMath.Expm1(-_breaks * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        Load[i] = Vec.Max(Work[i], 0);
        Batch[i] += Work[i] * _efforts;
        BatchAge[i] += tick.Seconds;
        var closed = Vec.Floor(BatchAge[i] / p.BatchInterval + 1e-9);
        Queue[i] += Vec.Where(closed > 0, Batch[i]);
        Batch[i] = Vec.Where(closed <= 0, Batch[i]);
        BatchAge[i] = Vec.Max(BatchAge[i] - closed * p.BatchInterval, 0);

        var online = p.Provers * (1 - Vec.Clamp(ServersDown[i], 0, 1));
        var speed = Vec.Where(online > 0, p.ProverSpeed / (1 - p.ParallelShare + p.ParallelShare / online));
        Queue[i] = Vec.Max(Queue[i] - speed * tick.Seconds, 0);
        Latency[i] = TimeToProof(i, Vec.Max(speed, 1e-9), Work[i] * (_efforts / tick.Seconds));

        GasUsed[i] = closed * (_first.Gas + _second.Gas);
        ProvingCost[i] = Gas.Of(i, 1) * GasUsed[i] + p.ProverCost * p.Provers * tick.Seconds;

        var isBroken = tick.Uniform(BreakDraw, i) < _breakChance;
        Mending[i] = Vec.Select(isBroken, p.RepairTime, Vec.Max(Mending[i] - tick.Seconds, 0));
        ForgeryCost[i] = Vec.Where(!isBroken & (Mending[i] <= 0), Forgery(i));
    }

    /// <summary>Time until a proof covers what rollups do now, at the present load.</summary>
    private Vec TimeToProof(int i, Vec speed, Vec load)
    {
        Vec wait = Vec.Max(p.BatchInterval - BatchAge[i], 0), perGas = 1 / speed;
        var ahead = Vec.Max(Queue[i] * perGas - wait, 0);
        var own = (Batch[i] + load * wait) * perGas;
        return Vec.Min(wait + ahead + own + Math.Max(_first.WrapSeconds, _second.WrapSeconds),
            10 * Tick.YearSeconds);
    }

    private Vec Forgery(int i)
    {
        var cost = _first.ForgeryUsd(BitsLost[i]);
        return p.SecondProof == ProofSystem.None
            ? cost
            : cost + _second.ForgeryUsd(_second.Rests == _first.Rests ? BitsLost[i] : 0);
    }

    /// <summary>Times per year that all proof systems are broken at once.</summary>
    private static double BreaksOf(Parameters p)
    {
        var alone = (1 - p.BreakCorrelation) * p.BreakRate;
        return p.SecondProof == ProofSystem.None
            ? p.BreakRate
            : p.BreakRate * p.BreakCorrelation - 2 * alone * LaneMath.Expm1(-alone * p.RepairTime / Tick.YearSeconds);
    }
}
