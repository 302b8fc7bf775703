using ScenarioGrid.Models.Formulas.Pricing;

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

    /// <summary>In proportion to the input that brings the marginal price of each venue down to 1/root^2 of what it
    /// is.</summary>
    /// <param name="split">The venues.</param>
    /// <param name="order">Input.</param>
    /// <param name="root">Above 1; 1/sqrt(0.99) for the depth until the price is down by 100 basis points.</param>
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

    /// <summary>All to the first usable venue.</summary>
    public static void Single(this in OptimalSplit split, Vec order) => split.Turn(order, 0);

    /// <summary>All to one usable venue after the other.</summary>
    /// <param name="split">The venues.</param>
    /// <param name="order">Input.</param>
    /// <param name="turn">Number of orders before this one.</param>
    public static void Turn(this in OptimalSplit split, Vec order, Vec turn)
    {
        var count = Count(split);
        var left = turn - count * Vec.Floor(turn / Vec.Max(count, 1));
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where((split.Usable[v] > 0) & Vec.Equal(left, 0), order);
            left -= split.Usable[v];
        }
    }

    /// <summary>Equal shares of clients who stay with their venue, as consistent hashing with bounded loads places
    /// them: a venue that has its share goes over to the next.</summary>
    /// <param name="split">The venues.</param>
    /// <param name="order">Input.</param>
    /// <param name="homes">Venue that each client hashes to, a whole number from 0.</param>
    /// <param name="bound">c of the most clients of a venue, ceil(c * clients * share of the input reserves); at least
    /// 1.</param>
    /// <param name="most">Memory of a vector per venue, any content.</param>
    public static void Sticky(this in OptimalSplit split, Vec order, ReadOnlySpan<Vec> homes, double bound,
        Span<Vec> most)
    {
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
        var count = Count(split);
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

    /// <summary>All to the best quote of d venues drawn without replacement from the usable ones.</summary>
    /// <param name="split">The venues.</param>
    /// <param name="order">Input.</param>
    /// <param name="d">How many are asked.</param>
    /// <param name="uniforms">One uniform in (0, 1) per venue.</param>
    public static void PowerOf(this in OptimalSplit split, Vec order, int d, ReadOnlySpan<Vec> uniforms)
    {
        var left = Count(split);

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
            var best = Vec.Zero;
            var index = new Vec(-1.0);
            for (var v = 0; v < split.Venues; v++)
            {
                var gain = split.Out(v, split.Amounts[v] + slice) - split.Out(v, split.Amounts[v]);
                var better = gain > best;
                best = Vec.Select(better, gain, best);
                index = Vec.Select(better, v, index);
            }

            for (var v = 0; v < split.Venues; v++)
            {
                split.Amounts[v] += Vec.Where(Vec.Equal(index, v), slice);
            }
        }
    }

    /// <summary>Number of usable venues.</summary>
    private static Vec Count(in OptimalSplit split)
    {
        var count = Vec.Zero;
        foreach (var one in split.Usable)
        {
            count += one;
        }

        return count;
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
        Vec best = 0, index = -1.0;
        for (var v = 0; v < split.Venues; v++)
        {
            var better = split.Amounts[v] > best;
            best = Vec.Select(better, split.Amounts[v], best);
            index = Vec.Select(better, v, index);
        }

        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(Vec.Equal(index, v), order);
        }
    }
}
