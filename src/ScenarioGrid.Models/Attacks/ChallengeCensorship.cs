using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// Fraudulent claim on an optimistic rollup, bridge or oracle. It wins by exhausting the defenders' bonds, or by bribes
/// to block builders to censor the challenges.
/// </summary>
/// <remarks>
/// <para>
/// The claim is made at the onset. The defender must get k transactions (moves) included within the challenge window,
/// and can tip 1 / k of its budget for each. N is the number of uncensored blocks in the window.
/// </para>
/// <code>
/// P(success)      = 1 - (1 - Pr(Poisson(N) &lt; k)) * (1 - P0)
/// expected profit = P(success) * min(claim, value locked) - payments - (1 - P(success)) * bond
/// price per block = max(paymentPerBlock, defenderBudget / k)
/// censorship      = (share of the tick's blocks that the budget still covers) * (1 - honestIncluders)^16
/// profit          = stolen since the onset - payments - bonds slashed since the onset
/// </code>
/// <para>
/// With more cash than resourceRatio * defenderBudget, the attacker opens more disputes than the defenders can fund. It
/// then wins without bribes, and recovers its bonds. A rollup's council can still freeze the claim.
/// </para>
/// <para>
/// With less, it censors as much of the window as the cash covers if the expected profit then exceeds -maxLoss.
/// Otherwise it makes the claim without censorship if that meets the same condition. After a successful claim it
/// decides again, with the stolen value as further cash, if another claim can become final within the scenario.
/// </para>
/// <para>
/// Payments are made one tick ahead for all of its blocks, so the last tick of a claim is paid in full. P0 is the
/// target's probability that its watchers are offline or too slow. If the rollup already has an open claim, that claim
/// is attributed to the attacker.
/// </para>
/// <para>
/// The price per block follows from a bidding game in which censored tips are refunded. Let f(T, k) be the attacker's
/// winning budget divided by the defender's, with T blocks left and k moves needed. The solution of the following
/// equations is f(T, k) = T / k.
/// </para>
/// <code>
/// f(0, k) = 0
/// f(T, 1) = T
/// f(T, k) = f(T, k - 1) * (1 + f(T - 1, k)) / (1 + f(T, k - 1))
/// </code>
/// <para>
/// Source: the bidding game is derived for this model, and is linear in the budget as in Berger et al., "Economic
/// Censorship Games in Fraud Proofs", arXiv:2502.20334. Inclusion lists: EIP-7805 (committee of 16).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 2B USD}
/// stress:
///   - {at: 1h, attack: challenge-censorship, target: rollup, budget: 50M USD,
///      claim: 1B USD}
/// </code></example>
[Component("challenge-censorship", Family.Attacks)]
[ShockPhrase("an attacker claims a false state and censors its challengers")]
[Slot(
    "target",
    "Protocol whose challenges are censored while a false claim is open. A claim that succeeds is a theft from the "
    + "target, whose council can still stop it if it is a rollup. The attack changes neither the fees nor the other "
    + "transactions of its chain.")]
[MainParameters(
    "budget", "claim", "defenderBudget", "resourceRatio", "honestIncluders", "paymentPerBlock", "rational", "maxLoss",
    "repeat")]
[MainMeasures("success", "profit", "victimLoss", "capital")]
public sealed class ChallengeCensorship(ChallengeCensorship.Parameters p) : Attack
{
    private const double Waiting = 0;
    private const double Claimed = 1;
    private const double Decided = 2;
    private const double MaxClaim = 1e12;

    /// <summary>The smallest claim that a search tries, as a share of the value locked (assumed).</summary>
    private const double SmallestSearchedClaim = 0.1;

    /// <summary>Share of the challenges in a block that a bribe can exclude.</summary>
    private readonly double _censoredShare = p.CensoredShare;

    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters : IDisputeAttack
    {
        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();

        /// <summary>Initial cash for bribes and for the bonds of disputes. The claim's own bond is extra.</summary>
        [Bounds(0, 1e12), AttackResource] public Quantity<Usd> Budget { get; init; } = new(50_000_000);

        /// <summary>Value of the fraudulent claim. It is capped at the value locked.</summary>
        [Bounds(0, MaxClaim), Tactic] public Quantity<Usd> Claim { get; init; } = new(1_000_000_000);

        /// <summary>Minimum payment for excluding the challenges from one block (unverified).</summary>
        [Bounds(0, 1e9), AttackFact] public Quantity<Usd> PaymentPerBlock { get; init; } = new(500);

        /// <summary>Honest party's budget for tips and bonds (unverified).</summary>
        [Bounds(0, 1e12), AttackFact] public Quantity<Usd> DefenderBudget { get; init; } = new(100_000);

        /// <summary>
        /// Bonds that the attacker must post per dollar of the defenders' bonds: 6.46 in Arbitrum's "Economics of
        /// Disputes in BoLD", and about 1 in the OP Stack (calculated). Use none if bonds cannot be exhausted, as with
        /// permissioned proposers.
        /// </summary>
        [Sourced("BoLD")] [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e6, AllowsNone = true), AttackFact]
        public Quantity<Number> ResourceRatio { get; init; } = new(6.46);

        /// <summary>
        /// Share of honest members in the inclusion list committee of 16. Use 0 for a chain without inclusion lists.
        /// </summary>
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> HonestIncluders { get; init; } = new(0);

        /// <summary>True if the attacker may make another claim after a successful one.</summary>
        [Tactic] public bool Repeat { get; init; } = true;

        /// <inheritdoc/>
        public double ExhaustionCapital => ResourceRatio.IsNone ? Quantity.None : ResourceRatio * DefenderBudget;

        /// <inheritdoc/>
        public double CensoredShare => 1 - InclusionListProbability(HonestIncluders);

        /// <summary>Returns the minimum payment, or the tip that the defender can afford if that is higher.</summary>
        public Vec GetBlockPrice(Vec moves) =>
            Vec.Max(DefenderBudget * BribeRatio(1, Vec.Max(moves, 1)), PaymentPerBlock);
    }

    /// <summary>True while the rollup has an open fraudulent claim.</summary>
    public FlagLane ClaimIsLive { get; } = FlagLane.Input("target.claimIsLive");

    /// <summary>Value stolen from the rollup so far.</summary>
    [ExclusiveReader] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Cumulative bonds slashed from fraudulent claims.</summary>
    public Lane<Usd> TargetSlashed { get; } = Lane.Input<Usd>("target.slashed");

    /// <summary>Value locked in the rollup.</summary>
    public Lane<Usd> TargetValue { get; } = Lane.Input<Usd>("target.claimable");

    /// <summary>Bond that a refuted claim loses.</summary>
    public Lane<Usd> TargetBond { get; } = Lane.Input<Usd>("target.claimBond");

    /// <summary>Number of moves that the honest party must get included.</summary>
    public Lane<Count> TargetMoves { get; } = Lane.Input<Count>("target.movesToRefute");

    /// <summary>Time within which a claim must be refuted.</summary>
    public Lane<Second> TargetWindow { get; } = Lane.Input<Second>("target.claimWindow");

    /// <summary>Time until a claim made now is final.</summary>
    public Lane<Second> TargetFinality { get; } = Lane.Input<Second>("target.finalityDelay");

    /// <summary>Probability that a fraudulent claim succeeds without censorship.</summary>
    public Lane<Fraction> TargetFraudProbability { get; } = Lane.Input<Fraction>("target.fraudProbability");

    /// <summary>Blocks that the parent chain produces per second.</summary>
    public Lane<PerSecond> BlockRate { get; } = Lane.Input<PerSecond>("target/chain.blockRate");

    /// <summary>Share of challenge transactions that are censored.</summary>
    public Lane<Fraction> Censorship { get; } = Lane.Push<Fraction>("target.censorship");

    /// <summary>Value of the claim, in the tick in which it is made.</summary>
    public Lane<Usd> FraudClaim { get; } = Lane.Push<Usd>("target.fraudClaim");

    /// <summary>Expected loss that the attacker still accepts.</summary>
    public LossAllowance LossAllowance { get; } = new(p.Attacker);

    /// <summary>Phase of the attack: 0 before the claim, 1 while it may be open, 2 once it is decided.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>True where the claim was made too late to become final before the scenario ends.</summary>
    public FlagLane IsTooLate { get; } = FlagLane.State();

    /// <summary>True where the defenders cannot fund their moves against the latest claim.</summary>
    public FlagLane IsExhausting { get; } = FlagLane.State();

    /// <summary>Value stolen before the onset.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Bonds slashed before the onset.</summary>
    public Lane<Usd> SlashedBefore { get; } = Lane.State<Usd>();

    /// <summary>Payments to builders so far.</summary>
    public Lane<Usd> Paid { get; } = Lane.State<Usd>();

    /// <summary>Value at which the payments so far end the censorship of the current claim.</summary>
    public Lane<Usd> MaxPaid { get; } = Lane.State<Usd>();

    /// <summary>Value that the attacker had stolen when it last decided whether to make a claim.</summary>
    public Lane<Usd> StolenAtDecision { get; } = Lane.State<Usd>();

    /// <summary>Cumulative payments to builders, plus any slashed bond.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative number of blocks that the attacker has paid to censor.</summary>
    [Bounds(0)] public Lane<Block> BlocksCensored { get; } = Lane.Output<Block>(0, Aggregation.Final);

    /// <summary>Estimated cost of censoring the whole window of the first claim, or 0 if bonds win it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Potential gain of the first claim.</summary>
    [Bounds(0)] public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value stolen since the onset, minus the cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest sum of the bonds and the planned payments of a claim, net of earlier profit.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Value stolen from the target since the attacker's first claim.</summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Returns the probability that a committee of 16 has an honest member, who puts the challenge on an inclusion
    /// list.
    /// </summary>
    public static double InclusionListProbability(double honestShare) => 1 - LaneMath.Pow(1 - honestShare, 16);

    /// <summary>
    /// Returns the ratio of attacker to defender budget needed to censor the given number of blocks. At least one move
    /// must be needed.
    /// </summary>
    public static Vec BribeRatio(Vec blocks, Vec moves) => blocks / moves;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(GetResponseTime(blockSeconds), blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => TargetFinality[0][0];

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds)
    {
        var locked = TargetValue[0][0] > 0 ? Math.Min(TargetValue[0][0], MaxClaim) : MaxClaim;
        return [new("claim", SmallestSearchedClaim * locked, locked), new("repeat", 0, 1)];
    }

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        // Other parties' claims that end before the attacker's first claim are not attributed to the attacker.
        StolenBefore[i] = Vec.Select(Attempted[i], StolenBefore[i], TargetStolen[i]);
        SlashedBefore[i] = Vec.Select(Attempted[i], SlashedBefore[i], TargetSlashed[i]);
        VictimLoss[i] = Vec.Max(TargetStolen[i] - StolenBefore[i], 0);
        var slashed = Vec.Max(TargetSlashed[i] - SlashedBefore[i], 0);

        // A repeat waits for one tick, after which the target shows the value that the theft has left.
        var repeats = Vec.Equal(Phase[i], Decided) & (VictimLoss[i] > StolenAtDecision[i]) & p.Repeat;
        var decides = Vec.Equal(Phase[i], Waiting) | repeats;
        Phase[i] = Vec.Select(Vec.Equal(Phase[i], Claimed) & !ClaimIsLive[i], Decided, Phase[i]);
        FraudClaim[i] = 0;
        if (tick.Start >= Onset && decides.Any)
        {
            Decide(tick, i, decides, cash: Vec.Max(p.Budget + VictimLoss[i] - Paid[i] - slashed, 0));
        }

        Censor(i, Vec.Equal(Phase[i], Claimed), Vec.Min(BlockRate[i] * tick.NextSeconds, WindowBlocks(i)));
        Cost[i] = Paid[i] + slashed;
        Profit[i] = VictimLoss[i] - Cost[i];
        Success[i] = VictimLoss[i] > 0;
    }

    /// <summary>Returns the paths on which the claim is still live, or was made too late to become final.</summary>
    private Mask IsUnfinished(int i) => Vec.Equal(Phase[i], Claimed) | IsTooLate[i];

    /// <summary>Decides whether to make a claim, and whether to censor its challenges.</summary>
    private void Decide(in Tick tick, int i, Mask decides, Vec cash)
    {
        var isFirst = decides & !Attempted[i];
        var isLate = TargetFinality[i] > tick.Horizon - tick.Start;
        var censoredProfit = ExpectedProfit(i, cash);
        var uncensoredProfit = ExpectedProfit(i, 0);
        var isCensorshipCovered = LossAllowance.Covers(i, censoredProfit);
        var isCovered = isCensorshipCovered | LossAllowance.Covers(i, uncensoredProfit);
        var lacksBudget = LossAllowance.Covers(i, ExpectedProfit(i, double.MaxValue));
        var reason = Vec.Select(lacksBudget, (int)AttackBlocker.InsufficientBudget, (int)AttackBlocker.Cost);
        BlockedBy[i] = Vec.Select(isFirst, Vec.Where(!isCovered, reason), BlockedBy[i]);
        var exhausts = cash > p.ExhaustionCapital;
        var bribes = Vec.Where(!exhausts, WindowBlocks(i) * BlockPrice(i));
        ExpectedCost[i] = Vec.Select(isFirst, bribes, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isFirst, Vec.Min(p.Claim, TargetValue[i]), PotentialGain[i]);

        var isWaived = LossAllowance.IsWaived(Attempted[i]);
        var claims = decides & (isCovered | isWaived) & (isFirst | (!isLate & (TargetValue[i] > 0)));
        var censors = isCensorshipCovered | isWaived;
        LossAllowance.Record(i, claims, Vec.Select(censors, censoredProfit, uncensoredProfit));
        MaxPaid[i] = Vec.Select(claims, Paid[i] + Vec.Where(censors, cash), MaxPaid[i]);
        IsExhausting[i] = Mask.Select(claims, exhausts, IsExhausting[i]);
        var disputeBonds = Vec.Where(exhausts, p.ExhaustionCapital);
        var outlay = TargetBond[i] + disputeBonds + Vec.Where(censors, Vec.Min(bribes, cash));
        Capital[i] = Vec.Max(Capital[i], Vec.Where(claims, outlay - Profit[i]));
        StolenAtDecision[i] = Vec.Select(decides, VictimLoss[i], StolenAtDecision[i]);
        Phase[i] = Vec.Select(decides, Vec.Select(claims, Claimed, Decided), Phase[i]);
        FraudClaim[i] = Vec.Where(claims, p.Claim);
        Attempted[i] |= claims;
        IsTooLate[i] |= claims & isLate;
    }

    private Vec BlockPrice(int i) => p.GetBlockPrice(TargetMoves[i]);

    /// <summary>Returns the number of blocks in the challenge window of a claim made now.</summary>
    private Vec WindowBlocks(int i) => BlockRate[i] * TargetWindow[i];

    /// <summary>Returns the expected profit of a claim with the given amount for bonds or bribes.</summary>
    private Vec ExpectedProfit(int i, Vec budget)
    {
        Span<double> gain = stackalloc double[Vec.Width];
        var value = TargetValue[i];
        var baseProbability = TargetFraudProbability[i];
        var window = WindowBlocks(i);
        var prices = BlockPrice(i);
        var moves = TargetMoves[i];
        var bond = TargetBond[i];
        for (var path = 0; path < Vec.Width; path++)
        {
            var price = prices[path];
            var payment = Math.Min(window[path] * price, budget[path]);
            var bribedBlocks = price > 0 ? payment / price : window[path];
            var uncensoredBlocks = window[path] - bribedBlocks * _censoredShare;
            var censoredProbability =
                uncensoredBlocks > 0 ? IncompleteGamma.Upper(Math.Max(moves[path], 1), uncensoredBlocks) : 1;
            var probability = 1 - (1 - censoredProbability) * (1 - baseProbability[path]);
            gain[path] = probability * Math.Min(p.Claim, value[path]) - payment - (1 - probability) * bond[path];
        }

        return Vec.Select(budget > p.ExhaustionCapital, Vec.Min(p.Claim, value), Vec.Load(gain, 0));
    }

    /// <summary>
    /// Pays to censor the blocks of the next tick, or of the window if it is shorter, as far as the budget allows.
    /// </summary>
    private void Censor(int i, Mask isOpen, Vec blocks)
    {
        var bribes = isOpen & !IsExhausting[i];
        var fullPayment = Vec.Where(bribes, blocks * BlockPrice(i));
        var payment = Vec.Min(fullPayment, Vec.Max(MaxPaid[i] - Paid[i], 0));
        var share = Vec.Select(fullPayment > 0, payment / Vec.Max(fullPayment, 1e-300), bribes.ToIndicator());
        Paid[i] += payment;
        BlocksCensored[i] += share * blocks;

        // A move that the defenders cannot fund has the same effect as one that is censored.
        Censorship[i] = Vec.Select(isOpen & IsExhausting[i], 1, share * _censoredShare);
    }
}
