using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

/// <summary>
/// Tests of admission control. The reference case Q20 is in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
[Trait("Run", "Nightly")]
public class AdmissionGateTests
{
    [Fact]
    public void The_throttled_share_matches_the_reference_value() =>
        ReferenceCases.Check("Q20", AdmissionGate.ThrottledShare(1000.0, 400.0, 2)[0]);

    [Fact]
    public void The_throttle_rejects_nothing_while_half_of_the_requests_are_accepted() =>
        Gen.Select(Gen.Double[0, 1e6], Gen.Double[0.5, 1]).Sample((requests, share) =>
            Assert.Equal(0, AdmissionGate.ThrottledShare(requests, requests * share, 2)[0]));

    // The rate limit admits a third of the load. Priority requests are not affected.
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(ServicePool.QueueModel.Auto)]
    [InlineData(ServicePool.QueueModel.MeanField)]
    public void Critical_requests_with_priority_bypass_the_rate_limit(ServicePool.QueueModel resolution)
    {
        ServicePool Limited(QueueDiscipline priority)
        {
            var pool = new ServicePool(Gateway with
            {
                Admission = Gateway.Admission with { RateLimit = new(32), BucketSize = new(32) },
                Retry = Gateway.Retry with { Retries = new(0) },
                Serving = Gateway.Serving with { CriticalShare = new(0.2), Priority = priority },
                Resolution = resolution,
            });
            Run(pool, paths: 64, seconds: 5).Step(40);
            return pool;
        }

        double Mean(Lane lane) => lane.Span.ToArray().Average();
        var priority = Limited(QueueDiscipline.CriticalFirst);
        var fifo = Limited(QueueDiscipline.Fifo);
        Assert.Equal(2.0 / 3, Mean(fifo.RejectShare), 0.02);

        // The limit applies to the 80 % that are not critical. It admits a third of the total load on top of the
        // critical requests.
        Assert.Equal(0.8 - 1.0 / 3, Mean(priority.RejectShare), 0.02);
        Assert.Equal(0, Mean(priority.CriticalRejectShare), 1e-3);
        Assert.Equal(Mean(priority.CriticalDelay), Mean(priority.Delay), 1e-3);
        Assert.Equal(Mean(fifo.RejectShare), Mean(fifo.CriticalRejectShare), 0.03);
        Assert.True(Mean(fifo.Delay) > Mean(fifo.CriticalDelay) + 0.05);
    }

    /// <summary>The result must not depend on the tick length.</summary>
    [Theory]
    [InlineData(ServicePool.QueueModel.Auto, 1)]
    [InlineData(ServicePool.QueueModel.MeanField, 1)]
    [InlineData(ServicePool.QueueModel.MeanField, 20)]
    public void The_token_bucket_admits_its_refill_rate_plus_its_capacity(
        ServicePool.QueueModel resolution, double seconds)
    {
        var pool = new ServicePool(Gateway with
        {
            Admission = Gateway.Admission with { RateLimit = new(50), BucketSize = new(100) },
            Traffic = Gateway.Traffic with { BaseLoad = new(120) },
            Retry = Gateway.Retry with { Retries = new(0) },
            Serving = Gateway.Serving with { Priority = QueueDiscipline.Fifo },
            Resolution = resolution,
        });
        var harness = Run(pool, paths: 32, seconds);

        // Total reads the lane before each tick, so the last tick is not included.
        var served = Total(pool, harness, (int)(100 / seconds) + 1, s => s.Served) / 32;
        Assert.Equal(50 * 100 + 100, served, 20.0);
    }

    /// <summary>
    /// The default gateway runs with a rate limit equal to its normal load, and with ticks of one block.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void A_load_within_the_rate_limit_is_not_rejected()
    {
        var pool = new ServicePool(new()
        {
            Admission = new() { RateLimit = new(480) },
            Traffic = new() { BurstMultiple = new(1) },
        });
        Assert.Equal(0, Total(pool, Run(pool, paths: 8, seconds: 12), ticks: 50, s => s.Rejected), 1e-6);
    }

    /// <summary>Random bursts empty a small bucket, although the mean load is within the limit.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(100, 10)]
    [InlineData(96, 20)]
    [InlineData(110, 5)]
    public void The_mean_field_model_rejects_as_many_bursts_as_the_simulation(double limit, double bucket)
    {
        double CountRejected(ServicePool.QueueModel resolution, double seconds)
        {
            var pool = new ServicePool(Gateway with
            {
                Admission = new() { RateLimit = new(limit), BucketSize = new(bucket) },
                Retry = Gateway.Retry with { Retries = new(0) },
                Serving = Gateway.Serving with { Priority = QueueDiscipline.Fifo },
                Resolution = resolution,
            });
            return Total(pool, Run(pool, paths: 8, seconds), (int)Math.Round(180 / seconds) + 1, s => s.Rejected);
        }

        // The tokens of a step come on top of the bucket, so the reference needs steps of less than one token.
        var simulated = CountRejected(ServicePool.QueueModel.Auto, seconds: 0.005);

        Assert.Equal(simulated, CountRejected(ServicePool.QueueModel.MeanField, seconds: 60), 0.25 * simulated);
    }

    /// <summary>A fifth of the load is critical and needs no tokens.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void Critical_requests_do_not_count_towards_the_rate_limit()
    {
        var pool = new ServicePool(new()
        {
            Admission = new() { RateLimit = new(400) },
            Serving = new() { CriticalShare = new(0.2) },
            Traffic = new() { BurstMultiple = new(1) },
        });
        Assert.Equal(0, Total(pool, Run(pool, paths: 8, seconds: 12), ticks: 50, s => s.Rejected), 1e-6);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_throttle_shortens_the_queues_under_extreme_overload()
    {
        double Waiting(bool throttle)
        {
            var pool = new ServicePool(Gateway with
            {
                Admission = Gateway.Admission with { Throttle = throttle },
                Traffic = Gateway.Traffic with { BaseLoad = new(1600) },
                Serving = Gateway.Serving with { Priority = QueueDiscipline.Fifo, QueueLimit = new(50) },
            });
            var harness = Run(pool, paths: 16).Step(60);
            return Total(pool, harness, ticks: 60, s => s.Waiting);
        }

        Assert.True(Waiting(true) < 0.9 * Waiting(false));
    }

    /// <summary>
    /// Once the servers have recovered, the next probe closes the breaker, even if it admits very few requests.
    /// </summary>
    [Theory]
    [InlineData(ServicePool.QueueModel.Auto, false)]
    [InlineData(ServicePool.QueueModel.Auto, true)]
    [InlineData(ServicePool.QueueModel.MeanField, false)]
    [InlineData(ServicePool.QueueModel.MeanField, true)]
    public void The_breaker_does_not_open_while_the_servers_work(ServicePool.QueueModel resolution, bool throttle)
    {
        var pool = new ServicePool(Gateway with
        {
            Admission = Gateway.Admission with { Breaker = true, Throttle = throttle },
            Traffic = Gateway.Traffic with { BaseLoad = new(5) },
            Retry = Gateway.Retry with { Retries = new(0) },
            Resolution = resolution,
            Fleet = Gateway.Fleet with { Mtbf = new(3.2e9) },
        });
        var harness = Run(pool, paths: 64).Step(10).Set(pool.ServerFleet.ServersDown, 1).Step(12);
        double[] Trips() => pool.AdmissionGate.BreakerState.AllRows[64..].ToArray();
        Assert.All(Trips(), trips => Assert.True(trips > 0));

        // The health checks take 16 s to return the servers to rotation.
        harness.Set(pool.ServerFleet.ServersDown, 0).Step(16);
        var before = Trips();
        harness.Step(200, _ => Assert.All(Trips().Zip(before), trips => Assert.True(trips.First <= trips.Second)));
        Assert.All(Trips(), trips => Assert.Equal(0, trips));
    }

    /// <summary>The rate limit rejects two thirds of the requests, but the servers are healthy.</summary>
    [Fact]
    public void The_breaker_ignores_rejections_by_the_rate_limit()
    {
        var pool = new ServicePool(Gateway with
        {
            Admission = Gateway.Admission with { Breaker = true, RateLimit = new(32), BucketSize = new(32) },
            Serving = Gateway.Serving with { Priority = QueueDiscipline.Fifo },
        });
        Run(pool, paths: 64).Step(100, _ =>
            Assert.All(pool.AdmissionGate.BreakerState.AllRows.ToArray(), x => Assert.Equal(0, x)));
    }

    [Fact]
    public void The_breaker_opens_on_failures_and_closes_after_a_successful_probe()
    {
        var pool = new ServicePool(Gateway with
        {
            Admission = Gateway.Admission with { Breaker = true },
            Traffic = Gateway.Traffic with { BaseLoad = new(60) },
            Retry = Gateway.Retry with { Retries = new(0) },
        });
        var harness = Run(pool).Step(30);
        Assert.Equal(0, pool.Rejected.Span.ToArray().Sum());
        harness.Set(pool.ServerFleet.ServersDown, 1).Step(20);
        Assert.All(Enumerable.Range(0, 8), path => Assert.True(pool.AdmissionGate.BreakerState.AllRows[8 + path] > 0));
        harness.Set(pool.ServerFleet.ServersDown, 0).Step(400);
        Assert.All(Enumerable.Range(0, 8), path => Assert.Equal(0, pool.AdmissionGate.BreakerState.AllRows[8 + path]));
        Assert.Equal(0, pool.Rejected.Span.ToArray().Sum());
    }
}
