using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Hosting;

/// <inheritdoc cref="ISiloReportService"/>
/// <remarks>It has no log, because the base class only logs ranges of keys, which this service ignores.</remarks>
[GrainType("silo-report")]
internal sealed class SiloReportService(GrainId id, Orleans.Runtime.Silo host, LocalSilo silo, StoreMonitor store)
    : GrainService(id, host, NullLoggerFactory.Instance), ISiloReportService
{
    public Task<SiloReport> GetReport() => Task.FromResult(new SiloReport(silo.Summarise(store.NowMs), store.Uptime));
}
