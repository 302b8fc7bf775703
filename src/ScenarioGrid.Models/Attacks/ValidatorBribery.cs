namespace ScenarioGrid.Models.Attacks;

/// <summary>Pays a third of the validators of a chain to make two histories final, and takes what hangs on
/// it.</summary>
/// <remarks>
/// <code>
/// cost      = (1 + margin) what a third of the stake loses by it        pledged before, paid if it is done
/// gain      = kept value that hangs on the chain
/// begins    where gain is above cost and the budget covers it
/// </code>
/// <para>Shapes: every lane is [paths]. Assumes that validators sell their votes for what they lose and a margin, and
/// that the pledge binds him.</para>
/// <para>Source: Buterin, "The p + epsilon attack" (2015), for pledged bribes; own derivation.</para>
/// </remarks>
[Component("validator-bribery", Family.Attacks)]
public sealed class ValidatorBribery(ValidatorBribery.Parameters p) : Attack
{
    public sealed record Parameters
    {
        /// <summary>Money that he can pledge.</summary>
        [Bounds(0, 1e13), Means] public Quantity<Usd> Budget { get; init; } = new(10e9);

        /// <summary>What validators ask above what they lose, over that (own assumption).</summary>
        [Bounds(0, 100)] public Quantity<Fraction> Margin { get; init; } = new(0.1);

        /// <summary>Share of the value that he can take and keep, before it is frozen or sold for less (own
        /// assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Kept { get; init; } = new(0.5);
    }

    /// <summary>What a third of the stake loses.</summary>
    public Lane<Usd> TargetCost { get; } = Lane.Input<Usd>("target.cost");

    /// <summary>What hangs on the chain.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("target.atStake");

    /// <summary>What corrupt validators have taken.</summary>
    [Sole] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Share of the stake that does what he says.</summary>
    public Lane<Fraction> Bribed { get; } = Lane.Push<Fraction>("target.bribed");

    /// <summary>What he expected to pay when he last weighed it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What he expected to win then.</summary>
    [Bounds(0)] public Lane<Usd> Winnable { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What he has gained.</summary>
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
        Bribed[i] = 0;
        var waits = Engaged[i] <= 0;
        Success[i] = Vec.Where(!waits, (Stolen[i] > 0).AsOne());
        Profit[i] = Success[i] * (p.Kept * Stolen[i] - ExpectedCost[i]);
        if (tick.Start < Onset || waits.None)
        {
            return;
        }

        Vec cost = TargetCost[i] * (1 + p.Margin), gain = Prize[i] * p.Kept;
        var why = Vec.Where(cost > p.Budget, (int)Kernel.Components.Obstacle.Means);
        why = Vec.Select(gain > cost, why, (int)Kernel.Components.Obstacle.Cost);
        Obstacle[i] = Vec.Select(waits, why, Obstacle[i]);
        ExpectedCost[i] = Vec.Select(waits, cost, ExpectedCost[i]);
        Winnable[i] = Vec.Select(waits, gain, Winnable[i]);
        var starts = waits & (why <= 0);
        Engaged[i] = Vec.Select(starts, 1, Engaged[i]);
        Bribed[i] = starts.AsOne();
    }

    /// <summary>Returns the paths with a bribe in the last tick; validators act on it one tick later.</summary>
    private Mask IsUnfinished(int i) => Bribed[i] > 0;
}
