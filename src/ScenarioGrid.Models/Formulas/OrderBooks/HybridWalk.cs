namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>One order walks down a book and along a constant-product curve, some paths at once.</summary>
/// <remarks>
/// <para>The order gives one asset (the input) for the other: base for quote at bids, or quote for base at asks. A
/// level takes up to its capacity of input at a rate, output per input; the curve has reserves R of input and Q of
/// output, g = 1 - fee, and its marginal rate is g Q/R:</para>
/// <code>
/// at each level, best rate first:
///   curve   takes input until R reaches sqrt(g R Q / rate), where its marginal rate is that of the level
///   level   takes what is left, up to its capacity
/// rest      what is left after the last level goes to the curve, until it has nothing left to give
/// </code>
/// <para>The fee is kept aside, so R Q is constant. Reserves may be virtual (concentrated liquidity): the curve then
/// ends where R reaches the limit given. A curve of zeros is none.</para>
/// <para>Source: own derivation by convexity: both supplies rise with the price, so the cheapest split ends all legs at
/// one marginal price (Karush, Kuhn and Tucker); held against brute force in the tests.</para>
/// </remarks>
public struct HybridWalk
{
    private const double Hair = 1e-9, Bare = 1e-6;

    private readonly Vec _gamma;
    private readonly Vec _perGamma;
    private readonly Vec _inputMost;
    private readonly PostedOrders _orders;
    private readonly bool _isPosted;
    private Vec _worst;
    private Vec _waiting;

    /// <param name="amount">Input to give, at least 0.</param>
    /// <param name="reserveIn">Input reserve of the curve; 0 is no curve.</param>
    /// <param name="reserveOut">Output reserve of the curve.</param>
    /// <param name="gamma">1 - fee, positive.</param>
    /// <param name="reserveInMost">Input reserve at which the curve has no output left.</param>
    public HybridWalk(Vec amount, Vec reserveIn, Vec reserveOut, Vec gamma, Vec reserveInMost)
    {
        (Left, ReserveIn, ReserveOut, _gamma, _inputMost) = (amount, reserveIn, reserveOut, gamma, reserveInMost);
        _perGamma = 1 / gamma;
    }

    /// <summary>The order meets the orders of a pool instead of its curve, from the input reserve that their fills have
    /// come to.</summary>
    public HybridWalk(Vec amount, in PostedOrders orders, Vec reserveIn, Vec gamma)
        : this(amount, reserveIn, Vec.Zero, gamma, orders.Most) => (_orders, _isPosted) = (orders, true);

    /// <summary>Input that is not filled yet.</summary>
    public Vec Left { get; private set; }

    /// <summary>Input reserve of the curve now, fees aside.</summary>
    public Vec ReserveIn { get; private set; }

    /// <summary>Output reserve of the curve now.</summary>
    public Vec ReserveOut { get; private set; }

    /// <summary>Input that the curve took, fee included.</summary>
    public Vec CurveIn { get; private set; }

    /// <summary>The same without the fee.</summary>
    public Vec CurveNet { get; private set; }

    /// <summary>Output that the curve gave.</summary>
    public Vec CurveOut { get; private set; }

    /// <summary>Input that the book took.</summary>
    public Vec BookIn { get; private set; }

    /// <summary>Output that the book gave.</summary>
    public Vec BookOut { get; private set; }

    /// <summary>Output per input of the last unit filled: the lowest rate of both legs; 0 where nothing was.</summary>
    public readonly Vec Marginal
    {
        get
        {
            var curve = Vec.Where(CurveIn > 0, CurveLast);
            return Vec.Select(BookIn > 0,
                Vec.Select(CurveIn > 0, Vec.Min(_worst, curve), _worst), curve);
        }
    }

    /// <summary>Paths on which a leg was filled at a rate worse than the other leg still offers.</summary>
    public readonly Mask TradedThrough
    {
        get
        {
            var next = _isPosted ? _orders.NextRate(ReserveIn) : CurveLast;
            var pastBook = (CurveIn > 0) & (CurveLast * (1 + Hair) < _waiting);
            var pastCurve = (BookIn > 0) & (_worst < next * (1 - Hair)) & (ReserveIn < _inputMost);
            return pastBook | pastCurve;
        }
    }

    /// <summary>Output per input of the last unit that the curve or its orders filled.</summary>
    private readonly Vec CurveLast => _isPosted ? _orders.LastRate(ReserveIn) : _gamma * ReserveOut / ReserveIn;

    /// <summary>Comes to a level.</summary>
    /// <param name="reserveTarget">Input reserve at which the curve's marginal rate is that of the level.</param>
    /// <param name="rate">Output per input at the level.</param>
    /// <param name="capacity">Input that the level takes.</param>
    /// <returns>Input that the level took.</returns>
    public Vec Level(Vec reserveTarget, Vec rate, Vec capacity)
    {
        Along(Vec.Min(reserveTarget, _inputMost) - ReserveIn);
        var fill = Vec.Min(Left, capacity);
        Left -= fill;
        BookIn += fill;
        BookOut += fill * rate;
        var isFilled = fill > 0;
        _worst = Vec.Select(isFilled, rate, _worst);
        _waiting = Vec.Select(isFilled & (fill < capacity), rate, _waiting);
        return fill;
    }

    /// <summary>Gives what is left to the curve.</summary>
    public void Rest() => Along(_inputMost - ReserveIn);

    /// <summary>Gives input to the curve until it has taken so much, fee aside.</summary>
    private void Along(Vec room)
    {
        var trades = (room > 0) & (Left > 0);
        if (trades.None)
        {
            return;
        }

        var wanted = Left * _gamma;
        var isAll = wanted <= room;
        var net = Vec.Where(trades, Vec.Select(isAll, wanted, room));
        var gross = Vec.Where(trades, Vec.Select(isAll, Left, Vec.Min(room * _perGamma, Left)));
        var given = Vec.Where(
            trades, _isPosted ? _orders.Output(ReserveIn, net) : ReserveOut * net / (ReserveIn + net));

        // Where nearly all went out the difference has few digits left, and the curve tells.
        var rest = Vec.Max(ReserveOut - given, 0);
        var isBare = (given > 0) & (rest <= Bare * ReserveOut);
        ReserveOut = isBare.None ? rest : Vec.Select(isBare, ReserveOut * (ReserveIn / (ReserveIn + net)), rest);
        ReserveIn += net;
        Left -= gross;
        CurveIn += gross;
        CurveNet += net;
        CurveOut += given;
    }

    /// <summary>Comes to a whole side of a book in its shape.</summary>
    /// <remarks>
    /// The least share u of the reach with curve(price(u)) + book(u) at least what is left, by 60 bisections on every
    /// path. What rounding leaves of it goes to the leg whose price it moves less. What is left where the book is used
    /// up is for the curve: see <see cref="Rest"/>.
    /// </remarks>
    /// <param name="side">Bids for an order that gives base, asks for one that gives quote.</param>
    /// <returns>Base that the book traded.</returns>
    public Vec Shape(in ShapedSide side)
    {
        var u = Clear(side, out var isCurveAlone);
        var price = side.PriceAt(u);
        var target = TargetAt(side, price);
        Vec here = InputTo(side, u), all = InputTo(side, 1);
        var perUnit = side.IsAsk ? price : new Vec(1.0);
        var isBookSteep = (side.Slope(u) * perUnit > 0.5 * side.Reach * u * target * _perGamma)
            | (target >= _inputMost);
        Along(Vec.Where(isBookSteep, target - ReserveIn));
        var fill = Vec.Min(Left, Vec.Select(isBookSteep, all, Vec.Where(!isCurveAlone, here)));
        var mean = side.MeanPrice(u);
        var traded = side.IsAsk ? Vec.Min(fill / mean, side.Base) : fill;
        Left -= fill;
        BookIn += fill;
        BookOut += side.IsAsk ? traded : fill * mean;
        var rate = side.IsAsk ? 1 / price : price;
        _worst = Vec.Select(fill > 0, rate, _worst);
        _waiting = Vec.Where(fill < all, rate);
        return traded;
    }

    /// <summary>Share of the reach at which curve and book take the order together, and where the curve needs no
    /// book.</summary>
    private readonly Vec Clear(in ShapedSide side, out Mask isCurveAlone)
    {
        Vec low = side.From, high = 1;
        isCurveAlone = CurveTo(side, low) >= Left;
        for (var n = 0; n < 60; n++)
        {
            var middle = 0.5 * (low + high);
            var isEnough = CurveTo(side, middle) + InputTo(side, middle) >= Left;
            high = Vec.Select(isEnough, middle, high);
            low = Vec.Select(isEnough, low, middle);
        }

        return Vec.Select(isCurveAlone, side.From, high);
    }

    /// <summary>Input that the curve takes until its price is that of the book at a share of the reach.</summary>
    private readonly Vec CurveTo(in ShapedSide side, Vec u) =>
        Vec.Max(TargetAt(side, side.PriceAt(u)) - ReserveIn, 0) * _perGamma;

    private readonly Vec TargetAt(in ShapedSide side, Vec price)
    {
        var product = _gamma * (ReserveIn * ReserveOut);
        return Vec.Min(Vec.Sqrt(side.IsAsk ? product * price : product / price), _inputMost);
    }

    private static Vec InputTo(in ShapedSide side, Vec u) => side.IsAsk ? side.ValueTo(u) : side.BaseTo(u);
}
