using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Rollups;

/// <summary>
/// Rollup whose state roots are accepted once a validity proof is verified. Withdrawals wait for a further delay,
/// during which a council can intervene.
/// </summary>
/// <remarks>
/// <para>
/// A state root is posted whenever the prover has a proof and the parent chain is up, provided that the sequencer is up
/// or users force their transactions through the parent chain. For fraudulent blocks and freezes, see
/// <see cref="ForgedProofs"/>.
/// </para>
/// <code>
/// finality delay = proving time + usual finality of the parent chain + time frozen, halted or without finality
/// stolen         = claimShare * value locked      per fraudulent block that is not frozen within executionDelay
/// </code>
/// <para>
/// The upgrade delay is a trade-off. A long delay leaves a broken verifier in place and the rollup frozen. Without a
/// delay, an attacker who steals the council's keys can take everything immediately.
/// </para>
/// <para>
/// Pending withdrawals are grouped into cohorts. The rollup keeps running during a freeze, and only withdrawals wait.
/// False alarms are not modelled.
/// </para>
/// <para>
/// Sources: ZKsync's delay of 21 h, and the proposal to cut it to 3 h (ZIP-2, 2024). The equations are derived for this
/// model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   provers: {kind: prover-fleet}
///   rollup: {kind: validity-rollup, chain: ethereum, prover: provers,
///     tvl: 2B USD, executionDelay: 3h}
/// </code></example>
[Component("validity-rollup", Family.Rollups)]
[RequiresAnySlot("prover")]
[Protocol(
    "ZKsync", "Starknet", "Scroll", "Linea", Scope = "Generic model. Set the chain's own delays and proof system.")]
[Slot("council", "Council that can freeze a fraudulent claim during its delay, but not the exploit of a bug. A thief "
    + "with its keys upgrades the contracts and takes everything.")]
[Slot("prover", "Provers whose queue delays withdrawals, whose cost the rollup pays, and whose flaws allow a theft.")]
[Slot("chain", "Parent chain on which the rollup settles. Its halts, finality, queue and gas price reach the rollup, "
    + "as does a theft by its validators or from a parent rollup. Its reorganisations do not.")]
[Slot("dataLayer", "Chain whose blob fee the rollup pays for its data. Without it, that is the parent chain. While "
    + "it is halted, no batch is posted and new withdrawals wait. Withheld data is not modelled.")]
[NeedsFirstHost]
[MainParameters(
    "tvl", "executionDelay", "batchInterval", "data", "forcedDelay", "sequencerUptime", "sequencerRepair",
    "capacityPerSecond", "demandPerSecond", "exitCapacity")]
[MainMeasures("fraudAccepted", "expectedLoss", "withdrawalDelay", "transactionCost")]
[HasOneOwner]
public sealed class ValidityRollup(ValidityRollup.Parameters p) : Component, IDepthProvider
{
    private const int TickDraw = 0;

    public sealed record Parameters : IAttackRoutes, IExactFigures
    {
        /// <summary>The sequencer that produces the rollup's blocks.</summary>
        public SequencerParameters Sequencer { get; init; } = new();

        /// <summary>Locked value and withdrawals.</summary>
        public WithdrawalParameters Exits { get; init; } = new();

        /// <summary>Ownership of the contracts.</summary>
        public OwnerParameters Owner { get; init; } = new();

        /// <summary>Bugs in the contracts.</summary>
        public BugParameters Bugs { get; init; } = new();

        /// <summary>Forged proofs, and the delay during which they can be frozen.</summary>
        public ForgeryParameters Forgeries { get; init; } = new();

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            Exits.Tvl > 0 ? InitialRoutes.List<ValidityRollup>(self, started => started.ListRoutes(self)) : [];

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) => UpgradeOwner.GetFigures(self, this);
    }

    /// <summary>The sequencer that produces the rollup's blocks.</summary>
    public Sequencer Sequencer { get; } = new(p.Sequencer);

    /// <summary>Bugs and hostile upgrades.</summary>
    public RollupContracts RollupContracts { get; } = new(p.Bugs, p.Owner);

    /// <summary>Locked value and withdrawals.</summary>
    public Withdrawals Withdrawals { get; } = new(p.Exits, p.Forgeries.ExecutionDelay);

    /// <summary>Forged proofs, and the council that can freeze them.</summary>
    public ForgedProofs ForgedProofs { get; } = new(p.Forgeries);

    /// <summary>Duration of the current freeze or halt of the parent chain.</summary>
    public Lane<Second> StoppedTime { get; } = Lane.State<Second>();

    /// <summary>Longest time from a transaction's inclusion to its finality.</summary>
    [DisplayName("longest time to settle")]
    [Bounds(0)] public Lane<Second> SettlementMax { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Exits.Tvl.Value;

    /// <inheritdoc/>
    public override double? BlockSeconds => p.Sequencer.BlockTime;

    /// <inheritdoc/>
    public void PublishClaims(int i) => Sequencer.ChainPorts.PublishClaims(i);

    protected override void Start(in Tick tick, int i)
    {
        Sequencer.Start(i);
        RollupContracts.ContractBugs.Start(tick, i);
        ForgedProofs.Start(i);
        SettlementMax[i] = ForgedProofs.RollupTrustAssumptions.ProvingTime[i] + Sequencer.ChainFinality[i];
        Sequencer.ChainPorts.FinalityDelay[i] = SettlementMax[i];
    }

    protected override void BeginTick(in Tick tick)
    {
        Sequencer.Begin(tick);
        Withdrawals.Begin(tick, 0);
        ForgedProofs.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        Withdrawals.Open(i);
        var draws = tick.Words(TickDraw, i);
        var chainUp = Sequencer.Step(tick, i, draws.Uniform0);

        ForgedProofs.RollupTrustAssumptions.Step(tick, i, Sequencer.Executed(i, tick.Seconds));
        var stagedLoss = RollupContracts.Step(tick, i, Withdrawals, chainUp);
        var total = Withdrawals.Total(i);
        var upSeconds = Vec.Where(chainUp, tick.Seconds);
        var otherLossRate = RollupContracts.GetLossRate(i);
        var forgerySucceeds = ForgedProofs.Step(tick, i, draws.Uniform1, upSeconds, total, otherLossRate);
        Withdrawals.RealiseLoss(i, forgerySucceeds, p.Forgeries.ClaimShare * total);
        ForgedProofs.RollupTrustAssumptions.ExpectedLoss[i] += stagedLoss;

        Withdraw(tick, i, chainUp);
        Sequencer.ChainPorts.Condition.HeldShare[i] = Withdrawals.KnownBacking[i];
        Sequencer.ChainPorts.PublishCondition(i);
    }

    private void Withdraw(in Tick tick, int i, Mask chainUp)
    {
        var trust = ForgedProofs.RollupTrustAssumptions;
        var timeToBatch = Sequencer.GetPostingWait(i) + 0.5 * trust.ProofInterval[i];
        var rootAge = timeToBatch + trust.ProofAge[i] + Sequencer.ChainFinality[i];
        var isHeld = ForgedProofs.IsFrozen[i] | !trust.ProofsAreVerified[i];
        var requested = Withdrawals.Step(tick, i, chainUp, rootAge, isHeld);
        var finality = Sequencer.FinalityAfter(i, Withdrawals.Paused[i]);
        var wait = timeToBatch + trust.TimeToProof(i) + finality + p.Forgeries.ExecutionDelay;
        Withdrawals.Publish(tick, i, requested, (wait, finality - Sequencer.ChainFinality[i]), trust.ProofInterval[i]);

        StoppedTime[i] = Vec.Where(!chainUp | isHeld, StoppedTime[i] + tick.Seconds);
        SettlementMax[i] = trust.ProvingTime[i] + Sequencer.FinalityAfter(i, StoppedTime[i]);
        Sequencer.ChainPorts.FinalityDelay[i] = SettlementMax[i];
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self) =>
        [.. RollupContracts.GetRoutes(self, p.Exits.Tvl), .. ForgedProofs.GetRoutes(self, p.Exits.Tvl)];
}
