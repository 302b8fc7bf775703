using ScenarioGrid.Models.Services;
using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Tests.Services;

/// <summary>Helpers that run a service pool in isolation.</summary>
internal static class PoolRig
{
    /// <summary>
    /// Servers that complete one request per second under a steady load, without failures, limits, priorities or
    /// network delay.
    /// </summary>
    internal static readonly ServicePool.Parameters Steady = new()
    {
        Fleet = new() { Servers = new(4), Mtbf = new(3.2e9), CompromiseRate = new(0) },
        Serving = new() { ServiceRate = new(1), QueueLimit = new(10_000), Priority = QueueDiscipline.Fifo },
        Traffic = new() { BaseLoad = new(3.2), BurstMultiple = new(1) },
        Dispatch = new()
        {
            ReportDelay = new(0),
            LocalRoundTrip = new(0),
            InterRegionRoundTrip = new(0),
            Regions = new(1),
        },
        Retry = new() { Timeout = new(3600), Retries = new(0) },
        Resolution = ServicePool.QueueModel.Auto,
    };

    /// <summary>Eight servers of 20 requests per second each, at 60 % load and with retries.</summary>
    internal static readonly ServicePool.Parameters Gateway = Steady with
    {
        Fleet = Steady.Fleet with { Servers = new(8) },
        Serving = Steady.Serving with
        {
            ServiceRate = new(20), QueueLimit = new(200), Priority = QueueDiscipline.CriticalFirst,
        },
        Traffic = Steady.Traffic with { BaseLoad = new(96) },
        Retry = Steady.Retry with { Timeout = new(1), Retries = new(3) },
        Dispatch = Steady.Dispatch with { Policy = LoadBalancingPolicy.PowerOfD },
        Resolution = ServicePool.QueueModel.Auto,
    };

    /// <summary>Runs the given number of ticks, and sums a lane over all paths before each tick.</summary>
    internal static double Total(ServicePool pool, Harness harness, int ticks, Func<ServicePool, Lane> lane)
    {
        var sum = 0.0;
        harness.Step(ticks, _ => sum += lane(pool).Span.ToArray().Sum());
        return sum;
    }

    /// <summary>
    /// Returns the time average of the number of requests in the pool, and its standard error across paths.
    /// </summary>
    internal static (double Mean, double Error) MeasureRequestCount(
        ServicePool.Parameters p, int paths = 64, int ticks = 600, double seconds = 20)
    {
        var pool = new ServicePool(p);
        var harness = Run(pool, paths, seconds).Step(ticks / 10);
        var sums = new double[harness.Paths];
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Step();
            for (var path = 0; path < sums.Length; path++)
            {
                sums[path] += pool.Waiting.Span[path] / ticks;
            }
        }

        var mean = sums.Average();
        var variance = sums.Sum(s => (s - mean) * (s - mean)) / (sums.Length - 1);
        return (mean, Math.Sqrt(variance / sums.Length));
    }

    internal static Harness Run(ServicePool pool, int paths = 8, double seconds = 1, ulong seed = 1) =>
        new Harness(pool, paths, seconds, seed: seed).Set(pool.ChainIsUp, 1).Set(pool.Traffic.LoadMultiple, 1).Start();
}
