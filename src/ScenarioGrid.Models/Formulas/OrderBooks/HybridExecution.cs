namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>
/// The execution of one order against an order book and a constant-product curve together, for a vector of paths.
/// </summary>
/// <remarks>
/// <para>
/// The order swaps an input asset for an output asset: base for quote against bids, or quote for base against asks.
/// Each book level accepts input up to its capacity at a fixed rate (output per input). The curve has an input reserve
/// R and an output reserve Q. With gamma = 1 - fee, its marginal rate is gamma * Q / R.
/// </para>
/// <para>
/// Levels are visited in order, best rate first. At each level, the curve takes input until its marginal rate equals
/// the level's rate, which is when R reaches sqrt(gamma * R * Q / rate). The level then takes the remaining input, up
/// to its capacity. Input that remains after the last level goes to the curve, until the curve has no output left.
/// </para>
/// <para>
/// Fees are held outside the reserves, so R * Q is constant. The reserves may be virtual (concentrated liquidity), in
/// which case the curve ends when R reaches the given maximum. Zero reserves mean that there is no curve.
/// </para>
/// <para>
/// Source: derived for this project. Both supply curves rise with the price, so the cheapest split ends both legs at
/// the same marginal price (Karush-Kuhn-Tucker conditions). The tests compare the result with a brute-force search.
/// </para>
/// </remarks>
public struct HybridExecution
{
    private const double RateTolerance = 1e-9;
    private const double DrainedShare = 1e-6;

    private readonly Vec _gamma;
    private readonly Vec _inverseGamma;
    private readonly Vec _maxReserveIn;
    private readonly PostedOrders _orders;
    private readonly bool _isPosted;
    private Vec _worstBookRate;
    private Vec _restingBookRate;

    /// <param name="amount">Input amount of the order, at least 0.</param>
    /// <param name="reserveIn">Input reserve of the curve, or 0 if there is no curve.</param>
    /// <param name="reserveOut">Output reserve of the curve.</param>
    /// <param name="gamma">1 - fee, positive.</param>
    /// <param name="maxReserveIn">Input reserve at which the curve has no output left.</param>
    public HybridExecution(Vec amount, Vec reserveIn, Vec reserveOut, Vec gamma, Vec maxReserveIn)
    {
        Remaining = amount;
        ReserveIn = reserveIn;
        ReserveOut = reserveOut;
        _gamma = gamma;
        _maxReserveIn = maxReserveIn;
        _inverseGamma = 1 / gamma;
    }

    /// <summary>
    /// Starts an order that trades against a pool's posted limit orders instead of its curve, from the input reserve
    /// that earlier fills have reached.
    /// </summary>
    public HybridExecution(Vec amount, in PostedOrders orders, Vec reserveIn, Vec gamma)
        : this(amount, reserveIn, Vec.Zero, gamma, orders.MaxReserveIn)
    {
        _orders = orders;
        _isPosted = true;
    }

    /// <summary>Input that is not filled yet.</summary>
    public Vec Remaining { get; private set; }

    /// <summary>Current input reserve of the curve, excluding fees.</summary>
    public Vec ReserveIn { get; private set; }

    /// <summary>Current output reserve of the curve.</summary>
    public Vec ReserveOut { get; private set; }

    /// <summary>Input paid to the curve, including the fee.</summary>
    public Vec CurveIn { get; private set; }

    /// <summary>Input paid to the curve, excluding the fee.</summary>
    public Vec CurveNet { get; private set; }

    /// <summary>Output received from the curve.</summary>
    public Vec CurveOut { get; private set; }

    /// <summary>Input paid to the book.</summary>
    public Vec BookIn { get; private set; }

    /// <summary>Output received from the book.</summary>
    public Vec BookOut { get; private set; }

    /// <summary>
    /// Output per input of the last unit filled, which is the lower rate of the two legs. It is 0 if nothing was
    /// filled.
    /// </summary>
    public readonly Vec MarginalRate
    {
        get
        {
            var curveRate = Vec.Where(CurveIn > 0, LastCurveRate);
            var rateWithBook = Vec.Select(CurveIn > 0, Vec.Min(_worstBookRate, curveRate), _worstBookRate);
            return Vec.Select(BookIn > 0, rateWithBook, curveRate);
        }
    }

    /// <summary>Paths on which a leg was filled at a rate worse than the other leg still offers.</summary>
    public readonly Mask TradedThrough
    {
        get
        {
            var next = _isPosted ? _orders.NextRate(ReserveIn) : LastCurveRate;
            var pastBook = (CurveIn > 0) & (LastCurveRate * (1 + RateTolerance) < _restingBookRate);
            var pastCurve = (BookIn > 0) & (_worstBookRate < next * (1 - RateTolerance)) & (ReserveIn < _maxReserveIn);
            return pastBook | pastCurve;
        }
    }

    /// <summary>Output per input of the last unit that the curve or its orders filled.</summary>
    private readonly Vec LastCurveRate => _isPosted ? _orders.LastRate(ReserveIn) : _gamma * ReserveOut / ReserveIn;

    /// <summary>
    /// Trades along the curve until it reaches the rate of a book level, and then fills against that level.
    /// </summary>
    /// <param name="reserveTarget">Input reserve at which the curve's marginal rate is that of the level.</param>
    /// <param name="rate">Output per input at the level.</param>
    /// <param name="capacity">Maximum input that the level accepts.</param>
    /// <returns>Input paid to the level.</returns>
    public Vec FillLevel(Vec reserveTarget, Vec rate, Vec capacity)
    {
        TradeOnCurve(Vec.Min(reserveTarget, _maxReserveIn) - ReserveIn);
        var fill = Vec.Min(Remaining, capacity);
        Remaining -= fill;
        BookIn += fill;
        BookOut += fill * rate;
        var isFilled = fill > 0;
        _worstBookRate = Vec.Select(isFilled, rate, _worstBookRate);
        _restingBookRate = Vec.Select(isFilled & (fill < capacity), rate, _restingBookRate);
        return fill;
    }

    /// <summary>Sends the remaining input to the curve.</summary>
    public void FillRemainderOnCurve() => TradeOnCurve(_maxReserveIn - ReserveIn);

    /// <summary>Sends input to the curve, up to the given amount net of fees.</summary>
    private void TradeOnCurve(Vec room)
    {
        var trades = (room > 0) & (Remaining > 0);
        if (trades.None)
        {
            return;
        }

        var wanted = Remaining * _gamma;
        var fillsRemainder = wanted <= room;
        var net = Vec.Where(trades, Vec.Select(fillsRemainder, wanted, room));
        var gross = Vec.Where(trades, Vec.Select(fillsRemainder, Remaining, Vec.Min(room * _inverseGamma, Remaining)));
        var output = Vec.Where(
            trades, _isPosted ? _orders.Output(ReserveIn, net) : ReserveOut * net / (ReserveIn + net));

        // If the output reserve is almost drained, the subtraction loses precision, so use the invariant instead.
        var rest = Vec.Max(ReserveOut - output, 0);
        var isDrained = (output > 0) & (rest <= DrainedShare * ReserveOut);
        ReserveOut = isDrained.None
            ? rest
            : Vec.Select(isDrained, ReserveOut * (ReserveIn / (ReserveIn + net)), rest);
        ReserveIn += net;
        Remaining -= gross;
        CurveIn += gross;
        CurveNet += net;
        CurveOut += output;
    }

    /// <summary>Fills against the curve and one side of a book with a continuous depth profile.</summary>
    /// <remarks>
    /// The reach is the distance from the best price to the last quote. Sixty bisection steps find the smallest share u
    /// of the reach at whose price the curve and the book together absorb the remaining input. The rounding remainder
    /// goes to the leg whose price it moves less. If the book is exhausted, <see cref="FillRemainderOnCurve"/> sends
    /// the remaining input to the curve.
    /// </remarks>
    /// <param name="side">The bids for an order that pays base, or the asks for an order that pays quote.</param>
    /// <returns>Base amount traded against the book.</returns>
    public Vec FillShapedSide(in ShapedSide side)
    {
        var u = FindClearingDistance(side, out var isCurveAlone);
        var price = side.PriceAt(u);
        var target = TargetAt(side, price);
        var inputToU = InputTo(side, u);
        var bookCapacity = InputTo(side, 1);
        var perUnit = side.IsAsk ? price : new Vec(1.0);
        var isBookSteep = (side.Slope(u) * perUnit > 0.5 * side.Reach * u * target * _inverseGamma)
            | (target >= _maxReserveIn);
        TradeOnCurve(Vec.Where(isBookSteep, target - ReserveIn));
        var fill = Vec.Min(Remaining, Vec.Select(isBookSteep, bookCapacity, Vec.Where(!isCurveAlone, inputToU)));
        var meanPrice = side.MeanPrice(u);
        var traded = side.IsAsk ? Vec.Min(fill / meanPrice, side.Base) : fill;
        Remaining -= fill;
        BookIn += fill;
        BookOut += side.IsAsk ? traded : fill * meanPrice;
        var rate = side.IsAsk ? 1 / price : price;
        _worstBookRate = Vec.Select(fill > 0, rate, _worstBookRate);
        _restingBookRate = Vec.Where(fill < bookCapacity, rate);
        return traded;
    }

    /// <summary>
    /// Returns the share of the reach at which the curve and the book together absorb the order, and reports the paths
    /// on which the curve absorbs all of it.
    /// </summary>
    private readonly Vec FindClearingDistance(in ShapedSide side, out Mask isCurveAlone)
    {
        var low = side.From;
        Vec high = 1;
        isCurveAlone = CurveTo(side, low) >= Remaining;
        for (var n = 0; n < 60; n++)
        {
            var middle = 0.5 * (low + high);
            var isEnough = CurveTo(side, middle) + InputTo(side, middle) >= Remaining;
            high = Vec.Select(isEnough, middle, high);
            low = Vec.Select(isEnough, low, middle);
        }

        return Vec.Select(isCurveAlone, side.From, high);
    }

    /// <summary>Returns the input that moves the curve's price to the book's price at a share of the reach.</summary>
    private readonly Vec CurveTo(in ShapedSide side, Vec u) =>
        Vec.Max(TargetAt(side, side.PriceAt(u)) - ReserveIn, 0) * _inverseGamma;

    private readonly Vec TargetAt(in ShapedSide side, Vec price)
    {
        var product = _gamma * (ReserveIn * ReserveOut);
        return Vec.Min(Vec.Sqrt(side.IsAsk ? product * price : product / price), _maxReserveIn);
    }

    private static Vec InputTo(in ShapedSide side, Vec u) => side.IsAsk ? side.ValueTo(u) : side.BaseTo(u);
}
