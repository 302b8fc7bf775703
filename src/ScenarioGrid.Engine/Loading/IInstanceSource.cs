using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The provider of the registered instances that campaigns name with <c>from</c>.</summary>
public interface IInstanceSource
{
    /// <summary>Returns the snapshot that a reference selects.</summary>
    /// <exception cref="UnresolvedInstanceException">The instance or the snapshot does not exist.</exception>
    Task<ResolvedInstance> ResolveAsync(InstanceReference reference);
}

/// <summary>The choice of a snapshot of a registered instance. Without a version or a time, it is the latest.</summary>
/// <param name="Name">The name of the registered instance.</param>
/// <param name="Version">The number of the version, or null.</param>
/// <param name="AsOf">The latest data time that the snapshot may have, or null.</param>
public sealed record InstanceReference(string Name, int? Version = null, DateTimeOffset? AsOf = null)
{
    /// <summary>True if it does not follow new snapshots.</summary>
    public bool IsFixed => Version is not null || AsOf is not null;
}

/// <summary>A snapshot of a registered instance.</summary>
/// <param name="Definition">A YAML map with the kind and the parameters.</param>
/// <param name="Tables">The tables that the definition refers to.</param>
/// <param name="Origin">A noun phrase with the name, version, hash and block of the snapshot.</param>
/// <param name="Description">Sentences on the source of the data, or null.</param>
/// <param name="Warnings">Properties of the data that make results less reliable.</param>
public sealed record ResolvedInstance(
    string Definition, TableSet Tables, string Origin, string? Description, IReadOnlyList<string> Warnings)
{
    /// <summary>The registered names of a router's venues.</summary>
    public IReadOnlyList<string> Venues { get; init; } = [];

    /// <summary>The time that the data describes, as of which a fixed version of a router has its venues.</summary>
    public DateTimeOffset? DataTime { get; init; }

    /// <summary>The chain and the asset that the snapshot states.</summary>
    public VenueScope Scope { get; init; }
}

/// <summary>The error for a reference to an instance or a snapshot that does not exist.</summary>
public sealed class UnresolvedInstanceException(string message) : Exception(message);
