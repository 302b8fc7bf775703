using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Rollups;

/// <summary>Rollup whose state roots become final when a challenge window passes undisputed.</summary>
/// <remarks>
/// <para>
/// A state root is posted every postInterval while the parent chain is up, provided that the sequencer is up or users
/// force their transactions through the parent chain. V is the value locked, including pending withdrawals.
/// </para>
/// <code>
/// fraudulent claim = claimShare * V
/// stolen           = min(fraudulent claim, V)
/// withdrawal wait  = challenge window + airgap
/// </code>
/// <para>
/// With a prover, a fraudulent claim also needs a forged proof. A refuted claim loses its bond. An accepted claim
/// steals from all holders pro rata, unless a council freezes it within the withdrawal wait. Withdrawals that have
/// waited are paid at the rate exitCapacity. The wait is suspended while the parent chain is down or a dispute is open.
/// </para>
/// <para>
/// Pending withdrawals are grouped into cohorts. A dispute is simulated block by block. It pauses all withdrawals,
/// because all later roots build on the disputed one. A dispute that opens and closes within one tick pauses none.
/// </para>
/// <para>
/// The expected loss counts bugs, hostile upgrades, corrupt validators and failures of the watchers and of the dispute
/// game at their rates. Losses to the scenario, to a parent rollup's thefts, and to claims that win through censorship
/// or congestion are counted as simulated.
/// </para>
/// <para>Source: derived for this model. See the parts for disputes, withdrawals and the sequencer.</para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 2B USD, window: 7d,
///     watchers: 5}
/// </code></example>
[Component("optimistic-rollup", Family.Rollups)]
[Protocol(
    "Arbitrum", "Optimism", "OP Stack", "Base", Scope = "Generic model. Set the chain's own window, bonds and delays.")]
[Slot("council", "Council that can freeze a fraudulent claim during its delay, but not the exploit of a bug. A thief "
    + "with its keys upgrades the contracts and takes everything.")]
[Slot("prover", "Provers whose queue delays withdrawals, whose cost the rollup pays, and whose flaws allow a theft.")]
[Slot("chain", "Parent chain on which the rollup settles. Its halts, finality, queue and gas price reach the rollup, "
    + "as does a theft by its validators or from a parent rollup. Its reorganisations do not.")]
[Slot("dataLayer", "Chain whose blob fee the rollup pays for its data. Without it, that is the parent chain. While "
    + "it is halted, no batch is posted and new withdrawals wait. Withheld data is not modelled.")]
[NeedsFirstHost]
[DefiningMechanism(
    "the challenge of false claims",
    "window", "watchers", "watcherPresence", "detectionTime", "disputeErrorProbability")]
[MainParameters(
    "tvl", "window", "watchers", "bond", "challengeBond", "airgap", "watcherPresence", "forcedDelay",
    "sequencerUptime", "sequencerRepair")]
[MainMeasures("fraudAccepted", "expectedLoss", "withdrawalDelay", "lockedCost")]
[HasOneOwner]
public sealed class OptimisticRollup(OptimisticRollup.Parameters p) : Component, IDepthProvider
{
    private const int FreezeDraw = 6;

    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters : IAttackRoutes, IExactFigures
    {
        /// <summary>Fraudulent claims and the dispute game.</summary>
        public DisputesParameters Disputes { get; init; } = new();

        /// <summary>The sequencer that produces the rollup's blocks.</summary>
        public SequencerParameters Sequencer { get; init; } = new();

        /// <summary>Locked value and withdrawals.</summary>
        public WithdrawalParameters Exits { get; init; } = new();

        /// <summary>Ownership of the contracts.</summary>
        public OwnerParameters Owner { get; init; } = new();

        /// <summary>Bugs in the contracts.</summary>
        public BugParameters Bugs { get; init; } = new();

        /// <summary>
        /// Delay between the resolution of a claim and the release of funds (302,400 s in the OP Stack).
        /// </summary>
        [RiskTerm(Looser.Lower)] [DelaysLosses(FollowsAttack = true)]
        [Bounds(0, 5_184_000)] public Quantity<Second> Airgap { get; init; } = new(0);

        /// <summary>Time between state roots.</summary>
        [DelaysLosses(FollowsAttack = true)]
        [Bounds(1, 604_800)] public Quantity<Second> PostInterval { get; init; } = new(3600);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            Exits.Tvl > 0 ? InitialRoutes.List<OptimisticRollup>(self, started => started.ListRoutes(self)) : [];

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) => UpgradeOwner.GetFigures(self, this);
    }

    /// <summary>The sequencer that produces the rollup's blocks.</summary>
    public Sequencer Sequencer { get; } = new(p.Sequencer);

    /// <summary>Bugs and hostile upgrades.</summary>
    public RollupContracts RollupContracts { get; } = new(p.Bugs, p.Owner);

    /// <summary>Fraudulent claims and the dispute game.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, p.Exits.CapitalCost);

    /// <summary>Locked value and withdrawals.</summary>
    public Withdrawals Withdrawals { get; } = new(p.Exits, p.Disputes.Window + p.Airgap);

    /// <summary>Optional validity proofs for claims, and the council that can upgrade the contracts.</summary>
    public RollupTrustAssumptions RollupTrustAssumptions { get; } = new();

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
        RollupTrustAssumptions.Start(i);
        Sequencer.ChainPorts.FinalityDelay[i] = p.Disputes.Window;
        Disputes.Claimable[i] = Withdrawals.Total(i);
    }

    protected override void BeginTick(in Tick tick)
    {
        Sequencer.Begin(tick);
        Disputes.Begin(tick);
        Withdrawals.Begin(tick, p.Disputes.FraudRate * Disputes.EstimatedFraudProbability);
    }

    protected override void Step(in Tick tick, int i)
    {
        Withdrawals.Open(i);
        var draws = tick.Words(0, i);
        var chainUp = Sequencer.Step(tick, i, draws.Uniform0);
        RollupTrustAssumptions.Step(tick, i, Sequencer.Executed(i, tick.Seconds));

        var stagedLoss = RollupContracts.Step(tick, i, Withdrawals, chainUp);
        var total = Withdrawals.Total(i);
        var canClaim = !Disputes.ClaimIsLive[i];
        Disputes.Open(tick, i, draws.Uniform1, total, RollupTrustAssumptions.DeployedForgeryCost[i]);
        Disputes.StepGriefing(i, tick.Words(1, i).Uniform1, Vec.Where(Sequencer.ChainIsUp[i], tick.Seconds));
        var claimSucceeds = EscapesFreeze(tick, i, Disputes.SimulateDispute(tick, i, chainUp));
        var claimLoss = Withdrawals.RealiseLoss(i, claimSucceeds, Disputes.Claim[i]);

        Disputes.Publish(i);
        Withdraw(tick, i, chainUp);
        PublishExpectedLoss(tick, i, canClaim);
        stagedLoss += Vec.Where(Disputes.IsOutsideFraudProbability[i], claimLoss);
        RollupTrustAssumptions.ExpectedLoss[i] += stagedLoss;
        Sequencer.ChainPorts.Condition.HeldShare[i] = Withdrawals.KnownBacking[i];
        Sequencer.ChainPorts.PublishCondition(i);
    }

    private void Withdraw(in Tick tick, int i, Mask chainUp)
    {
        var trust = RollupTrustAssumptions;
        var interval = Vec.Max(p.PostInterval, trust.ProofInterval[i]);
        var timeToRoot = Sequencer.GetPostingWait(i) + 0.5 * interval;
        var rootAge = timeToRoot + trust.ProofAge[i] + Sequencer.ChainFinality[i];
        var isHeld = Disputes.IsDisputed[i] | Disputes.IsGriefed[i] | !trust.ProofsAreVerified[i];
        var requested = Withdrawals.Step(tick, i, chainUp, rootAge, isHeld);
        var finality = Sequencer.FinalityAfter(i, Withdrawals.Paused[i]);
        Sequencer.ChainPorts.FinalityDelay[i] = timeToRoot + trust.TimeToProof(i) + finality + p.Disputes.Window;
        var wait = Sequencer.ChainPorts.FinalityDelay[i] + p.Airgap;
        Withdrawals.Publish(tick, i, requested, (wait, finality - Sequencer.ChainFinality[i]), interval);
    }

    private void PublishExpectedLoss(in Tick tick, int i, Mask canClaim)
    {
        var value = Withdrawals.Total(i);
        var attemptedShare = Disputes.AttackerShare(value, RollupTrustAssumptions.DeployedForgeryCost[i]);
        attemptedShare = Vec.Where(canClaim, attemptedShare);
        var lossPerAttempt = ProbabilityNotFrozen(i) * (Disputes.EstimatedFraudProbability * p.Disputes.ClaimShare);
        RollupTrustAssumptions.Publish(
            tick, i, value, p.Disputes.FraudRate, attemptedShare, lossPerAttempt, RollupContracts.GetLossRate(i));
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self)
    {
        var attemptedShare = Disputes.AttackerShare(p.Exits.Tvl, RollupTrustAssumptions.DeployedForgeryCost[0]);
        var attempts = RollupTrustAssumptions.GetClaimRate(0, p.Disputes.FraudRate, attemptedShare)[0];
        var notFrozen = ProbabilityNotFrozen(0)[0];
        var fraudRate = attempts * Disputes.EstimatedFraudProbability * notFrozen;
        var needsProof = self.GetTargets("prover").Count > 0;
        var proof = needsProof ? ", a forged proof" : "";
        var freeze = notFrozen < 1 ? ", no freeze" : "";
        var claims = DisputeRoutes.List(self, p.Disputes, p.Exits.Tvl, fraudRate).Select(route => route with
        {
            Needs = route.Needs + proof + freeze,
            HasDefence = route.HasDefence || needsProof || notFrozen < 1,
        });
        return [.. RollupContracts.GetRoutes(self, p.Exits.Tvl), .. claims];
    }

    /// <summary>
    /// Returns the paths on which a winning claim is not frozen by the council before funds are released.
    /// </summary>
    private Mask EscapesFreeze(in Tick tick, int i, Mask won) =>
        won.None ? won : won & (tick.Uniform(FreezeDraw, i) <= ProbabilityNotFrozen(i));

    private Vec ProbabilityNotFrozen(int i) =>
        RollupTrustAssumptions.ProbabilityNotFrozen(i, p.Disputes.Window + p.Airgap);
}
