namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>
/// A two-hop route through two liquidity ladders, treated as one ladder. The output of the first is the input of the
/// second.
/// </summary>
/// <remarks>
/// <para>
/// With the u of each ladder divided by its starting value, the route has U = u1 u2, because prices multiply. For an
/// input x to the first ladder, as long as both ladders stay within one bin:
/// </para>
/// <code>
/// u1 = s1 + x/L1,   u2 = s2 + c L1 (1/s1 - 1/u1)/L2   so   U = u1 (s2 + c L1/(L2 s1)) - c L1/L2
/// </code>
/// <para>
/// U is linear in x, so two bins of constant liquidity in series act as one such bin. The points of the two ladders
/// therefore describe the whole route, and linear interpolation in U between them is exact.
/// </para>
/// <para>Source: derived for this project.</para>
/// </remarks>
internal static class LadderRoute
{
    private const int Bins = LiquidityLadder.ExtendedBins;
    private const int Ends = 2 * Bins + 1;

    /// <summary>Computes the net input to the first ladder that moves the price of the route to each point.</summary>
    /// <param name="first">Extended ladder that receives the input.</param>
    /// <param name="second">Extended ladder that receives the output of the first.</param>
    /// <param name="exchange">Net input to the second ladder per unit of output from the first.</param>
    /// <param name="roots">
    /// U at each point, above 1 and ascending. None may exceed the last root of the first ladder.
    /// </param>
    /// <param name="inputs">Receives the input for each point.</param>
    public static void InputsUntil(
        in LiquidityLadder first, in LiquidityLadder second, Vec exchange, ReadOnlySpan<double> roots, Span<Vec> inputs)
    {
        Span<Vec> filled = stackalloc Vec[Ends];
        Span<Vec> moved = stackalloc Vec[Ends];
        ComputeBreakpoints(first, second, exchange, filled, moved);
        for (var point = 0; point < roots.Length; point++)
        {
            // Both lists increase with the input, so the bracket is the largest end below the root and the smallest
            // above.
            Vec root = roots[point];
            Vec low = 1;
            Vec from = 0;
            Vec high = double.PositiveInfinity;
            Vec to = double.PositiveInfinity;
            for (var end = 0; end < Ends; end++)
            {
                var isBelow = moved[end] < root;
                low = Vec.Select(isBelow, Vec.Max(low, moved[end]), low);
                from = Vec.Select(isBelow, Vec.Max(from, filled[end]), from);
                high = Vec.Select(isBelow, high, Vec.Min(high, moved[end]));
                to = Vec.Select(isBelow, to, Vec.Min(to, filled[end]));
            }

            // An infinite end means that there is no more liquidity.
            var more = Vec.Max(to - from, 0) * ((root - low) / (high - low));
            inputs[point] = from + Vec.Where(high < double.PositiveInfinity, more);
        }
    }

    /// <summary>Returns the net input that an extended ladder needs for a given output.</summary>
    public static Vec InputFor(in LiquidityLadder ladder, Vec output)
    {
        Span<Vec> inverse = stackalloc Vec[Bins + 1];
        Span<Vec> paid = stackalloc Vec[Bins + 1];
        ComputeOutputs(ladder, inverse, paid);
        return InvertOutput(output, ladder, inverse, paid).Input;
    }

    /// <summary>Computes the input and U at every point of both ladders.</summary>
    private static void ComputeBreakpoints(
        in LiquidityLadder first, in LiquidityLadder second, Vec exchange, Span<Vec> filled, Span<Vec> moved)
    {
        Span<Vec> inverse = stackalloc Vec[Bins + 1];
        Span<Vec> paid = stackalloc Vec[Bins + 1];
        var start = 1 / (first.Knots[0] * second.Knots[0]);
        var back = 1 / exchange;
        ComputeOutputs(first, inverse, paid);
        for (var end = 0; end <= Bins; end++)
        {
            filled[end] = first.Filled[end];
            moved[end] = first.Knots[end] * second.RootAfter(paid[end] * exchange) * start;
        }

        for (var bin = 0; bin < Bins; bin++)
        {
            var output = second.Filled[bin + 1] * back;
            var (input, root) = InvertOutput(output, first, inverse, paid);
            filled[Bins + 1 + bin] = input;
            moved[Bins + 1 + bin] = root * second.Knots[bin + 1] * start;
        }
    }

    /// <summary>Computes 1/u and the cumulative output at every point.</summary>
    private static void ComputeOutputs(in LiquidityLadder ladder, Span<Vec> inverse, Span<Vec> paid)
    {
        inverse[0] = 1 / ladder.Knots[0];
        paid[0] = Vec.Zero;
        for (var bin = 0; bin < Bins; bin++)
        {
            inverse[bin + 1] = 1 / ladder.Knots[bin + 1];
            paid[bin + 1] = paid[bin] + ladder.Liquidity[bin] * (inverse[bin] - inverse[bin + 1]);
        }
    }

    /// <summary>
    /// Returns the input needed for an output, and u after the trade. If a gap starts there, u is at its far side.
    /// Beyond the last point, u is infinite.
    /// </summary>
    private static (Vec Input, Vec Root) InvertOutput(
        Vec output, in LiquidityLadder ladder, ReadOnlySpan<Vec> inverse, ReadOnlySpan<Vec> paid)
    {
        Vec input = 0;
        var root = ladder.Knots[0];
        for (var bin = 0; bin < Bins; bin++)
        {
            var isIn = (output >= paid[bin]) & (paid[bin + 1] > paid[bin]);
            var into = Vec.Min(output, paid[bin + 1]) - paid[bin];
            var after = 1 / (inverse[bin] - into / ladder.Liquidity[bin]);
            root = Vec.Select(isIn, after, root);
            input = Vec.Select(isIn, ladder.Filled[bin] + ladder.Liquidity[bin] * (after - ladder.Knots[bin]), input);
        }

        return (input, Vec.Select(output > paid[Bins], double.PositiveInfinity, root));
    }
}
