namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Where the levels of one side stand, relative to its best price, and how the depth is spread over
/// them.</summary>
/// <remarks>
/// <code>
/// distance d(j) = tick ((1 + growth)^j - 1) / growth, j = 0, 1, ...          price = best (1 +- d(j))
/// weight   w(j) = (d(j+1)^b - d(j)^b) / d(levels)^b                          sums to 1
/// </code>
/// </remarks>
public sealed class QuoteGrid
{
    /// <summary>The asks, whose prices rise from level to level, or the bids.</summary>
    public QuoteGrid(BookParameters p, bool isAsk)
    {
        Levels = (int)p.Levels;
        double[] distances = [.. Enumerable.Range(0, Levels + 1).Select(j => Distance(p.TickSize, p.TickGrowth, j))];
        double[] within = [0, .. distances[1..].Select(d => LaneMath.Pow(d / distances[^1], p.DepthPower))];
        Weight = [.. within.Zip(within[1..], (before, after) => after - before)];
        Factor = [.. distances[..^1].Select(distance => isAsk ? 1 + distance : 1 - distance)];
        Root = [.. Factor.Select(Math.Sqrt)];
        InverseRoot = [.. Root.Select(root => 1 / root)];
        Inverse = [.. Factor.Select(factor => 1 / factor)];
    }

    /// <summary>Number of levels.</summary>
    public int Levels { get; }

    /// <summary>Share of the side's depth at each level.</summary>
    public double[] Weight { get; }

    /// <summary>Price of each level over the best one.</summary>
    public double[] Factor { get; }

    /// <summary>Root of that.</summary>
    internal double[] Root { get; }

    internal double[] InverseRoot { get; }

    /// <summary>Best price over that of each level.</summary>
    internal double[] Inverse { get; }

    /// <summary>Distance of a level from the best one, as a share of its price.</summary>
    public static double Distance(double tick, double growth, int level) => growth > 1e-6
        ? tick * LaneMath.Expm1(level * LaneMath.Log1p(growth)) / growth
        : tick * level;

    /// <summary>Share of the side's depth within a distance of the best price.</summary>
    public double Within(double distance) => Weight.Where((_, j) => Math.Abs(Factor[j] - 1) <= distance).Sum();
}
