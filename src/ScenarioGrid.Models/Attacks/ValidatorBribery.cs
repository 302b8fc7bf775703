namespace ScenarioGrid.Models.Attacks;

/// <summary>
/// Attack that bribes a third of a chain's validators to finalise two conflicting histories, and steals the value that
/// the chain secures.
/// </summary>
/// <remarks>
/// <code>
/// cost = (1 + margin) * slashing loss of a third of the stake        pledged in advance, paid on success
/// gain = retainedShare * value secured by the chain
/// </code>
/// <para>The attack starts if the gain exceeds the cost and the budget covers the cost.</para>
/// <para>
/// Validators are assumed to sell their votes for their loss plus a margin, and the pledge is assumed to be binding.
/// </para>
/// <para>
/// Source: Buterin, "The p + epsilon attack" (2015), for pledged bribes. The equations are derived for this model.
/// </para>
/// </remarks>
[Component("validator-bribery", Family.Attacks)]
public sealed class ValidatorBribery(ValidatorBribery.Parameters p) : Attack
{
    public sealed record Parameters
    {
        /// <summary>Maximum amount that the attacker can pledge.</summary>
        [Bounds(0, 1e13), AttackResource] public Quantity<Usd> Budget { get; init; } = new(10e9);

        /// <summary>
        /// Premium that validators demand, as a share of their slashing loss (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 100)] public Quantity<Fraction> Margin { get; init; } = new(0.1);

        /// <summary>
        /// Share of the stolen value that the attacker retains after freezes and sale discounts (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> RetainedShare { get; init; } = new(0.5);
    }

    /// <summary>Slashing loss of a third of the stake.</summary>
    public Lane<Usd> TargetCost { get; } = Lane.Input<Usd>("target.cost");

    /// <summary>Value secured by the chain.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("target.atStake");

    /// <summary>Value stolen through corrupt validators.</summary>
    [ExclusiveReader] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>True in the tick in which a third of the stake accepts the bribe.</summary>
    public FlagLane Bribed { get; } = FlagLane.Push("target.bribed");

    /// <summary>Expected cost when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Expected gain when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's net profit.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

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
        Bribed[i] = false;
        var isWaiting = !Attempted[i];
        Success[i] = (Stolen[i] > 0) & !isWaiting;
        Profit[i] = Success[i].ToIndicator() * (p.RetainedShare * Stolen[i] - ExpectedCost[i]);
        if (tick.Start < Onset || isWaiting.None)
        {
            return;
        }

        var cost = TargetCost[i] * (1 + p.Margin);
        var gain = Prize[i] * p.RetainedShare;
        var blocker = Vec.Where(cost > p.Budget, (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(gain > cost, blocker, (int)AttackBlocker.Cost);
        BlockedBy[i] = Vec.Select(isWaiting, blocker, BlockedBy[i]);
        ExpectedCost[i] = Vec.Select(isWaiting, cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isWaiting, gain, PotentialGain[i]);
        var starts = isWaiting & (blocker <= 0);
        Attempted[i] |= starts;
        Bribed[i] = starts;
    }

    /// <summary>Returns the paths with a bribe in the last tick. Validators act on a bribe one tick later.</summary>
    private Mask IsUnfinished(int i) => Bribed[i];
}
