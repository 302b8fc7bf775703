using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Tests.Formulas.Fees;

public class FirstPriceMarketTests
{
    private const double Keep = 0.99;

    private static readonly FirstPriceMarket Market = new(demandElasticity: 0.5, reference: 20, Keep);

    [Theory]
    [InlineData(1, 1, 20)]
    [InlineData(2.45, 1, 120.05)]
    [InlineData(0.5, 1, 5)]
    [InlineData(2, 0.8, 125)]
    public void The_price_equates_demand_with_block_capacity(double demand, double proposing, double expected)
    {
        foreach (var slots in (int[])[1, 50])
        {
            var state = CreateEquilibrium();
            Market.Clear(ref state, slots, demand, proposing);
            Assert.Equal(expected, state.Fee[0], 1e-12 * expected);
            Assert.Equal(slots * proposing, state.Used[0], 1e-12 * slots);
            Assert.Equal(slots * proposing * expected, state.Paid[0], 1e-11 * slots * expected);
            Assert.Equal(0, state.Waiting[0]);
        }
    }

    [Fact]
    public void The_backlog_of_a_halt_makes_the_first_block_expensive()
    {
        var state = CreateEquilibrium();
        Market.Clear(ref state, slots: 100, demand: 1, proposing: 0);
        var waiting = 0.0;
        for (var slot = 0; slot < 100; slot++)
        {
            waiting = (waiting + 1) * Keep;
        }

        Assert.Equal(waiting, state.Waiting[0], 1e-11);
        Assert.Equal(100 - waiting, state.Dropped[0], 1e-11);
        Assert.Equal((20.0, 0.0), (state.Fee[0], state.Used[0]));

        Market.Clear(ref state, slots: 1, demand: 1, proposing: 1);
        Assert.Equal(20 * Math.Pow(waiting + 1, 2), state.Fee[0], 1e-7);
        Market.Clear(ref state, slots: 1, demand: 1, proposing: 1);
        Assert.Equal(20, state.Fee[0], 1e-12);
    }

    [Fact]
    public void Very_low_demand_leaves_blocks_empty_at_the_minimum_fee()
    {
        var state = CreateEquilibrium();
        Market.Clear(ref state, slots: 10, demand: 1e-9, proposing: 1);
        Assert.Equal(FeeMarket.ProtocolMinFee, state.Fee[0]);
        Assert.True(state.Used[0] < 0.001);
    }

    [Fact]
    public void More_demand_never_lowers_the_price() =>
        Gen.Select(Gen.Double[0.01, 20], Gen.Double[1, 3], Gen.Double[0, 40], Gen.Int[1, 20])
            .Sample((demand, factor, waiting, slots) =>
            {
                var low = CreateEquilibrium() with { Waiting = waiting };
                var high = low;
                Market.Clear(ref low, slots, demand, proposing: 1);
                Market.Clear(ref high, slots, demand * factor, proposing: 1);
                Assert.True(high.Fee[0] >= low.Fee[0] * (1 - 1e-12));
                Assert.True(low.Used[0] <= slots * (1 + 1e-12));
            });

    private static FeeMarket.State CreateEquilibrium() => new() { Fee = 20 };
}
