using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Routes;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Routes;

/// <summary>The first venue holds 1,000 of a coin of 3,000 USD and 100 of the coin between, of 30,000 USD; the second
/// 200 of that and 6M USD; both are constant products with a fee of 30 bps.</summary>
public class VenueRouteTests
{
    private const double Middle = 30_000, Gamma = 0.997;

    [Fact]
    public void A_sale_is_paid_what_the_composed_pool_pays() =>
        Gen.Double[1e-6, 5000].Sample(order =>
        {
            var (route, harness) = Make();
            harness.Set(route.Sell, order).Step();
            var pool = MultiAssetRouting.Compose(new(1000, 100, Gamma), new(200, 6e6, Gamma));
            var expected = (Gamma * order * pool.Out / (pool.In + Gamma * order))[0];
            Assert.Equal(expected, Value(route.Proceeds), 1e-9 * expected);
            Assert.Equal(order, Value(route.FirstSales.Order));
            var between = 100 * Gamma * order / (1000 + Gamma * order);
            Assert.Equal(between, Value(route.SecondSales.Order), 1e-9 * between);
        });

    [Fact]
    public void A_purchase_goes_the_other_way_round() =>
        Gen.Double[1, 1e7].Sample(order =>
        {
            var (route, harness) = Make();
            harness.Set(route.Buy, order).Step();
            var pool = MultiAssetRouting.Compose(new(6e6, 200, Gamma), new(100, 1000, Gamma));
            var expected = (Gamma * order * pool.Out / (pool.In + Gamma * order))[0];
            Assert.Equal(expected, Value(route.BoughtBase), 1e-9 * expected);
            Assert.Equal(order, Value(route.SecondPurchases.Order));
            var between = 200 * Gamma * order / (6e6 + Gamma * order) * Middle;
            Assert.Equal(between, Value(route.FirstPurchases.Order), 1e-9 * between);
        });

    [Fact]
    public void Who_buys_behind_a_sale_gets_the_coins_back_at_the_price_that_it_left()
    {
        // Without fees all dollars of the sale buy back all of what was sold, and more of them as much as without it.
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
    public void A_router_that_reads_the_ladder_finds_the_price_of_a_small_order_and_the_depth_of_a_large_one()
    {
        var (route, harness) = Make();
        harness.Step();
        Assert.Equal(3000, Value(route.Spot), 1e-9);
        Assert.Equal(1 - Gamma * Gamma, Value(route.Fee), 1e-12);
        var ladder = new LiquidityLadder(new Vec[LiquidityLadder.LongMemorySize], true, 3000, route.SellDepths, 0);
        foreach (var order in new[] { 0.01, 1, 50, 400 })
        {
            var told = ladder.Out(order * (1 - Value(route.Fee)))[0];
            Fill(route, harness).Set(route.Sell, order).Step();
            Assert.Equal(Value(route.Proceeds), told, 0.002 * told);
        }
    }

    [Fact]
    public void What_a_venue_did_not_take_is_sent_again_and_what_it_paid_beyond_the_quote_is_the_solvers()
    {
        var (route, harness) = Make();
        harness.Set(route.Sell, 10).Step();
        double promised = Value(route.Proceeds), between = Value(route.SecondSales.Order);
        harness.Set(route.Sell, 0).Set(route.FirstSales.Fill, 0.6).Set(route.FirstSales.AveragePrice, between
            * Middle / 10);
        harness.Set(route.SecondSales.Fill, 1).Set(route.SecondSales.AveragePrice, (promised + 100) / between).Step();
        Assert.Equal(4, Value(route.FirstSales.Order), 1e-12);
        Assert.Equal(0.4 * between / Gamma * 30_000, Value(route.SecondPurchases.Order), 1e-6);
        Assert.Equal(100 + 4 * 3000 - 0.4 * between * Middle, Value(route.Result), 1e-6);
    }

    /// <summary>A book of bids for 100 of the coin between, worth 3M USD, and of asks for as many.</summary>
    [Fact]
    public void No_more_of_an_order_is_taken_than_the_way_pays_for()
    {
        var (route, harness) = Make();
        harness.Set(route.SecondSales.Curve, 1);
        for (var point = 0; point < LiquidityLadder.Points; point++)
        {
            harness.Set(route.SecondSales.Depths, point, 50).Set(route.SecondPurchases.Depths, point, 1.5e6);
        }

        harness.Set(route.Sell, 5000).Step();
        var between = 50 / Gamma;
        Assert.Equal(between, Value(route.SecondSales.Order), 1e-9);
        Assert.Equal(1000 * between / (100 - between) / Gamma, Value(route.SoldBase), 1e-6);
        Assert.InRange(Value(route.Proceeds), 0.998 * 50 * Middle, 50 * Middle);

        // Who buys a little behind it gets the price that it left, and not what nobody paid for.
        var left = Value(route.Proceeds) / Value(route.SoldBase);
        Fill(route, harness).Set(route.Buy, 1).Step();
        Assert.InRange(Value(route.BoughtBase), 0, 4 / left);

        Fill(route, harness).Set(route.Sell, 0).Set(route.Buy, 1e7).Step();
        Assert.Equal(1.5e6 / Gamma, Value(route.SpentQuote), 1e-6);
    }

    [Fact]
    public void No_purchase_exceeds_what_the_first_venue_sells()
    {
        var (route, harness) = Make();
        harness.Set(route.FirstSales.Curve, 1).Set(route.FirstSales.Fee, 0).Set(route.SecondSales.Fee, 0);
        for (var point = 0; point < LiquidityLadder.Points; point++)
        {
            harness.Set(route.FirstSales.Depths, point, 500).Set(route.FirstPurchases.Depths, point, 1.5e6);
        }

        // 50 of the coin between cost 6M USD times 50/150 in the second venue.
        harness.Set(route.Buy, 5e6).Step();
        Assert.Equal(2e6, Value(route.SpentQuote), 1e-3);
        Assert.Equal(1.5e6, Value(route.FirstPurchases.Order), 1e-3);

        // Behind a sale there is more to buy, by what the sale brought.
        Fill(route, harness).Set(route.Sell, 100).Step();
        Assert.Equal(1.5e6 + Value(route.SecondSales.Order) * Middle, Value(route.FirstPurchases.Order), 1.0);
    }

    [Fact]
    public void No_order_is_taken_while_a_venue_leaves_the_solvers_own_waiting()
    {
        var (route, harness) = Make();
        harness.Set(route.Sell, 10).Step();
        var between = Value(route.SecondSales.Order);
        harness.Set(route.FirstSales.Fill, 1).Set(route.FirstSales.AveragePrice, between * Middle / 10);
        harness.Set(route.SecondSales.Fill, 0.1).Set(route.SecondSales.AveragePrice, Middle).Step();
        Assert.Equal((0.0, 0.0, 0.0), (Value(route.IsUp), Value(route.SoldBase), Value(route.FirstSales.Order)));
        Assert.Equal(0.9 * between, Value(route.SecondSales.Order), 1e-12);

        harness.Set(route.SecondSales.Fill, 1).Step();
        Assert.Equal((1.0, 10.0), (Value(route.IsUp), Value(route.SoldBase)));
    }

    [Fact]
    public void Nothing_goes_anywhere_while_a_venue_is_down()
    {
        var (route, harness) = Make();
        harness.Set(route.SecondSales.IsUp, 0).Set(route.Sell, 10).Set(route.Buy, 1000).Step();
        Assert.Equal(0, Value(route.SoldBase) + Value(route.SpentQuote) + Value(route.FirstSales.Order)
            + Value(route.IsUp));
    }

    /// <summary>The venues take what was sent and pay what was quoted.</summary>
    private static Harness Fill(VenueRoute route, Harness harness) => harness
        .Set(route.FirstSales.Fill, 1).Set(route.FirstSales.AveragePrice,
        Price(route.SecondSales.Order, route.FirstSales.Order) * Middle)
        .Set(route.FirstPurchases.Fill, 1).Set(route.FirstPurchases.AveragePrice,
        Price(route.FirstPurchases.Order, route.BoughtBase))
        .Set(route.SecondSales.Fill, 1).Set(route.SecondSales.AveragePrice,
        Price(route.Proceeds, route.SecondSales.Order))
        .Set(route.SecondPurchases.Fill, 1).Set(route.SecondPurchases.AveragePrice,
        Price(route.SecondPurchases.Order, route.FirstPurchases.Order) * Middle);

    private static double Price(Lane paid, Lane got) => Value(got) > 0 ? Value(paid) / Value(got) : 1;

    private static double Value(Lane lane) => lane.Span[0];

    private static (VenueRoute Route, Harness Harness) Make()
    {
        var route = new VenueRoute(new());
        var harness = new Harness(route);
        harness.Set(route.MarketPrice, 3000).Set(route.MiddlePrice, Middle).Set(route.ChainIsUp, 1);
        harness.Set(route.FirstSales.Spot, 3000).Set(route.FirstSales.Reserve, 1000).Set(route.FirstPurchases.Reserve,
            100 * Middle);
        harness.Set(route.FirstSales.Fee, 1 - Gamma).Set(route.FirstSales.IsUp, 1);
        harness.Set(route.SecondSales.Spot, Middle).Set(route.SecondSales.Reserve,
            200).Set(route.SecondPurchases.Reserve, 6e6);
        harness.Set(route.SecondSales.Fee, 1 - Gamma).Set(route.SecondSales.IsUp, 1);
        return (route, harness.Start());
    }
}
