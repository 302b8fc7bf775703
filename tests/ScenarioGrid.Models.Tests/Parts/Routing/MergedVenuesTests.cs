using ScenarioGrid.Models.Formulas.Routing;
using static ScenarioGrid.Models.Tests.Balancers.RouterRig;

namespace ScenarioGrid.Models.Tests.Parts.Routing;

public class MergedVenuesTests
{
    [Fact]
    public void Dispersion_is_the_widest_distance_from_the_market()
    {
        var (router, harness) = Make(Free);
        harness.Set(router.Venues.Market[2], 1990).Step();
        Assert.Equal(Math.Log(2020 / 2000.0), Value(router.MergedVenues.Dispersion), 1e-12);
        harness.Set(router.MergedVenues.MarketPrice, 2000).Step();
        Assert.Equal(Math.Log(2000 / 1980.0), Value(router.MergedVenues.Dispersion), 1e-12);
    }

    [Fact]
    public void Before_its_venues_start_the_router_stands_at_the_market()
    {
        var (router, _) = Make(Free, (0, 0, 0), (0, 0, 0));
        Assert.Equal((2000, 0, 0), (Value(router.MergedVenues.Spot), Value(router.MergedVenues.Fee),
            Value(router.MergedVenues.Dispersion)));
    }

    [Fact]
    public void Ladders_of_pools_are_published_as_one_pool()
    {
        var (router, harness) = Make(Free, (1000, 2e6, 0), (250, 5e5, 0));
        harness.Step();
        Assert.Equal((0, 0), (Value(router.MergedVenues.Curve), Percent(router)));
        SetLadder(router, harness, 1, 250, 0);
        harness.Step();
        Assert.Equal(1, Value(router.MergedVenues.Curve));
        Assert.Equal(2000, Value(router.MergedVenues.Spot), 1e-9);
        for (var knot = 0; knot < LiquidityLadder.Bins; knot++)
        {
            Assert.Equal(1250 * (LiquidityLadder.SellRoots[knot] - 1), router.MergedVenues.SellDepths.Row(knot)[0],
                1e-9);
            Assert.Equal(2.5e6 * (LiquidityLadder.BuyRoots[knot] - 1), router.MergedVenues.BuyDepths.Row(knot)[0],
                1e-6);
        }
    }
}
