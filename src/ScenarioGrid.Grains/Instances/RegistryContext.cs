using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The services that the grains of registered instances use.</summary>
internal sealed record RegistryContext(
    MonitoringOptions Options, ComponentCatalog Catalog, TimeProvider Time, ISnapshotImporter Importer,
    RequestQueue Queue, ILogger<RegistryService> Log);
