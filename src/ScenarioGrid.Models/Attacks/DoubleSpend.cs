namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// Double-spend attack on a service that credits deposits after a number of confirmations.
/// The attacker makes a deposit, privately mines a branch that spends the same funds elsewhere,
/// and publishes it once the deposit has been credited and withdrawn.
/// </summary>
/// <remarks>
/// <para>
/// Here z is the exchange's number of confirmations, q the attacker's share of blocks, R the block reward and P the
/// probability of success.
/// </para>
/// <code>
/// rewards   = R * min(z * q / (1 - q), z + 1)       earned by the private branch if it wins
/// cost      = rent * rewards                        hash power until the deposit is credited
/// deposit   = min(deposit limit, cash - cost)
/// elsewhere = min(otherDeposits, cash - cost - deposit)
/// gain      = P * (retainedShare * (deposit + elsewhere) + rewards)
/// </code>
/// <para>
/// An attempt starts if the gain exceeds the cost, or if the expected losses of all attempts stay below maxLoss. After
/// z blocks it succeeds with probability P, and the chain then reorganises z + 1 blocks.
/// </para>
/// <para>
/// The deposit is capital rather than cost, because the attacker recovers it whether or not the attack succeeds. The
/// attacker tries again, with any earnings, while these conditions hold and the cash suffices.
/// </para>
/// <para>
/// The attacker stops renting once the private branch is long enough. Blocks that are needed to catch up after bad luck
/// are not charged.
/// </para>
/// <para>
/// Source: Ethereum Classic, August 2020: 204,000 USD paid for hash power, blocks worth 93,000 USD, 5.6M USD double
/// spent. The cost and gain formulas are derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   bitcoin: {kind: proof-of-work-chain}
///   deposits: {kind: exchange-deposits, chain: bitcoin}
/// stress:
///   - {at: 1h, attack: double-spend, target: deposits, budget: 15M USD}
/// </code></example>
[Component("double-spend", Family.Attacks)]
[ShockPhrase("an attacker deposits, and then reverses the deposit")]
[Slot(
    "target",
    "Recipient of the deposit that the attacker reverses. Its confirmations and deposit limit bound the attack. A "
    + "success reorganises its chain, and the attack waits while that chain is halted.")]
[MainParameters("budget", "rent", "retainedShare", "otherDeposits", "rational", "maxLoss")]
[MainMeasures("success", "profit", "victimLoss", "capital")]
public sealed class DoubleSpend(DoubleSpend.Parameters p) : Attack
{
    private const int RaceDraw = 0;

    /// <summary>Bound on the races in one tick. The rest are run in later ticks.</summary>
    private const int MaxRaces = 100_000;

    private const double Waiting = 0;
    private const double Mining = 1;
    private const double Publishing = 2;

    public sealed record Parameters
    {
        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();

        /// <summary>Initial cash for deposits and hash power.</summary>
        [Bounds(0, 1e12), AttackResource] public Quantity<Usd> Budget { get; init; } = new(15e6);

        /// <summary>
        /// Rental price of hash power divided by its mining revenue (Ethereum Classic, August 2020: 2.2).
        /// </summary>
        [Sourced("Ethereum Classic, August 2020", IsEstimate = true)]
        [Bounds(0.1, 100), AttackFact] public Quantity<Number> Rent { get; init; } = new(2.2);

        /// <summary>
        /// Value that the attacker could double spend at other venues in the same blocks (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e12), AttackFact] public Quantity<Usd> OtherDeposits { get; init; } = new(0);

        /// <summary>Share of the withdrawn value that the attacker retains (assumed, not calibrated).</summary>
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> RetainedShare { get; init; } = new(0.9);
    }

    /// <summary>Number of confirmations after which deposits are credited.</summary>
    public Lane<Block> Depth { get; } = Lane.Input<Block>("target.depth");

    /// <summary>Probability that the attacker can reorganise the confirmed blocks.</summary>
    public Lane<Fraction> SuccessProbability { get; } = Lane.Input<Fraction>("target.doubleSpendProbability");

    /// <summary>Maximum deposit that the exchange credits.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("target.prize");

    /// <summary>Value that the exchange has lost to double spends.</summary>
    [ExclusiveReader] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Share of all blocks that the attacker can produce.</summary>
    public Lane<Fraction> AttackerBlockShare { get; } = Lane.Input<Fraction>("target/chain.attackerBlockShare");

    /// <summary>Reward for producing a block.</summary>
    public Lane<Usd> BlockReward { get; } = Lane.Input<Usd>("target/chain.blockReward");

    /// <summary>Number of honest blocks in the tick.</summary>
    public Lane<Block> Blocks { get; } = Lane.Input<Block>("target/chain.blocks");

    /// <summary>Time between honest blocks.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("target/chain.blockInterval");

    /// <summary>Value double spent, in the tick in which the private branch is published.</summary>
    public Lane<Usd> DoubleSpent { get; } = Lane.Push<Usd>("target.doubleSpent");

    /// <summary>Number of blocks that the private branch replaces.</summary>
    public Lane<Block> Reorg { get; } = Lane.Push<Block>("target/chain.reorg");

    /// <summary>Expected loss that the attacker still accepts.</summary>
    public LossAllowance LossAllowance { get; } = new(p.Attacker);

    /// <summary>Phase of the attack: waiting, mining or publishing.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>Number of honest blocks until the deposit is credited.</summary>
    public Lane<Block> BlocksLeft { get; } = Lane.State<Block>();

    /// <summary>
    /// True once a race between the private and the honest branch has ended early enough for the exchange to observe
    /// its result.
    /// </summary>
    public FlagLane HasFinishedRace { get; } = FlagLane.State();

    /// <summary>Value of the attacker's deposit.</summary>
    public Lane<Usd> Deposit { get; } = Lane.State<Usd>();

    /// <summary>Additional gain on success, from block rewards and other venues.</summary>
    public Lane<Usd> OtherGain { get; } = Lane.State<Usd>();

    /// <summary>Value stolen before the private branch was published.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Attacker's cash, including the deposit.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>(p.Budget);

    /// <summary>Cumulative spending on hash power.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Number of double spends attempted.</summary>
    [Bounds(0)] public Lane<Count> Attempts { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Expected cost when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Expected gain when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's cash minus the initial budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest part of the budget that was spent or tied up in deposits at one time.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Value that the attacker took from the target.</summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
    [
        new(Math.Max(GetResponseTime(blockSeconds), blockSeconds), "the result of a race is seen in the next tick")
        {
            AppliesOnlyUnderStress = true,
        },
    ];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => (Depth[0][0] + 1) * BlockInterval[0][0];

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
        Attempts[i] = 0;
        DoubleSpent[i] = 0;
        Reorg[i] = 0;
        if (tick.Start < Onset)
        {
            return;
        }

        // The exchange has now processed the branch that was published in the previous tick.
        var published = Vec.Equal(Phase[i], Publishing);
        var stolen = Vec.Where(published, Stolen[i] - StolenBefore[i]);
        Cash[i] += Vec.Where(published, stolen * p.RetainedShare + OtherGain[i]);
        Success[i] |= stolen > 0;
        VictimLoss[i] = Vec.Where(Attempted[i], Vec.Max(Stolen[i], 0));
        Phase[i] = Vec.Where(!published, Phase[i]);
        StolenBefore[i] = Stolen[i];

        var isWaiting = Vec.Equal(Phase[i], Waiting);
        RunRaces(tick, i);

        // The attack continues one block after a branch was published, however long the tick is.
        var overshoot = Vec.Where(published, Vec.Min(BlocksLeft[i] + 1, 0));
        Decide(i, isWaiting);
        BlocksLeft[i] += overshoot;
        Profit[i] = Cash[i] - p.Budget;
    }

    /// <summary>Ends the races that finish in the tick. After a loss, the next race starts at the same block.</summary>
    private void RunRaces(in Tick tick, int i)
    {
        BlocksLeft[i] -= Blocks[i];
        for (var race = 0; race < MaxRaces; race++)
        {
            var raceEnds = Vec.Equal(Phase[i], Mining) & (BlocksLeft[i] <= 0);
            if (raceEnds.None)
            {
                return;
            }

            var wins = raceEnds & (tick.Uniform(RaceDraw + race, i) < SuccessProbability[i]);
            DoubleSpent[i] += Vec.Where(wins, Deposit[i]);
            Reorg[i] += Vec.Where(wins, Depth[i] + 1);
            Phase[i] = Vec.Select(raceEnds, Vec.Where(wins, Publishing), Phase[i]);
            HasFinishedRace[i] |= raceEnds & !tick.IsLast;

            var overshoot = Vec.Where(raceEnds & !wins, BlocksLeft[i]);
            Decide(i, raceEnds & !wins);
            BlocksLeft[i] += overshoot;
        }
    }

    /// <summary>Returns the paths on which not even the first race has finished.</summary>
    private Mask IsUnfinished(int i) => Attempted[i] & !HasFinishedRace[i];

    /// <summary>Starts an attempt on the paths where its expected profit is acceptable.</summary>
    private void Decide(int i, Mask isWaiting)
    {
        var relativeSpeed = AttackerBlockShare[i] / Vec.Max(1 - AttackerBlockShare[i], 1e-9);
        var blockRewards = Vec.Min(relativeSpeed * Depth[i], Depth[i] + 1) * BlockReward[i];
        var cost = blockRewards * p.Rent;
        var spareCash = Vec.Max(Cash[i] - cost, 0);
        var deposit = Vec.Min(Prize[i], spareCash);
        var elsewhere = Vec.Min(p.OtherDeposits, spareCash - deposit);
        var otherGain = blockRewards + p.RetainedShare * elsewhere;
        var gain = SuccessProbability[i] * (p.RetainedShare * deposit + otherGain);
        var maxGain = SuccessProbability[i] * (p.RetainedShare * (Prize[i] + p.OtherDeposits) + blockRewards);

        var blocker = Vec.Where(!Accepts(i, gain - cost), (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(cost < Cash[i], blocker, (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(Accepts(i, maxGain - cost), blocker, (int)AttackBlocker.Cost);
        blocker = Vec.Select(SuccessProbability[i] > 0, blocker, (int)AttackBlocker.Unreachable);
        blocker = Vec.Select(Prize[i] > 0, blocker, (int)AttackBlocker.NoOpportunity);
        BlockedBy[i] = Vec.Where(!Success[i], Vec.Select(isWaiting, blocker, BlockedBy[i]));
        ExpectedCost[i] = Vec.Select(isWaiting, cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isWaiting, gain, PotentialGain[i]);

        var starts = isWaiting & (blocker <= 0);
        Phase[i] = Vec.Select(starts, Mining, Phase[i]);
        BlocksLeft[i] = Vec.Select(starts, Depth[i], BlocksLeft[i]);
        Deposit[i] = Vec.Select(starts, deposit, Deposit[i]);
        OtherGain[i] = Vec.Select(starts, otherGain, OtherGain[i]);
        Cash[i] -= Vec.Where(starts, cost);
        Cost[i] += Vec.Where(starts, cost);
        Attempts[i] += starts.ToIndicator();
        Attempted[i] |= starts;
        Capital[i] = Vec.Max(Capital[i], Vec.Where(starts, p.Budget - Cash[i] + deposit + elsewhere));
        LossAllowance.Record(i, starts, gain - cost);
    }

    private Mask Accepts(int i, Vec expectedProfit) =>
        LossAllowance.Covers(i, expectedProfit) | LossAllowance.IsWaived(Attempted[i]);
}
