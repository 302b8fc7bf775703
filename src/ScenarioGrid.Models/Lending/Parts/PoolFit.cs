using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The constant-product pool that has the same depth as a venue within 10 % of its spot price.</summary>
internal static class PoolFit
{
    /// <summary>Index of the ladder point at which the pool is fitted.</summary>
    public const int Point = LiquidityLadder.Bins - 1;

    /// <summary>
    /// Returns the net input up to which the venue is at least as deep as the pool at every price. It is infinite if
    /// the venue has no ladder.
    /// </summary>
    public static Vec GetSafeInput<TInput>(Orders<TInput> orders, int i)
        where TInput : IUnit
    {
        var roots = typeof(TInput) == typeof(Token) ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        var reserve = orders.EquivalentReserve(i, Point);
        var isDeepEnough = orders.HasLadder[i];
        var input = Vec.Where(!isDeepEnough, double.PositiveInfinity);
        for (var point = 0; point < roots.Length && isDeepEnough.Any; point++)
        {
            isDeepEnough &= orders.EquivalentReserve(i, point) >= reserve;
            input = Vec.Select(isDeepEnough, reserve * (roots[point] - 1), input);
        }

        return input;
    }
}
