using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>The split of one order across venues that maximises its total output.</summary>
/// <remarks>
/// <para>
/// A leg is the part of the order that goes to one venue. For a constant-product pool, let gamma = 1 - fee. At the
/// optimum, all active pools end at the same marginal price mu, in output per input. A pool is active if its initial
/// price is above mu. Sums run over the active pools.
/// </para>
/// <code>
/// weight          = reserveIn / gamma
/// root            = sqrt(reserveIn * reserveOut / gamma)
/// initial price   = (root / weight)^2
/// depth           = order + sum of weight
/// sqrt(mu)        = (sum of root) / depth
/// input of a leg  = root / sqrt(mu) - weight
/// gain from a leg = (input * sum of root)^2 / (weight * depth * (depth - weight))
/// </code>
/// <para>
/// Removing a pool whose initial price is below mu raises mu. Repeated removal therefore finds the exact active set in
/// at most one pass per venue. With gas costs, the leg whose gain falls furthest short of its gas is dropped and the
/// split is solved again, until every leg covers its gas. This is a heuristic, so another set of legs may earn slightly
/// more. Among more than 32 venues, <see cref="LegScreening"/> first removes those that are not worth their gas.
/// </para>
/// <para>
/// If any venue is a <see cref="LiquidityLadder"/> or has an input limit, <see cref="WaterFilling"/> solves the split
/// for all venues. Paths without such venues use the closed form.
/// </para>
/// <para>Sources: Angeris, Chitra, Evans and Boyd, "Optimal routing for constant function market makers" (2022);
/// Diamandis, Resnick, Chitra and Angeris, "An efficient algorithm for optimal routing" (2023).</para>
/// </remarks>
public readonly ref struct OptimalSplit : IVenueOffers
{
    private readonly Span<Vec> _reserveIn;
    private readonly Span<Vec> _reserveOut;
    private readonly Span<Vec> _weight;
    private readonly Span<Vec> _root;
    private readonly Span<Vec> _gamma;
    private readonly Span<Vec> _usable;
    private readonly Span<Vec> _isLadder;
    private readonly Span<Vec> _needsFilling;
    private readonly WaterFilling _filling;
    private readonly bool _isGeneral;

    /// <summary>Number of vectors of scratch memory per venue.</summary>
    public const int ScratchPerVenue = 7;

    /// <summary>
    /// Additional vectors of memory per venue that are needed if venues may be ladders or have input limits.
    /// </summary>
    public const int GeneralPerVenue = WaterFilling.ScratchPerVenue + 2;

    /// <param name="venues">Number of venues, at least 1.</param>
    /// <param name="scratch">Memory of <see cref="ScratchPerVenue"/> vectors per venue, any content.</param>
    /// <param name="general">Memory of <see cref="GeneralPerVenue"/> vectors per venue, any content; empty where all
    /// venues are constant-product pools without limits.</param>
    public OptimalSplit(int venues, Span<Vec> scratch, Span<Vec> general = default)
    {
        if (general.Length > 0)
        {
            _isGeneral = true;
            _filling = new WaterFilling(venues, general[..(WaterFilling.ScratchPerVenue * venues)]);
            _isLadder = general.Slice(WaterFilling.ScratchPerVenue * venues, venues);
            _needsFilling = general.Slice((WaterFilling.ScratchPerVenue + 1) * venues, venues);
        }

        Venues = venues;
        _reserveIn = scratch[..venues];
        _reserveOut = scratch.Slice(venues, venues);
        _weight = scratch.Slice(2 * venues, venues);
        _root = scratch.Slice(3 * venues, venues);
        _gamma = scratch.Slice(4 * venues, venues);
        _usable = scratch.Slice(5 * venues, venues);
        Amounts = scratch.Slice(6 * venues, venues);
    }

    /// <summary>Number of venues.</summary>
    public int Venues { get; }

    /// <summary>Input sent to each venue by the latest split; 0 for venues that are not usable.</summary>
    public Span<Vec> Amounts { get; }

    /// <summary>1 where a venue can be used, else 0.</summary>
    public ReadOnlySpan<Vec> Usable => _usable;

    /// <summary>Input reserve of each venue.</summary>
    public ReadOnlySpan<Vec> ReserveIn => _reserveIn;

    /// <summary>
    /// Sets a venue to a constant-product pool. The reserves must be positive where the venue is usable, and gamma must
    /// be in (0, 1].
    /// </summary>
    public void Set(int venue, Vec reserveIn, Vec reserveOut, Vec gamma, Mask usable)
    {
        var isUsable = usable & (reserveIn > 0) & (reserveOut > 0);
        _reserveIn[venue] = Vec.Select(isUsable, reserveIn, 1);
        _reserveOut[venue] = Vec.Where(isUsable, reserveOut);
        _gamma[venue] = gamma;
        _usable[venue] = isUsable.ToIndicator();
        _weight[venue] = Vec.Where(isUsable, reserveIn / gamma);
        _root[venue] = Vec.Where(isUsable, Vec.Sqrt(reserveIn * reserveOut / gamma));
        if (_isGeneral)
        {
            _filling.Curves.SetPool(venue, reserveIn, reserveOut, gamma, usable);
            _needsFilling[venue] = 0;
            _isLadder[venue] = 0;
        }
    }

    /// <summary>
    /// Replaces a venue's pool with a liquidity ladder on the paths of <paramref name="isLadder"/>. Call
    /// <see cref="Set"/> first. Gamma = 1 - fee must be in (0, 1].
    /// </summary>
    public void SetLadder(int venue, LiquidityLadder ladder, Vec gamma, Mask isLadder)
    {
        _filling.Curves.SetLadder(venue, ladder, gamma, isLadder);
        _usable[venue] = Vec.Select(isLadder, _filling.Curves.Usable[venue], _usable[venue]);
        _isLadder[venue] = isLadder.ToIndicator();
        _needsFilling[venue] = Vec.Max(_needsFilling[venue], isLadder.ToIndicator());
    }

    /// <summary>Sets the maximum input that a venue accepts from this order. Call <see cref="Set"/> first.</summary>
    public void SetLimit(int venue, Vec maxInput)
    {
        _filling.Curves.SetLimit(venue, maxInput);
        _needsFilling[venue] = 1;
    }

    /// <summary>Returns the output of one venue for an input.</summary>
    public Vec AmountOut(int venue, Vec amount)
    {
        var poolResult = ConstantProduct.AmountOut(amount, _reserveIn[venue], _reserveOut[venue], _gamma[venue]);
        return _isGeneral
            ? Vec.Select(_isLadder[venue] > 0, _filling.Curves.AmountOut(venue, amount), poolResult)
            : poolResult;
    }

    /// <summary>Returns the marginal output per input before the trade, or 0 where the venue is not usable.</summary>
    public Vec Price(int venue)
    {
        var poolResult = _gamma[venue] * _reserveOut[venue] / _reserveIn[venue];
        return _isGeneral ? Vec.Select(_isLadder[venue] > 0, _filling.Curves.Price(venue), poolResult) : poolResult;
    }

    /// <summary>Returns the input, at least 0, that lowers the marginal price of a venue to 1/w^2.</summary>
    public Vec InputUntil(int venue, Vec w)
    {
        var poolResult = Vec.Where(_usable[venue] > 0, Vec.Max(_root[venue] * w - _weight[venue], 0));
        return _isGeneral
            ? Vec.Select(_isLadder[venue] > 0, _filling.Curves.InputUntil(venue, w), poolResult)
            : poolResult;
    }

    (Vec Input, Vec Output) IVenueOffers.TradeUntil(int venue, Vec w)
    {
        var input = InputUntil(venue, w);
        return (input, AmountOut(venue, input));
    }

    /// <summary>Returns the total output of all venues for <see cref="Amounts"/>.</summary>
    public Vec TotalOut()
    {
        var total = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            total += AmountOut(v, Amounts[v]);
        }

        return total;
    }

    /// <summary>Returns the sum of <see cref="Amounts"/>.</summary>
    public Vec TotalIn() => VecReduce.Sum(Amounts);

    /// <summary>
    /// Computes the optimal split of an order of at least 0. Returns the common marginal price mu, or 0 where no venue
    /// is usable.
    /// </summary>
    public Vec Solve(Vec order) => NeedsWaterFilling().None ? SolvePools(order) : SolvePerPath(order, null);

    /// <summary>Computes the optimal split when every leg costs the same gas, in units of the output.</summary>
    public Vec Solve(Vec order, Vec gas) =>
        NeedsWaterFilling().None ? SolvePools(order, gas) : SolvePerPath(order, gas);

    /// <summary>
    /// Computes the optimal split when each venue has its own gas cost. Requires the additional memory of
    /// <see cref="GeneralPerVenue"/>.
    /// </summary>
    /// <param name="order">Input to split, at least 0.</param>
    /// <param name="gas">Cost of the leg to each venue, in units of the output.</param>
    /// <param name="retainedShare">
    /// Factor in (0, 1] by which each venue's output is discounted when the split is chosen. It allows for the expected
    /// price move until the trade is included.
    /// </param>
    public Vec SolveNetOfCosts(Vec order, ReadOnlySpan<Vec> gas, ReadOnlySpan<Vec> retainedShare)
    {
        for (var v = 0; v < Venues; v++)
        {
            _filling.Curves.Discount(v, retainedShare[v]);
        }

        var mu = SolveWaterFilling(order, gas, !default(Mask));
        for (var v = 0; v < Venues; v++)
        {
            _filling.Curves.Discount(v, 1 / retainedShare[v]);
        }

        return mu;
    }

    private Vec SolvePools(Vec order, Vec gas)
    {
        LegScreening.Apply(this, _usable, order, [gas]);
        var mu = SolvePools(order);
        for (var pass = 1; pass < Math.Min(Venues, LegScreening.FewVenues); pass++)
        {
            var (sumRoot, sumWeight) = SumActiveVenues();
            var depth = order + sumWeight;
            Vec legs = 0;
            var worst = new VecReduce.ArgMax();
            for (var v = 0; v < Venues; v++)
            {
                var active = Amounts[v] > 0;
                var scaledInput = sumRoot * Amounts[v];
                var benefit = scaledInput * scaledInput / (_weight[v] * depth * (depth - _weight[v]));
                worst.Add(v, Vec.Where(active, gas - benefit));
                legs += active.ToIndicator();
            }

            var dropped = Vec.Select(legs > 1, worst.Index, -1.0);
            if ((dropped < 0).All)
            {
                return mu;
            }

            for (var v = 0; v < Venues; v++)
            {
                _usable[v] = Vec.Select(Vec.Equal(dropped, v), 0, _usable[v]);
            }

            mu = SolvePools(order);
        }

        return mu;
    }

    /// <summary>
    /// Returns the largest relative violation of the optimality conditions at the common marginal price mu. It is only
    /// meaningful if <see cref="ApplySlippageLimit"/> has not changed the amounts since the split.
    /// </summary>
    public Vec Residual(Vec mu)
    {
        var w = 1 / Vec.Sqrt(mu);
        var worst = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            var ratio = w * _root[v] / (_weight[v] + Amounts[v]);
            var violation = Vec.Select(Amounts[v] > 0, Vec.Abs(ratio * ratio - 1), ratio * ratio - 1);
            worst = Vec.Max(worst, Vec.Where((_usable[v] > 0) & (mu > 0), violation));
        }

        if (NeedsWaterFilling() is { Any: true } needs)
        {
            worst = Vec.Select(needs, Vec.Where(mu > 0, _filling.Residual(w)), worst);
        }

        return worst;
    }

    /// <summary>
    /// Caps each leg at the venue's input limit, and at the point where its marginal price falls to (1 - limit) times
    /// the best price before the trade.
    /// </summary>
    public void ApplySlippageLimit(double limit)
    {
        var best = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            best = Vec.Max(best, Price(v));
        }

        var rootFloor = Vec.Sqrt(best * (1 - limit));
        for (var v = 0; v < Venues; v++)
        {
            var maxInput = Vec.Select(rootFloor > 0, _root[v] / rootFloor - _weight[v], double.PositiveInfinity);
            if (_isGeneral)
            {
                maxInput = Vec.Select(_isLadder[v] > 0, _filling.Curves.InputUntil(v, 1 / rootFloor), maxInput);
                maxInput = Vec.Min(maxInput, _filling.Curves.Limit(v));
            }

            Amounts[v] = Vec.Where(_usable[v] > 0, Vec.Clamp(Amounts[v], 0, Vec.Max(maxInput, 0)));
        }
    }

    /// <summary>Returns the paths on which the closed form for pools does not apply.</summary>
    private Mask NeedsWaterFilling() => VecReduce.Sum(_needsFilling) > 0;

    /// <summary>
    /// Solves each path by the method that it needs, so that no result depends on other paths in the vector.
    /// </summary>
    private Vec SolvePerPath(Vec order, Vec? gas)
    {
        Span<Vec> gasPerVenue = stackalloc Vec[gas is null ? 0 : Venues];
        gasPerVenue.Fill(gas ?? 0);
        var needs = NeedsWaterFilling();
        var mu = Vec.Zero;
        if (!needs.All)
        {
            mu = gas is { } cost ? SolvePools(order, cost) : SolvePools(order);
        }
        return Vec.Select(needs, SolveWaterFilling(order, gasPerVenue, needs), mu);
    }

    /// <summary>Solves the split by water-filling and sets the amounts on the selected paths. Returns mu.</summary>
    private Vec SolveWaterFilling(Vec order, ReadOnlySpan<Vec> gas, Mask where)
    {
        var w = gas.IsEmpty ? _filling.Solve(order) : _filling.Solve(order, gas);
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = Vec.Select(where, _filling.Amounts[v], Amounts[v]);
        }

        return Vec.Where(w > 0, 1 / (w * w));
    }

    /// <summary>
    /// Solves the split across the usable pools in closed form. During the search, <see cref="Amounts"/> holds 1 for
    /// the active pools.
    /// </summary>
    private Vec SolvePools(Vec order)
    {
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = _usable[v];
        }

        var rootMu = Vec.Zero;
        for (var pass = 0; pass < Venues; pass++)
        {
            var (sumRoot, sumWeight) = SumActiveVenues();
            rootMu = sumRoot / Vec.Max(order + sumWeight, double.Epsilon);
            var changed = Vec.Zero;
            for (var v = 0; v < Venues; v++)
            {
                var stays = Vec.Where(_root[v] > rootMu * _weight[v], Amounts[v]);
                changed += Amounts[v] - stays;
                Amounts[v] = stays;
            }

            if ((changed <= 0).All)
            {
                break;
            }
        }

        var total = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            var amount = Vec.Max(_root[v] / rootMu - _weight[v], 0);
            Amounts[v] = Vec.Where((Amounts[v] > 0) & (order > 0), amount);
            total += Amounts[v];
        }

        // Small legs are differences of large numbers, so rescale them to add up to the order.
        var scale = Vec.Where(total > 0, order / total);
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] *= scale;
        }

        return rootMu * rootMu;
    }

    private (Vec Root, Vec Weight) SumActiveVenues()
    {
        Vec root = 0;
        Vec weight = 0;
        for (var v = 0; v < Venues; v++)
        {
            var active = Amounts[v] > 0;
            root += Vec.Where(active, _root[v]);
            weight += Vec.Where(active, _weight[v]);
        }

        return (root, weight);
    }
}
