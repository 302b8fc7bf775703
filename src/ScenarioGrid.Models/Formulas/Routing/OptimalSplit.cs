using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>Splits one order over venues: the optimum.</summary>
/// <remarks>
/// <para>Venue v pays out(a) = g a Q / (R + g a) for the input a, with reserves R (in) and Q (out):</para>
/// <code>
/// w = R/g,  b = sqrt(R Q/g),  initial marginal price r = (b/w)^2 = g Q/R
/// optimum:   sqrt(mu) = sum b / (X + sum w),  a = b/sqrt(mu) - w   over the active venues, those with r above mu
/// total output of an active set:  sum Q - (sum b)^2 / (X + sum w)
/// what one of its venues adds:    (a sum b)^2 / (w (X + sum w) (X + sum of the other w))
/// </code>
/// <para>Leaving out a venue with r below mu raises mu, so leaving out repeatedly ends in the exact active set after at
/// most as many passes as there are venues. With gas, the leg whose output falls short of its gas by most is dropped
/// and the rest solved again until every leg pays; another set of legs may still earn a little more.</para>
/// <para>Venues that are told by a ladder, or that take no more than a limit, are solved by <see cref="WaterFilling"/>
/// together with the pools; paths without any keep the closed form.</para>
/// <para>Sources: Angeris, Chitra, Evans and Boyd, "Optimal routing for constant function market makers" (2022);
/// Diamandis, Resnick, Chitra and Angeris, "An efficient algorithm for optimal routing" (2023).</para>
/// </remarks>
public readonly ref struct OptimalSplit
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

    /// <summary>Vectors of further memory per venue where venues may be ladders or have limits.</summary>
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

    /// <summary>Input of each venue; set by every way to split, 0 for venues that are not usable.</summary>
    public Span<Vec> Amounts { get; }

    /// <summary>1 where a venue can be used, else 0.</summary>
    public ReadOnlySpan<Vec> Usable => _usable;

    /// <summary>Reserve of each venue that an order adds to.</summary>
    public ReadOnlySpan<Vec> ReserveIn => _reserveIn;

    /// <summary>Sets one venue: reserves positive where usable, gamma = 1 - fee in (0, 1].</summary>
    public void Set(int venue, Vec reserveIn, Vec reserveOut, Vec gamma, Mask usable)
    {
        var works = usable & (reserveIn > 0) & (reserveOut > 0);
        _reserveIn[venue] = Vec.Select(works, reserveIn, 1);
        _reserveOut[venue] = Vec.Where(works, reserveOut);
        _gamma[venue] = gamma;
        _usable[venue] = works.AsOne();
        _weight[venue] = Vec.Where(works, reserveIn / gamma);
        _root[venue] = Vec.Where(works, Vec.Sqrt(reserveIn * reserveOut / gamma));
        if (_isGeneral)
        {
            _filling.Curves.SetPool(venue, reserveIn, reserveOut, gamma, usable);
            _isLadder[venue] = _needsFilling[venue] = 0;
        }
    }

    /// <summary>Makes a venue that is set a ladder on the paths of <paramref name="isLadder"/>, where it trades; gamma
    /// = 1 - fee in (0, 1].</summary>
    public void SetLadder(int venue, LiquidityLadder ladder, Vec gamma, Mask isLadder)
    {
        _filling.Curves.SetLadder(venue, ladder, gamma, isLadder);
        _usable[venue] = Vec.Select(isLadder, _filling.Curves.Usable[venue], _usable[venue]);
        _isLadder[venue] = isLadder.AsOne();
        _needsFilling[venue] = Vec.Max(_needsFilling[venue], isLadder.AsOne());
    }

    /// <summary>The most that a venue that is set takes of this order.</summary>
    public void SetLimit(int venue, Vec most)
    {
        _filling.Curves.SetLimit(venue, most);
        _needsFilling[venue] = 1;
    }

    /// <summary>Output of one venue for an input.</summary>
    public Vec Out(int venue, Vec amount)
    {
        var pool = ConstantProduct.Out(amount, _reserveIn[venue], _reserveOut[venue], _gamma[venue]);
        return _isGeneral
            ? Vec.Select(_isLadder[venue] > 0, _filling.Curves.Out(venue, amount), pool)
            : pool;
    }

    /// <summary>Marginal output per input before the trade, 0 where the venue is not usable.</summary>
    public Vec Price(int venue)
    {
        var pool = _gamma[venue] * _reserveOut[venue] / _reserveIn[venue];
        return _isGeneral ? Vec.Select(_isLadder[venue] > 0, _filling.Curves.Price(venue), pool) : pool;
    }

    /// <summary>Input that brings the marginal price of a venue down to 1/w^2, at least 0.</summary>
    public Vec InputUntil(int venue, Vec w)
    {
        var pool = Vec.Where(_usable[venue] > 0, Vec.Max(_root[venue] * w - _weight[venue], 0));
        return _isGeneral ? Vec.Select(_isLadder[venue] > 0, _filling.Curves.InputUntil(venue, w), pool) : pool;
    }

    /// <summary>Output of all venues for <see cref="Amounts"/>.</summary>
    public Vec TotalOut()
    {
        var total = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            total += Out(v, Amounts[v]);
        }

        return total;
    }

    /// <summary>Sum of <see cref="Amounts"/>.</summary>
    public Vec TotalIn() => Among.Total(Amounts);

    /// <summary>The optimal split of an order of at least 0; returns the common marginal price mu (0 where no venue is
    /// usable).</summary>
    public Vec Optimal(Vec order) => Needs().None ? PoolOptimal(order) : Both(order, null);

    /// <summary>The same when each leg costs gas, in units of the output.</summary>
    public Vec Optimal(Vec order, Vec gas) => Needs().None ? PoolOptimal(order, gas) : Both(order, gas);

    /// <summary>The optimal split when the legs cost gas of their own; needs the memory for venues of any
    /// kind.</summary>
    /// <param name="order">Input to split, at least 0.</param>
    /// <param name="gas">Cost of the leg to each venue, in units of the output.</param>
    /// <param name="keep">Share of the output of each venue that counts, in (0, 1]: what its delay leaves.</param>
    public Vec OptimalNet(Vec order, ReadOnlySpan<Vec> gas, ReadOnlySpan<Vec> keep)
    {
        for (var v = 0; v < Venues; v++)
        {
            _filling.Curves.Discount(v, keep[v]);
        }

        var mu = Filled(order, gas, !default(Mask));
        for (var v = 0; v < Venues; v++)
        {
            _filling.Curves.Discount(v, 1 / keep[v]);
        }

        return mu;
    }

    private Vec PoolOptimal(Vec order, Vec gas)
    {
        var mu = PoolOptimal(order);
        for (var pass = 1; pass < Venues; pass++)
        {
            var (sumRoot, sumWeight) = Sums();
            Vec depth = order + sumWeight, legs = 0;
            var worst = new Among.Largest();
            for (var v = 0; v < Venues; v++)
            {
                var active = Amounts[v] > 0;
                var moved = sumRoot * Amounts[v];
                var benefit = moved * moved / (_weight[v] * depth * (depth - _weight[v]));
                worst.See(v, Vec.Where(active, gas - benefit));
                legs += active.AsOne();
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

            mu = PoolOptimal(order);
        }

        return mu;
    }

    /// <summary>Largest relative distance of a marginal price from the common one, mu as the optimum gives it, that the
    /// optimum does not allow; for amounts that no limit has cut since.</summary>
    public Vec Residual(Vec mu)
    {
        var w = 1 / Vec.Sqrt(mu);
        var worst = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            var ratio = w * _root[v] / (_weight[v] + Amounts[v]);
            var off = Vec.Select(Amounts[v] > 0, Vec.Abs(ratio * ratio - 1), ratio * ratio - 1);
            worst = Vec.Max(worst, Vec.Where((_usable[v] > 0) & (mu > 0), off));
        }

        if (Needs() is { Any: true } needs)
        {
            worst = Vec.Select(needs, Vec.Where(mu > 0, _filling.Residual(w)), worst);
        }

        return worst;
    }

    /// <summary>Cuts every leg where its marginal price would fall below (1 - limit) of the best price before the
    /// trade, and at what its venue takes.</summary>
    public void Limit(double limit)
    {
        var best = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            best = Vec.Max(best, Price(v));
        }

        var rootFloor = Vec.Sqrt(best * (1 - limit));
        for (var v = 0; v < Venues; v++)
        {
            var reach = Vec.Select(rootFloor > 0, _root[v] / rootFloor - _weight[v], double.PositiveInfinity);
            if (_isGeneral)
            {
                reach = Vec.Select(_isLadder[v] > 0, _filling.Curves.InputUntil(v, 1 / rootFloor), reach);
                reach = Vec.Min(reach, _filling.Curves.Limit(v));
            }

            Amounts[v] = Vec.Where(_usable[v] > 0, Vec.Clamp(Amounts[v], 0, Vec.Max(reach, 0)));
        }
    }

    /// <summary>Paths on which the closed form of pools alone does not hold.</summary>
    private Mask Needs() => Among.Total(_needsFilling) > 0;

    /// <summary>Each path by the solution that it needs, so that none depends on its neighbours.</summary>
    private Vec Both(Vec order, Vec? gas)
    {
        Span<Vec> each = stackalloc Vec[gas is null ? 0 : Venues];
        each.Fill(gas ?? 0);
        var needs = Needs();
        var mu = needs.All ? 0 : gas is { } cost ? PoolOptimal(order, cost) : PoolOptimal(order);
        return Vec.Select(needs, Filled(order, each, needs), mu);
    }

    /// <summary>Water-filling over venues of any kind, which sets the amounts of some paths; returns mu.</summary>
    private Vec Filled(Vec order, ReadOnlySpan<Vec> gas, Mask where)
    {
        var w = gas.IsEmpty ? _filling.Optimal(order) : _filling.Optimal(order, gas);
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = Vec.Select(where, _filling.Amounts[v], Amounts[v]);
        }

        return Vec.Where(w > 0, 1 / (w * w));
    }

    /// <summary>The closed form over the usable pools: <see cref="Amounts"/> first marks those that stay.</summary>
    private Vec PoolOptimal(Vec order)
    {
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = _usable[v];
        }

        var rootMu = Vec.Zero;
        for (var pass = 0; pass < Venues; pass++)
        {
            var (sumRoot, sumWeight) = Sums();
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

        // Small orders are differences of large numbers: scaling makes their legs add up to the order all the same.
        var scale = Vec.Where(total > 0, order / total);
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] *= scale;
        }

        return rootMu * rootMu;
    }

    private (Vec Root, Vec Weight) Sums()
    {
        Vec root = 0, weight = 0;
        for (var v = 0; v < Venues; v++)
        {
            var active = Amounts[v] > 0;
            root += Vec.Where(active, _root[v]);
            weight += Vec.Where(active, _weight[v]);
        }

        return (root, weight);
    }
}
