using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using ScenarioGrid.Models.Tests.Formulas.Queueing;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

[Trait("Run", "Nightly")]
public class RetryQueueTests
{
    /// <summary>
    /// The pool is overloaded for a minute. Without an effective retry budget it never recovers, although the load
    /// returns to below its capacity. With a budget it recovers.
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(10, true)]
    [InlineData(0.1, false)]
    public void Retries_without_a_budget_cause_a_metastable_failure(double budget, bool isMetastable)
    {
        var pool = new ServicePool(Gateway with
        {
            Traffic = Gateway.Traffic with { BaseLoad = new(130) },
            Retry = Gateway.Retry with { Timeout = new(0.5), RetryBudget = new(budget), Backoff = new(0.05) },
            Serving = Gateway.Serving with { Priority = QueueDiscipline.Fifo },
        });
        var harness = Run(pool, paths: 16).Step(60);
        Assert.Equal(0, pool.Metastable.Span.ToArray().Sum());
        harness.Set(pool.Traffic.LoadMultiple, 4).Step(60).Set(pool.Traffic.LoadMultiple, 1).Step(700);
        var stuck = pool.Metastable.Span.ToArray().Average();
        var recovery = pool.RecoveryTime.Span.ToArray().Average();
        Assert.True(
            isMetastable ? stuck == 1 && recovery >= 700 : stuck == 0 && recovery < 100,
            $"metastable share {stuck}, recovery time {recovery} s");
        if (isMetastable)
        {
            Assert.Equal(4 * 130, pool.Arrivals.Span.ToArray().Average(), 60.0);
        }
    }

    /// <summary>The server runs at half its capacity, so it would never be overloaded without retries.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void The_time_to_a_retry_storm_matches_a_discrete_event_simulation()
    {
        const double End = 2000;
        const double CollapseDelay = 2;
        var random = new Random(1);
        var expected = Enumerable.Range(0, 400).Average(_ => RetrySimulation.TimeToCollapse(
            1, isOneLine: true, 100, 50, timeout: 0.1, backoff: 0.1, retries: 3, CollapseDelay, End, random));
        var pool = new ServicePool(Steady with
        {
            Fleet = Steady.Fleet with { Servers = new(1) },
            Serving = Steady.Serving with { ServiceRate = new(100) },
            Traffic = Steady.Traffic with { BaseLoad = new(50) },
            Retry = Steady.Retry with
            {
                Timeout = new(0.1),
                Backoff = new(0.1),
                Retries = new(3),
                RetryBudget = new(10),
            },
        });
        var harness = Run(pool, paths: 256);
        var times = Enumerable.Repeat(End, harness.Paths).ToArray();
        for (var second = 0; second < End && times.Contains(End); second++)
        {
            harness.Step();
            for (var path = 0; path < times.Length; path++)
            {
                if (pool.Waiting.Span[path] > 100 * CollapseDelay)
                {
                    times[path] = Math.Min(times[path], second);
                }
            }
        }

        Assert.InRange(times.Average(), expected / 1.4, expected * 1.4);
    }
}
