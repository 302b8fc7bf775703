namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>One side of a venue of any kind: how much it takes until its price has moved, rebuilt between a few known
/// points as concentrated liquidity.</summary>
/// <remarks>
/// <para>A venue tells the amounts D (net of fee) that move its marginal price by 10, 50, 100, 200 and 1000 basis
/// points of its spot. With u = 1/sqrt(price) for sellers of base (input base, price falls) and u = sqrt(price) for
/// buyers (input quote, price rises), bin j between two of these points is a pool of constant liquidity:</para>
/// <code>
/// L_j    = (D_j - D_j-1) / (u_j - u_j-1)          beyond the last point the last L holds
/// input  = L_j (u' - u),   output = L_j (1/u - 1/u') = input / (u u')
/// </code>
/// <para>A constant-product pool has L = sqrt(x y) in every bin, so its own depths give it back. A bin without
/// liquidity is a gap that the price jumps over; input beyond all liquidity gets nothing.</para>
/// <para>Orders stay within these points. Who moves the price further reads the long ladder, with three more at 1.25, 2
/// and 10 times the spot for buyers and at 1/1.25, 1/2 and 1/10 for sellers: ranges end, and little lies beyond
/// them.</para>
/// <para>Assumes that depths do not fall from one point to the next (where they do, the earlier one holds).</para>
/// <para>Source: Uniswap v3 (amounts between two square-root prices); own choice of the points.</para>
/// </remarks>
public readonly ref struct LiquidityLadder
{
    /// <summary>Number of points, and so of bins, on a side.</summary>
    public const int Bins = 5;

    /// <summary>Number of points of the long ladder, which is what venues tell.</summary>
    public const int Points = 8;

    /// <summary>Which of the points is at 1 %.</summary>
    public const int Percent = 2;

    /// <summary>Vectors of memory that one ladder needs.</summary>
    public const int MemorySize = 2 + 3 * Bins;

    /// <summary>Vectors of memory that a long ladder needs.</summary>
    public const int LongMemorySize = 2 + 3 * Points;

    private static readonly double[] Moves = [10e-4, 50e-4, 100e-4, 200e-4, 1000e-4];
    private static readonly double[] SellPricesOf = [.. Moves.Select(m => 1 - m), 1 / 1.25, 1 / 2.0, 1 / 10.0];
    private static readonly double[] BuyPricesOf = [.. Moves.Select(m => 1 + m), 1.25, 2, 10];
    private static readonly double[] SellRootsOf = [.. SellPricesOf.Select(m => 1 / Math.Sqrt(m))];
    private static readonly double[] BuyRootsOf = [.. BuyPricesOf.Select(Math.Sqrt)];

    private readonly Span<Vec> _knots, _filled, _liquidity;
    private readonly bool _isSell;

    /// <param name="memory"><see cref="MemorySize"/> vectors, any content; <see cref="LongMemorySize"/> make a long
    /// ladder.</param>
    /// <param name="isSell">True for the side of sellers, who bring base; buyers bring quote.</param>
    /// <param name="spot">Marginal price before fee, positive.</param>
    /// <param name="depths">What may come until the spot has moved to each point.</param>
    public LiquidityLadder(Span<Vec> memory, bool isSell, Vec spot, scoped ReadOnlySpan<Vec> depths)
        : this(memory, isSell, spot)
    {
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            SetBin(bin, depths[bin]);
        }
    }

    /// <summary>The same of a vector of paths, whose depths are the rows of a lane from one on.</summary>
    public LiquidityLadder(Span<Vec> memory, bool isSell, Vec spot, Lane depths, int i, int row = 0)
        : this(memory, isSell, spot)
    {
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            SetBin(bin, depths[row + bin, i]);
        }
    }

    private LiquidityLadder(Span<Vec> memory, bool isSell, Vec spot)
    {
        var bins = (memory.Length - 2) / 3;
        _isSell = isSell;
        _knots = memory[..(bins + 1)];
        _filled = memory.Slice(bins + 1, bins + 1);
        _liquidity = memory.Slice(2 * bins + 2, bins);
        (_knots[0], _filled[0]) = (RootOf(spot), 0);
    }

    /// <summary>Price over spot at all points, for sellers: 0.999 to 0.1.</summary>
    public static ReadOnlySpan<double> SellPrices => SellPricesOf;

    /// <summary>Price over spot at all points, for buyers: 1.001 to 10.</summary>
    public static ReadOnlySpan<double> BuyPrices => BuyPricesOf;

    /// <summary>u at all points over u at the spot, for sellers: the inverse root of the price.</summary>
    public static ReadOnlySpan<double> SellRoots => SellRootsOf;

    /// <summary>u at all points over u at the spot, for buyers: the root of the price.</summary>
    public static ReadOnlySpan<double> BuyRoots => BuyRootsOf;

    /// <summary>u at the spot and at the points: 1/sqrt(price) for sellers, sqrt(price) for buyers.</summary>
    public ReadOnlySpan<Vec> Knots => _knots;

    /// <summary>Net input at the spot (0) and at the points.</summary>
    public ReadOnlySpan<Vec> Filled => _filled;

    /// <summary>Liquidity of each bin, at least 0.</summary>
    public ReadOnlySpan<Vec> Liquidity => _liquidity;

    /// <summary>Net input that gets something: infinite where there is liquidity behind the last point.</summary>
    public Vec Capacity => Vec.Select(_liquidity[^1] > 0, double.PositiveInfinity, _filled[^1]);

    /// <summary>Output for a net input of at least 0.</summary>
    public Vec Out(Vec input)
    {
        var total = Vec.Zero;
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            Vec u = _knots[bin], into = Into(bin, input), liquidity = _liquidity[bin];
            total += Vec.Where((into > 0) & (liquidity > 0), into / (u * (u + into / liquidity)));
        }

        return total;
    }

    /// <summary>u after a net input: u at the spot for no input, infinite beyond all liquidity.</summary>
    public Vec RootAfter(Vec input)
    {
        var root = _knots[0];
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            var into = Into(bin, input);
            root = Vec.Select(into > 0, _knots[bin] + into / _liquidity[bin], root);
        }

        return root;
    }

    /// <summary>Net input that moves u to <paramref name="root"/>; 0 where it is not beyond that of the spot.</summary>
    public Vec InputUntil(Vec root)
    {
        var total = Vec.Zero;
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            var reached = bin == _liquidity.Length - 1 ? root : Vec.Min(root, _knots[bin + 1]);
            total += _liquidity[bin] * Vec.Max(reached - _knots[bin], 0);
        }

        return total;
    }

    /// <summary>Marginal price, quote per base, after a net input; beyond all liquidity 0 for sellers and infinite for
    /// buyers.</summary>
    public Vec PriceAfter(Vec input)
    {
        var root = _isSell ? 1 / RootAfter(input) : RootAfter(input);
        return root * root;
    }

    /// <summary>Net input that moves the marginal price to <paramref name="price"/>.</summary>
    public Vec Until(Vec price) => InputUntil(RootOf(price));

    private Vec RootOf(Vec price) => _isSell ? 1 / Vec.Sqrt(price) : Vec.Sqrt(price);

    /// <summary>What of an input goes into a bin.</summary>
    private Vec Into(int bin, Vec input)
    {
        var above = Vec.Max(input - _filled[bin], 0);
        return bin == _liquidity.Length - 1 ? above : Vec.Min(above, _filled[bin + 1] - _filled[bin]);
    }

    private void SetBin(int bin, Vec depth)
    {
        var roots = _isSell ? SellRootsOf : BuyRootsOf;
        double from = bin == 0 ? 1 : roots[bin - 1], to = roots[bin];
        _knots[bin + 1] = _knots[0] * to;
        _filled[bin + 1] = Vec.Max(depth, _filled[bin]);
        _liquidity[bin] = (_filled[bin + 1] - _filled[bin]) / (_knots[0] * (to - from));
    }
}
