using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using Orleans.Configuration;
using Orleans.Storage;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Network;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Telemetry;
using ScenarioGrid.Hosting.Logging;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Retention;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Kernel.Components;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting;

/// <summary>Builds the host of a silo: Orleans on Redis, the ScenarioGrid services and the HTTP server.</summary>
internal static class SiloHost
{
    private const string OrleansMeter = "Microsoft.Orleans";
    private const double MinReminderReadSeconds = 5;
    private const double MaxReminderReadSeconds = 300;

    /// <summary>
    /// The time allowed for a graceful shutdown: 10 s to finish work, and the rest to leave the cluster.
    /// </summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(25);

    /// <summary>Builds a silo without starting it.</summary>
    /// <param name="settings">The silo's settings.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="options">The Redis options, with which Orleans opens its own connections.</param>
    /// <param name="redis">The connection for the job store. The host takes ownership of it.</param>
    /// <param name="features">The features of the image, or null if the settings need none.</param>
    public static IHost Build(
        SiloSettings settings, ComponentCatalog catalog, ConfigurationOptions options, IConnectionMultiplexer redis,
        IServerFeatures? features = null)
    {
        if (settings.Http is not { } http)
        {
            var hostBuilder = Host.CreateEmptyApplicationBuilder(new() { DisableDefaults = true });
            AddServices(hostBuilder, settings, catalog, options, redis, features);
            return hostBuilder.Build();
        }

        var builder = WebApplication.CreateEmptyBuilder(new());
        AddServices(builder, settings, catalog, options, redis, features);
        builder.AddSiloHttp(http);
        var app = builder.Build().UseSiloHttp();
        if (http.HasDashboard)
        {
            features!.MapDashboard(app);
        }

        return app;
    }

    private static void AddServices(
        IHostApplicationBuilder builder, SiloSettings settings, ComponentCatalog catalog, ConfigurationOptions options,
        IConnectionMultiplexer redis, IServerFeatures? features)
    {
        builder.Logging.AddSiloConsole(settings.LogFormat, TimeProvider.System);
        builder.Services.Configure<HostOptions>(o => o.ShutdownTimeout = ShutdownTimeout);
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<SiloShutdown>();
        var authProbe = new RedisAuthProbe(options);
        builder.Services.AddSingleton<IJobStore>(
            new RedisStore(redis, $"sg:{settings.ServiceId}:{settings.ClusterId}:", authProbe));
        builder.Services.AddSingleton(settings.Limits);
        builder.Services.AddSingleton(settings);
        var history = new ClusterPeriod();
        builder.Services.AddSingleton(history).AddHostedService<RetentionService>();
        builder.Services.AddSingleton<WarmUp>();
        builder.Services.AddHostedService<WarmUpService>();
        builder.UseOrleans(silo => ConfigureOrleans(silo, settings, options, features)
            .AddScenarioGrid(catalog, settings.Workers, settings.TimeSliceTimeout)
            .AddDurableCampaigns()
            .AddValueReuse(settings.Reuse)
            .AddMonitoring(settings.Monitoring with { ClusterRetention = history }));
        builder.Services.AddHostedService(s => ActivatorUtilities.CreateInstance<MembershipMonitor>(
            s, (Func<Exception, Task<bool>>)authProbe.IsAuthenticationFailureAsync));
        builder.Services.AddHostedService<DrainMonitor>();
        builder.Services.AddHostedService(s => ActivatorUtilities.CreateInstance<RedisSafetyMonitor>(s, redis));
        builder.Services.AddSingleton<IFatalErrorHandler, FatalErrorHandler>();
        builder.Services.AddHostedService<StoreGuard>();
        AddTelemetry(builder.Services, settings);
    }

    private static ISiloBuilder ConfigureOrleans(
        ISiloBuilder silo, SiloSettings settings, ConfigurationOptions options, IServerFeatures? features)
    {
        silo.Configure<SiloOptions>(o => o.SiloName = settings.SiloName ?? o.SiloName);
        if (settings.Certificate is { } certificate)
        {
            silo.UseTls(certificate, tls => ClusterCertificate.RequireSameCertificate(tls, certificate));
        }

        silo.UseRedisClustering(o => o.ConfigurationOptions = options.Clone());
        // This serialiser accepts only known types. The default one uses JSON that can name any type.
        silo.Services.AddSingleton<IGrainStorageSerializer, OrleansGrainStorageSerializer>();
        silo.AddRedisGrainStorageAsDefault(o =>
        {
            o.ConfigurationOptions = options.Clone();

            // By default, every removed snapshot and table would leave a key behind.
            o.DeleteStateOnClear = true;
        });
        silo.AddRedisGrainDirectory(GridHosting.CampaignDirectory, o => o.ConfigurationOptions = options.Clone());
        silo.UseRedisReminderService(o => o.ConfigurationOptions = options.Clone());

        // If Redis is unreachable when a silo takes over the reminders of another, it finds them only at its next read
        // of the table. By default that is five minutes later.
        silo.Configure<ReminderOptions>(o => o.RefreshReminderListPeriod = TimeSpan.FromSeconds(
            Math.Clamp(settings.Monitoring.MinInterval.TotalSeconds, MinReminderReadSeconds, MaxReminderReadSeconds)));
        silo.Configure<ClusterOptions>(o =>
        {
            o.ClusterId = settings.ClusterId;
            o.ServiceId = settings.ServiceId;
        });
        silo.Configure<EndpointOptions>(o =>
        {
            o.AdvertisedIPAddress = settings.Address;
            o.SiloPort = settings.SiloPort;
            o.GatewayPort = settings.GatewayPort;
            o.SiloListeningEndpoint = new(settings.Address, settings.SiloPort);
            o.GatewayListeningEndpoint = new(settings.Address, settings.GatewayPort);
        });
        silo.Configure<ClusterMembershipOptions>(ConfigureMembership);
        if (settings.Http is { HasDashboard: true })
        {
            features!.AddDashboard(silo);
        }

        silo.AddIncomingGrainCallFilter<ClientFilter>();
        silo.Configure<SiloMessagingOptions>(o =>
        {
            o.ResponseTimeout = TimeSpan.FromSeconds(10);
            o.MaxMessageBodySize = MessageSize.MaxBytes;
        });
        return silo;
    }

    /// <summary>Configures membership so that an unresponsive silo is evicted in about 8 s instead of 60 s.</summary>
    private static void ConfigureMembership(ClusterMembershipOptions options)
    {
        options.ProbeTimeout = TimeSpan.FromSeconds(Environment.ProcessorCount <= 2 ? 2 : 1);
        options.NumMissedProbesLimit = 2;
        options.MaxProbeTimeout = TimeSpan.FromSeconds(4);
        options.NumVotesForDeathDeclaration = 2;
        options.IAmAliveTablePublishTimeout = TimeSpan.FromSeconds(5);
        options.TableRefreshTimeout = TimeSpan.FromSeconds(5);
        options.MaxJoinAttemptTime = TimeSpan.FromSeconds(40);

        // This check compares the clocks of two machines, so it would evict a joining silo whose clock is minutes
        // behind.
        options.EvictWhenMaxJoinAttemptTimeExceeded = false;

        // The status of the cluster reports lost silos from these rows. Orleans keeps the latest 25.
        options.DefunctSiloExpiration = LostSilo.Retention;
    }

    /// <summary>Drops the instruments of Orleans, many of which record every message, except for the number of active
    /// grains of each type.</summary>
    private static MetricStreamConfiguration? KeepOnlyGrainCounts(Instrument instrument) =>
        instrument.Meter.Name == OrleansMeter && instrument.Name != "orleans-grains"
            ? MetricStreamConfiguration.Drop
            : null;

    private static void AddTelemetry(IServiceCollection services, SiloSettings settings)
    {
        var telemetry = services.AddOpenTelemetry();
        telemetry.ConfigureResource(resource => resource.AddService(
            "scenariogrid", serviceNamespace: settings.ClusterId, serviceVersion: EngineVersion.Release,
            serviceInstanceId: $"{settings.Address}:{settings.SiloPort}"));
        telemetry.WithMetrics(metrics => metrics.AddMeter(GridMeter.Name, "System.Runtime"));
        telemetry.WithMetrics(metrics => metrics.AddMeter(OrleansMeter).AddView(KeepOnlyGrainCounts));
        if (settings.Telemetry is { } endpoint)
        {
            telemetry.WithMetrics(metrics => metrics.AddOtlpExporter(o =>
            {
                o.Endpoint = endpoint;
                o.Protocol = settings.TelemetryOverHttp ? OtlpExportProtocol.HttpProtobuf : OtlpExportProtocol.Grpc;
                if (HttpHandlers.IsLoopback(endpoint))
                {
                    // The exporter's own client would send the metrics and their headers to a proxy.
                    var timeout = TimeSpan.FromMilliseconds(o.TimeoutMilliseconds);
                    o.HttpClientFactory = () => new HttpClient(HttpHandlers.Create()) { Timeout = timeout };
                }
            }));
        }
    }
}
