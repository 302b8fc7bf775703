namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>
/// A two-hop route through two venues, each described by a <see cref="LiquidityLadder"/>, treated as one ladder. The
/// output of the first is the input of the second.
/// </summary>
/// <remarks>
/// <para>
/// Let u1 and u2 be the square-root price coordinates of the two ladders, each divided by its starting value. The route
/// has U = u1 * u2, because prices multiply. Suppose that both ladders stay within one bin. These bins start at s1 and
/// s2 and have the liquidities L1 and L2. For an input x, and c units of second input per unit of first output:
/// </para>
/// <code>
/// u1 = s1 + x / L1
/// u2 = s2 + c * L1 * (1/s1 - 1/u1) / L2
/// U  = u1 * (s2 + c * L1 / (L2 * s1)) - c * L1 / L2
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
    private const int Breakpoints = 2 * Bins + 1;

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
        Span<Vec> breakInputs = stackalloc Vec[Breakpoints];
        Span<Vec> breakRoots = stackalloc Vec[Breakpoints];
        ComputeBreakpoints(first, second, exchange, breakInputs, breakRoots);
        for (var point = 0; point < roots.Length; point++)
        {
            // Both lists increase with the input, so interpolate between the nearest breakpoints below and above.
            Vec root = roots[point];
            Vec low = 1;
            Vec from = 0;
            Vec high = double.PositiveInfinity;
            Vec to = double.PositiveInfinity;
            for (var end = 0; end < Breakpoints; end++)
            {
                var isBelow = breakRoots[end] < root;
                low = Vec.Select(isBelow, Vec.Max(low, breakRoots[end]), low);
                from = Vec.Select(isBelow, Vec.Max(from, breakInputs[end]), from);
                high = Vec.Select(isBelow, high, Vec.Min(high, breakRoots[end]));
                to = Vec.Select(isBelow, to, Vec.Min(to, breakInputs[end]));
            }

            // An infinite end means that there is no more liquidity.
            var extraInput = Vec.Max(to - from, 0) * ((root - low) / (high - low));
            inputs[point] = from + Vec.Where(high < double.PositiveInfinity, extraInput);
        }
    }

    /// <summary>Returns the net input that an extended ladder needs for a given output.</summary>
    public static Vec InputFor(in LiquidityLadder ladder, Vec output)
    {
        Span<Vec> inverse = stackalloc Vec[Bins + 1];
        Span<Vec> outputs = stackalloc Vec[Bins + 1];
        ComputeOutputs(ladder, inverse, outputs);
        return InvertOutput(output, ladder, inverse, outputs).Input;
    }

    /// <summary>Computes the input and U at every point of both ladders.</summary>
    private static void ComputeBreakpoints(
        in LiquidityLadder first,
        in LiquidityLadder second,
        Vec exchange,
        Span<Vec> breakInputs,
        Span<Vec> breakRoots)
    {
        Span<Vec> inverse = stackalloc Vec[Bins + 1];
        Span<Vec> outputs = stackalloc Vec[Bins + 1];
        var start = 1 / (first.Knots[0] * second.Knots[0]);
        var inverseExchange = 1 / exchange;
        ComputeOutputs(first, inverse, outputs);
        for (var end = 0; end <= Bins; end++)
        {
            breakInputs[end] = first.Filled[end];
            breakRoots[end] = first.Knots[end] * second.RootAfter(outputs[end] * exchange) * start;
        }

        for (var bin = 0; bin < Bins; bin++)
        {
            var output = second.Filled[bin + 1] * inverseExchange;
            var (input, root) = InvertOutput(output, first, inverse, outputs);
            breakInputs[Bins + 1 + bin] = input;
            breakRoots[Bins + 1 + bin] = root * second.Knots[bin + 1] * start;
        }
    }

    /// <summary>Computes 1/u and the cumulative output at every point.</summary>
    private static void ComputeOutputs(in LiquidityLadder ladder, Span<Vec> inverse, Span<Vec> outputs)
    {
        inverse[0] = 1 / ladder.Knots[0];
        outputs[0] = Vec.Zero;
        for (var bin = 0; bin < Bins; bin++)
        {
            inverse[bin + 1] = 1 / ladder.Knots[bin + 1];
            outputs[bin + 1] = outputs[bin] + ladder.Liquidity[bin] * (inverse[bin] - inverse[bin + 1]);
        }
    }

    /// <summary>
    /// Returns the input needed for an output, and u after the trade. If a gap starts there, u is at its far side.
    /// Beyond the last point, u is infinite.
    /// </summary>
    private static (Vec Input, Vec Root) InvertOutput(
        Vec output, in LiquidityLadder ladder, ReadOnlySpan<Vec> inverse, ReadOnlySpan<Vec> outputs)
    {
        Vec input = 0;
        var root = ladder.Knots[0];
        for (var bin = 0; bin < Bins; bin++)
        {
            var isInBin = (output >= outputs[bin]) & (outputs[bin + 1] > outputs[bin]);
            var binOutput = Vec.Min(output, outputs[bin + 1]) - outputs[bin];
            var after = 1 / (inverse[bin] - binOutput / ladder.Liquidity[bin]);
            root = Vec.Select(isInBin, after, root);
            var inputAfter = ladder.Filled[bin] + ladder.Liquidity[bin] * (after - ladder.Knots[bin]);
            input = Vec.Select(isInBin, inputAfter, input);
        }

        return (input, Vec.Select(output > outputs[Bins], double.PositiveInfinity, root));
    }
}
