using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Connection;

/// <summary>A connection to the instances and monitors of a cluster, or to those in a local state folder.</summary>
internal sealed class MonitoringConnection : IAsyncDisposable
{
    private readonly IAsyncDisposable _connection;

    public MonitoringConnection(GridClient cluster)
    {
        _connection = cluster;
        Registry = cluster.Registry;
        Monitors = cluster.Monitors;
        Campaigns = cluster.Service;
        Address = cluster.Address;
        Caller = cluster.Caller;
        IsRunning = true;
    }

    public MonitoringConnection(LocalMonitoring local)
    {
        _connection = local;
        Registry = local.Registry;
        Monitors = local.Monitors;
        Campaigns = local.Campaigns;
        Address = local.Address;
        Caller = Caller.Local;
        IsRunning = local.IsRunning;
    }

    public IRegistryService Registry { get; }

    public IMonitorService Monitors { get; }

    public ICampaignService Campaigns { get; }

    /// <summary>The address of the cluster or the path of the state folder, for messages.</summary>
    public string Address { get; }

    /// <summary>The user on whose behalf the calls are made, unless a token names another.</summary>
    public Caller Caller { get; }

    /// <summary>False for a state folder that no <c>ui</c> serves. Nothing is scheduled or evaluated then.</summary>
    public bool IsRunning { get; }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}
