using Orleans.Services;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>The grain service through which a silo asks another for its state.</summary>
[Alias("ScenarioGrid.ISiloReportService")]
[GrainInterfaceType("ScenarioGrid.ISiloReportService")]
internal interface ISiloReportService : IGrainService
{
    /// <summary>Returns the current state of the silo.</summary>
    [Alias("GetReport")]
    [ResponseTimeout("00:00:02")]
    Task<SiloReport> GetReport();
}

/// <summary>The state of a silo.</summary>
/// <param name="Summary">The part that operators see.</param>
/// <param name="StoreUptime">The time for which the silo has reached the job store without interruption.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SiloReport")]
[Immutable]
internal sealed record SiloReport([property: Id(0)] SiloSummary Summary, [property: Id(1)] TimeSpan StoreUptime);
