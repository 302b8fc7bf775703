using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The instances that must exchange claims, because they share a venue's depth or block space.</summary>
internal sealed class SharedDepth
{
    private readonly ILookup<int, int> _senders;

    public SharedDepth(IReadOnlyList<InstanceSpec> instances, IReadOnlyList<Wire> pushes)
    {
        bool Is<T>(int instance) => typeof(T).IsAssignableFrom(instances[instance].Kind.Type);
        var claims = pushes.Where(wire => IsClaim(instances[wire.To.Instance].Kind.Ports[wire.To.Port]))
            .Where(wire => Is<IDepthClaimant>(wire.From.Instance) && Is<IDepthProvider>(wire.To.Instance)).ToList();
        var contested = claims.GroupBy(wire => wire.To).Where(inbox => inbox.Count() > 1).SelectMany(inbox => inbox);

        // The senders of a router compete for every venue for which the router competes.
        var senders = claims.ToLookup(wire => wire.To.Instance, wire => wire.From.Instance);
        var claimants = Graph.Reach(contested.Select(wire => wire.From.Instance), claimant => senders[claimant]);
        Claimants = claimants;
        Relays = claimants.Where(Is<IDepthRelay>).ToHashSet();
        _senders = senders;
        Providers = senders.Where(claimants.Overlaps).Select(provider => provider.Key).ToHashSet();
    }

    /// <summary>The instances whose claims can meet other claims.</summary>
    public IReadOnlySet<int> Claimants { get; }

    /// <summary>The claimants that also pass on the claims of others.</summary>
    public IReadOnlySet<int> Relays { get; }

    /// <summary>The instances that receive the claims of the claimants.</summary>
    public IReadOnlySet<int> Providers { get; }

    /// <summary>Returns the providers that receive claims from any of some instances.</summary>
    public IReadOnlySet<int> FindProviders(IReadOnlySet<int> claimants) =>
        Providers.Where(provider => claimants.Overlaps(_senders[provider])).ToHashSet();

    /// <summary>Returns true if an inbox receives claims on depth or block space.</summary>
    public static bool IsClaim(PortInfo inbox) =>
        inbox.Name is WellKnownNames.Ports.SellClaim or WellKnownNames.Ports.BuyClaim or WellKnownNames.Ports.GasClaim;
}
