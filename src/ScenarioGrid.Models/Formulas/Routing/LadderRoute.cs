namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>Two ladders one after the other as one: what the first pays out is the input of the second.</summary>
/// <remarks>
/// <para>With u of both ladders over its start, U = u1 u2 is that of the route: the prices multiply. For an input x to
/// the first, while neither reaches a point of its ladder:</para>
/// <code>
/// u1 = s1 + x/L1,   u2 = s2 + c L1 (1/s1 - 1/u1)/L2   so   U = u1 (s2 + c L1/(L2 s1)) - c L1/L2
/// </code>
/// <para>That is linear in x: two bins of constant liquidity are one again. So the points of both ladders tell all of
/// the route, and between two of them the input is interpolated in U without error.</para>
/// <para>Source: own derivation.</para>
/// </remarks>
public static class LadderRoute
{
    private const int Bins = LiquidityLadder.Points, Ends = 2 * Bins + 1;

    /// <summary>Net input to the first ladder until the price of the route has moved to each point.</summary>
    /// <param name="first">Long ladder that the input goes to.</param>
    /// <param name="second">Long ladder that its output goes to.</param>
    /// <param name="exchange">Net input of the second per output of the first.</param>
    /// <param name="roots">U at the points, rising from above 1; none beyond the last root of the first ladder.</param>
    /// <param name="inputs">Takes the answer, point by point.</param>
    public static void InputsUntil(
        in LiquidityLadder first, in LiquidityLadder second, Vec exchange, ReadOnlySpan<double> roots, Span<Vec> inputs)
    {
        Span<Vec> filled = stackalloc Vec[Ends], moved = stackalloc Vec[Ends];
        Trace(first, second, exchange, filled, moved);
        for (var point = 0; point < roots.Length; point++)
        {
            // Both lists rise with the input, each by itself, so the nearest ends are the extremes of either.
            Vec root = roots[point], low = 1, from = 0;
            Vec high = double.PositiveInfinity, to = double.PositiveInfinity;
            for (var end = 0; end < Ends; end++)
            {
                var isBelow = moved[end] < root;
                low = Vec.Select(isBelow, Vec.Max(low, moved[end]), low);
                from = Vec.Select(isBelow, Vec.Max(from, filled[end]), from);
                high = Vec.Select(isBelow, high, Vec.Min(high, moved[end]));
                to = Vec.Select(isBelow, to, Vec.Min(to, filled[end]));
            }

            // An infinite end is a gap behind all liquidity.
            var more = Vec.Max(to - from, 0) * ((root - low) / (high - low));
            inputs[point] = from + Vec.Where(high < double.PositiveInfinity, more);
        }
    }

    /// <summary>Net input that a long ladder pays an output for.</summary>
    public static Vec InputFor(in LiquidityLadder ladder, Vec output)
    {
        Span<Vec> inverse = stackalloc Vec[Bins + 1], paid = stackalloc Vec[Bins + 1];
        Pay(ladder, inverse, paid);
        return For(output, ladder, inverse, paid).Input;
    }

    /// <summary>Input and U at every point of either ladder.</summary>
    private static void Trace(
        in LiquidityLadder first, in LiquidityLadder second, Vec exchange, Span<Vec> filled, Span<Vec> moved)
    {
        Span<Vec> inverse = stackalloc Vec[Bins + 1], paid = stackalloc Vec[Bins + 1];
        Vec start = 1 / (first.Knots[0] * second.Knots[0]), back = 1 / exchange;
        Pay(first, inverse, paid);
        for (var end = 0; end <= Bins; end++)
        {
            filled[end] = first.Filled[end];
            moved[end] = first.Knots[end] * second.RootAfter(paid[end] * exchange) * start;
        }

        for (var bin = 0; bin < Bins; bin++)
        {
            var output = second.Filled[bin + 1] * back;
            var (input, root) = For(output, first, inverse, paid);
            filled[Bins + 1 + bin] = input;
            moved[Bins + 1 + bin] = root * second.Knots[bin + 1] * start;
        }
    }

    /// <summary>1/u and the output at every point.</summary>
    private static void Pay(in LiquidityLadder ladder, Span<Vec> inverse, Span<Vec> paid)
    {
        (inverse[0], paid[0]) = (1 / ladder.Knots[0], Vec.Zero);
        for (var bin = 0; bin < Bins; bin++)
        {
            inverse[bin + 1] = 1 / ladder.Knots[bin + 1];
            paid[bin + 1] = paid[bin] + ladder.Liquidity[bin] * (inverse[bin] - inverse[bin + 1]);
        }
    }

    /// <summary>Input for an output, and u after it, behind a gap that begins there: infinite beyond the last
    /// point.</summary>
    private static (Vec Input, Vec Root) For(
        Vec output, in LiquidityLadder ladder, ReadOnlySpan<Vec> inverse, ReadOnlySpan<Vec> paid)
    {
        Vec input = 0, root = ladder.Knots[0];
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
