namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// Concentrated liquidity in price bins that all paths share. Within a bin, the pool trades like a constant-product
/// pool with that bin's depth (liquidity).
/// </summary>
/// <remarks>
/// <para>
/// Bin j lies between the square-root prices s[j] and s[j+1] and has the depth L[j]. A bin of depth 0 is a gap. For a
/// square-root price s in bin j:
/// </para>
/// <code>
/// base held      = L[j] * (1/s - 1/s[j+1]) + sum over bins i above j of L[i] * (1/s[i] - 1/s[i+1])
/// quote held     = L[j] * (s - s[j]) + sum over bins i below j of L[i] * (s[i+1] - s[i])
/// s after a sale = L[j] * s / (L[j] + baseIn * s)
/// s after a buy  = s + quoteIn / L[j]
/// </code>
/// <para>
/// A lookup visits only the bins between the lowest and the highest path of a vector. The price crosses gaps at no
/// cost. A swap that exhausts one side stops at the last edge with liquidity and takes only the input that it could
/// use. A swap within one bin is computed directly from the price, so even tiny swaps keep full precision.
/// </para>
/// <para>
/// Amounts are net of fees and at least 0. "Root" means the square root of the price, and lies within [Low, High].
/// </para>
/// <para>Source: Uniswap v3-core @d8b1c635 (SqrtPriceMath, SwapMath), as prefix sums.</para>
/// </remarks>
internal sealed class LiquidityGrid
{
    private readonly double[] _edges;
    private readonly double[] _depths;
    private readonly CumulativeBins _base;
    private readonly CumulativeBins _quote;

    /// <param name="edges">Square-root prices, positive and ascending.</param>
    /// <param name="depths">
    /// Depth of each bin. There is one bin fewer than edges. No depth is negative, and at least one is positive.
    /// </param>
    /// <exception cref="ArgumentException">The edges or depths do not meet these conditions.</exception>
    public LiquidityGrid(ReadOnlySpan<double> edges, ReadOnlySpan<double> depths)
    {
        Validate(edges, depths);
        (_edges, _depths) = MergeEqualBins(edges, depths);
        _quote = new CumulativeBins(_edges, _depths);
        _base = new CumulativeBins([.. _edges.Reverse().Select(edge => 1 / edge)], [.. _depths.Reverse()]);
        var first = Array.FindIndex(_depths, d => d > 0);
        Low = _edges[first];
        High = _edges[Array.FindLastIndex(_depths, d => d > 0) + 1];
    }

    /// <summary>Lowest edge with liquidity. No more base can be sold at this square-root price.</summary>
    public double Low { get; }

    /// <summary>Highest edge with liquidity. No more base can be bought at this square-root price.</summary>
    public double High { get; }

    /// <summary>Base held at the lowest edge.</summary>
    public double MaxBase => _base.All;

    /// <summary>Quote held at the highest edge.</summary>
    public double MaxQuote => _quote.All;

    /// <summary>Returns the square-root price after base is paid into a bin.</summary>
    public static Vec AfterBase(Vec root, Vec depth, Vec baseIn) =>
        depth * root / Vec.Fma(baseIn, root, depth);

    /// <summary>Returns the square-root price after quote is paid into a bin.</summary>
    public static Vec AfterQuote(Vec root, Vec depth, Vec quoteIn) => root + quoteIn / depth;

    /// <summary>Returns the base that a bin holds between two square-root prices.</summary>
    public static Vec BaseBetween(Vec low, Vec high, Vec depth) => depth * (high - low) / (low * high);

    /// <summary>Returns the quote that a bin holds between two square-root prices.</summary>
    public static Vec QuoteBetween(Vec low, Vec high, Vec depth) => depth * (high - low);

    /// <summary>Returns the depth at a square-root price, or 0 in a gap.</summary>
    public Vec DepthAt(Vec root) => BinAt(root).Depth;

    /// <summary>Returns the base held at a square-root price.</summary>
    public Vec BaseAt(Vec root) => _base.HeldAt(1 / root);

    /// <summary>Returns the quote held at a square-root price.</summary>
    public Vec QuoteAt(Vec root) => _quote.HeldAt(root);

    /// <summary>Sells base to the pool, stopping if the pool runs out of quote.</summary>
    public GridSwap SellBase(Vec root, Vec baseIn)
    {
        var bin = BinAt(root);
        var staysInBin = baseIn * root * bin.Low <= bin.Depth * (root - bin.Low);
        var inBin = Vec.Select(baseIn > 0, AfterBase(root, bin.Depth, baseIn), root);

        // Rounding can put the quotient just above the starting root.
        inBin = Vec.Clamp(inBin, bin.Low, root);
        var swap = new GridSwap(inBin, baseIn, baseIn * root * inBin);
        return staysInBin.All ? swap : SwapAcrossBins(isSell: true, root, baseIn, staysInBin, swap);
    }

    /// <summary>Buys base from the pool with quote, stopping if the pool runs out of base.</summary>
    public GridSwap BuyBase(Vec root, Vec quoteIn)
    {
        var bin = BinAt(root);
        var staysInBin = quoteIn <= bin.Depth * (bin.High - root);
        var inBin = Vec.Select(quoteIn > 0, AfterQuote(root, bin.Depth, quoteIn), root);
        inBin = Vec.Min(inBin, bin.High);
        var swap = new GridSwap(inBin, quoteIn, quoteIn / (root * inBin));
        return staysInBin.All ? swap : SwapAcrossBins(isSell: false, root, quoteIn, staysInBin, swap);
    }

    /// <summary>Swaps for an exact output of one token, or for all of it if the pool holds less.</summary>
    public GridSwap SwapExactOutput(bool isBase, Vec root, Vec amount)
    {
        var held = HeldAt(isBase, root);
        var target = Vec.Max(held - amount, 0);
        var reached = RootOf(isBase, target, isPaidOut: true);
        var endRoot = Vec.Select(target < held, isBase ? Vec.Max(reached, root) : Vec.Min(reached, root), root);
        var paid = HeldAt(!isBase, endRoot) - HeldAt(!isBase, root);
        return new GridSwap(endRoot, Vec.Max(paid, 0), held - target);
    }

    /// <summary>Trades to a target square-root price, or as far as there is liquidity.</summary>
    /// <returns>A swap of base for quote where the price falls, and of quote for base where it rises.</returns>
    public GridSwap SwapToPrice(Vec root, Vec target)
    {
        var end = Vec.Clamp(target, Low, High);
        var bin = BinAt(root);
        var low = Vec.Min(root, end);
        var high = Vec.Max(root, end);
        var staysInBin = (low >= bin.Low) & (high <= bin.High);
        var baseAmount = BaseBetween(low, high, bin.Depth);
        var quote = QuoteBetween(low, high, bin.Depth);
        if (!staysInBin.All)
        {
            baseAmount = Vec.Select(staysInBin, baseAmount, BaseAt(low) - BaseAt(high));
            quote = Vec.Select(staysInBin, quote, QuoteAt(high) - QuoteAt(low));
        }

        var falls = end < root;
        return new GridSwap(end, Vec.Select(falls, baseAmount, quote), Vec.Select(falls, quote, baseAmount));
    }

    /// <summary>
    /// Merges adjacent bins of equal depth, so that a wide uniform range is as fast to compute as a narrow one.
    /// </summary>
    private static (double[] Edges, double[] Depths) MergeEqualBins(
        ReadOnlySpan<double> edges, ReadOnlySpan<double> depths)
    {
        List<double> starts = [edges[0]];
        List<double> mergedDepths = [depths[0]];
        for (var j = 1; j < depths.Length; j++)
        {
            if (depths[j] != mergedDepths[^1])
            {
                starts.Add(edges[j]);
                mergedDepths.Add(depths[j]);
            }
        }

        return ([.. starts, edges[^1]], [.. mergedDepths]);
    }

    private static void Validate(ReadOnlySpan<double> edges, ReadOnlySpan<double> depths)
    {
        if (depths.Length == 0 || edges.Length != depths.Length + 1 || !(edges[0] > 0))
        {
            throw new ArgumentException(
                $"{depths.Length} bins need {depths.Length + 1} positive edges, and there must be at least one bin");
        }

        var hasLiquidity = false;
        for (var j = 0; j < depths.Length; j++)
        {
            hasLiquidity |= depths[j] > 0;
            if (!(edges[j + 1] > edges[j]) || !(depths[j] >= 0))
            {
                throw new ArgumentException($"bin {j} from {edges[j]} to {edges[j + 1]} has depth {depths[j]}; "
                    + "edges must rise and depths must not be negative");
            }
        }

        if (!hasLiquidity)
        {
            throw new ArgumentException("no bin has liquidity", nameof(depths));
        }
    }

    /// <summary>Returns the bin that contains a square-root price. An edge belongs to the bin above it.</summary>
    private Bin BinAt(Vec root)
    {
        var (first, last) = BinWindow.Find(_edges.AsSpan(0, _depths.Length), root);
        Vec low = _edges[first];
        Vec high = _edges[first + 1];
        Vec depth = _depths[first];
        for (var j = first + 1; j <= last; j++)
        {
            var reached = root >= _edges[j];
            low = Vec.Select(reached, _edges[j], low);
            high = Vec.Select(reached, _edges[j + 1], high);
            depth = Vec.Select(reached, _depths[j], depth);
        }

        return new Bin(low, high, depth);
    }

    /// <summary>Computes a swap on the paths where it leaves its starting bin.</summary>
    private GridSwap SwapAcrossBins(bool isSell, Vec root, Vec input, Mask staysInBin, in GridSwap inBin)
    {
        var held = HeldAt(isSell, root);
        Vec target = Vec.Min(held + input, isSell ? MaxBase : MaxQuote);
        var reached = RootOf(isSell, target, isPaidOut: false);
        var endRoot = isSell ? Vec.Min(reached, root) : Vec.Max(reached, root);
        var paidOut = HeldAt(!isSell, root) - HeldAt(!isSell, endRoot);
        return new GridSwap(
            Vec.Select(staysInBin, inBin.Root, endRoot),
            Vec.Select(staysInBin, input, Vec.Clamp(target - held, 0, input)),
            Vec.Select(staysInBin, inBin.Out, Vec.Max(paidOut, 0)));
    }

    private Vec HeldAt(bool isBase, Vec root) => isBase ? BaseAt(root) : QuoteAt(root);

    /// <summary>
    /// Returns the square-root price at which the pool holds the given amount of a token. At a gap, this is the near
    /// edge if the token is paid in, and the far edge if it is paid out.
    /// </summary>
    private Vec RootOf(bool isBase, Vec held, bool isPaidOut)
    {
        var bins = isBase ? _base : _quote;
        var position = bins.PositionAt(held, isPaidOut);
        var isEnd = isPaidOut ? held <= 0 : held >= bins.All;

        // Rounding can put the sum over the bins just beyond the last edge.
        var root = Vec.Clamp(isBase ? 1 / position : position, Low, High);
        return Vec.Select(isEnd, isPaidOut == isBase ? High : Low, root);
    }

    /// <summary>The square-root prices at the edges of a bin, and its depth.</summary>
    private readonly record struct Bin(Vec Low, Vec High, Vec Depth);

    /// <summary>
    /// The bins in the order in which one token fills them. The position is the inverse square-root price for base, and
    /// the square-root price for quote.
    /// </summary>
    private sealed class CumulativeBins
    {
        private readonly double[] _edges;
        private readonly double[] _depths;
        private readonly double[] _heldBeforeBin;

        /// <summary>Creates the list from the ascending positions of the edges, and the depth of each bin.</summary>
        public CumulativeBins(double[] edges, double[] depths)
        {
            _edges = edges;
            _depths = depths;
            _heldBeforeBin = new double[depths.Length];
            for (var bin = 0; bin < depths.Length; bin++)
            {
                // This is the operation of HeldAt, so the result is the same wherever its sum starts.
                _heldBeforeBin[bin] = All;
                All = Vec.Fma(depths[bin], edges[bin + 1] - edges[bin], All)[0];
            }
        }

        /// <summary>Amount held when all bins are full.</summary>
        public double All { get; }

        /// <summary>Returns the amount held at a position.</summary>
        public Vec HeldAt(Vec position)
        {
            var (first, last) = BinWindow.Find(_edges.AsSpan(0, _depths.Length), position);
            Vec held = _heldBeforeBin[first];
            for (var bin = first; bin <= last; bin++)
            {
                var part = Vec.Min(position, _edges[bin + 1]) - _edges[bin];
                held = Vec.Fma(_depths[bin], Vec.Max(part, 0), held);
            }

            return held;
        }

        /// <summary>Returns the position at which the given amount is held.</summary>
        public Vec PositionAt(Vec held, bool isPaidOut)
        {
            var (first, last) = BinWindow.Find(_heldBeforeBin, held);
            Vec position = _edges[0];
            for (var bin = first; bin <= last; bin++)
            {
                var above = held - _heldBeforeBin[bin];
                Vec end = _edges[bin + 1];
                var inBin = _depths[bin] > 0 ? Vec.Min(_edges[bin] + above / _depths[bin], end) : end;
                position = Vec.Select(isPaidOut ? above >= 0 : above > 0, inBin, position);
            }

            return position;
        }
    }
}

/// <summary>The result of a swap on a <see cref="LiquidityGrid"/>.</summary>
/// <param name="Root">Square-root price after the swap.</param>
/// <param name="Taken">Amount paid in, net of fee; less than offered where the liquidity ran out.</param>
/// <param name="Out">Amount paid out.</param>
internal readonly record struct GridSwap(Vec Root, Vec Taken, Vec Out);
