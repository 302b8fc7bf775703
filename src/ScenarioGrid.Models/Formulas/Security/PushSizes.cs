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
    /// gives the direction, and the size for an attacker who is not rational if no multiple is worthwhile.</summary>
    MostProfitable,

    /// <summary>Fixed if the campaign pins the target multiple, and most profitable otherwise.</summary>
    Automatic,
}

/// <summary>The quantity that the size of a push maximises.</summary>
internal enum PushGoal
{
    /// <summary>The profit within the budget or, if there is none, the ratio of gain to cost.</summary>
    Profit,

    /// <summary>The ratio of gain to cost, whatever the budget.</summary>
    Return,

    /// <summary>The distance from the fair price, within the budget and the accepted loss.</summary>
    Harm,
}

/// <summary>A source of estimates for pushes to any multiple.</summary>
internal interface IPushEstimator
{
    /// <summary>Estimates a push of the oracle to a multiple of the fair price.</summary>
    PushEstimate Estimate(Vec multiple);
}

/// <summary>The search for the best multiple to which to push an oracle, on each path.</summary>
/// <remarks>
/// The distance from 1 doubles from 0.1 % up to a multiple of about 500. The best distance is then refined by halving
/// the step six times, to about 1 % of the distance. A downward push uses the reciprocals. Every score rises towards
/// the profitable multiples, so the search also finds a range of them that is narrower than the first step.
/// </remarks>
internal static class PushSizes
{
    private const double MinDistance = 0.001;
    private const int Doublings = 19;
    private const int Refinements = 6;
    private const double MaxDistance = 999;

    /// <summary>Returns the estimate with the highest score.</summary>
    public static PushEstimate Find<TEstimator>(TEstimator estimator, bool isUpward, PushGoal goal, Vec acceptedLoss)
        where TEstimator : IPushEstimator, allows ref struct
    {
        var distance = MinDistance;
        var best = estimator.Estimate(ToMultiple(distance, isUpward));
        for (var step = 0; step < Doublings; step++)
        {
            distance *= 2;
            best = Choose(best, estimator.Estimate(ToMultiple(distance, isUpward)), goal, acceptedLoss);
        }

        var factor = 2.0;
        for (var step = 0; step < Refinements; step++)
        {
            factor = Math.Sqrt(factor);
            var centre = best.Distance;
            best = Choose(best, estimator.Estimate(ToMultiple(centre / factor, isUpward)), goal, acceptedLoss);
            best = Choose(best, estimator.Estimate(ToMultiple(centre * factor, isUpward)), goal, acceptedLoss);
        }

        return best;
    }

    private static Vec ToMultiple(Vec distance, bool isUpward)
    {
        var multiple = 1 + Vec.Clamp(distance, MinDistance, MaxDistance);
        return isUpward ? multiple : 1 / multiple;
    }

    private static PushEstimate Choose(in PushEstimate best, in PushEstimate other, PushGoal goal, Vec acceptedLoss) =>
        PushEstimate.Select(Score(other, goal, acceptedLoss) > Score(best, goal, acceptedLoss), other, best);

    private static Vec Score(in PushEstimate push, PushGoal goal, Vec acceptedLoss)
    {
        var gainPerCost = push.Gain / Vec.Max(push.Cost, 1e-9);
        if (goal == PushGoal.Return)
        {
            return Vec.Select(push.IsReachable, gainPerCost, -1);
        }

        if (goal == PushGoal.Harm)
        {
            return Vec.Select(push.IsWorthwhile(acceptedLoss), push.Distance, -1);
        }

        // Pushes without a gain score below 1, those with a loss between 1 and 2, and profitable ones above 2.
        var unprofitable = Vec.Select(push.Gain > 0, 1 + gainPerCost, push.Distance / (1 + push.Distance));
        var score = Vec.Select(push.Gain > push.Cost, 2 + push.Gain - push.Cost, unprofitable);

        // Among infeasible pushes, the smallest that the oracle would report is the closest to being affordable.
        return Vec.Select(push.IsReachable, Vec.Select(push.IsAffordable, score, -push.Distance), -2 * MaxDistance);
    }
}

/// <summary>An attacker's estimate of pushing an oracle to a multiple of the fair price, one value per path.</summary>
/// <param name="Multiple">The multiple of the fair price that the oracle is to show.</param>
/// <param name="SpotMultiple">The multiple at which the spot price must be held.</param>
/// <param name="Venues">The number of a feed's venues that are pushed, or 0 for another oracle.</param>
/// <param name="Cost">The expected cost in USD.</param>
/// <param name="Gain">The expected gain in USD, before costs.</param>
/// <param name="IsReachable">Whether the oracle can be brought to the multiple.</param>
/// <param name="IsAffordable">Whether the capital needed is within the budget.</param>
internal readonly record struct PushEstimate(
    Vec Multiple, Vec SpotMultiple, Vec Venues, Vec Cost, Vec Gain, Mask IsReachable, Mask IsAffordable)
{
    /// <summary>The distance of the multiple from 1, or of its reciprocal for a downward push.</summary>
    public Vec Distance => Vec.Max(Multiple, 1 / Multiple) - 1;

    /// <summary>Returns the first estimate on the given paths and the second elsewhere.</summary>
    public static PushEstimate Select(Mask isFirst, in PushEstimate first, in PushEstimate second)
    {
        var multiple = Vec.Select(isFirst, first.Multiple, second.Multiple);
        var spotMultiple = Vec.Select(isFirst, first.SpotMultiple, second.SpotMultiple);
        var venues = Vec.Select(isFirst, first.Venues, second.Venues);
        var cost = Vec.Select(isFirst, first.Cost, second.Cost);
        var gain = Vec.Select(isFirst, first.Gain, second.Gain);
        var isReachable = (isFirst & first.IsReachable) | (!isFirst & second.IsReachable);
        var isAffordable = (isFirst & first.IsAffordable) | (!isFirst & second.IsAffordable);
        return new PushEstimate(multiple, spotMultiple, venues, cost, gain, isReachable, isAffordable);
    }

    /// <summary>Returns the paths on which the push is feasible and loses less than the given amount.</summary>
    public Mask IsWorthwhile(Vec acceptedLoss) => IsReachable & IsAffordable & (Gain - Cost > -acceptedLoss);
}
