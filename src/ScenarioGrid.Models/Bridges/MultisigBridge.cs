using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Bridge whose transfers are signed by k of n keys, with outflow limits and a pause after a theft.</summary>
/// <remarks>
/// <para>
/// The equation applies per path and tick of h years. V is the locked value in dollars, and A is the value that the
/// outflow limits release before the theft is stopped.
/// </para>
/// <code>
/// expected loss = h * (key thefts per year + node compromises per year) * min(V, A)
///                 + losses to the scenario's attacks and shocks + reorg losses
/// </code>
/// <para>
/// An optional daily limit (Wormhole's "governor") holds large transfers for 24 hours. An attacker who is still
/// undetected by then receives them.
/// </para>
/// <para>
/// Keys are tracked for each organisation. Signer outages are independent of key breaches. An attacker uses the rate
/// limit ahead of honest transfers. All keys are replaced during a pause.
/// </para>
/// <para>
/// Sources: wormhole-foundation/wormhole at 640e184 (quorum, governor); smartcontractkit/ccip at dee09c7 (bucket);
/// post-mortems of Ronin and Harmony (keys of one organisation, six days undetected). The birth-death chain is derived
/// for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 19, threshold: 13}
/// </code></example>
[Component("multisig-bridge", Family.Bridges)]
[Protocol("Wormhole", "Ronin", Scope = "Generic model of k of n signers with outflow limits.")]
[MainParameters(
    "tvl", "signers", "threshold", "keyCompromise", "correlation", "largestOrganisation", "availability", "limit",
    "dailyLimit", "detectionTime")]
[MainMeasures("stolen", "expectedLoss", "isCompromised", "downtime", "delay")]
[LimiterSizesStated]
[LocksAnotherAsset]
public sealed class MultisigBridge(MultisigBridge.Parameters p) : Component
{
    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters
    {
        /// <summary>Key holders and their breach rates.</summary>
        public KeyParameters Keys { get; init; } = new();

        /// <summary>Availability of the signers.</summary>
        public SignerAvailabilityParameters Attendance { get; init; } = new();

        /// <summary>Start and detection of a theft with compromised keys.</summary>
        public TheftParameters Theft { get; init; } = new();

        /// <summary>Locked value and transfers.</summary>
        public EscrowParameters Escrow { get; init; } = new();
    }

    /// <summary>The k-of-n signing keys.</summary>
    public KeyHolders KeyHolders { get; } = new(p.Keys);

    /// <summary>Availability of the signers.</summary>
    public SignerAvailability SignerAvailability { get; } = new(p.Keys.Signers, p.Keys.Threshold, p.Attendance);

    /// <summary>Theft with compromised keys.</summary>
    public Theft Theft { get; } = new(p.Theft);

    /// <summary>Locked value and transfers.</summary>
    public Escrow Escrow { get; } = new(p.Escrow);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => Escrow.GetExposure(loss, horizon);

    protected override void Start(in Tick tick, int i)
    {
        Escrow.Start(i);
        SignerAvailability.Start(tick, i, draw: 0, clockDraw: 2);
        KeyHolders.Start(tick, i, draw: 1);
    }

    protected override void BeginTick(in Tick tick) => Escrow.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = Escrow.Open(tick, i);
        KeyHolders.Step(tick, i);
        SignerAvailability.Step(tick, i);
        Steal(tick, i, isOpen);
        Theft.StolenFunds.Add(i, Escrow.StealViaCompromisedNodes(i, isOpen));
        var isServed = SignerAvailability.HadQuorum(i, tick.Seconds) & Escrow.Hosting.Agrees(i);
        Escrow.Transfer(
            tick, i, draw: 3, isServed, SignerAvailability.StalledSeconds[i], SignerAvailability.StallAge[i]);
        var stolen = Theft.StolenFunds.Stolen[i];
        Escrow.Publish(tick, i, SignerAvailability.TimeToQuorum[i], stolen, isHidden: Theft.IsDraining[i]);
        Escrow.RecordStall(i, SignerAvailability.TimeToQuorum[i], SignerAvailability.LongestStall[i]);
        Escrow.RunningCost[i] += KeyHolders.KeyCost[i];
        var theftRate = KeyHolders.KeyTheftRate[i] + Escrow.Hosting.DeceptionRate(i);
        Theft.Publish(tick, i, Escrow.OutflowLimit, Escrow.Locked[i], theftRate);
        Theft.ExpectedLoss[i] += Escrow.ScenarioLoss[i];
    }

    private void Steal(in Tick tick, int i, Mask isOpen)
    {
        var isDraining = Theft.Launch(tick, i, KeyHolders.CanSign(i), isOpen, Escrow.Locked[i]);
        if (isDraining.None)
        {
            return;
        }

        var canWithdraw = isDraining & isOpen & Escrow.ChainIsUp[i];
        var stolen = Theft.Take(tick, i, canWithdraw, Escrow.OutflowLimit, Escrow.Locked[i]);
        Escrow.RealiseLoss(i, stolen);
        Escrow.ScenarioLoss[i] += Vec.Where(KeyHolders.IsAttacked[i], stolen);
        var isStopped = Theft.AdvanceDetection(tick, i, isDraining, Escrow.Halted.IsOn(i));
        Escrow.Pause(i, isStopped);
        KeyHolders.RenewAll(i, isStopped);
    }
}
