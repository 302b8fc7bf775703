using ScenarioGrid.Models.Formulas.Queueing;
using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

public class LoadBalancerTests
{
    public static TheoryData<LoadBalancingPolicy> Policies => [.. Enum.GetValues<LoadBalancingPolicy>()];

    /// <summary>No request is served. Only the central queue holds requests back once every server is busy.</summary>
    [Theory]
    [MemberData(nameof(Policies))]
    public void Every_request_goes_to_a_server_in_rotation(LoadBalancingPolicy policy)
    {
        var balancer = new TestBalancer(
            new() { Policy = policy }, new(new() { Servers = new(8), SpeedSpread = new(0.5) }));
        var harness = new Harness(balancer).Start();

        // Take servers 0 and 5 out of rotation.
        harness.Set(balancer.Fleet.InRotation, 0, 0).Set(balancer.Fleet.InRotation, 5, 0).Step(200);
        for (var path = 0; path < 8; path++)
        {
            double[] jobs = [.. Enumerable.Range(0, 8).Select(row => balancer.LoadBalancer.Jobs.Row(row)[path])];
            Assert.Equal((0, 0), (jobs[0], jobs[5]));
            Assert.Equal(policy == LoadBalancingPolicy.CentralQueue ? 6 : 200, jobs.Sum());
        }
    }

    /// <summary>Speeds of 0.5, 0.75, 1, 1.25 and 1.5 receive 2, 3, 4, 5 and 6 of every 20 requests.</summary>
    [Theory]
    [InlineData(LoadBalancingPolicy.Weighted, new[] { 6.0, 9, 12, 15, 18 })]
    [InlineData(LoadBalancingPolicy.RoundRobin, new[] { 12.0, 12, 12, 12, 12 })]
    public void Round_robin_distributes_requests_exactly_by_weight(LoadBalancingPolicy policy, double[] expected)
    {
        var balancer = new TestBalancer(
            new() { Policy = policy }, new(new() { Servers = new(5), SpeedSpread = new(0.5) }));
        new Harness(balancer).Start().Step(60);
        Assert.Equal(expected, Enumerable.Range(0, 5).Select(row => balancer.LoadBalancer.Jobs.Row(row)[0]));
    }

    [Fact]
    public void The_first_region_sends_its_share_and_the_others_share_the_rest()
    {
        var dispatcher = new LoadBalancer(new() { Regions = new(4), RegionSkew = new(0.4) }, new(new()));
        var origins = Enumerable.Range(0, 1000).CountBy(n => dispatcher.SampleOrigin((n + 0.5) / 1000)[0]);
        Assert.Equal([new(0, 400), new(1, 200), new(2, 200), new(3, 200)], origins);
    }

    [Fact]
    public void Stale_reports_cause_more_herding_under_least_outstanding_than_under_two_choices()
    {
        double Herd(LoadBalancingPolicy policy, double delay)
        {
            var pool = new ServicePool(Gateway with
            {
                Dispatch = Gateway.Dispatch with { Policy = policy, ReportDelay = new(delay) },
                Traffic = Gateway.Traffic with { BaseLoad = new(128) },
                Retry = Gateway.Retry with { Timeout = new(60) },
            });
            var harness = Run(pool, paths: 32).Step(30);
            return Total(pool, harness, ticks: 60, s => s.HerdIndex) / (60 * 32);
        }

        Assert.True(Herd(LoadBalancingPolicy.LeastOutstanding, 0) < 0.5);
        Assert.True(Herd(LoadBalancingPolicy.LeastOutstanding, 1) > 1.1);
        Assert.True(Herd(LoadBalancingPolicy.PowerOfD, 1) < Herd(LoadBalancingPolicy.LeastOutstanding, 1));
    }

    [Fact]
    public void Consistent_hashing_respects_the_load_bound_with_skewed_keys()
    {
        var pool = new ServicePool(Gateway with
        {
            Dispatch = Gateway.Dispatch with { Policy = LoadBalancingPolicy.ConsistentHash, KeySkew = new(1) },
            Traffic = Gateway.Traffic with { BaseLoad = new(400) },
            Retry = Gateway.Retry with { Timeout = new(60) },
        });
        var harness = Run(pool);

        // No service completes while the chain is down, so all requests stay at their servers.
        harness.Set(pool.ChainIsUp, 0);
        for (var tick = 0; tick < 3; tick++)
        {
            harness.Step();
            for (var path = 0; path < 8; path++)
            {
                var jobs = Enumerable.Range(0, 8).Select(row => pool.LoadBalancer.Jobs.AllRows[row * 8 + path])
                    .ToArray();
                Assert.True(jobs.Max() <= BoundedLoad.Capacity(jobs.Sum(), 1, 8, 1.25)[0]);
                Assert.True(jobs[0] > jobs[7]);
            }
        }
    }

    /// <summary>Speeds range from 0.5 to 1.5. The bound of each server is proportional to its speed.</summary>
    [Fact]
    public void Consistent_hashing_gives_faster_servers_a_higher_bound()
    {
        var pool = new ServicePool(Gateway with
        {
            Dispatch = Gateway.Dispatch with
            {
                Policy = LoadBalancingPolicy.ConsistentHash, KeySkew = new(0), BoundFactor = new(1.01),
            },
            Traffic = Gateway.Traffic with { BaseLoad = new(400) },
            Retry = Gateway.Retry with { Timeout = new(60) },
            Fleet = Gateway.Fleet with { SpeedSpread = new(0.5), Mtbf = new(3.2e9) },
        });
        var harness = Run(pool).Set(pool.ChainIsUp, 0).Step();
        for (var path = 0; path < harness.Paths; path++)
        {
            var jobs = Enumerable.Range(0, 8).Select(row => pool.LoadBalancer.Jobs.AllRows[row * 8 + path]).ToArray();
            var bounds = Enumerable.Range(0, 8).Select(
                row => BoundedLoad.Capacity(jobs.Sum(), 0.5 + row / 7.0, 8, 1.01)[0]);
            Assert.All(jobs.Zip(bounds), server => Assert.InRange(server.First, 0.9 * server.Second, server.Second));
        }
    }

    [Fact]
    public void Geographic_routing_saves_the_inter_region_round_trip()
    {
        double Delay(LoadBalancingPolicy policy)
        {
            var pool = new ServicePool(Gateway with
            {
                Fleet = Gateway.Fleet with { Servers = new(9) },
                Dispatch = Gateway.Dispatch with
                {
                    Policy = policy,
                    Regions = new(3),
                    InterRegionRoundTrip = new(0.1),
                    LocalRoundTrip = new(0.01),
                    RegionSkew = new(1.0 / 3),
                },
                Traffic = Gateway.Traffic with { BaseLoad = new(20) },
            });
            var harness = Run(pool, paths: 32).Step(10);
            return Total(pool, harness, ticks: 60, s => s.Delay) / (60 * 32);
        }

        // The mean distance between two random regions out of three on a line is 8/9.
        Assert.Equal(0.1 * 8 / 9, Delay(LoadBalancingPolicy.Random) - Delay(LoadBalancingPolicy.GeoNearest), 0.01);
    }

    [Fact]
    public void A_load_aware_policy_loses_fewer_requests_to_a_failed_server_than_random_selection()
    {
        double Lost(LoadBalancingPolicy policy)
        {
            var pool = new ServicePool(Gateway with { Dispatch = Gateway.Dispatch with { Policy = policy } });
            var harness = Run(pool, paths: 64).Step(10).Set(pool.ServerFleet.ServersDown, 0.125);
            return Total(pool, harness, ticks: 14, s => s.LostInFlight);
        }

        Assert.True(Lost(LoadBalancingPolicy.JoinShortestQueue) < 0.3 * Lost(LoadBalancingPolicy.Random));
    }

    /// <summary>A component that routes one request per tick and never serves any.</summary>
    private sealed class TestBalancer(LoadBalancerParameters p, ServerFleet fleet) : Component
    {
        public ServerFleet Fleet { get; } = fleet;

        public LoadBalancer LoadBalancer { get; } = new(p, fleet);

        protected override void Start(in Tick tick, int i) => Fleet.Start(i, 0);

        protected override void BeginTick(in Tick tick) => LoadBalancer.Begin(tick.Seconds);

        protected override void Step(in Tick tick, int i)
        {
            Span<Vec> ranks = stackalloc Vec[Fleet.Speeds.Length];
            Vec count = 0;
            for (var row = 0; row < ranks.Length; row++)
            {
                var isInRotation = Fleet.IsInRotation(i, row);
                ranks[row] = Vec.Select(isInRotation, count, -1.0);
                count += isInRotation.ToIndicator();
            }

            LoadBalancer.RefreshLoadReport(i);
            var draws = tick.Words(0, i);
            var target = LoadBalancer.SelectServer(
                tick, i, 1, ranks, count, count > 0, draws.Coarse0, LoadBalancer.SampleOrigin(draws.Coarse1));
            for (var row = 0; row < ranks.Length; row++)
            {
                LoadBalancer.Jobs[row, i] += Vec.Equal(target, row).ToIndicator();
            }
        }
    }
}
