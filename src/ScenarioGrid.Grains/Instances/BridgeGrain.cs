using Orleans.CodeGeneration;
using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The grain of one live cross-chain bridge, or of a set of signers such as a Safe or a council.</summary>
/// <remarks>
/// <para>A bridge's security changes with its signers, its quorum and the value that it holds. This grain keeps their
/// snapshots, and notifies the monitors that depend on the bridge. For each snapshot it reports the attack routes and
/// the value at risk.</para>
/// <para><see cref="RegisteredInstanceGrain"/> stores and refreshes the snapshots. A campaign simulates a copy of one
/// snapshot, and never calls this grain while it runs, so a later snapshot cannot change a run.</para>
/// </remarks>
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

/// <summary>A registered bridge or set of signers.</summary>
[Alias("ScenarioGrid.IBridgeGrain")]
[Version(2)]
internal interface IBridgeGrain : IRegisteredInstanceGrain
{
    /// <summary>Returns the attack routes and the value at risk in a version, or in the latest.</summary>
    [Alias("Security")]
    Task<InstanceAnswers> GetSecurityAsync(int? version);
}
