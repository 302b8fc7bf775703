using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Hosting;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting;

/// <summary>
/// The entry point of a silo. It reads the settings, waits for Redis, joins the cluster and runs until it is stopped.
/// </summary>
public static class SiloProgram
{
    /// <summary>The pool's threads that start without delay. The runtime's default is one per core.</summary>
    private const int MinPoolThreads = 16;

    private const string Usage = """
        usage: scenariogrid silo [settings]              run a silo until it receives SIGTERM
               scenariogrid silo --show-config           print the settings and their origins
               scenariogrid silo --new-certificate FILE  create the certificate of a cluster, unless the file exists
               scenariogrid silo --health URL            exit with 0 if the URL returns status 200, otherwise with 1
        """;

    /// <summary>Runs a silo.</summary>
    /// <param name="args">The command-line arguments.</param>
    /// <param name="catalog">The built-in kinds. The kinds of plug-ins are added to them.</param>
    /// <param name="features">The features of the image, or null if this program lacks them.</param>
    /// <returns>An exit code from <see cref="SiloExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] args, ComponentCatalog catalog, IServerFeatures? features = null)
    {
        if (args is ["--help" or "-h"])
        {
            await Console.Out.WriteLineAsync(Usage + Environment.NewLine + SettingTable.FormatHelp());
            return SiloExitCode.Ok;
        }

        if (args is ["--health", var address])
        {
            return await HealthCheck.RunAsync(address);
        }

        if (args is ["--new-certificate", ..])
        {
            return await CertificateCommand.RunAsync(args[1..], Console.Error);
        }

        var showConfig = args.Contains("--show-config");
        try
        {
            var flags = args.Where(a => a != "--show-config").ToArray();
            var source = SettingSource.Read(flags, Environment.GetEnvironmentVariable, SettingSource.FileName);
            var settings = SiloSettings.From(source);
            catalog = PluginLoader.Load(catalog, PluginLoader.SplitPaths(source.GetText(Setting.Plugin)));
            if (showConfig)
            {
                await Console.Out.WriteLineAsync(SettingTable.FormatValues(source, settings));
                return SiloExitCode.Ok;
            }

            if (features is null && settings.Http is { HasDashboard: true })
            {
                var setting = Setting.OrleansDashboard;
                throw new SettingException($"{setting.Key} ({setting.Environment}) is not part of the command-line "
                    + "tool; set it to false, or run the silo's image or the project src/ScenarioGrid.Silo");
            }

            AccessCheck.EnsureProtected(settings);
            PortCheck.EnsureFree(settings);
            return await StartAsync(settings, catalog, features);
        }
        catch (Exception e) when (e is SettingException or PluginException)
        {
            await Console.Error.WriteLineAsync($"scenariogrid silo: {e.Message}");
            return SiloExitCode.Settings;
        }
    }

    private static async Task<int> StartAsync(
        SiloSettings settings, ComponentCatalog catalog, IServerFeatures? features)
    {
        // Parsing a campaign occupies a thread of the pool, and must not delay requests, probes or the store's replies.
        ThreadPool.GetMinThreads(out var poolThreads, out var completionThreads);
        ThreadPool.SetMinThreads(Math.Max(poolThreads, MinPoolThreads), completionThreads);

        var options = settings.CreateRedisOptions();
        var redis = await RedisStartupWait.ConnectAsync(options, TimeProvider.System, Console.Error.WriteLine);
        if (redis is null)
        {
            return SiloExitCode.StoreDown;
        }

        if (await CheckStoreAsync(redis, settings) is { } problem)
        {
            await redis.DisposeAsync();
            await Console.Error.WriteLineAsync($"scenariogrid silo: {problem.Message}");
            return problem.ExitCode;
        }

        using var host = SiloHost.Build(settings, catalog, options, redis, features);
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        using var stopEvent = OperatingSystem.IsWindows() ? new StopEvent(lifetime.StopApplication) : null;
        try
        {
            await host.StartAsync();
        }
        catch (Exception) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The silo was stopped before it had joined the cluster. The parts that never started may fail to stop.
            await host.StopAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return SiloExitCode.Ok;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            await Console.Error.WriteLineAsync($"scenariogrid silo: cannot start: {StartupError.Describe(e)}");
            return SiloExitCode.LostMembership;
        }

        var shutdown = host.Services.GetRequiredService<SiloShutdown>();
        host.Services.GetRequiredService<ILogger<SiloShutdown>>().LogInformation(
            "silo {Silo} of cluster {Cluster} started with {Workers} workers; store {Store}; http {Http}",
            settings.ToString(), settings.ClusterId, settings.Workers,
            RedisOptions.FormatAddress(redis), HttpApi.GetUrl(host) ?? "none");
        await host.WaitForShutdownAsync();
        return shutdown.ExitCode;
    }

    /// <summary>Returns the reason why the silo cannot start on this store, or null.</summary>
    private static async Task<(int ExitCode, string Message)?> CheckStoreAsync(
        IConnectionMultiplexer redis, SiloSettings settings)
    {
        try
        {
            if (!settings.RedisUnsafe && await RedisSafety.CheckAsync(redis) is { } risk)
            {
                return (SiloExitCode.Settings, $"{risk}, or accept the risk by setting {Setting.RedisUnsafe.Key} "
                    + $"({Setting.RedisUnsafe.Environment}) to true");
            }

            return await RedisSafety.CheckMemoryAsync(redis) is { } full ? (SiloExitCode.StoreDown, full) : null;
        }
        catch (Exception e) when (RedisErrors.IsRedisError(e))
        {
            return (SiloExitCode.StoreDown, $"lost the connection to Redis: {e.Message}");
        }
    }
}
