using Orleans.GrainDirectory;
using Orleans.Placement;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The host of a protocol instance, such as a chain, an oracle, a lender, a market or an attacker.</summary>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("protocols")]
internal sealed class ProtocolGrain(PlanCache plans) : InstanceGrain(plans);

/// <summary>The host of a liquidity venue, or of a route through several venues.</summary>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("venues")]
internal sealed class VenueGrain(PlanCache plans) : InstanceGrain(plans);

/// <summary>The host of a cross-chain bridge.</summary>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("bridges")]
internal sealed class BridgeGrain(PlanCache plans) : InstanceGrain(plans);

/// <summary>The mapping from component families to grain types.</summary>
internal static class GrainTypes
{
    /// <summary>Returns the grain type that hosts the components of a family.</summary>
    public static string FromFamily(Family family) => family switch
    {
        Family.Venues or Family.Routes => "venues",
        Family.Bridges => "bridges",
        _ => "protocols",
    };
}
