namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>
/// One side of a constant-product pool, posted to an order book as discrete limit orders, for a vector of paths.
/// </summary>
/// <remarks>
/// <para>
/// When the orders are placed, the input reserve is R(0) and the product of the reserves is P. There are K orders,
/// whose prices differ by a factor of 1 + s. R(k) is the input reserve after k orders are filled, and gamma = 1 - fee.
/// </para>
/// <code>
/// R(k)                   = R(0) * (1 + s)^(k / 2)
/// input of order k       = R(k+1) - R(k)
/// rate of order k        = gamma * P / (R(k) * R(k+1))
/// output reserve at R(k) = P / R(k)
/// </code>
/// <para>A rate is output per input. Within an order, the output reserve is interpolated linearly.</para>
/// <para>
/// A complete fill moves the pool from one point of its curve to the next. A partial fill leaves the pool above the
/// curve, so the product never falls below P. As s tends to 0, the orders converge to the curve. A position within 1e-9
/// of the end of an order is treated as that end.
/// </para>
/// <para>Source: derived for this project, modelled on Raydium, whose pool quotes in an order book.</para>
/// </remarks>
public readonly struct PostedOrders
{
    private const double IndexTolerance = 1e-9;

    private readonly Vec _origin;
    private readonly Vec _product;
    private readonly Vec _gamma;
    private readonly double _step;
    private readonly double _count;

    /// <param name="origin">Input reserve at which the orders were placed, positive.</param>
    /// <param name="product">Product of the reserves when the orders were placed.</param>
    /// <param name="gamma">1 - fee, positive.</param>
    /// <param name="maxReserveIn">Input reserve at which the curve has no output left.</param>
    /// <param name="spacing">Relative distance s between adjacent prices; positive.</param>
    /// <param name="count">Number of orders, K.</param>
    public PostedOrders(Vec origin, Vec product, Vec gamma, Vec maxReserveIn, double spacing, double count)
    {
        _origin = origin;
        _product = product;
        _gamma = gamma;
        _count = count;
        _step = 0.5 * LaneMath.Log1p(spacing);
        MaxReserveIn = Vec.Min(origin * LaneMath.Exp(_step * count), maxReserveIn);
    }

    /// <summary>Input reserve at which all orders are filled.</summary>
    public Vec MaxReserveIn { get; }

    /// <summary>Returns the output per input of the next order, including the fee, or 0 after the last order.</summary>
    public Vec NextRate(Vec reserve) =>
        Vec.Where(reserve < MaxReserveIn * (1 - 1e-12), RateOf(Vec.Floor(IndexOf(reserve) + IndexTolerance)));

    /// <summary>Returns the output per input of the most recently filled order, including the fee.</summary>
    public Vec LastRate(Vec reserve) => RateOf(-Vec.Floor(IndexTolerance - IndexOf(reserve)) - 1);

    /// <summary>
    /// Returns the input reserve at which all orders with a better rate than the given one are filled.
    /// </summary>
    public Vec ReserveAtRate(Vec rate)
    {
        var steps = LaneMath.Log(_gamma * _product / (rate * _origin * _origin)) * (1 / _step);
        var orders = Vec.Clamp(-Vec.Floor(IndexTolerance - 0.5 * (steps - 1)), 0, _count);
        return Vec.Min(ReserveAtOrder(orders), MaxReserveIn);
    }

    /// <summary>Returns the output for a net input.</summary>
    public Vec Output(Vec reserve, Vec net)
    {
        var after = reserve + net;
        var first = Vec.Floor(IndexOf(reserve) + IndexTolerance);
        var last = Vec.Floor(IndexOf(after) - IndexTolerance);
        var acrossOrders = OutputAt(reserve, first) - OutputAt(after, last);
        return Vec.Select(last <= first, net * (RateOf(first) / _gamma), acrossOrders);
    }

    /// <summary>Returns the net input needed for an output, or infinity if that much is not available.</summary>
    public Vec Input(Vec reserve, Vec output)
    {
        var first = Vec.Floor(IndexOf(reserve) + IndexTolerance);
        var after = OutputAt(reserve, first) - output;
        var isAvailable = after > 0;
        var end = _product / Vec.Select(isAvailable, after, 1);
        var last = Vec.Max(Vec.Floor(IndexOf(end) + IndexTolerance), first);
        var orderStart = ReserveAtOrder(last);
        var acrossOrders = orderStart + (_product / orderStart - after) * _gamma / RateOf(last) - reserve;
        var withinOrder = output * _gamma / RateOf(first);
        var input = Vec.Select(Vec.Equal(last, first), withinOrder, acrossOrders);
        return Vec.Select(isAvailable, input, double.PositiveInfinity);
    }

    private Vec IndexOf(Vec reserve) => LaneMath.Log(reserve / _origin) * (1 / _step);

    private Vec ReserveAtOrder(Vec index) => _origin * LaneMath.Exp(index * _step);

    private Vec RateOf(Vec order)
    {
        var orderStart = ReserveAtOrder(order);
        return _gamma * _product / (orderStart * orderStart * LaneMath.Exp(_step));
    }

    private Vec OutputAt(Vec reserve, Vec order)
    {
        var orderStart = ReserveAtOrder(order);
        return _product / orderStart - (reserve - orderStart) * (RateOf(order) / _gamma);
    }
}
