namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>
/// The input that each venue absorbs before its marginal price falls to 1/w^2, as a piecewise linear function of w.
/// </summary>
/// <remarks>
/// <para>
/// Here w = 1 / sqrt(marginal output per input, net of fees), and gamma = 1 - fee. A curve consists of bins, each with
/// a start and a slope. A bin of a <see cref="LiquidityLadder"/> keeps its start and its liquidity, both divided by
/// sqrt(gamma). A constant-product pool is one bin without an end:
/// </para>
/// <code>
/// start = sqrt(reserveIn / (gamma * reserveOut))
/// slope = sqrt(reserveIn * reserveOut / gamma)
/// </code>
/// <para>For a value of w within a bin:</para>
/// <code>
/// input  = slope * (w - start)
/// output = input / (start * w)
/// </code>
/// <para>Source: see <see cref="WaterFilling"/>.</para>
/// </remarks>
internal readonly ref struct InputCurves : IVenueOffers
{
    /// <summary>Vectors of scratch memory per venue.</summary>
    public const int ScratchPerVenue = 2 * Bins + 2;

    private const int Bins = LiquidityLadder.Bins;
    private const double Rounding = 4e-16;

    private readonly Span<Vec> _from;
    private readonly Span<Vec> _slope;
    private readonly Span<Vec> _limit;

    /// <param name="venues">Number of venues, at least 1.</param>
    /// <param name="scratch">Memory of <see cref="ScratchPerVenue"/> vectors per venue, any content.</param>
    public InputCurves(int venues, Span<Vec> scratch)
    {
        Venues = venues;
        _from = scratch[..(Bins * venues)];
        _slope = scratch.Slice(Bins * venues, Bins * venues);
        _limit = scratch.Slice(2 * Bins * venues, venues);
        Usable = scratch.Slice((2 * Bins + 1) * venues, venues);
    }

    /// <summary>Number of venues.</summary>
    public int Venues { get; }

    /// <summary>1 where a venue can be used.</summary>
    public Span<Vec> Usable { get; }

    /// <summary>
    /// Sets a venue to a constant-product pool. The reserves must be positive where the venue is usable, and gamma must
    /// be in (0, 1].
    /// </summary>
    public void SetPool(int venue, Vec reserveIn, Vec reserveOut, Vec gamma, Mask usable)
    {
        var isUsable = usable & (reserveIn > 0) & (reserveOut > 0);
        _from[venue * Bins] = Vec.Select(isUsable, Vec.Sqrt(reserveIn / (gamma * reserveOut)), double.PositiveInfinity);
        _slope[venue * Bins] = Vec.Where(isUsable, Vec.Sqrt(reserveIn * reserveOut / gamma));
        for (var bin = 1; bin < Bins; bin++)
        {
            _from[venue * Bins + bin] = double.PositiveInfinity;
            _slope[venue * Bins + bin] = 0;
        }

        _limit[venue] = double.PositiveInfinity;
        Usable[venue] = isUsable.ToIndicator();
    }

    /// <summary>
    /// Sets a venue to a liquidity ladder on the paths of <paramref name="isLadder"/>. Gamma must be in (0, 1].
    /// </summary>
    public void SetLadder(int venue, LiquidityLadder ladder, Vec gamma, Mask isLadder)
    {
        var isUsable = ladder.Filled[Bins] > 0;
        var scale = 1 / Vec.Sqrt(gamma);
        for (var bin = 0; bin < Bins; bin++)
        {
            ref var from = ref _from[venue * Bins + bin];
            ref var slope = ref _slope[venue * Bins + bin];
            var start = Vec.Select(isUsable, ladder.Knots[bin] * scale, double.PositiveInfinity);
            from = Vec.Select(isLadder, start, from);
            slope = Vec.Select(isLadder, Vec.Where(isUsable, ladder.Liquidity[bin] * scale), slope);
        }

        Usable[venue] = Vec.Select(isLadder, isUsable.ToIndicator(), Usable[venue]);
    }

    /// <summary>Sets the maximum input that a venue accepts from this order, at least 0.</summary>
    public void SetLimit(int venue, Vec maxInput) => _limit[venue] = maxInput;

    /// <summary>Returns the maximum input that a venue accepts from this order.</summary>
    public Vec Limit(int venue) => _limit[venue];

    /// <summary>Multiplies every output of a venue by a positive factor.</summary>
    public void Discount(int venue, Vec factor)
    {
        var root = Vec.Sqrt(factor);
        for (var bin = venue * Bins; bin < (venue + 1) * Bins; bin++)
        {
            _from[bin] /= root;
            _slope[bin] *= root;
        }
    }

    /// <summary>Returns the marginal output per input before the trade, or 0 where the venue is not usable.</summary>
    public Vec Price(int venue)
    {
        var from = _from[venue * Bins];
        return 1 / (from * from);
    }

    /// <summary>Returns the output of one venue for an input of at least 0, ignoring its input limit.</summary>
    public Vec AmountOut(int venue, Vec amount)
    {
        Vec total = 0;
        var remaining = amount;
        for (var bin = 0; bin < Bins && (remaining > 0).Any; bin++)
        {
            var from = BinStart(venue, bin);
            var slope = _slope[venue * Bins + bin];
            var binInput = Vec.Min(remaining, BinCapacity(venue, bin));
            remaining -= binInput;
            var hasOutput = (binInput > 0) & (slope > 0);
            total += Vec.Where(hasOutput, binInput / (from * (from + binInput / slope)));
        }

        return total;
    }

    /// <summary>Returns the input that moves a venue to w.</summary>
    public Vec InputUntil(int venue, Vec w)
    {
        var total = Vec.Zero;
        for (var bin = 0; bin < Bins; bin++)
        {
            total += Vec.Where(_slope[venue * Bins + bin] > 0, Filled(venue, bin, w));
        }

        return total;
    }

    /// <inheritdoc/>
    public (Vec Input, Vec Output) TradeUntil(int venue, Vec w)
    {
        var input = Vec.Min(InputUntil(venue, w), _limit[venue]);
        return (input, AmountOut(venue, input));
    }

    /// <summary>
    /// Returns the values of w at which the last unit of an input is filled and the next unit would be filled. The
    /// second value is infinite if the venue accepts no more.
    /// </summary>
    public (Vec Last, Vec Next) MarginalRoots(int venue, Vec amount)
    {
        var remaining = amount;
        Vec last = 0;
        Vec next = double.PositiveInfinity;
        var slack = 1e-12 * amount;
        for (var bin = 0; bin < Bins; bin++)
        {
            var from = BinStart(venue, bin);
            var slope = _slope[venue * Bins + bin];
            var capacity = BinCapacity(venue, bin);
            var binInput = Vec.Min(remaining, capacity);
            remaining -= binInput;
            var wAfter = from + binInput / slope;
            last = Vec.Select((binInput > slack) & (slope > 0), wAfter, last);
            var hasRoom = (capacity - binInput > slack) & (slope > 0);
            var isFirstWithRoom = hasRoom & Vec.Equal(next, double.PositiveInfinity);
            next = Vec.Select(isFirstWithRoom, wAfter, next);
        }

        next = Vec.Select(amount < _limit[venue], next, double.PositiveInfinity);
        return (last, next);
    }

    /// <summary>Returns the w at which a bin starts. It may be infinite for a bin without liquidity.</summary>
    private Vec BinStart(int venue, int bin) => _from[venue * Bins + bin];

    /// <summary>
    /// Returns the input that fills a bin. It is infinite for the last bin and for the only bin of a pool.
    /// </summary>
    private Vec BinCapacity(int venue, int bin)
    {
        var slope = _slope[venue * Bins + bin];
        return bin == Bins - 1
            ? double.PositiveInfinity
            : Vec.Where(slope > 0, slope * (BinStart(venue, bin + 1) - BinStart(venue, bin)));
    }

    private Vec Filled(int venue, int bin, Vec w)
    {
        var reached = bin == Bins - 1 ? w : Vec.Min(w, BinStart(venue, bin + 1));
        return _slope[venue * Bins + bin] * Vec.Max(reached - BinStart(venue, bin), 0);
    }

    /// <summary>
    /// Returns the lowest and highest breakpoints of the usable venues. Above the highest, all curves are linear.
    /// </summary>
    public (Vec Low, Vec High) BreakpointRange()
    {
        Vec low = double.PositiveInfinity;
        Vec high = 0;
        for (var v = 0; v < Venues; v++)
        {
            var usable = Usable[v] > 0;
            for (var bin = 0; bin < Bins; bin++)
            {
                var from = BinStart(v, bin);
                var isBreakpoint = usable & (from < double.PositiveInfinity);
                low = Vec.Select(isBreakpoint & (from < low), from, low);
                high = Vec.Select(isBreakpoint & (from > high), from, high);
            }

            var end = Vec.Select(usable, LimitRoot(v), 0);
            high = Vec.Select((end > high) & (end < double.PositiveInfinity), end, high);
        }

        // Widen the bound slightly, or rounding could make a venue that has reached its limit appear open.
        return (Vec.Select(low < double.PositiveInfinity, low, 0), high * (1 + 4 * Rounding));
    }

    /// <summary>Returns the w at which a venue reaches its input limit.</summary>
    private Vec LimitRoot(int venue)
    {
        var remaining = _limit[venue];
        Vec root = double.PositiveInfinity;
        if ((remaining < double.PositiveInfinity).None)
        {
            return root;
        }

        for (var bin = 0; bin < Bins; bin++)
        {
            var slope = _slope[venue * Bins + bin];
            var capacity = BinCapacity(venue, bin);
            var reachesLimit = (slope > 0) & (remaining <= capacity) & (remaining < double.PositiveInfinity);
            var isFirst = reachesLimit & Vec.Equal(root, double.PositiveInfinity);
            root = Vec.Select(isFirst, BinStart(venue, bin) + remaining / slope, root);
            var isFinite = remaining < double.PositiveInfinity;
            remaining = Vec.Select(isFinite, remaining - Vec.Min(remaining, capacity), remaining);
        }

        return root;
    }

    /// <summary>Evaluates the combined input curve of all usable venues at w.</summary>
    public InputCurvePoint At(Vec w)
    {
        Vec total = 0;
        Vec intercept = 0;
        Vec slope = 0;
        for (var v = 0; v < Venues; v++)
        {
            var point = At(v, w);
            total += point.Total;
            intercept += point.Intercept;
            slope += point.Slope;
        }

        return new InputCurvePoint(total, intercept, slope);
    }

    /// <summary>Evaluates the input curve of one venue at w.</summary>
    public InputCurvePoint At(int venue, Vec w)
    {
        Vec total = 0;
        Vec intercept = 0;
        Vec slope = 0;
        for (var bin = 0; bin < Bins; bin++)
        {
            var from = BinStart(venue, bin);
            var binSlope = _slope[venue * Bins + bin];
            if ((from > w).All)
            {
                // The later bins start even higher.
                break;
            }

            var hasLiquidity = binSlope > 0;
            var binInput = Vec.Where(hasLiquidity, Filled(venue, bin, w));
            var isInBin = (w >= from) & hasLiquidity;
            if (bin < Bins - 1)
            {
                isInBin &= w < BinStart(venue, bin + 1);
            }

            total += binInput;
            intercept += Vec.Select(isInBin, -(binSlope * from), binInput);
            slope += Vec.Where(isInBin, binSlope);
        }

        var usable = Usable[venue] > 0;
        var limit = _limit[venue];
        var isFull = total >= limit;
        return new InputCurvePoint(
            Vec.Where(usable, Vec.Select(isFull, limit, total)),
            Vec.Where(usable, Vec.Select(isFull, limit, intercept)),
            Vec.Where(usable & (total < limit), slope));
    }
}

/// <summary>An input curve at one value of w, with the linear segment that continues from there.</summary>
/// <param name="Total">Input absorbed up to w.</param>
/// <param name="Intercept">Intercept of the segment: the total minus the slope times w.</param>
/// <param name="Slope">Input per unit of w, just above w.</param>
internal readonly record struct InputCurvePoint(Vec Total, Vec Intercept, Vec Slope);
