namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>
/// The rule by which an attacker chooses how far to push an oracle. To push is to move the oracle away from the fair
/// price by trading; the resulting ratio of the two prices is the multiple.
/// </summary>
public enum PushSizing
{
    /// <summary>The attacker pushes to exactly the target multiple, or not at all.</summary>
    Fixed,

    /// <summary>On each path the attacker chooses the most profitable multiple within the budget. The target multiple
    /// gives the direction, and is the one reported if no multiple is profitable.</summary>
    MostProfitable,

    /// <summary>Fixed if the campaign pins the target multiple, and most profitable otherwise.</summary>
    Automatic,
}

/// <summary>The oracle multiples among which an attacker chooses the most profitable.</summary>
/// <remarks>The distance from 1 grows geometrically by 7 % a step, from 0.2 % to a multiple of about 20. A downward
/// push uses the reciprocals.</remarks>
internal static class PushSizes
{
    private const double MinDistance = 0.002;
    private const double MaxDistance = 20;
    private const double Growth = 1.07;

    private static readonly double[] Upward = [.. ComputeUpward()];
    private static readonly double[] Downward = [.. Upward.Select(multiple => 1 / multiple)];

    /// <summary>Returns the multiples for one direction, the smallest push first.</summary>
    public static ReadOnlySpan<double> Get(bool isUpward) => isUpward ? Upward : Downward;

    private static IEnumerable<double> ComputeUpward()
    {
        for (var distance = MinDistance; distance <= MaxDistance; distance *= Growth)
        {
            yield return 1 + distance;
        }
    }
}

/// <summary>An attacker's estimate of pushing an oracle to a multiple of the fair price, one value per path.</summary>
/// <param name="Multiple">The multiple of the fair price that the oracle is to show.</param>
/// <param name="SpotMultiple">The multiple at which the spot price must be held.</param>
/// <param name="Cost">The expected cost in USD.</param>
/// <param name="Gain">The expected gain in USD, before costs.</param>
/// <param name="IsReachable">Whether the oracle can be brought to the multiple.</param>
/// <param name="IsAffordable">Whether the capital needed is within the budget.</param>
internal readonly record struct PushEstimate(
    Vec Multiple, Vec SpotMultiple, Vec Cost, Vec Gain, Mask IsReachable, Mask IsAffordable)
{
    /// <summary>The expected profit in USD; 0 where the push is infeasible or makes a loss.</summary>
    public Vec FeasibleProfit => Vec.Where(IsReachable & IsAffordable & (Gain > Cost), Gain - Cost);

    /// <summary>Returns the other estimate on paths where its feasible profit is larger, and this one
    /// elsewhere.</summary>
    public PushEstimate OrMoreProfitable(in PushEstimate other)
    {
        var isBetter = other.FeasibleProfit > FeasibleProfit;
        return new PushEstimate(
            Vec.Select(isBetter, other.Multiple, Multiple),
            Vec.Select(isBetter, other.SpotMultiple, SpotMultiple),
            Vec.Select(isBetter, other.Cost, Cost),
            Vec.Select(isBetter, other.Gain, Gain),
            IsReachable | isBetter,
            IsAffordable | isBetter);
    }
}
