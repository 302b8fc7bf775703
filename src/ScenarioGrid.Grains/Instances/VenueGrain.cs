using Orleans.CodeGeneration;
using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The grain of one live liquidity venue, such as an AMM pool or an order book.</summary>
/// <remarks>
/// <para>Liquidations depend on the depth that a venue has today, and several protocols may sell into the same venue.
/// This grain keeps the snapshots of its liquidity, which all their campaigns and monitors share. For each snapshot it
/// reports the depth and the price impact of sales of several sizes.</para>
/// <para><see cref="RegisteredInstanceGrain"/> stores and refreshes the snapshots. A campaign simulates a copy of one
/// snapshot, and never calls this grain while it runs (ADR 0033).</para>
/// </remarks>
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

/// <summary>A registered venue.</summary>
[Alias("ScenarioGrid.IVenueGrain")]
[Version(2)]
internal interface IVenueGrain : IRegisteredInstanceGrain
{
    /// <summary>Returns the depth and the price impact in a version, or in the latest.</summary>
    [Alias("Depth")]
    Task<InstanceAnswers> GetDepthAsync(int? version);
}
