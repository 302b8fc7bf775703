using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

public class LadderRouteTests
{
    private const int Points = LiquidityLadder.ExtendedBins;

    [Fact]
    public void A_route_through_two_constant_product_pools_matches_their_composition() =>
        Gen.Select(Gen.Double[1, 1e6], Gen.Double[1, 1e6], Gen.Double[1, 1e6], Gen.Double[1, 1e6]).Sample(
            (x, between, other, y) =>
            {
                // The first pool has the reserves (x, between), and the second (other, y).
                var pool = MultiAssetRouting.Compose(new(x, between, 1), new(other, y, 1));
                var depths = Depths(Pool(x), Pool(other), 1, between / x, y / other);
                for (var point = 0; point < Points; point++)
                {
                    var expected = pool.In[0] * (LiquidityLadder.SellRoots[point] - 1);
                    Assert.Equal(expected, depths[point], (1e-9 + 1e-12 * between / other) * expected);
                }
            });

    [Fact]
    public void The_depth_at_each_point_moves_the_route_price_to_that_point() =>
        Gen.Select(Gen.Double[0, 1000].Array[Points], Gen.Double[0, 1000].Array[Points], Gen.Double[0.01, 100]).Sample(
            (one, two, exchange) =>
            {
                // A tenth of the bins are gaps.
                var first = CumulativeDepths(one);
                var second = CumulativeDepths(two);
                var depths = Depths(first, second, exchange);
                for (var point = 0; point < Points; point++)
                {
                    var root = LiquidityLadder.SellRoots[point];
                    double before = RouteRootAfter(first, second, exchange, depths[point] * (1 - 1e-9) - 1e-9);
                    double after = RouteRootAfter(first, second, exchange, depths[point] * (1 + 1e-9) + 1e-9);
                    Assert.True(before <= root * (1 + 1e-6) && after >= root * (1 - 1e-6),
                        $"point {point}: expected {root:R} to be between {before:R} and {after:R}");
                }
            }, iter: 1000);

    [Fact]
    public void An_infinitely_deep_second_venue_leaves_the_first_ladder_unchanged()
    {
        var first = Pool(100);
        Assert.All(Depths(first, Pool(1e15), 1).Zip(first), d => Assert.Equal(d.Second, d.First, 1e-9));
    }

    [Fact]
    public void The_input_for_an_output_inverts_the_output_function() =>
        Gen.Select(Gen.Double[0, 1000].Array[Points], Gen.Double[0, 1]).Sample((steps, share) =>
        {
            var ladder = Ladder(CumulativeDepths(steps));
            var input = share * ladder.Filled[^1];
            Assert.Equal(input[0], LadderRoute.InputFor(ladder, ladder.AmountOut(input))[0],
                1e-12 * ladder.Filled[^1][0]);
        });

    private static double[] CumulativeDepths(double[] steps)
    {
        var sum = 0.0;
        return [.. steps.Select(s => sum += s < 100 ? 0 : s)];
    }

    /// <summary>
    /// Returns the inputs that move a constant-product pool to each point. They do not depend on the price.
    /// </summary>
    private static double[] Pool(double reserve) =>
        [.. LiquidityLadder.SellRoots.ToArray().Select(r => reserve * (r - 1))];

    private static double[] Depths(
        double[] first, double[] second, double exchange, double price = 1, double otherPrice = 1)
    {
        Span<Vec> inputs = stackalloc Vec[Points];
        var one = Ladder(first, price);
        var two = Ladder(second, otherPrice);
        LadderRoute.InputsUntil(one, two, exchange, LiquidityLadder.SellRoots, inputs);
        return [.. inputs.ToArray().Select(d => d[0])];
    }

    private static double RouteRootAfter(double[] first, double[] second, double exchange, double input)
    {
        var one = Ladder(first);
        var two = Ladder(second);
        Vec net = Math.Max(input, 0);
        return (one.RootAfter(net) * two.RootAfter(one.AmountOut(net) * exchange))[0];
    }

    private static LiquidityLadder Ladder(double[] depths, double price = 1)
    {
        Vec[] points = [.. depths.Select(d => (Vec)d)];
        return new LiquidityLadder(new Vec[LiquidityLadder.ExtendedMemorySize], isSell: true, price, points);
    }
}
