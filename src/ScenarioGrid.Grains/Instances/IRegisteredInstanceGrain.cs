using Orleans.CodeGeneration;
using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The operations of every registered instance. The key is an <see cref="InstanceKey"/>.</summary>
/// <remarks><see cref="IRegistryService"/> describes the operations and their errors.</remarks>
[Alias("ScenarioGrid.IRegisteredInstanceGrain")]
[Version(2)]
internal interface IRegisteredInstanceGrain : IGrainWithStringKey
{
    [Alias("Push")]
    [ResponseTimeout(BindingTimeout.Text)]
    Task<PushResponse> PushAsync(SnapshotContent content, CancellationToken stop = default);

    /// <summary>Returns the status, or null if the instance is not registered.</summary>
    [Alias("Status")]
    Task<InstanceStatus?> GetStatusAsync();

    /// <summary>Returns the assets of the latest version, or null if the instance is not registered.</summary>
    [Alias("Assets")]
    Task<InstanceAssets?> GetAssetsAsync();

    [Alias("History")]
    Task<SnapshotSummary[]> GetHistoryAsync(int? before);

    [Alias("Snapshot")]
    Task<Snapshot> GetSnapshotAsync(SnapshotSelector selector);

    [Alias("Diff")]
    Task<SnapshotDiff> DiffAsync(int? from, int? to);

    [Alias("SetRefresh")]
    Task<InstanceStatus> SetRefreshAsync(RefreshSchedule? schedule);

    [Alias("Refresh")]
    Task<InstanceStatus> RefreshAsync();

    [Alias("Subscribe")]
    Task SubscribeAsync(string monitor, GrainId subscriber);

    [Alias("Unsubscribe")]
    Task UnsubscribeAsync(string monitor);

    [Alias("Remove")]
    Task RemoveAsync();

    /// <summary>Drops the oldest versions if that lets a new table fit into the owner's quota.</summary>
    [Alias("MakeRoom")]
    Task MakeRoomAsync(int bytes);
}

/// <summary>A grain that uses registered instances.</summary>
[Alias("ScenarioGrid.IInstanceSubscriber")]
[Version(1)]
internal interface IInstanceSubscriber : IGrain
{
    /// <summary>Reports a new version, a renewed age or the outcome of a refresh. Delivery is not guaranteed.</summary>
    [OneWay]
    [Alias("InstanceChanged")]
    Task OnInstanceChangedAsync(string instance);
}
