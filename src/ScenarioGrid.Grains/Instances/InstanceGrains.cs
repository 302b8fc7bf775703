using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>A registered protocol, such as a lender or a governor.</summary>
[Reentrant]
[RandomPlacement]
[GrainType("registered-protocol")]
internal sealed class ProtocolGrain(
    [PersistentState("protocol")] IPersistentState<StoredValueState<InstanceState>> state, RegistryContext context)
    : RegisteredInstanceGrain(state, context, InstanceCategory.Protocol), IProtocolGrain
{
    public Task<InstanceAnswers> GetExposureAsync(int? version) => ReadAnswersAsync(version);

    protected override InstanceAnswers ComputeAnswers(InstanceSpec instance) =>
        ProtocolAnswers.Compute(instance);
}

/// <summary>A registered liquidity venue.</summary>
[Reentrant]
[RandomPlacement]
[GrainType("registered-venue")]
internal sealed class VenueGrain(
    [PersistentState("venue")] IPersistentState<StoredValueState<InstanceState>> state, RegistryContext context)
    : RegisteredInstanceGrain(state, context, InstanceCategory.Venue), IVenueGrain
{
    public Task<InstanceAnswers> GetDepthAsync(int? version) => ReadAnswersAsync(version);

    protected override InstanceAnswers ComputeAnswers(InstanceSpec instance) =>
        VenueAnswers.Compute(instance);
}

/// <summary>A registered bridge, Safe or council.</summary>
[Reentrant]
[RandomPlacement]
[GrainType("registered-bridge")]
internal sealed class BridgeGrain(
    [PersistentState("bridge")] IPersistentState<StoredValueState<InstanceState>> state, RegistryContext context)
    : RegisteredInstanceGrain(state, context, InstanceCategory.Bridge), IBridgeGrain
{
    public Task<InstanceAnswers> GetSecurityAsync(int? version) => ReadAnswersAsync(version);

    protected override InstanceAnswers ComputeAnswers(InstanceSpec instance) =>
        BridgeAnswers.Compute(instance);
}
