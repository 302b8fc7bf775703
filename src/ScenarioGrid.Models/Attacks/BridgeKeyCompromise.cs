using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// Funded attack on the keys of a bridge, which raises the breach rate of every key holder while it lasts.
/// </summary>
/// <remarks>
/// <para>
/// A rational attacker starts at the onset if P * prize exceeds the spending over T. T is the duration that the budget
/// can fund, r is addedBreachRate and h is the tick length. M is the mean time until enough organisations are breached
/// at once, given the bridge's key rotation.
/// </para>
/// <code>
/// breached      ~ Binomial(intact organisations, 1 - exp(-r * T))
/// P             = min(Pr(breached >= breaches needed), 1 - exp(-T / M))
/// paid per tick = min(spending * h, budget - cost)
/// applied rate  = r * paid per tick / (spending * h)
/// profit        = stolen since the onset - cost
/// </code>
/// <para>
/// The attack runs until its duration ends, the budget is spent or a theft occurs. It succeeds if anything is stolen
/// after the onset.
/// </para>
/// <para>
/// The breaches that a tick pays for reach the bridge in the next tick, at a rate that keeps their expected number. Any
/// theft after the onset is attributed to the attacker. Compromised keys remain compromised when the attack ends.
/// </para>
/// <para>
/// Source: the cost and gain comparison common to all attacks, derived for this model. See also the post-mortem of
/// Ronin.
/// </para>
/// </remarks>
[Component("bridge-key-compromise", Family.Attacks)]
public sealed class BridgeKeyCompromise(BridgeKeyCompromise.Parameters p) : Attack
{
    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters
    {
        /// <summary>
        /// Additional breaches per year of each organisation while the attack is fully funded (unverified).
        /// </summary>
        [Bounds(0, 100_000), AttackResource] public Quantity<PerYear> AddedBreachRate { get; init; } = new(5);

        /// <summary>Duration of the attack (unverified).</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> For { get; init; } = new(7_776_000);

        /// <summary>Attacker's spending rate. The default is 20,000 USD a day (unverified).</summary>
        [Bounds(0, 1e9), AttackResource] public Quantity<UsdPerSecond> Spending { get; init; } = new(20_000 / 86_400.0);

        /// <summary>Maximum total spending.</summary>
        [Bounds(0, 1e12), AttackResource] public Quantity<Usd> Budget { get; init; } = new(2_000_000);

        /// <summary>True if the attack starts only when it is expected to be profitable.</summary>
        public bool Rational { get; init; } = true;
    }

    /// <summary>Value stolen from the bridge so far.</summary>
    [ExclusiveReader] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Number of organisations with at least one uncompromised key.</summary>
    public Lane<Count> TargetIntactOrganisations { get; } = Lane.Input<Count>("target.intactOrganisations");

    /// <summary>Number of further breaches needed to reach the signature threshold.</summary>
    public Lane<Count> TargetBreachesNeeded { get; } = Lane.Input<Count>("target.breachesNeeded");

    /// <summary>Key rotations per year of a breached organisation.</summary>
    public Lane<PerYear> TargetRenewals { get; } = Lane.Input<PerYear>("target.renewals");

    /// <summary>Net gain from a theft.</summary>
    public Lane<Usd> TargetPrize { get; } = Lane.Input<Usd>("target.prize");

    /// <summary>Time from the use of stolen keys to the loss: a council's upgrade delay, otherwise 0.</summary>
    public Lane<Second> TargetDelay { get; } = Lane.Input<Second>("target.upgradeWait?", fallback: 0);

    /// <summary>Additional breach rate applied to each organisation of the bridge.</summary>
    public Lane<PerYear> Hazard { get; } = Lane.Push<PerYear>("target.compromiseRate");

    /// <summary>Value stolen before the onset.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Attacker's cumulative spending.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value stolen since the onset, minus the cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Duration of the attack that the budget can fund, in seconds.</summary>
    private double FundedDuration => p.Spending > 0 ? Math.Min(p.For, p.Budget / p.Spending) : p.For;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(GetResponseTime(blockSeconds), blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => FundedDuration + TargetDelay[0][0];

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(tick, i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        var isActive = tick.Start >= Onset && tick.Start < Onset + p.For;
        if (tick.PreviousStart < Onset)
        {
            StolenBefore[i] = TargetStolen[i];
            if (isActive)
            {
                Decide(i);
            }
        }

        var stolen = TargetStolen[i] - StolenBefore[i];
        var isAttacking = !(stolen > 0) & Attempted[i];
        var activeSeconds = isActive ? Math.Min(tick.Seconds, Onset + p.For - tick.Start) : 0;
        var fullSpending = p.Spending * activeSeconds;
        var paid = Vec.Where(isAttacking, Vec.Min(fullSpending, Vec.Max(p.Budget - Cost[i], 0)));
        var fundedShare = fullSpending > 0 ? paid / fullSpending : 1;
        Hazard[i] = Vec.Where(isAttacking, p.AddedBreachRate * fundedShare * (activeSeconds / tick.NextSeconds));
        Cost[i] += paid;
        Profit[i] = stolen - Cost[i];
        Success[i] = stolen > 0;
    }

    /// <summary>
    /// Returns the paths on which the scenario ends before the funded duration and the target's delay have passed, or
    /// while the attacker holds enough keys and has not used them yet.
    /// </summary>
    private Mask IsUnfinished(in Tick tick, int i)
    {
        // The added breach rate reaches the target one tick later, so even the shortest attack takes two ticks.
        var isCutShort = (Onset + FundedDuration + TargetDelay[i] > tick.End) | (Onset > tick.PreviousStart);
        var holdsKeys = (TargetBreachesNeeded[i] <= 0) & (TargetPrize[i] > 0);
        var isOutOfReach = Vec.Equal(BlockedBy[i], (int)AttackBlocker.Unreachable);
        return Attempted[i] & (holdsKeys | (isCutShort & !isOutOfReach));
    }

    /// <summary>Decides once, at the onset, whether to attack.</summary>
    private void Decide(int i)
    {
        var time = FundedDuration;
        var expectedGain = ExpectedGain(i, time);
        var isProfitable = expectedGain > p.Spending * time;
        var isProfitableWithoutBudget = ExpectedGain(i, p.For) > p.Spending * p.For;
        var reason = Vec.Select(
            isProfitableWithoutBudget, (int)AttackBlocker.InsufficientBudget, (int)AttackBlocker.Cost);
        var blocker = Vec.Where(!isProfitable, reason);
        BlockedBy[i] = Vec.Select(expectedGain <= 0, (int)AttackBlocker.Unreachable, blocker);
        Attempted[i] = isProfitable | !p.Rational;
    }

    /// <summary>Returns the expected gain from an attack of the given duration.</summary>
    private Vec ExpectedGain(int i, double seconds)
    {
        Span<double> probability = stackalloc double[Vec.Width];
        for (var path = 0; path < Vec.Width; path++)
        {
            probability[path] = SuccessProbability(
                (int)TargetIntactOrganisations[i][path], (int)TargetBreachesNeeded[i][path], p.AddedBreachRate,
                TargetRenewals[i][path], seconds / Tick.SecondsPerYear);
        }

        return TargetPrize[i] * Vec.Load(probability, 0);
    }

    /// <summary>
    /// Estimates the probability that enough organisations are breached at once within the given time. The result is
    /// the smaller of two overestimates: one is exact without key rotation, and the other with fast rotation.
    /// </summary>
    private static double SuccessProbability(int intact, int needed, double breachRate, double renewals, double years)
    {
        if (needed <= 0 || needed > intact || breachRate <= 0)
        {
            return needed <= 0 ? 1 : 0;
        }

        var withoutRotation = BinomialTail.AtLeast(intact, needed, -LaneMath.Expm1(-breachRate * years));
        var meanTime = BirthDeath.MeanFirstPassageTime(intact, needed, breachRate, renewals);
        return Math.Min(withoutRotation, -LaneMath.Expm1(-years / meanTime));
    }
}
