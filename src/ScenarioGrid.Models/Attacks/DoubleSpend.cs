namespace ScenarioGrid.Models.Attacks;

/// <summary>Deposits money, makes blocks of his own in which it went elsewhere, and shows them once the deposit is
/// credited and withdrawn.</summary>
/// <remarks>
/// <para>With z confirmations of the desk, q the share of the blocks that he can make and R what a block pays:</para>
/// <code>
/// cost      = rent z R q/(1 - q)                            hash power until the deposit counts
/// value     = min(prize of the desk, cash - cost),          elsewhere: with what is left of the cash
/// gain      = odds (kept (value + elsewhere) + cost/rent)   his blocks are paid if they count
/// begins    where gain is above cost
/// succeeds  with the odds, after z blocks; the chain then undoes z + 1 of them
/// </code>
/// <para>Capital is not cost: the deposit is his own again, whether he succeeds or not. Who fails tries again while it
/// pays and his money lasts.</para>
/// <para>Shapes: every lane is [paths]. Assumes that he rents at most one and a half times the honest hash
/// power.</para>
/// <para>Source: Ethereum Classic, August 2020: 204,000 USD paid for hash power, blocks worth 93,000 USD, 5.6M USD
/// spent twice. Reckoning: own derivation.</para>
/// </remarks>
[Component("double-spend", Family.Attacks)]
public sealed class DoubleSpend(DoubleSpend.Parameters p) : Attack
{
    private const int RaceDraw = 0;

    private const double Waits = 0, Mines = 1, Shows = 2, ShareMost = 0.6;

    public sealed record Parameters
    {
        /// <summary>Money at the start, for deposits and hash power.</summary>
        [Bounds(0, 1e12), Means] public Quantity<Usd> Budget { get; init; } = new(15e6);

        /// <summary>Price of hash power over what it earns (Ethereum Classic, August 2020: 2.2).</summary>
        [Bounds(0.1, 100)] public Quantity<Number> Rent { get; init; } = new(2.2);

        /// <summary>Value that he could spend twice at other venues in the same blocks (own assumption).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> OtherDeposits { get; init; } = new(0);

        /// <summary>Share of what he withdraws that he keeps (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Kept { get; init; } = new(0.9);
    }

    /// <summary>Confirmations after which deposits count.</summary>
    public Lane<Block> Depth { get; } = Lane.Input<Block>("target.depth");

    /// <summary>Chance that he undoes so many.</summary>
    public Lane<Fraction> Odds { get; } = Lane.Input<Fraction>("target.odds");

    /// <summary>Most that the desk credits.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("target.prize");

    /// <summary>What double spends have taken from it.</summary>
    [Sole] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Share of all blocks that he can make.</summary>
    public Lane<Fraction> RivalShare { get; } = Lane.Input<Fraction>("target/chain.rivalShare");

    /// <summary>What a block pays.</summary>
    public Lane<Usd> BlockReward { get; } = Lane.Input<Usd>("target/chain.blockReward");

    /// <summary>Honest blocks of the tick.</summary>
    public Lane<Block> Blocks { get; } = Lane.Input<Block>("target/chain.blocks");

    /// <summary>What he has spent twice, in the tick in which he shows his blocks.</summary>
    public Lane<Usd> DoubleSpent { get; } = Lane.Push<Usd>("target.doubleSpent");

    /// <summary>Blocks that the chain undoes for his.</summary>
    public Lane<Block> Reorg { get; } = Lane.Push<Block>("target/chain.reorg");

    /// <summary>What he does: waits, mines or shows his blocks.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>Honest blocks until his deposit counts.</summary>
    public Lane<Block> BlocksLeft { get; } = Lane.State<Block>();

    /// <summary>1 once a race has ended early enough for the desk to see its result.</summary>
    public Lane<Fraction> HasFinishedRace { get; } = Lane.State<Fraction>();

    /// <summary>What he has deposited.</summary>
    public Lane<Usd> Deposit { get; } = Lane.State<Usd>();

    /// <summary>What he gains besides if he succeeds.</summary>
    public Lane<Usd> Besides { get; } = Lane.State<Usd>();

    /// <summary>What had been taken before he showed his blocks.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>His money, the deposit included.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>(p.Budget);

    /// <summary>Paid for hash power so far.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Double spends tried.</summary>
    [Bounds(0)] public Lane<Count> Tries { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>What he expected it to cost when he last weighed it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What he expected to win then.</summary>
    [Bounds(0)] public Lane<Usd> Winnable { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What he has, less the budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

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
        Tries[i] = 0;
        DoubleSpent[i] = Reorg[i] = 0;
        if (tick.Start < Onset)
        {
            return;
        }

        // The desk has answered what he showed in the last tick.
        var shown = Vec.Equal(Phase[i], Shows);
        var loot = Vec.Where(shown, Stolen[i] - StolenBefore[i]);
        Cash[i] += Vec.Where(shown, loot * p.Kept + Besides[i]);
        Success[i] = Vec.Select(loot > 0, 1, Success[i]);
        Phase[i] = Vec.Where(!shown, Phase[i]);
        StolenBefore[i] = Stolen[i];

        BlocksLeft[i] -= Blocks[i];
        var isOver = Vec.Equal(Phase[i], Mines) & (BlocksLeft[i] <= 0);
        if (isOver.Any)
        {
            var wins = isOver & (tick.Uniform(RaceDraw, i) < Odds[i]);
            DoubleSpent[i] = Vec.Where(wins, Deposit[i]);
            Reorg[i] = Vec.Where(wins, Depth[i] + 1);
            Phase[i] = Vec.Select(isOver, Vec.Where(wins, Shows), Phase[i]);
            if (!tick.IsLast)
            {
                HasFinishedRace[i] = Vec.Select(isOver, 1, HasFinishedRace[i]);
            }
        }

        Weigh(i, Vec.Equal(Phase[i], Waits));
        Profit[i] = Cash[i] - p.Budget;
    }

    /// <summary>Returns the paths on which not even the first race has finished.</summary>
    private Mask IsUnfinished(int i) => (Engaged[i] > 0) & (HasFinishedRace[i] <= 0);

    /// <summary>Begins where it pays.</summary>
    private void Weigh(int i, Mask waits)
    {
        var share = Vec.Min(RivalShare[i], ShareMost);
        var earned = share / (1 - share) * Depth[i] * BlockReward[i];
        var cost = earned * p.Rent;
        var left = Vec.Max(Cash[i] - cost, 0);
        var value = Vec.Min(Prize[i], left);
        var besides = earned + p.Kept * Vec.Min(p.OtherDeposits, left - value);
        var gain = Odds[i] * (p.Kept * value + besides);
        var most = Odds[i] * (p.Kept * (Prize[i] + p.OtherDeposits) + earned);

        var why = Vec.Where(gain <= cost, (int)Kernel.Components.Obstacle.Means);
        why = Vec.Select(most > cost, Vec.Select(cost < Cash[i], why, (int)Kernel.Components.Obstacle.Means),
            (int)Kernel.Components.Obstacle.Cost);
        why = Vec.Select(Odds[i] > 0, why, (int)Kernel.Components.Obstacle.Reach);
        why = Vec.Select(Prize[i] > 0, why, (int)Kernel.Components.Obstacle.Occasion);
        Obstacle[i] = Vec.Where(Success[i] <= 0, Vec.Select(waits, why, Obstacle[i]));
        ExpectedCost[i] = Vec.Select(waits, cost, ExpectedCost[i]);
        Winnable[i] = Vec.Select(waits, gain, Winnable[i]);

        var starts = waits & (why <= 0);
        Phase[i] = Vec.Select(starts, Mines, Phase[i]);
        BlocksLeft[i] = Vec.Select(starts, Depth[i], BlocksLeft[i]);
        Deposit[i] = Vec.Select(starts, value, Deposit[i]);
        Besides[i] = Vec.Select(starts, besides, Besides[i]);
        Cash[i] -= Vec.Where(starts, cost);
        Cost[i] += Vec.Where(starts, cost);
        Tries[i] = starts.AsOne();
        Engaged[i] = Vec.Select(starts, 1, Engaged[i]);
    }
}
