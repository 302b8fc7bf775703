using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class OrdersTests
{
    private const double Price = 2000;
    private const double Fee = 0.003;

    [Fact]
    public void A_venue_returns_the_unfilled_part_of_an_order()
    {
        var (sender, harness) = Open(baseReserve: 1000);
        var sales = sender.Sales;
        var purchases = sender.Purchases;
        sales.Send(0, 10);
        purchases.Send(0, 3000);
        harness.Set(sales.Fill, 0.4).Set(sales.AveragePrice, 1990).Set(purchases.Fill, 1);
        harness.Set(purchases.AveragePrice, 2010);
        Assert.Equal((4, 7960, 6), FirstPath(sales.Settle(0)));
        Assert.Equal((3000, 3000 / 2010.0, 0), FirstPath(purchases.Settle(0)));
        Assert.Equal((0, 0), (sales.Open.Span[0], purchases.Open.Span[0]));
    }

    [Fact]
    public void A_router_reports_one_tick_later_and_keeps_unfilled_orders_open()
    {
        var (sender, harness) = Open(baseReserve: 1000);
        var sales = sender.Sales;
        harness.Set(sales.Latency, 2).Set(sales.Fill, 0.4).Set(sales.AveragePrice, 1990);
        sales.Send(0, 10);
        Assert.Equal((0, 0, 0), FirstPath(sales.Settle(0)));
        sales.Send(0, 20);
        Assert.Equal((4, 7960, 0), FirstPath(sales.Settle(0)));
        Assert.Equal(26, sales.Open.Span[0]);
    }

    [Fact]
    public void Tokens_are_valued_at_the_market_price_if_the_pool_is_exhausted()
    {
        var (sender, harness) = Open(baseReserve: 1000);
        var sales = sender.Sales;
        harness.Set(sales.Spot, Price).Set(sales.HasLadder, 1).Set(sales.Depths, 5);
        Assert.Equal(Price, sales.ValuationPrice(0, 1500)[0]);
        harness.Set(sales.Depths, 0);
        Assert.Equal((1500, Price), (sales.ValuationPrice(0, 1500)[0], sales.ValuationPrice(0, 0)[0]));
    }

    [Fact]
    public void Nothing_is_sent_to_a_venue_that_is_down()
    {
        var (sender, harness) = Open(baseReserve: 1000);
        Assert.Equal(0, sender.Sales.Send(0, -5)[0]);
        harness.Set(sender.Sales.IsUp, 0);
        Assert.Equal(0, sender.Sales.Send(0, 5)[0]);
        Assert.Equal(0, sender.Sales.Open.Span[0]);
    }

    /// <summary>Runs on a constant-product pool and on its equivalent depth ladder.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_input_computed_for_a_target_price_moves_the_spot_to_that_price(bool isLadder) =>
        Gen.Double[1.0001, 9].Sample(multiple =>
        {
            var (sender, _) = Open(baseReserve: 1000, isLadder);
            var root = Math.Sqrt(multiple);
            var sold = sender.Sales.Send(0, sender.Sales.InputToReach(0, Price / multiple, root));
            var spent = sender.Purchases.Send(0, sender.Purchases.InputToReach(0, Price * multiple, root));
            Assert.Equal(1000 * (root - 1) / (1 - Fee), sold[0], 1e-9 * sold[0]);
            Assert.Equal(sold[0] * Price, spent[0], 1e-9 * spent[0]);
            Assert.Equal(1 / multiple, sender.Sales.PriceMove(0)[0], 1e-9 / multiple);
            Assert.Equal(multiple, sender.Purchases.PriceMove(0)[0], 1e-9 * multiple);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_ladder_of_a_pool_gives_the_same_output_as_the_pool(bool isLadder)
    {
        var (sender, _) = Open(baseReserve: 1000, isLadder);
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            Assert.Equal(1000, sender.Sales.EquivalentReserve(0, point)[0], 1e-9);
            Assert.Equal(1000 * Price, sender.Purchases.EquivalentReserve(0, point)[0], 1e-6);
        }

        var ladder = sender.Sales.Ladder(0, new Vec[LiquidityLadder.ExtendedMemorySize]);
        var paid = ConstantProduct.AmountOut(input: 700, reserveIn: 1000, 1000 * Price, gamma: 1)[0];
        Assert.Equal(paid, ladder.AmountOut(700)[0], 1e-9 * paid);
    }

    /// <summary>
    /// Creates a sender at a pool with the given base reserve, described either by its reserves or by a ladder.
    /// </summary>
    internal static (Sender Sender, Harness Harness) Open(double baseReserve, bool isLadder = false)
    {
        var sender = new Sender();
        var sales = sender.Sales;
        var purchases = sender.Purchases;
        var harness = new Harness(sender).Set(sales.Spot, Price).Set(sales.Fee, Fee).Set(sales.IsUp, 1)
            .Set(sales.Latency, 1).Set(sales.HasLadder, isLadder ? 1 : 0)
            .Set(sales.Reserve, baseReserve).Set(purchases.Reserve, baseReserve * Price);
        for (var point = 0; isLadder && point < LiquidityLadder.ExtendedBins; point++)
        {
            harness.Set(sales.Depths, point, baseReserve * (LiquidityLadder.SellRoots[point] - 1));
            harness.Set(purchases.Depths, point, baseReserve * Price * (LiquidityLadder.BuyRoots[point] - 1));
        }

        return (sender, harness);
    }

    private static (double AmountIn, double AmountOut, double Refund) FirstPath(OrderSettlement settled) =>
        (settled.AmountIn[0], settled.AmountOut[0], settled.Refund[0]);

    internal sealed class Sender : Component
    {
        public Orders<Token> Sales { get; } = new("venue");

        public Orders<Usd> Purchases { get; } = new("venue");
    }
}
