using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Instances;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The service registrations of a silo that hosts registered instances and monitors.</summary>
public static class MonitoringHosting
{
    /// <summary>Adds the services. The silo also needs the grid, a default grain storage and a reminder service.
    /// </summary>
    public static ISiloBuilder AddMonitoring(this ISiloBuilder silo, MonitoringOptions options)
    {
        ArgumentNullException.ThrowIfNull(silo);
        ArgumentNullException.ThrowIfNull(options);
        silo.Services.AddSingleton(options);
        silo.Services.TryAddSingleton<ISnapshotImporter, SnapshotImporter>();
        silo.Services.AddSingleton<RegistryContext>();
        silo.Services.AddSingleton<RegistryService>();
        silo.Services.AddSingleton<IRegistryService>(services => services.GetRequiredService<RegistryService>());
        silo.Services.AddMonitors();

        // Orleans rejects any reminder with a shorter period.
        var shortestPeriod = new[] { options.MinInterval, CampaignGrain.ReminderPeriod }.Min();
        silo.Configure<ReminderOptions>(reminders => reminders.MinimumReminderPeriod = shortestPeriod);
        return silo;
    }
}
