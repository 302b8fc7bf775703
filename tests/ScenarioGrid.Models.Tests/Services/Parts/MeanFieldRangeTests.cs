using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Tests.Services.Parts;

/// <summary>The mean-field model against exact results for M/M/1 queues, at ticks of many service times.</summary>
public class MeanFieldRangeTests
{
    [Theory]
    [InlineData(0.5, 6000)]
    [InlineData(0.8, 200)]
    [InlineData(0.8, 360_000)]
    [InlineData(0.95, 6000)]
    [InlineData(0.99, 60_000)]
    public void The_latency_does_not_depend_on_the_tick(double load, double seconds)
    {
        var pool = Run(load, QueueDiscipline.Fifo, seconds);

        var expected = 1 / (1 - load);
        Assert.Equal(expected, pool.CriticalDelay[0][0], 0.02 * expected);
    }

    /// <summary>Source: Cobham (1954). Priority requests are 5 % of the load.</summary>
    [Theory]
    [InlineData(0.3)]
    [InlineData(0.8)]
    public void A_priority_request_waits_for_the_request_in_service(double load)
    {
        var pool = Run(load, QueueDiscipline.CriticalFirst, seconds: 6000);

        Assert.Equal(1 + load / (1 - 0.05 * load), pool.CriticalDelay[0][0], 0.01);
    }

    private static ServicePool Run(double load, QueueDiscipline priority, double seconds)
    {
        var steady = PoolRig.Steady;
        var pool = new ServicePool(steady with
        {
            Resolution = ServicePool.QueueModel.MeanField,
            Traffic = steady.Traffic with { BaseLoad = new(load * steady.Fleet.Servers) },
            Serving = steady.Serving with { Priority = priority },
            Dispatch = steady.Dispatch with { Policy = LoadBalancingPolicy.Random },
        });
        PoolRig.Run(pool, seconds: seconds).Step(4);
        return pool;
    }
}
