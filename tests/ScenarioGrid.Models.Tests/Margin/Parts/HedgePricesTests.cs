using ScenarioGrid.Models.Margin;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Venues;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>Compares the prices that the options exchange charges for hedges with the fills of venues.</summary>
public class HedgePricesTests
{
    private const double Depth = 1e6;

    [Theory]
    [InlineData(0.001)]
    [InlineData(0.5)]
    [InlineData(-0.001)]
    [InlineData(-3)]
    public void A_hedge_at_a_constant_product_pool_is_priced_at_its_fill(double shareOfReserve)
    {
        var (venue, harness) = Make(new() { Fee = new(0) });
        var tokens = shareOfReserve * Value(venue.VenuePorts.ReserveBase);
        Assert.Equal(Price / (1 - shareOfReserve), GetPrice(venue, harness, tokens), 1e-9 * Price);
    }

    /// <summary>The ladder interpolates the venue's curve, which overstates the impact on a thin tail.</summary>
    [Theory]
    [InlineData(0.2, 0.5, 1)]
    [InlineData(0.2, 1.5, 1)]
    [InlineData(0.2, -0.5, 1)]
    [InlineData(0.2, -1.8, 1)]
    [InlineData(1, 8, 1)]
    [InlineData(1, -8, 1)]
    [InlineData(1, 4, 50)]
    [InlineData(1, -4, 50)]
    public void A_hedge_at_an_aggregator_costs_as_much_as_its_fills(double tailPower, double depths, int blocks)
    {
        var (venue, harness) = CreateAggregator(tailPower);
        var tokens = depths * Depth / Price;
        var charged = GetPrice(venue, harness, tokens, blocks);
        var filled = Trade(venue, harness, tokens, charged, blocks);
        Assert.InRange((charged - Price) / (filled - Price), 0.95, 1.15);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    public void A_hedge_pays_for_the_depth_that_earlier_ticks_have_consumed(int blocks)
    {
        var (venue, harness) = CreateAggregator(tailPower: 1);
        harness.Set(venue.VenuePorts.Sell, 3 * Depth / Price).Step();
        var tokens = -0.5 * Depth / Price;
        var charged = GetPrice(venue, harness, tokens, blocks);
        Assert.InRange((charged - Price) / (Trade(venue, harness, tokens, charged, blocks) - Price), 0.95, 1.05);
    }

    [Fact]
    public void A_hedge_over_many_blocks_pays_for_the_impact_of_an_order_in_the_first()
    {
        const int Blocks = 50;
        const double Earlier = 3 * Depth / Price;
        const double Tokens = -0.5 * Depth / Price;
        var (venue, harness) = CreateAggregator(tailPower: 1);
        var charged = GetPrice(venue, harness, Tokens, Blocks, Earlier);
        harness.Set(venue.VenuePorts.Sell, Earlier).Step();
        Assert.InRange((charged - Price) / (Trade(venue, harness, Tokens, charged, Blocks) - Price), 0.95, 1.05);
    }

    [Fact]
    public void Tokens_beyond_all_depth_cost_their_whole_price()
    {
        var (venue, harness) = CreateAggregator(tailPower: 0.2);
        Assert.Equal(0, GetPrice(venue, harness, -1e12), 1e-5);
        Assert.Equal(2 * Price, GetPrice(venue, harness, 1e12), 1e-5);
        var (pool, poolHarness) = Make(new());
        Assert.Equal(2 * Price, GetPrice(pool, poolHarness, 1e12));
    }

    [Theory]
    [InlineData(1.03)]
    [InlineData(0.97)]
    public void Market_makers_pay_as_much_for_a_hedge_as_the_pool_charges(double priceRatio)
    {
        const double Reserve = 20_000;
        const double FeeFactor = 0.997;
        var (exchange, harness) = PortfolioMarginTests.Run(new() { MakerInterval = new(60) });
        var price = Price * priceRatio;
        harness.Set(exchange.Margin.Reach, 0);
        harness.Set(exchange.Sales.Reserve, Reserve).Set(exchange.Purchases.Reserve, Reserve * price);
        harness.Set(exchange.Sales.Fee, 1 - FeeFactor).Set(exchange.Sales.Spot, price);
        var before = Value(exchange.OptionAccounts.CounterpartyBalance);
        harness.Set(exchange.OptionAccounts.OraclePrice, price).Step();

        var tokens = Value(exchange.HedgeFlow) / price;
        var paidToPool = priceRatio > 1
            ? tokens * Reserve * price / (FeeFactor * (Reserve - tokens))
            : -FeeFactor * tokens * Reserve * price / (Reserve + FeeFactor * tokens);
        Assert.InRange(tokens / Reserve, 0.05, 0.49);
        Assert.Equal(0, Value(exchange.Liquidated));
        Assert.Equal(paidToPool, Value(exchange.OptionAccounts.CounterpartyBalance) - before, 1e-3);
        Assert.Equal(Math.Max(paidToPool, 0), Value(exchange.Purchases.Order), 1e-3);
    }

    private static (AggregatorVenue Venue, Harness Harness) CreateAggregator(double tailPower) =>
        Open(new AggregatorVenue(new() { DepthAt2Percent = new(Depth), TailPower = new(tailPower) }));

    /// <summary>Returns the price charged for a purchase or, if the tokens are negative, a sale.</summary>
    private static double GetPrice(Venue venue, Harness harness, double tokens, int blocks = 1, double earlier = 0)
    {
        var exchange = new PortfolioMargin(new());
        new Harness(exchange).Connect("router", venue);
        var prices = new HedgePrices(exchange.Sales.GetRecovery(harness.Tick, 0), Price);
        var hedge = new Hedge(Math.Abs(tokens), earlier, blocks);
        return tokens > 0
            ? prices.GetPurchasePrice(exchange.Purchases, hedge, 0)[0]
            : prices.GetSalePrice(exchange.Sales, hedge, 0)[0];
    }

    /// <summary>Trades an equal slice in each block, and returns the average price of the fills.</summary>
    private static double Trade(Venue venue, Harness harness, double tokens, double price, int blocks)
    {
        var ports = venue.VenuePorts;
        harness.Set(ports.Sell, Math.Max(-tokens, 0) / blocks).Set(ports.Buy, Math.Max(tokens, 0) * price / blocks);
        var total = 0.0;
        for (var block = 0; block < blocks; block++)
        {
            harness.Step();
            total += tokens > 0 ? 1 / Value(ports.AverageBuyPrice) : Value(ports.AverageSellPrice);
        }

        return tokens > 0 ? blocks / total : total / blocks;
    }
}
