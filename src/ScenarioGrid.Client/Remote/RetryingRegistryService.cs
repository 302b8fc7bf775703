using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Client.Remote;

/// <summary>A decorator that retries calls to the registry service while a cluster is unreachable.</summary>
/// <param name="inner">The service to call.</param>
/// <param name="retries">The rule by which calls are retried.</param>
public sealed class RetryingRegistryService(IRegistryService inner, RetryPolicy retries) : IRegistryService
{
    public Task<int> WriteInstanceTableAsync(string instance, TableChunk chunk, Caller caller) =>
        retries.CallAsync(() => inner.WriteInstanceTableAsync(instance, chunk, caller));

    public Task<TableChunk> ReadInstanceTableAsync(string instance, string hash, int offset, Caller caller) =>
        retries.CallAsync(() => inner.ReadInstanceTableAsync(instance, hash, offset, caller));

    public Task<PushResponse> PushSnapshotAsync(
        string instance, SnapshotContent content, Caller caller, CancellationToken stop = default) =>
        retries.CallAsync(token => inner.PushSnapshotAsync(instance, content, caller, token), stop);

    public Task<InstanceStatus[]> ListInstancesAsync(Caller caller) =>
        retries.CallAsync(() => inner.ListInstancesAsync(caller));

    public Task<InstanceStatus> GetInstanceAsync(string instance, Caller caller) =>
        retries.CallAsync(() => inner.GetInstanceAsync(instance, caller));

    public Task<SnapshotSummary[]> ListSnapshotsAsync(string instance, int? before, Caller caller) =>
        retries.CallAsync(() => inner.ListSnapshotsAsync(instance, before, caller));

    public Task<Snapshot> GetSnapshotAsync(string instance, SnapshotSelector selector, Caller caller) =>
        retries.CallAsync(() => inner.GetSnapshotAsync(instance, selector, caller));

    public Task<InstanceAnswers> GetAnswersAsync(string instance, int? version, Caller caller) =>
        retries.CallAsync(() => inner.GetAnswersAsync(instance, version, caller));

    public Task<RouterSplit> GetSplitAsync(string instance, double? sale, Caller caller) =>
        retries.CallAsync(() => inner.GetSplitAsync(instance, sale, caller));

    public Task<SystemExposure> GetExposureAsync(string subject, Caller caller) =>
        retries.CallAsync(() => inner.GetExposureAsync(subject, caller));

    public Task<SnapshotDiff> DiffSnapshotsAsync(string instance, int? from, int? to, Caller caller) =>
        retries.CallAsync(() => inner.DiffSnapshotsAsync(instance, from, to, caller));

    public Task<InstanceStatus> SetRefreshAsync(string instance, RefreshSchedule? schedule, Caller caller) =>
        retries.CallAsync(() => inner.SetRefreshAsync(instance, schedule, caller));

    public Task<InstanceStatus> RefreshInstanceAsync(string instance, Caller caller) =>
        retries.CallAsync(() => inner.RefreshInstanceAsync(instance, caller));

    public Task RemoveInstanceAsync(string instance, Caller caller) =>
        retries.RemoveAsync(() => inner.RemoveInstanceAsync(instance, caller), GridErrorCode.UnknownInstance);
}
