using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Silo.Store;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>Says when the settings of Redis are changed so that it may lose what it answered.</summary>
/// <param name="redis">The ledger's connection.</param>
/// <param name="time">The clock.</param>
/// <param name="log">Log.</param>
public sealed class RedisSafetyMonitor(IConnectionMultiplexer redis, TimeProvider time, ILogger<RedisSafetyMonitor> log)
    : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(10);

    private string? _said;

    /// <summary>Looks once.</summary>
    public async Task LookAsync()
    {
        string? problem;
        try
        {
            problem = await RedisSafety.ProblemAsync(redis);
        }
        catch (Exception e) when (RedisFault.Is(e))
        {
            // The pulse says that the store is silent.
            return;
        }

        if (problem != _said && problem is not null)
        {
            log.LogCritical("UNSAFE_STORE: {Problem}; until then results may be lost", problem);
        }
        else if (problem != _said)
        {
            log.LogInformation("Redis keeps what it answers again");
        }

        _said = problem;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, time);
        do
        {
            await LookAsync();
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
}
