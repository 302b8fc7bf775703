using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The parameters that every attack has: the conditions under which the attacker is willing to act.</summary>
public sealed record AttackerParameters : PartParameters
{
    /// <summary>
    /// Largest expected loss that the attacker accepts in order to harm the target (griefing). With 0, the attacker
    /// acts only for profit.
    /// </summary>
    [Bounds(0, 1e13), AttackResource] public Quantity<Usd> MaxLoss { get; init; } = new(0);

    /// <summary>
    /// True if the attacker acts only when the expected profit exceeds -maxLoss. Otherwise it makes its first
    /// attempt at any loss.
    /// </summary>
    [AttackFact] public bool Rational { get; init; } = true;

    /// <summary>Returns the paths on which the attacker is willing to act.</summary>
    /// <param name="expectedProfit">The expected profit in USD, which is negative for a loss.</param>
    public Mask Accepts(Vec expectedProfit) => (expectedProfit > -MaxLoss.Value) | !Rational;
}
