using ScenarioGrid.Models.Bridges.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Light client bridge, which accepts any block header signed by the validators of the source chain.</summary>
/// <remarks>
/// <para>
/// One header is submitted per headerInterval, except in a pause. It is verified on chain, or proven by a prover if one
/// is connected.
/// </para>
/// <code>
/// delay = finality of the source chain + headerInterval / 2 + proving time + executionDelay + time in the queue
/// cost  = gas of the headers, or the cost of the prover's machines and proofs
/// </code>
/// <para>
/// A fraudulent header is signed by corrupt validators or carries a forged proof. Like a bug, it drains the bridge
/// within the outflow limits until it is stopped. A forged proof with a claimShare below 1 takes at most that share of
/// the mean loss. A hostile upgrade takes everything. The bridge then pauses.
/// </para>
/// <para>
/// The bridge has no signers or watchers. It is as secure as the source chain, the proofs and the council that can
/// upgrade its contracts. Compromised nodes cannot forge the validators' signatures.
/// </para>
/// <para>Sources: ICS-07 (light clients of IBC). The equations are derived for this model.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   stake: {kind: validator-stake, market: eth}
///   bridge: {kind: light-client-bridge, stake: stake, tvl: 300M USD,
///     headerInterval: 20m}
/// </code></example>
[Component("light-client-bridge", Family.Bridges)]
[Protocol("IBC", Scope = "Generic model of a bridge that trusts the validators of the source chain.")]
[Slot("council", "Council that can freeze a fraudulent claim during its delay, but not the exploit of a bug. A thief "
    + "with its keys upgrades the contracts and takes everything.")]
[Slot("prover", "Provers whose queue delays transfers, whose cost the bridge pays, and whose flaws allow a theft.")]
[Slot("stake", "Validators of the source chain, who rob the bridge if they are corrupt. Their outages delay transfers "
    + "only through a chain that names them.")]
[NeedsFirstHost]
[NeedsSlot("confirmations", "chain", "no reorg could remove a deposit", OffValue = ConfirmationParameters.UntilFinal)]
[SecuredByStake]
[MainParameters(
    "tvl", "headerInterval", "executionDelay", "confirmations", "limit", "dailyLimit", "bucketCapacity", "bucketRate",
    "outflow", "pauseTime")]
[MainMeasures("stolen", "expectedLoss", "delay", "runningCost")]
[HasOneOwner]
[LimiterSizesStated]
[LocksAnotherAsset]
public sealed class LightClientBridge(LightClientBridge.Parameters p) : Component, ICoverRecipient
{
    private const int ForgeryDraw = 0;
    private const int ArrivalDraw = 2;

    public sealed record Parameters : IAttackRoutes, IExactFigures
    {
        /// <summary>Locked value and transfers.</summary>
        public EscrowParameters Escrow { get; init; } = new();

        /// <summary>Forged proofs, and the delay during which they can be frozen.</summary>
        public ForgeryParameters Forgeries { get; init; } = new();

        /// <summary>Detection of an exploited bug.</summary>
        public DetectionParameters Detection { get; init; } = new();

        /// <summary>Time between headers (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(1, 604_800)] public Quantity<Second> HeaderInterval { get; init; } = new(1200);

        /// <summary>Gas needed to verify the signatures of one header (assumed, not calibrated).</summary>
        [Bounds(0, 1e9)] public Quantity<Gas> HeaderGas { get; init; } = new(600_000);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            InitialRoutes.List<LightClientBridge>(self, started => started.ListRoutes(self));

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            [.. UpgradeOwner.GetFigures(self, this), Escrow.CreateFalseDataLoss(Detection)];
    }

    /// <summary>Locked value and transfers.</summary>
    public Escrow Escrow { get; } = new(p.Escrow, p.Detection);

    /// <summary>Forged proofs, and the council that can freeze them.</summary>
    public ForgedProofs ForgedProofs { get; } = new(p.Forgeries);

    /// <summary>True while the provers can deliver proofs.</summary>
    public FlagLane ProverIsOperating { get; } = FlagLane.Input("prover.isOperating", fallback: true);

    /// <summary>Time to prove a header when the provers last operated.</summary>
    public Lane<Second> UsualProvingTime { get; } = Lane.State<Second>();

    /// <summary>Theft through bugs and upgrades, and the total stolen.</summary>
    public Theft Theft { get; } = new(p.Detection, p.Escrow.Owner);

    /// <summary>Gas price on the chain that verifies the headers.</summary>
    public GasCost Gas { get; } = new();

    /// <summary>True once the validators of the other chain have corrupted it.</summary>
    public FlagLane IsCorrupted { get; } = FlagLane.Input("stake.isCorrupted");

    /// <summary>True if an attack of the scenario bribed them, which is not part of the annual rate.</summary>
    public FlagLane IsBribed { get; } = FlagLane.Input("stake.isBribed");

    /// <summary>Current annual rate at which validators corrupt the source chain.</summary>
    public Lane<PerYear> CorruptionRate { get; } = Lane.Input<PerYear>("stake.corruptionRate");

    /// <summary>Gas used to verify headers, which adds to the chain's demand.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>True once corrupt validators have stolen from the bridge.</summary>
    public FlagLane IsExploitedByValidators { get; } = FlagLane.State();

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
        ForgedProofs.Start(i);
    }

    protected override void BeginTick(in Tick tick)
    {
        Escrow.Begin(tick);
        ForgedProofs.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        var isOpen = Escrow.Open(tick, i) & Escrow.ChainIsUp[i];
        var headerGas = Vec.Where(isOpen, p.HeaderGas * (tick.Seconds / p.HeaderInterval));
        var isProven = ForgedProofs.RollupTrustAssumptions.ProvingTime[i] > 0;
        GasUsed[i] = Vec.Where(!isProven, headerGas);

        var corrupted = isOpen & IsCorrupted[i] & !IsExploitedByValidators[i];
        IsExploitedByValidators[i] |= corrupted;
        ForgedProofs.RollupTrustAssumptions.Step(tick, i, Vec.Where(isProven, headerGas));
        var openSeconds = Vec.Where(isOpen & !Theft.IsDraining[i], tick.Seconds);
        var maxTheft = Escrow.MaxTheft(i);
        var forged = ForgedProofs.Step(tick, i, tick.Uniform(ForgeryDraw, i), openSeconds, maxTheft, CorruptionRate[i]);
        var claim = Vec.Select(corrupted, maxTheft, p.Forgeries.ClaimShare * maxTheft);
        Escrow.AcceptFalseMessages(i, corrupted | forged, corrupted & IsBribed[i], claim);
        Escrow.Drain(tick, i, Theft, isOpen);

        // The queue counts the length of a stoppage of the provers, so the proving time must not count it again.
        var provingTime = ForgedProofs.RollupTrustAssumptions.ProvingTime[i];
        UsualProvingTime[i] = Vec.Select(ProverIsOperating[i], provingTime, UsualProvingTime[i]);
        var verificationTime = 0.5 * p.HeaderInterval + UsualProvingTime[i] + p.Forgeries.ExecutionDelay;
        var isVerified = !ForgedProofs.IsFrozen[i] & ProverIsOperating[i];
        Escrow.Transfer(tick, i, ArrivalDraw, isVerified & Escrow.Hosting.IsUp(i), verificationTime);

        // The slowest transfer has just missed a header.
        Escrow.DelayMax[i] += 0.5 * p.HeaderInterval;
        Escrow.Publish(tick, i, Theft.StolenFunds.Stolen[i], isHidden: Theft.IsDraining[i]);
        Escrow.RunningCost[i] += Gas.Compute(i, 1) * GasUsed[i] + ForgedProofs.RollupTrustAssumptions.ProofCost[i];
        ForgedProofs.RollupTrustAssumptions.ExpectedLoss[i] += Escrow.GetExpectedLoss(tick, i, Theft);
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self)
    {
        var maxTheft = Escrow.MaxTheft(0)[0];
        double? corruptionRate = self.GetTargets("stake").Count > 0 ? CorruptionRate[0][0] : null;
        return
        [
            new AttackRoute("source validators", "a third of the source chain's stake", maxTheft, corruptionRate),
            .. ForgedProofs.GetRoutes(self, maxTheft),
            .. Escrow.GetRoutes(self, Theft),
            .. Theft.UpgradeOwner.GetRoutes(self, p.Escrow.Tvl),
        ];
    }
}
