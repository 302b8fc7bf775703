using ScenarioGrid.Models.Formulas.Routing;
using static ScenarioGrid.Models.Tests.Balancers.RouterRig;

namespace ScenarioGrid.Models.Tests.Balancers.Parts;

public class MergedVenuesTests
{
    [Fact]
    public void Dispersion_is_the_largest_deviation_from_the_market_price()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.Venues.Market[2], 1990).Step();
        Assert.Equal(Math.Log(2020 / 2000.0), Value(router.MergedVenues.Dispersion), 1e-12);
        harness.Set(router.MergedVenues.MarketPrice, 2000).Step();
        Assert.Equal(Math.Log(2000 / 1980.0), Value(router.MergedVenues.Dispersion), 1e-12);
    }

    [Fact]
    public void The_router_shows_the_market_price_before_its_venues_start()
    {
        var (router, _) = Make(NoSlippageLimit, (0, 0, 0), (0, 0, 0));
        Assert.Equal((2000, 0, 0), (Value(router.MergedVenues.Spot), Value(router.MergedVenues.Fee),
            Value(router.MergedVenues.Dispersion)));
    }

    [Fact]
    public void A_pool_and_a_ladder_are_merged_into_one_ladder()
    {
        var (router, harness) = Make(NoSlippageLimit, (1000, 2e6, 0), (250, 5e5, 0));
        harness.Step();
        Assert.Equal((0, 0), (Value(router.MergedVenues.HasLadder), SellDepthAt100Bps(router)));
        SetLadder(router, harness, 1, baseReserve: 250, multiple: 0);
        harness.Step();
        Assert.Equal(1, Value(router.MergedVenues.HasLadder));
        Assert.Equal(2000, Value(router.MergedVenues.Spot), 1e-9);
        for (var point = 0; point < LiquidityLadder.Bins; point++)
        {
            var merged = router.MergedVenues;
            Assert.Equal(1250 * (LiquidityLadder.SellRoots[point] - 1), merged.SellDepths.Row(point)[0], 1e-9);
            Assert.Equal(2.5e6 * (LiquidityLadder.BuyRoots[point] - 1), merged.BuyDepths.Row(point)[0], 1e-6);
        }
    }
}
