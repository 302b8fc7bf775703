using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services;

[Trait("Run", "Nightly")]
public class ServicePoolTests
{
    [Fact]
    public void Power_of_two_choices_has_a_lower_tail_latency_than_random_selection()
    {
        var p = Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(8) },
            Traffic = Steady.Traffic with { BaseLoad = new(7.2) },
        };
        var twoChoices = Tail(p with { Dispatch = p.Dispatch with { Policy = LoadBalancingPolicy.PowerOfD } });
        var random = Tail(p with { Dispatch = p.Dispatch with { Policy = LoadBalancingPolicy.Random } });
        Assert.True(twoChoices < 0.5 * random, $"{twoChoices} against {random}");

        static double Tail(ServicePool.Parameters p)
        {
            var pool = new ServicePool(p);
            var harness = Run(pool, paths: 16, seconds: 20).Step(100);
            var sum = 0.0;
            harness.Step(200, _ => sum += pool.P99.Span.ToArray().Average() / 200);
            return sum;
        }
    }

    /// <summary>
    /// The sojourn time of an M/M/1 queue is exponential. Its 99th percentile is 4.6 times the mean, and its median is
    /// 0.69 times the mean.
    /// </summary>
    [Fact]
    public void The_latency_of_a_single_server_has_exponential_quantiles()
    {
        var pool = new ServicePool(Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.5) },
        });
        double mean = 0;
        double p99 = 0;
        double p50 = 0;
        Run(pool, paths: 32, seconds: 500).Step(2).Step(40, _ =>
        {
            mean += pool.Delay.Span.ToArray().Average() / 40;
            p99 += pool.P99.Span.ToArray().Average() / 40;
            p50 += pool.P50.Span.ToArray().Average() / 40;
        });
        Assert.Equal(2, mean, 0.1);
        Assert.Equal(2 * Math.Log(100), p99, 0.7);
        Assert.Equal(2 * Math.Log(2), p50, 0.1);
    }

    /// <summary>The 99.9th percentile of the sojourn time of an M/M/1 queue is ln 1000 times the mean.</summary>
    [Fact]
    public void The_tail_share_selects_the_reported_percentile()
    {
        var pool = new ServicePool(Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1024) },
            Traffic = Steady.Traffic with { BaseLoad = new(512) },
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.Random },
            TailShare = new(0.001),
            Resolution = ServicePool.QueueModel.MeanField,
        });
        Run(pool, paths: 8, seconds: 500).Step(20);
        Assert.Equal(2 * Math.Log(1000), pool.P99.Span[0], 0.5);
    }

    /// <summary>Pins the results of both queue models after an outage during a traffic burst.</summary>
    [Theory]
    [InlineData(ServicePool.QueueModel.Auto, 1200, 0.46443473072460956, 0.088888888888888892)]
    [InlineData(ServicePool.QueueModel.MeanField, 1200, 0.47597135333352281, 0.088888888888888892)]
    public void The_same_seed_gives_the_same_results(
        ServicePool.QueueModel resolution, double waiting, double criticalP99, double cost)
    {
        var pool = new ServicePool(new()
        {
            Serving = new() { ServiceRate = new(20) },
            Traffic = new() { BaseLoad = new(96) },
            Resolution = resolution,
        });
        var harness = Run(pool, seed: 7).Set(pool.Traffic.MarketVolatility, 1.2).Step(20);
        harness.Set(pool.Traffic.LoadMultiple, 2).Set(pool.ServerFleet.ServersDown, 0.25).Step(20);
        Assert.Equal((waiting, criticalP99, cost),
            (pool.Waiting.Span[3], pool.CriticalP99.Span[3], pool.ServerFleet.ServerCost.Span[3]));
    }

    /// <summary>Half of the servers fail while their queues are full.</summary>
    [Theory]
    [InlineData(ServicePool.QueueModel.Auto)]
    [InlineData(ServicePool.QueueModel.MeanField)]
    public void Requests_lost_in_flight_reduce_availability(ServicePool.QueueModel resolution)
    {
        var pool = new ServicePool(Gateway with
        {
            Traffic = Gateway.Traffic with { BaseLoad = new(155) },
            Resolution = resolution,
            Retry = Gateway.Retry with { Retries = new(0), Timeout = new(60) },
        });
        var harness = Run(pool).Step(60).Set(pool.ChainIsUp, 0).Step().Set(pool.ChainIsUp, 1);
        Assert.All(pool.Availability.Span.ToArray(), available => Assert.Equal(1, available, 1e-9));
        harness.Set(pool.ServerFleet.ServersDown, 0.5).Step();
        for (var path = 0; path < 8; path++)
        {
            var answered = 1 - Math.Min(pool.LostInFlight.Span[path] / pool.Attempts.Span[path], 1);
            Assert.InRange(answered, 0, 0.8);
            Assert.Equal(answered, pool.Availability.Span[path], 1e-9);
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_request_is_served_rejected_lost_or_queued() =>
        Gen.Select(Gen.Enum<LoadBalancingPolicy>(), Gen.Double[20, 600], Gen.Double[0, 1], Gen.Bool).Sample(
            (policy, load, down, exact) =>
        {
            var pool = new ServicePool(Gateway with
            {
                Dispatch = Gateway.Dispatch with { Policy = policy },
                Traffic = Gateway.Traffic with { BaseLoad = new(load) },
                Serving = Gateway.Serving with { QueueLimit = new(20) },
                Fleet = Gateway.Fleet with { Mtbf = new(600), Mttr = new(20) },
                Resolution = exact ? ServicePool.QueueModel.Auto : ServicePool.QueueModel.MeanField,
            });
            var harness = Run(pool, paths: 8);
            double arrived = 0;
            double departed = 0;
            for (var tick = 0; tick < 60; tick++)
            {
                harness.Set(pool.ServerFleet.ServersDown, tick is > 20 and < 40 ? down : 0).Step();
                arrived += pool.Attempts.Span[3];
                departed += pool.Served.Span[3] + pool.Rejected.Span[3] + pool.LostInFlight.Span[3];
                Assert.True(pool.Served.Span[3] <= 160 + 5 * Math.Sqrt(160), "served requests exceed the capacity");
            }

            Assert.Equal(arrived, departed + pool.Waiting.Span[3], 1e-9 * arrived);
        }, iter: 60);

    [Fact]
    [Trait("Length", "Long")]
    public void More_servers_reject_fewer_requests_under_the_same_traffic()
    {
        double Rejected(int servers)
        {
            var pool = new ServicePool(Gateway with
            {
                Fleet = Gateway.Fleet with { Servers = new(servers) },
                Traffic = Gateway.Traffic with { BaseLoad = new(170) },
                Serving = Gateway.Serving with { QueueLimit = new(20) },
                Dispatch = Gateway.Dispatch with { Policy = LoadBalancingPolicy.JoinShortestQueue },
            });
            return Total(pool, Run(pool, paths: 32), ticks: 100, s => s.Rejected);
        }

        Assert.True(Rejected(12) < Rejected(9) && Rejected(9) < Rejected(7) && Rejected(7) < Rejected(4));
    }

    [Fact]
    public void Hedging_lowers_tail_latency_at_low_load_and_raises_it_at_high_load()
    {
        double P99(double hedge, double load)
        {
            var pool = new ServicePool(Gateway with
            {
                Serving = Gateway.Serving with { Hedge = new(hedge) },
                Traffic = Gateway.Traffic with { BaseLoad = new(load) },
                Retry = Gateway.Retry with { Timeout = new(60) },
            });
            var harness = Run(pool, paths: 32).Step(60);
            return Total(pool, harness, ticks: 60, s => s.P99) / (60 * 32);
        }

        Assert.True(P99(hedge: 0.05, load: 60) < 0.95 * P99(hedge: 0, load: 60));
        Assert.True(P99(hedge: 0.5, load: 140) > P99(hedge: 0, load: 140));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, 0.5, 0.1)]
    [InlineData(1, 0.5, 1)]
    [InlineData(1, 0.5, 20)]
    [InlineData(10, 8, 0.1)]
    [InlineData(10, 8, 1)]
    [InlineData(10, 8, 20)]
    public void Utilisation_equals_load_divided_by_capacity_for_any_tick_length(
        double servers, double load, double tick)
    {
        var pool = new ServicePool(Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(servers) },
            Traffic = Steady.Traffic with { BaseLoad = new(load) },
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.CentralQueue },
        });
        var sum = 0.0;
        var ticks = (int)(2000 / tick);
        var harness = Run(pool, paths: 64, tick).Step(ticks / 10);
        for (var i = 0; i < ticks; i++)
        {
            harness.Step();
            sum += pool.Utilisation.Span.ToArray().Average() / ticks;
        }

        Assert.Equal(load / servers, sum, 0.01);
    }
}
