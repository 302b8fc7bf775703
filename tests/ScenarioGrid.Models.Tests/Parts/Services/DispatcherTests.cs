using ScenarioGrid.Models.Formulas.Queueing;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Parts.Services;

public class DispatcherTests
{
    public static TheoryData<Dispatch> Policies => [.. Enum.GetValues<Dispatch>()];

    /// <summary>Nobody is served; only one line for all keeps requests back once every server is busy.</summary>
    [Theory]
    [MemberData(nameof(Policies))]
    public void Every_request_goes_to_one_of_the_servers_that_are_listed(Dispatch policy)
    {
        var door = new Door(new() { Policy = policy }, new(new() { Servers = new(8), SpeedSpread = new(0.5) }));
        new Harness(door).Start().Set(door.Fleet.Listed, 0, 0).Set(door.Fleet.Listed, 5, 0).Step(200);
        for (var path = 0; path < 8; path++)
        {
            double[] jobs = [.. Enumerable.Range(0, 8).Select(row => door.Dispatcher.Jobs.Row(row)[path])];
            Assert.Equal((0, 0), (jobs[0], jobs[5]));
            Assert.Equal(policy == Dispatch.CentralQueue ? 6 : 200, jobs.Sum());
        }
    }

    /// <summary>Speeds of 0.5, 0.75 .. 1.5: two, three .. six of twenty requests.</summary>
    [Theory]
    [InlineData(Dispatch.Weighted, new[] { 6.0, 9, 12, 15, 18 })]
    [InlineData(Dispatch.RoundRobin, new[] { 12.0, 12, 12, 12, 12 })]
    public void Turns_are_shared_out_exactly(Dispatch policy, double[] expected)
    {
        var door = new Door(new() { Policy = policy }, new(new() { Servers = new(5), SpeedSpread = new(0.5) }));
        new Harness(door).Start().Step(60);
        Assert.Equal(expected, Enumerable.Range(0, 5).Select(row => door.Dispatcher.Jobs.Row(row)[0]));
    }

    [Fact]
    public void The_first_region_sends_its_share_and_the_others_share_the_rest()
    {
        var dispatcher = new Dispatcher(new() { Regions = new(4), RegionSkew = new(0.4) }, new(new()));
        var origins = Enumerable.Range(0, 1000).CountBy(n => dispatcher.OriginOf((n + 0.5) / 1000)[0]);
        Assert.Equal([new(0, 400), new(1, 200), new(2, 200), new(3, 200)], origins);
    }

    [Fact]
    public void Stale_reports_make_the_least_loaded_servers_herd_and_two_choices_not()
    {
        double Herd(Dispatch policy, double delay)
        {
            var pool = new ServicePool(Gateway with
            {
                Dispatch = Gateway.Dispatch with { Policy = policy, ReportDelay = new(delay) },
                Traffic = Gateway.Traffic with { BaseLoad = new(128) },
                Retry = Gateway.Retry with { Timeout = new(60) },
            });
            var harness = Run(pool, 32).Step(30);
            return Total(pool, harness, 60, s => s.HerdIndex) / (60 * 32);
        }

        Assert.True(Herd(Dispatch.LeastOutstanding, 0) < 0.5);
        Assert.True(Herd(Dispatch.LeastOutstanding, 1) > 1.1);
        Assert.True(Herd(Dispatch.PowerOfD, 1) < Herd(Dispatch.LeastOutstanding, 1));
    }

    [Fact]
    public void Bounded_loads_hold_their_bound_although_keys_are_uneven()
    {
        var pool = new ServicePool(Gateway with
        {
            Dispatch = Gateway.Dispatch with { Policy = Dispatch.ConsistentHash, KeySkew = new(1) },
            Traffic = Gateway.Traffic with { BaseLoad = new(400) },
            Retry = Gateway.Retry with { Timeout = new(60) },
        });
        var harness = Run(pool);

        // No service completes while the chain is down, so the last placement is still in place.
        harness.Set(pool.ChainIsUp, 0);
        for (var tick = 0; tick < 3; tick++)
        {
            harness.Step();
            for (var path = 0; path < 8; path++)
            {
                var jobs = Enumerable.Range(0, 8).Select(row => pool.Dispatcher.Jobs.AllRows[row * 8 + path]).ToArray();
                Assert.True(jobs.Max() <= BoundedLoad.Capacity(jobs.Sum(), 1, 8, 1.25)[0]);
                Assert.True(jobs[0] > jobs[7]);
            }
        }
    }

    /// <summary>Speeds .5 to 1.5: each server is held to its share of the requests, by its speed.</summary>
    [Fact]
    public void Bounded_loads_give_fast_servers_more()
    {
        var pool = new ServicePool(Gateway with
        {
            Dispatch = Gateway.Dispatch with { Policy = Dispatch.ConsistentHash, KeySkew = new(0), BoundFactor =
                new(1.01) },
            Traffic = Gateway.Traffic with { BaseLoad = new(400) },
            Retry = Gateway.Retry with { Timeout = new(60) },
            Fleet = Gateway.Fleet with { SpeedSpread = new(0.5), Mtbf = new(3.2e9) },
        });
        var harness = Run(pool).Set(pool.ChainIsUp, 0).Step();
        for (var path = 0; path < harness.Paths; path++)
        {
            var jobs = Enumerable.Range(0, 8).Select(row => pool.Dispatcher.Jobs.AllRows[row * 8 + path]).ToArray();
            var most = Enumerable.Range(0, 8).Select(
                row => BoundedLoad.Capacity(jobs.Sum(), 0.5 + row / 7.0, 8, 1.01)[0]);
            Assert.All(jobs.Zip(most), server => Assert.InRange(server.First, 0.9 * server.Second, server.Second));
        }
    }

    [Fact]
    public void Nearest_regions_save_the_trip()
    {
        double Delay(Dispatch policy)
        {
            var pool = new ServicePool(Gateway with
            {
                Fleet = Gateway.Fleet with { Servers = new(9) },
                Dispatch = Gateway.Dispatch with { Policy = policy, Regions = new(3), RegionTrip = new(0.1),
                    LocalTrip = new(0.01), RegionSkew = new(1.0 / 3) },
                Traffic = Gateway.Traffic with { BaseLoad = new(20) },
            });
            var harness = Run(pool, 32).Step(10);
            return Total(pool, harness, 60, s => s.Delay) / (60 * 32);
        }

        // Mean distance of two of three regions in a row: 8/9.
        Assert.Equal(0.1 * 8 / 9, Delay(Dispatch.Random) - Delay(Dispatch.GeoNearest), 0.01);
    }

    [Fact]
    public void Dispatch_that_looks_loses_less_to_a_dead_server_than_dispatch_that_does_not()
    {
        double Lost(Dispatch policy)
        {
            var pool = new ServicePool(Gateway with { Dispatch = Gateway.Dispatch with { Policy = policy } });
            var harness = Run(pool, 64).Step(10).Set(pool.ServerFleet.ServersDown, 0.125);
            return Total(pool, harness, 14, s => s.LostInFlight);
        }

        Assert.True(Lost(Dispatch.JoinShortestQueue) < 0.3 * Lost(Dispatch.Random));
    }

    /// <summary>One request a tick, and nobody is served.</summary>
    private sealed class Door(DispatcherParameters p, ServerFleet fleet) : Component
    {
        public ServerFleet Fleet { get; } = fleet;

        public Dispatcher Dispatcher { get; } = new(p, fleet);

        protected override void Start(in Tick tick, int i) => Fleet.Start(i, 0);

        protected override void Begin(in Tick tick) => Dispatcher.Begin(tick.Seconds);

        protected override void Step(in Tick tick, int i)
        {
            Span<Vec> ranks = stackalloc Vec[Fleet.Speeds.Length];
            Vec count = 0;
            for (var row = 0; row < ranks.Length; row++)
            {
                var isListed = Fleet.IsListed(i, row);
                ranks[row] = Vec.Select(isListed, count, -1.0);
                count += isListed.AsOne();
            }

            Dispatcher.Report(i);
            var words = tick.Words(0, i);
            var target = Dispatcher.Choose(
                tick, i, 1, ranks, count, count > 0, words.Coarse0, Dispatcher.OriginOf(words.Coarse1));
            for (var row = 0; row < ranks.Length; row++)
            {
                Dispatcher.Jobs[row, i] += Vec.Equal(target, row).AsOne();
            }
        }
    }
}
