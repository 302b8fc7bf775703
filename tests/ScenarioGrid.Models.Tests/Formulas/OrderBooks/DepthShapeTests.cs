using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

public class DepthShapeTests
{
    // The depth within a relative distance d is 1e4 * d^2, and the order has a size of 25.
    [Fact]
    public void Marginal_and_average_prices_match_the_power_law_impact()
    {
        foreach (var isAsk in new[] { true, false })
        {
            var side = new ShapedSide(new DepthShape(reach: 0.1, power: 2, isAsk), top: 1, size: 100, remaining: 100);
            var sign = isAsk ? 1 : -1;
            var end = new Vec(0.5);
            Assert.Equal(25, side.BaseTo(end)[0], 1e-12);
            Assert.Equal(
                1 + sign * MarketImpact.PowerDepthMarginal(size: 25, scale: 1e4, power: 2),
                side.PriceAt(end)[0],
                1e-12);
            Assert.Equal(
                1 + sign * MarketImpact.PowerDepthAverage(size: 25, scale: 1e4, power: 2),
                side.MeanPrice(end)[0],
                1e-12);
            Assert.Equal(end[0], side.DistanceAt(side.PriceAt(end))[0], 1e-12);
        }
    }

    [Fact]
    public void The_cost_for_an_exponent_of_2_matches_the_closed_form() => Gen.Double[0.01, 99].Sample(amount =>
    {
        var side = new ShapedSide(
            new DepthShape(reach: 0.02, power: 2, isAsk: true), top: 2000, size: 100, remaining: 100);
        var end = Math.Sqrt(amount / 100);
        var cost = 2000 * amount * (1 + 0.02 * 2 / 3 * end);
        Assert.Equal(cost, side.ValueTo(end)[0], 1e-11 * cost);
    });

    [Fact]
    public void Consumed_depth_is_removed_from_the_best_prices() =>
        Gen.Select(Gen.Double[0.5, 4], Gen.Double[0, 0.9], Gen.Double[0.91, 1], Gen.Bool).Sample(
            (power, used, end, isAsk) =>
            {
                var shape = new DepthShape(reach: 0.02, power, isAsk);
                ShapedSide whole = new(shape, 2000, 100, 100);
                ShapedSide rest = new(shape, 2000, 100, 100 * (1 - used));
                Assert.Equal(100 * used, whole.BaseTo(rest.From)[0], 1e-10);
                var u = new Vec(Math.Max(end, rest.From[0]));
                var baseAmount = whole.BaseTo(u) - whole.BaseTo(rest.From);
                var value = whole.ValueTo(u) - whole.ValueTo(rest.From);
                Assert.Equal(baseAmount[0], rest.BaseTo(u)[0], 1e-10);
                Assert.Equal(value[0], rest.ValueTo(u)[0], 1e-7);
            });

    [Fact]
    public void A_side_without_depth_offers_nothing()
    {
        var side = new ShapedSide(new DepthShape(reach: 0.02, power: 2, isAsk: true), top: 2000, size: 0, remaining: 0);
        Assert.Equal(0, side.Base[0] + side.Value[0]);
    }

    [Fact]
    public void Depth_within_a_distance_is_the_power_law_up_to_the_reach()
    {
        var shape = new DepthShape(reach: 0.02, power: 2, isAsk: false);
        Assert.Equal(0.25, shape.Within(0.01), 1e-15);
        Assert.Equal(1, shape.Within(0.5));
    }
}
