using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Bridge that follows the validators of the other chain: whatever they sign is true.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds:</para>
/// <code>
/// headers     one every headerInterval, checked on the chain, or proven by a prover where one is named
/// false ones  signed by validators who have corrupted their chain, proven where a forgery pays, or let in by a council
///             whose keys are stolen; each takes all in reach of the limits (a forgery claimShare of it), and the
///             bridge pauses
/// delay       finality of the source chain + half an interval + proof + execution delay + queue
/// cost        gas of the headers, or machines and proofs
/// </code>
/// <para>Shapes: every lane is [paths]. No keys and no watchers: the bridge is as safe as the other chain, its proofs
/// and whoever may change its contracts; nodes that lie cannot sign for the validators.</para>
/// <para>Sources: ICS-07 (light clients of IBC); own derivation.</para>
/// </remarks>
[Component("light-client-bridge", Family.Bridges)]
public sealed class LightClientBridge(LightClientBridge.Parameters p) : Component
{
    private const int TickDraw = 0, ArrivalDraw = 2;

    public sealed record Parameters
    {
        /// <summary>What is locked, and what moves.</summary>
        public EscrowParameters Escrow { get; init; } = new();

        /// <summary>False proofs, and the wait in which they can be frozen.</summary>
        public ForgeryParameters Forgeries { get; init; } = new() { ExecutionDelay = new(0) };

        /// <summary>Time from header to header (own assumption).</summary>
        [Bounds(1, 604_800)] public Quantity<Second> HeaderInterval { get; init; } = new(1200);

        /// <summary>Gas to check the signatures of a header (own assumption).</summary>
        [Bounds(0, 1e9)] public Quantity<Gas> HeaderGas { get; init; } = new(600_000);
    }

    /// <summary>What is locked, and what moves.</summary>
    public Escrow Escrow { get; } = new(p.Escrow);

    /// <summary>False proofs, and who can freeze them.</summary>
    public Forgeries Forgeries { get; } = new(p.Forgeries);

    /// <summary>What false headers took.</summary>
    public Loot Loot { get; } = new();

    /// <summary>Price of gas on the chain that checks.</summary>
    public GasBill Gas { get; } = new();

    /// <summary>1 once the validators of the other chain have corrupted it.</summary>
    public Lane<Fraction> IsCorrupted { get; } = Lane.Input<Fraction>("stake.isCorrupted");

    /// <summary>Times a year that they do, as things are.</summary>
    public Lane<PerYear> CorruptionRate { get; } = Lane.Input<PerYear>("stake.corruptionRate");

    /// <summary>Gas of the headers, bid for on the chain.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>1 once corrupt validators have taken what they could.</summary>
    public Lane<Fraction> IsBetrayed { get; } = Lane.State<Fraction>();

    protected override void Start(in Tick tick, int i)
    {
        Escrow.Start(i);
        Forgeries.Start(i);
    }

    protected override void Begin(in Tick tick)
    {
        Escrow.Begin(tick);
        Forgeries.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = Escrow.Open(tick, i) & (Escrow.ChainIsUp[i] >= 0.5);
        var work = Vec.Where(isOpen, p.HeaderGas * (tick.Seconds / p.HeaderInterval));
        var isProven = Forgeries.Trust.ProvingTime[i] > 0;
        GasUsed[i] = Vec.Where(!isProven, work);

        var betrays = isOpen & (IsCorrupted[i] > 0) & (IsBetrayed[i] <= 0);
        IsBetrayed[i] = Vec.Select(betrays, 1, IsBetrayed[i]);
        var captured = Forgeries.Trust.Step(tick, i, Vec.Where(isProven, work));
        var running = Vec.Where(isOpen, tick.Seconds);
        var reach = Escrow.Reach(tick, i);
        var forged = Forgeries.Step(tick, i, tick.Uniform(TickDraw, i), running, reach, CorruptionRate[i]);
        var claim = Vec.Select(betrays | captured, reach, p.Forgeries.ClaimShare * reach);
        var stolen = Escrow.Rob(tick, i, betrays | captured | forged, claim);
        Loot.Add(i, stolen);
        Escrow.ScenarioLoss[i] += Vec.Where(betrays | Forgeries.Trust.IsCapturedByAttack(i), stolen);

        Escrow.Transfer(tick, i, ArrivalDraw, !(Forgeries.IsFrozen[i] > 0) & Escrow.Hosting.IsUp(i));
        var check = 0.5 * p.HeaderInterval + Forgeries.Trust.ProvingTime[i] + p.Forgeries.ExecutionDelay;
        Escrow.Publish(tick, i, check, Loot.Stolen[i]);
        Escrow.RunningCost[i] += Gas.Of(i, 1) * GasUsed[i] + Forgeries.Trust.ProofCost[i];
        Forgeries.Trust.ExpectedLoss[i] += Escrow.ScenarioLoss[i];
    }
}
