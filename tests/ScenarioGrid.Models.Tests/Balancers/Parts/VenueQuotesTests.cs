using ScenarioGrid.Models.Balancers.Parts;
using static ScenarioGrid.Models.Tests.Balancers.RouterRig;

namespace ScenarioGrid.Models.Tests.Balancers.Parts;

public class VenueQuotesTests
{
    [Fact]
    public void Stale_quotes_are_used_until_the_next_refresh()
    {
        var (router, harness) = Make(NoSlippageLimit with { QuoteInterval = new(60), Policy = SplitRule.BestPrice });
        harness.Set(router.RoutedOrders.Sell, 1).Step();
        Assert.Equal(1, Value(router.Sales.Order[1]));
        harness.Set(router.Venues.Quote[1], 5e5);
        for (var tick = 1; tick < 6; tick++)
        {
            Fill(router, harness, 0, share: 1);
            Fill(router, harness, 1, share: 1);
            harness.Step();
            Assert.Equal(tick < 4, Value(router.Sales.Order[1]) > 0);
            Assert.Equal(tick < 4, Value(router.Regret) > 0.1);
        }
    }

    [Fact]
    public void A_pool_and_its_ladder_receive_the_same_legs()
    {
        foreach (var policy in RoutingRules)
        {
            var (pools, first) = Make(NoSlippageLimit with { Policy = policy });
            var (ladders, second) = Make(NoSlippageLimit with { Policy = policy });
            for (var v = 0; v < 3; v++)
            {
                SetLadder(ladders, second, v, ThreePools[v].Base, multiple: 0);
            }

            first.Set(pools.RoutedOrders.Sell, 50).Set(pools.RoutedOrders.Buy, 7e4).Step();
            second.Set(ladders.RoutedOrders.Sell, 50).Set(ladders.RoutedOrders.Buy, 7e4).Step();
            Assert.All(Legs(pools).Zip(Legs(ladders)), p => Assert.Equal(p.First, p.Second, 1e-9));
            Assert.Equal(Value(pools.Regret), Value(ladders.Regret), 1e-9);
        }
    }

    [Fact]
    public void Amounts_above_a_venues_capacity_are_rerouted_or_go_to_the_backlog()
    {
        var (router, harness) = Make(NoSlippageLimit with { CapacityPerBlock = new(40_000) });
        for (var v = 0; v < 3; v++)
        {
            harness.Set(router.Venues.Spot[v], ThreePools[v].Quote / ThreePools[v].Base);
            harness.Set(router.Venues.Inclusion[v], 1);
        }

        harness.Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal(40_000 / 2000.0, Value(router.Sales.Order[0]), 1e-9);
        Assert.True(Value(router.Sales.Order[2]) > 2.59325110387179);
        Assert.Equal(50, Legs(router).Sum(), 1e-9);
        Assert.Equal(0, GetResidual(router, isSell: true, 50), 1e-9);
        harness.Set(router.RoutedOrders.Sell, 500).Set(router.Venues.Inclusion[1], 0.5).Step();
        double[] maxLegs = [20, 20_000 / 2020.0, 40_000 / 1980.0];
        Assert.All(maxLegs.Zip(Legs(router)), p => Assert.Equal(p.First, p.Second, 1e-9));
        Assert.Equal(550 - maxLegs.Sum(), Value(router.RoutedOrders.BacklogBase), 1e-9);
        Assert.Equal(0, Value(router.Regret), 1e-9);
    }
}
