using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Hosting.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting;

/// <summary>
/// The service that logs when the Redis configuration changes so that it can lose acknowledged writes.
/// </summary>
/// <param name="redis">The connection of the job store.</param>
/// <param name="time">The clock.</param>
/// <param name="log">The logger.</param>
internal sealed class RedisSafetyMonitor(
    IConnectionMultiplexer redis, TimeProvider time, ILogger<RedisSafetyMonitor> log)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private string? _lastProblem;

    /// <summary>Checks the configuration once, and logs any change.</summary>
    public async Task CheckAsync()
    {
        string? problem;
        try
        {
            problem = await RedisSafety.CheckAsync(redis);
        }
        catch (Exception e) when (RedisErrors.IsRedisError(e))
        {
            // The store monitor logs the outage.
            return;
        }

        if (problem != _lastProblem && problem is not null)
        {
            log.LogCritical("UNSAFE_STORE: {Problem}; until then results may be lost", problem);
        }
        else if (problem != _lastProblem)
        {
            log.LogInformation("the Redis configuration is durable again");
        }

        _lastProblem = problem;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            await CheckAsync();
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
}
