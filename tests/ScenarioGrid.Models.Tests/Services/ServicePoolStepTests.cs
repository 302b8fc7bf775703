using ScenarioGrid.Models.Services;

namespace ScenarioGrid.Models.Tests.Services;

public class ServicePoolStepTests
{
    [Fact]
    public void The_tail_latency_does_not_fall_with_the_tick()
    {
        static double TailLatency(double seconds)
        {
            var pool = new ServicePool(new()
            {
                Serving = new() { ServiceRate = new(10) },
                Traffic = new() { BaseLoad = new(7), BurstMultiple = new(1) },
                Retry = new() { Retries = new(0) },
                Fleet = new() { Servers = new(1) },
            });
            new Harness(pool, paths: 1024, seconds).Start().Step((int)(20 / seconds));
            return pool.P99.Mean();
        }

        var expected = TailLatency(0.1);
        Assert.Equal(expected, TailLatency(1), 0.08 * expected);
    }

    // Ticks of 4 s use the mean-field model, and the others simulate individual requests.
    [Fact]
    public void An_overloaded_pool_conserves_requests_across_changes_of_tick_and_of_queue_model()
    {
        var pool = new ServicePool(new()
        {
            Serving = new() { ServiceRate = new(40), QueueLimit = new(60) },
            Traffic = new() { BaseLoad = new(100), BurstMultiple = new(1) },
            Fleet = new() { Servers = new(2) },
        });
        var harness = new Harness(pool, seconds: 1).Start();
        var waiting = 0.0;
        foreach (var seconds in (double[])[1, 0.01, 4, 0.5, 0.05, 4, 1])
        {
            harness.SetTickLength(seconds);
            for (var tick = 0; tick < 8; tick++)
            {
                harness.Step();
                waiting += pool.Attempts.Span[0] - pool.Served.Span[0] - pool.Rejected.Span[0];
                Assert.Equal(waiting, pool.Waiting.Span[0], 1e-6);
                Assert.All(pool.RetryQueue.Pending.AllRows.ToArray(), pending => Assert.True(pending >= 0));
            }
        }

        Assert.InRange(waiting, 80, 120);
    }
}
