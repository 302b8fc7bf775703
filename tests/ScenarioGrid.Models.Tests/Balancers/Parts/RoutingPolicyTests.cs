using ScenarioGrid.Models.Balancers.Parts;
using ScenarioGrid.Models.Formulas.Routing;
using static ScenarioGrid.Models.Tests.Balancers.RouterRig;

namespace ScenarioGrid.Models.Tests.Balancers.Parts;

public class RoutingPolicyTests
{
    [Fact]
    public void The_single_policy_uses_the_first_venue_that_is_up()
    {
        var (router, harness) = Make(NoSlippageLimit with { Policy = SplitRule.Single });
        harness.Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal([50, 0, 0], Legs(router));
        Assert.Equal((1000, 2e6), (Value(router.MergedVenues.ReserveBase), Value(router.MergedVenues.ReserveQuote)));
        harness.Set(router.Venues.IsUp[0], 0).Set(router.RoutedOrders.Sell, 0).Step();
        Assert.Equal([0, 50, 0], Legs(router));
    }

    [Fact]
    public void Round_robin_rotates_through_the_venues_that_are_up()
    {
        var (router, harness) = Make(NoSlippageLimit with { Policy = SplitRule.RoundRobin, RetryPerBlock = new(0) });
        int Next()
        {
            harness.Set(router.RoutedOrders.Sell, 10).Step();
            return Array.FindIndex(Legs(router), leg => leg > 0);
        }

        Assert.Equal([0, 1, 2, 0], Enumerable.Range(0, 4).Select(_ => Next()));
        harness.Quote();
        Assert.Equal(500, Value(router.MergedVenues.ReserveBase));
        harness.Set(router.RoutedOrders.Sell, 0).Step();
        harness.Set(router.Venues.IsUp[1], 0);
        Assert.Equal([0, 2, 0, 2], Enumerable.Range(0, 4).Select(_ => Next()));
    }

    [Fact]
    public void The_depth_weighted_policy_uses_ladders_instead_of_reserves()
    {
        var (router, harness) = Make(NoSlippageLimit with { Policy = SplitRule.DepthWeighted }, (1000, 2e6, 0),
            (1000, 2e6, 0));
        SetLadder(router, harness, 1, baseReserve: 1000, multiple: 20);
        harness.Set(router.RoutedOrders.Sell, 21).Step();
        Assert.Equal([1, 20], Legs(router).Select(leg => Math.Round(leg, 9)));
    }

    [Fact]
    public void The_congestion_aware_policy_avoids_a_slow_or_expensive_chain()
    {
        var (router, harness) = Make(NoSlippageLimit with { Policy = SplitRule.CongestionAware }, (1000, 2e6, 0),
            (1000, 2e6, 0));
        harness.Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal(25, Value(router.Sales.Order[0]), 1e-9);

        // At 100 % volatility, the mean absolute move in one hour is sqrt(1/8760) sqrt(2/pi) = 0.85 %.
        harness.Set(router.RoutingPolicy.Volatility[0], 1).Set(router.RoutingPolicy.Delay[0], 3600).Step();
        var slowLeg = Value(router.Sales.Order[0]);
        var fastLeg = Value(router.Sales.Order[1]);
        var priceFactor = 1 - Math.Sqrt(2 / Math.PI / 8760);
        Assert.Equal(priceFactor / Math.Pow(1000 + slowLeg, 2), 1 / Math.Pow(1000 + fastLeg, 2), 1e-12);
        harness.Set(router.RoutingPolicy.GasPrice[0], 1e5).Set(router.RoutingPolicy.NativePrice[0], 2000).Step();
        Assert.Equal(0, Value(router.Sales.Order[0]));
    }

    [Fact]
    public void Sticky_clients_keep_their_venue_up_to_its_load_bound()
    {
        const int Paths = 4096;
        const int Clients = 10;
        var (router, harness) = Make(
            NoSlippageLimit with { Policy = SplitRule.Sticky, Slices = new(Clients), RetryPerBlock = new(0) }, Paths,
            (1000, 2e6, 0), (1000, 2e6, 0));
        harness.Set(router.RoutedOrders.Sell, Clients).Step();
        var first = router.Sales.Order[0].Span.ToArray();

        // A venue takes at most ceil(1.25 * 10 / 2) = 7 clients, so its count is binomial(10, 1/2) clamped to [3, 7].
        double[] binomial = [1, 10, 45, 120, 210, 252, 210, 120, 45, 10, 1];
        for (var k = 3; k <= 7; k++)
        {
            var share = (k is 3 or 7 ? binomial[..4].Sum() : binomial[k]) / 1024;
            Assert.Equal(share, first.Count(f => Math.Abs(f - k) < 1e-9) / (double)Paths,
                4 * Math.Sqrt(share * (1 - share) / Paths));
        }

        harness.Step();
        Assert.Equal(first, router.Sales.Order[0].Span.ToArray());
    }

    [Fact]
    public void Legs_that_do_not_cover_their_gas_are_not_sent()
    {
        var (router, harness) = Make(NoSlippageLimit);
        Vec[] scratch = new Vec[3 * OptimalSplit.ScratchPerVenue];
        double Proceeds(params int[] venues)
        {
            var split = new OptimalSplit(3, scratch);
            for (var v = 0; v < 3; v++)
            {
                Vec included = venues.Contains(v) ? 1 : 0;
                split.Set(v, ThreePools[v].Base, ThreePools[v].Quote, 1 - ThreePools[v].Fee, included > Vec.Zero);
            }

            split.Solve(50.0);
            return split.TotalOut()[0];
        }

        var benefit = Proceeds(0, 1, 2) - Proceeds(0, 1);
        var gasCost = router.RoutingPolicy.GasCost;
        var breakEven = benefit / 2000 / 120_000 * 1e9;
        harness.Set(gasCost.NativePrice, 2000).Set(gasCost.GasPrice, 0.99 * breakEven);
        harness.Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal(2.59325110387179, Value(router.Sales.Order[2]), 1e-11);
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 1);
        }

        harness.Set(gasCost.GasPrice, 1.01 * breakEven).Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal(0, Value(router.Sales.Order[2]));
        Assert.True(Value(router.Sales.Order[1]) > 0);
        harness.Set(gasCost.GasPrice, 1e5).Step();
        Assert.Equal(1, Enumerable.Range(0, 3).Count(v => Value(router.Sales.Order[v]) > 0));
    }
}
