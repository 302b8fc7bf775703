namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>
/// The price levels of one side of an order book, relative to its best price, and the distribution of depth across
/// them.
/// </summary>
/// <remarks>
/// <para>
/// Level j = 0, 1, ... lies at the relative distance d(j) from the best price and holds the share w(j) of the depth.
/// </para>
/// <code>
/// d(j)   = tickSize * ((1 + tickGrowth)^j - 1) / tickGrowth
/// ask(j) = best ask * (1 + d(j))
/// bid(j) = best bid * (1 - d(j))
/// w(j)   = (d(j+1)^depthPower - d(j)^depthPower) / d(levels)^depthPower
/// </code>
/// </remarks>
internal sealed class QuoteGrid
{
    /// <summary>Creates the grid for the asks, whose prices rise from level to level, or for the bids.</summary>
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

    /// <summary>Price of each level, divided by the best price.</summary>
    public double[] Factor { get; }

    /// <summary>Square root of <see cref="Factor"/> at each level.</summary>
    internal double[] Root { get; }

    /// <summary>Reciprocal of <see cref="Root"/> at each level.</summary>
    internal double[] InverseRoot { get; }

    /// <summary>Best price, divided by the price of each level.</summary>
    internal double[] Inverse { get; }

    /// <summary>
    /// Returns the distance of a level from the best level, as a share of the best price. <paramref name="tick"/> is
    /// the first price step (tickSize), not a time step.
    /// </summary>
    public static double Distance(double tick, double growth, int level) => growth > 1e-6
        ? tick * LaneMath.Expm1(level * LaneMath.Log1p(growth)) / growth
        : tick * level;

    /// <summary>Returns the share of the side's depth that lies within a relative distance of the best price.</summary>
    public double DepthShareWithin(double distance) =>
        Weight.Where((_, j) => Math.Abs(Factor[j] - 1) <= distance).Sum();
}
