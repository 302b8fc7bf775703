using ScenarioGrid.Models.Balancers.Parts;
using static ScenarioGrid.Models.Tests.Balancers.RouterRig;

namespace ScenarioGrid.Models.Tests.Balancers;

public class OptimalRouterTests
{
    // The expected legs are those of case A27 in src/ScenarioGrid.Models/References/routing.txt.
    [Fact]
    public void The_legs_match_the_reference_case()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal(29.8872877555533, Value(router.Sales.Order[0]), 1e-11);
        Assert.Equal(17.5194611405749, Value(router.Sales.Order[1]), 1e-11);
        Assert.Equal(2.59325110387179, Value(router.Sales.Order[2]), 1e-11);
        Assert.Equal(0, Value(router.Regret), 1e-12);
    }

    [Theory]
    [InlineData(SplitRule.ProRata, 96943.84360011024)]
    [InlineData(SplitRule.Uniform, 93449.77030918224)]
    [InlineData(SplitRule.BestQuote, 94965.94751631185)]
    [InlineData(SplitRule.BestPrice, 91567.70028189506)]
    [InlineData(SplitRule.Greedy, 96838.61289256907)]
    public void Regret_is_the_loss_of_a_policy_relative_to_the_optimum(SplitRule policy, double paid)
    {
        var (router, harness) = Make(NoSlippageLimit with { Policy = policy });
        harness.Set(router.RoutedOrders.Sell, 50).Step();
        Assert.Equal(1 - paid / 96965.42206993961, Value(router.Regret), 1e-12);
        Assert.Equal(96965.42206993961 - paid, Value(router.RegretLoss), 1e-8);
    }

    [Fact]
    public void Venue_costs_sum_to_the_shortfall_against_the_spot_price()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.RoutedOrders.Sell, 50).Step().Set(router.RoutedOrders.Sell, 0);
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 1);
        }

        var spot = Value(router.MergedVenues.Spot);
        harness.Step();
        Assert.Equal(50 * spot - Value(router.RoutedOrders.Proceeds),
            Enumerable.Range(0, 3).Sum(v => Value(router.Cost[v])), 1e-6);
    }

    [Fact]
    public void The_slippage_limit_leaves_the_rest_in_the_backlog()
    {
        var (router, harness) = Make(new() { SlippageLimit = new(0.01) });
        harness.Set(router.RoutedOrders.Sell, 200).Step();
        var sent = Value(router.RoutedOrders.InFlightBase);
        Assert.InRange(sent, 1, 20);
        Assert.Equal(200 - sent, Value(router.RoutedOrders.BacklogBase), 1e-10);
        Assert.True(Value(router.RoutedOrders.Backlog) > 0);
    }

    [Fact]
    public void A_venue_that_is_down_gets_no_orders_and_is_excluded_from_the_reserves()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.Venues.IsUp[0], 0).Set(router.RoutedOrders.Sell, 50).Set(router.RoutedOrders.Buy, 1000)
            .Step();
        Assert.Equal(0, Value(router.Sales.Order[0]) + Value(router.Purchases.Order[0]));
        Assert.Equal(600, Value(router.MergedVenues.ReserveBase));
        Assert.Equal(1, Value(router.IsUp));
        harness.Set(router.Venues.IsUp[1], 0).Set(router.Venues.IsUp[2], 0).Step();
        Assert.Equal(0, Value(router.IsUp));
        Assert.Equal(1600, Value(router.MergedVenues.ReserveBase));
        Assert.True(double.IsFinite(Value(router.MergedVenues.Spot)));
        Assert.Equal(0, Value(router.RoutedOrders.InFlightBase));
    }

    // Pools with no fee and the same price behave like one merged pool.
    [Fact]
    public void Pools_at_the_same_price_act_as_one_pool()
    {
        var (router, harness) = Make(NoSlippageLimit, (1000, 2e6, 0), (250, 5e5, 0), (50, 1e5, 0));
        harness.Set(router.RoutedOrders.Sell, 130).Step();
        Assert.Equal([100, 25, 5], Enumerable.Range(0, 3).Select(v => Math.Round(Value(router.Sales.Order[v]), 9)));
        Assert.Equal((1300, 2.6e6, 2000),
            (Value(router.MergedVenues.ReserveBase), Value(router.MergedVenues.ReserveQuote),
                Value(router.MergedVenues.Spot)));
        Assert.Equal(0, Value(router.MergedVenues.Dispersion));
        Assert.Equal(1000 / 1300.0, Value(router.VenueShare), 1e-12);
    }

    [Fact]
    public void Slippage_and_average_prices_are_computed_from_the_fills()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.RoutedOrders.Sell, 50).Step().Set(router.RoutedOrders.Sell, 0);
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 1);
        }

        harness.Step();
        Assert.Equal(96965.42206993961, Value(router.RoutedOrders.Proceeds), 1e-7);
        Assert.Equal(96965.42206993961 / 50, Value(router.AverageSellPrice), 1e-8);
        Assert.Equal(1 - 96965.42206993961 / 50 / (3.208e6 / 1600), Value(router.Slippage), 1e-10);
    }

    [Fact]
    public void The_optimum_is_reached_over_pools_and_ladders_together() =>
        Gen.Select(Gen.Double[0.1, 500], Gen.Double[1, 60], Gen.Double[0, 0.02], Gen.Bool).Sample(
            (order, depth, fee, isSell) =>
            {
                var (router, harness) = Make(
                    NoSlippageLimit, (1000, 2e6, 0.003), (500, 1.01e6, fee), (100, 1.98e5, 0.0005));
                SetLadder(router, harness, 1, baseReserve: 1000, depth);
                harness.Set(isSell ? router.RoutedOrders.Sell : router.RoutedOrders.Buy, isSell ? order : order * 2000);
                harness.Step();
                Assert.InRange(GetResidual(router, isSell, isSell ? order : order * 2000), 0, 1e-9);
                Assert.Equal(0, Value(router.Regret), 1e-12);
                Assert.Equal(1, Value(router.MergedVenues.HasLadder));
            });

    [Fact]
    public void Liquidations_have_priority_over_user_orders()
    {
        foreach (var policy in RoutingRules)
        {
            var p = NoSlippageLimit with { Policy = policy, CapacityPerBlock = new(40_000) };
            var (alone, first) = Make(p);
            var (both, second) = Make(p);
            for (var v = 0; v < 3; v++)
            {
                first.Set(alone.Venues.Spot[v], 2000).Set(alone.Venues.Inclusion[v], 1);
                second.Set(both.Venues.Spot[v], 2000).Set(both.Venues.Inclusion[v], 1);
            }

            first.Set(alone.RoutedOrders.Sell, 45).Step();
            second.Set(both.RoutedOrders.Sell, 45).Set(both.User.Sell, 30).Step();
            Assert.Equal(Value(alone.RoutedOrders.InFlightBase), Value(both.RoutedOrders.InFlightBase), 1e-9);
            Assert.Equal(Value(alone.RoutedOrders.BacklogBase), Value(both.RoutedOrders.BacklogBase), 1e-9);
            Assert.Equal(Legs(both).Sum(), Value(both.RoutedOrders.InFlightBase) + Value(both.User.InFlightBase), 1e-9);
            Assert.Equal(30, Value(both.User.InFlightBase) + Value(both.User.BacklogBase), 1e-9);
            Assert.All(Legs(alone).Zip(Legs(both)), pair => Assert.True(pair.Second >= pair.First - 1e-9));
        }
    }

    [Fact]
    public void User_orders_stop_at_their_own_slippage_limit()
    {
        var (router, harness) = Make(NoSlippageLimit with { UserSlippageLimit = new(0.005) });
        harness.Set(router.User.Sell, 200).Step();
        var sent = Value(router.User.InFlightBase);
        Assert.InRange(sent, 1, 10);
        Assert.Equal(200 - sent, Value(router.User.BacklogBase), 1e-9);
        Assert.Equal(0, Value(router.RoutedOrders.Backlog));
        Assert.True(Value(router.User.Backlog) > 0);
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 1);
        }

        harness.Set(router.User.Sell, 0).Step();
        Assert.Equal(sent, Value(router.User.SoldBase), 1e-12);
        Assert.Equal(0, Value(router.RoutedOrders.SoldBase));
        Assert.True(Value(router.User.Proceeds) > 1950 * sent);
    }

    [Fact]
    public void Lateness_is_the_time_that_the_backlog_has_waited()
    {
        var limited = NoSlippageLimit with { CapacityPerBlock = new(20_000), Policy = SplitRule.Single };
        var (router, harness) = Make(limited);
        harness.Set(router.Venues.Spot[0], 2000).Set(router.Venues.Inclusion[0], 1).Set(router.RoutedOrders.Sell, 30)
            .Step();
        Assert.Equal((10, 20), (Value(router.RoutedOrders.InFlightBase), Value(router.RoutedOrders.BacklogBase)));
        Assert.Equal(12, Value(router.Lateness));
        harness.Set(router.RoutedOrders.Sell, 0);
        Fill(router, harness, 0, share: 1);
        harness.Step();
        Assert.Equal(24, Value(router.Lateness), 1e-9);
        Fill(router, harness, 0, share: 1);
        harness.Step();
        Fill(router, harness, 0, share: 1);
        harness.Step();
        Assert.Equal(0, Value(router.Lateness));
    }

    [Fact]
    public void The_backlog_is_retried_with_the_configured_probability()
    {
        const int Paths = 4096;
        var (router, harness) = Make(NoSlippageLimit with { RetryProbabilityPerBlock = new(0.3) }, Paths, ThreePools);
        harness.Set(router.ChainIsUp, 0).Set(router.RoutedOrders.Sell, 10).Step();
        harness.Set(router.ChainIsUp, 1).Set(router.RoutedOrders.Sell, 0).Step();
        var tried = router.RoutedOrders.InFlightBase.Span.ToArray().Count(f => f > 0) / (double)Paths;
        Assert.Equal(0.3, tried, 4 * Math.Sqrt(0.3 * 0.7 / Paths));
    }

    [Fact]
    public void Permuting_the_venues_gives_the_same_totals()
    {
        foreach (var policy in RoutingRules.Except([SplitRule.Single, SplitRule.RoundRobin,
            SplitRule.PowerOfD, SplitRule.Sticky]))
        {
            var (one, first) = Make(NoSlippageLimit with { Policy = policy });
            var (two, second) = Make(NoSlippageLimit with { Policy = policy }, [.. ThreePools.Reverse()]);
            SetLadder(one, first, 0, baseReserve: 1000, multiple: 0);
            SetLadder(two, second, 2, baseReserve: 1000, multiple: 0);
            first.Set(one.RoutedOrders.Sell, 50).Step();
            second.Set(two.RoutedOrders.Sell, 50).Step();
            Assert.All(Legs(one).Zip(Legs(two).Reverse()), p => Assert.Equal(p.First, p.Second, 1e-9));
            Assert.Equal(Value(one.Regret), Value(two.Regret), 1e-12);
            Assert.Equal(SellDepthAt100Bps(one), SellDepthAt100Bps(two), 1e-9);
            Assert.Equal(Value(one.Hhi), Value(two.Hhi), 1e-12);
        }
    }

    [Fact]
    public void No_single_venue_pays_more_than_the_optimal_split() =>
        Gen.Select(Gen.Double[0.1, 300], Gen.Double[1, 60]).Sample((order, depth) =>
        {
            double Loss(SplitRule policy)
            {
                var (router, harness) = Make(NoSlippageLimit with { Policy = policy });
                SetLadder(router, harness, 1, baseReserve: 500, depth);
                harness.Set(router.RoutedOrders.Sell, order).Step();
                return Value(router.RegretLoss);
            }

            Assert.Equal(0, Loss(SplitRule.Optimal), 1e-6);
            Assert.True(Loss(SplitRule.BestQuote) >= 0);
        });

    [Theory]
    [InlineData(SplitRule.Optimal)]
    [InlineData(SplitRule.ProRata)]
    public void The_slippage_limit_applies_to_current_prices_even_with_stale_quotes(SplitRule policy)
    {
        var (router, harness) = Make(new() { QuoteInterval = new(600), SlippageLimit = new(0.05), Policy = policy });
        harness.Set(router.RoutedOrders.Sell, 1).Step();
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 1);
            harness.Set(router.Venues.Base[v], 0.15 * Value(router.Venues.Base[v]));
            harness.Set(router.Venues.Quote[v], 0.15 * Value(router.Venues.Quote[v]));
        }

        harness.Set(router.RoutedOrders.Sell, 40).Step();
        var best = Enumerable.Range(0, 3).Max(v => PriceAfter(router, v, 0));
        for (var v = 0; v < 3; v++)
        {
            Assert.True(PriceAfter(router, v, Value(router.Sales.Order[v])) >= 0.95 * best * (1 - 1e-9));
        }

        var sent = Enumerable.Range(0, 3).Sum(v => Value(router.Sales.Order[v]));
        Assert.Equal(40 - sent, Value(router.RoutedOrders.BacklogBase), 1e-9);
        Assert.InRange(sent, 1, 20);
    }

    [Fact]
    public void Waiting_user_orders_are_cancelled_but_liquidations_are_not()
    {
        var (router, harness) = Make(new() { UserPatience = new(120) });
        harness.Set(router.ChainIsUp, 0).Set(router.User.Sell, 10).Set(router.User.Buy, 2e4)
            .Set(router.RoutedOrders.Sell, 5).Step();
        harness.Set(router.User.Sell, 0).Set(router.User.Buy, 0).Set(router.RoutedOrders.Sell, 0);
        var cancelled = 0.0;
        var ticks = 10;
        harness.Step(ticks, _ => cancelled += Value(router.UserCancelled));
        cancelled += Value(router.UserCancelled);
        Assert.Equal(10 * Math.Exp(-ticks * 12 / 120.0), Value(router.User.BacklogBase), 1e-9);
        Assert.Equal(2e4 * Math.Exp(-ticks * 12 / 120.0), Value(router.User.BacklogQuote), 1e-6);
        Assert.Equal((10 * Value(router.MergedVenues.Spot) + 2e4) * (1 - Math.Exp(-1)), cancelled, 1e-3);
        Assert.Equal(5, Value(router.RoutedOrders.BacklogBase));
    }

    [Fact]
    public void Purchases_count_towards_slippage()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.RoutedOrders.Buy, 3e5).Step();
        var before = Value(router.MergedVenues.Spot);
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 1);
        }

        harness.Step();
        Assert.Equal(1 - before / Value(router.AverageBuyPrice), Value(router.Slippage), 1e-12);
        Assert.InRange(Value(router.Slippage), 0.05, 0.15);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (router, harness) = Make(NoSlippageLimit with { Policy = SplitRule.PowerOfD });
        var sent = Enumerable.Range(0, 12).Select(_ =>
        {
            harness.Set(router.RoutedOrders.Sell, 10).Step();
            return Array.FindIndex([0, 1, 2], v => Value(router.Sales.Order[v]) > 0);
        });
        Assert.Equal("111001100000", string.Concat(sent));
    }
}
