namespace ScenarioGrid.Models.Attacks;

/// <summary>The expected loss that an attacker who makes several attempts still accepts.</summary>
/// <remarks>
/// The expected losses of all attempts together stay below maxLoss. Gains do not add to the allowance, so an attacker
/// with a maxLoss of 0 never spends earnings on an unprofitable attempt.
/// </remarks>
public sealed class LossAllowance(AttackerParameters p) : Part
{
    /// <summary>Sum of the expected losses of the attempts so far.</summary>
    public Lane<Usd> AcceptedLoss { get; } = Lane.State<Usd>();

    /// <summary>Returns the expected loss that further attempts may add.</summary>
    public Vec Remaining(int i) => Vec.Max(p.MaxLoss - AcceptedLoss[i], 0);

    /// <summary>Returns the paths on which the allowance covers an attempt with the given expected profit.</summary>
    public Mask Covers(int i, Vec expectedProfit) => expectedProfit > -Remaining(i);

    /// <summary>Returns the paths on which the next attempt is made at any loss.</summary>
    public Mask IsWaived(Mask hasAttempted) => !hasAttempted & !p.Rational;

    /// <summary>Deducts the expected loss of the attempts that start.</summary>
    public void Record(int i, Mask starts, Vec expectedProfit) =>
        AcceptedLoss[i] += Vec.Where(starts, Vec.Max(-expectedProfit, 0));
}
