using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

public class LiquidityLadderTests
{
    /// <summary>Price moves at the points of a standard ladder, as fractions of the spot price.</summary>
    internal static readonly double[] Moves = [10e-4, 50e-4, 100e-4, 200e-4, 1000e-4];

    private static readonly Gen<double[]> Depths =
        Gen.Double[0, 1e5].Array[LiquidityLadder.Bins].Select(steps =>
        {
            var total = 0.0;
            return steps.Select(step => total += step < 2e4 ? 0 : step).ToArray();
        });

    private delegate T Reading<out T>(LiquidityLadder ladder);

    [Fact]
    public void The_ladder_of_a_constant_product_pool_reproduces_the_pool() =>
        Gen.Select(Gen.Double[1, 1e7], Gen.Double[1e-3, 1e5], Gen.Double[1e-6, 10], Gen.Bool).Sample(
            (x, price, share, isSell) =>
            {
                var y = x * price;
                var (input, output) = isSell ? (x, y) : (y, x);
                var depths = Roots(isSell).Select(r => input * (r - 1)).ToArray();
                var amount = share * input;
                double Tolerance(double value) => 1e-11 * value;
                var paid = ConstantProduct.AmountOut(amount, input, output, gamma: 1)[0];
                var actual = Read(isSell, price, depths, l => l.AmountOut(amount)[0]);
                Assert.Equal(paid, actual, Tolerance(paid));
                var inverse = (input + amount) * (input + amount) / (input * output);
                var after = isSell ? 1 / inverse : inverse;
                var reached = Read(isSell, price, depths, l => l.PriceAfter(amount)[0]);
                Assert.Equal(after, reached, Tolerance(after));
                Assert.Equal(
                    amount, Read(isSell, price, depths, l => l.InputUntilPrice(after)[0]),
                    1e-11 * (amount + input));
            });

    [Fact]
    public void The_ladder_reproduces_the_depth_at_every_point() =>
        Gen.Select(Depths, Gen.Double[1e-3, 1e5], Gen.Bool).Sample((depths, price, isSell) =>
        {
            for (var bin = 0; bin < LiquidityLadder.Bins; bin++)
            {
                var move = Moves[bin];
                var pointPrice = price * (isSell ? 1 - move : 1 + move);
                var amount = Read(isSell, price, depths, l => l.InputUntilPrice(pointPrice)[0]);
                Assert.Equal(depths[bin], amount, 1e-10 * (1 + depths[^1]));
            }
        });

    [Fact]
    public void Output_is_increasing_and_concave_in_the_input() =>
        Gen.Select(Depths, Gen.Double[1e-3, 1e5], Gen.Bool, Gen.Double[0, 3e5].Array[3]).Sample(
            (depths, price, isSell, amounts) =>
            {
                Array.Sort(amounts);
                var paid = amounts.Select(a => Read(isSell, price, depths, l => l.AmountOut(a)[0])).ToArray();
                var roots = amounts.Select(a => Read(isSell, price, depths, l => l.RootAfter(a)[0])).ToArray();
                Assert.True(paid[0] <= paid[1] && paid[1] <= paid[2] && roots[0] <= roots[1] && roots[1] <= roots[2]);
                var first = amounts[1] - amounts[0];
                var second = amounts[2] - amounts[1];
                var slack = 1e-9 * (1 + paid[2]) * (first + second);
                Assert.True((paid[2] - paid[1]) * first <= (paid[1] - paid[0]) * second + slack);
            });

    [Fact]
    public void Output_is_the_integral_of_the_marginal_price() =>
        Gen.Select(Depths, Gen.Double[0.1, 10], Gen.Bool, Gen.Double[0.01, 1.5]).Sample((depths, price, isSell, part) =>
        {
            var amount = part * depths[^1];
            const int Slices = 400;
            double Marginal(double a)
            {
                var root = Read(isSell, price, depths, l => l.RootAfter(a)[0]);
                return double.IsInfinity(root) ? 0 : 1 / (root * root);
            }

            var sum = Enumerable.Range(0, Slices).Sum(s => Marginal(amount * (s + 0.5) / Slices)) * amount / Slices;
            var paid = Read(isSell, price, depths, l => l.AmountOut(amount)[0]);
            Assert.Equal(sum, paid, 5e-3 * (sum + 1e-9));
        }, iter: 50);

    [Fact]
    public void Doubling_liquidity_and_input_doubles_output_at_the_same_price() =>
        Gen.Select(Depths, Gen.Double[1e-3, 1e5], Gen.Bool, Gen.Double[0, 3e5]).Sample((depths, price, isSell, a) =>
        {
            var amount = a;
            double[] doubled = [.. depths.Select(d => 2 * d)];
            Assert.Equal(2 * Read(isSell, price, depths, l => l.AmountOut(amount)[0]),
                Read(isSell, price, doubled, l => l.AmountOut(2 * amount)[0]));
            Assert.Equal(Read(isSell, price, depths, l => l.RootAfter(amount)[0]),
                Read(isSell, price, doubled, l => l.RootAfter(2 * amount)[0]));
        });

    [Fact]
    public void Input_beyond_all_liquidity_receives_no_output()
    {
        double[] depths = [10, 20, 30, 40, 40];
        var maxOutput = Read(isSell: true, price: 100, depths, l => l.AmountOut(40)[0]);
        Assert.InRange(maxOutput, 40 * 98, 40 * 100);
        Assert.Equal(maxOutput, Read(isSell: true, price: 100, depths, l => l.AmountOut(1000)[0]));
        Assert.Equal(0, Read(isSell: true, price: 100, depths, l => l.PriceAfter(41)[0]));
        Assert.Equal(0, Read(isSell: true, price: 100, [0, 0, 0, 0, 0], l => l.AmountOut(5)[0]));
        Assert.Equal(double.PositiveInfinity, Read(isSell: false, price: 100, depths, l => l.PriceAfter(41)[0]));
    }

    [Fact]
    public void The_price_jumps_over_a_gap()
    {
        double[] depths = [10, 10, 30, 40, 50];
        Assert.Equal(99.9, Read(isSell: true, price: 100, depths, l => l.PriceAfter(10)[0]), 1e-9);
        Assert.Equal(99.5, Read(isSell: true, price: 100, depths, l => l.PriceAfter(10 + 1e-9)[0]), 1e-6);
        Assert.Equal(10, Read(isSell: true, price: 100, depths, l => l.InputUntilPrice(99.7)[0]), 1e-9);
    }

    private static double[] Roots(bool isSell) =>
        (isSell ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots).ToArray();

    private static T Read<T>(bool isSell, double price, double[] depths, Reading<T> reading)
    {
        Vec[] points = [.. depths.Select(depth => (Vec)depth)];
        return reading(new LiquidityLadder(new Vec[LiquidityLadder.MemorySize], isSell, price, points));
    }
}
