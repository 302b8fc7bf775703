using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

/// <summary>The pool has an input reserve of 1000 and an output reserve of 2e6, so their product is 2e9.</summary>
public class PostedOrdersTests
{
    private const double Gamma = 0.9995;

    [Fact]
    public void Completely_filled_orders_leave_the_pool_on_its_curve() =>
        Gen.Select(Gen.Int[1, 40], Gen.Double[0.0001, 0.05]).Sample((count, spacing) =>
        {
            var orders = Create(spacing, 40);
            var end = 1000 * Math.Pow(1 + spacing, 0.5 * count);
            var expected = 2e6 - 2e9 / end;
            Assert.Equal(expected, orders.Output(1000, end - 1000)[0], 1e-9 * 2e6);
            Assert.Equal(end - 1000, orders.Input(1000, expected)[0], 1e-9 * 1000);
        });

    [Fact]
    public void Order_prices_are_geometrically_spaced_and_equal_the_mean_price_of_the_curve()
    {
        var orders = Create(0.01, 4);
        var first = Gamma * 2000 / Math.Sqrt(1.01);
        for (var k = 0; k < 4; k++)
        {
            var start = 1000 * Math.Pow(1.01, 0.5 * k);
            var end = 1000 * Math.Pow(1.01, 0.5 * (k + 1));
            var rate = first / Math.Pow(1.01, k);
            Assert.Equal(rate, orders.NextRate(start)[0], 1e-9);
            Assert.Equal(rate, orders.LastRate(end)[0], 1e-9);
            Assert.Equal(rate, orders.NextRate(0.5 * (start + end))[0], 1e-9);

            // A book level has priority over a pool order at the same price, but not over one with a better price.
            Assert.Equal(end, orders.ReserveAtRate(rate * (1 - 1e-6))[0], 1e-9);
            Assert.Equal(start, orders.ReserveAtRate(rate)[0], 1e-9);
        }

        Assert.Equal(0, orders.NextRate(orders.MaxReserveIn)[0]);
        Assert.Equal(1000 * 1.01 * 1.01, orders.MaxReserveIn[0], 1e-9);
    }

    [Fact]
    public void Input_and_output_are_each_others_inverse_and_pay_no_more_than_the_curve() =>
        Gen.Select(Gen.Double[0, 0.99], Gen.Double[0.0001, 1], Gen.Double[0.0001, 0.02]).Sample(
            (from, part, spacing) =>
            {
                var orders = Create(spacing, 50);
                var room = orders.MaxReserveIn[0] - 1000;
                var start = 1000 + from * room;
                var net = part * (orders.MaxReserveIn[0] - start);
                var output = orders.Output(start, net);
                Assert.Equal(net, orders.Input(start, output)[0], 1e-8 * net + 1e-9);

                // The chord between two points of the curve lies above it, so the product of the reserves does not
                // fall.
                var whole = orders.Output(1000, start - 1000)[0];
                Assert.True(start * (2e6 - whole) >= 2e9 * (1 - 1e-13));
            });

    [Fact]
    public void Finer_orders_are_closer_to_the_curve()
    {
        var curve = ConstantProduct.AmountOut(input: 7.0, reserveIn: 1000, reserveOut: 2e6, gamma: 1)[0];
        var before = double.PositiveInfinity;
        foreach (var spacing in new[] { 0.1, 0.01, 0.001, 0.0001 })
        {
            var gap = curve - Create(spacing, 1000).Output(1000, 7)[0];
            Assert.InRange(gap, 0, before);
            Assert.InRange(gap, 0, 0.5 * spacing * curve);
            before = gap;
        }
    }

    private static PostedOrders Create(double spacing, int count) =>
        new(1000, 2e9, Gamma, double.PositiveInfinity, spacing, count);
}
