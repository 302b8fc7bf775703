using Microsoft.Extensions.Logging;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Monitoring.Settings;
using ScenarioGrid.Monitoring.Snapshots;

namespace ScenarioGrid.Monitoring.Registry;

/// <summary>The services that the grains of registered instances use.</summary>
internal sealed record RegistryContext(
    MonitoringOptions Options, ComponentCatalog Catalog, TimeProvider Time, ISnapshotImporter Importer,
    ILogger<RegistryService> Log);
