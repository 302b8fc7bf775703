using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Tests.Formulas.Queueing;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Parts.Services;

/// <summary>Request by request, against queues that are known.</summary>
public class RequestQueuesTests
{
    private static void Holds(double expected, ServicePool.Parameters p)
    {
        var (mean, error) = Requests(p);
        Assert.True(Math.Abs(mean - expected) < 4 * error, $"{mean} against {expected}, standard error {error}");
        Assert.True(error < 0.05 * expected, $"standard error {error} of {expected} proves nothing");
    }

    /// <summary>Little: requests are arrivals times (wait + service).</summary>
    [Fact]
    public void One_line_for_all_waits_as_Erlang_C_says() => Holds(
        3.2 * (1 + Erlang.MeanWait(4, 3.2, 1)), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = Dispatch.CentralQueue },
        });

    [Fact]
    public void Random_dispatch_is_single_servers() => Holds(
        3.2 * SingleServer.MeanTime(0.8, 1), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = Dispatch.Random },
        });

    [Fact]
    public void Turns_are_servers_with_Erlang_arrivals() => Holds(
        3.2 * TurnQueue.MeanTime(0.8, 4, 1), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = Dispatch.RoundRobin },
        });

    [Fact]
    public void The_shorter_of_two_queues_equals_its_Markov_chain() => Holds(
        1.4 * ShortestOfTwo.MeanTime(0.7),
        Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(2) },
            Traffic = Steady.Traffic with { BaseLoad = new(1.4) },
            Dispatch = Steady.Dispatch with { Policy = Dispatch.JoinShortestQueue },
        });

    [Theory]
    [InlineData(4)]
    [InlineData(0.25)]
    public void Services_of_any_variation_wait_as_Pollaczek_and_Khinchine_say(double variability) => Holds(
        0.7 * (1 + SingleServer.WaitOverService(0.7, variability)),
        Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.7) },
            Serving = Steady.Serving with { ServiceVariability = new(variability) },
        });

    [Fact]
    public void Two_choices_equal_the_slow_simulation() => Holds(
        3.2 * ChoiceSimulation.MeanTime(4, 2, 0.8, 8_000_000), Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = Dispatch.PowerOfD },
        });

    [Fact]
    public void A_full_line_rejects_as_its_closed_form_says()
    {
        var pool = new ServicePool(Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1) },
            Traffic = Steady.Traffic with { BaseLoad = new(0.9) },
            Serving = Steady.Serving with { QueueLimit = new(10) },
        });
        var harness = Run(pool, 64, 20).Step(20);
        double tries = 0, rejected = 0;
        for (var tick = 0; tick < 1000; tick++)
        {
            harness.Step();
            tries += pool.Tries.Span.ToArray().Sum();
            rejected += pool.Rejected.Span.ToArray().Sum();
        }

        Assert.Equal(SingleServer.Loss(0.9, 10), rejected / tries, 0.0015);
    }

    [Fact]
    public void No_policy_beats_one_line_for_all()
    {
        var (best, error) = Requests(Steady with
        {
            Dispatch = Steady.Dispatch with { Policy = Dispatch.CentralQueue },
        }, paths: 32, ticks: 300);
        foreach (var policy in Enum.GetValues<Dispatch>())
        {
            var (mean, other) = Requests(Steady with { Dispatch = Steady.Dispatch with { Policy = policy } },
                paths: 32, ticks: 300);
            Assert.True(mean > best - 4 * (error + other), $"{policy}: {mean} against {best}");
        }
    }

    [Fact]
    public void No_server_idles_while_the_one_line_waits()
    {
        var pool = new ServicePool(Gateway with
        {
            Dispatch = Gateway.Dispatch with { Policy = Dispatch.CentralQueue },
            Traffic = Gateway.Traffic with { BaseLoad = new(155) },
        });
        var harness = Run(pool, 16);
        var waited = 0;
        for (var tick = 0; tick < 200; tick++)
        {
            harness.Step();
            for (var path = 0; path < 16; path++)
            {
                var line = pool.RequestQueues.Line.Span[path];
                waited += line > 0 ? 1 : 0;
                for (var row = 0; row < 8; row++)
                {
                    Assert.True(line == 0 || pool.Dispatcher.Jobs.AllRows[row * 16 + path] == 1);
                }
            }
        }

        Assert.True(waited > 100);
    }

    [Fact]
    public void Critical_requests_overtake()
    {
        double P99(ServiceOrder order)
        {
            var pool = new ServicePool(Gateway with
            {
                Serving = Gateway.Serving with { Priority = order },
                Traffic = Gateway.Traffic with { BaseLoad = new(150) },
                Retry = Gateway.Retry with { Timeout = new(60) },
            });
            var harness = Run(pool, 32).Step(60);
            return Total(pool, harness, 60, s => s.CriticalP99) / (60 * 32);
        }

        Assert.True(P99(ServiceOrder.CriticalFirst) < 0.6 * P99(ServiceOrder.Fifo));
    }
}
