using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The source of the key that signs login cookies. All silos of a cluster must return the same key.</summary>
public interface ILoginKeyStore
{
    /// <summary>Returns the key, and creates it if the cluster has none yet.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<byte[]> ReadOrCreateKeyAsync();
}
