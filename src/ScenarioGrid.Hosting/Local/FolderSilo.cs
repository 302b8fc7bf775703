using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Runtime.Hosting;
using Orleans.Storage;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Hosting;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Local;

/// <summary>A silo inside this process that keeps registered instances and monitors in a state folder.</summary>
/// <remarks>It hosts the same grains as a cluster. Its job store is in memory, so campaigns end with the process.
/// </remarks>
public sealed class FolderSilo : IAsyncDisposable
{
    /// <summary>The time for which the silo waits for running work when it stops.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The limits of the API. Its only user owns the process, so they do not restrict the rate.</summary>
    private static readonly HttpLimits Limits = new() { RequestsPerSecond = 100_000, SubmitsPerMinute = 100_000 };

    private readonly IHost _host;
    private readonly StateFolder _folder;

    private FolderSilo(IHost host, StateFolder folder)
    {
        _host = host;
        _folder = folder;
    }

    public ICampaignService Campaigns => _host.Services.GetRequiredService<ICampaignService>();

    public IRegistryService Registry => _host.Services.GetRequiredService<IRegistryService>();

    public IMonitorService Monitors => _host.Services.GetRequiredService<IMonitorService>();

    /// <summary>Starts the silo.</summary>
    /// <remarks>Unless <see cref="MonitoringOptions.IsStorageOnly"/> is set, the silo runs the monitors and serves the
    /// HTTP API on a free loopback port. <see cref="StateFolder.ReadAccess"/> returns its address and token.</remarks>
    /// <param name="folder">The state folder. The silo takes ownership of it.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="options">The settings for registered instances and monitors.</param>
    /// <param name="store">The paths that need not be simulated again. May be null.</param>
    public static async Task<FolderSilo> StartAsync(
        StateFolder folder, ComponentCatalog catalog, MonitoringOptions options, SimulationStore? store = null)
    {
        IHost? host = null;
        try
        {
            var token = options.IsStorageOnly ? null : folder.CreateToken();
            host = Build(folder, catalog, options, store ?? SimulationStore.None);
            await host.StartAsync();
            if (token is not null)
            {
                folder.PublishAccess(HttpApi.GetUrl(host)!, token);
            }

            return new FolderSilo(host, folder);
        }
        catch
        {
            host?.Dispose();
            folder.Dispose();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        using var folder = _folder;
        using var host = _host;
        folder.WithdrawAccess();
        await host.StopAsync();
    }

    private static IHost Build(
        StateFolder folder, ComponentCatalog catalog, MonitoringOptions options, SimulationStore store)
    {
        if (options.IsStorageOnly)
        {
            var hostBuilder = Host.CreateEmptyApplicationBuilder(new() { DisableDefaults = true });
            AddSilo(hostBuilder, folder, catalog, options);
            return hostBuilder.Build();
        }

        var builder = WebApplication.CreateEmptyBuilder(new());
        AddSilo(builder, folder, catalog, options);
        builder.Services.AddSingleton(store);
        builder.Services.AddSingleton<ILoginStore, LoginStore>();
        builder.AddHttpApi(new HttpSettings(IPAddress.Loopback, 0, folder.TokensFile) { Limits = Limits });
        return builder.Build().UseHttpApi();
    }

    private static void AddSilo(
        IHostApplicationBuilder builder, StateFolder folder, ComponentCatalog catalog, MonitoringOptions options)
    {
        var grains = Path.Combine(folder.FullPath, "grains");
        var services = builder.Services;
        services.Configure<HostOptions>(o => o.ShutdownTimeout = ShutdownTimeout);
        services.AddSingleton<IReminderTable>(new FileReminderTable(Path.Combine(folder.FullPath, "reminders")));
        services.AddSingleton<IGrainStorageSerializer, OrleansGrainStorageSerializer>();
        services.AddGrainStorage(Orleans.Providers.ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME,
            (provider, _) => ActivatorUtilities.CreateInstance<FileGrainStorage>(provider, grains));
        if (options.IsStorageOnly)
        {
            services.AddSingleton<IOutgoingGrainCallFilter, ReminderSuppressionFilter>();
        }

        var workers = options.IsStorageOnly ? 0 : Environment.ProcessorCount;
        EmbeddedGrid.AddSilo(
            builder, silo => silo.AddReminders().AddScenarioGrid(catalog, workers).AddMonitoring(options));
    }
}
