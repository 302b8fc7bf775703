using ScenarioGrid.Models.Balancers.Parts;
using static ScenarioGrid.Models.Tests.Balancers.RouterRig;

namespace ScenarioGrid.Models.Tests.Balancers.Parts;

public class RoutedOrdersTests
{
    [Fact]
    public void Every_order_is_filled_in_flight_or_in_the_backlog() =>
        Gen.Select(Gen.Double[0, 500].Array[20], Gen.Double[0, 1e6].Array[20], Gen.Double[0, 1].Array[20],
            Gen.Enum<SplitRule>()).Sample((sells, buys, fills, policy) =>
        {
            var (router, harness) = Make(new() { Policy = policy, RetryPerBlock = new(0.7) });
            double enteredBase = 0;
            double soldBase = 0;
            double enteredQuote = 0;
            double spentQuote = 0;
            double senders = 0;
            for (var tick = 0; tick < 20; tick++)
            {
                harness.Set(router.RoutedOrders.Sell, sells[tick]).Set(router.RoutedOrders.Buy, buys[tick]).Step();
                enteredBase += sells[tick];
                soldBase += Value(router.RoutedOrders.SoldBase);
                enteredQuote += buys[tick];
                spentQuote += Value(router.RoutedOrders.SpentQuote);
                var heldBase = Value(router.RoutedOrders.BacklogBase) + Value(router.RoutedOrders.InFlightBase);
                var heldQuote = Value(router.RoutedOrders.BacklogQuote) + Value(router.RoutedOrders.InFlightQuote);
                Assert.Equal(enteredBase - soldBase, heldBase, 1e-9 * (1 + enteredBase));
                Assert.Equal(enteredQuote - spentQuote, heldQuote, 1e-9 * (1 + enteredQuote));

                // The open amount that senders derive from the fill ratio equals the amount that the router holds.
                senders = senders * (1 - Value(router.SellFill)) + sells[tick];
                Assert.Equal(heldBase, senders, 1e-7 * (1 + enteredBase));
                for (var v = 0; v < 3; v++)
                {
                    Fill(router, harness, v, fills[tick]);
                }
            }
        }, iter: 100);

    [Fact]
    public void An_unfilled_leg_is_retried()
    {
        var (router, harness) = Make(NoSlippageLimit);
        harness.Set(router.RoutedOrders.Sell, 50).Step().Set(router.RoutedOrders.Sell, 0);
        for (var v = 0; v < 3; v++)
        {
            Fill(router, harness, v, share: 0.4);
        }

        harness.Step();
        Assert.Equal(20, Value(router.RoutedOrders.SoldBase), 1e-12);
        Assert.Equal(30, Value(router.RoutedOrders.InFlightBase), 1e-12);
        Assert.Equal(30, Enumerable.Range(0, 3).Sum(v => Value(router.Sales.Order[v])), 1e-12);
    }
}
