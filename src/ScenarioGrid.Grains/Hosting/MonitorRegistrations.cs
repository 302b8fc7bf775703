using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.Monitors;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The service registrations of monitors and their alerts.</summary>
internal static class MonitorRegistrations
{
    public static void AddMonitors(this IServiceCollection services)
    {
        services.TryAddSingleton<IAlertSender, WebhookSender>();
        services.AddSingleton<IMonitorInputs, RegistryInputs>();
        services.AddSingleton<IMonitorRuns, CampaignRuns>();
        services.AddSingleton<IMonitorRunLists, MonitorRunLists>();
        services.AddSingleton<MonitorArchive>();
        services.AddSingleton<IMonitorArchive>(provider => provider.GetRequiredService<MonitorArchive>());
        services.AddSingleton<MonitorCampaigns>();
        services.AddSingleton<MonitorServices>();
        services.AddSingleton<MonitorGauges>();
        services.AddSingleton<IMonitorService, MonitorService>();
    }
}
