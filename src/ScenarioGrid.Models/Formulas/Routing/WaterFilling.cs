namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>The optimal split of one order over venues of any kind: constant-product pools and ladders, with limits on
/// what a venue takes.</summary>
/// <remarks>
/// <para>With w = 1/sqrt(marginal output per input, fee taken off), every venue takes an input a(w) that is piecewise
/// linear in w (see <see cref="InputCurves"/>), and all venues in use end at one w (the dual price is mu =
/// 1/w^2):</para>
/// <code>
/// optimum:  sum over venues of a(w) = X;   on the bins in use   w = (X - full bins + sum B from)/sum B
/// </code>
/// <para>The bins are found by Newton steps kept inside a bracket; each step is the closed form on the bins at hand, so
/// that the last one is the exact solution. A path stops by itself, so that its bits do not depend on others.</para>
/// <para>Gas: a leg is worth its output less what the others would pay for its input on the bins they are in; the leg
/// that falls short of its gas by most is dropped and the rest solved again, as long as that pays.</para>
/// <para>Sources: Angeris, Chitra, Evans and Boyd, "Optimal routing for constant function market makers" (2022);
/// Diamandis, Resnick, Chitra and Angeris, "An efficient algorithm for optimal routing" (2023).</para>
/// </remarks>
public readonly ref struct WaterFilling
{
    /// <summary>Vectors of scratch memory per venue.</summary>
    public const int ScratchPerVenue = InputCurves.ScratchPerVenue + 1;

    private const int StepsMax = 80;
    private const double Rounding = 4e-16;

    /// <param name="venues">Number of venues, at least 1.</param>
    /// <param name="scratch">Memory of <see cref="ScratchPerVenue"/> vectors per venue, any content.</param>
    public WaterFilling(int venues, Span<Vec> scratch)
    {
        var curves = InputCurves.ScratchPerVenue * venues;
        Curves = new InputCurves(venues, scratch[..curves]);
        Amounts = scratch.Slice(curves, venues);
    }

    /// <summary>What the venues take.</summary>
    public InputCurves Curves { get; }

    /// <summary>Input of each venue, set by the solution; 0 for venues that are not usable.</summary>
    public Span<Vec> Amounts { get; }

    private int Venues => Amounts.Length;

    /// <summary>Largest relative distance of a marginal price from mu that the optimum does not allow: none of a venue
    /// in use below or above mu, none of one not in use above it.</summary>
    /// <param name="w">1/sqrt(mu), as the solution gives it.</param>
    public Vec Residual(Vec w)
    {
        var worst = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            var (last, next) = Curves.Around(v, Amounts[v]);
            Vec above = w / next, below = w / last;
            above = Vec.Where((Curves.Usable[v] > 0) & (next < w), above * above - 1);
            below = Vec.Where(last > w, 1 - below * below);
            worst = Vec.Max(worst, Vec.Max(above, below));
        }

        return worst;
    }

    /// <summary>The optimal split; returns w = 1/sqrt(mu), 0 where no venue is usable. Where the venues cannot take the
    /// whole order, the amounts are what they take.</summary>
    /// <param name="order">Input to split, at least 0.</param>
    public Vec Optimal(Vec order)
    {
        var w = Solve(order);
        Span<Vec> open = stackalloc Vec[Venues];
        Vec total = 0, slopes = 0;
        for (var v = 0; v < Venues; v++)
        {
            var amount = Vec.Where((Curves.Usable[v] > 0) & (order > 0), Curves.InputUntil(v, w));
            Amounts[v] = Vec.Min(amount, Curves.Limit(v));
            total += Amounts[v];
            open[v] = Curves.At(v, w).Slope;
            slopes += open[v];
        }

        // Small orders are differences of large numbers: what rounding left over goes where the next unit would, and
        // scaling those legs makes all add up to the order.
        var left = Vec.Where((slopes > 0) & (order > 0), (order - total) / slopes);
        Vec inOpen = 0, inClosed = 0;
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = Vec.Clamp(Amounts[v] + left * open[v], 0, Curves.Limit(v));
            inOpen += Vec.Where(open[v] > 0, Amounts[v]);
            inClosed += Vec.Where(open[v] <= 0, Amounts[v]);
        }

        var scale = Vec.Select(inOpen > 0, Vec.Max(order - inClosed, 0) / inOpen, 1);
        for (var v = 0; v < Venues; v++)
        {
            Amounts[v] = Vec.Select(open[v] > 0, Vec.Min(Amounts[v] * scale, Curves.Limit(v)), Amounts[v]);
        }

        return w;
    }

    /// <summary>The optimal split when legs cost gas.</summary>
    /// <param name="order">Input to split, at least 0.</param>
    /// <param name="gas">Cost of the leg to each venue, in units of the output.</param>
    public Vec Optimal(Vec order, ReadOnlySpan<Vec> gas)
    {
        Span<Vec> kept = stackalloc Vec[Venues];
        var w = Optimal(order);
        var paid = Net(gas);
        var done = order <= 0;
        for (var pass = 1; pass < Venues; pass++)
        {
            var dropped = Vec.Select(done, -1.0, WorstLeg(w, gas));
            done |= dropped < 0;
            if (done.All)
            {
                return w;
            }

            for (var v = 0; v < Venues; v++)
            {
                kept[v] = Amounts[v];
                Curves.Usable[v] = Vec.Select(Vec.Equal(dropped, v), 0, Curves.Usable[v]);
            }

            // What the others would pay is guessed on their present bins: whether it pays is seen when it is solved.
            var (without, left) = (Optimal(order), Net(gas));
            var isWorse = left < paid;
            done |= isWorse;
            for (var v = 0; v < Venues; v++)
            {
                Curves.Usable[v] = Vec.Select(isWorse & Vec.Equal(dropped, v), 1, Curves.Usable[v]);
                Amounts[v] = Vec.Select(done, kept[v], Amounts[v]);
            }

            w = Vec.Select(done, w, without);
            paid = Vec.Select(done, paid, left);
        }

        return w;
    }

    /// <summary>Output of all venues less the gas of the legs.</summary>
    private Vec Net(ReadOnlySpan<Vec> gas)
    {
        var total = Vec.Zero;
        for (var v = 0; v < Venues; v++)
        {
            total += Curves.Out(v, Amounts[v]);
        }

        for (var v = 0; v < Venues; v++)
        {
            total -= Vec.Where(Amounts[v] > 0, gas[v]);
        }

        return total;
    }

    /// <summary>The leg that falls short of its gas by most; -1 where none does or only one is left.</summary>
    private Vec WorstLeg(Vec w, ReadOnlySpan<Vec> gas)
    {
        var worst = new Among.Largest();
        Vec all = Curves.At(w).Slope, legs = 0;
        for (var v = 0; v < Venues; v++)
        {
            var amount = Amounts[v];
            var active = amount > 0;
            var others = all - Curves.At(v, w).Slope;
            var elsewhere = Vec.Where(others > 0, amount / (w * (w + amount / others)));
            worst.See(v, Vec.Where(active, gas[v] - (Curves.Out(v, amount) - elsewhere)));
            legs += active.AsOne();
        }

        return Vec.Select(legs > 1, worst.Index, -1.0);
    }

    /// <summary>w at which all usable venues together take the order; where they take less, the w beyond which they
    /// take no more.</summary>
    private Vec Solve(Vec order)
    {
        var (low, high) = Curves.Ends();
        var (filled, _, slopeBeyond) = Curves.At(high);

        // Beyond the last bound the total is one straight line; without slope nothing more is taken.
        var beyond = filled <= order;
        var line = Vec.Select(slopeBeyond > 0, high + (order - filled) / slopeBeyond, high);
        var w = Vec.Select(beyond, line, low);
        var done = beyond | (order <= 0);
        Vec below = low, above = high;
        for (var step = 0; step < StepsMax && !done.All; step++)
        {
            var (total, closed, slope) = Curves.At(w);
            var isLow = total <= order;
            below = Vec.Select(isLow, Vec.Max(below, w), below);
            above = Vec.Select(isLow, above, Vec.Min(above, w));
            var newton = (order - closed) / slope;
            var near = Vec.Abs(newton - w) <= Rounding * w;
            var middle = 0.5 * (below + above);
            var inside = (slope > 0) & (newton > below) & (newton <= above);

            // Newton may creep where bins thicken and thin in turn; every fourth step halves instead. Nor does he go
            // back to a start that is rounded to just before its bin, where nothing is taken.
            var next = step % 4 < 3 ? Vec.Select(inside, newton, middle) : middle;
            next = Vec.Select(near & (slope > 0), newton, next);
            w = Vec.Select(done, w, next);
            done |= near | (above - below <= Rounding * above);
        }

        return w;
    }
}
