using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Hosting;

/// <inheritdoc cref="ISiloReportService"/>
[GrainType("silo-report")]
internal sealed class SiloReportService(
    GrainId id, Orleans.Runtime.Silo host, ILoggerFactory logs, LocalSilo silo, StoreMonitor store, ComputePool compute)
    : GrainService(id, host, logs), ISiloReportService
{
    public Task<SiloReport> GetReport() => Task.FromResult(
        new SiloReport(silo.Summarise(store.NowMs), Math.Min(silo.Workers, compute.SpareThreads), store.Uptime));
}
