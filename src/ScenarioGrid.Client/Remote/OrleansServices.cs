using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Client.Remote;

/// <summary>The registry and monitor services of the cluster that an Orleans client is connected to.</summary>
/// <remarks>They share the connection, and report transient errors as a <see cref="LostConnectionException"/>.
/// </remarks>
public static class OrleansServices
{
    /// <summary>Returns the service for registered instances.</summary>
    public static IRegistryService GetRegistry(this OrleansCampaignService connection) =>
        connection.Grains.GetGrain<IRegistryServiceGrain>(0);

    /// <summary>Returns the service for monitors.</summary>
    public static IMonitorService GetMonitors(this OrleansCampaignService connection) =>
        connection.Grains.GetGrain<IMonitorServiceGrain>(0);
}
