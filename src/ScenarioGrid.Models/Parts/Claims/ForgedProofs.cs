namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Parameters of <see cref="ForgedProofs"/>.</summary>
public sealed record ForgeryParameters : PartParameters
{
    /// <summary>Delay between a proof and the release of funds (ZKsync: 21 h, later 3 h).</summary>
    [RiskTerm(Looser.Lower)] [DelaysLosses(FollowsAttack = true)]
    [Bounds(0, 5_184_000)] public Quantity<Second> ExecutionDelay { get; init; } = new(0);

    /// <summary>
    /// Maximum number of fraudulent blocks per year, reached when forging a proof is free (assumed, not calibrated).
    /// </summary>
    [Bounds(0, 100_000), Uncertain("more fraud", AdverseDirection.Higher)]
    public Quantity<PerYear> FraudulentBlockRate { get; init; } = new(12);

    /// <summary>Share of the total value that a fraudulent block would steal.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> ClaimShare { get; init; } = new(1);

    /// <summary>
    /// Exponent of the logit decision to forge a proof. At 0, half of the possible attempts are made regardless of
    /// profit. At 32, almost only the profitable ones are made.
    /// </summary>
    [DisplayName("sensitivity of attackers to profit")]
    [Bounds(0, 32)] public Quantity<Number> Rationality { get; init; } = new(4);
}

/// <summary>
/// Fraudulent blocks with forged validity proofs, which a security council may freeze before they pay out.
/// </summary>
/// <remarks>
/// <code>
/// fraudProbability = o + (1 - o) * exp(-D / m)                 1 without a council
/// expected gain    = fraudProbability * claimShare * value at stake
/// attempt rate     = fraudulentBlockRate / (1 + (cost of a forgery / expected gain)^rationality)
/// </code>
/// <para>
/// D is the execution delay, m the council's mean reaction time and o the probability that it misses the block. A
/// freeze blocks all withdrawals until an upgrade has made forgery unprofitable. No attempt is made, or counted in the
/// expected loss, during a freeze or while another is pending.
/// </para>
/// </remarks>
public sealed class ForgedProofs(ForgeryParameters p) : Part
{
    private const int DelayDraw = 1;

    private double _attemptProbability;

    /// <summary>The rollup's proof system and the council that can upgrade its contracts.</summary>
    public RollupTrustAssumptions RollupTrustAssumptions { get; } = new();

    /// <summary>The fraudulent block that is waiting for its execution delay to expire.</summary>
    public InterventionWindow FraudulentBlock { get; } = new();

    /// <summary>Probability that a fraudulent block submitted now is not frozen in time.</summary>
    [DisplayName("probability that a fraudulent block succeeds")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> FraudProbability { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>True while withdrawals are frozen.</summary>
    [DisplayName("share of time frozen")]
    public FlagLane IsFrozen { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Initialises the state from the current cost of forging a proof.</summary>
    public void Start(int i)
    {
        RollupTrustAssumptions.Start(i);
        FraudProbability[i] = RollupTrustAssumptions.ProbabilityNotFrozen(i, p.ExecutionDelay);
    }

    /// <summary>Computes the probability of an attempt in this tick.</summary>
    public void Begin(in Tick tick) => _attemptProbability = -LaneMath.Expm1(-p.FraudulentBlockRate * tick.Years);

    /// <summary>Starts fraudulent blocks where they are profitable and advances the pending ones.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="uniform">Uniform draw that decides whether an attempt is made.</param>
    /// <param name="running">Seconds of the tick during which the execution delay runs.</param>
    /// <param name="value">Value at stake, in USD.</param>
    /// <param name="others">Annual rate of total losses from other causes.</param>
    /// <returns>The paths on which a fraudulent block takes effect.</returns>
    public Mask Step(in Tick tick, int i, Vec uniform, Vec running, Vec value, Vec others = default)
    {
        FraudProbability[i] = RollupTrustAssumptions.ProbabilityNotFrozen(i, p.ExecutionDelay);
        var attackerShare = GetAttackerShare(i, value);
        var taken = FraudProbability[i] * p.ClaimShare;
        RollupTrustAssumptions.Publish(tick, i, value, p.FraudulentBlockRate, tempted: 0, taken, others);

        var succeeds = FraudulentBlock.Step(i, running, tick.Seconds, out var stopped);
        var frozen = stopped | succeeds | (IsFrozen[i] & (attackerShare >= 0.5));
        IsFrozen[i] = frozen;
        var startProbability = Vec.Where(!frozen & !FraudulentBlock.IsPending[i], _attemptProbability * attackerShare);

        // Forgery is free only after a random break, which the expected loss already counts at its rate.
        var hasCost = RollupTrustAssumptions.DeployedForgeryCost[i] > 0;
        RollupTrustAssumptions.ExpectedLoss[i] += Vec.Where(hasCost, startProbability * taken * value);
        var starts = uniform < startProbability;
        if (starts.Any)
        {
            var reactionTime = RollupTrustAssumptions.Reaction[i];
            var missProbability = RollupTrustAssumptions.CouncilMissProbability[i];
            var draw = tick.Uniform(DelayDraw, i);
            FraudulentBlock.Begin(i, starts, p.ExecutionDelay, reactionTime, missProbability, draw);
        }

        return succeeds;
    }

    /// <summary>Returns the route of a forged proof, if a prover is connected.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double value)
    {
        if (self.GetTargets("prover") is [var prover])
        {
            var attempts = RollupTrustAssumptions.GetClaimRate(0, p.FraudulentBlockRate, GetAttackerShare(0, value));
            var rate = attempts[0] * FraudProbability[0][0];
            yield return new AttackRoute("forged proofs", "a broken proof system", p.ClaimShare * value, rate);
        }
    }

    private Vec GetAttackerShare(int i, Vec value)
    {
        var expectedGain = FraudProbability[i] * p.ClaimShare * value;

        // Without a prover there is nothing to forge.
        var hasProver = RollupTrustAssumptions.ProvingTime[i] > 0;
        var forgeryCost = RollupTrustAssumptions.DeployedForgeryCost[i];
        return Vec.Where(hasProver, LogitAttackChoice.Share(forgeryCost, expectedGain, p.Rationality));
    }
}
