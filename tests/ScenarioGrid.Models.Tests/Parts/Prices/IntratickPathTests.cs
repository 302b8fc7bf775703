using ScenarioGrid.Models.Oracles;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

/// <summary>Tests of the path within a tick, through the oracles that follow it.</summary>
public class IntratickPathTests
{
    private const double Price = 2000;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_jump_in_a_long_tick_causes_one_push_and_no_price_in_between(double reportedShare)
    {
        var (feed, harness) = CreateFeed(seconds: 600, paths: 512);
        harness.Set(feed.MarketPrice, 0.7 * Price);
        harness.Set(feed.IntratickPath.MarketJump, reportedShare * Math.Log(0.7)).Step();

        var prices = feed.OracleAnswer.Price.Span.ToArray().Select(price => Math.Round(price, 6)).ToArray();
        Assert.Equal([1400, Price], prices.Distinct().Order());
        Assert.Equal(48.0 / 600, prices.Count(price => price == Price) / 512.0, 0.04);
        Assert.Equal(1, feed.Pushes.Span.ToArray().Max());
        Assert.All(feed.OracleAnswer.LagMax.Span.ToArray(), lag => Assert.Equal(-Math.Log(0.7), lag, 1e-9));
    }

    [Theory]
    [InlineData(60, -0.5, 0)]
    [InlineData(600, -0.5, 0)]
    [InlineData(600, -4, 0)]
    [InlineData(600, 0, 0.8)]
    [InlineData(3600, 0, 0.8)]
    [InlineData(600, 0, 3)]
    public void A_feed_pushes_and_lags_in_long_ticks_as_in_single_blocks(double seconds, double fall, double volatility)
    {
        var expected = Follow(12, fall, volatility);
        var actual = Follow(seconds, fall, volatility);

        Assert.Equal(expected.Pushes, actual.Pushes, 0.15 * expected.Pushes);
        Assert.Equal(expected.Lag, actual.Lag, 0.2 * expected.Lag);
    }

    [Theory]
    [InlineData(12)]
    [InlineData(600)]
    [InlineData(7200)]
    public void An_average_lags_a_steady_fall_by_half_its_window_at_any_tick(double seconds)
    {
        const double Rate = -2e-5;
        var oracle = new TwapOracle(new());
        var pool = oracle.PoolObservations;
        var harness = new Harness(oracle, seconds: seconds)
            .Set(pool.VenueSpot, Price).Set(pool.MarketPrice, Price).Set(pool.ChainIsUp, 1).Start();
        harness.Step((int)(14_400 / seconds), _ => harness
            .Set(pool.VenueSpot, Price * Math.Exp(Rate * harness.Tick.Start))
            .Set(pool.MarketPrice, Price * Math.Exp(Rate * harness.Tick.End)));

        // Each block records the closing price of the previous one, which adds half a block.
        Assert.Equal(906, oracle.OracleAnswer.Error.Span[0] / -Rate, 2.0);
    }

    /// <summary>Returns the pushes and the mean lag over four hours with the given log return.</summary>
    private static (double Pushes, double Lag) Follow(double seconds, double fall, double volatility)
    {
        var (feed, harness) = CreateFeed(seconds, paths: 128);
        harness.Set(feed.IntratickPath.MarketVariance, volatility * volatility);
        var ticks = 14_400 / seconds;
        var pushes = 0.0;
        var lag = 0.0;
        for (var tick = 0; tick < ticks; tick++)
        {
            var now = harness.Tick;
            for (var i = 0; i < now.Vectors; i++)
            {
                var noise = volatility * Math.Sqrt(now.Years) * now.Normal(900, i);
                feed.MarketPrice[i] *= LaneMath.Exp(fall / ticks + noise);
            }

            harness.Step();
            pushes += feed.Pushes.Span.ToArray().Average();
            lag += feed.OracleAnswer.Lag.Span.ToArray().Average() / ticks;
        }

        return (pushes, lag);
    }

    private static (PushFeed Feed, Harness Harness) CreateFeed(double seconds, int paths)
    {
        var feed = new PushFeed(new()
        {
            Nodes = new(1), NodeBias = new(0), NodeNoise = new(0), NodeDelay = new(0), NodeAvailability = new(1),
        });
        return (feed, new Harness(feed, paths, seconds).Set(feed.MarketPrice, Price).Set(feed.ChainIsUp, 1).Start());
    }
}
