using ScenarioGrid.Client.Redis;
using ScenarioGrid.Hosting.Settings;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Redis;

/// <summary>The wait for Redis at start-up. Without Redis, a silo can neither join its cluster nor get work.</summary>
internal static class RedisStartupWait
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>Waits until Redis is usable, then connects.</summary>
    /// <param name="options">The Redis options.</param>
    /// <param name="time">The clock.</param>
    /// <param name="report">Receives one line for each new problem, and one if the wait times out.</param>
    /// <returns>The connection, or null if Redis did not become usable within a minute.</returns>
    /// <exception cref="SettingException">The server is a Sentinel or a node of a Redis Cluster.</exception>
    public static async Task<IConnectionMultiplexer?> ConnectAsync(
        ConfigurationOptions options, TimeProvider time, Action<string> report)
    {
        var started = time.GetTimestamp();
        var address = string.Join(", ", options.EndPoints.Select(RedisOptions.FormatEndpoint));
        string? lastProblem = null;
        while (await ProbeAsync(options) is { } problem)
        {
            if (time.GetElapsedTime(started) >= MaxWait)
            {
                report($"scenariogrid silo: Redis at {address} {problem}; gave up after {MaxWait.TotalSeconds:0} s");
                return null;
            }

            if (problem != lastProblem)
            {
                report($"scenariogrid silo: Redis at {address} {problem}; retrying for {MaxWait.TotalSeconds:0} s");
                lastProblem = problem;
            }

            await Task.Delay(RetryDelay, time);
        }

        return await ConnectionMultiplexer.ConnectAsync(options);
    }

    private static async Task<string?> ProbeAsync(ConfigurationOptions options)
    {
        var problem = await RedisProbe.FindProblemAsync(options);
        return await RedisSafety.FindUnsupportedModeAsync(options) is { } unsupported
            ? throw new SettingException(unsupported)
            : problem;
    }
}
