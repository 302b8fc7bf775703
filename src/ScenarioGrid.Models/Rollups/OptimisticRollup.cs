using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Rollups;

/// <summary>Rollup whose state roots become final when a challenge window passes undisputed.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; W = window, k = moves, T = value locked and not leaving:</para>
/// <code>
/// roots       every postInterval while the chain is up and (sequencer up or inclusion forced)
/// claim       V = claimShare (T + queue);  with a prover it needs a false proof, too
/// accepted    min(claim, T + queue) is stolen, pro rata from all value, unless a council freezes it in W + airgap;
///             refuted: the bond is slashed
/// exits       requested -> window W + airgap, which stand still while the chain is down or something is disputed ->
///             matured -> paid at exitCapacity
/// </code>
/// <para>Shapes: all lanes [paths], cohorts of exits [33 x paths]. A dispute is played in blocks. It pauses every exit,
/// as all later roots rest on the disputed one; one that opens and closes inside a tick pauses none.</para>
/// <para>The expected loss counts what watchers and rules miss at its rate. What the scenario's attacks take, and
/// claims that win through censorship or congestion, count as simulated.</para>
/// <para>Source: own derivation; disputes, exits and sequencer as their parts say.</para>
/// </remarks>
[Component("optimistic-rollup", Family.Rollups)]
public sealed class OptimisticRollup(OptimisticRollup.Parameters p) : Component
{
    private const int FreezeDraw = 6;

    /// <summary>What a campaign file may set.</summary>
    public sealed record Parameters
    {
        /// <summary>False claims, and who refutes them.</summary>
        public DisputesParameters Disputes { get; init; } = new();

        /// <summary>Who makes its blocks.</summary>
        public SequencerParameters Sequencer { get; init; } = new();

        /// <summary>Value locked, and how it leaves.</summary>
        public ExitParameters Exits { get; init; } = new();

        /// <summary>Wait after a claim is decided before value leaves (302,400 s in the OP Stack).</summary>
        [Bounds(0, 5_184_000)] public Quantity<Second> Airgap { get; init; } = new(302_400);

        /// <summary>Time between state roots.</summary>
        [Bounds(1, 604_800)] public Quantity<Second> PostInterval { get; init; } = new(3600);
    }

    /// <summary>Who makes its blocks.</summary>
    public Sequencer Sequencer { get; } = new(p.Sequencer);

    /// <summary>False claims, and who refutes them.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, p.Exits.CapitalCost);

    /// <summary>Value locked, and how it leaves.</summary>
    public Exits Exits { get; } = new(p.Exits, p.Disputes.Window + p.Airgap);

    /// <summary>Validity proofs that claims need besides, and who may change the contracts.</summary>
    public Trust Trust { get; } = new();

    protected override void Start(in Tick tick, int i)
    {
        Trust.Start(i);
        Sequencer.Host.FinalityDelay[i] = p.Disputes.Window;
    }

    protected override void Begin(in Tick tick)
    {
        Sequencer.Begin(tick);
        Disputes.Begin(tick);
        Exits.Begin(tick, p.Disputes.FraudRate * Disputes.Odds);
    }

    protected override void Step(in Tick tick, int i)
    {
        Exits.Open(i);
        var draws = tick.Words(0, i);
        var chainUp = Sequencer.Step(tick, i, draws.Uniform0);
        var captured = Trust.Step(tick, i, Sequencer.Executed(i, tick.Seconds));

        var total = Exits.Total(i);
        Disputes.Open(tick, i, draws.Uniform1, total, Trust.Forgery[i]);
        var upgradeLoss = Exits.Lose(i, captured, total);
        Disputes.Grief(i, tick.Words(1, i).Uniform1, tick.Seconds * Sequencer.ChainIsUp[i]);
        var claimLoss = Exits.Lose(i, Passes(tick, i, Disputes.Play(tick, i, chainUp)), Disputes.Claim[i]);

        var forced = Sequencer.ForcedWait(i);
        var interval = Vec.Max(p.PostInterval, Trust.ProvingTime[i]);
        var held = (Disputes.IsDisputed[i] > 0) | (Disputes.IsGriefed[i] > 0);
        Exits.Step(tick, i, chainUp, forced <= 0, interval, held);
        Publish(tick, i, interval, forced);
        Trust.ExpectedLoss[i] += Vec.Where(Trust.IsCapturedByAttack(i), upgradeLoss)
            + Vec.Where(Disputes.IsOutsideOdds[i] > 0, claimLoss);
    }

    private void Publish(in Tick tick, int i, Vec interval, Vec forced)
    {
        Disputes.Publish(i);
        var nextRoot = Vec.Max(interval - Exits.RootAge[i], 0);
        Sequencer.Host.FinalityDelay[i] =
            Vec.Max(nextRoot, forced) + Sequencer.ChainFinality[i] + p.Disputes.Window + Exits.Paused[i];
        Exits.Publish(tick, i, Sequencer.Host.FinalityDelay[i] + p.Airgap);
        var value = Exits.Total(i);
        Trust.Publish(tick, i, value, p.Disputes.FraudRate, Disputes.Tempted(value, Trust.Forgery[i]),
            Unfrozen(i) * (Disputes.Odds * p.Disputes.ClaimShare));
    }

    /// <summary>A claim that has won is still worth nothing where a council freezes it before value leaves.</summary>
    private Mask Passes(in Tick tick, int i, Mask won) =>
        won.None ? won : won & (tick.Uniform(FreezeDraw, i) <= Unfrozen(i));

    private Vec Unfrozen(int i) => Trust.Unfrozen(i, p.Disputes.Window + p.Airgap);
}
