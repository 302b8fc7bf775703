using System.Collections.Concurrent;
using Orleans.GrainDirectory;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// A silo-local grain directory for grains that belong to one worker. Their keys contain the silo's name, so no other
/// silo looks them up or can block them.
/// </summary>
/// <remarks>
/// The default Orleans directory stores a grain's address on the silo that its hash maps to. If that silo were
/// unresponsive, a worker on a healthy silo could not activate its grains.
/// </remarks>
internal sealed class SiloDirectory : IGrainDirectory
{
    /// <summary>Name of the directory.</summary>
    public const string Name = "silo";

    private readonly ConcurrentDictionary<GrainId, GrainAddress> _grains = new();

    public Task<GrainAddress?> Register(GrainAddress address) => Register(address, null);

    public Task<GrainAddress?> Register(GrainAddress address, GrainAddress? previousAddress)
    {
        if (previousAddress is not null)
        {
            _grains.TryUpdate(address.GrainId, address, previousAddress);
        }

        return Task.FromResult<GrainAddress?>(_grains.GetOrAdd(address.GrainId, address));
    }

    public Task Unregister(GrainAddress address)
    {
        _grains.TryRemove(new(address.GrainId, address));
        return Task.CompletedTask;
    }

    public Task<GrainAddress?> Lookup(GrainId grainId) => Task.FromResult(_grains.GetValueOrDefault(grainId));

    public Task UnregisterSilos(List<SiloAddress> siloAddresses) => Task.CompletedTask;
}
