namespace ScenarioGrid.Models.Attacks;

/// <summary>A false claim on a rollup, or a false price, with block builders paid to leave the challenges
/// out.</summary>
/// <remarks>
/// <code>
/// at the onset:         the claim is made, where it is rational only if P min(claim, locked) > payments expected
///                       P = 1 - (1 - P(Poisson(blocks of the window that stay open) &lt; moves)) (1 - target odds)
/// while it is live:     each block costs max(paymentPerBlock, defenderBudget / moves), as the defender's best tip is
///                       1 / k of its budget; with T blocks to censor it takes defenderBudget T / k in all
/// censorship pushed   = share of the tick's blocks that the rest of the budget pays for x (1 - honestIncluders)^16
/// profit              = stolen since the onset - payments - bonds slashed since the onset
/// </code>
/// <para>Shapes: all lanes [paths]. Payments are made one tick ahead, for all of its blocks, so that the last tick of a
/// claim is paid in full. The odds of the target are those that its watchers sleep, or notice too late. A claim made
/// while the rollup has another one live counts as the attacker's.</para>
/// <para>With T blocks left, k moves owed and tips returned when censored, the budget that wins, over the defender's,
/// solves f(T, k) = f(T, k-1) (1 + f(T-1, k)) / (1 + f(T, k-1)), f(0, k) = 0, f(T, 1) = T: it is T / k.</para>
/// <para>Source: own derivation of the game of tips, linear in the budget as in Berger et al., "Economic Censorship
/// Games in Fraud Proofs", arXiv:2502.20334; inclusion lists: EIP-7805 (committee of 16).</para>
/// </remarks>
[Component("challenge-censorship", Family.Attacks)]
public sealed class ChallengeCensorship(ChallengeCensorship.Parameters p) : Attack
{
    private const double Claimed = 1, Decided = 2;

    /// <summary>Share of a block's challenges that payment keeps out.</summary>
    private readonly double _silenced = 1 - Listed(p.HonestIncluders);

    /// <summary>What a campaign file may set.</summary>
    public sealed record Parameters
    {
        /// <summary>Most the attacker pays to builders.</summary>
        [Bounds(0, 1e12), Means] public Quantity<Usd> Budget { get; init; } = new(50_000_000);

        /// <summary>Value of the false claim.</summary>
        [Bounds(0, 1e12), Means] public Quantity<Usd> Claim { get; init; } = new(1_000_000_000);

        /// <summary>Least payment for leaving the challenges out of one block (unverified).</summary>
        [Bounds(0, 1e9)] public Quantity<Usd> PaymentPerBlock { get; init; } = new(500);

        /// <summary>What the honest side has for tips (unverified).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> DefenderBudget { get; init; } = new(100_000);

        /// <summary>Share of honest members of the committee of 16 whose lists builders must follow; 0 without
        /// lists.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> HonestIncluders { get; init; } = new(0);

        /// <summary>True when the claim is made only where it is expected to pay.</summary>
        public bool Rational { get; init; } = true;
    }

    /// <summary>1 while the rollup has a live false claim.</summary>
    public Lane<Fraction> ClaimIsLive { get; } = Lane.Input<Fraction>("target.claimIsLive");

    /// <summary>Value stolen from the rollup so far.</summary>
    [Sole] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Bonds of false claims slashed so far.</summary>
    public Lane<Usd> TargetSlashed { get; } = Lane.Input<Usd>("target.slashed");

    /// <summary>Value locked in the rollup.</summary>
    public Lane<Usd> TargetValue { get; } = Lane.Input<Usd>("target.claimable");

    /// <summary>Moves that the honest side must land.</summary>
    public Lane<Count> TargetMoves { get; } = Lane.Input<Count>("target.movesOwed");

    /// <summary>Time until a claim made now is final.</summary>
    public Lane<Second> TargetFinality { get; } = Lane.Input<Second>("target.finalityDelay");

    /// <summary>Probability that a false claim passes although nobody censors.</summary>
    public Lane<Fraction> TargetOdds { get; } = Lane.Input<Fraction>("target.fraudOdds");

    /// <summary>Blocks that the parent chain makes in a tick.</summary>
    public Lane<Block> Blocks { get; } = Lane.Input<Block>("target/chain.blocks");

    /// <summary>Share of challenge transactions left out.</summary>
    public Lane<Fraction> Censorship { get; } = Lane.Push<Fraction>("target.censorship");

    /// <summary>Value of the claim, in the tick in which it is made.</summary>
    public Lane<Usd> FraudClaim { get; } = Lane.Push<Usd>("target.fraudClaim");

    /// <summary>0 before the claim, 1 while it may be live, 2 when it is decided.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>1 where the claim was made too late to become final before the scenario ends.</summary>
    public Lane<Fraction> IsTooLate { get; } = Lane.State<Fraction>();

    /// <summary>Value stolen before the onset.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Bonds slashed before the onset.</summary>
    public Lane<Usd> SlashedBefore { get; } = Lane.State<Usd>();

    /// <summary>Payments to builders so far.</summary>
    public Lane<Usd> Paid { get; } = Lane.State<Usd>();

    /// <summary>Payments and the bond lost so far.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Blocks paid for so far.</summary>
    [Bounds(0)] public Lane<Block> BlocksCensored { get; } = Lane.Output<Block>(0, Over.Final);

    /// <summary>What it would cost to censor the whole window, when it was last weighed.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What could be won then.</summary>
    [Bounds(0)] public Lane<Usd> Winnable { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Value stolen since the onset less the cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Chance that a committee of 16 has an honest member, who lists a challenge.</summary>
    public static double Listed(double honest) => 1 - LaneMath.Pow(1 - honest, 16);

    /// <summary>Budget, over the defender's, that censors some blocks against at least one move owed.</summary>
    public static Vec BribeRatio(Vec blocks, Vec moves) => blocks / moves;

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.Block(this, i, IsUnfinished(i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        if (tick.StartBefore < Onset)
        {
            (StolenBefore[i], SlashedBefore[i]) = (TargetStolen[i], TargetSlashed[i]);
        }

        Phase[i] = Vec.Select(Vec.Equal(Phase[i], Claimed) & !(ClaimIsLive[i] > 0), Decided, Phase[i]);
        var waits = Vec.Equal(Phase[i], 0);
        FraudClaim[i] = tick.Start >= Onset && waits.Any ? Vec.Where(Weigh(tick, i, waits), p.Claim) : 0;
        Censor(i, Vec.Equal(Phase[i], Claimed), Vec.Min(Blocks[i], Window(i, tick.Seconds)));
        var loot = TargetStolen[i] - StolenBefore[i];
        Cost[i] = Paid[i] + Vec.Max(TargetSlashed[i] - SlashedBefore[i], 0);
        Profit[i] = loot - Cost[i];
        Success[i] = (loot > 0).AsOne();
    }

    /// <summary>Returns the paths on which the claim is still live, or was made too late to become final.</summary>
    private Mask IsUnfinished(int i) => Vec.Equal(Phase[i], Claimed) | (IsTooLate[i] > 0);

    /// <summary>Weighs the claim, once; paths on which he makes it.</summary>
    private Mask Weigh(in Tick tick, int i, Mask waits)
    {
        var isLate = TargetFinality[i] > (tick.Count - tick.Index) * tick.Seconds;
        var (pays, wouldPay) = (Pays(i, tick.Seconds, p.Budget), Pays(i, tick.Seconds, double.MaxValue));
        var why = Vec.Where(!pays, Vec.Select(wouldPay, (int)Kernel.Components.Obstacle.Means, (int)Kernel.Components.Obstacle.Cost));
        Obstacle[i] = Vec.Select(waits, why, Obstacle[i]);
        ExpectedCost[i] = Vec.Select(waits, Window(i, tick.Seconds) * BlockPrice(i), ExpectedCost[i]);
        Winnable[i] = Vec.Select(waits, Vec.Min(p.Claim, TargetValue[i]), Winnable[i]);
        var makes = p.Rational ? waits & pays : waits;
        Phase[i] = Vec.Select(waits, Vec.Select(makes, Claimed, Decided), Phase[i]);
        Engaged[i] = Vec.Select(makes, 1, Engaged[i]);
        IsTooLate[i] = Vec.Select(makes & isLate, 1, IsTooLate[i]);
        return makes;
    }

    /// <summary>Least payment for a block: the tip that the defender can afford for it, where that is more.</summary>
    private Vec BlockPrice(int i) =>
        Vec.Max(p.DefenderBudget * BribeRatio(1, Vec.Max(TargetMoves[i], 1)), p.PaymentPerBlock);

    /// <summary>Blocks of the window of a claim made now.</summary>
    private Vec Window(int i, double seconds) => Blocks[i] * TargetFinality[i] * (1 / seconds);

    /// <summary>Paths on which the claim is expected to bring more than it costs who has so much.</summary>
    private Mask Pays(int i, double seconds, double budget)
    {
        Span<double> gain = stackalloc double[Vec.Width];
        Vec value = TargetValue[i], odds = TargetOdds[i];
        Vec window = Window(i, seconds), prices = BlockPrice(i), moves = TargetMoves[i];
        for (var path = 0; path < Vec.Width; path++)
        {
            var price = prices[path];
            var payment = Math.Min(window[path] * price, budget);
            var paidFor = price > 0 ? payment / price : window[path];
            var open = window[path] - paidFor * _silenced;
            var silenced = open > 0 ? IncompleteGamma.Upper(Math.Max(moves[path], 1), open) : 1;
            var chance = 1 - (1 - silenced) * (1 - odds[path]);
            gain[path] = chance * Math.Min(p.Claim, value[path]) - payment;
        }

        return Vec.Load(gain, 0) > 0;
    }

    /// <summary>Pays for the blocks of the next tick, or of a window that is shorter, as far as the budget
    /// goes.</summary>
    private void Censor(int i, Mask on, Vec blocks)
    {
        var wanted = Vec.Where(on, blocks * BlockPrice(i));
        var payment = Vec.Min(wanted, Vec.Max(p.Budget - Paid[i], 0));
        var share = Vec.Select(wanted > 0, payment / Vec.Max(wanted, 1e-300), on.AsOne());
        Paid[i] += payment;
        BlocksCensored[i] += share * blocks;
        Censorship[i] = share * _silenced;
    }
}
