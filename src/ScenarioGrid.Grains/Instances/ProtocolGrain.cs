using Orleans.CodeGeneration;
using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The grain of one live protocol instance, such as a lending market, an exchange or a governor.</summary>
/// <remarks>
/// <para>A protocol's positions and parameters change from block to block. This grain keeps their snapshots, so that
/// campaigns and monitors can name the protocol with <c>from:</c> instead of carrying its files. For each snapshot it
/// reports the exposure, such as the debt that a fall in prices would make liquidatable.</para>
/// <para><see cref="RegisteredInstanceGrain"/> stores and refreshes the snapshots. A campaign simulates a copy of one
/// snapshot, and never calls this grain while it runs, so a later snapshot cannot change a run.</para>
/// </remarks>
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

/// <summary>A registered protocol.</summary>
[Alias("ScenarioGrid.IProtocolGrain")]
[Version(2)]
internal interface IProtocolGrain : IRegisteredInstanceGrain
{
    /// <summary>Returns the debt at risk in a version, or in the latest.</summary>
    [Alias("Exposure")]
    Task<InstanceAnswers> GetExposureAsync(int? version);
}
