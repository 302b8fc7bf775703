using System.Diagnostics.Metrics;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The gauges that report a silo's state and its cached view of the queue.</summary>
internal sealed class GridGauges : IDisposable
{
    private readonly Meter _meter = new(GridMeter.Name);

    public GridGauges(HeartbeatService heartbeat, Dispatcher dispatcher, SiloFence fence, ComputePool compute)
    {
        _meter.CreateObservableGauge("scenariogrid.workers", () => heartbeat.Workers, null, "Workers of this silo.");
        _meter.CreateObservableGauge("scenariogrid.workers_busy", () => heartbeat.BusySlots, null,
            "Workers with a lease.");
        _meter.CreateObservableGauge("scenariogrid.fenced", () => fence.IsFenced ? 1 : 0, null,
            "1 while this silo is fenced and takes no work, such as after losing its store or cluster membership.");
        _meter.CreateObservableGauge("scenariogrid.stuck_threads", () => compute.AbandonedThreads, null,
            "Compute threads abandoned because their work did not finish.");
        _meter.CreateObservableGauge("scenariogrid.campaigns_running", () => dispatcher.Backlog.Campaigns, null,
            "Active campaigns in the cluster.");
        _meter.CreateObservableGauge("scenariogrid.queue_cells", () => dispatcher.Backlog.Cells, null,
            "Cells without a result in the cluster.");
    }

    public void Dispose() => _meter.Dispose();
}
