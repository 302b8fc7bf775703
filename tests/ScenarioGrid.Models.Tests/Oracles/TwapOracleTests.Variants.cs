namespace ScenarioGrid.Models.Tests.Oracles;

/// <content>Tests of the median, integer price ticks and cardinality.</content>
public partial class TwapOracleTests
{
    [Fact]
    public void The_median_equals_the_median_of_the_sampled_prices() =>
        Gen.Select(Gen.Double[1, 4000].Array[40, 80], Gen.Int[2, 20]).Sample((prices, blocks) =>
        {
            var (oracle, harness) = Make(Median with { Window = new(24 * blocks), BreakLimit = new(10) });
            foreach (var price in prices)
            {
                harness.Set(oracle.PoolObservations.VenueSpot, price).Step();
            }

            var samples = 2 * blocks + 1;
            var sorted = Enumerable.Repeat(Price, samples).Concat(prices).TakeLast(samples).Order();
            Assert.Equal(sorted.ElementAt(blocks), Value(oracle.LastMean), 1e-10 * Price);
        }, iter: 60);

    [Fact]
    public void The_median_moves_only_when_a_price_lasts_for_more_than_half_the_window()
    {
        var (oracle, harness) = Make(Median with { BreakLimit = new(10) });
        harness.Step(200).Set(oracle.PoolObservations.VenueSpot, 1.4 * Price).Step(75);
        Assert.Equal(Price, Value(oracle.OracleAnswer.Price), 1e-9);
        harness.Step();
        Assert.Equal(1.4 * Price, Value(oracle.OracleAnswer.Price), 1e-9 * Price);
    }

    [Fact]
    public void The_median_weights_each_price_by_its_duration_with_long_ticks()
    {
        var (oracle, harness) = Make(Median with { Cadence = new(60), BreakLimit = new(10) }, seconds: 600);
        harness.Step(4).Set(oracle.PoolObservations.VenueSpot, 3000).Step();
        Assert.Equal(Price, Value(oracle.OracleAnswer.Price), 1e-9);
        harness.Step();
        Assert.Equal(3000, Value(oracle.OracleAnswer.Price), 1e-9 * Price);
    }

    [Fact]
    public void Integer_price_ticks_match_the_Uniswap_v3_accumulator() =>
        Gen.Select(Gen.Double[1500, 2500].Array[160, 200], Gen.Int[1, 150]).Sample((prices, blocks) =>
        {
            var window = 12 * blocks;
            var (oracle, harness) = Make(Geometric with
            {
                WholeTicks = true, Window = new(window), BreakLimit = new(10),
            });
            var pool = new TickAccumulator(0, TickOf(prices[0]), 1);
            pool.Grow(1000);
            for (var block = 0; block < prices.Length; block++)
            {
                pool.Update(12 * block, TickOf(prices[block]), 1);
                harness.Set(oracle.PoolObservations.VenueSpot, prices[block]).Step();
            }

            var now = 12 * prices.Length;
            var last = pool.Observe(now, 0).Tick;
            var first = pool.Observe(now, window).Tick;
            var mean = TickAccumulator.MeanTick(first, last, window);
            Assert.Equal(Math.Pow(1.0001, mean), Value(oracle.LastMean), 1e-9 * Price);
        }, iter: 60);

    [Fact]
    public void The_price_is_not_fresh_if_the_cardinality_does_not_cover_the_window()
    {
        foreach (var (cardinality, fresh) in new[] { (150, 0), (151, 1), (1000, 1) })
        {
            var (oracle, harness) = Make(Geometric with { Cardinality = new(cardinality) });
            harness.Step(400);
            Assert.Equal((fresh, 0), (Value(oracle.OracleAnswer.IsFresh), Value(oracle.OracleAnswer.FrozenTime)));
        }

        // With a touch every two minutes, the window needs about 15 observations.
        var (largeBuffer, largeHarness) = Make(Geometric with
        {
            Cardinality = new(40),
            Record = Geometric.Record with { TouchInterval = new(120) },
        }, paths: 64);
        largeHarness.Step(400);
        Assert.All(largeBuffer.OracleAnswer.IsFresh.Span.ToArray(), f => Assert.Equal(1, f));
        var (smallBuffer, smallHarness) = Make(Geometric with
        {
            Cardinality = new(5),
            Record = Geometric.Record with { TouchInterval = new(120) },
        }, paths: 64);
        smallHarness.Step(400);
        Assert.InRange(smallBuffer.OracleAnswer.IsFresh.Span.ToArray().Average(), 0, 0.1);
    }

    [Fact]
    public void Integer_ticks_with_an_arithmetic_mean_and_an_oversized_median_are_rejected()
    {
        Assert.Equal("wholeTicks", Assert.Single((Arithmetic with { WholeTicks = true }).Check()).Parameter);
        var error = Assert.Single((Median with { Window = new(7200) }).Check());
        Assert.Contains("the median of 601 prices", error.Message, StringComparison.Ordinal);
    }
}
