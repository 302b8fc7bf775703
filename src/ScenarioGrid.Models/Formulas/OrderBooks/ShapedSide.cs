namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>
/// One side of an order book with a <see cref="DepthShape"/>, for a vector of paths. Earlier trades may have consumed
/// its best quotes.
/// </summary>
/// <remarks>
/// <para>
/// A position u is a share of the reach, which is the distance from the best price to the last quote. The exponent b is
/// that of the shape. In the last equation, the sign is + for asks and - for bids.
/// </para>
/// <code>
/// From         = (1 - remaining / size)^(1 / b)
/// BaseTo(u)    = size * (u^b - From^b)
/// MeanPrice(u) = top * (1 +- reach * b / (b + 1) * (u^(b+1) - From^(b+1)) / (u^b - From^b))
/// </code>
/// <para>Source: see <see cref="DepthShape"/>. The mean price is the integral of the price over the depth.</para>
/// </remarks>
public readonly struct ShapedSide
{
    private readonly DepthShape _shape;
    private readonly Vec _fromShare;

    /// <summary>Creates a side with a full size of at least 0 and a remaining base amount in [0, size].</summary>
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
