using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class BreakerTests
{
    [Fact]
    public void The_breaker_halts_trading_for_its_time_and_then_lets_the_price_go()
    {
        var (venue, harness) = Make(Quiet with
        {
            Breaker = new() { BreakerThreshold = new(0.1), BreakerWindow = new(96), HaltTime = new(60) },
        });
        harness.Step(10).Set(venue.Exchange.MarketPrice, Price * 0.8).Step();
        Assert.Equal(1, Value(venue.Exchange.IsUp));
        harness.Set(venue.Exchange.Sell, 10);
        for (var tick = 0; tick < 5; tick++)
        {
            harness.Step();
            Assert.Equal(0, Value(venue.Exchange.IsUp));
            Assert.Equal(0, Value(venue.Exchange.SoldBase));
        }

        harness.Step(3);
        Assert.Equal(1, Value(venue.Exchange.IsUp));
        Assert.Equal(10, Value(venue.Exchange.SoldBase));
    }

    [Fact]
    public void A_slow_move_within_the_threshold_of_the_window_does_not_halt()
    {
        var (venue, harness) = Make(Quiet with
        {
            Breaker = new() { BreakerThreshold = new(0.1), BreakerWindow = new(96) },
        });
        harness.Step(300, tick =>
        {
            harness.Set(venue.Exchange.MarketPrice, Price * Math.Exp(-0.005 * tick));
            Assert.Equal(1, Value(venue.Exchange.IsUp));
        });
    }

    /// <summary>Ticks of 12 s: each moves the spot by 3 %, two by 6 %, and the threshold is 5 %.</summary>
    [Theory]
    [InlineData(12, false)]
    [InlineData(24, true)]
    [InlineData(20, true)]
    public void The_breaker_looks_back_over_its_whole_window(double window, bool halts)
    {
        var (venue, harness) = Make(Quiet with
        {
            Breaker = new() { BreakerThreshold = new(0.05), BreakerWindow = new(window) }, Fee = new(0),
        });
        for (var tick = 1; tick <= 4; tick++)
        {
            harness.Set(venue.Exchange.MarketPrice, Price * Math.Exp(0.03 * tick)).Step();
        }

        Assert.Equal(halts, Value(venue.LiquidityPool.Breaker.HaltLeft) > 0);
    }

    /// <summary>Against a list of all prices, with ticks as long as the blocks of several chains.</summary>
    [Theory]
    [InlineData(12)]
    [InlineData(0.4)]
    [InlineData(0.7)]
    public void It_halts_where_the_price_is_too_far_from_that_of_a_window_ago(double seconds) =>
        Gen.Select(Gen.Int[1, 8], Gen.Double[-0.06, 0.06].Array[200]).Sample((window, moves) =>
        {
            // No sum of simple fractions: then rounding would decide.
            const double Threshold = 0.0987654321;
            var desk = new Desk(new()
            {
                BreakerThreshold = new(Threshold), BreakerWindow = new(window * seconds), HaltTime = new(0.5 * seconds),
            });
            var harness = new Harness(desk, seconds: seconds).Start();
            double[] last = [.. Enumerable.Repeat(desk.Price, window)];
            var isHalted = false;
            foreach (var move in moves)
            {
                desk.Price *= Math.Exp(move);
                harness.Step();
                var forgets = isHalted;
                isHalted = !isHalted && Math.Abs(Math.Log(desk.Price / last[0])) > Threshold;
                last = forgets || isHalted
                    ? [.. Enumerable.Repeat(desk.Price, window)] : [.. last.Skip(1), desk.Price];
                Assert.Equal(isHalted, Value(desk.Breaker.HaltLeft) > 0);
            }
        });

    private sealed class Desk(BreakerParameters p) : Component
    {
        public Breaker Breaker { get; } = new(p);

        public double Price { get; set; } = 2000;

        protected override void Start(in Tick tick, int i) => Breaker.Start(i, Price);

        protected override void Begin(in Tick tick) => Breaker.Begin(tick);

        protected override void Step(in Tick tick, int i) => Breaker.Watch(tick, i, Price, Price, Vec.Zero < 1);
    }
}
