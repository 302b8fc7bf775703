using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Tests.Formulas.Fees;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/gas-fees.txt.
/// </summary>
public class FeeMarketTests
{
    private const double Keep = 0.993;

    private static readonly FeeMarket Market =
        new(elasticity: 2, denominator: 8, demandElasticity: 0.5, reference: 20, Keep);

    [Fact]
    public void Doubled_demand_follows_the_published_path()
    {
        var state = CreateEquilibrium();
        ReferenceCases.Check("E17", [.. ((int[])[10, 10, 30, 50]).Select(slots =>
        {
            for (var slot = 0; slot < slots; slot++)
            {
                Market.Clear(ref state, slots: 1, demand: 2, proposing: 1);
            }

            return state.Fee[0];
        })]);
    }

    /// <summary>The reference implements the documented recursion with Math.Pow.</summary>
    [Fact]
    public void Clearing_slots_matches_the_documented_recursion() =>
        Gen.Select(Gen.Double[0.01, 12], Gen.Double[0.3, 1], Gen.Int[1, 25]).Sample((demand, proposing, slots) =>
        {
            var state = CreateEquilibrium();
            Market.Clear(ref state, slots, demand, proposing);
            var (fee, waiting, used) = Simulate(demand, proposing, slots);

            Assert.Equal(fee, state.Fee[0], 1e-11 * fee);
            Assert.Equal(waiting, state.Waiting[0], 1e-10 * (1 + waiting));
            Assert.Equal(used, state.Used[0], 1e-10 * used);
        });

    [Fact]
    public void Fast_forwarding_matches_clearing_every_slot() =>
        Gen.Select(Gen.Double[0.05, 10], Gen.Double[0.5, 1], Gen.Int[26, 900]).Sample((demand, proposing, slots) =>
        {
            var stepwise = CreateEquilibrium();
            var fastForward = CreateEquilibrium();
            for (var i = 0; i < slots; i++)
            {
                Market.Clear(ref stepwise, slots: 1, demand, proposing);
            }

            Market.ClearWithFastForward(ref fastForward, slots, demand, proposing);
            Assert.Equal(stepwise.Fee[0], fastForward.Fee[0], 2e-4 * stepwise.Fee[0]);
            Assert.Equal(stepwise.Waiting[0], fastForward.Waiting[0], 1e-12);
        }, iter: 50);

    [Fact]
    public void A_slot_that_clears_the_backlog_is_not_treated_as_equilibrium()
    {
        var stepwise = CreateEquilibrium();
        var fastForward = CreateEquilibrium();
        for (var i = 0; i < 32; i++)
        {
            Market.Clear(ref stepwise, slots: 1, demand: 460.0 / 87, proposing: 1);
        }

        Market.ClearWithFastForward(ref fastForward, slots: 32, demand: 460.0 / 87, proposing: 1);
        Assert.Equal(stepwise.Fee[0], fastForward.Fee[0], 1e-4 * stepwise.Fee[0]);
    }

    [Fact]
    public void Fast_forwarding_at_the_minimum_fee_matches_clearing_every_slot() =>
        Gen.Select(Gen.Double[0.001, 0.4], Gen.Int[1, 400]).Sample((demand, slots) =>
        {
            var market = new FeeMarket(
                elasticity: 2, denominator: 8, demandElasticity: 0.5, reference: 20, Keep, feeMin: 5);
            var stepwise = CreateEquilibrium();
            var fastForward = CreateEquilibrium();
            var used = 0.0;
            var paid = 0.0;
            for (var i = 0; i < slots; i++)
            {
                stepwise.Used = 0;
                stepwise.Paid = 0;
                market.Clear(ref stepwise, slots: 1, demand, proposing: 1);
                used = used + stepwise.Used[0];
                paid = paid + stepwise.Paid[0];
            }

            market.ClearWithFastForward(ref fastForward, slots, demand, 1);
            Assert.Equal(stepwise.Fee[0], fastForward.Fee[0]);
            Assert.Equal(used, fastForward.Used[0], 1e-11 * used);
            Assert.Equal(paid, fastForward.Paid[0], 1e-11 * paid);
            Assert.True(fastForward.Fee[0] >= 5 && (slots < 40 || fastForward.Fee[0] == 5));
        });

    [Fact]
    public void Demanded_gas_is_used_queued_or_dropped() =>
        Gen.Select(Gen.Double[0.1, 20], Gen.Double[0, 1], Gen.Double[0, 30]).Sample((demand, proposing, waiting) =>
        {
            var state = CreateEquilibrium() with { Waiting = waiting };
            Market.ClearWithFastForward(ref state, slots: 1, demand, proposing);

            Assert.Equal(waiting + demand, state.Demanded[0], 1e-12 * state.Demanded[0]);
            Assert.Equal(
                state.Demanded[0], state.Used[0] + state.Waiting[0] + state.Dropped[0], 1e-12 * state.Demanded[0]);
            Assert.True(state.Used[0] <= 2 * proposing && state.Dropped[0] >= 0);
        });

    [Fact]
    public void In_a_halt_the_fee_is_constant_and_demand_queues_until_it_is_dropped()
    {
        var state = CreateEquilibrium();
        Market.ClearWithFastForward(ref state, slots: 100, demand: 1, proposing: 0);
        Assert.Equal(20, state.Fee[0]);
        Assert.Equal(0, state.Used[0]);
        var expected = Keep * (1 - Math.Pow(Keep, 100)) / (1 - Keep);
        Assert.Equal(expected, state.Waiting[0], 1e-10);
        Assert.Equal(100 - expected, state.Dropped[0], 1e-10);
    }

    [Fact]
    public void The_fee_changes_by_at_most_an_eighth_and_respects_the_minimum() =>
        Gen.Select(Gen.Double[0, 50], Gen.Double[-8, 4]).Sample((demand, exponent) =>
        {
            var fee = Math.Pow(10, exponent);
            var state = CreateEquilibrium() with { Fee = fee };
            Market.Clear(ref state, slots: 1, demand, proposing: 1);
            Assert.InRange(
                state.Fee[0], Math.Max(fee * 0.875, FeeMarket.ProtocolMinFee) * (1 - 1e-15), fee * (1.125 + 1e-15));
        });

    [Fact]
    public void A_fixed_demand_gives_the_pinned_state()
    {
        var state = CreateEquilibrium();
        Market.Clear(ref state, slots: 5, demand: 3.7, proposing: 0.98);
        double[] pinned = [state.Fee[0], state.DemandFactor[0], state.Waiting[0]];
        Assert.Equal(Pinned, pinned);
    }

    private static readonly double[] Pinned = [35.641973588376949, 0.74909021789853514, 5.4673973506242728];

    private static FeeMarket.State CreateEquilibrium() => new() { Fee = 20, DemandFactor = 1 };

    private static (double Fee, double Waiting, double Used) Simulate(double demand, double proposing, int slots)
    {
        var fee = 20.0;
        var waiting = 0.0;
        var used = 0.0;
        for (var slot = 0; slot < slots; slot++)
        {
            var demanded = demand * Math.Pow(fee / 20, -0.5) + waiting;
            var filled = Math.Min(2 * proposing, demanded);
            var next = fee * (1 + (filled - proposing) / 8);
            waiting = (demanded - filled) * Math.Min(Math.Pow(next / fee, -0.5), 1) * Keep;
            fee = next;
            used = used + filled;
        }

        return (fee, waiting, used);
    }
}
