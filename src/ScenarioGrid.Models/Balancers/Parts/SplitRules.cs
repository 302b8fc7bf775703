using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Balancers.Parts;

/// <summary>The rule for splitting an order across venues.</summary>
public enum SplitRule
{
    /// <summary>Water-filling: all venues that are used end at the same marginal price.</summary>
    Optimal,

    /// <summary>In proportion to the input reserves.</summary>
    ProRata,

    /// <summary>An equal amount to every venue.</summary>
    Uniform,

    /// <summary>The whole order to the venue with the best pre-trade price.</summary>
    BestPrice,

    /// <summary>The whole order to the venue with the best quote for that size.</summary>
    BestQuote,

    /// <summary>The whole order to the best quote among a few randomly sampled venues.</summary>
    PowerOfD,

    /// <summary>Equal slices, each sent to the venue that pays the most for it.</summary>
    Greedy,

    /// <summary>The whole order to the first venue that is up.</summary>
    Single,

    /// <summary>Each order to the next venue that is up, in rotation.</summary>
    RoundRobin,

    /// <summary>In proportion to each venue's depth at 100 bps.</summary>
    DepthWeighted,

    /// <summary>Water-filling on prices net of each venue's delay cost and gas cost.</summary>
    CongestionAware,

    /// <summary>
    /// Consistent hashing with bounded loads: each client stays with the venue that it hashes to, up to that venue's
    /// load bound.
    /// </summary>
    Sticky,
}

/// <summary>Heuristic alternatives to the optimal split of an order.</summary>
internal static class SplitRules
{
    /// <summary>Splits the order in proportion to the input reserves.</summary>
    public static void ProRata(this in OptimalSplit split, Vec order)
    {
        var total = TotalReserves(split);
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(split.Usable[v] > 0, order * (split.ReserveIn[v] / total));
        }
    }

    /// <summary>
    /// Splits the order in proportion to the input that lowers each venue's marginal price to 1/root^2 of its current
    /// value. A root of 1/sqrt(0.99) gives the depth at 100 bps.
    /// </summary>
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

    /// <summary>
    /// Sends the whole order to the next usable venue in rotation. <paramref name="turn"/> is the number of earlier
    /// orders.
    /// </summary>
    public static void RoundRobin(this in OptimalSplit split, Vec order, Vec turn)
    {
        var count = VecReduce.Sum(split.Usable);
        var remaining = turn - count * Vec.Floor(turn / Vec.Max(count, 1));
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where((split.Usable[v] > 0) & Vec.Equal(remaining, 0), order);
            remaining -= split.Usable[v];
        }
    }

    /// <summary>
    /// Splits the order equally among clients and assigns them to venues by consistent hashing with bounded loads.
    /// <paramref name="homes"/> holds the zero-based venue that each client hashes to. A venue takes at most
    /// <paramref name="bound"/> times as many clients as its share of the input reserves implies, rounded up. The bound
    /// must be at least 1. Further clients move to the next venue.
    /// </summary>
    public static void Sticky(this in OptimalSplit split, Vec order, ReadOnlySpan<Vec> homes, double bound)
    {
        Span<Vec> maxClients = stackalloc Vec[split.Venues];
        var total = TotalReserves(split);
        for (var v = 0; v < split.Venues; v++)
        {
            // ceil(x) is -floor(-x).
            maxClients[v] = -Vec.Floor(-(bound * homes.Length) * (split.Usable[v] * split.ReserveIn[v] / total));
        }

        split.Amounts.Clear();
        foreach (var home in homes)
        {
            var unassigned = new Vec(1.0);
            for (var step = 0; step < 2 * split.Venues; step++)
            {
                // Visit each venue once, starting at the home venue. Venues before it are reached in the second pass.
                var v = step % split.Venues;
                var reached = step < split.Venues ? home <= v : home > v;
                var takes = reached & (unassigned > 0) & (split.Amounts[v] < maxClients[v]);
                split.Amounts[v] += takes.ToIndicator();
                unassigned -= takes.ToIndicator();
            }
        }

        var share = order / homes.Length;
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] *= share;
        }
    }

    /// <summary>Sends an equal amount to every usable venue.</summary>
    public static void Uniform(this in OptimalSplit split, Vec order)
    {
        var count = VecReduce.Sum(split.Usable);
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(split.Usable[v] > 0, order / count);
        }
    }

    /// <summary>
    /// Sends the whole order to the venue with the best pre-trade marginal price. The first venue wins a tie.
    /// </summary>
    public static void BestPrice(this in OptimalSplit split, Vec order)
    {
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = split.Price(v);
        }

        AllToHighest(split, order);
    }

    /// <summary>Sends the whole order to the venue that pays the most for it. The first venue wins a tie.</summary>
    public static void BestQuote(this in OptimalSplit split, Vec order)
    {
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = split.AmountOut(v, order);
        }

        AllToHighest(split, order);
    }

    /// <summary>
    /// Samples d usable venues without replacement and sends the whole order to the best quote among them. It needs one
    /// uniform number in (0, 1) per venue.
    /// </summary>
    public static void PowerOfD(this in OptimalSplit split, Vec order, int d, ReadOnlySpan<Vec> uniforms)
    {
        var remaining = VecReduce.Sum(split.Usable);

        // Selection sampling: taking each venue with probability needed / remaining makes every subset equally likely.
        var needed = Vec.Min(d, remaining);
        for (var v = 0; v < split.Venues; v++)
        {
            var taken = Vec.Where(uniforms[v] * remaining < needed, split.Usable[v]);
            remaining -= split.Usable[v];
            needed -= taken;
            split.Amounts[v] = Vec.Where(taken > 0, split.AmountOut(v, order));
        }

        AllToHighest(split, order);
    }

    /// <summary>
    /// Cuts the order into equal slices and sends each to the venue that pays the most for it, given the earlier
    /// slices.
    /// </summary>
    public static void Greedy(this in OptimalSplit split, Vec order, int slices)
    {
        split.Amounts.Clear();
        var slice = order / slices;
        for (var s = 0; s < slices; s++)
        {
            var best = new VecReduce.ArgMax();
            for (var v = 0; v < split.Venues; v++)
            {
                best.Add(v, split.AmountOut(v, split.Amounts[v] + slice) - split.AmountOut(v, split.Amounts[v]));
            }

            for (var v = 0; v < split.Venues; v++)
            {
                split.Amounts[v] += Vec.Where(Vec.Equal(best.Index, v), slice);
            }
        }
    }

    /// <summary>Returns the total input reserves of the usable venues.</summary>
    private static Vec TotalReserves(in OptimalSplit split)
    {
        var total = Vec.Zero;
        for (var v = 0; v < split.Venues; v++)
        {
            total += split.Usable[v] * split.ReserveIn[v];
        }

        return total;
    }

    /// <summary>
    /// Sends the whole order to the venue with the highest value in <see cref="OptimalSplit.Amounts"/>. The first venue
    /// wins a tie.
    /// </summary>
    private static void AllToHighest(in OptimalSplit split, Vec order)
    {
        var best = new VecReduce.ArgMax();
        for (var v = 0; v < split.Venues; v++)
        {
            best.Add(v, split.Amounts[v]);
        }

        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Where(Vec.Equal(best.Index, v), order);
        }
    }
}
