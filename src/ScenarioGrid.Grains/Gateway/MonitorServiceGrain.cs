using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Gateway;

/// <inheritdoc cref="IMonitorServiceGrain"/>
[StatelessWorker(1)]
[Reentrant]
[GrainType("monitor-service")]
internal sealed class MonitorServiceGrain(IMonitorService service) : Grain, IMonitorServiceGrain
{
    public Task<MonitorStatus> AddAsync(
        MonitorDefinition definition, Caller caller, CancellationToken stop = default) =>
        service.AddAsync(definition, caller, stop);

    public Task<MonitorStatus[]> ListAsync(Caller caller) => service.ListAsync(caller);

    public Task<MonitorStatus> GetStatusAsync(string monitor, Caller caller) => service.GetStatusAsync(monitor, caller);

    public Task<MonitorHistoryPage> GetHistoryAsync(string monitor, long? before, int count, Caller caller) =>
        service.GetHistoryAsync(monitor, before, count, caller);

    public Task<MonitorStatus> PauseAsync(string monitor, Caller caller) => service.PauseAsync(monitor, caller);

    public Task<MonitorStatus> ResumeAsync(string monitor, Caller caller) => service.ResumeAsync(monitor, caller);

    public Task<MonitorStatus> ConfirmAsync(string monitor, long evaluation, Caller caller) =>
        service.ConfirmAsync(monitor, evaluation, caller);

    public Task RemoveAsync(string monitor, Caller caller) => service.RemoveAsync(monitor, caller);
}
