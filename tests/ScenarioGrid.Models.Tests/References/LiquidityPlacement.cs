namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The optimal allocation of liquidity across venues, if the trading cost of a venue is its squared demand divided by
/// its liquidity.
/// </summary>
/// <remarks>
/// <code>
/// liquidity of a venue = total liquidity * demand / total demand
/// total cost           = total demand^2 / total liquidity
/// </code>
/// <para>For random demand, use its root mean square. Source: the Cauchy-Schwarz inequality.</para>
/// </remarks>
public static class LiquidityPlacement
{
    /// <summary>Returns the allocation with the lowest cost.</summary>
    /// <param name="demand">Demand of each venue, at least 0, not all 0.</param>
    /// <param name="liquidity">Total liquidity to allocate.</param>
    public static double[] Optimal(IReadOnlyList<double> demand, double liquidity)
    {
        var total = Total(demand);
        var placed = new double[demand.Count];
        for (var v = 0; v < placed.Length; v++)
        {
            placed[v] = liquidity * demand[v] / total;
        }

        return placed;
    }

    /// <summary>Returns the total trading cost of an allocation.</summary>
    public static double Cost(IReadOnlyList<double> demand, IReadOnlyList<double> placed)
    {
        var cost = 0.0;
        for (var v = 0; v < demand.Count; v++)
        {
            cost += demand[v] * demand[v] / placed[v];
        }

        return cost;
    }

    private static double Total(IReadOnlyList<double> values)
    {
        var total = 0.0;
        foreach (var value in values)
        {
            total += value;
        }

        return total;
    }
}
