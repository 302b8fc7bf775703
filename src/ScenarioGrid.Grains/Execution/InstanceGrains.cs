using Orleans.GrainDirectory;
using Orleans.Placement;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <summary>Holds a protocol instance: a chain, an oracle, a lender, a market, an attacker.</summary>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("protocols")]
public sealed class ProtocolGrain(PlanCache plans) : InstanceGrain(plans);

/// <summary>Holds a liquidity venue, or a route through several.</summary>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("venues")]
public sealed class VenueGrain(PlanCache plans) : InstanceGrain(plans);

/// <summary>Holds a cross-chain bridge.</summary>
[PreferLocalPlacement]
[GrainDirectory(SiloDirectory.Name)]
[GrainType("bridges")]
public sealed class BridgeGrain(PlanCache plans) : InstanceGrain(plans);

/// <summary>Which grain holds a component of which family.</summary>
public static class GrainTypes
{
    /// <summary>Grain type of a family.</summary>
    public static string Of(Family family) => family switch
    {
        Family.Venues or Family.Routes => "venues",
        Family.Bridges => "bridges",
        _ => "protocols",
    };
}
