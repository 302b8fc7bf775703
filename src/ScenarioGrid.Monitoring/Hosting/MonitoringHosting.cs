using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Monitoring.Settings;

namespace ScenarioGrid.Monitoring.Hosting;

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
        silo.Configure<ReminderOptions>(reminders => reminders.MinimumReminderPeriod = options.MinInterval);
        return silo;
    }
}
