using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using ScenarioGrid.Models.Tests.Formulas.Queueing;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

/// <summary>Compares the request-by-request simulation with known results of queueing theory.</summary>
[Trait("Run", "Nightly")]
public class RequestQueuesTests
{
    private static void AssertMeanRequests(double expected, ServicePool.Parameters p)
    {
        var (mean, error) = MeasureRequestCount(p);
        Assert.True(Math.Abs(mean - expected) < 4 * error, $"mean {mean}, expected {expected}, standard error {error}");
        Assert.True(error < 0.05 * expected, $"the standard error {error} is too large to test {expected}");
    }

    /// <summary>By Little's law, the mean number of requests is the arrival rate times (wait + service time).</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void The_central_queue_matches_Erlang_C() => AssertMeanRequests(
        3.2 * (1 + Erlang.MeanWait(4, 3.2, 1)), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.CentralQueue },
        });

    [Fact]
    [Trait("Length", "Long")]
    public void Random_selection_matches_independent_single_server_queues() => AssertMeanRequests(
        3.2 * SingleServer.MeanTime(0.8, 1), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.Random },
        });

    [Fact]
    [Trait("Length", "Long")]
    public void Round_robin_matches_queues_with_Erlang_arrivals() => AssertMeanRequests(
        3.2 * RoundRobinQueue.MeanTime(0.8, 4, 1), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.RoundRobin },
        });

    [Fact]
    public void Joining_the_shorter_of_two_queues_matches_its_Markov_chain() => AssertMeanRequests(
        1.4 * ShortestOfTwo.MeanTime(0.7),
        Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(2) },
            Traffic = Steady.Traffic with { BaseLoad = new(1.4) },
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.JoinShortestQueue },
        });

    [Theory]
    [InlineData(4)]
    [InlineData(0.25)]
    public void A_single_server_matches_the_Pollaczek_Khinchine_formula(double variability) => AssertMeanRequests(
        0.7 * (1 + SingleServer.WaitOverService(0.7, variability)),
        Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.7) },
            Serving = Steady.Serving with { ServiceVariability = new(variability) },
        });

    [Fact]
    [Trait("Length", "Long")]
    public void Two_choices_match_the_reference_simulation() => AssertMeanRequests(
        3.2 * ChoiceSimulation.MeanTime(4, 2, 0.8, 8_000_000), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.PowerOfD },
        });

    [Fact]
    public void A_finite_queue_matches_its_blocking_probability()
    {
        var pool = new ServicePool(Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.9) },
            Serving = Steady.Serving with { QueueLimit = new(10) },
        });
        var harness = Run(pool, paths: 64, seconds: 20).Step(20);
        double attempts = 0;
        double rejected = 0;
        for (var tick = 0; tick < 1000; tick++)
        {
            harness.Step();
            attempts += pool.Attempts.Span.ToArray().Sum();
            rejected += pool.Rejected.Span.ToArray().Sum();
        }

        Assert.Equal(SingleServer.BlockingProbability(0.9, 10), rejected / attempts, 0.0015);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void No_policy_outperforms_the_central_queue()
    {
        var (best, error) = MeasureRequestCount(Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.CentralQueue },
        }, paths: 32, ticks: 300);
        foreach (var policy in Enum.GetValues<LoadBalancingPolicy>())
        {
            var (mean, policyError) = MeasureRequestCount(
                Steady with { Dispatch = Steady.Dispatch with { Policy = policy } },
                paths: 32, ticks: 300);
            Assert.True(mean > best - 4 * (error + policyError), $"{policy}: {mean} against {best}");
        }
    }

    [Fact]
    public void No_server_is_idle_while_the_central_queue_holds_requests()
    {
        var pool = new ServicePool(Gateway with
        {
            Dispatch = Gateway.Dispatch with { Policy = LoadBalancingPolicy.CentralQueue },
            Traffic = Gateway.Traffic with { BaseLoad = new(155) },
        });
        var harness = Run(pool, paths: 16);
        var waited = 0;
        for (var tick = 0; tick < 200; tick++)
        {
            harness.Step();
            for (var path = 0; path < 16; path++)
            {
                var queued = pool.RequestQueues.CentralQueue.Span[path];
                waited += queued > 0 ? 1 : 0;
                for (var row = 0; row < 8; row++)
                {
                    Assert.True(queued == 0 || pool.LoadBalancer.Jobs.AllRows[row * 16 + path] == 1);
                }
            }
        }

        Assert.True(waited > 100);
    }

    [Fact]
    public void Priority_lowers_the_tail_latency_of_critical_requests()
    {
        double P99(QueueDiscipline order)
        {
            var pool = new ServicePool(Gateway with
            {
                Serving = Gateway.Serving with { Priority = order },
                Traffic = Gateway.Traffic with { BaseLoad = new(150) },
                Retry = Gateway.Retry with { Timeout = new(60) },
            });
            var harness = Run(pool, paths: 32).Step(60);
            return Total(pool, harness, ticks: 60, s => s.CriticalP99) / (60 * 32);
        }

        Assert.True(P99(QueueDiscipline.CriticalFirst) < 0.6 * P99(QueueDiscipline.Fifo));
    }
}
