namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>
/// The depth profile of one side of an order book: cumulative depth grows as a power of the distance from the best
/// price, up to a maximum distance called the reach.
/// </summary>
/// <remarks>
/// <para>Distances are shares of the best price.</para>
/// <code>
/// u                         = min(distance / reach, 1)
/// depth within the distance = depth of the whole side * u^b
/// </code>
/// <para>
/// With b = 2, marginal price impact follows the square-root law. Source: Alfonsi, Fruth and Schied, "Optimal execution
/// strategies in limit order books with general shape functions" (2010).
/// </para>
/// </remarks>
/// <param name="reach">Distance from the best quote to the last one, as a share of the best price; positive.</param>
/// <param name="power">Exponent b of the cumulative depth; positive.</param>
/// <param name="isAsk">True for the asks, whose prices rise with the distance.</param>
public sealed class DepthShape(double reach, double power, bool isAsk)
{
    private const double NarrowInterval = 1e-3;

    /// <summary>Distance from the best quote to the last one, as a share of the best price.</summary>
    public double Reach => reach;

    /// <summary>Exponent b of the cumulative depth.</summary>
    public double Power => power;

    /// <summary>True for the asks.</summary>
    public bool IsAsk => isAsk;

    internal double SignedReach { get; } = isAsk ? reach : -reach;

    /// <summary>Returns the share of the side's depth that lies within a distance of the best price.</summary>
    public double Within(double distance) => ShareOf(Math.Min(distance / Reach, 1))[0];

    /// <summary>Returns the share u^b of the depth that lies within the share u of the reach.</summary>
    internal Vec ShareOf(Vec u) => Power switch
    {
        1 => u,
        2 => u * u,
        3 => u * u * u,
        _ => LaneMath.Pow(u, Power),
    };

    /// <summary>Returns the share of the reach that contains the given share of the depth.</summary>
    internal Vec DistanceOf(Vec share) => Power switch
    {
        1 => share,
        2 => Vec.Sqrt(share),
        _ => LaneMath.Pow(share, 1 / Power),
    };

    /// <summary>Returns the depth-weighted mean distance between two distances, all as shares of the reach.</summary>
    /// <remarks>
    /// The mean is b/(b+1) times the change in u^(b+1), divided by the change in u^b. Narrow intervals use the first
    /// two terms of its series to avoid cancellation.
    /// </remarks>
    internal Vec MeanDistance(Vec from, Vec to)
    {
        var middle = 0.5 * (from + to);
        var width = to - from;
        var first = ShareOf(from);
        var last = ShareOf(to);
        var exact = Power / (Power + 1) * (to * last - from * first) / (last - first);
        var series = middle + (Power - 1) / 12 * width * width / middle;
        var mean = Vec.Select(width > NarrowInterval * middle, exact, series);
        return Vec.Select(width > 0, Vec.Clamp(mean, from, to), from);
    }
}
