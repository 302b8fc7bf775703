using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Client.Remote;

/// <summary>A decorator that retries calls to the monitor service while a cluster is unreachable.</summary>
/// <param name="inner">The service to call.</param>
/// <param name="retries">The rule by which calls are retried.</param>
public sealed class RetryingMonitorService(IMonitorService inner, RetryPolicy retries) : IMonitorService
{
    public Task<MonitorStatus> AddAsync(
        MonitorDefinition definition, Caller caller, CancellationToken stop = default) =>
        retries.CallAsync(token => inner.AddAsync(definition, caller, token), stop);

    public Task<MonitorStatus[]> ListAsync(Caller caller) => retries.CallAsync(() => inner.ListAsync(caller));

    public Task<MonitorStatus> GetStatusAsync(string monitor, Caller caller) =>
        retries.CallAsync(() => inner.GetStatusAsync(monitor, caller));

    public Task<MonitorHistoryPage> GetHistoryAsync(string monitor, long? before, int count, Caller caller) =>
        retries.CallAsync(() => inner.GetHistoryAsync(monitor, before, count, caller));

    public Task<MonitorStatus> PauseAsync(string monitor, Caller caller) =>
        retries.CallAsync(() => inner.PauseAsync(monitor, caller));

    public Task<MonitorStatus> ResumeAsync(string monitor, Caller caller) =>
        retries.CallAsync(() => inner.ResumeAsync(monitor, caller));

    public Task<MonitorStatus> ConfirmAsync(string monitor, long evaluation, Caller caller) =>
        retries.CallAsync(() => inner.ConfirmAsync(monitor, evaluation, caller));

    public Task RemoveAsync(string monitor, Caller caller) =>
        retries.RemoveAsync(() => inner.RemoveAsync(monitor, caller), GridErrorCode.UnknownMonitor);
}
