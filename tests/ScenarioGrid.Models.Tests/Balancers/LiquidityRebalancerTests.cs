using ScenarioGrid.Models.Balancers;
using Parameters = ScenarioGrid.Models.Balancers.LiquidityRebalancer.Parameters;

namespace ScenarioGrid.Models.Tests.Balancers;

public class LiquidityRebalancerTests
{
    private static readonly Parameters Immediate = new()
    {
        Target = LiquidityRebalancer.Rule.Equal, Speed = new(1e6), Cost = new(0), Band = new(0.2), Delay = new(0),
        DemandInterval = new(12), MinShare = new(0),
    };

    [Fact]
    public void Every_dollar_is_in_a_venue_or_in_transit_or_paid_as_a_cost()
    {
        var initialValues = Gen.Double[1e4, 1e7].Array[3];
        var rules = Gen.Enum<LiquidityRebalancer.Rule>();
        var cases = Gen.Select(
            initialValues, Gen.Double[0, 0.1], Gen.Double[0, 500], Gen.Double[0, 1e6], rules, Gen.Bool.Array[60]);
        cases.Sample((start, cost, delay, speed, rule, up) =>
        {
            var fixture = new Fixture(Immediate with
            {
                Target = rule, Cost = new(cost), Delay = new(delay), Speed = new(speed),
            }, start);
            var paid = 0.0;
            for (var tick = 0; tick < 60; tick++)
            {
                fixture.Up[1] = up[tick];
                fixture.Step();
                paid += fixture[fixture.Rebalancer.MovingCost];
                var flight = fixture[fixture.Rebalancer.InFlight];
                Assert.True(fixture.Values.All(v => v >= 0) && flight >= 0);
            }

            // The flows of the last tick are recorded in the next one.
            fixture.Step(settleOnly: true);
            paid += fixture[fixture.Rebalancer.MovingCost];
            var total = fixture.Values.Sum() + paid + fixture[fixture.Rebalancer.InFlight];
            Assert.Equal(start.Sum(), total, 1e-9 * start.Sum());
        }, iter: 200);
    }

    [Fact]
    public void The_equal_target_converges_to_equal_values()
    {
        var fixture = new Fixture(Immediate, 9e6, 2e6, 1e6);
        fixture.Step(400);
        Assert.All(fixture.Values, v => Assert.Equal(4e6, v, 4e6 * 0.03));
        Assert.InRange(fixture[fixture.Rebalancer.Imbalance], 0, 0.03);
    }

    // The optimal liquidity is proportional to demand.
    [Fact]
    public void The_demand_target_converges_to_values_proportional_to_demand()
    {
        var fixture = new Fixture(Immediate with { Target = LiquidityRebalancer.Rule.Demand }, 25e6, 25e6, 25e6, 25e6);
        fixture.Demand = [5e5, 3e5, 1e5, 1e5];
        fixture.Step(400);
        var best = LiquidityPlacement.Optimal(fixture.Demand, 100e6);
        Assert.All(fixture.Values.Zip(best), p => Assert.Equal(p.Second, p.First, 0.03 * p.Second));
    }

    [Fact]
    public void Demand_that_follows_liquidity_empties_no_venue()
    {
        // Orders prefer the deepest venue. Without a minimum share, it would end up with all the liquidity.
        var fixture = new Fixture(Immediate with { Target = LiquidityRebalancer.Rule.Demand, MinShare = new(0.2) },
            60e6, 30e6, 20e6);
        for (var tick = 0; tick < 5000; tick++)
        {
            fixture.Demand = [.. fixture.Values.Select(v => v * v / 1e9)];
            fixture.Step();
        }

        Assert.All(fixture.Values, v => Assert.True(v > 0.9 * 0.2 * 110e6 / 3, $"{v} USD are left"));
    }

    [Fact]
    public void The_root_mean_square_target_favours_bursty_demand()
    {
        // Both venues have the same mean demand. The second gets it all in every fourth tick, which doubles its root
        // mean square.
        var fixture = new Fixture(Immediate with
            { Target = LiquidityRebalancer.Rule.RootMeanSquare, DemandHalfLife = new(36_000), Band = new(0.02) },
            5e7, 5e7);
        for (var tick = 0; tick < 4000; tick++)
        {
            fixture.Demand = [1e5, tick % 4 == 0 ? 4e5 : 0];
            fixture.Step();
        }

        Assert.Equal(2, fixture.Values[1] / fixture.Values[0], 0.1);
    }

    [Fact]
    public void Nothing_moves_inside_the_band()
    {
        var fixture = new Fixture(Immediate, 1.19e6, 0.81e6);
        fixture.Step(100);
        Assert.Equal([1.19e6, 0.81e6], fixture.Values);
        fixture = new Fixture(Immediate, 1.21e6, 0.79e6);
        fixture.Step(100);
        Assert.Equal(1e6, fixture.Values[0], 2.1e4);
    }

    [Fact]
    public void Liquidity_stays_in_transit_for_the_delay()
    {
        var fixture = new Fixture(Immediate with { Delay = new(180) }, 3e6, 1e6);
        fixture.Step();
        var taken = 3e6 - fixture.Values[0];
        Assert.True(taken > 0);
        var ticks = 0;
        while (fixture.Values[1] < 1.0001e6)
        {
            fixture.Step();
            ticks++;
            Assert.True(fixture[fixture.Rebalancer.InFlight] >= taken * 0.999);
        }

        // The withdrawal is in transit for 180 s, and is deposited in the tick of arrival.
        Assert.Equal(180 / 12, ticks);
    }

    [Fact]
    public void The_transfer_cost_is_proportional_to_the_value_moved()
    {
        var fixture = new Fixture(Immediate with { Cost = new(0.01) }, 3e6, 1e6);
        var taken = 0.0;
        var cost = 0.0;
        for (var tick = 0; tick < 300; tick++)
        {
            fixture.Step();
            taken += fixture[fixture.Rebalancer.Withdrawn];
            cost += fixture[fixture.Rebalancer.MovingCost];
        }

        Assert.Equal(0.01 * taken, cost, 1e-6);
        Assert.InRange(taken, 0.9e6, 1.1e6);
    }

    [Fact]
    public void Liquidity_moves_only_if_the_savings_cover_the_cost_within_the_horizon()
    {
        // Two venues hold 1e6 and 3e6, and each has a demand f of 1e5 per tick. Equalising them saves 2 f^2 (1/1e6 +
        // 1/3e6 - 1/2e6 - 1/2e6) = 6666.7 USD per tick. Moving 1e6 at 5 % costs 50,000 USD, so the payback period is
        // 7.5 ticks.
        foreach (var (horizon, moves) in new[] { (80, false), (100, true) })
        {
            var fixture = new Fixture(Immediate with
            {
                Cost = new(0.05), Horizon = new(horizon), DemandHalfLife = new(1),
            }, 1e6, 3e6)
            {
                Demand = [1e5, 1e5],
            };
            fixture.Step(5);
            Assert.Equal(moves, fixture.Values[1] < 3e6);
        }
    }

    [Fact]
    public void Venues_that_are_down_are_not_rebalanced()
    {
        var fixture = new Fixture(Immediate, 9e6, 2e6, 1e6);
        fixture.Up[0] = false;
        fixture.Step(300);
        Assert.Equal(9e6, fixture.Values[0]);
        Assert.Equal(1.5e6, fixture.Values[1], 1e5);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var fixture = new Fixture(new() { MinShare = new(0) }, 4e6, 2e6, 1e6) { Demand = [1e5, 3e5, 2e5] };
        fixture.Step(500);
        Assert.Equal([1710692.2482116232, 3129535.6196186421, 2004107.8460983566], fixture.Values);
    }

    /// <summary>A rebalancer with stub venues that execute the requested deposits and withdrawals.</summary>
    private sealed class Fixture
    {
        private readonly Harness _harness;

        public Fixture(Parameters parameters, params double[] values)
        {
            Rebalancer = new LiquidityRebalancer(parameters);
            _harness = new Harness(Rebalancer, lists: values.Length);
            Values = [.. values];
            Up = [.. values.Select(_ => true)];
            Demand = [.. values.Select(_ => 0.0)];
            PublishVenues();
            _harness.Start();
        }

        public LiquidityRebalancer Rebalancer { get; }

        public double[] Values { get; }

        public bool[] Up { get; }

        public double[] Demand { get; set; }

        public double this[Lane lane] => lane.Span[0];

        public void Step(int ticks) => Enumerable.Range(0, ticks).ToList().ForEach(_ => Step());

        public void Step(bool settleOnly = false)
        {
            PublishVenues();
            _harness.Step();
            for (var v = 0; v < Values.Length; v++)
            {
                var moved = Up[v] && !settleOnly ? Math.Max(this[Rebalancer.Flow[v]], -0.95 * Values[v]) : 0;
                Values[v] += moved;
                _harness.Set(Rebalancer.VenueMoved[v], moved);
            }
        }

        private void PublishVenues()
        {
            for (var v = 0; v < Values.Length; v++)
            {
                _harness.Set(Rebalancer.VenueBase[v], Values[v] / 2 / 2000).Set(Rebalancer.VenueSpot[v], 2000);
                _harness.Set(Rebalancer.VenueQuote[v], Values[v] / 2).Set(Rebalancer.VenueIsUp[v], Up[v] ? 1 : 0);
                _harness.Set(Rebalancer.VenueVolume[v], Demand[v]);
            }
        }
    }
}
