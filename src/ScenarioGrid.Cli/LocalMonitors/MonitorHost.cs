using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Local;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.LocalMonitors;

/// <summary>The part of <c>ui</c> that runs the registered instances and monitors of a state folder.</summary>
/// <remarks>The silo starts in the background, and only once a command has created the folder. A user without monitors
/// therefore gets no silo and no files.</remarks>
/// <param name="stateFolder">The state folder.</param>
/// <param name="runs">The folder in which the runs of monitors are saved.</param>
/// <param name="catalog">The kinds that instances may have.</param>
/// <param name="report">Receives messages for the user.</param>
internal sealed class MonitorHost(string stateFolder, string runs, ComponentCatalog catalog, Action<string> report)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The time for which completed runs are still saved after Ctrl-C.</summary>
    private static readonly TimeSpan SaveTimeout = TimeSpan.FromSeconds(10);

    private volatile Task<FolderSilo>? _silo;

    /// <summary>Registers the services for the pages. They are null until the state folder exists.</summary>
    public void AddServices(IServiceCollection services)
    {
        services.AddTransient(_ => WaitForSilo()?.Registry!);
        services.AddTransient(_ => WaitForSilo()?.Monitors!);
    }

    /// <summary>Runs the silo until it is cancelled.</summary>
    /// <param name="readOptions">Reads the settings. It is called when the silo starts.</param>
    /// <param name="stop">Stops the silo.</param>
    /// <exception cref="OperationCanceledException">The silo was stopped.</exception>
    public async Task RunAsync(Func<MonitoringOptions> readOptions, CancellationToken stop)
    {
        using var folder = await LockAsync(stop);
        var options = readOptions();
        var store = UserCache.OpenSimulations();
        _silo = Task.Run(() => FolderSilo.StartAsync(folder, catalog, options, store), CancellationToken.None);
        await using var silo = await _silo;
        report($"The monitors in {stateFolder} are running.");
        await WarnOfMissingConnectionsAsync(silo, options);

        var archiver = new RunArchiver(silo.Campaigns, catalog, runs, report);
        using var abandon = new CancellationTokenSource();
        await using var registration = stop.Register(() => abandon.CancelAfter(SaveTimeout));
        while (!stop.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await archiver.SaveAsync(TimeProvider.System.GetUtcNow(), abandon.Token);
        }

        stop.ThrowIfCancellationRequested();
    }

    /// <summary>Reports the endpoints and webhooks that are in use, but that this process does not know.</summary>
    private async Task WarnOfMissingConnectionsAsync(FolderSilo silo, MonitoringOptions options)
    {
        var instances = await silo.Registry.ListInstancesAsync(Caller.Local);
        var monitors = await silo.Monitors.ListAsync(Caller.Local);
        var endpoints = instances.Select(instance => instance.Refresh?.Schedule.Endpoint).OfType<string>();
        var webhooks = monitors.SelectMany(monitor => monitor.Webhooks);
        string[] missing = [.. endpoints.Except(options.Endpoints.Keys), .. webhooks.Except(options.Webhooks.Keys)];
        if (missing.Length > 0)
        {
            report($"warning: these endpoints and webhooks are in use but not configured: {string.Join(", ", missing)}."
                + " Their refreshes fail and their alerts are not sent. Start 'ui' with --connections-file.");
        }
    }

    /// <summary>Returns the silo, or null if there is none. A page must not report that there are no monitors while
    /// the silo starts, and a service factory cannot be asynchronous, so this method blocks during the start.</summary>
    private FolderSilo? WaitForSilo() => _silo?.GetAwaiter().GetResult();

    /// <summary>Waits until the state folder exists and no other process uses it.</summary>
    private async Task<StateFolder> LockAsync(CancellationToken stop)
    {
        while (!StateFolder.Exists(stateFolder))
        {
            await Task.Delay(PollInterval, stop);
        }

        var hasReported = false;
        while (true)
        {
            if (StateFolder.TryLock(stateFolder) is { } folder)
            {
                return folder;
            }

            if (!hasReported && StateFolder.ReadAccess(stateFolder) is not null)
            {
                report($"Another 'ui' runs and shows the monitors in {stateFolder}. This one takes over when it ends.");
                hasReported = true;
            }

            await Task.Delay(LocalMonitoring.LockInterval, stop);
        }
    }
}
