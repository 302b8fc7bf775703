using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Venues.Parts;
using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

public class MarketMakersTests
{
    // During the collapse of FTX in November 2022, depth within 2 % fell by 18 % on Coinbase, 25 % on Binance and 57 %
    // on Kraken (Kaiko). BTC fell by about 22 % in a day, at two to three times its usual volatility.
    [Fact]
    public void Depth_falls_as_much_as_during_the_collapse_of_FTX()
    {
        foreach (var excess in new[] { 1.0, 2.0 })
        {
            var depth = LaneMath.Exp(MarketMakers.TargetLogDepth(excess, 0.22, 0.15, 2))[0];
            Assert.InRange(depth, 1 - 0.57, 1 - 0.18);
        }
    }

    [Fact]
    public void Depth_falls_fast_and_returns_slowly()
    {
        const double Hour = 1;
        const double Fall = 6;
        const double Return = 0.5;
        var falling = MarketMakers.LogDepthAfter(0, -2, Math.Exp(-Fall * Hour), Math.Exp(-Return * Hour))[0];
        var rising = MarketMakers.LogDepthAfter(-2, 0, Math.Exp(-Fall * Hour), Math.Exp(-Return * Hour))[0];
        Assert.Equal(-2 * (1 - Math.Exp(-6)), falling, 1e-12);
        Assert.Equal(-2 * Math.Exp(-0.5), rising, 1e-12);
    }

    [Fact]
    public void Makers_withdraw_fast_and_come_back_slowly()
    {
        // Each phase lasts one hour. By default, depth falls at 6 per hour and returns at 0.5 per hour.
        var (venue, harness) = Make(Quiet with { RefillHalfLife = new(0.01) }, seconds: 600);
        harness.Set(venue.VenuePorts.LiquidityMultiple, 0.02).Step(6);
        var low = Value(venue.OrderBook.MarketMakers.DepthMultiple);
        Assert.Equal(Math.Exp(Math.Log(0.02) * (1 - Math.Exp(-6))), low, 1e-9);
        harness.Set(venue.VenuePorts.LiquidityMultiple, 1).Step(6);
        var recovered = Value(venue.OrderBook.MarketMakers.DepthMultiple);
        Assert.Equal(Math.Exp(Math.Log(low) * Math.Exp(-0.5)), recovered, 1e-9);
        Assert.Equal(recovered * 12_500, venue.VenuePorts.SellDepths.Row(4)[0], 1);
    }

    [Fact]
    public void Drawdown_is_measured_from_the_24_hour_high()
    {
        var p = Quiet with { WithdrawalRate = new(1e6), ReturnRate = new(1e6), WithdrawalByDrawdown = new(2) };
        var (venue, harness) = Make(p, seconds: 3600);
        harness.Set(venue.VenuePorts.MarketPrice, 0.8 * Price).Step(20);
        Assert.Equal(Math.Exp(-2 * 0.2), Value(venue.OrderBook.MarketMakers.DepthMultiple), 1e-9);
        harness.Step(6);
        Assert.Equal(1, Value(venue.OrderBook.MarketMakers.DepthMultiple), 1e-9);
    }

    // If the latency is much shorter than the tick, the mean loss is volatility * sqrt(latency) * sqrt(2 / pi).
    [Fact]
    public void The_loss_on_stale_quotes_matches_the_closed_form()
    {
        const int Paths = 40_000;
        const double Sigma = 0.8;
        const double Tick = 12;
        const double Latency = 0.2;
        var p = Quiet with
        {
            HalfSpread = new(0), SpreadSensitivity = new(0), MakerLatency = new(Latency), Levels = new(4),
            TickSize = new(0.00001), TickGrowth = new(0), WithdrawalByDrawdown = new(0),
        };
        var (venue, harness) = Make(p, Paths, Tick);
        harness.Set(venue.VenuePorts.MarketVolatility, 0);
        harness.Set(venue.OrderBook.MarketMakers.IntratickPath.MarketVariance, Sigma * Sigma);
        harness.Set(venue.OrderBook.MarketMakers.QuotedHalfSpread, 0);
        var stdDev = Sigma * Math.Sqrt(Tick / ScenarioGrid.Kernel.Components.Tick.SecondsPerYear);
        for (var i = 0; i < harness.Tick.Vectors; i++)
        {
            venue.VenuePorts.MarketPrice[i] = Price * LaneMath.Exp(stdDev * harness.Tick.Normal(99, i));
        }

        harness.Step();

        // Divide the loss by the value of one side, all of which is quoted very close to the best price.
        var perSide = 25e6;
        var losses = venue.OrderBook.MakerLoss.Span.ToArray().Select(l => l / perSide).ToArray();
        var mean = losses.Average();
        var error = Math.Sqrt(losses.Sum(l => (l - mean) * (l - mean))) / losses.Length;
        var expected = StaleQuote.MeanMove(Sigma, Latency)[0];

        // The levels are 0, 0.1, 0.2 and 0.3 bps behind the best price, with weights 1, 3, 5 and 7 out of 16. That
        // reduces the loss by at most 0.2125 bps.
        Assert.InRange(mean, expected - 0.2125e-4 - 4 * error, expected + 4 * error);
        Assert.True(error < 0.02 * expected);
    }

    [Theory]
    [InlineData(1.9, false)]
    [InlineData(2.1, true)]
    public void A_fall_of_5_bps_a_second_passes_a_half_spread_of_10_bps_in_two_seconds(double latency, bool loses)
    {
        var p = Quiet with { MakerLatency = new(latency), HalfSpread = new(0.001), TakerFee = new(0) };
        var (venue, harness) = Make(p);
        harness.Set(venue.VenuePorts.MarketVolatility, 0);
        harness.Step(10, tick => harness.Set(venue.VenuePorts.MarketPrice, Price * Math.Exp(-0.0005 * 12 * tick)));
        Assert.Equal(loses, Value(venue.OrderBook.MakerLoss) > 0);
    }

    [Fact]
    public void The_reference_price_of_market_makers_lags_by_their_latency()
    {
        var (venue, harness) = Make(Quiet with { MakerLatency = new(60) });
        harness.Set(venue.VenuePorts.MarketPrice, 1.01 * Price).Step();
        Assert.Equal(Math.Log(1.01) * Math.Exp(-12.0 / 60),
            Math.Log(1.01 * Price / Value(venue.OrderBook.MarketMakers.Anchor)), 1e-12);
        harness.Step(200);
        Assert.Equal(1.01 * Price, Value(venue.VenuePorts.Spot), 1e-6);
    }

    [Fact]
    public void A_gateway_delay_increases_maker_losses_and_taker_slippage()
    {
        (double Loss, double Slippage) Run(double delay)
        {
            var (venue, harness) = Make(Quiet with { TakerFee = new(0.0001) });
            harness.Set(venue.OrderBook.MarketMakers.GatewayDelay, delay).Set(venue.VenuePorts.Sell, 1);
            harness.Set(venue.OrderBook.MarketMakers.IntratickPath.MarketVariance, 25);
            harness.Step(50, tick => harness.Set(venue.VenuePorts.MarketPrice, Price * (tick % 2 == 0 ? 1.003 : 1)));
            return (Value(venue.OrderBook.MakerLoss), Value(venue.VenuePorts.Slippage));
        }

        var fast = Run(0);
        var slow = Run(60);
        Assert.True(slow.Loss > 2 * fast.Loss, $"{slow.Loss} after {fast.Loss}");
        Assert.True(slow.Slippage > 1.2 * fast.Slippage, $"{slow.Slippage} after {fast.Slippage}");
    }
}
