using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Routes;

namespace ScenarioGrid.Models.Tests.Routes;

/// <summary>
/// Tests of a route through two constant-product pools with fees of 30 bps. The first holds 1,000 base coins at 3,000
/// USD and 100 intermediate coins at 30,000 USD. The second holds 200 intermediate coins and 6M USD.
/// </summary>
public class VenueRouteTests
{
    private const double CoinPrice = 30_000;
    private const double Gamma = 0.997;

    [Fact]
    public void A_sale_receives_the_output_of_the_composed_pool() =>
        Gen.Double[1e-6, 5000].Sample(order =>
        {
            var (route, harness) = Make();
            harness.Set(route.Sell, order).Step();
            var pool = MultiAssetRouting.Compose(new(1000, 100, Gamma), new(200, 6e6, Gamma));
            var expected = (Gamma * order * pool.Out / (pool.In + Gamma * order))[0];
            Assert.Equal(expected, Value(route.Proceeds), 1e-9 * expected);
            Assert.Equal(order, Value(route.FirstSales.Order));
            var intermediate = 100 * Gamma * order / (1000 + Gamma * order);
            Assert.Equal(intermediate, Value(route.SecondSales.Order), 1e-9 * intermediate);
        });

    [Fact]
    public void A_purchase_takes_the_reverse_route() =>
        Gen.Double[1, 1e7].Sample(order =>
        {
            var (route, harness) = Make();
            harness.Set(route.Buy, order).Step();
            var pool = MultiAssetRouting.Compose(new(6e6, 200, Gamma), new(100, 1000, Gamma));
            var expected = (Gamma * order * pool.Out / (pool.In + Gamma * order))[0];
            Assert.Equal(expected, Value(route.BoughtBase), 1e-9 * expected);
            Assert.Equal(order, Value(route.SecondPurchases.Order));
            var intermediate = 200 * Gamma * order / (6e6 + Gamma * order) * CoinPrice;
            Assert.Equal(intermediate, Value(route.FirstPurchases.Order), 1e-9 * intermediate);
        });

    [Fact]
    public void A_purchase_after_a_sale_starts_from_the_post_sale_price()
    {
        // Without fees, the proceeds of a sale buy back exactly what was sold. Any further dollars buy as much as they
        // would without the sale.
        var (route, harness) = Make();
        harness.Set(route.FirstSales.Fee, 0).Set(route.SecondSales.Fee, 0).Set(route.Sell, 100).Step();
        var paid = Value(route.Proceeds);
        Fill(route, harness).Set(route.Buy, paid).Step();
        Assert.Equal(100, Value(route.BoughtBase), 1e-9);
        Fill(route, harness).Set(route.Buy, paid + 1e5).Step();
        var both = Value(route.BoughtBase);
        Fill(route, harness).Set(route.Sell, 0).Set(route.Buy, 1e5).Step();
        Assert.Equal(both, 100 + Value(route.BoughtBase), 1e-9);
        Fill(route, harness).Set(route.Sell, 100).Set(route.Buy, 1e-9).Step();
        Assert.InRange(1e-9 / Value(route.BoughtBase), 0.5 * paid / 100, paid / 100);
    }

    [Fact]
    public void The_published_ladder_predicts_the_proceeds_of_small_and_large_orders()
    {
        var (route, harness) = Make();
        harness.Step();
        Assert.Equal(3000, Value(route.Spot), 1e-9);
        Assert.Equal(1 - Gamma * Gamma, Value(route.Fee), 1e-12);
        var ladder = new LiquidityLadder(new Vec[LiquidityLadder.ExtendedMemorySize], true, 3000, route.SellDepths, 0);
        foreach (var order in new[] { 0.01, 1, 50, 400 })
        {
            var predicted = ladder.AmountOut(order * (1 - Value(route.Fee)))[0];
            Fill(route, harness).Set(route.Sell, order).Step();
            Assert.Equal(Value(route.Proceeds), predicted, 0.002 * predicted);
        }
    }

    [Fact]
    public void Unfilled_legs_are_sent_again_and_the_solver_keeps_any_price_improvement()
    {
        var (route, harness) = Make();
        harness.Set(route.Sell, 10).Step();
        var promised = Value(route.Proceeds);
        var intermediate = Value(route.SecondSales.Order);
        harness.Set(route.Sell, 0).Set(route.FirstSales.Fill, 0.6);
        harness.Set(route.FirstSales.AveragePrice, intermediate * CoinPrice / 10);
        harness.Set(route.SecondSales.Fill, 1);
        harness.Set(route.SecondSales.AveragePrice, (promised + 100) / intermediate).Step();
        Assert.Equal(4, Value(route.FirstSales.Order), 1e-12);
        Assert.Equal(0.4 * intermediate / Gamma * 30_000, Value(route.SecondPurchases.Order), 1e-6);
        Assert.Equal(100 + 4 * 3000 - 0.4 * intermediate * CoinPrice, Value(route.SolverProfit), 1e-6);
    }

    /// <summary>The second venue is a book with bids for 50 intermediate coins and asks worth 1.5M USD.</summary>
    [Fact]
    public void An_order_is_capped_at_the_capacity_of_the_route()
    {
        var (route, harness) = Make();
        harness.Set(route.SecondSales.HasLadder, 1);
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            harness.Set(route.SecondSales.Depths, point, 50).Set(route.SecondPurchases.Depths, point, 1.5e6);
        }

        harness.Set(route.Sell, 5000).Step();
        var intermediate = 50 / Gamma;
        Assert.Equal(intermediate, Value(route.SecondSales.Order), 1e-9);
        Assert.Equal(1000 * intermediate / (100 - intermediate) / Gamma, Value(route.SoldBase), 1e-6);
        Assert.InRange(Value(route.Proceeds), 0.998 * 50 * CoinPrice, 50 * CoinPrice);

        // A small purchase after the sale trades at the price left by the filled part only.
        var salePrice = Value(route.Proceeds) / Value(route.SoldBase);
        Fill(route, harness).Set(route.Buy, 1).Step();
        Assert.InRange(Value(route.BoughtBase), 0, 4 / salePrice);

        Fill(route, harness).Set(route.Sell, 0).Set(route.Buy, 1e7).Step();
        Assert.Equal(1.5e6 / Gamma, Value(route.SpentQuote), 1e-6);
    }

    [Fact]
    public void A_purchase_is_capped_at_the_depth_of_the_first_venue()
    {
        var (route, harness) = Make();
        harness.Set(route.FirstSales.HasLadder, 1).Set(route.FirstSales.Fee, 0).Set(route.SecondSales.Fee, 0);
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            harness.Set(route.FirstSales.Depths, point, 500).Set(route.FirstPurchases.Depths, point, 1.5e6);
        }

        // At the second venue, 50 intermediate coins cost 6M USD times 50/150.
        harness.Set(route.Buy, 5e6).Step();
        Assert.Equal(2e6, Value(route.SpentQuote), 1e-3);
        Assert.Equal(1.5e6, Value(route.FirstPurchases.Order), 1e-3);

        // A sale in the same tick increases the amount that can be bought.
        Fill(route, harness).Set(route.Sell, 100).Step();
        Assert.Equal(1.5e6 + Value(route.SecondSales.Order) * CoinPrice, Value(route.FirstPurchases.Order), 1.0);
    }

    [Fact]
    public void No_order_is_accepted_while_a_leg_of_the_solver_is_unfilled()
    {
        var (route, harness) = Make();
        harness.Set(route.Sell, 10).Step();
        var intermediate = Value(route.SecondSales.Order);
        harness.Set(route.FirstSales.Fill, 1).Set(route.FirstSales.AveragePrice, intermediate * CoinPrice / 10);
        harness.Set(route.SecondSales.Fill, 0.1).Set(route.SecondSales.AveragePrice, CoinPrice).Step();
        Assert.Equal((0.0, 0.0, 0.0), (Value(route.IsUp), Value(route.SoldBase), Value(route.FirstSales.Order)));
        Assert.Equal(0.9 * intermediate, Value(route.SecondSales.Order), 1e-12);

        harness.Set(route.SecondSales.Fill, 1).Step();
        Assert.Equal((1.0, 10.0), (Value(route.IsUp), Value(route.SoldBase)));
    }

    [Fact]
    public void Nothing_trades_while_a_venue_is_down()
    {
        var (route, harness) = Make();
        harness.Set(route.SecondSales.IsUp, 0).Set(route.Sell, 10).Set(route.Buy, 1000).Step();
        Assert.Equal(0, Value(route.SoldBase) + Value(route.SpentQuote) + Value(route.FirstSales.Order)
            + Value(route.IsUp));
    }

    /// <summary>Makes the venues fill all legs at the quoted prices.</summary>
    private static Harness Fill(VenueRoute route, Harness harness)
    {
        var firstSalePrice = Price(route.SecondSales.Order, route.FirstSales.Order) * CoinPrice;
        harness.Set(route.FirstSales.Fill, 1).Set(route.FirstSales.AveragePrice, firstSalePrice);

        var firstPurchasePrice = Price(route.FirstPurchases.Order, route.BoughtBase);
        harness.Set(route.FirstPurchases.Fill, 1).Set(route.FirstPurchases.AveragePrice, firstPurchasePrice);

        var secondSalePrice = Price(route.Proceeds, route.SecondSales.Order);
        harness.Set(route.SecondSales.Fill, 1).Set(route.SecondSales.AveragePrice, secondSalePrice);

        var secondPurchasePrice = Price(route.SecondPurchases.Order, route.FirstPurchases.Order) * CoinPrice;
        return harness.Set(route.SecondPurchases.Fill, 1).Set(route.SecondPurchases.AveragePrice, secondPurchasePrice);
    }

    private static double Price(Lane paid, Lane received) => Value(received) > 0 ? Value(paid) / Value(received) : 1;

    private static double Value(Lane lane) => lane.Span[0];

    private static (VenueRoute Route, Harness Harness) Make()
    {
        var route = new VenueRoute(new());
        var harness = new Harness(route);
        harness.Set(route.MarketPrice, 3000).Set(route.IntermediatePrice, CoinPrice).Set(route.ChainIsUp, 1);
        harness.Set(route.FirstSales.Spot, 3000).Set(route.FirstSales.Reserve, 1000);
        harness.Set(route.FirstPurchases.Reserve, 100 * CoinPrice);
        harness.Set(route.FirstSales.Fee, 1 - Gamma).Set(route.FirstSales.IsUp, 1);
        harness.Set(route.SecondSales.Spot, CoinPrice).Set(route.SecondSales.Reserve, 200);
        harness.Set(route.SecondPurchases.Reserve, 6e6);
        harness.Set(route.SecondSales.Fee, 1 - Gamma).Set(route.SecondSales.IsUp, 1);
        return (route, harness.Start());
    }
}
