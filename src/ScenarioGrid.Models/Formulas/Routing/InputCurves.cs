namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>What venues of any kind take until their marginal price has fallen to 1/w^2: piecewise linear in
/// w.</summary>
/// <remarks>
/// <para>w = 1/sqrt(marginal output per input, fee taken off):</para>
/// <code>
/// bin of liquidity L from u to u' (LiquidityLadder), g = 1 - fee:   B = L/sqrt(g), from u/sqrt(g) to u'/sqrt(g)
/// constant-product pool:   one bin, B = sqrt(R Q/g), from sqrt(R/(g Q)) to infinity
/// input a(w) = sum B (clip(w) - from),   output = sum t/(from (from + t/B)) for the input t of each bin
/// </code>
/// <para>Source: see <see cref="WaterFilling"/>.</para>
/// </remarks>
public readonly ref struct InputCurves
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

    /// <summary>Sets a constant-product pool: reserves positive where usable, gamma = 1 - fee in (0, 1].</summary>
    public void SetPool(int venue, Vec reserveIn, Vec reserveOut, Vec gamma, Mask usable)
    {
        var works = usable & (reserveIn > 0) & (reserveOut > 0);
        _from[venue * Bins] = Vec.Select(works, Vec.Sqrt(reserveIn / (gamma * reserveOut)), double.PositiveInfinity);
        _slope[venue * Bins] = Vec.Where(works, Vec.Sqrt(reserveIn * reserveOut / gamma));
        for (var bin = 1; bin < Bins; bin++)
        {
            _from[venue * Bins + bin] = double.PositiveInfinity;
            _slope[venue * Bins + bin] = 0;
        }

        _limit[venue] = double.PositiveInfinity;
        Usable[venue] = works.AsOne();
    }

    /// <summary>Sets a venue that is told by a ladder, on the paths of <paramref name="isLadder"/>; gamma = 1 - fee in
    /// (0, 1].</summary>
    public void SetLadder(int venue, LiquidityLadder ladder, Vec gamma, Mask isLadder)
    {
        var works = ladder.Filled[Bins] > 0;
        var scale = 1 / Vec.Sqrt(gamma);
        for (var bin = 0; bin < Bins; bin++)
        {
            ref Vec from = ref _from[venue * Bins + bin], slope = ref _slope[venue * Bins + bin];
            var start = Vec.Select(works, ladder.Knots[bin] * scale, double.PositiveInfinity);
            from = Vec.Select(isLadder, start, from);
            slope = Vec.Select(isLadder, Vec.Where(works, ladder.Liquidity[bin] * scale), slope);
        }

        Usable[venue] = Vec.Select(isLadder, works.AsOne(), Usable[venue]);
    }

    /// <summary>Sets the most that a venue takes of this order, at least 0.</summary>
    public void SetLimit(int venue, Vec most) => _limit[venue] = most;

    /// <summary>The most that a venue takes of this order.</summary>
    public Vec Limit(int venue) => _limit[venue];

    /// <summary>Multiplies all that a venue pays by a positive factor.</summary>
    public void Discount(int venue, Vec factor)
    {
        var root = Vec.Sqrt(factor);
        for (var bin = venue * Bins; bin < (venue + 1) * Bins; bin++)
        {
            _from[bin] /= root;
            _slope[bin] *= root;
        }
    }

    /// <summary>Marginal output per input before the trade; 0 where the venue is not usable.</summary>
    public Vec Price(int venue)
    {
        var from = _from[venue * Bins];
        return 1 / (from * from);
    }

    /// <summary>Output of one venue for an input of at least 0, whatever its limit.</summary>
    public Vec Out(int venue, Vec amount)
    {
        Vec total = 0, left = amount;
        for (var bin = 0; bin < Bins && (left > 0).Any; bin++)
        {
            Vec from = From(venue, bin), slope = _slope[venue * Bins + bin];
            var into = Vec.Min(left, Room(venue, bin));
            left -= into;
            var pays = (into > 0) & (slope > 0);
            total += Vec.Where(pays, into / (from * (from + into / slope)));
        }

        return total;
    }

    /// <summary>Input that takes a venue to w.</summary>
    public Vec InputUntil(int venue, Vec w)
    {
        var total = Vec.Zero;
        for (var bin = 0; bin < Bins; bin++)
        {
            total += Vec.Where(_slope[venue * Bins + bin] > 0, Filled(venue, bin, w));
        }

        return total;
    }

    /// <summary>w at which the last unit of an input is paid, and at which the next one would be; infinite where there
    /// is no next one.</summary>
    public (Vec Last, Vec Next) Around(int venue, Vec amount)
    {
        Vec left = amount, last = 0, next = double.PositiveInfinity;
        var slack = 1e-12 * amount;
        for (var bin = 0; bin < Bins; bin++)
        {
            Vec from = From(venue, bin), slope = _slope[venue * Bins + bin];
            var room = Room(venue, bin);
            var into = Vec.Min(left, room);
            left -= into;
            var at = from + into / slope;
            last = Vec.Select((into > slack) & (slope > 0), at, last);
            var open = (room - into > slack) & (slope > 0) & Vec.Equal(next, double.PositiveInfinity);
            next = Vec.Select(open, at, next);
        }

        next = Vec.Select(amount < _limit[venue], next, double.PositiveInfinity);
        return (last, next);
    }

    /// <summary>Start of a bin; that of one without liquidity may be infinite.</summary>
    private Vec From(int venue, int bin) => _from[venue * Bins + bin];

    /// <summary>Input that fills a bin: infinite for the last, and for the only bin of a pool.</summary>
    private Vec Room(int venue, int bin)
    {
        var slope = _slope[venue * Bins + bin];
        return bin == Bins - 1
            ? double.PositiveInfinity
            : Vec.Where(slope > 0, slope * (From(venue, bin + 1) - From(venue, bin)));
    }

    private Vec Filled(int venue, int bin, Vec w)
    {
        var reached = bin == Bins - 1 ? w : Vec.Min(w, From(venue, bin + 1));
        return _slope[venue * Bins + bin] * Vec.Max(reached - From(venue, bin), 0);
    }

    /// <summary>The lowest start of a bin, and the highest bound of usable venues: beyond it nothing bends.</summary>
    public (Vec Low, Vec High) Ends()
    {
        Vec low = double.PositiveInfinity, high = 0;
        for (var v = 0; v < Venues; v++)
        {
            var usable = Usable[v] > 0;
            for (var bin = 0; bin < Bins; bin++)
            {
                var from = From(v, bin);
                var counts = usable & (from < double.PositiveInfinity);
                low = Vec.Select(counts & (from < low), from, low);
                high = Vec.Select(counts & (from > high), from, high);
            }

            var end = Vec.Select(usable, LimitRoot(v), 0);
            high = Vec.Select((end > high) & (end < double.PositiveInfinity), end, high);
        }

        // A venue whose limit is reached by rounding only would still count as open.
        return (Vec.Select(low < double.PositiveInfinity, low, 0), high * (1 + 4 * Rounding));
    }

    /// <summary>w at which a venue has taken its limit.</summary>
    private Vec LimitRoot(int venue)
    {
        Vec left = _limit[venue], root = double.PositiveInfinity;
        if ((left < double.PositiveInfinity).None)
        {
            return root;
        }

        for (var bin = 0; bin < Bins; bin++)
        {
            var slope = _slope[venue * Bins + bin];
            var room = Room(venue, bin);
            var ends = (slope > 0) & (left <= room) & (left < double.PositiveInfinity);
            root = Vec.Select(ends & Vec.Equal(root, double.PositiveInfinity), From(venue, bin) + left / slope, root);
            left = Vec.Select(left < double.PositiveInfinity, left - Vec.Min(left, room), left);
        }

        return root;
    }

    /// <summary>What all usable venues take at w; the same less slope times w for the closed form; and their input per
    /// w just above w.</summary>
    public (Vec Total, Vec Closed, Vec Slope) At(Vec w)
    {
        Vec total = 0, closed = 0, slope = 0;
        for (var v = 0; v < Venues; v++)
        {
            var one = At(v, w);
            total += one.Total;
            closed += one.Closed;
            slope += one.Slope;
        }

        return (total, closed, slope);
    }

    /// <summary>The same for one venue.</summary>
    public (Vec Total, Vec Closed, Vec Slope) At(int venue, Vec w)
    {
        Vec total = 0, closed = 0, slope = 0;
        for (var bin = 0; bin < Bins; bin++)
        {
            Vec from = From(venue, bin), own = _slope[venue * Bins + bin];
            if ((from > w).All)
            {
                // Nor is any later bin reached.
                break;
            }

            var has = own > 0;
            var into = Vec.Where(has, Filled(venue, bin, w));
            var isIn = (w >= from) & has;
            if (bin < Bins - 1)
            {
                isIn &= w < From(venue, bin + 1);
            }

            total += into;
            closed += Vec.Select(isIn, -(own * from), into);
            slope += Vec.Where(isIn, own);
        }

        var usable = Usable[venue] > 0;
        var limit = _limit[venue];
        var isFull = total >= limit;
        return (Vec.Where(usable, Vec.Select(isFull, limit, total)),
            Vec.Where(usable, Vec.Select(isFull, limit, closed)),
            Vec.Where(usable & (total < limit), slope));
    }
}
