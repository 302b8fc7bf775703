using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Gateway;

/// <inheritdoc cref="IRegistryServiceGrain"/>
[StatelessWorker(1)]
[Reentrant]
[GrainType("registry-service")]
internal sealed class RegistryServiceGrain(IRegistryService service) : Grain, IRegistryServiceGrain
{
    public Task<int> WriteInstanceTableAsync(string instance, TableChunk chunk, Caller caller) =>
        service.WriteInstanceTableAsync(instance, chunk, caller);

    public Task<TableChunk> ReadInstanceTableAsync(string instance, string hash, int offset, Caller caller) =>
        service.ReadInstanceTableAsync(instance, hash, offset, caller);

    public Task<PushResponse> PushSnapshotAsync(
        string instance, SnapshotContent content, Caller caller, CancellationToken stop = default) =>
        service.PushSnapshotAsync(instance, content, caller, stop);

    public Task<InstanceStatus[]> ListInstancesAsync(Caller caller) => service.ListInstancesAsync(caller);

    public Task<InstanceStatus> GetInstanceAsync(string instance, Caller caller) =>
        service.GetInstanceAsync(instance, caller);

    public Task<SnapshotSummary[]> ListSnapshotsAsync(string instance, int? before, Caller caller) =>
        service.ListSnapshotsAsync(instance, before, caller);

    public Task<Snapshot> GetSnapshotAsync(string instance, SnapshotSelector selector, Caller caller) =>
        service.GetSnapshotAsync(instance, selector, caller);

    public Task<InstanceAnswers> GetAnswersAsync(string instance, int? version, Caller caller) =>
        service.GetAnswersAsync(instance, version, caller);

    public Task<RouterSplit> GetSplitAsync(string instance, double? sale, Caller caller) =>
        service.GetSplitAsync(instance, sale, caller);

    public Task<SystemExposure> GetExposureAsync(string subject, Caller caller) =>
        service.GetExposureAsync(subject, caller);

    public Task<SnapshotDiff> DiffSnapshotsAsync(string instance, int? from, int? to, Caller caller) =>
        service.DiffSnapshotsAsync(instance, from, to, caller);

    public Task<InstanceStatus> SetRefreshAsync(string instance, RefreshSchedule? schedule, Caller caller) =>
        service.SetRefreshAsync(instance, schedule, caller);

    public Task<InstanceStatus> RefreshInstanceAsync(string instance, Caller caller) =>
        service.RefreshInstanceAsync(instance, caller);

    public Task RemoveInstanceAsync(string instance, Caller caller) => service.RemoveInstanceAsync(instance, caller);
}
