using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>How an order is split.</summary>
public enum SplitRule
{
    /// <summary>Water-filling: all venues used end at one marginal price.</summary>
    Optimal,

    /// <summary>In proportion to the input reserves.</summary>
    ProRata,

    /// <summary>The same to every venue.</summary>
    Uniform,

    /// <summary>All to the best price before the trade.</summary>
    BestPrice,

    /// <summary>All to the best quote for the whole order.</summary>
    BestQuote,

    /// <summary>All to the best quote of a few venues drawn at random.</summary>
    PowerOfD,

    /// <summary>Equal slices, each to the venue that pays most for it.</summary>
    Greedy,

    /// <summary>All to the first venue that is up.</summary>
    Single,

    /// <summary>All to one venue after the other, of those up.</summary>
    RoundRobin,

    /// <summary>In proportion to what each venue takes until its price has moved by 100 bps.</summary>
    DepthWeighted,

    /// <summary>Water-filling on prices net of what the delay and the gas of each venue cost.</summary>
    CongestionAware,

    /// <summary>By client: each stays with the venue that its name hashes to, up to the bounded load.</summary>
    Sticky,
}

/// <summary>Rules of thumb that an order is split by instead of the optimum.</summary>
public static class SplitRules
{
    /// <summary>In proportion to the input reserves.</summary>
    public static void ProRata(this in OptimalSplit split, Vec order)
    {
        var total = Reserves(split);
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(split.Usable[v] > 0, order * (split.ReserveIn[v] / total));
        }
    }

    /// <summary>In proportion to the input that brings the marginal price of each venue down to 1/root^2 of what it is:
    /// a root of 1/sqrt(0.99) for the depth until the price is down by 100 basis points.</summary>
    public static void DepthWeighted(this in OptimalSplit split, Vec order, double root)
    {
        var total = Vec.Zero;
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(split.Usable[v] > 0, split.InputUntil(v, root / Vec.Sqrt(split.Price(v))));
            total += split.Amounts[v];
        }

        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(total > 0, order * (split.Amounts[v] / total));
        }
    }

    /// <summary>All to one usable venue after the other; the turn is the number of orders before this one.</summary>
    public static void Turn(this in OptimalSplit split, Vec order, Vec turn)
    {
        var count = Among.Total(split.Usable);
        var left = turn - count * Vec.Floor(turn / Vec.Max(count, 1));
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where((split.Usable[v] > 0) & Vec.Equal(left, 0), order);
            left -= split.Usable[v];
        }
    }

    /// <summary>Equal shares of clients who stay with their home, the venue from 0 on that each hashes to, as
    /// consistent hashing with bounded loads places them: beyond ceil(bound * clients * share of the input reserves),
    /// for a bound of at least 1, they go over to the next.</summary>
    public static void Sticky(this in OptimalSplit split, Vec order, ReadOnlySpan<Vec> homes, double bound)
    {
        Span<Vec> most = stackalloc Vec[split.Venues];
        var total = Reserves(split);
        for (var v = 0; v < split.Venues; v++)
        {
            // ceil(x) is -floor(-x).
            most[v] = -Vec.Floor(-(bound * homes.Length) * (split.Usable[v] * split.ReserveIn[v] / total));
        }

        split.Amounts.Clear();
        foreach (var home in homes)
        {
            var waits = new Vec(1.0);
            for (var step = 0; step < 2 * split.Venues; step++)
            {
                // Once around from the home: venues before it come in the second half.
                var v = step % split.Venues;
                var reached = step < split.Venues ? home <= v : home > v;
                var takes = reached & (waits > 0) & (split.Amounts[v] < most[v]);
                split.Amounts[v] += takes.AsOne();
                waits -= takes.AsOne();
            }
        }

        var share = order / homes.Length;
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] *= share;
        }
    }

    /// <summary>The same to every usable venue.</summary>
    public static void Uniform(this in OptimalSplit split, Vec order)
    {
        var count = Among.Total(split.Usable);
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(split.Usable[v] > 0, order / count);
        }
    }

    /// <summary>All to the venue with the best marginal price before the trade; the first of equals.</summary>
    public static void BestPrice(this in OptimalSplit split, Vec order)
    {
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = split.Price(v);
        }

        AllToHighest(split, order);
    }

    /// <summary>All to the venue that pays most for the whole order; the first of equals.</summary>
    public static void BestQuote(this in OptimalSplit split, Vec order)
    {
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = split.Out(v, order);
        }

        AllToHighest(split, order);
    }

    /// <summary>All to the best quote of d venues drawn without replacement from the usable ones, by one uniform in (0,
    /// 1) per venue.</summary>
    public static void PowerOf(this in OptimalSplit split, Vec order, int d, ReadOnlySpan<Vec> uniforms)
    {
        var left = Among.Total(split.Usable);

        // Venue after venue is taken with probability still needed / still left: every subset is equally likely.
        var needed = Vec.Min(d, left);
        for (var v = 0; v < split.Venues; v++)
        {
            var taken = Vec.Where(uniforms[v] * left < needed, split.Usable[v]);
            left -= split.Usable[v];
            needed -= taken;
            split.Amounts[v] = Vec.Where(taken > 0, split.Out(v, order));
        }

        AllToHighest(split, order);
    }

    /// <summary>Equal slices, each to the venue that pays most for it on top of what it has.</summary>
    public static void Greedy(this in OptimalSplit split, Vec order, int slices)
    {
        split.Amounts.Clear();
        var slice = order / slices;
        for (var s = 0; s < slices; s++)
        {
            var best = new Among.Largest();
            for (var v = 0; v < split.Venues; v++)
            {
                best.See(v, split.Out(v, split.Amounts[v] + slice) - split.Out(v, split.Amounts[v]));
            }

            for (var v = 0; v < split.Venues; v++)
            {
                split.Amounts[v] += Vec.Where(Vec.Equal(best.Index, v), slice);
            }
        }
    }

    /// <summary>Input reserves of the usable venues.</summary>
    private static Vec Reserves(in OptimalSplit split)
    {
        var total = Vec.Zero;
        for (var v = 0; v < split.Venues; v++)
        {
            total += split.Usable[v] * split.ReserveIn[v];
        }

        return total;
    }

    /// <summary>All to the venue with the highest number in <see cref="OptimalSplit.Amounts"/>; the first of
    /// equals.</summary>
    private static void AllToHighest(in OptimalSplit split, Vec order)
    {
        var best = new Among.Largest();
        for (var v = 0; v < split.Venues; v++)
        {
            best.See(v, split.Amounts[v]);
        }

        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(Vec.Equal(best.Index, v), order);
        }
    }
}
