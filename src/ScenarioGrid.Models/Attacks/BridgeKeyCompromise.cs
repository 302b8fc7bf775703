namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// Funded attack on the keys of a bridge, which raises the breach rate of every key holder while it lasts.
/// </summary>
/// <remarks>
/// <para>
/// The attacker pays until a theft occurs or the duration T ends. Here r is addedBreachRate and h is the tick length. M
/// is the mean time until enough organisations are breached at once, given the bridge's key rotation.
/// </para>
/// <code>
/// breached        ~ Binomial(intact organisations, 1 - exp(-r * t))
/// P(t)            = min(Pr(breached >= breaches needed), 1 - exp(-t / M))
/// expected profit = P(T) * prize - spending * integral of (1 - P(t)) from 0 to T
/// paid per tick   = min(spending * h, spending * T - paid so far)
/// applied rate    = r * paid per tick / (spending * h)
/// profit          = stolen since the attack began - cost
/// </code>
/// <para>
/// At the onset, the attacker chooses the longest T that the cash funds, that is at most <c>for</c>, and whose expected
/// profit exceeds -maxLoss. After a theft it decides again for the rest of that time, with the stolen value as further
/// cash. The attack succeeds if anything is stolen after it began.
/// </para>
/// <para>
/// The breaches that a tick pays for reach the bridge in the next tick, at a rate that keeps their expected number. Any
/// theft after the attack began is attributed to the attacker. Compromised keys remain compromised when it ends.
/// </para>
/// <para>
/// Source: the cost and gain comparison common to all attacks, derived for this model. See also the post-mortem of
/// Ronin.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge}
/// stress:
///   - {at: 1h, attack: bridge-key-compromise, target: bridge, budget: 2M USD,
///      addedBreachRate: 5 /yr}
/// </code></example>
[Component("bridge-key-compromise", Family.Attacks)]
[Slot("target", "Bridge, treasury or council whose keys are attacked.")]
[MainParameters("budget", "addedBreachRate", "for", "spending", "rational", "maxLoss", "repeat")]
[MainMeasures("success", "profit", "victimLoss", "capital")]
public sealed class BridgeKeyCompromise(BridgeKeyCompromise.Parameters p) : Attack
{
    private const double MaxDuration = 315_360_000;

    /// <summary>Shortest duration that is searched, as a share of the longest.</summary>
    private const double MinSearchedDuration = 0.01;

    private readonly BreachOutlook _fundedOutlook = new(p.AddedBreachRate, p.Spending);
    private readonly BreachOutlook _unfundedOutlook = new(p.AddedBreachRate, p.Spending);

    private double _horizon;

    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters
    {
        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();

        /// <summary>
        /// Additional breaches per year of each organisation while the attack is fully funded (unverified).
        /// </summary>
        [Bounds(0, 100_000), AttackResource] public Quantity<PerYear> AddedBreachRate { get; init; } = new(5);

        /// <summary>Longest duration of the attack, including repeats (unverified).</summary>
        [DelaysNoLosses]
        [Bounds(0, MaxDuration), Tactic] public Quantity<Second> For { get; init; } = new(7_776_000);

        /// <summary>Cost of sustaining the added breach rate. The default is 20,000 USD a day (unverified).</summary>
        [Bounds(0, 1e9), AttackFact] public Quantity<UsdPerSecond> Spending { get; init; } = new(20_000 / 86_400.0);

        /// <summary>Initial cash.</summary>
        [Bounds(0, 1e12), AttackResource] public Quantity<Usd> Budget { get; init; } = new(2_000_000);

        /// <summary>True if the attacker may attack the keys again after a theft.</summary>
        [Tactic] public bool Repeat { get; init; } = true;

        /// <summary>
        /// True if the theft starts as soon as the attacker holds enough keys, regardless of the target's launchRate.
        /// </summary>
        [AttackFact] public bool Immediate { get; init; }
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

    /// <summary>1 while the attacker would use enough keys at once, and otherwise 0.</summary>
    public Lane<Count> Readiness { get; } = Lane.Push<Count>("target.readyAttackers?");

    /// <summary>Expected loss that the attacker still accepts.</summary>
    public LossAllowance LossAllowance { get; } = new(p.Attacker);

    /// <summary>Value stolen before the attack began.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Value that the attacker had stolen when it last decided whether to attack.</summary>
    public Lane<Usd> StolenAtDecision { get; } = Lane.State<Usd>();

    /// <summary>Cumulative spending at which the current attempt ends.</summary>
    public Lane<Usd> MaxCost { get; } = Lane.State<Usd>();

    /// <summary>True from the start of an attempt until a theft.</summary>
    public FlagLane IsAttacking { get; } = FlagLane.State();

    /// <summary>Attacker's cumulative spending.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value stolen since the attack began, minus the cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest planned spending of an attempt, net of earlier profit.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Value stolen from the target since the attack began.</summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Duration of the attack that the budget can fund, in seconds.</summary>
    private double FundedDuration => p.Spending > 0 ? Math.Min(p.For, p.Budget / p.Spending) : p.For;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(GetResponseTime(blockSeconds), blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => FundedDuration + TargetDelay[0][0];

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds)
    {
        var longest = Math.Clamp(_horizon - TargetDelay[0][0], MinSearchedDuration * _horizon, _horizon);
        longest = Math.Min(longest, MaxDuration);
        return [new("for", MinSearchedDuration * longest, longest, TacticScale.Logarithmic), new("repeat", 0, 1)];
    }

    protected override void Start(in Tick tick, int i) => _horizon = tick.Horizon;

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
        StolenBefore[i] = Vec.Select(Attempted[i], StolenBefore[i], TargetStolen[i]);
        var stolen = Vec.Max(TargetStolen[i] - StolenBefore[i], 0);
        var isNewTheft = stolen > VictimLoss[i];
        VictimLoss[i] = stolen;
        IsAttacking[i] &= !isNewTheft;

        var timeLeft = tick.Start >= Onset ? Math.Max(Onset + p.For - tick.Start, 0) : 0;
        var repeats = (stolen > StolenAtDecision[i]) & !isNewTheft & (TargetPrize[i] > 0) & p.Repeat;
        var decides = repeats | (tick.PreviousStart < Onset);
        if (timeLeft > 0 && decides.Any)
        {
            Decide(i, decides, timeLeft);
        }

        var activeSeconds = Math.Min(tick.Seconds, timeLeft);
        var fullSpending = p.Spending * activeSeconds;
        var paid = Vec.Where(IsAttacking[i], Vec.Min(fullSpending, Vec.Max(MaxCost[i] - Cost[i], 0)));
        var fundedShare = fullSpending > 0 ? paid / fullSpending : 1;
        Hazard[i] = Vec.Where(IsAttacking[i], p.AddedBreachRate * fundedShare * (activeSeconds / tick.NextSeconds));
        Readiness[i] = (IsAttacking[i] & p.Immediate).ToIndicator();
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

    /// <summary>Decides whether to attack, and for how long.</summary>
    private void Decide(int i, Mask decides, double timeLeft)
    {
        var cash = Vec.Max(p.Budget + VictimLoss[i] - Cost[i], 0);
        var funded = p.Spending > 0 ? Vec.Min(cash / p.Spending, timeLeft) : timeLeft;
        var plan = Plan(_fundedOutlook, i, decides, funded);
        var isFirst = decides & !Attempted[i];
        var isBlocked = isFirst & (plan.Seconds <= 0);
        var lacksBudget = Plan(_unfundedOutlook, i, isBlocked, timeLeft).Seconds > 0;
        var reason = Vec.Select(lacksBudget, (int)AttackBlocker.InsufficientBudget, (int)AttackBlocker.Cost);
        var isReachable = (TargetPrize[i] > 0) & (plan.SuccessProbability > 0);
        var blocker = Vec.Select(isReachable, Vec.Where(isBlocked, reason), (int)AttackBlocker.Unreachable);
        BlockedBy[i] = Vec.Select(isFirst, blocker, BlockedBy[i]);

        var isWaived = LossAllowance.IsWaived(Attempted[i]);
        var starts = decides & ((isReachable & (plan.Seconds > 0)) | isWaived);
        var outlay = Vec.Select(isWaived | (plan.Seconds >= funded), cash, plan.Seconds * p.Spending);
        MaxCost[i] = Vec.Select(starts, Cost[i] + outlay, MaxCost[i]);
        var planned = Vec.Min(outlay, timeLeft * p.Spending) + Cost[i] - VictimLoss[i];
        Capital[i] = Vec.Max(Capital[i], Vec.Where(starts, planned));
        LossAllowance.Record(i, starts, plan.Profit);
        StolenAtDecision[i] = Vec.Select(decides, VictimLoss[i], StolenAtDecision[i]);
        IsAttacking[i] |= starts;
        Attempted[i] |= starts;
    }

    /// <summary>Returns the longest acceptable attempt on the selected paths, and zeros on the others.</summary>
    private AttemptPlan Plan(BreachOutlook outlook, int i, Mask isSelected, Vec maxSeconds)
    {
        Span<double> seconds = stackalloc double[Vec.Width];
        Span<double> profit = stackalloc double[Vec.Width];
        Span<double> probability = stackalloc double[Vec.Width];
        var selected = isSelected.ToIndicator();
        var allowance = LossAllowance.Remaining(i);
        for (var path = 0; path < Vec.Width; path++)
        {
            (double Seconds, double Profit) attempt = default;
            if (selected[path] > 0)
            {
                var intact = (int)TargetIntactOrganisations[i][path];
                outlook.Update(intact, (int)TargetBreachesNeeded[i][path], TargetRenewals[i][path], maxSeconds[path]);
                attempt = outlook.FindLongestAttempt(TargetPrize[i][path], allowance[path]);
            }

            seconds[path] = attempt.Seconds;
            profit[path] = attempt.Profit;
            probability[path] = selected[path] > 0 ? outlook.SuccessProbability : 0;
        }

        return new AttemptPlan(Vec.Load(seconds, 0), Vec.Load(profit, 0), Vec.Load(probability, 0));
    }

    /// <param name="Seconds">Duration of the attempt, or 0 if none is acceptable.</param>
    /// <param name="Profit">Expected profit of the attempt.</param>
    /// <param name="SuccessProbability">Probability of success at the longest duration considered.</param>
    private readonly record struct AttemptPlan(Vec Seconds, Vec Profit, Vec SuccessProbability);
}
