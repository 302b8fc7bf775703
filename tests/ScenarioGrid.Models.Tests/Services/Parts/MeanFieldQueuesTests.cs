using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

/// <summary>Tests of the mean-field queue model.</summary>
[Trait("Run", "Nightly")]
public class MeanFieldQueuesTests
{
    private static readonly ServicePool.Parameters LargePool =
        Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(256) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.9 * 256) },
            Dispatch = Steady.Dispatch with { RegionSkew = new(1) },
        };

    private static ServicePool Settle(ServicePool.Parameters p, double seconds = 1, int ticks = 6000)
    {
        var pool = new ServicePool(p);
        Run(pool, paths: 8, seconds).Step(ticks);
        return pool;
    }

    [Theory]
    [InlineData(1)]
    [InlineData(60)]
    public void Two_choices_converge_to_the_supermarket_model_for_any_tick_length(double seconds)
    {
        var pool = Settle(
            LargePool with { Dispatch = LargePool.Dispatch with { Policy = LoadBalancingPolicy.PowerOfD } },
            seconds);
        for (var k = 1; k <= 6; k++)
        {
            Assert.Equal(Supermarket.Tail(0.9, 2, k), pool.MeanFieldQueues.Shares.AllRows[(k - 1) * 8], 1e-6);
        }

        Assert.Equal(Supermarket.MeanTime(0.9, 2), pool.Delay.Span[0], 1e-5);
        Assert.Equal(0.9, pool.Utilisation.Span[0], 1e-6);
    }

    [Fact]
    public void Random_selection_converges_to_independent_single_server_queues()
    {
        var pool = Settle(
            LargePool with { Dispatch = LargePool.Dispatch with { Policy = LoadBalancingPolicy.Random } });
        Assert.Equal(10, pool.Delay.Span[0], 0.01);
        Assert.Equal(10 * Math.Log(100), pool.P99.Span[0], 0.5);
        Assert.Equal(1, pool.HerdIndex.Span[0], 0.02);
    }

    [Fact]
    public void Round_robin_converges_to_queues_with_Erlang_arrivals()
    {
        var pool = Settle(
            LargePool with { Dispatch = LargePool.Dispatch with { Policy = LoadBalancingPolicy.RoundRobin } });
        Assert.Equal(RoundRobinQueue.MeanTime(0.9, 256, 1), pool.Delay.Span[0], 0.01);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Latency_rises_from_shortest_queue_to_random_selection()
    {
        double Delay(LoadBalancingPolicy policy) =>
            Settle(LargePool with { Dispatch = LargePool.Dispatch with { Policy = policy } }).Delay.Span[0];

        Assert.True(Delay(LoadBalancingPolicy.JoinShortestQueue) < Delay(LoadBalancingPolicy.PowerOfD));
        Assert.True(Delay(LoadBalancingPolicy.PowerOfD) < Delay(LoadBalancingPolicy.RoundRobin));
        Assert.True(Delay(LoadBalancingPolicy.RoundRobin) < Delay(LoadBalancingPolicy.Random));
        Assert.True(Delay(LoadBalancingPolicy.JoinIdleQueue) < Delay(LoadBalancingPolicy.Random));
    }

    /// <summary>
    /// The bound of 1.25 times the mean number of requests per server is below 1, so no server may hold two.
    /// </summary>
    [Fact]
    public void No_request_waits_under_bounded_consistent_hashing_at_half_load()
    {
        var pool = Settle(LargePool with
        {
            Traffic = LargePool.Traffic with { BaseLoad = new(128) },
            Dispatch = LargePool.Dispatch with { Policy = LoadBalancingPolicy.ConsistentHash, KeySkew = new(0) },
        }, ticks: 200);
        Assert.Equal(0, pool.MeanFieldQueues.Shares.AllRows[8]);
        Assert.Equal(0.5, pool.MeanFieldQueues.Shares.AllRows[0], 1e-6);
        Assert.Equal(1, pool.Delay.Span[0], 1e-6);
    }

    /// <summary>Both queue models must agree on pools that both can simulate.</summary>
    [Theory]
    [InlineData(LoadBalancingPolicy.Random, 0.02)]
    [InlineData(LoadBalancingPolicy.PowerOfD, 0.05)]
    [InlineData(LoadBalancingPolicy.RoundRobin, 0.05)]
    [InlineData(LoadBalancingPolicy.JoinIdleQueue, 0.2)]
    [InlineData(LoadBalancingPolicy.JoinShortestQueue, 0.15)]
    [Trait("Length", "Long")]
    public void The_mean_field_model_matches_the_request_simulation(LoadBalancingPolicy policy, double tolerance)
    {
        var p = Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(64) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.8 * 64) },
            Dispatch = Steady.Dispatch with { Policy = policy },
        };
        var exact = MeasureRequestCount(p, paths: 8, ticks: 200, seconds: 10).Mean;
        var meanField = Settle(p with { Resolution = ServicePool.QueueModel.MeanField }, ticks: 2000).Waiting.Span[0];
        Assert.Equal(1, meanField / exact, tolerance);
    }

    /// <summary>An outage of 78 minutes at 40 % load queues 187,200 requests, which take 52 minutes to drain.</summary>
    [Fact]
    public void The_backlog_of_an_outage_drains_as_in_the_fluid_model()
    {
        var outage = new Outage(40, 100, 4680);
        var pool = new ServicePool(LargePool with
        {
            Fleet = LargePool.Fleet with { Servers = new(100) },
            Traffic = LargePool.Traffic with { BaseLoad = new(40) },
            Dispatch = LargePool.Dispatch with { Policy = LoadBalancingPolicy.PowerOfD },
        });
        var harness = Run(pool, paths: 8, seconds: 60).Step(100);
        harness.Set(pool.ChainIsUp, 0).Step(78);
        Assert.Equal(outage.Backlog, pool.Waiting.Span[0], 100.0);
        Assert.Equal(0, pool.IsUp.Span[0]);
        harness.Set(pool.ChainIsUp, 1).Step(50);
        Assert.True(pool.Waiting.Span[0] > 2000);
        harness.Step(5);
        Assert.Equal(40, pool.Waiting.Span[0], 20.0);
    }

    /// <summary>
    /// With a capacity of 100 requests per second, 65 new requests settle at 67.67 attempts. With 72, every attempt
    /// times out and each request is attempted four times.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void Retries_settle_at_the_stable_equilibrium_or_overload_the_server()
    {
        var p = LargePool with
        {
            Fleet = LargePool.Fleet with { Servers = new(1) },
            Serving = LargePool.Serving with { ServiceRate = new(100), QueueLimit = new(200) },
            Traffic = LargePool.Traffic with { BaseLoad = new(65) },
            Retry = LargePool.Retry with
            {
                Timeout = new(0.1), Retries = new(3), RetryBudget = new(10), Backoff = new(0.001),
            },
            Dispatch = LargePool.Dispatch with { Policy = LoadBalancingPolicy.Random },
            Resolution = ServicePool.QueueModel.MeanField,
        };
        var settled = Settle(p, ticks: 2000);
        Assert.Equal(new RetryLoad(100, 0.1, 3).Stable(65)!.Value, settled.Arrivals.Span[0], 0.7);
        Assert.Equal(0, settled.Metastable.Span[0]);
        var collapsed = Settle(p with { Traffic = p.Traffic with { BaseLoad = new(72) } }, ticks: 2000);
        Assert.Equal(288, collapsed.Arrivals.Span[0], 3.0);
    }
}
