using ScenarioGrid.Models.Parts.Trading;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class CircuitBreakerTests
{
    [Fact]
    public void The_breaker_halts_trading_for_the_halt_time_and_then_reopens()
    {
        var (venue, harness) = Make(Quiet with
        {
            Breaker = new() { BreakerThreshold = new(0.1), BreakerWindow = new(96), HaltTime = new(60) },
        });
        harness.Step(10).Set(venue.VenuePorts.MarketPrice, Price * 0.8).Step();
        Assert.Equal(1, Value(venue.VenuePorts.IsUp));
        harness.Set(venue.VenuePorts.Sell, 10);
        for (var tick = 0; tick < 5; tick++)
        {
            harness.Step();
            Assert.Equal(0, Value(venue.VenuePorts.IsUp));
            Assert.Equal(0, Value(venue.VenuePorts.SoldBase));
        }

        harness.Step(3);
        Assert.Equal(1, Value(venue.VenuePorts.IsUp));
        Assert.Equal(10, Value(venue.VenuePorts.SoldBase));
    }

    [Fact]
    public void A_slow_move_that_stays_within_the_threshold_does_not_halt_trading()
    {
        var (venue, harness) = Make(Quiet with
        {
            Breaker = new() { BreakerThreshold = new(0.1), BreakerWindow = new(96) },
        });
        harness.Step(300, tick =>
        {
            harness.Set(venue.VenuePorts.MarketPrice, Price * Math.Exp(-0.005 * tick));
            Assert.Equal(1, Value(venue.VenuePorts.IsUp));
        });
    }

    /// <summary>Each 12 s tick moves the spot price by 3 %, so 20 s reach the threshold of 5 %.</summary>
    [Theory]
    [InlineData(12, false)]
    [InlineData(24, true)]
    [InlineData(19, false)]
    [InlineData(21, true)]
    public void The_breaker_looks_back_over_its_whole_window(double window, bool halts)
    {
        var (venue, harness) = Make(Quiet with
        {
            Breaker = new() { BreakerThreshold = new(0.05), BreakerWindow = new(window) }, Fee = new(0),
        });
        for (var tick = 1; tick <= 4; tick++)
        {
            harness.Set(venue.VenuePorts.MarketPrice, Price * Math.Exp(0.03 * tick)).Step();
        }

        Assert.Equal(halts, Value(venue.LiquidityPool.CircuitBreaker.HaltTimeRemaining) > 0);
    }

    /// <summary>
    /// Compares the breaker with a full price history, for tick lengths that match the block times of several chains.
    /// </summary>
    [Theory]
    [InlineData(12)]
    [InlineData(0.4)]
    [InlineData(0.7)]
    public void The_breaker_matches_a_reference_with_full_price_history(double seconds) =>
        Gen.Select(Gen.Int[1, 8], Gen.Double[-0.06, 0.06].Array[200]).Sample((window, moves) =>
        {
            // Use an irregular threshold, so that no move lands exactly on it and rounding cannot decide the result.
            const double Threshold = 0.0987654321;
            var host = new BreakerHost(new()
            {
                BreakerThreshold = new(Threshold), BreakerWindow = new(window * seconds), HaltTime = new(0.5 * seconds),
            });
            var harness = new Harness(host, seconds: seconds).Start();
            double[] history = [.. Enumerable.Repeat(host.Price, window)];
            var isHalted = false;
            foreach (var move in moves)
            {
                host.Price *= Math.Exp(move);
                harness.Step();
                var wasHalted = isHalted;
                isHalted = !isHalted && Math.Abs(Math.Log(host.Price / history[0])) > Threshold;
                history = wasHalted || isHalted
                    ? [.. Enumerable.Repeat(host.Price, window)]
                    : [.. history.Skip(1), host.Price];
                Assert.Equal(isHalted, Value(host.CircuitBreaker.HaltTimeRemaining) > 0);
            }
        });

    private sealed class BreakerHost(CircuitBreakerParameters p) : Component
    {
        public CircuitBreaker CircuitBreaker { get; } = new(p);

        public double Price { get; set; } = 2000;

        protected override void Start(in Tick tick, int i) => CircuitBreaker.Start(i, Price);

        protected override void BeginTick(in Tick tick) => CircuitBreaker.Begin(tick);

        protected override void Step(in Tick tick, int i) =>
            CircuitBreaker.Observe(tick, i, Price, market: Price, isUp: true);
    }
}
