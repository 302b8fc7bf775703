using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Tests.Venues;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class ExchangeTests
{
    [Theory]
    [MemberData(nameof(VenueTests.Kinds), MemberType = typeof(VenueTests))]
    public void No_order_is_filled_while_trading_is_stopped(string kind)
    {
        var (venue, harness) = VenueTests.Open(kind, Price);
        var shown = venue.Exchange;
        harness.Set(shown.ChainIsUp, 1).Set(shown.Halted, 1).Set(shown.Sell, 5).Set(shown.Buy, 1e4).Step(3);
        Assert.Equal(0, Value(shown.IsUp) + Value(shown.SoldBase) + Value(shown.SpentQuote) + Value(shown.Volume));
        Assert.Equal((0, 0), (Value(shown.SellFill), Value(shown.BuyFill)));
        harness.Set(shown.Halted, 0).Step();
        Assert.Equal((1, 5, 1e4), (Value(shown.IsUp), Value(shown.SoldBase), Value(shown.SpentQuote)));
    }

    /// <summary>A squeeze: 20 % of the quote buys, and pays more than the spot before.</summary>
    [Fact]
    public void Purchases_slip_like_sales()
    {
        var (venue, harness) = Make("constant-product", new() { Arbitrage = false, Turnover = new(0) });
        var spent = 0.2 * Value(venue.Exchange.ReserveQuote);
        harness.Set(venue.Exchange.Buy, spent).Step();
        Assert.Equal(1 - Value(venue.Exchange.BoughtBase) * Price / spent, Value(venue.Exchange.Slippage), 1e-12);
        Assert.True(Value(venue.Exchange.Slippage) > 0.15);
    }

    [Fact]
    public void Senders_are_told_share_and_average_of_what_was_filled_and_the_larger_slippage()
    {
        // 8 of 10 tokens sold for 15,600 USD where 2000 was the price; 4000 USD bought 1.9 tokens.
        var desk = new Desk { Sold = new(8, 15_600), Bought = new(4000, 1.9) };
        var shown = desk.Exchange;
        new Harness(desk).Set(shown.Sell, 10).Set(shown.Buy, 4000).Step();
        Assert.Equal((0.8, 1), (Value(shown.SellFill), Value(shown.BuyFill)));
        Assert.Equal((1950, 4000 / 1.9), (Value(shown.AverageSellPrice), Value(shown.AverageBuyPrice)));
        Assert.Equal(0.025, Value(desk.Lost), 1e-12);
        Assert.Equal(0.05, Value(shown.Slippage), 1e-12);
    }

    [Fact]
    public void Where_nothing_was_filled_the_best_prices_are_told()
    {
        var desk = new Desk();
        var shown = desk.Exchange;
        new Harness(desk).Set(shown.Sell, 10).Step();
        Assert.Equal((1990, 2010), (Value(shown.AverageSellPrice), Value(shown.AverageBuyPrice)));
        Assert.Equal((0, 0, 0), (Value(shown.SellFill), Value(shown.BuyFill), Value(shown.Slippage)));
    }

    [Theory]
    [InlineData(0.5, 0.2, 0.1)]
    [InlineData(0, 1, 1e-6)]
    [InlineData(1e4, 1e4, 1e6)]
    public void Shocks_and_regime_multiply_and_leave_some_liquidity(double shock, double regime, double left)
    {
        var desk = new Desk();
        new Harness(desk).Set(desk.Exchange.LiquidityMultiple, shock).Set(desk.Exchange.MarketLiquidity, regime).Step();
        Assert.Equal(left, Value(desk.Wanted), 1e-12 * left);
    }

    [Fact]
    public void A_fill_is_shared_by_what_each_sender_gave()
    {
        var own = new Fill(8, 15_600).Of(3, 1);
        Assert.Equal((6, 11_700), (own.In[0], own.Out[0]));
        Assert.Equal(new Fill(0, 0), new Fill(8, 15_600).Of(0, 0));
    }

    [Fact]
    public void What_comes_and_what_goes_are_booked_apart()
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

    /// <summary>Settles what a test says was filled, around a price of 2000.</summary>
    private sealed class Desk : Component
    {
        public Exchange Exchange { get; } = new(isLadder: false);

        public Lane<Fraction> Lost { get; } = Lane.State<Fraction>();

        public Lane<Number> Wanted { get; } = Lane.State<Number>();

        public Fill Sold { get; init; }

        public Fill Bought { get; init; }

        protected override void Step(in Tick tick, int i)
        {
            Lost[i] = Exchange.Settle(i, Sold, Bought, (1990, 2010), (2000, 2000));
            Wanted[i] = Exchange.LiquidityWanted(i);
        }
    }
}
