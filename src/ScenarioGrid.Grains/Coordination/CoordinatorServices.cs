using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Reuse;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The services of a silo that its coordinators use.</summary>
internal sealed record CoordinatorServices(
    IJobStore Store, CampaignRepository Campaigns, CompletionAudit Audit, LocalSilo Silo, StoreMonitor Monitor,
    IClusterRuntime Runtime, TimeProvider Time, ILogger<CampaignCoordinator> Log, IDecisionService? Decisions = null,
    ClusterValues? Values = null, ISearchService? Searches = null);
