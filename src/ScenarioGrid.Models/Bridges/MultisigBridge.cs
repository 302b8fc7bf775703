using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Bridge whose transfers are signed by k of n keys, with outflow limits and a pause after a theft.</summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h years. V is the locked value in dollars, and B is the value that a token
/// bucket releases before a theft is stopped.
/// </para>
/// <code>
/// lost quorum     takes min(V, B) with a council or immutable contracts, and otherwise V
/// bug             takes min(V, B)
/// false data      takes what the limits release until the pause; a governor only delays it by 24 h
/// hostile upgrade takes V
/// start rate      = launchRate / (1 + (theftCost / V)^rationality)        after a quorum is lost at random
/// expected loss   = h * sum of annual rate * amount + losses to the scenario's shocks + reorg losses
/// </code>
/// <para>
/// An optional daily limit (Wormhole's "governor") holds large transfers for 24 hours. The signers apply it themselves,
/// so it binds neither a lost quorum nor a bug.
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
[NeedsFirstHost]
[NeedsSlot("confirmations", "chain", "no reorg could remove a deposit", OffValue = ConfirmationParameters.UntilFinal)]
[MainParameters(
    "tvl", "signers", "threshold", "largestOrganisation", "availability", "limit", "bucketCapacity", "bucketRate",
    "immutable", "detectionTime")]
[MainMeasures("stolen", "expectedLoss", "isCompromised", "downtime", "delay")]
[HasOneOwner]
[LimiterSizesStated]
[LocksAnotherAsset]
public sealed class MultisigBridge(MultisigBridge.Parameters p) : Component, ICoverRecipient
{
    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters : IAttackRoutes, IExactFigures
    {
        /// <summary>Key holders and their breach rates.</summary>
        public BridgeKeyParameters Keys { get; init; } = new();

        /// <summary>Availability of the signers.</summary>
        public SignerAvailabilityParameters Attendance { get; init; } = new();

        /// <summary>Start and detection of a theft with compromised keys.</summary>
        public TheftParameters Theft { get; init; } = new();

        /// <summary>Locked value and transfers.</summary>
        public EscrowParameters Escrow { get; init; } = new();

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            InitialRoutes.List<MultisigBridge>(self, started => started.ListRoutes(self));

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
        [
            ExactFigure.ForAnnualLoss(() => GetRoutes(self)),
            ExactFigure.ForQuorumLoss(
                () => InitialRoutes.Start<MultisigBridge>(self)?.LostQuorum.GetSlowlyDetectedLoss(Escrow.Tvl)),
            Escrow.CreateFalseDataLoss(Theft),
        ];
    }

    /// <summary>The k-of-n signing keys.</summary>
    public KeyHolders KeyHolders { get; } = new(p.Keys);

    /// <summary>Availability of the signers.</summary>
    public SignerAvailability SignerAvailability { get; } = new(p.Keys.Signers, p.Keys.Threshold, p.Attendance);

    /// <summary>Theft through keys, bugs and upgrades.</summary>
    public Theft Theft { get; } = new(p.Theft, p.Escrow.Owner);

    /// <summary>Locked value and transfers.</summary>
    public Escrow Escrow { get; } = new(p.Escrow, p.Theft);

    /// <summary>
    /// Expected value lost to thefts and reorgs. Random thefts are counted at their rates, and all other losses as
    /// simulated. It already includes the stolen value and the reorg loss, so do not add them.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    private LostQuorum LostQuorum => new(p.Theft, KeyHolders, Theft, Escrow.OutflowLimit);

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
        SignerAvailability.Start(tick, i, draw: 0, clockDraw: 2);
        KeyHolders.Start(tick, i, draw: 1);
    }

    protected override void BeginTick(in Tick tick) => Escrow.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = Escrow.Open(tick, i);
        KeyHolders.Step(tick, i);
        SignerAvailability.Step(tick, i);
        Escrow.AcceptFromNodes(i, isOpen);
        var isStopped = Escrow.Drain(tick, i, Theft, isOpen, LostQuorum.GetIntrusion(tick, i, Escrow.Locked[i]));
        KeyHolders.RenewAll(i, isStopped);
        var signingTime = SignerAvailability.TimeToQuorum[i];
        Escrow.Transfer(tick, i, draw: 3, Escrow.Hosting.Agrees(i), signingTime, SignerAvailability);
        Escrow.Publish(tick, i, Theft.StolenFunds.Stolen[i], isHidden: Theft.IsDraining[i]);
        Escrow.RunningCost[i] += KeyHolders.KeyCost[i];
        var nodeLoss = Escrow.Hosting.DeceptionRate(i) * Escrow.MaxTheft(i);
        var quorumLoss = LostQuorum.GetAnnualLoss(i, Escrow.Locked[i]);
        ExpectedLoss[i] = (quorumLoss + nodeLoss) * tick.Years + Escrow.GetExpectedLoss(tick, i, Theft);
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self)
    {
        var signers = LostQuorum.GetRoute(self, p.Keys, p.Escrow.Tvl);
        return
        [
            signers with { RateRange = p.Keys.FindRange(KeyHolders.KeyTheftRate.Initial) },
            .. Escrow.Hosting.GetRoutes(self, Escrow.MaxTheft(0)[0]),
            .. Escrow.GetRoutes(self, Theft),
            .. LostQuorum.GetOwnerRoutes(self, p.Escrow.Tvl),
        ];
    }
}
