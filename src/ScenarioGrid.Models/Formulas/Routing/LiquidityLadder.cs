using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>
/// The depth of one side of any kind of venue, given at a few price points and interpolated between them as
/// concentrated liquidity.
/// </summary>
/// <remarks>
/// <para>
/// A venue publishes the amounts D (net of fees) that move its marginal price by 10, 50, 100, 200 and 1000 basis points
/// from its spot price. For sellers of base, who push the price down, u = 1/sqrt(price). For buyers, who pay quote and
/// push the price up, u = sqrt(price). Bin j, between two adjacent points, has constant liquidity:
/// </para>
/// <code>
/// L[j]   = (D[j] - D[j-1]) / (u[j] - u[j-1])
/// input  = L[j] * (u after - u before)
/// output = input / (u before * u after)
/// </code>
/// <para>
/// The last liquidity also applies beyond the last point. A constant-product pool has the same L in every bin, so its
/// ladder reproduces it exactly. A bin without liquidity is a gap that the price jumps over. Input beyond all liquidity
/// receives no output.
/// </para>
/// <para>
/// Ordinary orders stay within these points. Components that move the price further use the extended (long) ladder,
/// because concentrated liquidity ranges end and little liquidity lies beyond them. It adds three points: 1.25, 2 and
/// 10 times the spot price for buyers, and 1/1.25, 1/2 and 1/10 for sellers.
/// </para>
/// <para>Depths are assumed not to fall from one point to the next. If they do, the earlier depth is used.</para>
/// <para>Source: Uniswap v3 (amounts between two square-root prices). The points were chosen for this project.</para>
/// </remarks>
public readonly ref struct LiquidityLadder
{
    /// <summary>Number of points, and therefore bins, of a standard ladder.</summary>
    public const int Bins = 5;

    /// <summary>Number of points of an extended ladder. Venues publish all of them.</summary>
    public const int ExtendedBins = 8;

    /// <summary>Index of the point at a 1 % price move.</summary>
    public const int OnePercentIndex = 2;

    /// <summary>Index of the point at a 2 % price move.</summary>
    public const int TwoPercentIndex = 3;

    /// <summary>Vectors of memory that one ladder needs.</summary>
    public const int MemorySize = 2 + 3 * Bins;

    /// <summary>Vectors of memory that an extended ladder needs.</summary>
    public const int ExtendedMemorySize = 2 + 3 * ExtendedBins;

    private readonly Span<Vec> _knots;
    private readonly Span<Vec> _filled;
    private readonly Span<Vec> _liquidity;
    private readonly bool _isSell;

    /// <param name="memory">
    /// <see cref="MemorySize"/> vectors with any content, or <see cref="ExtendedMemorySize"/> vectors for an extended
    /// ladder.
    /// </param>
    /// <param name="isSell">
    /// True for the side on which traders sell base, false for the side on which they pay quote.
    /// </param>
    /// <param name="spot">Marginal price before fee, positive.</param>
    /// <param name="depths">Net input that moves the spot price to each point.</param>
    public LiquidityLadder(Span<Vec> memory, bool isSell, Vec spot, scoped ReadOnlySpan<Vec> depths)
        : this(memory, isSell, spot)
    {
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            SetBin(bin, depths[bin]);
        }
    }

    /// <summary>
    /// Creates a ladder for a vector of paths from consecutive rows of a lane of depths, starting at
    /// <paramref name="row"/>.
    /// </summary>
    public LiquidityLadder(Span<Vec> memory, bool isSell, Vec spot, Lane depths, int i, int row = 0)
        : this(memory, isSell, spot)
    {
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            SetBin(bin, depths[row + bin, i]);
        }
    }

    private LiquidityLadder(Span<Vec> memory, bool isSell, Vec spot)
        : this(memory, isSell)
    {
        _knots[0] = RootOf(spot);
        _filled[0] = 0;
    }

    /// <summary>Opens the ladder that another constructor has built in this memory.</summary>
    internal LiquidityLadder(Span<Vec> memory, bool isSell)
    {
        var bins = (memory.Length - 2) / 3;
        _isSell = isSell;
        _knots = memory[..(bins + 1)];
        _filled = memory.Slice(bins + 1, bins + 1);
        _liquidity = memory.Slice(2 * bins + 2, bins);
    }

    /// <summary>Ratio of price to spot price at each point, for sellers: 0.999 to 0.1.</summary>
    public static ReadOnlySpan<double> SellPrices => LadderPoints.SellPrices;

    /// <summary>Ratio of price to spot price at each point, for buyers: 1.001 to 10.</summary>
    public static ReadOnlySpan<double> BuyPrices => LadderPoints.BuyPrices;

    /// <summary>Ratio of u at each point to u at the spot price, for sellers: 1/sqrt(price ratio).</summary>
    public static ReadOnlySpan<double> SellRoots => LadderPoints.SellRoots;

    /// <summary>Ratio of u at each point to u at the spot price, for buyers: sqrt(price ratio).</summary>
    public static ReadOnlySpan<double> BuyRoots => LadderPoints.BuyRoots;

    /// <summary>u at the spot and at the points: 1/sqrt(price) for sellers, sqrt(price) for buyers.</summary>
    public ReadOnlySpan<Vec> Knots => _knots;

    /// <summary>Net input at the spot (0) and at the points.</summary>
    public ReadOnlySpan<Vec> Filled => _filled;

    /// <summary>Liquidity of each bin, at least 0.</summary>
    public ReadOnlySpan<Vec> Liquidity => _liquidity;

    /// <summary>
    /// Maximum net input that receives any output. It is infinite if there is liquidity beyond the last point.
    /// </summary>
    public Vec Capacity => Vec.Select(_liquidity[^1] > 0, double.PositiveInfinity, _filled[^1]);

    /// <summary>Returns the output that all liquidity together can pay.</summary>
    public Vec GetMaxOutput()
    {
        var total = _liquidity[^1] / _knots[^2];
        for (var bin = 0; bin < _liquidity.Length - 1; bin++)
        {
            total += _liquidity[bin] * (1 / _knots[bin] - 1 / _knots[bin + 1]);
        }

        return total;
    }

    /// <summary>Multiplies the depth at every price by a factor.</summary>
    public void Scale(Vec factor)
    {
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            _filled[bin + 1] *= factor;
            _liquidity[bin] *= factor;
        }
    }

    /// <summary>Returns the output for a net input of at least 0.</summary>
    public Vec AmountOut(Vec input)
    {
        var total = Vec.Zero;
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            var u = _knots[bin];
            var binInput = InputInBin(bin, input);
            var liquidity = _liquidity[bin];
            total += Vec.Where((binInput > 0) & (liquidity > 0), binInput / (u * (u + binInput / liquidity)));
        }

        return total;
    }

    /// <summary>Returns the net input for an output, which must be less than all liquidity can pay.</summary>
    public Vec AmountIn(Vec output)
    {
        var total = Vec.Zero;
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            var u = _knots[bin];
            var liquidity = _liquidity[bin];
            var isLast = bin == _liquidity.Length - 1;
            var binOutput = isLast ? output : Vec.Min(output, liquidity * (1 / u - 1 / _knots[bin + 1]));
            total += Vec.Where((binOutput > 0) & (liquidity > 0), binOutput * u * u / (1 - binOutput * u / liquidity));
            output -= binOutput;
        }

        return total;
    }

    /// <summary>Returns u after a net input. It is unchanged for no input, and infinite beyond all liquidity.</summary>
    public Vec RootAfter(Vec input)
    {
        var root = _knots[0];
        for (var bin = 0; bin < _liquidity.Length; bin++)
        {
            var binInput = InputInBin(bin, input);
            root = Vec.Select(binInput > 0, _knots[bin] + binInput / _liquidity[bin], root);
        }

        return root;
    }

    /// <summary>
    /// Returns the net input that moves u to <paramref name="root"/>, or 0 if u is already at or above it.
    /// </summary>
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

    /// <summary>
    /// Returns the marginal price, in quote per base, after a net input. Beyond all liquidity it is 0 for sellers and
    /// infinite for buyers.
    /// </summary>
    public Vec PriceAfter(Vec input)
    {
        var root = _isSell ? 1 / RootAfter(input) : RootAfter(input);
        return root * root;
    }

    /// <summary>Returns the net input that moves the marginal price to <paramref name="price"/>.</summary>
    public Vec InputUntilPrice(Vec price) => InputUntil(RootOf(price));

    private Vec RootOf(Vec price) => _isSell ? 1 / Vec.Sqrt(price) : Vec.Sqrt(price);

    /// <summary>Returns the part of an input that falls into a bin.</summary>
    private Vec InputInBin(int bin, Vec input)
    {
        var above = Vec.Max(input - _filled[bin], 0);
        return bin == _liquidity.Length - 1 ? above : Vec.Min(above, _filled[bin + 1] - _filled[bin]);
    }

    private void SetBin(int bin, Vec depth)
    {
        var roots = _isSell ? SellRoots : BuyRoots;
        double from = bin == 0 ? 1 : roots[bin - 1];
        var to = roots[bin];
        _knots[bin + 1] = _knots[0] * to;
        _filled[bin + 1] = Vec.Max(depth, _filled[bin]);
        _liquidity[bin] = (_filled[bin + 1] - _filled[bin]) / (_knots[0] * (to - from));
    }
}
