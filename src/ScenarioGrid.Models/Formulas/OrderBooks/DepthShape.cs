namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>
/// The depth profile of one side of an order book: cumulative depth grows as a power of the distance from the best
/// price, up to a maximum distance called the reach.
/// </summary>
/// <remarks>
/// <code>
/// Q(d) = A d^b,   d = distance from the best price as a share of it, at most the reach R
/// with u = d/R and the depth N = A R^b of the whole side:   Q = N u^b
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

/// <summary>
/// One side of an order book with a <see cref="DepthShape"/>, for a vector of paths. Earlier trades may have consumed
/// its best quotes.
/// </summary>
/// <remarks>
/// <code>
/// E = N - left    base consumed and not yet replenished; the best remaining quote is at the distance Q^-1(E)
/// base(u)         N u^b - E                                      from that quote to the share u of the reach
/// mean(u)         top (1 +- R b/(b+1) (u^(b+1) - from^(b+1)) / (u^b - from^b))        + for asks, - for bids
/// </code>
/// <para>Source: see <see cref="DepthShape"/>. The mean price is the integral of the price over the depth.</para>
/// </remarks>
public readonly struct ShapedSide
{
    private readonly DepthShape _shape;
    private readonly Vec _fromShare;

    /// <summary>Creates a side with a full size N of at least 0 and a remaining base amount in [0, N].</summary>
    public ShapedSide(DepthShape shape, Vec top, Vec size, Vec remaining)
    {
        _shape = shape;
        Top = top;
        Size = size;
        Base = remaining;
        From = Vec.Select(size > 0, shape.DistanceOf(Vec.Max(1 - remaining / size, 0)), 1);
        _fromShare = shape.ShareOf(From);
    }

    /// <summary>Best price of the side before any of it was consumed.</summary>
    public Vec Top { get; }

    /// <summary>Base amount of the full side.</summary>
    public Vec Size { get; }

    /// <summary>Share of the reach that has been consumed. The remaining quotes start there.</summary>
    public Vec From { get; }

    /// <summary>True for the asks.</summary>
    public bool IsAsk => _shape.IsAsk;

    /// <summary>Remaining base amount.</summary>
    public Vec Base { get; }

    /// <summary>Quote value of the remaining base amount.</summary>
    public Vec Value => ValueTo(1);

    /// <summary>Returns the price at a share of the reach.</summary>
    public Vec PriceAt(Vec u) => Vec.Fma(Top * _shape.SignedReach, u, Top);

    /// <summary>Returns the share of the reach that corresponds to a price, clamped to [From, 1].</summary>
    public Vec DistanceAt(Vec price) => Vec.Clamp((price / Top - 1) * (1 / _shape.SignedReach), From, 1);

    /// <summary>Returns the remaining base amount up to a share of the reach; at least 0.</summary>
    public Vec BaseTo(Vec u) =>
        Vec.Select(u < 1, Vec.Clamp(Size * (_shape.ShareOf(u) - _fromShare), 0, Base), Base);

    /// <summary>Returns the quote value of the remaining base amount up to a share of the reach.</summary>
    public Vec ValueTo(Vec u) => BaseTo(u) * MeanPrice(u);

    /// <summary>Returns the average price of the remaining base amount up to a share of the reach.</summary>
    public Vec MeanPrice(Vec u) => PriceAt(_shape.MeanDistance(From, u));

    /// <summary>Returns u times the derivative of the base amount with respect to u, the share of the reach.</summary>
    internal Vec Slope(Vec u) => _shape.Power * Size * _shape.ShareOf(u);

    /// <summary>Distance from the best quote to the last one, as a share of the best price.</summary>
    internal double Reach => _shape.Reach;
}
