namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>
/// A water-filling solver for the optimal split of one order across constant-product pools and liquidity ladders, with
/// optional input limits.
/// </summary>
/// <remarks>
/// <para>
/// Let w = 1 / sqrt(marginal output per input, net of fees). Each venue absorbs an input that is piecewise linear in w
/// (see <see cref="InputCurves"/>). A leg is the part of the order that goes to one venue. At the optimum, the legs add
/// up to the order, and all end at the same w and at the marginal price mu = 1/w^2. With sums over the bins that are
/// partly filled:
/// </para>
/// <code>
/// w = (order - input of the full bins + sum of slope * start) / (sum of slope)
/// </code>
/// <para>
/// A bracketed Newton search finds the active bins. Each step applies the closed form to the current bins, so the last
/// step is exact. Each path stops iterating on its own criterion, so its result does not depend on other paths.
/// </para>
/// <para>
/// With gas costs, the gain from a leg is its output minus the output that the other venues would give for the same
/// input in their current bins. The leg whose gain falls furthest short of its gas is dropped and the split is solved
/// again, for as long as this improves the net output. Many venues are first reduced by <see cref="LegScreening"/>.
/// </para>
/// <para>Sources: Angeris, Chitra, Evans and Boyd, "Optimal routing for constant function market makers" (2022);
/// Diamandis, Resnick, Chitra and Angeris, "An efficient algorithm for optimal routing" (2023).</para>
/// </remarks>
internal readonly ref struct WaterFilling
{
    /// <summary>Vectors of scratch memory per venue.</summary>
    public const int ScratchPerVenue = InputCurves.ScratchPerVenue + 1;

    private const int MaxSteps = 80;
    private const double Rounding = 4e-16;

    /// <param name="venues">Number of venues, at least 1.</param>
    /// <param name="scratch">Memory of <see cref="ScratchPerVenue"/> vectors per venue, any content.</param>
    public WaterFilling(int venues, Span<Vec> scratch)
    {
        var curves = InputCurves.ScratchPerVenue * venues;
        Curves = new InputCurves(venues, scratch[..curves]);
        Amounts = scratch.Slice(curves, venues);
    }

    /// <summary>Input curves of the venues.</summary>
    public InputCurves Curves { get; }

    /// <summary>Input of each venue, set by the solution; 0 for venues that are not usable.</summary>
    public Span<Vec> Amounts { get; }

    private int Venues => Amounts.Length;

    /// <summary>
    /// Returns the largest relative violation of the optimality conditions. A venue in use must have the marginal price
    /// mu, and an unused venue must not offer a better one.
    /// </summary>
    /// <param name="w">1/sqrt(mu), as returned by the solver.</param>
    public Vec Residual(Vec w)
    {
        var worst = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            var (last, next) = Curves.MarginalRoots(v, Amounts[v]);
            var above = w / next;
            var below = w / last;
            above = Vec.Where((Curves.Usable[v] > 0) & (next < w), above * above - 1);
            below = Vec.Where(last > w, 1 - below * below);
            worst = Vec.Max(worst, Vec.Max(above, below));
        }

        return worst;
    }

    /// <summary>
    /// Computes the optimal split. Returns w = 1/sqrt(mu), or 0 where no venue is usable. If the venues cannot absorb
    /// the whole order, each amount is the venue's maximum.
    /// </summary>
    /// <param name="order">Input to split, at least 0.</param>
    public Vec Solve(Vec order)
    {
        var w = FindWaterLevel(order);
        Span<Vec> slopes = stackalloc Vec[Venues];
        Vec total = 0;
        Vec totalSlope = 0;
        for (var v = 0; v < Venues; v++)
        {
            var amount = Vec.Where((Curves.Usable[v] > 0) & (order > 0), Curves.InputUntil(v, w));
            Amounts[v] = Vec.Min(amount, Curves.Limit(v));
            total += Amounts[v];
            slopes[v] = Curves.At(v, w).Slope;
            totalSlope += slopes[v];
        }

        // Small legs are differences of large numbers. Give the rounding remainder to the venues that would take the
        // next unit, and then rescale those legs so that all legs add up to the order.
        var remainder = Vec.Where((totalSlope > 0) & (order > 0), (order - total) / totalSlope);
        Vec inputWithRoom = 0;
        Vec inputWithoutRoom = 0;
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = Vec.Clamp(Amounts[v] + remainder * slopes[v], 0, Curves.Limit(v));
            inputWithRoom += Vec.Where(slopes[v] > 0, Amounts[v]);
            inputWithoutRoom += Vec.Where(slopes[v] <= 0, Amounts[v]);
        }

        var scale = Vec.Select(inputWithRoom > 0, Vec.Max(order - inputWithoutRoom, 0) / inputWithRoom, 1);
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = Vec.Select(slopes[v] > 0, Vec.Min(Amounts[v] * scale, Curves.Limit(v)), Amounts[v]);
        }

        return w;
    }

    /// <summary>Computes the optimal split when legs cost gas.</summary>
    /// <param name="order">Input to split, at least 0.</param>
    /// <param name="gas">Cost of the leg to each venue, in units of the output.</param>
    public Vec Solve(Vec order, ReadOnlySpan<Vec> gas)
    {
        Span<Vec> previousAmounts = stackalloc Vec[Venues];
        LegScreening.Apply(Curves, Curves.Usable, order, gas);
        var w = Solve(order);
        var netOutput = NetOutput(gas);
        var done = order <= 0;
        for (var pass = 1; pass < Math.Min(Venues, LegScreening.FewVenues); pass++)
        {
            var dropped = Vec.Select(done, -1.0, WorstLeg(w, gas));
            done |= dropped < 0;
            if (done.All)
            {
                return w;
            }

            for (var v = 0; v < Venues; v++)
            {
                previousAmounts[v] = Amounts[v];
                Curves.Usable[v] = Vec.Select(Vec.Equal(dropped, v), 0, Curves.Usable[v]);
            }

            // WorstLeg only estimates the gain from the current bins, so solve again to check that dropping it helps.
            var wWithout = Solve(order);
            var netWithout = NetOutput(gas);
            var isWorse = netWithout < netOutput;
            done |= isWorse;
            for (var v = 0; v < Venues; v++)
            {
                Curves.Usable[v] = Vec.Select(isWorse & Vec.Equal(dropped, v), 1, Curves.Usable[v]);
                Amounts[v] = Vec.Select(done, previousAmounts[v], Amounts[v]);
            }

            w = Vec.Select(done, w, wWithout);
            netOutput = Vec.Select(done, netOutput, netWithout);
        }

        return w;
    }

    /// <summary>Returns the total output of all venues minus the gas of the legs.</summary>
    private Vec NetOutput(ReadOnlySpan<Vec> gas)
    {
        var total = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            total += Curves.AmountOut(v, Amounts[v]);
        }

        for (var v = 0; v < Venues; v++)
        {
            total -= Vec.Where(Amounts[v] > 0, gas[v]);
        }

        return total;
    }

    /// <summary>
    /// Returns the leg whose gain falls furthest short of its gas, or -1 if every leg covers its gas or only one leg
    /// remains.
    /// </summary>
    private Vec WorstLeg(Vec w, ReadOnlySpan<Vec> gas)
    {
        var worst = new VecReduce.ArgMax();
        var totalSlope = Curves.At(w).Slope;
        Vec legs = 0;
        for (var v = 0; v < Venues; v++)
        {
            var amount = Amounts[v];
            var active = amount > 0;
            var otherSlope = totalSlope - Curves.At(v, w).Slope;
            var outputElsewhere = Vec.Where(otherSlope > 0, amount / (w * (w + amount / otherSlope)));
            worst.Add(v, Vec.Where(active, gas[v] - (Curves.AmountOut(v, amount) - outputElsewhere)));
            legs += active.ToIndicator();
        }

        return Vec.Select(legs > 1, worst.Index, -1.0);
    }

    /// <summary>
    /// Returns the w at which the usable venues together absorb the order. If they cannot, returns the w beyond which
    /// they absorb no more.
    /// </summary>
    private Vec FindWaterLevel(Vec order)
    {
        var (low, high) = Curves.BreakpointRange();
        var (filled, _, slopeBeyond) = Curves.At(high);

        // Beyond the last breakpoint the total is linear. A slope of zero means that no more input is accepted.
        var beyond = filled <= order;
        var extrapolated = Vec.Select(slopeBeyond > 0, high + (order - filled) / slopeBeyond, high);
        var w = Vec.Select(beyond, extrapolated, low);
        var done = beyond | (order <= 0);
        var below = low;
        var above = high;
        for (var step = 0; step < MaxSteps && !done.All; step++)
        {
            var (total, intercept, slope) = Curves.At(w);
            var isTooLow = total <= order;
            below = Vec.Select(isTooLow, Vec.Max(below, w), below);
            above = Vec.Select(isTooLow, above, Vec.Min(above, w));
            var newton = (order - intercept) / slope;
            var hasConverged = Vec.Abs(newton - w) <= Rounding * w;
            var middle = 0.5 * (below + above);
            var inside = (slope > 0) & (newton > below) & (newton <= above);

            // Newton's method can converge slowly when deep and shallow bins alternate, so every fourth step bisects.
            // It also must not return to a start that was rounded to just before its bin, where the slope is zero.
            var next = step % 4 < 3 ? Vec.Select(inside, newton, middle) : middle;
            next = Vec.Select(hasConverged & (slope > 0), newton, next);
            w = Vec.Select(done, w, next);
            done |= hasConverged | (above - below <= Rounding * above);
        }

        return w;
    }
}
