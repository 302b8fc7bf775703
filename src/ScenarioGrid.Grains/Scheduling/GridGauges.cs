using System.Diagnostics.Metrics;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The gauges that report a silo's state and its cached view of the queue.</summary>
internal sealed class GridGauges : IDisposable
{
    private readonly Meter _meter = new(GridMeter.Name);

    public GridGauges(
        LocalSilo silo, Dispatcher dispatcher, ComputePool compute, RequestQueue requests, StoreMonitor store)
    {
        _meter.CreateObservableGauge("scenariogrid.workers", () => silo.Workers, null, "Workers of this silo.");
        _meter.CreateObservableGauge("scenariogrid.workers_busy", () => silo.BusyWorkers, null, "Workers with a task.");
        _meter.CreateObservableGauge("scenariogrid.fenced", () => silo.Fence.IsFenced ? 1 : 0, null,
            "1 while this silo is fenced and takes no work, such as after losing its store or cluster membership.");
        _meter.CreateObservableGauge("scenariogrid.stuck_threads",
            () => compute.AbandonedThreads + requests.OverdueThreads, null,
            "Threads whose time slice or request has outlasted its timeout.");
        _meter.CreateObservableGauge("scenariogrid.campaigns_running", () => dispatcher.ActiveCampaigns.Count, null,
            "Active campaigns in the cluster, including those of other engine versions.");
        _meter.CreateObservableGauge("scenariogrid.tasks_ready", () => dispatcher.Backlog.Sum(tasks => tasks.Ready),
            null, "Tasks that wait for a worker in the cluster.");
        _meter.CreateObservableGauge("scenariogrid.tasks_running", () => dispatcher.Backlog.Sum(tasks => tasks.Running),
            null, "Tasks that workers are computing in the cluster.");
        _meter.CreateObservableGauge("scenariogrid.store_used_bytes", () => store.Memory.Used, null,
            "Memory that the store uses.");
        _meter.CreateObservableGauge("scenariogrid.store_limit_bytes", () => store.Memory.Limit, null,
            "Memory that the store may use, or 0 if it has no limit.");
    }

    public void Dispose() => _meter.Dispose();
}
