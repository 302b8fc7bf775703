using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Venues;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class VenuePortsTests
{
    [Theory]
    [MemberData(nameof(VenueTests.Kinds), MemberType = typeof(VenueTests))]
    public void No_order_is_filled_while_trading_is_halted(string kind)
    {
        var (venue, harness) = VenueTests.Open(kind, Price);
        var ports = venue.VenuePorts;
        harness.Set(ports.ChainIsUp, 1).Set(ports.Halted, 1).Set(ports.Sell, 5).Set(ports.Buy, 1e4).Step(3);
        Assert.Equal(0, Value(ports.IsUp) + Value(ports.SoldBase) + Value(ports.SpentQuote) + Value(ports.Volume));
        Assert.Equal((0, 0), (Value(ports.SellFill), Value(ports.BuyFill)));
        harness.Set(ports.Halted, 0).Step();
        Assert.Equal((1, 5, 1e4), (Value(ports.IsUp), Value(ports.SoldBase), Value(ports.SpentQuote)));
    }

    /// <summary>A purchase worth 20 % of the quote reserve pays well above the pre-trade spot price.</summary>
    [Fact]
    public void Purchases_count_towards_slippage()
    {
        var (venue, harness) = Make("constant-product", new() { Arbitrage = false, Turnover = new(0) });
        var spent = 0.2 * Value(venue.VenuePorts.ReserveQuote);
        harness.Set(venue.VenuePorts.Buy, spent).Step();
        Assert.Equal(1 - Value(venue.VenuePorts.BoughtBase) * Price / spent, Value(venue.VenuePorts.Slippage), 1e-12);
        Assert.True(Value(venue.VenuePorts.Slippage) > 0.15);
    }

    [Fact]
    public void Settlement_publishes_fill_ratios_average_prices_and_the_larger_slippage()
    {
        // At a spot price of 2000, 8 of 10 tokens were sold for 15,600 USD, and 4000 USD bought 1.9 tokens.
        var testVenue = new TestVenue { Sold = new(8, 15_600), Bought = new(4000, 1.9) };
        var ports = testVenue.VenuePorts;
        new Harness(testVenue).Set(ports.Sell, 10).Set(ports.Buy, 4000).Step();
        Assert.Equal((0.8, 1), (Value(ports.SellFill), Value(ports.BuyFill)));
        Assert.Equal((1950, 4000 / 1.9), (Value(ports.AverageSellPrice), Value(ports.AverageBuyPrice)));
        Assert.Equal(0.05, Value(ports.Slippage), 1e-12);
    }

    [Fact]
    public void The_best_prices_are_published_if_nothing_was_filled()
    {
        var testVenue = new TestVenue();
        var ports = testVenue.VenuePorts;
        new Harness(testVenue).Set(ports.Sell, 10).Step();
        Assert.Equal((1990, 2010), (Value(ports.AverageSellPrice), Value(ports.AverageBuyPrice)));
        Assert.Equal((0, 0, 0), (Value(ports.SellFill), Value(ports.BuyFill), Value(ports.Slippage)));
    }

    [Theory]
    [InlineData(0.5, 0.2, 0.1)]
    [InlineData(0, 1, 1e-6)]
    [InlineData(1e4, 1e4, 1e6)]
    public void Shock_and_regime_multipliers_are_combined_and_clamped(double shock, double regime, double expected)
    {
        var testVenue = new TestVenue();
        var ports = testVenue.VenuePorts;
        new Harness(testVenue).Set(ports.LiquidityMultiple, shock).Set(ports.MarketLiquidity, regime).Step();
        Assert.Equal(expected, Value(testVenue.TargetMultiple), 1e-12 * expected);
    }

    [Fact]
    public void A_fill_is_shared_in_proportion_to_order_size()
    {
        var own = new Fill(8, 15_600).ProRataShare(3, 1);
        Assert.Equal((6, 11_700), (own.In[0], own.Out[0]));
        Assert.Equal(new Fill(0, 0), new Fill(8, 15_600).ProRataShare(0, 0));
    }

    [Fact]
    public void Inflows_and_outflows_are_recorded_separately()
    {
        var flows = default(Flows);
        foreach (var change in new[] { 5.0, -3, 2 })
        {
            flows.AddBase(change);
            flows.AddQuote(-change);
        }

        Assert.Equal((7, 3), (flows.BaseIn[0], flows.BaseOut[0]));
        Assert.Equal((3, 7), (flows.QuoteIn[0], flows.QuoteOut[0]));
    }

    /// <summary>A component that settles the fills set by a test, around a price of 2000.</summary>
    private sealed class TestVenue : Component
    {
        public VenuePorts VenuePorts { get; } = new(isLadder: false);

        public Lane<Number> TargetMultiple { get; } = Lane.State<Number>();

        public Fill Sold { get; init; }

        public Fill Bought { get; init; }

        protected override void Step(in Tick tick, int i)
        {
            VenuePorts.Settle(i, Sold, Bought, (1990, 2010), (2000, 2000));
            TargetMultiple[i] = VenuePorts.TargetLiquidityMultiple(i);
        }
    }
}
