namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>Concentrated liquidity over bins of prices, shared by all paths: within a bin a pool trades like a constant
/// product of its own depth.</summary>
/// <remarks>
/// <code>
/// edges s_0 &lt; ... &lt; s_J (roots of prices), depth L_j from s_j to s_(j+1), 0 where there is a gap
/// X_j = sum over i &gt;= j of L_i (1/s_i - 1/s_(i+1))        Y_j = sum over i &lt; j of L_i (s_(i+1) - s_i)
/// base held at s in bin j = X_(j+1) + L_j (1/s - 1/s_(j+1))     quote held = Y_j + L_j (s - s_j)
/// within a bin, after base b in: L s / (L + b s)                after quote q in: s + q/L
/// </code>
/// <para>All paths walk all bins, each with a minimum and a maximum, so there is nothing to look up. Gaps are jumped at
/// no cost. A swap that uses up one side stops at the last edge with liquidity and takes only what it could use. A swap
/// within its bin is computed from the price itself and loses no digits however small it is. Amounts are net of
/// fee and at least 0, roots within [Low, High].</para>
/// <para>Source: Uniswap v3-core @d8b1c635 (SqrtPriceMath, SwapMath), as prefix sums.</para>
/// </remarks>
public sealed class LiquidityGrid
{
    /// <summary>Stands for 1/0: any amount in a gap moves the price across it.</summary>
    private const double Gap = 1e300;

    /// <summary>An amount that only a gap notices: on its edge the price is on the far side.</summary>
    private const double Tie = 1e-290;

    private readonly double[] _edges, _inverses, _depths;
    private readonly Filling _base, _quote;

    /// <param name="edges">Roots of prices, positive and rising.</param>
    /// <param name="depths">Depth of each bin, one fewer than edges, none negative, not all 0.</param>
    /// <exception cref="ArgumentException">The bins are not as said.</exception>
    public LiquidityGrid(ReadOnlySpan<double> edges, ReadOnlySpan<double> depths)
    {
        Validate(edges, depths);
        (_edges, _depths) = Merged(edges, depths);
        var bins = _depths.Length;
        _inverses = [.. _edges.Select(s => 1 / s)];
        double[] slack = [.. _depths.Select(d => d > 0 ? 1 / d : Gap)];
        double[] rises = [.. Enumerable.Range(0, bins).Select(j => _edges[j + 1] - _edges[j])];
        double[] falls = [.. Enumerable.Range(0, bins).Select(j => _inverses[j] - _inverses[j + 1])];
        _quote = new Filling(_edges[0], rises, _depths, slack);
        _base = new Filling(_inverses[^1], falls.Reverse(), _depths.Reverse(), slack.Reverse());
        var first = Array.FindIndex(_depths, d => d > 0);
        (Low, High) = (_edges[first], _edges[Array.FindLastIndex(_depths, d => d > 0) + 1]);
    }

    /// <summary>Lowest edge with liquidity: nobody can sell base here.</summary>
    public double Low { get; }

    /// <summary>Highest edge with liquidity: nobody can buy base here.</summary>
    public double High { get; }

    /// <summary>Base held at the lowest edge.</summary>
    public double BaseMax => _base.All;

    /// <summary>Quote held at the highest edge.</summary>
    public double QuoteMax => _quote.All;

    /// <summary>Root of the price after base came into a bin.</summary>
    public static Vec AfterBase(Vec root, Vec depth, Vec baseIn) =>
        depth * root / Vec.Fma(baseIn, root, depth);

    /// <summary>Root of the price after quote came into a bin.</summary>
    public static Vec AfterQuote(Vec root, Vec depth, Vec quoteIn) => root + quoteIn / depth;

    /// <summary>Base that a bin holds between two roots of prices, the lower one first.</summary>
    public static Vec BaseBetween(Vec low, Vec high, Vec depth) => depth * (high - low) / (low * high);

    /// <summary>Quote that a bin holds between two roots of prices, the lower one first.</summary>
    public static Vec QuoteBetween(Vec low, Vec high, Vec depth) => depth * (high - low);

    /// <summary>Depth at the root of a price; in a gap, 0.</summary>
    public Vec DepthAt(Vec root) => BinAt(root).Depth;

    /// <summary>Base held at the root of a price.</summary>
    public Vec BaseAt(Vec root)
    {
        Vec inverse = 1 / root, held = 0;
        for (var j = 0; j < _depths.Length; j++)
        {
            var part = Vec.Min(inverse, _inverses[j]) - _inverses[j + 1];
            held = Vec.Fma(_depths[j], Vec.Max(part, 0), held);
        }

        return held;
    }

    /// <summary>Quote held at the root of a price.</summary>
    public Vec QuoteAt(Vec root)
    {
        var held = Vec.Zero;
        for (var j = 0; j < _depths.Length; j++)
        {
            var part = Vec.Min(root, _edges[j + 1]) - _edges[j];
            held = Vec.Fma(_depths[j], Vec.Max(part, 0), held);
        }

        return held;
    }

    /// <summary>Sells base, as much as there is quote for.</summary>
    public GridSwap SellBase(Vec root, Vec baseIn)
    {
        var bin = BinAt(root);
        var isNear = baseIn * root * bin.Low <= bin.Depth * (root - bin.Low);
        var near = Vec.Select(baseIn > 0, AfterBase(root, bin.Depth, baseIn), root);

        // The quotient may be rounded to just above the root itself.
        near = Vec.Clamp(near, bin.Low, root);
        var swap = new GridSwap(near, baseIn, baseIn * root * near);
        return isNear.All ? swap : Beyond(isSell: true, root, baseIn, isNear, swap);
    }

    /// <summary>Spends quote, as much as there is base for.</summary>
    public GridSwap BuyBase(Vec root, Vec quoteIn)
    {
        var bin = BinAt(root);
        var isNear = quoteIn <= bin.Depth * (bin.High - root);
        var near = Vec.Select(quoteIn > 0, AfterQuote(root, bin.Depth, quoteIn), root);
        near = Vec.Min(near, bin.High);
        var swap = new GridSwap(near, quoteIn, quoteIn / (root * near));
        return isNear.All ? swap : Beyond(isSell: false, root, quoteIn, isNear, swap);
    }

    /// <summary>Takes this much of one coin for the other, or all there is.</summary>
    public GridSwap Take(bool isBase, Vec root, Vec amount)
    {
        Vec held = HeldAt(isBase, root), target = Vec.Max(held - amount, 0);
        var reached = RootOf(isBase, target, isOut: true);
        var far = Vec.Select(target < held, isBase ? Vec.Max(reached, root) : Vec.Min(reached, root), root);
        var paid = HeldAt(!isBase, far) - HeldAt(!isBase, root);
        return new GridSwap(far, Vec.Max(paid, 0), held - target);
    }

    /// <summary>Trades to the root of another price, or as far as there is liquidity.</summary>
    /// <returns>Base is taken in and quote out where the price falls; the other way round where it rises.</returns>
    public GridSwap To(Vec root, Vec target)
    {
        var end = Vec.Clamp(target, Low, High);
        var bin = BinAt(root);
        Vec low = Vec.Min(root, end), high = Vec.Max(root, end);
        var isNear = (low >= bin.Low) & (high <= bin.High);
        Vec coins = BaseBetween(low, high, bin.Depth), quote = QuoteBetween(low, high, bin.Depth);
        if (!isNear.All)
        {
            coins = Vec.Select(isNear, coins, BaseAt(low) - BaseAt(high));
            quote = Vec.Select(isNear, quote, QuoteAt(high) - QuoteAt(low));
        }

        var falls = end < root;
        return new GridSwap(end, Vec.Select(falls, coins, quote), Vec.Select(falls, quote, coins));
    }

    /// <summary>Neighbours of the same depth are one bin, so that a wide range of one depth costs no more than a narrow
    /// one.</summary>
    private static (double[] Edges, double[] Depths) Merged(ReadOnlySpan<double> edges, ReadOnlySpan<double> depths)
    {
        List<double> starts = [edges[0]], kept = [depths[0]];
        for (var j = 1; j < depths.Length; j++)
        {
            if (depths[j] != kept[^1])
            {
                starts.Add(edges[j]);
                kept.Add(depths[j]);
            }
        }

        return ([.. starts, edges[^1]], [.. kept]);
    }

    private static void Validate(ReadOnlySpan<double> edges, ReadOnlySpan<double> depths)
    {
        if (depths.Length == 0 || edges.Length != depths.Length + 1 || !(edges[0] > 0))
        {
            throw new ArgumentException($"{depths.Length} bins need {depths.Length + 1} positive edges");
        }

        var any = false;
        for (var j = 0; j < depths.Length; j++)
        {
            any |= depths[j] > 0;
            if (!(edges[j + 1] > edges[j]) || !(depths[j] >= 0))
            {
                throw new ArgumentException($"bin {j} from {edges[j]} to {edges[j + 1]} has depth {depths[j]}; "
                    + "edges must rise and depths not be negative");
            }
        }

        if (!any)
        {
            throw new ArgumentException("no bin has liquidity", nameof(depths));
        }
    }

    /// <summary>The bin of the root of a price, the upper one on an edge.</summary>
    private (Vec Low, Vec High, Vec Depth) BinAt(Vec root)
    {
        Vec low = _edges[0], high = _edges[1], depth = _depths[0];
        for (var j = 1; j < _depths.Length; j++)
        {
            var reached = root >= _edges[j];
            low = Vec.Select(reached, _edges[j], low);
            high = Vec.Select(reached, _edges[j + 1], high);
            depth = Vec.Select(reached, _depths[j], depth);
        }

        return (low, high, depth);
    }

    /// <summary>A swap on the paths on which it leaves its bin.</summary>
    private GridSwap Beyond(bool isSell, Vec root, Vec input, Mask isNear, in GridSwap near)
    {
        Vec held = HeldAt(isSell, root), target = Vec.Min(held + input, isSell ? BaseMax : QuoteMax);
        var reached = RootOf(isSell, target, isOut: false);
        var far = isSell ? Vec.Min(reached, root) : Vec.Max(reached, root);
        var given = HeldAt(!isSell, root) - HeldAt(!isSell, far);
        return new GridSwap(
            Vec.Select(isNear, near.Root, far),
            Vec.Select(isNear, input, Vec.Clamp(target - held, 0, input)),
            Vec.Select(isNear, near.Out, Vec.Max(given, 0)));
    }

    private Vec HeldAt(bool isBase, Vec root) => isBase ? BaseAt(root) : QuoteAt(root);

    /// <summary>The root at which this much of a coin is held: across a gap, that on the side from which the price
    /// comes when the coin is paid in, and that beyond it when the coin is taken out.</summary>
    private Vec RootOf(bool isBase, Vec held, bool isOut)
    {
        var filling = isBase ? _base : _quote;
        var at = filling.At(held, isOut);
        var isEnd = isOut ? held <= 0 : held >= filling.All;

        // The sum over the bins may be rounded to just beyond the last edge.
        return Vec.Select(isEnd, isOut == isBase ? High : Low, Vec.Clamp(isBase ? 1 / at : at, Low, High));
    }

    /// <summary>The bins in the order in which a coin fills them: base by the inverse root, quote by the
    /// root.</summary>
    private sealed class Filling
    {
        private readonly double _start;
        private readonly double[] _widths, _before, _slack;

        /// <summary>From where nothing is held, the width, depth and 1/depth of each bin.</summary>
        public Filling(
            double start, IEnumerable<double> widths, IEnumerable<double> depths, IEnumerable<double> slack)
        {
            (_start, _widths, _slack) = (start, [.. widths], [.. slack]);
            _before = new double[_widths.Length];
            foreach (var (bin, depth) in depths.Index())
            {
                _before[bin] = All;
                All += depth * _widths[bin];
            }
        }

        /// <summary>What is held when all bins are full.</summary>
        public double All { get; }

        /// <summary>Where this much is held.</summary>
        public Vec At(Vec held, bool isOut)
        {
            Vec at = _start;
            for (var bin = 0; bin < _widths.Length; bin++)
            {
                var above = held - _before[bin];
                var rest = isOut ? Vec.Where(above >= 0, Vec.Max(above, Tie)) : Vec.Max(above, 0);
                at += Vec.Min(rest * _slack[bin], _widths[bin]);
            }

            return at;
        }
    }
}

/// <summary>A swap over the bins.</summary>
/// <param name="Root">Root of the price after it.</param>
/// <param name="Taken">Amount paid in, net of fee; less than offered where the liquidity ran out.</param>
/// <param name="Out">Amount paid out.</param>
public readonly record struct GridSwap(Vec Root, Vec Taken, Vec Out);
