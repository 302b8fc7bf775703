namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The optimal allocation of liquidity L across venues, if venue v has the demand f and the trading cost f^2/L_v.
/// </summary>
/// <remarks>
/// <code>
/// minimise sum f^2/L_v with sum L_v = L:   L_v = L f/sum f,   cost (sum f)^2/L
/// </code>
/// <para>For random demand, f is its root mean square. Source: the Cauchy-Schwarz inequality.</para>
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
